using System.Globalization;
using Jarvis.Automation.BulkActions;
using Jarvis.Integrations.Clusters;
using Jarvis.Maintenance.Backups;
using Jarvis.Platform.Core;
using Jarvis.Safety;

namespace Jarvis.Automation.Schedules;

/// <summary>
/// Writes the warnings of a new schedule's plan: why its runs would fail, and what they would wait for.
/// </summary>
internal sealed class ScheduleAdvisor(
    TargetResolver resolver,
    BackupJobTimetable timetable,
    ScheduleStore store,
    TimeProvider time,
    OutboundTransport transport
)
{
    private const int MaxComparedRuns = 400;
    private const int MaxCheckedGuests = 20;
    private const int MaxWarningsOfKind = 3;
    private static readonly TimeSpan AssumedRunDuration = TimeSpan.FromMinutes(10);
    private static readonly TimeSpan MinJobDuration = TimeSpan.FromHours(1);

    /// <summary>Leaves the rest of the time for a plan to the scheduled tool.</summary>
    private static readonly TimeSpan ReadTimeout = TimeSpan.FromSeconds(3);

    public async Task<List<PlanWarning>> GetWarningsAsync(
        ScheduledAction action,
        ScheduleTiming timing,
        CancellationToken cancellationToken
    )
    {
        List<PlanWarning> warnings = [];
        if (timing.IsRecurring && FindReasonForSingleSuccess(action) is { } reason)
        {
            warnings.Add($"Only the first run can succeed, because {reason}. Schedule a single run instead.");
        }

        if (timing.IsRecurring && action.IsDrill && action.GetArgument("volume") is not null)
        {
            warnings.Add(
                "Every run tests the same backup, and fails once it is pruned. "
                    + "Leave the backup empty to test the newest."
            );
        }

        if (action.Tool is "upgrade_node" && !action.IsTrue("refresh") && !action.IsTrue("skip_failed_repositories"))
        {
            warnings.Add(
                "The package lists are not refreshed, so a run can miss updates, and is refused if it finds none. "
                    + "Turn on Refresh."
            );
        }

        if (action.IsUpdate || action.Tool is "upgrade_node" or "maintain_node" or "rolling_update")
        {
            warnings.Add(
                PlanWarning.Note(
                    "A run installs the updates that are available at that time, but none of another major release."
                )
            );
        }

        if (action.FindGuests(resolver) is not { Cluster.Entry.Paused: false } found)
        {
            return warnings;
        }

        var runs = timing.GetRunsAfter(time.GetUtcNow()).Take(MaxComparedRuns).ToList();
        Func<CancellationToken, Task<List<PlanWarning>>>[] checks =
        [
            token => CheckPrivilegeAsync(action, found, token),
            token => CheckSnapshotsAsync(action, found, token),
            token => CheckRetentionAsync(action, timing, found, token),
            token => CheckBackupJobsAsync(runs, found, token),
            token => CheckSchedulesAsync(runs, found, token),
        ];
        var results = await Task.WhenAll(
            checks.Select(check =>
                OptionalPlanRead.TryAsync(check, ReadTimeout, transport.TimeoutClock, cancellationToken)
            )
        );
        warnings.AddRange(results.SelectMany(result => result.Value?.Take(MaxWarningsOfKind) ?? []));
        if (results.Select(result => result.Error).FirstOrDefault(error => error is not null) is { } readError)
        {
            warnings.Add($"Could not check in advance whether the runs can succeed: {readError}");
        }

        if (timing.IsRecurring && action.IsBackup && CanManageBackupJobs)
        {
            warnings.Add(
                PlanWarning.Note(
                    "A Proxmox backup job would also run while Jarvis is down. To use one instead, go to Backups → Jobs."
                )
            );
        }

        warnings.Add(
            PlanWarning.Note(
                $"A run waits up to {Durations.Format(action.MaxWait)} for other work "
                    + "on its guests, such as a backup."
            )
        );
        return warnings;
    }

    private static bool CanManageBackupJobs => AmbientScope.Current?.HasWholeClusters() is not false;

    private static string? FindReasonForSingleSuccess(ScheduledAction action) =>
        action.Facts.SingleSuccessReason
        ?? (action.GetArgument("new_vmid") is null ? null : "the VMID is in use afterwards");

    private async Task<List<PlanWarning>> CheckPrivilegeAsync(
        ScheduledAction action,
        ActionGuests found,
        CancellationToken cancellationToken
    )
    {
        var privilege = action switch
        {
            { IsSnapshot: true } or { Tool: "safe_update_guest" } => "VM.Snapshot",
            { IsBackup: true } => "VM.Backup",
            { IsPowerAction: true } => "VM.PowerMgmt",
            { IsDrill: true } => "VM.Allocate",
            { Tool: "migrate_guest" } => "VM.Migrate",
            { Tool: "reboot_node" } => "Sys.PowerMgmt",
            _ => null,
        };
        if (privilege is null)
        {
            return [];
        }

        var permissions = await resolver.GetClient(found.Cluster).GetPermissionsAsync(cancellationToken);
        // The VMID of a drill's temporary guest is not known yet.
        var denied = found
            .Guests.Where(guest =>
                action.IsDrill
                    ? !permissions.Values.Any(granted => granted.ContainsKey(privilege))
                    : !PermissionEvaluator.HasPrivilege(permissions, GetPath(guest), privilege)
            )
            .ToList();
        if (denied.Count == 0)
        {
            return [];
        }

        var result =
            denied.Count == found.Guests.Count
                ? "No run can succeed"
                : $"Every run will fail for {SelectionHistory.FormatNames(denied.ConvertAll(g => g.DisplayName))}";
        var denial = PermissionDenial.ForPrivileges(
            resolver.GetTokenId(found.Cluster),
            GetPath(denied[0]),
            [privilege]
        );
        return [$"{result}. {denial.Message}"];

        string GetPath(GuestView guest) =>
            action switch
            {
                { IsDrill: true } => "/vms",
                { Tool: "reboot_node" } => $"/nodes/{guest.Node}",
                _ => string.Create(CultureInfo.InvariantCulture, $"/vms/{guest.Vmid}"),
            };
    }

    // The tool's own plan refuses a single guest that cannot have snapshots.
    private async Task<List<PlanWarning>> CheckSnapshotsAsync(
        ScheduledAction action,
        ActionGuests found,
        CancellationToken cancellationToken
    )
    {
        if (!action.IsSnapshot || !action.HasSelector)
        {
            return [];
        }

        var handles = found.Guests.Select(guest => resolver.CreateHandle(found.Cluster, guest)).ToList();
        var checks = await BulkPreflight.CheckAsync(BulkAction.Snapshot, handles, cancellationToken);
        return
        [
            .. checks.Where(c => c.Refusal is not null).Select(c => $"Every run will fail for one guest. {c.Refusal}"),
        ];
    }

    private async Task<List<PlanWarning>> CheckRetentionAsync(
        ScheduledAction action,
        ScheduleTiming timing,
        ActionGuests found,
        CancellationToken cancellationToken
    )
    {
        if (!action.IsBackup || !timing.IsRecurring || action.IsTrue("prune"))
        {
            return [];
        }

        StorageId? requested = StorageId.TryParse(action.GetArgument("storage") ?? "", out var id) ? id : null;
        var remedy = (action.HasSelector, CanManageBackupJobs) switch
        {
            (false, true) => "Turn on pruning, or create a Proxmox backup job.",
            (false, false) => "Turn on pruning.",
            (true, true) => "Create a Proxmox backup job, which prunes.",
            (true, false) => "Schedule each guest's backup with pruning.",
        };
        List<PlanWarning> warnings = [];
        foreach (var guest in found.Guests.DistinctBy(g => g.Node).Take(MaxCheckedGuests))
        {
            var handle = resolver.CreateHandle(found.Cluster, guest);
            if (TrySelectStorage(handle, requested) is not { } storage)
            {
                continue;
            }

            var usage = await BackupPreflight.ReadRetentionAsync(handle, storage, cancellationToken);
            if (usage.Retention.Limit > 0)
            {
                var room = usage.Retention.Limit - usage.Backups.Count;
                var result = usage.IsFull
                    ? "No run can succeed"
                    : $"After {Plural.Format(room, "backup")}, no run can succeed";
                warnings.Add($"{result} for {guest.DisplayName}: {usage.Describe()}. {remedy}");
            }
        }

        return warnings;
    }

    private static string? TrySelectStorage(GuestHandle handle, StorageId? requested)
    {
        try
        {
            return BackupTools.SelectBackupStorage(handle, requested).Name;
        }
        catch (WrongStateException)
        {
            // The tool's own plan reports it.
            return null;
        }
    }

    private async Task<List<PlanWarning>> CheckBackupJobsAsync(
        List<DateTimeOffset> runs,
        ActionGuests found,
        CancellationToken cancellationToken
    ) =>
        [
            .. from covering in await timetable.ListAsync(found, cancellationToken)
            where Overlaps(runs, covering.Timing, EstimateJobDuration(found.Cluster, covering.Guest.Node))
            let name = CanManageBackupJobs ? $"the Proxmox backup job “{covering.Job.Name}”" : "a Proxmox backup job"
            select $"The schedule overlaps {name}, which backs up {covering.Guest.DisplayName} "
                + $"{covering.Timing.Describe()} ({covering.Timing.Zone.Id}). Runs will be late, and a job fails for a "
                + "guest that is locked. Consider another time.",
        ];

    private async Task<List<PlanWarning>> CheckSchedulesAsync(
        List<DateTimeOffset> runs,
        ActionGuests found,
        CancellationToken cancellationToken
    ) =>
        [
            .. (
                from other in await store.ListAsync(cancellationToken)
                where other.NextRunAt is not null && other.Cluster == found.Cluster.Key
                let guests = new ScheduledAction(other.Tool, other.Approval.Arguments).FindGuests(resolver)?.Guests
                let shared = guests?.FirstOrDefault(guest => found.Guests.Any(own => own.Vmid == guest.Vmid))
                where
                    shared is not null
                    && other.TryGetTiming() is { } timing
                    && Overlaps(runs, timing, AssumedRunDuration)
                select $"{ScheduleService.Describe(other.Tool, shared.DisplayName)} is scheduled "
                    + "for about the same time. The runs will take turns."
            ).Distinct(),
        ];

    private static bool Overlaps(List<DateTimeOffset> runs, ScheduleTiming other, TimeSpan otherDuration) =>
        runs.Exists(run => other.GetNext(run - otherDuration) <= run + AssumedRunDuration);

    private static TimeSpan EstimateJobDuration(LiveCluster cluster, string node) =>
        cluster
            .Unfiltered.View.Tasks.Where(task => task.Type is BackupLog.TaskType && task.Node == node)
            .Select(task => task.EndedAt - task.StartedAt ?? TimeSpan.Zero)
            .Append(MinJobDuration)
            .Max();
}
