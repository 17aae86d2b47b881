using System.ComponentModel;
using System.ComponentModel.DataAnnotations;
using System.Globalization;
using Jarvis.Integrations.Clusters;
using Jarvis.Maintenance.Apps;
using Jarvis.Operations.Planning;
using Jarvis.Platform.Core;
using Jarvis.Safety;

namespace Jarvis.Maintenance.Updates;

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
        Tool(Tier.Orange, Scope = ScopeAccess.AnyScope, TimeoutSeconds = Day, Outline = nameof(OutlineUpdate)),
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
    public async Task<Planned<GuestUpdateList>> SafeUpdateGuestAsync(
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

        var (liveCluster, selected) = SelectedGuests.Find(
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
        var prepared = await planner.CreateAsync(
            handles,
            request,
            new(backupFallback, backupStorage),
            cancellationToken
        );
        return new(prepared.Plan, (run, cancellationToken) =>
            UpdateAsync(
                liveCluster,
                prepared,
                request with
                {
                    IsScheduled = run.Caller is Caller.Schedule,
                },
                stopAtFailure,
                run,
                cancellationToken
            )
        );
    }

    private async Task<GuestUpdateList> UpdateAsync(
        LiveCluster liveCluster,
        PreparedGuestUpdates prepared,
        GuestUpdateRequest request,
        bool stopAtFailure,
        ToolRun run,
        CancellationToken cancellationToken
    )
    {
        var startedAt = time.GetUtcNow();
        var updates = prepared.Guests.ToDictionary(
            guest => guest.Vmid,
            guest => CreateUpdate(guest.Vmid, GetTarget(run, guest).Name)
        );
        using var longRun = runs.Begin(
            GuestUpdate.RunKind,
            liveCluster.Key,
            run,
            [.. updates.Values.Select(u => u.Id)]
        );
        var jobs = prepared
            .Guests.Select(guest => new GuestUpdateJob
            {
                Run = run,
                LongRun = longRun,
                Cluster = liveCluster,
                Request = request,
                NoRollbackReason = FindNoRollbackReason(run, guest, request),
                // Nobody sees the plan of a scheduled run.
                MayRunScript = request.CommunityScript || (!request.IsScheduled && guest.HasScriptAsApp),
                ReconfigurableContainers = request.IsScheduled ? [] : guest.ReconfiguredContainers,
                BackupStorage = guest.BackupStorage,
                Update = updates[guest.Vmid],
            })
            .ToList();
        run.Expect("Updated", "guest", jobs.Select(job => job.Update.GetDisplayName()));
        List<GuestUpdate> results;
        try
        {
            results = await RunJobsAsync(jobs, stopAtFailure, cancellationToken);
            // The plan of a scheduled run is not shown to anyone, so the report repeats what it skipped.
            foreach (var (skipped, reason) in prepared.Omitted)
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

    private static string? FindNoRollbackReason(ToolRun run, PlannedGuest guest, GuestUpdateRequest request)
    {
        if (!request.Rollback)
        {
            return "Automatic rollback is off.";
        }

        if (!guest.MayRollBack)
        {
            return "The approved plan had no automatic rollback for this guest.";
        }

        if (run.Caller is not Caller.Schedule schedule)
        {
            return null;
        }

        // The consent is for the guest that the approver saw, not for whichever guest has that VMID later.
        var approval = schedule.Approval;
        var target = GetTarget(run, guest);
        var isSameGuest = approval.Guests.Any(g => g.Target == target.Target && g.Identity == target.Identity);
        var wasAnnounced = approval.Binds?.Contains(GuestUpdatePlanner.GetRollbackBinding(guest.Vmid)) is true;
        return isSameGuest && wasAnnounced ? null : "The schedule's plan had no automatic rollback for this guest.";
    }

    private static TargetState GetTarget(ToolRun run, PlannedGuest guest) =>
        run
            .Targets.First(touched => touched.State.Target.Id == guest.Vmid.ToString(CultureInfo.InvariantCulture))
            .State;
}
