using System.Collections.Concurrent;
using Jarvis.Integrations.Clusters;
using Jarvis.Platform.Events;

namespace Jarvis.Operations.Nodes;

/// <summary>A setting of the cluster that Jarvis turns on only while it works on a node.</summary>
/// <param name="EventPrefix">Begins the types of its events.</param>
/// <param name="Name">Its name in a sentence.</param>
/// <param name="IsPerNode">Whether each node has its own. Otherwise only the cluster's latest record counts.</param>
internal sealed record MaintenanceFlag(string EventPrefix, string Name, bool IsPerNode)
{
    public static readonly MaintenanceFlag Noout = new("ceph.noout", "Ceph's noout flag", IsPerNode: false);
    public static readonly MaintenanceFlag HaMode = new("ha.maintenance", "HA maintenance mode", IsPerNode: true);

    public string SetEvent => $"{EventPrefix}-set";

    public string ReleasedEvent => $"{EventPrefix}-released";
}

/// <summary>One use of a flag: the run that set it, and the node that the run worked on.</summary>
internal sealed record FlagUse(MaintenanceFlag Flag, string Cluster, string Node, string RunId);

/// <summary>A use whose run has ended without clearing the flag.</summary>
internal sealed record AbandonedFlag(FlagUse Use, DateTimeOffset SetAt);

/// <summary>Records in the event log when Jarvis sets and clears a flag, so that a restart does not lose it.</summary>
internal sealed class MaintenanceFlagLog(EventLog events)
{
    private readonly ConcurrentDictionary<FlagUse, bool> _active = new();

    /// <summary>Raised when a run ends with a flag that may still be set.</summary>
    public event Action? Abandoned;

    public bool IsActive(FlagUse use) => _active.ContainsKey(use);

    /// <summary>Call before setting the flag, and call <see cref="EndAsync"/> in any case.</summary>
    /// <exception cref="EventLogUnavailableException">The record could not be stored.</exception>
    public async Task BeginAsync(FlagUse use)
    {
        _active[use] = true;
        var summary = $"Setting {use.Flag.Name} for the maintenance of {use.Node}.";
        await events.AppendAsync(CreateEvent(use.Flag.SetEvent, use, summary), CancellationToken.None);
    }

    /// <summary>Takes over the use of a run that continues after a restart. Call <see cref="EndAsync"/> in any case.</summary>
    public void Adopt(FlagUse use) => _active[use] = true;

    /// <summary>Ends a use. Its record stays open if the flag may still be set.</summary>
    public async Task EndAsync(FlagUse use, bool mayBeSet)
    {
        if (!mayBeSet)
        {
            await CloseAsync(use);
        }

        _active.TryRemove(use, out _);
        if (mayBeSet)
        {
            Abandoned?.Invoke();
        }
    }

    /// <summary>Records that the flag of this run is not set any more. A flag that is set later belongs to someone else.</summary>
    public async Task CloseAsync(FlagUse use)
    {
        try
        {
            var summary = $"{use.Flag.Name} is no longer set for the maintenance of {use.Node}.";
            await events.AppendAsync(CreateEvent(use.Flag.ReleasedEvent, use, summary), CancellationToken.None);
        }
        catch (EventLogUnavailableException)
        {
            // The next check finds the flag unset and closes the record then.
        }
    }

    /// <summary>Returns the latest records that are still open, and whose runs have ended.</summary>
    /// <exception cref="EventLogUnavailableException">The event log cannot be read.</exception>
    public async Task<List<AbandonedFlag>> FindAbandonedAsync(
        MaintenanceFlag flag,
        LiveCluster cluster,
        CancellationToken cancellationToken
    )
    {
        var query = new EventQuery { Type = flag.SetEvent, Cluster = cluster.Key };
        var latest = (
            await events.ReadAsync(query with { Limit = flag.IsPerNode ? query.Limit : 1 }, cancellationToken)
        )
            .Items.Where(row => row.Event is { Node: not null, Correlation: not null })
            .DistinctBy(row => row.Event.Node)
            .Select(row => (Row: row, Use: new FlagUse(flag, cluster.Key, row.Event.Node!, row.Event.Correlation!)))
            .Where(set => !IsActive(set.Use))
            .ToList();
        if (latest.Count == 0)
        {
            return [];
        }

        // A rolling update sets and clears the flag once per node, so only a later release counts.
        var releases = await events.ReadAsync(
            query with
            {
                Type = flag.ReleasedEvent,
                After = latest[^1].Row.Id,
                Limit = EventQuery.MaxLimit,
            },
            cancellationToken
        );
        return
        [
            .. from set in latest
            where
                !releases.Items.Any(release =>
                    release.Id > set.Row.Id
                    && release.Event.Correlation == set.Use.RunId
                    && release.Event.Node == set.Use.Node
                )
            select new AbandonedFlag(set.Use, set.Row.At),
        ];
    }

    private static NewEvent CreateEvent(string type, FlagUse use, string summary) =>
        new()
        {
            Type = type,
            Severity = Severity.Info,
            Source = Source.System,
            Summary = summary,
            Cluster = use.Cluster,
            Node = use.Node,
            Target = ResourceRef.Node(use.Node),
            Correlation = use.RunId,
        };
}
