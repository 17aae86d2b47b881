using Jarvis.Integrations.Clusters;
using Jarvis.Platform.Core;

namespace Jarvis.Maintenance.Power;

/// <summary>Stores the open and the latest completed sequences of each cluster.</summary>
internal sealed class PowerSequenceStore(Documents<PowerSequence> documents, LongRunTracker runs)
    : RunRecordStore<PowerSequence>(documents, runs)
{
    private const int MaxCompletedPerCluster = 10;

    public static readonly DocumentKind<PowerSequence> Kind = CreateKind(
        "power-sequence",
        PowerJson.Default.PowerSequence
    ) with
    {
        // Workers read the sequences often, and need them while the database is unavailable.
        IsCached = true,
        Retention = new(MaxCompletedPerCluster, sequence => sequence.UpdatedAt, sequence => sequence.IsOpen()),
        ClusterLabel = "Shutdown history, and the record of what a shutdown must still restore",
    };

    public event Action<DocumentChange<PowerSequence>>? Changed
    {
        add => Documents.Changed += value;
        remove => Documents.Changed -= value;
    }

    /// <summary>Returns the sequences of a cluster, newest first. Empty while they cannot be read.</summary>
    public List<PowerSequence> ListCached(string cluster) =>
        [
            .. (Documents.ListCached() ?? [])
                .Where(sequence => sequence.Cluster == cluster)
                .OrderByDescending(sequence => sequence.StartedAt),
        ];

    /// <summary>Returns the open sequence of a node, or with null that of the whole cluster.</summary>
    public async Task<PowerSequence?> FindOpenAsync(
        string cluster,
        string? node,
        CancellationToken cancellationToken
    ) => (await ListAsync(cluster, cancellationToken)).Find(sequence => sequence.IsOpen() && sequence.Node == node);

    /// <summary>Changes the latest version of a sequence, unless it has been deleted.</summary>
    public Task UpdateAsync(Guid id, Func<PowerSequence, PowerSequence> change) =>
        Documents.UpdateAsync(id.ToString(), change, CancellationToken.None);

    /// <summary>Fills the cache, or throws if the sequences cannot be read.</summary>
    public Task LoadAsync(CancellationToken cancellationToken) => Documents.ListAsync(cancellationToken);
}
