using Jarvis.Platform.Auth;
using Jarvis.Platform.Events;
using Jarvis.Proxmox;
using Jarvis.Safety;

namespace Jarvis.Integrations.Clusters;

/// <summary>Reads the event log as one row per action.</summary>
internal sealed class ActivityFeed(
    EventLog events,
    AccountStore accounts,
    ActionHistory history,
    ActionRecordReader reader,
    ActivityRowFactory rowFactory,
    LiveClusters clusters
)
{
    /// <summary>How long after a page's last event the action or task behind it may have ended.</summary>
    private static readonly TimeSpan MaxDuration = TimeSpan.FromHours(12);

    /// <summary>How long before a page's first event the action or task behind it may have ended.</summary>
    private static readonly TimeSpan MaxDelay = TimeSpan.FromMinutes(1);

    /// <summary>Returns the audience of a tool's caller. An API key sees no events of its owner's account.</summary>
    public async Task<EventAudience> GetAudienceAsync(Caller caller, CancellationToken cancellationToken)
    {
        var user = caller is Caller.Operator or Caller.Model ? caller.Person : null;
        var account = user is null ? null : await accounts.TryFindAccountAsync(user, cancellationToken);
        return new(user, IsOperator: caller.Role >= Role.Operator, IsAdmin: caller.Role == Role.Admin)
        {
            UserSince = account?.CreatedAt ?? DateTimeOffset.UnixEpoch,
        };
    }

    /// <exception cref="EventLogUnavailableException">The event log cannot be read.</exception>
    public async Task<ActivityPage> ReadAsync(
        EventQuery query,
        EventAudience audience,
        CancellationToken cancellationToken
    )
    {
        query = events.Visibility.LimitToCurrentGuest(query);
        var page = await events.ReadAsync(query with { Audience = audience }, cancellationToken);
        var oldest = page.Items.Count == 0 ? (DateTimeOffset?)null : page.Items[^1].At;
        var newest = page.Items.Count == 0 ? (DateTimeOffset?)null : page.Items[0].At;

        // The last page also covers the time before its first event, where an action can match without an event.
        var start = page.Next is null ? query.From : oldest;
        var from = start > DateTimeOffset.UnixEpoch ? start - MaxDelay : null;
        var to = query.Before is null ? null : newest + MaxDuration;
        var actions = await history.ListAsync(from, to, cancellationToken);
        var visible = actions.FindAll(action => CanSee(action.Record, audience));
        var grouper = new ActivityGrouper(
            [.. visible.Select(action => action.Record)],
            oldest is null ? [] : await ReadTasksAsync(page, query, oldest - MaxDelay, to, cancellationToken),
            history.CreateTaskLookup(actions)
        );
        var groups = HideDuplicateAlerts(page.Items)
            .Where(row =>
                query.Type is not null
                || row.Event.Type is not ("incident.diagnosed" or "incident.refreshed" or "alert.refreshed")
            )
            .Reverse()
            .Select(row => (Cause: grouper.FindCause(row), Row: row))
            .GroupBy(entry => entry.Cause.Id, StringComparer.Ordinal)
            .Select(group => (group.First().Cause, Rows: group.Select(entry => entry.Row).ToList()))
            .ToList();

        // The event of a run has no target or severity of its own, so the query can miss it.
        var matching = visible
            .Where(action => IsOnPage(action, query, page) && Matches(action.Record, query))
            .Select(action => (Cause: grouper.ForAction(action.Record), Rows: new List<EventRow>()));
        var rows = groups
            .Concat(matching)
            .DistinctBy(group => group.Cause.Id)
            .OrderByDescending(group => group.Rows.Count == 0 ? long.MaxValue : group.Rows[0].Id)
            .Select(group => rowFactory.Create(group.Cause, group.Rows, audience))
            .Where(row => query.Cluster is null || row.Cluster is null or ['_', ..] || row.Cluster == query.Cluster)
            .Where(row => row.Severity >= (query.MinSeverity ?? Severity.Info))
            .OrderByDescending(row => row.At);
        return new([.. rows], page.Next);
    }

    /// <summary>Returns the actors of the tasks that Jarvis started recently, within the reader's scope.</summary>
    /// <exception cref="EventLogUnavailableException">The event log cannot be read.</exception>
    public async Task<IReadOnlyList<TaskActor>> ListTaskActorsAsync(
        EventAudience audience,
        CancellationToken cancellationToken
    )
    {
        var actions = await history.ListAsync(null, null, cancellationToken);
        var findAction = history.CreateTaskLookup(actions);
        var showKeyName = ActivityRowFactory.ShowsKeyNames(audience);
        List<TaskActor> actors = [];
        foreach (var cluster in clusters.All)
        {
            var upids = actions
                .Where(action => action.Record.Cluster == cluster.Key)
                .SelectMany(action => action.Record.Tasks)
                .Take(EventQuery.MaxLimit)
                .Union(cluster.Current.View.Tasks.Select(task => task.Upid), StringComparer.Ordinal)
                .Where(cluster.CanSeeTask);
            foreach (var text in upids)
            {
                if (Upid.TryParse(text, out var upid) && findAction(cluster.Key, upid) is { } action)
                {
                    actors.Add(new(cluster.Key, text, action.GetActorLabel(showKeyName)));
                }
            }
        }

        return actors;
    }

    /// <summary>An alert and its incident open and change with the same summary, so only the incident is listed.</summary>
    private static IEnumerable<EventRow> HideDuplicateAlerts(IReadOnlyList<EventRow> rows)
    {
        var all = rows.Select(row => row.Event).Select(e => (e.Type, e.Cluster, e.Target, e.Summary)).ToHashSet();
        return rows.Where(row =>
            row.Event.Type switch
            {
                "alert.raised" => !HasTwin(row.Event, "incident.opened"),
                "alert.changed" => !HasTwin(row.Event, "incident.changed"),
                _ => true,
            }
        );

        bool HasTwin(NewEvent e, string type) => all.Contains((type, e.Cluster, e.Target, e.Summary));
    }

    private static bool IsOnPage(RecordedAction action, EventQuery query, EventPage page)
    {
        if (action.EventIds.Count == 0)
        {
            return query.Before is null;
        }

        var id = action.EventIds[^1];
        return id < (query.Before ?? long.MaxValue) && id >= (page.Next ?? 0) && id > (query.After ?? 0);
    }

    private static bool Matches(ActionRecord action, EventQuery query) =>
        query is { Type: null or "run" or ActionHistory.EndedEvent, Source: null, Correlation: null }
        && (query.Cluster is null || action.Cluster is not null || query.IncludeServerEvents)
        && (query.Target is null || action.Affects(query.Target))
        && (query.Node is null || action.Nodes.Contains(query.Node))
        && (action.EndedAt ?? DateTimeOffset.MaxValue) >= (query.From ?? DateTimeOffset.MinValue)
        && action.StartedAt <= (query.To ?? DateTimeOffset.MaxValue);

    /// <summary>A reader with a scope sees an action only if everything that its sentence can name is in the scope.</summary>
    private bool CanSee(ActionRecord action, EventAudience audience)
    {
        if (AmbientScope.Current is not { } scope)
        {
            return true;
        }

        if (
            action.Cluster is null
            || clusters.Find(action.Cluster) is not { } cluster
            || reader.Kernel.Invoker.Catalogue.Find(action.Tool)?.Scope.Allows(scope) is not true
        )
        {
            return false;
        }

        if (action.Guests.Count == 0)
        {
            return cluster.CanSeeAll() && action.Nodes.Count + action.Storages.Count > 0;
        }

        var isOwn = action.User == audience.User && action.StartedAt >= audience.UserSince;
        return action.Guests.All(vmid => cluster.CanSeeGuest(vmid, action.EndedAt))
            && (isOwn || cluster.CanSeeAll() || action.Nodes.Count + action.Storages.Count == 0);
    }

    /// <summary>Also reads the events of a task that the page's filter or its limits leave out.</summary>
    private async Task<List<ObservedTask>> ReadTasksAsync(
        EventPage page,
        EventQuery query,
        DateTimeOffset? from,
        DateTimeOffset? to,
        CancellationToken cancellationToken
    )
    {
        var context = await events.ReadAsync(
            new()
            {
                Type = "task",
                Cluster = query.Cluster,
                From = from,
                To = to,
                Limit = EventQuery.MaxLimit,
            },
            cancellationToken
        );
        var byTask = context
            .Items.UnionBy(page.Items, row => row.Id)
            .Where(row => row.Event.Type.StartsWith("task.", StringComparison.Ordinal))
            .OrderBy(row => row.Id)
            .GroupBy(row => (row.Event.Cluster, row.Event.Correlation));
        List<ObservedTask> tasks = [];
        foreach (var group in byTask)
        {
            if (group.Key.Cluster is { } cluster && Upid.TryParse(group.Key.Correlation, out var upid))
            {
                var polled = clusters.Find(cluster)?.Current.View.Tasks ?? [];
                var isRunning = polled.Any(t => t.State is TaskState.Running && t.Upid == group.Key.Correlation);
                tasks.Add(new(cluster, upid, [.. group], isRunning));
            }
        }

        return tasks;
    }
}
