using System.Collections.Concurrent;
using Jarvis.Gate.Hosting;
using Jarvis.Platform.Auth;
using Jarvis.Platform.Core;
using Jarvis.Safety;
using Microsoft.Data.Sqlite;

namespace Jarvis.Automation.Schedules;

/// <summary>
/// Narrows a schedule with the scope of its creator or approver, and pauses it when one of them loses the role that it
/// needs. Otherwise it would start to run again with a later promotion.
/// </summary>
internal sealed class ScheduleRestriction(
    Documents<StoredSchedule> schedules,
    ScheduleOwnership ownership,
    ToolCatalogue catalog
) : IDelegatedAccess
{
    /// <summary>The schedules that a change has paused, until it is committed.</summary>
    private readonly ConcurrentDictionary<string, List<StoredSchedule>> _paused = new(StringComparer.Ordinal);

    public IReadOnlyList<string> RestrictRows(SqliteConnection connection, AccessChange change)
    {
        var affected = schedules
            .List(connection)
            .Where(s => s.PausedReason is null && s.IsCreatorOrApprover(change.User));
        List<StoredSchedule> paused = [];
        foreach (var schedule in affected)
        {
            var restricted = schedule with { Scope = AccessScope.Intersect(schedule.Scope, change.Scope) };
            if (schedule.NextRunAt is not null && !HasRole(schedule, change))
            {
                restricted = restricted with { Paused = true, NextRunAt = null };
                paused.Add(restricted);
            }

            schedules.Save(connection, restricted);
        }

        _paused[change.User] = paused;
        return [];
    }

    public Task OnAccessChangedAsync(AccessChange change)
    {
        _paused.TryRemove(change.User, out var paused);
        foreach (var schedule in paused ?? [])
        {
            ownership.ReportPause(schedule, $"The role of {change.User} was changed.");
        }

        return Task.CompletedTask;
    }

    private bool HasRole(StoredSchedule schedule, AccessChange change)
    {
        if (change.Role < AccountRole.Operator)
        {
            return false;
        }

        var role = CallerFactory.ToSafetyRole(change.Role);
        var approval = schedule.Approval;
        return schedule.Owner != change.User
            || !(approval.Steps ?? []).Append(approval).Any(call => role < catalog.Find(call.Tool)?.MinRole);
    }
}
