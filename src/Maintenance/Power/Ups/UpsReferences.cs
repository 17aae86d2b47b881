using Jarvis.Platform.Core;

namespace Jarvis.Maintenance.Power;

/// <summary>The UPSes, and the clusters that they power.</summary>
internal sealed class UpsReferences(UpsRegistry registry, UpsConnectionService connections)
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

    public async Task ReleaseAsync(ReferenceTarget removed)
    {
        foreach (var ups in await connections.ListAsync(CancellationToken.None))
        {
            if (removed.Kind is ReferenceKind.Cluster && ups.Cluster == removed.Id)
            {
                await registry.SaveAsync(ups with { Cluster = null, Nodes = [] }, CancellationToken.None);
            }
        }
    }
}
