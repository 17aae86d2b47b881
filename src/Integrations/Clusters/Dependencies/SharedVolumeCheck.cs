using Jarvis.Platform.Core;
using Jarvis.Safety;

namespace Jarvis.Integrations.Clusters;

/// <summary>Proxmox deletes a volume without checking whether another guest has it attached.</summary>
internal sealed class SharedVolumeCheck(DependencyMapReader maps)
{
    private const int MaxNames = 5;

    /// <summary>Reads the other guests that can reach the volumes, also those outside the caller's scope.</summary>
    /// <param name="handle">The guest that has the volumes.</param>
    /// <param name="volumeIds">The volumes that would be deleted.</param>
    /// <param name="refuse">Creates the refusal from a clause such as "web (100) uses its disk local:vm-101-disk-0".</param>
    /// <param name="cancellationToken">Cancels the reads.</param>
    /// <returns>A warning if some guests were not read, otherwise null.</returns>
    /// <exception cref="WrongStateException">Another guest uses one of the volumes.</exception>
    public async Task<string?> RequireUnsharedAsync(
        GuestHandle handle,
        IEnumerable<string> volumeIds,
        Func<string, WrongStateException> refuse,
        CancellationToken cancellationToken
    )
    {
        var cluster = handle.Cluster;
        var request = new MapRequest([handle.Guest], MapParts.SharedVolumes) { Timeout = OptionalPlanRead.Timeout };
        var map = await maps.ReadAsync(cluster, request, cancellationToken);
        var uses = map.ListSharedVolumes(handle.Guest)
            .Where(volume => volumeIds.Contains(volume.VolumeId))
            .Select(volume =>
                $"{(volume.Other.IsVisible(cluster) ? volume.Other.Name : "another guest")} uses its disk {volume.VolumeId}"
            )
            .Distinct()
            .ToList();
        if (uses.Count > 0)
        {
            throw refuse(NameList.Format(uses, MaxNames));
        }

        var unread = map.Gaps.UnreadGuests;
        return unread.Count == 0
            ? null
            : $"Could not read the configuration of {MapGaps.FormatGuests(cluster, unread)}. "
                + "A guest that uses one of the deleted disks loses it.";
    }
}
