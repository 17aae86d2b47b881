using System.ComponentModel;
using Jarvis.Integrations.Clusters;
using Jarvis.Operations.Planning;
using Jarvis.Platform.Core;
using Jarvis.Safety;

namespace Jarvis.Maintenance.Updates;

/// <summary>Checks all running guests for updates. The switch for regular checks is a schedule of this tool.</summary>
internal sealed class UpdateCheckTools(
    TargetResolver resolver,
    GuestAptRunner apt,
    PendingUpdateCache cache,
    IProtectionReader protection
)
{
    private const int SixHours = 21_600;
    private const int MaxReasonLength = 300;

    [Limit("Guests that are checked for updates at a time")]
    private const int MaxParallelGuests = 4;

    [Tool(Tier.Yellow, Scope = ScopeAccess.WholeClusters, MinRole = Role.Admin, TimeoutSeconds = SixHours), ClusterWide]
    [Description(
        "Refreshes the package lists of all running Linux guests, four at a time, and counts their pending updates. Installs nothing."
    )]
    [Examples(
        "check all guests for updates",
        "refresh the package lists of every guest",
        "run apt update in all VMs and containers",
        "scan all my guests for pending updates"
    )]
    [NoReadBack(UpgradeTools.NoRefreshReadBack)]
    [Title("Check all guests for updates")]
    [Phrase("check all guests for updates")]
    [Traits(ToolTraits.PublicPlan | ToolTraits.Slow)]
    [ReportsTargets]
    public Planned CheckAllGuests(ClusterKey? cluster = null)
    {
        var live = resolver.GetCluster(cluster).Cluster;
        // The guests are no targets of the plan, so that a schedule also covers those that are created later.
        var plan = new Plan
        {
            Summary = $"Refresh the package lists of all running guests in {live.Entry.Name}, and count their updates.",
            WarningDetails =
            [
                PlanWarning.Note(
                    "Runs the package manager as root in each Linux guest that is not protected. Installs nothing."
                ),
            ],
        };
        return new(plan, (run, cancellationToken) => CheckRunningGuestsAsync(live, run, cancellationToken));
    }

    private async Task CheckRunningGuestsAsync(LiveCluster live, ToolRun run, CancellationToken cancellationToken)
    {
        var guests = GetRunningGuests(live);
        run.Expect("Checked", "guest", guests.Select(guest => guest.DisplayName));
        var hasChecked = false;
        var finished = 0;
        var progressLock = new Lock();
        await Parallel.ForEachAsync(
            guests,
            new ParallelOptions { MaxDegreeOfParallelism = MaxParallelGuests, CancellationToken = cancellationToken },
            async (guest, token) =>
            {
                var result = await CheckAsync(resolver.CreateHandle(live, guest), run, token);
                run.Record(result);
                lock (progressLock)
                {
                    hasChecked |= result.Outcome is TargetOutcome.Done;
                    finished++;
                    run.Step = $"Checked {finished} of {Plural.Format(guests.Count, "guest")}.";
                    run.Progress("", (double)finished / guests.Count);
                }
            }
        );
        if (guests.Count > 0 && !hasChecked)
        {
            throw new TaskFailedException("No guest could be checked. The Updates page has the reasons.");
        }
    }

    private static List<GuestView> GetRunningGuests(LiveCluster cluster) =>
        [
            .. cluster.Current.View.Guests.Where(guest =>
                guest is { Status: GuestStatus.Running, Template: false, Missing: false }
            ),
        ];

    private async Task<TargetResult> CheckAsync(GuestHandle handle, ToolRun run, CancellationToken cancellationToken)
    {
        var guest = handle.Guest;
        try
        {
            if (protection.IsProtected(handle.Cluster, guest))
            {
                throw new WrongStateException("It is protected.");
            }

            await run.RequireAllowedAsync(
                [new(handle.Cluster.Key, Kind.Guest, PlanText.FormatNumber(guest.Vmid))],
                cancellationToken
            );
            var config = await handle.ReadConfigAsync(cancellationToken);
            if (config.Lock is { } lockName)
            {
                return TargetResult.Excluded(guest.DisplayName, $"It is locked ({lockName}).");
            }

            if (GuestUpdatePlanner.FindCommandObstacle(handle, config) is { } obstacle)
            {
                throw new WrongStateException(obstacle);
            }

            var system = await apt.InspectAsync(handle, cancellationToken);
            if (!system.UsesApt && system.OtherManager is null)
            {
                throw new WrongStateException(GuestSystem.UnsupportedReason);
            }

            cache.Save(
                handle.Cluster,
                guest.Vmid,
                await apt.CheckAsync(handle, system, run, cancellationToken),
                system.OtherManager
            );
            return TargetResult.Done(guest.DisplayName);
        }
        catch (GuestGoneException e)
        {
            return TargetResult.Excluded(guest.DisplayName, e.Message);
        }
        catch (Exception e) when (GuestAptRunner.IsCommandError(e))
        {
            var reason = ShortText.Cut(run.Redact(e.Message), MaxReasonLength);
            cache.SaveError(handle.Cluster, guest.Vmid, reason);
            return new(
                guest.DisplayName,
                e is WrongStateException ? TargetOutcome.Excluded : TargetOutcome.Failed,
                reason
            );
        }
    }
}
