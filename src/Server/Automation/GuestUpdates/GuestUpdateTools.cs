using System.ComponentModel;
using System.ComponentModel.DataAnnotations;
using System.Globalization;
using Jarvis.Safety;
using Jarvis.Server.Automation.Bulk;
using Jarvis.Server.Clusters.Actions;
using Jarvis.Server.Clusters.State;
using Jarvis.Server.Operations.Packages;

namespace Jarvis.Server.Automation.GuestUpdates;

/// <summary>Updates guests one at a time, with one plan and one approval.</summary>
internal sealed class GuestUpdateTools(
    TargetResolver resolver,
    GuestUpdatePlanner planner,
    GuestUpdater updater,
    GuestUpdateStore store,
    GuestUpdateTracker tracker,
    GuestUpdateGuard guard,
    PendingUpdateCache pendingUpdates,
    TimeProvider time
)
{
    private const int Day = 86_400;
    private const int MaxGuests = 50;

    [
        Tool(
            Tier.Orange,
            Outside = true,
            Scope = ScopeAccess.AnyScope,
            TimeoutSeconds = Day,
            Plan = nameof(PlanSafeUpdateGuestAsync)
        ),
        ClusterWide
    ]
    [Description(
        "Updates Debian or Ubuntu containers and VMs: snapshot, apt upgrade, reboot if needed, service checks, "
            + "and a rollback if the checks fail. Specify guest or selector."
    )]
    [Examples(
        "safely update {guest}",
        "update {guest} and roll back if it breaks",
        "patch {guest} with a snapshot first",
        "update the packages in the VM {guest}",
        "update all guests tagged {name}",
        "upgrade {guest} and check that it still works"
    )]
    [ReadBack("each guest's service checks", MayChangeNothing = true)]
    public async Task<GuestUpdateList> SafeUpdateGuestAsync(
        ToolRun run,
        [Target(Kind.Guest, Effect = Effect.Interrupts)] GuestRef? guest = null,
        GuestSelector? selector = null,
        [Description("roll back if the checks fail")] bool rollback = true,
        [Description("on a schedule, only these VMIDs are rolled back"), MaxLength(MaxGuests)]
            IReadOnlyList<VmId>? scheduledRollback = null,
        [Description("delete the snapshot after a verified update")] bool deleteSnapshot = false,
        [Description("reboot if the update requires it")] bool reboot = true,
        [Description(UpgradeOptions.SecurityOnlyDescription)] bool securityOnly = false,
        [Description(UpgradeOptions.SkipFailedRepositoriesDescription)] bool skipFailedRepositories = false,
        [Description("seconds for the checks to pass"), Range(30, 1800)] int checkTimeoutS = 180,
        [Description("skip the remaining guests after a failed upgrade")] bool stopAtFailure = true,
        ClusterKey? cluster = null,
        CancellationToken cancellationToken = default
    )
    {
        // Acts only on the approved guests, not on any that have come to match the selector since.
        var targets = run.Targets.Select(t => t.State).DistinctBy(s => s.Target).OrderBy(GetVmid).ToList();
        var liveCluster = resolver.GetClusters(cluster).Single(c => c.Key == targets[0].Target.Cluster);
        var startedAt = time.GetUtcNow();
        var jobs = targets.ConvertAll(target => new GuestUpdateJob
        {
            Run = run,
            Cluster = liveCluster,
            Options = new(securityOnly, skipFailedRepositories) { Refresh = true, AllowRemoval = false },
            MayReboot = reboot,
            Identity = target.Identity,
            DeleteSnapshot = deleteSnapshot,
            NoRollbackReason = FindNoRollbackReason(run, target, rollback, scheduledRollback ?? []),
            CheckTimeout = TimeSpan.FromSeconds(checkTimeoutS),
            Update = CreateUpdate(GetVmid(target), target.Name),
        });
        List<GuestUpdate> results;
        tracker.Begin(run.AuditId);
        try
        {
            results = await RunJobsAsync(jobs, stopAtFailure, cancellationToken);
            foreach (var (skipped, reason) in GetSkipped(run, liveCluster))
            {
                var update = CreateUpdate(skipped.Vmid, skipped.Name);
                results.Add(await ReportAsync(update.Finish(GuestUpdateState.Skipped, $"Skipped. {reason}")));
            }
        }
        finally
        {
            jobs.ForEach(job => pendingUpdates.Invalidate(liveCluster, job.Update.Vmid));
            tracker.End(run.AuditId);
        }

        GuestUpdateReadBack.Report(run, results);

        // Problems come first, because chat and notifications shorten the message.
        var report = string.Join(' ', results.OrderByDescending(u => u.NeedsAttention()).Select(u => u.Describe()));
        if (results.Exists(u => u.State is GuestUpdateState.Unknown))
        {
            throw new OutcomeUnknownException(report);
        }

        return results.Exists(u => u.NeedsAttention()) ? throw new TaskFailedException(report) : new(results);

        GuestUpdate CreateUpdate(int vmid, string name) =>
            new()
            {
                Id = Guid.NewGuid(),
                AuditId = run.AuditId,
                Cluster = liveCluster.Key,
                Vmid = vmid,
                Name = name,
                StartedAt = startedAt,
                State = GuestUpdateState.Pending,
            };
    }

    private async Task<List<GuestUpdate>> RunJobsAsync(
        List<GuestUpdateJob> jobs,
        bool stopAtFailure,
        CancellationToken cancellationToken
    )
    {
        foreach (var job in jobs)
        {
            await store.SaveAsync(job.Update);
        }

        List<GuestUpdate> results = [];
        foreach (var (index, job) in jobs.Index())
        {
            job.Run.Step = $"Updating {job.Update.Name} ({index + 1} of {jobs.Count}).";
            var failed = results.Find(u => u.NeedsAttention() && u.State is not GuestUpdateState.Blocked);
            var result =
                stopAtFailure && failed is not null
                    ? job.Update.Finish(
                        GuestUpdateState.Skipped,
                        $"Skipped, because the update of {failed.Name} failed."
                    )
                    : await updater.RunAsync(job, cancellationToken);
            results.Add(await ReportAsync(result));
        }

        return results;
    }

    private async Task<GuestUpdate> ReportAsync(GuestUpdate update)
    {
        // The message can quote apt, whose output can contain a repository's credentials.
        var redacted = update with { Message = guard.Redact(update.Message!) };
        await tracker.ReportAsync(redacted);
        return redacted;
    }

    private Task<Plan> PlanSafeUpdateGuestAsync(
        GuestRef? guest,
        GuestSelector? selector,
        bool reboot,
        bool securityOnly,
        bool skipFailedRepositories,
        bool rollback,
        IReadOnlyList<VmId>? scheduledRollback,
        bool deleteSnapshot,
        ClusterKey? cluster,
        CancellationToken cancellationToken
    )
    {
        if ((guest is null) == (selector is null))
        {
            throw new WrongStateException("Specify either guest or selector.", "guest");
        }

        if (!rollback && scheduledRollback is { Count: > 0 })
        {
            throw new WrongStateException("scheduled_rollback needs rollback to be on.", "scheduled_rollback");
        }

        var (liveCluster, selected) = BulkTools.SelectGuests(
            resolver,
            selector ?? new(Names: [guest!.Value]),
            BulkOrder.Number,
            cluster
        );
        if (selected.Count > MaxGuests)
        {
            throw new WrongStateException(
                $"{selected.Count} guests match, but the limit is {MaxGuests} per call. Select fewer guests."
            );
        }

        var handles = selected.Select(g => resolver.CreateHandle(liveCluster, g)).ToList();
        return planner.CreateAsync(
            handles,
            new(securityOnly, skipFailedRepositories),
            reboot,
            rollback,
            scheduledRollback ?? [],
            deleteSnapshot,
            cancellationToken
        );
    }

    private static string? FindNoRollbackReason(
        ToolRun run,
        TargetState target,
        bool rollback,
        IReadOnlyList<VmId> scheduledRollback
    )
    {
        var vmid = GetVmid(target);
        if (!rollback)
        {
            return "Automatic rollback is off.";
        }

        if (run.Plan?.Binds.Contains(GuestUpdatePlanner.GetRollbackBinding(vmid)) is not true)
        {
            return "The guest had no service check when the update was approved.";
        }

        if (run.Caller is not Caller.Schedule schedule)
        {
            return null;
        }

        if (!scheduledRollback.Any(id => id.Value == vmid))
        {
            return "The guest has not opted in to automatic rollback on this schedule.";
        }

        // The opt-in belongs to the guest that the approver saw, not to whichever guest has that VMID later.
        return schedule.Approval.Guests.Any(g => g.Target == target.Target && g.Identity == target.Identity)
            ? null
            : "The guest was not in the plan when the schedule was approved.";
    }

    /// <summary>The plan of a scheduled run is not shown to anyone, so the report repeats what it skipped.</summary>
    private static IEnumerable<(GuestView Guest, string Reason)> GetSkipped(ToolRun run, LiveCluster cluster) =>
        from guest in cluster.Current.View.Guests
        where run.Plan!.Binds.Contains(GuestUpdatePlanner.GetSkipBinding(guest.Vmid))
        let prefix = BulkPreflight.SkipPrefix(guest)
        from warning in run.Plan!.Warnings
        where warning.StartsWith(prefix, StringComparison.Ordinal)
        select (guest, warning[prefix.Length..]);

    private static int GetVmid(TargetState state) => int.Parse(state.Target.Id, CultureInfo.InvariantCulture);
}
