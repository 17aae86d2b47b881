using System.ComponentModel;
using Jarvis.Safety;
using Jarvis.Server.Automation.GuestUpdates;
using Jarvis.Server.Automation.GuestUpdates.Parts;
using Jarvis.Server.Automation.GuestUpdates.Planning;
using Jarvis.Server.Clusters.Actions;
using Jarvis.Server.Clusters.State;
using Jarvis.Server.Gate.Targets;
using Jarvis.Server.Operations;
using Jarvis.Server.Operations.Packages;
using Jarvis.Server.Platform.Formatting;
using Jarvis.Server.Platform.Tools;

namespace Jarvis.Server.Automation.PendingUpdates;

/// <summary>Checks all running guests for updates. The switch for regular checks is a schedule of this tool.</summary>
internal sealed class UpdateCheckTools(
    TargetResolver resolver,
    GuestAptRunner apt,
    PendingUpdateCache cache,
    ProtectionReader protection
)
{
    private const int SixHours = 21_600;
    private const int MaxReasonLength = 300;

    [Limit("Guests that are checked for updates at a time")]
    private const int MaxParallelGuests = 4;

    [
        Tool(
            Tier.Yellow,
            Outside = true,
            Scope = ScopeAccess.WholeClusters,
            MinRole = Role.Admin,
            TimeoutSeconds = SixHours,
            Plan = nameof(PlanCheck)
        ),
        ClusterWide
    ]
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
    public async Task<BulkReport> CheckAllGuestsAsync(
        ToolRun run,
        ClusterKey? cluster = null,
        CancellationToken cancellationToken = default
    )
    {
        var live = resolver.GetCluster(cluster).Cluster;
        var guests = GetRunningGuests(live);
        var steps = new BulkStep[guests.Count];
        var finished = 0;
        var progressLock = new Lock();
        await Parallel.ForEachAsync(
            guests.Index(),
            new ParallelOptions { MaxDegreeOfParallelism = MaxParallelGuests, CancellationToken = cancellationToken },
            async (guest, token) =>
            {
                steps[guest.Index] = await CheckAsync(resolver.CreateHandle(live, guest.Item), run, token);
                lock (progressLock)
                {
                    finished++;
                    run.Step = $"Checked {finished} of {Plural.Format(guests.Count, "guest")}.";
                    run.Progress("", (double)finished / guests.Count);
                }
            }
        );

        // The Updates page shows each guest's error. A schedule would otherwise report one broken repository twice a day.
        var report = new BulkReport(steps);
        return Array.Exists(steps, step => step.Outcome is BulkStep.Done) || steps.Length == 0
            ? report
            : throw new TaskFailedException(
                $"No guest could be checked. {report.Describe()} The Updates page has the reasons."
            );
    }

    private static List<GuestView> GetRunningGuests(LiveCluster cluster) =>
        [
            .. cluster.Current.View.Guests.Where(guest =>
                guest is { Status: GuestStatus.Running, Template: false, Missing: false }
            ),
        ];

    private async Task<BulkStep> CheckAsync(GuestHandle handle, ToolRun run, CancellationToken cancellationToken)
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
                return new(guest.Vmid, guest.Name, BulkStep.Skipped, $"It is locked ({lockName}).");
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
            return new(guest.Vmid, guest.Name, BulkStep.Done, null);
        }
        catch (Exception e) when (GuestAptRunner.IsCommandError(e))
        {
            var reason = ShortText.Cut(run.Redact(e.Message), MaxReasonLength);
            cache.SaveError(handle.Cluster, guest.Vmid, reason);
            return new(guest.Vmid, guest.Name, e is WrongStateException ? BulkStep.Skipped : BulkStep.Failed, reason);
        }
    }

    /// <summary>The guests are no targets of the plan, so that a schedule also covers those that are created later.</summary>
    private Plan PlanCheck(ClusterKey? cluster) =>
        new()
        {
            Summary =
                $"Refresh the package lists of all running guests in {resolver.GetCluster(cluster).Cluster.Entry.Name}, and count their updates.",
            WarningDetails =
            [
                PlanWarning.Note(
                    "Runs the package manager as root in each Linux guest that is not protected. Installs nothing."
                ),
            ],
        };
}
