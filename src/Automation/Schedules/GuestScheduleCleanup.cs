using System.Globalization;
using System.Text.Json.Nodes;
using Jarvis.Integrations.Clusters;
using Jarvis.Platform.Core;
using Jarvis.Platform.Events;
using Jarvis.Safety;

namespace Jarvis.Automation.Schedules;

/// <summary>Deletes the schedules of a deleted guest, and takes it out of those that also cover other guests.</summary>
internal sealed class GuestScheduleCleanup(
    ScheduleStore store,
    TargetResolver resolver,
    LiveClusters clusters,
    EventLog events,
    TimeProvider time
) : IGuestData
{
    private enum Outcome
    {
        Delete,
        Narrow,

        /// <summary>The selector matches no other guest now, so every run would be refused.</summary>
        Pause,

        /// <summary>A job also has steps for other guests, and its approval does not cover a part of it.</summary>
        Stop,
    }

    public async Task<IReadOnlyList<GuestDataItem>> DescribeAsync(
        GuestKey guest,
        CancellationToken cancellationToken
    ) =>
        [
            .. (await FindAsync(guest, cancellationToken))
                .Where(found => found.Schedule.NextRunAt is not null || found.Schedule.Paused)
                .Select(found => new GuestDataItem(
                    $"Schedule {ScheduleService.DescribeWithoutTargets(found.Schedule)}",
                    found.Outcome switch
                    {
                        Outcome.Delete => "deleted",
                        Outcome.Pause => "paused: it selects no other guest",
                        Outcome.Stop => "paused: create it again without this guest",
                        _ => "continues without this guest",
                    }
                )),
        ];

    public async Task DeleteAsync(GuestKey guest, CancellationToken cancellationToken)
    {
        foreach (var (schedule, outcome) in await FindAsync(guest, cancellationToken))
        {
            var description = ScheduleService.Describe(
                WithLastName(schedule, guest).WithCurrentNames(clusters, time.GetUtcNow())
            );
            if (outcome is Outcome.Delete)
            {
                await store.DeleteAsync(schedule.Id, cancellationToken);
                Post("schedule.deleted", $"Deleted the schedule {description}: its guest was deleted.", schedule);
                continue;
            }

            if (outcome is not Outcome.Narrow && schedule.NextRunAt is not null)
            {
                var reason = outcome is Outcome.Pause ? "its last guest" : "one of its guests";
                await store.SetNextRunAsync(schedule.Id, null, cancellationToken);
                Post("schedule.paused", $"Paused the schedule {description}: {reason} was deleted.", schedule);
            }

            // The approval keeps the guest's identity, so a run is refused even if the schedule is resumed.
            if (outcome is Outcome.Stop)
            {
                continue;
            }

            await store.UpdateAsync(
                schedule.Id,
                stored =>
                    SelectionHistory.Remove(stored, guest.Vmid) with
                    {
                        Approval = RemoveGuest(stored.Approval, guest),
                    },
                cancellationToken
            );
        }
    }

    private static Target GetTarget(GuestKey guest) =>
        new(guest.Cluster, Kind.Guest, guest.Vmid.ToString(CultureInfo.InvariantCulture));

    /// <summary>Until the cleanup has ended, the name of a replaced guest cannot be looked up.</summary>
    private static StoredSchedule WithLastName(StoredSchedule schedule, GuestKey guest)
    {
        if (guest.Name is GuestKey.UnknownName || !schedule.Selection.TryGetValue(guest.Vmid, out var storedName))
        {
            return schedule;
        }

        var lastName = ResourceRef.FormatGuest(guest.Name, guest.Vmid);
        return schedule with { Targets = schedule.Targets.Replace(storedName, lastName, StringComparison.Ordinal) };
    }

    private static JsonArray? FindGuestList(JsonNode arguments) =>
        (arguments["selector"]?["names"] ?? arguments["guests"]) as JsonArray;

    private static ScheduleApproval RemoveGuest(ScheduleApproval approval, GuestKey guest)
    {
        var target = GetTarget(guest);
        var arguments = JsonNode.Parse(approval.Arguments)!;
        FindGuestList(arguments)?.RemoveAll(item => $"{item}" == target.Id || $"{item}" == guest.Name);
        return approval with
        {
            Arguments = arguments.ToJsonString(),
            Guests = [.. approval.Guests.Where(pinned => pinned.Target != target)],
        };
    }

    private async Task<List<(StoredSchedule Schedule, Outcome Outcome)>> FindAsync(
        GuestKey guest,
        CancellationToken cancellationToken
    )
    {
        var target = GetTarget(guest);
        List<(StoredSchedule, Outcome)> affected = [];
        foreach (var schedule in (await store.ListAsync(cancellationToken)).Where(s => s.Cluster == guest.Cluster))
        {
            var narrowed = RemoveGuest(schedule.Approval, guest);
            var arguments = JsonNode.Parse(narrowed.Arguments)!;
            var isSubject = $"{arguments["guest"]}" == target.Id;
            var isPinned = schedule.Approval.Guests.Any(pinned => pinned.Target == target);
            if (!isSubject && !isPinned && !schedule.Selection.ContainsKey(guest.Vmid))
            {
                continue;
            }

            var hasOtherTargets = FindGuestList(arguments) is { } list
                ? list.Count > 0
                : arguments["selector"] is not null;
            var isSharedJob = arguments["steps"] is not null && narrowed.Guests.Count > 0;
            var outcome = hasOtherTargets ? Narrow(schedule, narrowed, guest) : Outcome.Delete;
            affected.Add((schedule, isSharedJob ? Outcome.Stop : outcome));
        }

        return affected;
    }

    private Outcome Narrow(StoredSchedule schedule, ScheduleApproval approval, GuestKey guest)
    {
        using var scope = AmbientScope.Enter(schedule.Scope);
        var action = new ScheduledAction(approval.Tool, approval.Arguments);
        var selectsOthers =
            action.FindGuests(resolver)?.Guests.Any(other => guest.IsReplaced || other.Vmid != guest.Vmid) is true;
        return action.HasSelector && !selectsOthers ? Outcome.Pause : Outcome.Narrow;
    }

    private void Post(string type, string summary, StoredSchedule schedule) =>
        events.TryPost(
            new()
            {
                Type = type,
                Severity = Severity.Info,
                Source = Source.System,
                Cluster = schedule.Cluster,
                Summary = summary,
                Correlation = schedule.Id,
            }
        );
}
