using Jarvis.Server.Automation.Power.Sequences;
using Jarvis.Server.Clusters.State;
using Jarvis.Server.Monitoring.Alerts;
using Jarvis.Server.Monitoring.Checks;
using Jarvis.Server.Monitoring.Detection;

namespace Jarvis.Server.Automation.Power;

/// <summary>Reports a shutdown that waits for a user while its nodes run, because HA and Ceph stay suspended meanwhile.</summary>
[AlertKind(Kind, "has an unfinished shutdown", Cleared = "The shutdown of {name} is finished.")]
internal sealed class UnfinishedShutdownCheck(PowerSequenceStore store, PowerDowntimeSource downtime) : IAlertCheck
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
            if (
                Describe(cluster, sequence) is { } summary
                && !await downtime.IsAttendedAsync(sequence, cancellationToken)
            )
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
