using System.Collections.Concurrent;
using Jarvis.Gate.Hosting;
using Jarvis.Platform.Auth;
using Jarvis.Platform.Core;
using Jarvis.Safety;

namespace Jarvis.Automation.Schedules;

/// <summary>
/// Narrows a schedule with the scope of its creator or approver, and pauses it when one of them loses the role that it
/// needs. Otherwise it would start to run again with a later promotion.
/// </summary>
internal sealed class ScheduleRestriction(ScheduleOwnership ownership, ToolCatalogue catalog) : IDelegatedAccess
{
    /// <summary>The schedules that a change has paused, until it is committed.</summary>
    private readonly ConcurrentDictionary<string, List<ScheduleEntity>> _paused = new(StringComparer.Ordinal);

    public IReadOnlyList<string> RestrictRows(AppDbContext context, AccessChange change)
    {
        var affected = context
            .Set<ScheduleEntity>()
            .ToList()
            .Where(e =>
                e.PausedReason is null && (e.Owner == change.User || e.GetApproval().ApprovedBy == change.User)
            );
        List<ScheduleEntity> paused = [];
        foreach (var schedule in affected)
        {
            schedule.Scope = AccessScope.Intersect(AccessScope.FromJson(schedule.Scope), change.Scope)?.ToJson();
            if (schedule.NextRunAt is not null && !HasRole(schedule, change))
            {
                schedule.Paused = true;
                schedule.NextRunAt = null;
                paused.Add(schedule);
            }

            context.Save(schedule);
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

    private bool HasRole(ScheduleEntity schedule, AccessChange change)
    {
        if (change.Role < AccountRole.Operator)
        {
            return false;
        }

        var role = CallerFactory.ToSafetyRole(change.Role);
        var approval = schedule.GetApproval();
        return schedule.Owner != change.User
            || !(approval.Steps ?? []).Append(approval).Any(call => role < catalog.Find(call.Tool)?.MinRole);
    }
}
