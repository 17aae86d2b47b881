using Jarvis.Integrations.Clusters;
using Jarvis.Integrations.Hosts;

namespace Jarvis.Monitoring.Problems;

/// <summary>Adds to the cause of a journal error which disk or guest is behind a kernel name such as sdb or dm-7.</summary>
internal sealed class DeviceNameResolver(ClusterReaders readers, NodeStorageProbe probe)
{
    /// <summary>Makes the guests of a resolved cause, as in "dm-7 (pve/vm-200-disk-0 of wiki (200))", follow a rename.</summary>
    public static Evidence AddMentions(Evidence item) =>
        item with
        {
            LiveValue = GuestMentionFinder.Find(item.Value, (_, name) =>
                item.Value.Contains($" of {name})", StringComparison.Ordinal)
            ),
        };

    public async Task<ErrorExplanation> ResolveAsync(
        LiveCluster cluster,
        string node,
        ErrorExplanation error,
        CancellationToken cancellationToken
    )
    {
        if (error.Cause is not { } cause)
        {
            return error;
        }

        var disks = DeviceNames.NamesDisk(cause)
            ? await readers
                .For(cluster, CallerScope.Jarvis)
                .TryReadInBackgroundAsync(
                    client => client.GetDisksAsync(node, withSmart: false, cancellationToken),
                    cancellationToken
                )
            : null;
        var volumes = DeviceNames.NamesVolume(cause)
            ? await probe.ReadVolumeNamesAsync(cluster, node, cancellationToken)
            : null;
        var names = new DeviceNames(disks ?? [], volumes ?? []);
        return error with
        {
            Cause = names.Annotate(cause, vmid => ResourceRef.Guest(vmid).Describe(cluster.Current)),
            NextStep =
                DeviceNames.NamesVolume(cause) && names.Volumes.Count == 0
                    ? $"{error.NextStep} \"lsblk -o NAME,KNAME\" on {node} shows which volume the device is.".TrimStart()
                    : error.NextStep,
        };
    }
}
