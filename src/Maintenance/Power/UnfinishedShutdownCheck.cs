using Jarvis.Integrations.Clusters;
using Jarvis.Monitoring.Problems;

namespace Jarvis.Maintenance.Power;

/// <summary>Reports a shutdown that waits for a user while its nodes run, because HA and Ceph stay suspended meanwhile.</summary>
[AlertKind(Kind, "has an unfinished shutdown", Cleared = "The shutdown of {name} is finished.")]
internal sealed class UnfinishedShutdownCheck(
    PowerSequenceStore store,
    LongRunTracker runs,
    PowerDowntimePublisher downtime
) : IAlertCheck
{
    public const string Kind = "shutdown-unfinished";

    public TimeSpan Interval => PeriodicChecks.FrequentInterval;

    public async Task<IReadOnlyList<AlertCondition>?> EvaluateAsync(
        AlertCheckContext context,
        CancellationToken cancellationToken
    )
    {
        var cluster = context.Cluster;
        List<AlertCondition> conditions = [];
        foreach (var sequence in (await store.ListAsync(cluster.Key, cancellationToken)).Where(s => s.IsOpen()))
        {
            await RecordReturnedNodesAsync(cluster, sequence);
            if (Describe(cluster, sequence) is { } summary && !downtime.IsAttended(sequence))
            {
                var target = sequence.Node is null ? ResourceRef.Cluster : ResourceRef.Node(sequence.Node);
                conditions.Add(
                    new(
                        Kind,
                        target,
                        sequence.Node,
                        sequence.Node ?? cluster.Entry.Name,
                        AlertSeverity.Warning,
                        summary,
                        []
                    )
                );
            }
        }

        return conditions;
    }

    /// <summary>Stored, because the last poll is forgotten if the server restarts during a later outage.</summary>
    private async Task RecordReturnedNodesAsync(LiveCluster cluster, PowerSequence sequence)
    {
        var snapshot = cluster.Current;
        if (sequence.ListOffNodes().Count == 0 || !sequence.Nodes.Any(HasReturned))
        {
            return;
        }

        await store.UpdateAsync(sequence.Id, latest =>
            latest with
            {
                Nodes = [.. latest.Nodes.Select(node => HasReturned(node) ? node with { IsOnAgain = true } : node)],
            }
        );

        bool HasReturned(SequenceNode node) =>
            !node.IsOnAgain
            && !runs.IsRunning(sequence)
            && snapshot.View.Header is { Error: null, ObservedAt: { } observedAt }
            && snapshot.Node(node.Name) is { Status: NodeStatus.Online } view
            && NodePowerSteps.IsBack(node, view.StartedAt, observedAt);
    }

    private static string? Describe(LiveCluster cluster, PowerSequence sequence)
    {
        var subject = sequence.GetSubject(cluster);
        var hasOnlineNode = sequence.Nodes.Any(node => cluster.Current.Node(node.Name)?.Status is NodeStatus.Online);
        return sequence.State switch
        {
            PowerSequenceState.Off when !hasOnlineNode => null,
            PowerSequenceState.Off => $"{subject} is on again, but its guests, HA and Ceph are not restored yet.",
            PowerSequenceState.Incomplete =>
                $"Not everything in {subject} is back. {string.Join(' ', sequence.StartProblems.Take(1))}",
            PowerSequenceState.Starting => $"The start of {subject} was interrupted.",
            _ => $"The shutdown of {subject} was interrupted, and guests can still be stopped.",
        };
    }
}
