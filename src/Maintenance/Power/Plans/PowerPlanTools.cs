using System.ComponentModel;
using Jarvis.Integrations.Clusters;
using Jarvis.Operations.Planning;
using Jarvis.Platform.Core;
using Jarvis.Safety;

namespace Jarvis.Maintenance.Power;

/// <summary>The tool that sets up a power plan, and the tool that the plan then calls.</summary>
internal sealed class PowerPlanTools(
    ShutdownPlanner planner,
    ShutdownSurveyor surveyor,
    IProtectionReader protection,
    PowerSequenceRunner runner,
    PowerSequenceStore sequences,
    PowerSettingsStore store,
    PowerReporter reporter,
    IUpsStatusSource upses,
    TimeProvider time
)
{
    private const string IncludeDescription =
        "protected guests among early_guests, as guest/VMID; the shutdown itself includes all protected targets";

    [Tool(Tier.Orange, Outside = false, MinRole = Role.Admin, UserOnly = true, CanIncludeProtected = true), ClusterWide]
    [Description(
        "Sets up a cluster's power plan: in a power cut it stops unimportant guests, shuts down the cluster, and starts "
            + "it again afterwards, under this one approval. A new plan only reports what it would do until it is armed."
    )]
    [Examples(
        "set up a power plan",
        "shut down automatically in a power cut",
        "protect the cluster from a blackout",
        "what should happen when the UPS battery runs low"
    )]
    [ReadBack("the stored power plan")]
    [Title("Set up power plan")]
    [Phrase("set up the power plan")]
    public async Task<Planned<string>> SetPowerPlanAsync(
        PowerPlanSettings settings,
        [Description(IncludeDescription), Format(ValueFormat.Resource)] IReadOnlyList<string>? includeProtected = null,
        ClusterKey? cluster = null,
        CancellationToken cancellationToken = default
    )
    {
        var liveCluster = planner.GetCluster(cluster);
        await upses.LoadAsync(cancellationToken);
        var supply = GetSupply(liveCluster, settings);
        if (settings.ShutdownChargePercent > 0 && settings.StartChargePercent <= settings.ShutdownChargePercent)
        {
            throw new WrongStateException(
                "The charge for the start must be higher than the charge for the shutdown.",
                "settings"
            );
        }

        if (settings.MinSupplies is null && supply.Upses.Count > 1)
        {
            // The number becomes part of the approval, so that editing a UPS cannot change it.
            var nodes = liveCluster.Current.View.Nodes.Select(node => node.Name);
            supply = supply with { Required = supply.SuggestRequired(nodes) };
            settings = settings with { MinSupplies = supply.Required };
        }

        var (shutdown, survey) = await planner.PlanAsync(liveCluster, null, isOnBattery: true, cancellationToken);
        var early = (settings.EarlyGuests ?? [])
            .Distinct()
            .Select(vmid => GetEarlyGuest(liveCluster, survey, vmid, includeProtected))
            .ToList();
        var (expectedSeconds, _) = ShutdownOrder.Estimate(
            survey.Guests,
            ShutdownPlanner.HasHaGuests(liveCluster, survey.Nodes.Select(node => node.Name))
        );
        var isArmed = (await store.GetAsync(liveCluster.Key, cancellationToken)).Plan?.Mode is PowerPlanMode.Armed;
        var connected = upses.All.Where(ups => ups.Cluster == liveCluster.Key);
        var plan = new Plan
        {
            Summary = $"In every power cut at {supply.FormatNames()}:",
            Changes =
            [
                new("Mode", null, isArmed ? "stays armed" : "report only, until armed"),
                .. PowerPlanText.GetChanges(settings, supply, early),
                new("Protected guests", null, "shut down too, last, also those that are protected later"),
                .. shutdown.Changes.Select(change => change with { IsDetail = true }),
            ],
            WarningDetails =
            [
                PlanWarning.Note("This approval covers every power cut until the plan is deleted."),
                .. PowerPlanText.GetWarnings(settings, supply, connected, survey, expectedSeconds),
                .. shutdown.WarningDetails,
            ],
            Undo = "delete the power plan on the Power page",
            Schedules = new(
                PowerPlanArguments.Tool,
                new PowerPlanArguments(PowerPlanStep.ShutDown, settings, includeProtected, liveCluster.Key).ToJson()
            )
            {
                Title = "“Run power plan”",
            },
        };
        return new(plan, (run, _) => SaveAsync(liveCluster, run));
    }

    [
        Tool(
            Tier.Orange,
            MinRole = Role.Admin,
            CanIncludeProtected = true,
            TimeoutSeconds = ClusterPowerTools.TimeoutSeconds
        ),
        ClusterWide
    ]
    [Description("Runs one step of a power plan. Only the approved power plan itself can call it.")]
    [Examples(
        "a step of the power plan",
        "the power plan's automatic shutdown",
        "the power plan's automatic start",
        "early stop on battery"
    )]
    [ReadBack("the status of the nodes and guests")]
    [Phrase(
        "{step=stop_early}stop guests to save the battery",
        "{step=shut_down}shut down the cluster",
        "{step=start}start the cluster",
        "run the power plan"
    )]
    [Traits(
        ToolTraits.RestartsNodes | ToolTraits.StopsCluster | ToolTraits.NotSchedulable | ToolTraits.StaysInSimulator
    )]
    [ReportsTargets]
    public async Task<Planned<PowerSequenceReport>> RunPowerPlanAsync(
        PowerPlanStep step,
        PowerPlanSettings settings,
        [Description(IncludeDescription), Format(ValueFormat.Resource)] IReadOnlyList<string>? includeProtected = null,
        ClusterKey? cluster = null,
        CancellationToken cancellationToken = default
    )
    {
        // No step calls Proxmox for its plan, because a slow response must not refuse a shutdown on battery.
        var liveCluster = planner.GetCluster(cluster);
        return step switch
        {
            PowerPlanStep.StopEarly => PlanEarlyStop(liveCluster, settings, includeProtected),
            PowerPlanStep.ShutDown => PlanShutdown(liveCluster),
            _ => await PlanStartAsync(liveCluster, cancellationToken),
        };
    }

    private async Task<string> SaveAsync(LiveCluster liveCluster, ToolRun run)
    {
        var approval = run.ScheduleApproval ?? throw new InvalidOperationException("The power plan is not approved.");
        var saved = await store.UpdateAsync(liveCluster.Key, current =>
            current with
            {
                Plan = new(
                    approval,
                    run.Caller.Person!,
                    run.Caller.AccountId,
                    time.GetUtcNow(),
                    current.Plan?.Mode ?? PowerPlanMode.ReportOnly
                ),
                // After a restart, a shutdown can be due before Jarvis has found its own guest again.
                Shutdown = current.Shutdown with
                {
                    JarvisGuest = surveyor.FindJarvis(liveCluster, current.Shutdown).Guest,
                },
            }
        );
        var summary = $"Set up the power plan of {liveCluster.Entry.Name}.";
        reporter.PublishChange(liveCluster.Key, run.Caller.Person, summary);
        await run.VerifyAsync(async token =>
            (await store.GetAsync(liveCluster.Key, token)).Plan?.Approval.Arguments == approval.Arguments
                ? Verification.Verified("the power plan is stored")
                : Verification.Contradicted("the power plan is not stored")
        );
        return saved.Plan!.Mode is PowerPlanMode.Armed
            ? "Saved the power plan. It is armed."
            : "Saved the power plan. It only reports what it would do until you arm it on the Power page.";
    }

    private Planned<PowerSequenceReport> PlanEarlyStop(
        LiveCluster cluster,
        PowerPlanSettings settings,
        IReadOnlyList<string>? included
    )
    {
        ShutdownPlanner.RequireReachable(cluster);
        // A guest that has become protected waits for the shutdown.
        var guests = PowerFactsReader
            .FindRunningEarlyGuests(cluster, settings)
            .FindAll(guest => MayStopEarly(cluster, guest, included));
        var plan = new Plan
        {
            Summary = $"Shut down {Plural.Format(guests.Count, "guest")} to save the battery.",
            Touches = guests.ConvertAll(guest => new PlannedTarget(
                new(Kind.Guest, PlanText.FormatNumber(guest.Vmid), cluster.Key),
                Effect.Interrupts
            )),
        };
        return new(plan, async (run, cancellationToken) =>
        {
            var stored = await store.GetAsync(cluster.Key, cancellationToken);
            return await runner.StopEarlyAsync(cluster, stored.Outage, run, cancellationToken);
        });
    }

    private Planned<PowerSequenceReport> PlanShutdown(LiveCluster cluster)
    {
        var plan = new Plan
        {
            Summary = $"Shut down {cluster.Entry.Name}, and start it again when the power is back.",
            Touches = ShutdownPlanner.GetTargets(cluster, ShutdownPlanner.GetRunningNodes(cluster)),
        };
        return new(plan, async (run, cancellationToken) =>
        {
            var stored = await store.GetAsync(cluster.Key, cancellationToken);
            return await runner.ShutDownAsync(cluster, null, [], stored.Outage, run, cancellationToken);
        });
    }

    private async Task<Planned<PowerSequenceReport>> PlanStartAsync(
        LiveCluster cluster,
        CancellationToken cancellationToken
    )
    {
        if (await sequences.FindOpenAsync(cluster.Key, null, cancellationToken) is not { IsAutomatic: true } sequence)
        {
            throw new WrongStateException($"The power plan has not shut down {cluster.Entry.Name}.");
        }

        var plan = ShutdownPlanText.CreateStartPlan(cluster, sequence, PowerSequenceRunner.GetNodesToWake(sequence));
        return new(plan, (run, cancellationToken) => runner.StartAsync(cluster, sequence, run, cancellationToken));
    }

    private PowerSupply GetSupply(LiveCluster cluster, PowerPlanSettings settings)
    {
        var supply = PowerSupply.Read(settings, upses);
        if (supply.HasRemovedUps)
        {
            throw new WrongStateException("There is no such UPS. Add it under Settings → UPS.", "settings");
        }

        if (supply.Upses.FirstOrDefault(ups => ups.Cluster != cluster.Key) is { } foreign)
        {
            throw new WrongStateException(
                $"{foreign.Name} does not power {cluster.Entry.Name}. Change that under Settings → UPS.",
                "settings"
            );
        }

        return settings.MinSupplies > supply.Upses.Count
            ? throw new WrongStateException(
                $"The cluster cannot need {settings.MinSupplies} UPSes, because the plan has only {supply.Upses.Count}.",
                "settings"
            )
            : supply;
    }

    private bool MayStopEarly(LiveCluster cluster, GuestView guest, IReadOnlyList<string>? included) =>
        !protection.IsProtected(cluster, guest) || included?.Contains(guest.Ref) is true;

    private string GetEarlyGuest(LiveCluster cluster, ShutdownSurvey survey, int vmid, IReadOnlyList<string>? included)
    {
        if (cluster.Current.Guest(vmid) is not { Missing: false, Template: false } guest)
        {
            throw new WrongStateException($"{cluster.Entry.Name} has no guest {vmid}.", "settings");
        }

        if (!MayStopEarly(cluster, guest, included))
        {
            throw new WrongStateException($"{guest.DisplayName} cannot stop early: it is protected.", "settings");
        }

        return survey.Guests.Any(other => other.Vmid == vmid && (other.StopsWithNode || other.ServedStorages.Count > 0))
            ? throw new WrongStateException(
                $"{guest.DisplayName} cannot stop early: it runs Jarvis or provides a storage.",
                "settings"
            )
            : guest.DisplayName;
    }
}
