using System.ComponentModel;
using System.ComponentModel.DataAnnotations;
using Jarvis.Safety;
using Jarvis.Server.Cluster;
using Jarvis.Server.Events;

namespace Jarvis.Server.Tools;

/// <summary>What happened, and how it was then.</summary>
internal sealed class EventTools(EventLog events, Past past, Reach reach, TimeProvider clock)
{
    [
        Tool(Tier.Green, Outside = true),
        Description("What happened, the newest first: by type, severity, source, node, target and time.")
    ]
    public async Task<EventPart> GetEventsAsync(
        [
            MaxLength(64),
            Description("a whole type, or its beginning up to a dot: guest, guest.stopped, node, task.failed")
        ]
            string? type = null,
        [Description("and worse")] Severity? atLeast = null,
        Source? source = null,
        NodeName? node = null,
        [MaxLength(600), Description("node/NAME, guest/VMID, storage/ID or task/UPID")] string? target = null,
        Moment? from = null,
        Moment? to = null,
        [Range(1, 200)] int limit = 50,
        [Description("older than this event's number")] long? before = null,
        ClusterKey? cluster = null,
        CancellationToken cancellationToken = default
    )
    {
        if (cluster is { } key)
        {
            reach.Clusters(key);
        }

        var page = await events.ReadAsync(
            new()
            {
                Type = type,
                AtLeast = atLeast,
                Source = source,
                Node = node?.Value,
                Target = target,
                From = from?.At,
                To = to?.At,
                Limit = limit,
                Before = before,
                Cluster = cluster?.Value,
            },
            cancellationToken
        );
        return new(
            [
                .. page.Items.Select(r => new EventInShort(
                    r.Id,
                    r.At,
                    r.What.Type,
                    r.What.Severity,
                    r.What.Source,
                    r.What.Actor,
                    r.What.Cluster,
                    r.What.Node,
                    r.What.Target,
                    r.What.Summary
                )),
            ],
            page.Next
        );
    }

    [
        Tool(Tier.Green, Outside = false),
        Description(
            "How the nodes, guests and storages of a cluster were at a time in the past, as far as the event log tells."
        )
    ]
    public async Task<Rows<ClusterThen>> GetClusterAtAsync(
        Moment time,
        ClusterKey? cluster = null,
        CancellationToken cancellationToken = default
    )
    {
        if (time.At > clock.GetUtcNow())
        {
            throw new ReadFailedException($"{time} is in the future; it is {clock.GetUtcNow():u} now.");
        }

        List<ClusterThen> rows = [];
        List<Unread> unread = [];
        foreach (var of in reach.Clusters(cluster))
        {
            if (await past.AtAsync(of, time.At, cancellationToken) is { } then)
            {
                rows.Add(then.Shown(Everywhere.MostRows));
            }
            else
            {
                unread.Add(new(of.Key, $"The event log knows nothing of it from before {time}."));
            }
        }

        return rows.Count == 0
            ? throw new ReadFailedException(string.Join(' ', unread.Select(u => $"{u.What}: {u.Why}")))
            : new(rows, 0, unread);
    }
}

/// <summary>Events; <c>Next</c> goes into <c>before</c> for older ones, and is null when there are none.</summary>
public sealed record EventPart(IReadOnlyList<EventInShort> Items, long? Next);

public sealed record EventInShort(
    long Id,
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
