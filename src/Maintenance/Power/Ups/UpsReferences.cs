using Jarvis.Platform.Core;

namespace Jarvis.Maintenance.Power;

/// <summary>The UPSes, and the clusters that they power.</summary>
internal sealed class UpsReferences(UpsRegistry registry, Documents<UpsConnection> connections, UpsEditor editor)
    : IReferenceSource,
        IReferenceLookup
{
    public IReadOnlyList<ReferenceKind> Kinds => [ReferenceKind.Ups];

    public async Task<bool> IsMissingAsync(ReferenceTarget target, CancellationToken cancellationToken)
    {
        await registry.LoadAsync(cancellationToken);
        return registry.Find(target.Id) is null;
    }

    public async Task<IEnumerable<Reference>> ListAsync(CancellationToken cancellationToken) =>
        from ups in await connections.ListAsync(cancellationToken)
        from cluster in ReferenceTarget.From(ReferenceKind.Cluster, [ups.Cluster])
        select new Reference(cluster, $"UPS {ups.Name}", "It will be monitored without a cluster.");

    public Task ReleaseAsync(ReferenceTarget removed) =>
        removed.Kind is ReferenceKind.Cluster
            ? editor.UpdateAllAsync(ups => ups.Cluster == removed.Id ? ups with { Cluster = null, Nodes = [] } : ups)
            : Task.CompletedTask;
}
