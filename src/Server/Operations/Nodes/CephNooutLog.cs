using System.Collections.Concurrent;
using Jarvis.Server.Clusters.State;
using Jarvis.Server.Events;

namespace Jarvis.Server.Operations.Nodes;

/// <summary>One use of Ceph's noout flag by Jarvis: the run that set it, and the node that the run rebooted.</summary>
internal sealed record NooutRecord(string RunId, string Node, DateTimeOffset SetAt);

/// <summary>Records in the event log when Jarvis sets and clears Ceph's noout flag, so that a restart does not lose it.</summary>
internal sealed class CephNooutLog(EventLog events)
{
    private const string SetEvent = "ceph.noout-set";
    private const string ReleasedEvent = "ceph.noout-released";

    private readonly ConcurrentDictionary<string, bool> _activeRuns = new(StringComparer.Ordinal);

    /// <summary>Call before setting the flag, and call <see cref="EndAsync"/> in any case.</summary>
    /// <exception cref="EventLogUnavailableException">The record could not be stored.</exception>
    public async Task BeginAsync(LiveCluster cluster, string node, string runId)
    {
        _activeRuns[runId] = true;
        var summary = $"Setting Ceph's noout flag for the reboot of {node}.";
        await events.AppendAsync(CreateEvent(SetEvent, cluster, node, runId, summary), CancellationToken.None);
    }

    /// <summary>Ends a run. Its record stays open if the flag may still be set.</summary>
    public async Task EndAsync(LiveCluster cluster, string node, string runId, bool mayBeSet)
    {
        if (!mayBeSet)
        {
            await CloseAsync(cluster, node, runId);
        }

        _activeRuns.TryRemove(runId, out _);
    }

    /// <summary>Records that the flag of this run is not set any more. A flag that is set later belongs to someone else.</summary>
    public async Task CloseAsync(LiveCluster cluster, string node, string runId)
    {
        try
        {
            var summary = $"Ceph's noout flag is no longer set for the reboot of {node}.";
            await events.AppendAsync(CreateEvent(ReleasedEvent, cluster, node, runId, summary), CancellationToken.None);
        }
        catch (EventLogUnavailableException)
        {
            // The next check finds the flag unset and closes the record then.
        }
    }

    /// <summary>Returns the latest record if it is still open and its run has ended, otherwise null.</summary>
    /// <exception cref="EventLogUnavailableException">The event log cannot be read.</exception>
    public async Task<NooutRecord?> FindAbandonedAsync(LiveCluster cluster, CancellationToken cancellationToken)
    {
        var query = new EventQuery
        {
            Type = SetEvent,
            Cluster = cluster.Key,
            Limit = 1,
        };
        if (
            (await events.ReadAsync(query, cancellationToken)).Items
                is not [{ Event: { Correlation: { } runId, Node: { } node } } set]
            || _activeRuns.ContainsKey(runId)
        )
        {
            return null;
        }

        // A rolling update sets and clears the flag once per node, so only a later release counts.
        var released = await events.ReadAsync(
            query with
            {
                Type = ReleasedEvent,
                After = set.Id,
                Correlation = runId,
            },
            cancellationToken
        );
        return released.Items.Count == 0 ? new(runId, node, set.At) : null;
    }

    private static NewEvent CreateEvent(string type, LiveCluster cluster, string node, string runId, string summary) =>
        new()
        {
            Type = type,
            Severity = Severity.Info,
            Source = Source.System,
            Summary = summary,
            Cluster = cluster.Key,
            Node = node,
            Target = ResourceRef.Node(node),
            Correlation = runId,
        };
}
