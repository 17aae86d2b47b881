using Jarvis.Integrations.Clusters;
using Jarvis.Integrations.Hosts;

namespace Jarvis.Assistant.Investigation;

/// <summary>Reads only as much as <see cref="RebootClassifier"/> needs for one boot.</summary>
internal sealed class RebootReader(
    ClusterReaders readers,
    JournalReader journals,
    OwnRecordsReader ownRecords,
    TimeProvider time
)
{
    private static readonly TimeSpan Before = TimeSpan.FromMinutes(45);
    private static readonly TimeSpan After = TimeSpan.FromMinutes(3);

    /// <summary>Returns the classification, and whether every source could be read.</summary>
    public async Task<(NodeReboot Reboot, bool IsComplete)> ReadAsync(
        LiveCluster cluster,
        string node,
        DateTimeOffset bootedAt,
        CancellationToken cancellationToken
    )
    {
        var reader = new FactReader(cluster, readers, time);
        var request = new JournalWindow(node, bootedAt, bootedAt - Before, bootedAt + After) { BootedAt = bootedAt };
        var journal = await new JournalQuery(reader, journals).ReadAsync(request, cancellationToken);
        var requests = await ownRecords.ReadRebootRequestsAsync(reader, node, request.Until, cancellationToken);
        return (
            RebootClassifier.Classify(node, journal, bootedAt, requests)!,
            reader.Sources.All(source => source.Error is null)
        );
    }
}
