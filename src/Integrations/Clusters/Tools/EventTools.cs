using System.ComponentModel;
using System.ComponentModel.DataAnnotations;
using Jarvis.Platform.Core;
using Jarvis.Platform.Events;
using Jarvis.Safety;

namespace Jarvis.Integrations.Clusters;

/// <summary>Tools that query the event log and past cluster states.</summary>
internal sealed class EventTools(
    EventLog events,
    ActivityFeed feed,
    ActionRecordReader actions,
    ClusterStateHistory stateHistory,
    TargetResolver resolver,
    TimeProvider clock
)
{
    private const int MaxActivities = 10;
    private const string WithheldError = "The Activity page shows the error, which can quote files.";

    [
        Tool(Tier.Green, Scope = ScopeAccess.AnyScope),
        Description("Lists events, newest first, filtered by type, severity, source, node, target and time.")
    ]
    [Examples(
        "show recent events",
        "what happened overnight",
        "event log for {node}",
        "anything happen while I was away",
        "show today's activity feed",
        "list the error events of the last hour",
        "what did Jarvis do today",
        "events on {node}",
        "events for {guest}",
        "last {number} events",
        "what happened today",
        "what happened last night",
        "what happened since yesterday",
        "what happened this week",
        "what happened on {node} in the last {number} hours",
        "what was going on last night",
        "what is happening on {node}",
        "what did I miss",
        "anything new since this morning",
        "anything unusual in the last {number} hours",
        "any warnings today",
        "any warnings this week",
        "were there any alerts last night",
        "any errors in the last {number} hours",
        "show the errors from {node}",
        "warnings from {node} since yesterday",
        "critical events this week",
        "what did you do yesterday",
        "what did I do yesterday",
        "who restarted {guest}",
        "who stopped {guest}",
        "who started {guest}",
        "who shut down {guest}",
        "who turned off {guest}",
        "who moved {guest} to {node}",
        "who created {guest}",
        "did you restart {guest}",
        "why did you stop {guest}",
        "did {guest} crash",
        "did anything crash tonight",
        "when did {guest} go down",
        "who logged in today",
        "are there any errors in the cluster",
        "what happened in the last {number} hours",
        "any warnings from {node} today",
        "what did {guest} do this morning",
        "what happened on Monday",
        "what happened between {clock} and {clock}",
        "catch me up on the last few days",
        "I was away for the weekend, what is new",
        "was {node} offline at any time this month",
        "did any guest restart by itself",
        "were there failed sign-ins to Jarvis",
        "who signed in recently",
        "what notifications did you send",
        "did {guest} go down during the night",
        "was {guest} down yesterday",
        "why did I get a notification last night",
        "did anything break overnight",
        "did anything go down while I was asleep",
        "did something die while I was at work",
        "has anyone else logged in",
        "what happened at {clock}",
        "what was going on around {clock} last night",
        "did anything reboot last night",
        "when did {guest} stop",
        "anything interesting happen today",
        "what happened over the weekend",
        "who rebooted {node}"
    )]
    [Headline(
        "{?activities}Events[ of {@target}], newest first:",
        "{?signedIn}The event log has only sign-ins.",
        "The event log has no matching events[ of {@target}]."
    )]
    [ShowTable("activities", "Event: {text}[ {problem}] | at")]
    [ShowText("Signed in: {signedIn}.")]
    [ShowText("{?next}The Activity page lists the earlier events.")]
    public async Task<EventListResult> GetEventsAsync(
        ToolRun run,
        [MaxLength(64), Description("a full type or a prefix up to a dot: guest, guest.stopped, node, task.failed")]
            string? type = null,
        [Description("minimum severity")] Severity? atLeast = null,
        Source? source = null,
        NodeName? node = null,
        [
            MaxLength(600),
            Description("node/NAME, guest/VMID, storage/ID or task/UPID"),
            Format(ValueFormat.Resource),
            SelectsGuests
        ]
            string? target = null,
        Moment? from = null,
        Moment? to = null,
        [Range(1, 200)] int limit = 50,
        [Description("only events older than this event ID")] long? before = null,
        ClusterKey? cluster = null,
        CancellationToken cancellationToken = default
    )
    {
        if (cluster is { } key)
        {
            resolver.GetClusters(key);
        }

        var audience = await feed.GetAudienceAsync(run.Caller, cancellationToken);
        EventQuery query = new()
        {
            Type = type,
            MinSeverity = atLeast,
            Source = source,
            Node = node?.Value,
            Target = target,
            From = from?.At,
            To = to?.At,
            Limit = limit,
            Before = before,
            Cluster = cluster?.Value,
            Audience = audience,
        };
        var page = await events.ReadAsync(query, cancellationToken);
        var rows = (await feed.ReadAsync(query, audience, cancellationToken))
            .Items.Where(row => !row.IsRedacted)
            .ToList();
        var signIns = type is null ? rows.FindAll(IsSignIn) : [];
        rows = [.. rows.Except(signIns)];
        var activities = rows.Take(Math.Min(limit, MaxActivities))
            .Select(row => new EventActivity(row.At, row.Text, DescribeProblem(row, run.Caller), row.Cluster))
            .ToList();
        return new(
            [
                .. page.Items.Select(r => new EventListItem(
                    r.Id,
                    r.At,
                    r.Event.Type,
                    r.Event.Severity,
                    r.Event.Source,
                    r.Event.Actor,
                    r.Event.Cluster,
                    r.Event.Node,
                    r.Event.Target,
                    r.Event.Summary
                )),
            ],
            page.Next,
            activities,
            rows.Count - activities.Count
        )
        {
            SignedIn = [.. signIns.Select(row => row.User).OfType<string>().Distinct(StringComparer.Ordinal)],
        };
    }

    /// <summary>A local model gets no quoted files either, because its conversation can continue with a hosted one.</summary>
    private string? DescribeProblem(ActivityRow row, Caller caller)
    {
        if (row.Severity <= Severity.Info || row.Note is null)
        {
            return null;
        }

        var isWithheld = caller is not Caller.Operator && row.AuditId is not null && actions.MayQuoteFiles(row.AuditId);
        return isWithheld ? WithheldError : row.Note;
    }

    private static bool IsSignIn(ActivityRow row) =>
        row is { Severity: Severity.Info, User: not null, Events: [{ Type: "session.started" }] };

    [
        Tool(Tier.Green, Outside = false, Scope = ScopeAccess.WholeClusters),
        Description("The state of a cluster's nodes, guests and storages at a past time, rebuilt from the event log.")
    ]
    [Examples(
        "what was running last night at 3am",
        "what did the cluster look like yesterday",
        "state of the guests {number} hours ago",
        "which node was {guest} on last Tuesday",
        "was {guest} up at midnight",
        "rewind the cluster to this morning",
        "how was the cluster yesterday at {clock}",
        "what was the state of the cluster at {clock}",
        "what did the cluster look like an hour ago",
        "was {guest} running yesterday at {clock}",
        "how was the cluster yesterday at noon",
        "what was running on Sunday at {clock}",
        "which guests were off last night"
    )]
    [Title("Past cluster state")]
    [Headline(
        "At {at:time}, the guests of {cluster} were: {guestsByStatus??unknown}.",
        Each = "items",
        Empty = "Nothing is recorded for that time."
    )]
    [ShowWarning("gaps")]
    [ShowWarning(".", "The cluster had been unreachable since {unreachableSince:time}.")]
    [ShowFacts("nodes | Quorum: quorate")]
    [ShowTable("guests", "vmid | status | node | Since: since:time")]
    public async Task<Rows<HistoricalClusterState>> GetClusterAtAsync(
        Moment time,
        ClusterKey? cluster = null,
        CancellationToken cancellationToken = default
    )
    {
        if (time.At > clock.GetUtcNow())
        {
            throw new ReadFailedException(
                $"{Timestamps.FormatExact(time.At)} is in the future. The current time is {Timestamps.FormatExact(clock.GetUtcNow())}."
            );
        }

        List<HistoricalClusterState> rows = [];
        List<UnreadSource> unread = [];
        foreach (var liveCluster in resolver.GetClusters(cluster))
        {
            if (await stateHistory.GetStateAtAsync(liveCluster, time.At, cancellationToken) is { } state)
            {
                rows.Add(state.LimitGuests(FanOutQuery.MaxRows));
            }
            else
            {
                unread.Add(
                    new(
                        liveCluster.Key,
                        $"The event log has no data on this cluster before {Timestamps.Format(time.At)}."
                    )
                );
            }
        }

        return rows.Count == 0 ? throw resolver.CreateReadFailure(unread) : new(rows, 0, unread);
    }
}

/// <summary>
/// A page of events. Pass <c>Next</c> as <c>before</c> to get older ones; it is null on the last page.
/// <c>Activities</c> has the page's newest rows as the Activity page words them: one for each action, with its user.
/// </summary>
public sealed record EventListResult(
    IReadOnlyList<EventListItem> Items,
    [Unit(UnitKind.Identifier)] long? Next,
    IReadOnlyList<EventActivity> Activities,
    [Unit(UnitKind.Count)] int ActivitiesNotShown
)
{
    /// <summary>The users who signed in. Their sign-ins are among the activities only if a type is given.</summary>
    public IReadOnlyList<string> SignedIn { get; init; } = [];
}

public sealed record EventActivity(DateTimeOffset At, string Text, string? Problem, string? Cluster);

public sealed record EventListItem(
    [Unit(UnitKind.Identifier)] long Id,
    DateTimeOffset At,
    string Type,
    Severity Severity,
    Source Source,
    string? Actor,
    string? Cluster,
    string? Node,
    string? Target,
    string Summary
);
