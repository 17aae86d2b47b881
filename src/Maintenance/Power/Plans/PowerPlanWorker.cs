using Jarvis.Integrations.Clusters;
using Jarvis.Operations.Nodes;
using Jarvis.Platform.Core;
using Jarvis.Safety;

namespace Jarvis.Maintenance.Power;

/// <summary>Follows the UPS of each power plan, and starts or pauses the plan's steps.</summary>
internal sealed class PowerPlanWorker(
    PowerSettingsStore settingsStore,
    PowerSequenceStore sequences,
    LongRunTracker longRuns,
    PowerPlanInvoker invoker,
    PowerSequenceRunner runner,
    PowerReporter reporter,
    IUpsStatusSource upses,
    LiveClusters clusters,
    TimeProvider time,
    WorkerSupervisor supervisor
) : PeriodicWorker(supervisor, "power plans")
{
    private static readonly TimeSpan ShutdownRetryDelay = TimeSpan.FromSeconds(15);
    private static readonly TimeSpan StartRetryDelay = TimeSpan.FromMinutes(2);

    /// <summary>The run of each cluster's plan, or its last one if that failed.</summary>
    private readonly Dictionary<string, PlanRun> _runs = new(StringComparer.Ordinal);

    protected override bool ActsForUsers => true;

    protected override TimeSpan Period => TimeSpan.FromSeconds(5);

    protected override bool IsIdle => settingsStore.HasNoPlans;

    public override Task StartAsync(CancellationToken cancellationToken)
    {
        settingsStore.Changed += _ => Wake();
        return base.StartAsync(cancellationToken);
    }

    protected override async Task TickAsync(CancellationToken cancellationToken)
    {
        foreach (var settings in await settingsStore.ListAsync(cancellationToken))
        {
            if (settings.Plan is { } plan && clusters.Find(settings.Cluster) is { } cluster)
            {
                await upses.LoadAsync(cancellationToken);
                await EvaluateAsync(cluster, plan, settings.Outage, cancellationToken);
            }
        }
    }

    private async Task EvaluateAsync(
        LiveCluster cluster,
        StoredPowerPlan plan,
        PowerOutage? previous,
        CancellationToken cancellationToken
    )
    {
        var settings = plan.GetArguments().Settings;
        var supply = PowerSupply.Read(settings, upses);
        var now = time.GetUtcNow();
        var sequence = await sequences.FindOpenAsync(cluster.Key, null, cancellationToken);
        var facts = PowerFactsReader.Read(cluster, sequence, settings, now);
        var outage = PowerPlanPolicy.Update(previous, settings, supply, facts, now);
        await SaveAsync(cluster, outage);
        if (plan.Mode is PowerPlanMode.Armed && PowerPlanPolicy.IsSerious(outage, now))
        {
            // It would migrate guests and upgrade nodes during the shutdown. Its current step needs time to end.
            longRuns.Find(ClusterRuns.RollingUpdate, cluster.Key)?.RequestPause("the power is out");
        }

        if (IsBusy(cluster, supply, outage, now))
        {
            return;
        }

        // A run can have ended since the sequence was read.
        sequence = await sequences.FindOpenAsync(cluster.Key, null, cancellationToken);
        if (
            outage is not null
            && sequence is { IsEarlyStop: true, State: PowerSequenceState.Paused, Step: PowerSequenceStep.StopGuests }
        )
        {
            outage = outage with { IsEarlyStopDone = true };
        }

        var step = PowerPlanPolicy.Decide(
            settings,
            supply,
            outage,
            PowerFactsReader.Read(cluster, sequence, settings, now),
            now
        );
        outage =
            plan.Mode is PowerPlanMode.Armed
                ? await RunAsync(cluster, plan, step, outage, cancellationToken)
                : Report(cluster, settings, step, outage);

        var hasWork =
            plan.Mode is PowerPlanMode.Armed
            && sequence is { IsAutomatic: true, State: not PowerSequenceState.Incomplete };
        if (outage is not null && supply.IsStable(outage) && !hasWork)
        {
            if (plan.Mode is PowerPlanMode.ReportOnly)
            {
                reporter.PublishOutageEnd(cluster, outage, supply.ListOnMains().Max(ups => ups.Since));
            }

            // One of several UPSes can still be on battery.
            outage = outage.Cuts is [_, ..] cuts ? new(outage.StartedAt) { Cuts = cuts, IsBridged = true } : null;
        }

        await SaveAsync(cluster, outage);
    }

    /// <summary>Whether a run is still going. Asks it to pause if the power has changed.</summary>
    private bool IsBusy(LiveCluster cluster, PowerSupply supply, PowerOutage? outage, DateTimeOffset now)
    {
        if (_runs.GetValueOrDefault(cluster.Key) is { FailedAt: null } run)
        {
            var outcome = invoker.FindOutcome(run.AuditId);
            if (outcome is ToolOutcome.Running)
            {
                if (PowerPlanPolicy.FindPauseReason(run.Step, supply, outage) is { } reason)
                {
                    longRuns.Find(ClusterRuns.PowerSequence, cluster.Key)?.RequestPause(reason);
                }

                return true;
            }

            if (runner.HasEndedInOrder(cluster.Key, run.AuditId))
            {
                _runs.Remove(cluster.Key);
            }
            else
            {
                _runs[cluster.Key] = run with { FailedAt = now };
            }
        }

        return false;
    }

    private async Task<PowerOutage?> RunAsync(
        LiveCluster cluster,
        StoredPowerPlan plan,
        PowerPlanStep? step,
        PowerOutage? outage,
        CancellationToken cancellationToken
    )
    {
        var now = time.GetUtcNow();
        if (longRuns.Find(ClusterRuns.PowerSequence, cluster.Key) is { } active)
        {
            if (step is PowerPlanStep.ShutDown)
            {
                // The plan takes over from a user's run, which may be a start or concern only one node.
                active.RequestPause("the power plan must shut down the cluster");
            }

            return outage;
        }

        var isFirstPollPending = cluster.Current.View.Header is { ObservedAt: null, UnreachableSince: null };
        if (isFirstPollPending && !cluster.Entry.Paused)
        {
            return outage;
        }

        if (step is not { } due)
        {
            // A refusal is reported when the cut begins, while there is still time to act.
            var isAhead =
                outage is { ReportedRefusal: null, ShutdownReason: null } && PowerPlanPolicy.IsSerious(outage, now);
            return isAhead && TargetResolver.GetReadProblem(cluster) is null
                ? ReportRefusal(
                    cluster,
                    PowerPlanStep.ShutDown,
                    await invoker.FindRefusalAsync(cluster.Key, plan, PowerPlanStep.ShutDown, cancellationToken),
                    outage
                )
                : outage;
        }

        var retryDelay = due is PowerPlanStep.Start ? StartRetryDelay : ShutdownRetryDelay;
        if (
            _runs.GetValueOrDefault(cluster.Key) is { } last
            && last.Step == due
            && (now - last.FailedAt)?.Duration() < retryDelay
        )
        {
            return outage;
        }

        var (auditId, refusal) = await invoker.StartAsync(cluster.Key, plan, due, cancellationToken);
        if (auditId is not null)
        {
            _runs[cluster.Key] = new(auditId, due);
        }

        return ReportRefusal(cluster, due, refusal, outage);
    }

    /// <summary>Without an outage, the alert about the unfinished shutdown reports it instead.</summary>
    private PowerOutage? ReportRefusal(LiveCluster cluster, PowerPlanStep step, string? refusal, PowerOutage? outage)
    {
        if (refusal is null || outage is null)
        {
            return outage;
        }

        var action = step is PowerPlanStep.Start ? "start" : "shut down";
        var title = $"The power plan cannot {action} {cluster.Entry.Name}.";
        var message = $"{title} {refusal}";
        if (message != outage.ReportedRefusal)
        {
            reporter.PublishRefusal(cluster.Key, title, refusal);
        }

        return outage with
        {
            ReportedRefusal = message,
        };
    }

    private PowerOutage? Report(
        LiveCluster cluster,
        PowerPlanSettings settings,
        PowerPlanStep? step,
        PowerOutage? outage
    )
    {
        if (step is PowerPlanStep.StopEarly && outage is not null)
        {
            var names = PowerFactsReader
                .FindRunningEarlyGuests(cluster, settings)
                .ConvertAll(guest => guest.DisplayName);
            reporter.PublishWouldStop(cluster.Key, names);
            return outage with { IsEarlyStopDone = true };
        }

        if (step is PowerPlanStep.ShutDown && outage is { IsShutdownReported: false, ShutdownReason: { } reason })
        {
            reporter.PublishWouldShutDown(cluster, reason);
            return outage with { IsShutdownReported = true };
        }

        return outage;
    }

    private Task<PowerSettings> SaveAsync(LiveCluster cluster, PowerOutage? outage) =>
        settingsStore.UpdateAsync(cluster.Key, settings =>
            settings with
            {
                Outage = settings.Plan is null ? null : outage,
            }
        );

    private sealed record PlanRun(string AuditId, PowerPlanStep Step, DateTimeOffset? FailedAt = null);
}
