using Jarvis.Integrations.Clusters;
using Jarvis.Operations.Nodes;
using Jarvis.Platform.Core;
using Jarvis.Safety;

namespace Jarvis.Maintenance.Power;

/// <summary>Reads and changes a cluster's power settings for the Power page. Tools do everything that changes a cluster.</summary>
internal sealed class PowerService(
    PowerSettingsStore store,
    Documents<PowerSettings> documents,
    PowerSequenceStore sequences,
    LongRunTracker runs,
    ShutdownSurveyor surveyor,
    ShutdownPlanner planner,
    ShutdownProtection protection,
    PowerPlanInvoker invoker,
    PowerReporter reporter,
    IUpsStatusSource upses,
    TimeProvider time
)
{
    private static ApiError NoPlan { get; } = ApiError.NotFound("POWER_PLAN_UNKNOWN", "The cluster has no power plan.");

    public async Task<PowerOverview> GetOverviewAsync(LiveCluster cluster, CancellationToken cancellationToken)
    {
        var settings = await store.GetAsync(cluster.Key, cancellationToken);
        var list = (await sequences.ListAsync(cluster.Key, cancellationToken)).ConvertAll(s =>
            s with
            {
                IsRunning = runs.IsRunning(s),
            }
        );
        var powerOffId = list.Find(sequence => sequence.ExplainsSilence(cluster))?.Id;
        if (settings.Plan is not { } plan)
        {
            return new(null, list, powerOffId);
        }

        await upses.LoadAsync(cancellationToken);
        var arguments = plan.GetArguments();
        var open = list.Find(sequence => sequence.IsOpen() && sequence.Node is null);
        var step = open is { IsAutomatic: true } ? PowerPlanStep.Start : PowerPlanStep.ShutDown;
        var canCheck = step is PowerPlanStep.Start || TargetResolver.GetReadProblem(cluster) is null;
        var supply = PowerSupply.Read(arguments.Settings, upses);
        var view = new PowerPlanView
        {
            Mode = plan.Mode,
            Settings = arguments.Settings,
            IncludeProtected = arguments.IncludeProtected ?? [],
            RequiredUpses = supply.Required,
            Status = PowerPlanText.DescribeStatus(plan, supply, settings.Outage, open, time.GetUtcNow()),
            IsShutdownDue = settings.Outage?.ShutdownReason is not null,
            IsCutBridged = supply.HasMains && supply.Upses.Any(ups => ups.State is UpsState.OnBattery),
            Forecast = [.. supply.Upses.Select(ups => PowerPlanForecast.Describe(arguments.Settings, ups))],
            Refusal = canCheck
                ? await invoker.FindRefusalAsync(cluster.Key, plan, step, cancellationToken)
                : plan.DisabledReason,
            CreatedBy = plan.Owner,
            ApprovedBy = plan.Approval.ApprovedBy,
            CreatedAt = plan.CreatedAt,
        };
        return new(view, list, powerOffId);
    }

    public async Task<Result<PowerReadiness, ApiError>> GetReadinessAsync(
        LiveCluster cluster,
        CancellationToken cancellationToken
    )
    {
        if (cluster.Entry.Paused || TargetResolver.GetReadProblem(cluster) is not null)
        {
            return ApiError.Unavailable(
                "POWER_CLUSTER_UNREACHABLE",
                "The shutdown order cannot be read while the cluster is off or unreachable."
            );
        }

        await upses.LoadAsync(cancellationToken);
        var (settings, version) = await documents.GetVersionedAsync(cluster.Key, cancellationToken);
        var nodes = ShutdownPlanner.GetRunningNodes(cluster);
        var survey = await surveyor.PreviewAsync(cluster, nodes, isOnBattery: false, cancellationToken);
        var (expected, max) = ShutdownOrder.Estimate(survey.Guests, ShutdownPlanner.HasHaGuests(cluster, nodes));
        var warnings = ShutdownPlanText.GetSetupWarnings(cluster, survey).ToList();
        if (settings.Plan?.GetArguments().Settings is { } plan)
        {
            var supply = PowerSupply.Read(plan, upses);
            var connected = upses.All.Where(ups => ups.Cluster == cluster.Key);
            warnings.InsertRange(0, PowerPlanText.GetWarnings(plan, supply, connected, survey, expected));
        }

        if (await planner.FindMissingPrivilegeAsync(cluster, survey, cancellationToken) is { } denial)
        {
            warnings.Insert(0, denial.Message);
        }

        return new PowerReadiness
        {
            Settings = settings.Shutdown,
            Nodes = survey.Nodes,
            Guests = survey.Guests,
            Protected = await protection.ListAsync(cluster, nodes, cancellationToken),
            ExpectedSeconds = expected,
            MaxSeconds = max,
            Wake = WakeAdvice.Create(survey),
            Warnings = warnings,
            IsPending = survey.IsPending,
            Version = version,
        };
    }

    /// <summary>Returns the error, or null.</summary>
    public async Task<ApiError?> SaveShutdownSettingsAsync(
        LiveCluster cluster,
        ShutdownSettings settings,
        long? version,
        string? user
    )
    {
        if ((settings.Validate() ?? FindUnknownGuest(cluster, settings)) is { } error)
        {
            return error;
        }

        var saved = await documents.EditAsync(
            cluster.Key,
            version,
            loaded => loaded with { Shutdown = settings },
            CancellationToken.None
        );
        if (saved.Failed)
        {
            return saved.Error;
        }

        reporter.PublishChange(cluster.Key, user, $"Changed the shutdown order of {cluster.Entry.Name}.");
        return null;
    }

    /// <summary>Returns the error, or null.</summary>
    public async Task<ApiError?> SetModeAsync(
        LiveCluster cluster,
        PowerPlanMode mode,
        string? user,
        CancellationToken cancellationToken
    )
    {
        var saved = await store.UpdateAsync(cluster.Key, current =>
            current with
            {
                Plan = current.Plan is { } plan ? plan with { Mode = mode } : null,

                // An early stop that was only reported is still due once the plan is armed.
                Outage = current.Outage is { } outage ? outage with { IsEarlyStopDone = false } : null,
            }
        );
        if (saved.Plan is null)
        {
            return NoPlan;
        }

        if (mode is PowerPlanMode.ReportOnly)
        {
            await PausePlanAsync(cluster, "the power plan was set to report only", cancellationToken);
        }

        var summary =
            mode is PowerPlanMode.Armed
                ? $"Armed the power plan of {cluster.Entry.Name}."
                : $"Set the power plan of {cluster.Entry.Name} to report only.";
        reporter.PublishChange(cluster.Key, user, summary);
        return null;
    }

    /// <summary>Deletes the plan and with it its approval. Returns the error, or null.</summary>
    public async Task<ApiError?> DeletePlanAsync(LiveCluster cluster, string? user, CancellationToken cancellationToken)
    {
        if ((await store.GetAsync(cluster.Key, cancellationToken)).Plan is null)
        {
            return NoPlan;
        }

        await store.UpdateAsync(cluster.Key, current => current with { Plan = null, Outage = null });
        await PausePlanAsync(cluster, "the power plan was deleted", cancellationToken);
        reporter.PublishChange(cluster.Key, user, $"Deleted the power plan of {cluster.Entry.Name}.");
        return null;
    }

    /// <summary>Closes a sequence without restoring anything. Returns the error, or null.</summary>
    public async Task<ApiError?> DiscardAsync(
        LiveCluster cluster,
        Guid id,
        string? user,
        CancellationToken cancellationToken
    )
    {
        // Holding the cluster keeps a run from starting in between.
        using var hold = runs.TryBeginExclusive(ClusterRuns.PowerSequence, cluster.Key, call: null);
        if (hold is null)
        {
            return ApiError.Conflict(
                "POWER_SEQUENCE_RUNNING",
                "A shutdown or start is running. Wait for it, or cancel it."
            );
        }

        if (
            (await sequences.ListAsync(cluster.Key, cancellationToken)).Find(s => s.Id == id && s.IsOpen())
            is not { } sequence
        )
        {
            return ApiError.NotFound("POWER_SEQUENCE_UNKNOWN", "The shutdown was not found, or is already finished.");
        }

        var summary =
            $"Discarded the record of the shutdown of {sequence.GetSubject(cluster)} without restoring anything.";
        await sequences.SaveAsync(sequence with { State = PowerSequenceState.Completed, Message = summary });
        reporter.PublishChange(cluster.Key, user, summary);
        return null;
    }

    private static ApiError? FindUnknownGuest(LiveCluster cluster, ShutdownSettings settings)
    {
        var vmids = settings.Stages?.SelectMany(stage => stage).ToList() ?? [];
        if (settings.JarvisGuest is { } own)
        {
            vmids.Add(own);
        }

        return vmids
            .Where(vmid => cluster.Current.Guest(vmid) is null)
            .Select(vmid => ShutdownSettings.CreateError($"{cluster.Entry.Name} has no guest {vmid}."))
            .FirstOrDefault();
    }

    private async Task PausePlanAsync(LiveCluster cluster, string reason, CancellationToken cancellationToken)
    {
        if (
            await sequences.FindOpenAsync(cluster.Key, null, cancellationToken) is { IsAutomatic: true } sequence
            && runs.IsRunning(sequence)
        )
        {
            runs.Find(ClusterRuns.PowerSequence, cluster.Key)?.RequestPause(reason);
        }
    }
}
