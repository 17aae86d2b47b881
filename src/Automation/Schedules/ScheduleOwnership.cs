using System.Collections.Concurrent;
using Jarvis.Gate.Hosting;
using Jarvis.Integrations.Clusters;
using Jarvis.Platform.Auth;
using Jarvis.Platform.Core;
using Jarvis.Platform.Events;
using Jarvis.Safety;
using Microsoft.Data.Sqlite;

namespace Jarvis.Automation.Schedules;

/// <summary>Ties schedules to the accounts of their creator and approver, and ends them with those accounts.</summary>
internal sealed class ScheduleOwnership(
    ScheduleStore store,
    AccountStore accounts,
    LiveClusters clusters,
    EventLog events,
    TimeProvider time
) : IAccountData
{
    /// <summary>The schedules that a deletion has stopped, until it is committed.</summary>
    private readonly ConcurrentDictionary<string, List<StoredSchedule>> _stopped = new(StringComparer.Ordinal);

    public static bool IsOwner(StoredSchedule schedule, Caller caller) =>
        !schedule.OwnerDeleted && schedule.Owner == caller.Person;

    /// <summary>Returns the schedules that the caller can see. With a scope, those are only the caller's own.</summary>
    public async Task<List<StoredSchedule>> ListVisibleAsync(Caller caller, CancellationToken cancellationToken)
    {
        var schedules = await store.ListAsync(cancellationToken);
        if (caller.Access is not { } scope)
        {
            return schedules;
        }

        // An API key can have a narrower scope than its account, and then sees only what was created within it.
        var hasAccountScope = await HasScopeOfAccountAsync(scope, caller.Person, cancellationToken);
        return schedules.FindAll(s => IsOwner(s, caller) && (hasAccountScope || scope.Contains(s.Scope)));
    }

    /// <summary>Whether the scope contains all that the account can access now.</summary>
    public async Task<bool> HasScopeOfAccountAsync(
        AccessScope scope,
        string? user,
        CancellationToken cancellationToken
    ) =>
        user is not null
        && await accounts.FindAccountAsync(user, cancellationToken) is { } account
        && scope.Contains(account.Scope);

    /// <summary>Returns the caller for a run. If an account is gone, stops the schedule and returns the reason.</summary>
    public async Task<Result<Caller.Schedule, string>> CreateCallerAsync(
        StoredSchedule schedule,
        CancellationToken cancellationToken
    )
    {
        if (schedule.PausedReason is { } reason)
        {
            return reason;
        }

        var approval = schedule.Approval;
        var owner = await accounts.FindAccountAsync(schedule.Owner, cancellationToken);
        var approver = await accounts.FindAccountAsync(approval.ApprovedBy, cancellationToken);
        if (owner is null || approver is null)
        {
            // The schedule was stored while the account was being deleted.
            var name = owner is null ? schedule.Owner : approval.ApprovedBy;
            await store.DisownAsync(name, cancellationToken);
            return schedule.Disown(name).PausedReason!;
        }

        return new Caller.Schedule
        {
            Id = schedule.Id,
            Owner = schedule.Owner,
            AccountId = owner.Id,
            Approval = approval,
            Role = CallerFactory.ToSafetyRole(owner.Role),
            Access = AccessScope.Intersect(schedule.Scope, AccessScope.Intersect(owner.Scope, approver.Scope)),
        };
    }

    public void DeleteRows(SqliteConnection connection, string userName) =>
        _stopped[userName] = store.Disown(connection, userName);

    public Task OnDeletedAsync(string userName)
    {
        _stopped.TryRemove(userName, out var stopped);
        foreach (var schedule in stopped ?? [])
        {
            ReportPause(schedule, schedule.PausedReason);
        }

        return Task.CompletedTask;
    }

    public void ReportPause(StoredSchedule schedule, string? reason)
    {
        // Single sign-on changes a role during the sign-in, before the request has a scope.
        using var unscoped = AmbientScope.Enter(null);
        var description = ScheduleService.Describe(schedule.WithCurrentNames(clusters, time.GetUtcNow()));
        events.TryPost(
            new()
            {
                Type = "schedule.paused",
                Severity = Severity.Warning,
                Source = Source.System,
                Cluster = schedule.Cluster.Length == 0 ? null : schedule.Cluster,
                Summary = $"Paused the schedule {description}. {reason}",
                Correlation = schedule.Id,
            }
        );
    }
}
