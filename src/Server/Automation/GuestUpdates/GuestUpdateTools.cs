using System.ComponentModel;
using System.ComponentModel.DataAnnotations;
using System.Globalization;
using Jarvis.Safety;
using Jarvis.Server.Apps;
using Jarvis.Server.Automation.Bulk;
using Jarvis.Server.Automation.GuestUpdates.Planning;
using Jarvis.Server.Clusters.Actions;
using Jarvis.Server.Clusters.LongRuns;
using Jarvis.Server.Clusters.State;
using Jarvis.Server.Operations.Packages;
using Jarvis.Server.Platform.Tools;

namespace Jarvis.Server.Automation.GuestUpdates;

/// <summary>Updates guests one at a time, with one plan and one approval.</summary>
internal sealed class GuestUpdateTools(
    TargetResolver resolver,
    GuestUpdatePlanner planner,
    GuestUpdater updater,
    GuestUpdateStore store,
    GuestUpdateReporter reporter,
    LongRunTracker runs,
    PendingUpdateCache pendingUpdates,
    TimeProvider time
)
{
    private const int Day = 86_400;

    [Limit("Guests in one update")]
    private const int MaxGuests = 50;

    [
        Tool(
            Tier.Orange,
            Outside = true,
            Scope = ScopeAccess.AnyScope,
            TimeoutSeconds = Day,
            Plan = nameof(PlanSafeUpdateGuestAsync),
            Outline = nameof(OutlineUpdate)
        ),
        ClusterWide
    ]
    [Description(
        "Updates the packages, Compose services or community script of Linux containers and VMs: snapshot, update, "
            + "reboot if needed, and a rollback if it breaks and cannot have accepted writes. Specify guest or selector."
    )]
    [Examples(
        "safely update {guest}",
        "upgrade the packages in {guest}",
        "apt upgrade inside {guest}",
        "update the container {guest}",
        "install the pending updates in {guest}",
        "patch the LXC {guest}",
        "update {guest} and roll back if it breaks",
        "update the packages in the VM {guest}",
        "update all guests tagged {name}",
        "upgrade {guest} and check that it still works",
        "pull the new Docker images in {guest} and recreate the Compose services",
        "update the app {name} in {guest}"
    )]
    [ReadBack("each guest's services, containers, ports and service checks", MayChangeNothing = true)]
    [Title("Update guests")]
    [Phrase("install updates in {guests}")]
    [Traits(
        ToolTraits.PublicPlan
            | ToolTraits.TestsRestore
            | ToolTraits.OneTargetAtATime
            | ToolTraits.EndsWithTask
            | ToolTraits.ChangesVolumes
            | ToolTraits.StaysInSimulator
    )]
    [OfferedTo(Audiences.SmallChat)]
    [ReportsTargets]
    public async Task<GuestUpdateList> SafeUpdateGuestAsync(
        ToolRun run,
        [Target(Kind.Guest, Effect = Effect.Interrupts)] GuestRef? guest = null,
        GuestSelector? selector = null,
        [Description("update only this Compose container, Compose project or community script"), Length(1, 200)]
            string? app = null,
        [Description("upgrade the packages; ignored with app")] bool packages = true,
        [Description("update the running Compose services; with app, its whole project")] bool compose = false,
        [Description("run the community script's update, which is downloaded and runs as root")]
            bool communityScript = false,
        [Description("roll back if something stops working")] bool rollback = true,
        [Description("back up a guest that cannot have a snapshot, instead of skipping it")] bool backupFallback = true,
        [Description("for that backup; default: chosen automatically")] StorageId? backupStorage = null,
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
        var request = new GuestUpdateRequest(new(securityOnly, skipFailedRepositories), app, compose, communityScript)
        {
            Packages = packages,
            Reboot = reboot,
            Rollback = rollback,
            CheckTimeout = TimeSpan.FromSeconds(checkTimeoutS),
            IsScheduled = run.Caller is Caller.Schedule,
        };
        var updates = targets.ToDictionary(GetVmid, target => CreateUpdate(GetVmid(target), target.Name));
        using var longRun = runs.Begin(
            GuestUpdate.RunKind,
            liveCluster.Key,
            run,
            [.. updates.Values.Select(u => u.Id)]
        );
        var jobs = targets.ConvertAll(target => new GuestUpdateJob
        {
            Run = run,
            LongRun = longRun,
            Cluster = liveCluster,
            Request = request,
            NoRollbackReason = FindNoRollbackReason(run, target, request),
            // Nobody sees the plan of a scheduled run.
            MayRunScript =
                communityScript
                || (
                    !request.IsScheduled
                    && run.Plan!.Binds.Contains(GuestUpdatePlanner.GetScriptBinding(GetVmid(target)))
                ),
            SeenBindings = request.IsScheduled ? [] : run.Plan!.Binds,
            BackupStorage = FindBackupStorage(run, target),
            Update = updates[GetVmid(target)],
        });
        run.Expect("Updated", "guest", jobs.Select(job => job.Update.GetDisplayName()));
        List<GuestUpdate> results;
        try
        {
            results = await RunJobsAsync(jobs, stopAtFailure, cancellationToken);
            foreach (var (skipped, reason) in GetSkipped(run, liveCluster))
            {
                var update = CreateUpdate(skipped.Vmid, skipped.Name);
                results.Add(await ReportAsync(run, update.Finish(GuestUpdateState.Skipped, $"Skipped. {reason}")));
            }
        }
        finally
        {
            jobs.ForEach(job => pendingUpdates.Invalidate(liveCluster, job.Update.Vmid));
        }

        GuestUpdateReadBack.Report(run, results);
        return new(results);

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
        GuestUpdate? failed = null;
        foreach (var (index, job) in jobs.Index())
        {
            job.LongRun.BeginPart($"Updating {job.Update.Name} ({index + 1} of {jobs.Count}).");
            if (stopAtFailure && failed is not null)
            {
                var message = $"Skipped, because the update of {failed.Name} failed.";
                results.Add(await ReportAsync(job.Run, job.Update.Finish(GuestUpdateState.Skipped, message)));
                // Unlike a guest that the plan leaves out, this one still needs its update.
                job.Run.Record(
                    TargetResult.Skipped(job.Update.GetDisplayName(), $"The update of {failed.Name} failed.")
                );
                continue;
            }

            job.Run.Begin(job.Update.GetDisplayName());
            var result = await updater.RunAsync(job, cancellationToken);
            results.Add(await ReportAsync(job.Run, result));
            if (result.NeedsAttention() && result.State is not GuestUpdateState.Blocked)
            {
                failed ??= result;
            }
        }

        return results;
    }

    private async Task<GuestUpdate> ReportAsync(ToolRun run, GuestUpdate update)
    {
        // The message can quote apt, whose output can contain a repository's credentials.
        var redacted = update with { Message = run.Redact(update.Message!) };
        run.Record(redacted.ToResult());
        await reporter.ReportAsync(redacted);
        return redacted;
    }

    /// <summary>A job needs the exact plan, so only a schedule shows these warnings.</summary>
    private static StepOutline OutlineUpdate() => new() { NeedsPlan = true, Warnings = [RollbackPlanText.Outline] };

    private Task<Plan> PlanSafeUpdateGuestAsync(
        GuestRef? guest,
        GuestSelector? selector,
        string? app,
        bool packages,
        bool compose,
        bool communityScript,
        bool backupFallback,
        StorageId? backupStorage,
        bool reboot,
        bool securityOnly,
        bool skipFailedRepositories,
        bool rollback,
        int checkTimeoutS,
        ClusterKey? cluster,
        CancellationToken cancellationToken
    )
    {
        if ((guest is null) == (selector is null))
        {
            throw new WrongStateException("Specify either guest or selector.", "guest");
        }

        if (app is not null && !AppText.IsSafeName(app))
        {
            throw new WrongStateException(
                "Specify the name of a container, Compose project or community script.",
                "app"
            );
        }

        if (!backupFallback && backupStorage is not null)
        {
            throw new WrongStateException("A backup storage needs the backup fallback to be on.", "backup_storage");
        }

        var request = new GuestUpdateRequest(new(securityOnly, skipFailedRepositories), app, compose, communityScript)
        {
            Packages = packages,
            Reboot = reboot,
            Rollback = rollback,
            CheckTimeout = TimeSpan.FromSeconds(checkTimeoutS),
            IsOpenEnded = selector is { Names: null or [] },
        };
        if (!request.Packages && !request.IncludesApps)
        {
            throw new WrongStateException("Select packages, Compose services or the community script.", "packages");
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
        return planner.CreateAsync(handles, request, new(backupFallback, backupStorage), cancellationToken);
    }

    private static string? FindBackupStorage(ToolRun run, TargetState target)
    {
        var prefix = GuestUpdatePlanner.GetBackupBindingPrefix(GetVmid(target));
        return run.Plan!.Binds.FirstOrDefault(b => b.StartsWith(prefix, StringComparison.Ordinal))?[prefix.Length..];
    }

    private static string? FindNoRollbackReason(ToolRun run, TargetState target, GuestUpdateRequest request)
    {
        var vmid = GetVmid(target);
        if (!request.Rollback)
        {
            return "Automatic rollback is off.";
        }

        if (run.Plan?.Binds.Contains(GuestUpdatePlanner.GetRollbackBinding(vmid)) is not true)
        {
            return "The approved plan had no automatic rollback for this guest.";
        }

        if (run.Caller is not Caller.Schedule schedule)
        {
            return null;
        }

        // The consent is for the guest that the approver saw, not for whichever guest has that VMID later.
        var approval = schedule.Approval;
        var isSameGuest = approval.Guests.Any(g => g.Target == target.Target && g.Identity == target.Identity);
        var wasAnnounced = approval.Binds?.Contains(GuestUpdatePlanner.GetRollbackBinding(vmid)) is true;
        return isSameGuest && wasAnnounced ? null : "The schedule's plan had no automatic rollback for this guest.";
    }

    /// <summary>The plan of a scheduled run is not shown to anyone, so the report repeats what it skipped.</summary>
    private static IEnumerable<(GuestView Guest, string Reason)> GetSkipped(ToolRun run, LiveCluster cluster) =>
        from guest in cluster.Current.View.Guests
        from warning in run.Plan!.WarningDetails
        where warning.Skipped?.Vmid == guest.Vmid
        select (guest, warning.Skipped!.Reason);

    private static int GetVmid(TargetState state) => int.Parse(state.Target.Id, CultureInfo.InvariantCulture);
}
