using Jarvis.Integrations.Clusters;
using Jarvis.Integrations.Hosts;

namespace Jarvis.Assistant.Investigation;

/// <summary>Tests the host paths of a guest, and looks for its local volumes on the other nodes.</summary>
internal sealed class GuestVolumeQuery(FactReader reader, NodeStorageProbe probe)
{
    [Limit("Host paths of a guest that a diagnosis tests")]
    private const int MaxPaths = 8;

    [Limit("Storages that a diagnosis searches for a missing volume")]
    private const int MaxStorages = 2;

    public async Task<GuestFacts> ReadAsync(GuestFacts guest, CancellationToken cancellationToken)
    {
        if (!reader.Cluster.CanSeeAll())
        {
            return guest;
        }

        var volumes = GuestVolume.From(guest.Config).Where(volume => !volume.IsUnused).ToList();
        var paths = Task.WhenAll(
            volumes
                .Where(volume => volume.IsHostPath)
                .Select(volume => volume.Source)
                .Distinct()
                .Take(MaxPaths)
                .Select(async path =>
                    (
                        Path: path,
                        Exists: await probe.PathExistsAsync(reader.Cluster, guest.Node, path, cancellationToken)
                    )
                )
        );
        var copies = await Task.WhenAll(
            from name in guest
                .Storages.Where(name => reader.Snapshot.Storage($"{guest.Node}/{name}") is not null)
                .Take(MaxStorages)
            from storage in reader
                .Snapshot.View.Storages.Where(s => s.Name == name && s.Status is StorageStatus.Available)
                .Take(TaskFactsQuery.MaxNodes)
            select ListAsync(storage, guest.Vmid, cancellationToken)
        );
        var nodesByVolume = copies.SelectMany(list => list).ToLookup(copy => copy.Volume, copy => copy.Node);
        return guest with
        {
            HostPaths = (await paths)
                .Where(test => test.Exists is not null)
                .ToDictionary(test => test.Path, test => test.Exists!.Value),
            VolumesElsewhere = volumes
                .Select(volume => volume.Source)
                .Distinct()
                .Where(volume => nodesByVolume.Contains(volume) && !nodesByVolume[volume].Contains(guest.Node))
                .ToDictionary(volume => volume, volume => nodesByVolume[volume].First()),
        };
    }

    private async Task<IEnumerable<(string Volume, string Node)>> ListAsync(
        StorageView storage,
        int vmid,
        CancellationToken cancellationToken
    )
    {
        var volumes = await reader.QueryAsync(
            $"volumes on {storage.Id}",
            client => client.GetStorageContentAsync(storage.Node!, storage.Name, null, vmid, cancellationToken),
            cancellationToken
        );
        return (volumes ?? []).Select(volume => (volume.VolId, storage.Node!));
    }
}
