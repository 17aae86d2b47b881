using System.Collections.Concurrent;
using System.Runtime.CompilerServices;
using Jarvis.Server.Clusters.Rules;
using Jarvis.Server.Clusters.State;
using Jarvis.Server.Platform.Http;

namespace Jarvis.Server.Clusters.Queries.Guests;

/// <summary>The settings that decide what can be read from inside a guest.</summary>
/// <param name="HasAgent">Whether a VM has the QEMU guest agent option.</param>
/// <param name="MountPoints">A container's writable mount points.</param>
/// <param name="RootVolume">A container's root disk.</param>
internal sealed record GuestOptions(bool HasAgent, IReadOnlyList<GuestVolume> MountPoints, GuestVolume? RootVolume)
{
    public IReadOnlyList<GuestVolume> Disks { get; init; } = [];

    public static GuestOptions From(Jarvis.Proxmox.GuestConfig config)
    {
        var volumes = GuestVolume.From(config);
        return new(
            config.HasAgent,
            [
                .. volumes.Where(volume =>
                    volume.IsMountPoint && volume.MountPath is not null && volume.GetFlag("ro") is not true
                ),
            ],
            volumes.FirstOrDefault(volume => volume.Slot is "rootfs")
        )
        {
            Disks = [.. volumes.Where(volume => volume.IsDataDisk)],
        };
    }
}

/// <summary>
/// Remembers the options of running guests, so that background work asks no VM without an agent and enters no container
/// without a mount point. They are read again after each start or disk resize, and every few hours.
/// </summary>
internal sealed class GuestOptionCache(LookupService lookupService, TimeProvider clock)
{
    [Limit("Time after which the options of a VM without a guest agent are read again")]
    private static readonly TimeSpan MaxAge = TimeSpan.FromHours(6);

    private readonly ConditionalWeakTable<LiveCluster, ConcurrentDictionary<int, Entry>> _entries = [];

    /// <summary>Returns null if the options have to be read.</summary>
    public GuestOptions? Find(LiveCluster cluster, GuestView guest) =>
        _entries.GetOrCreateValue(cluster).TryGetValue(guest.Vmid, out var entry)
        && entry.StartedAt == guest.StartedAt
        && entry.DiskResizes == guest.DiskResizes
        && clock.GetElapsedTime(entry.ReadAt) < MaxAge
            ? entry.Options
            : null;

    public GuestOptions Save(LiveCluster cluster, GuestView guest, Jarvis.Proxmox.GuestConfig config)
    {
        var entries = _entries.GetOrCreateValue(cluster);
        foreach (var vmid in entries.Keys.Where(id => cluster.Unfiltered.Guest(id) is null))
        {
            entries.TryRemove(vmid, out _);
        }

        cluster.Ledger.Recognize(guest.Vmid, config.Settings);
        var options = GuestOptions.From(config);
        entries[guest.Vmid] = new(options, guest.StartedAt, guest.DiskResizes, clock.GetTimestamp());
        return options;
    }

    /// <summary>Reads unknown options within the call budget.</summary>
    public async Task<(GuestOptions? Options, ApiError? Error)> GetAsync(
        LiveCluster cluster,
        GuestView guest,
        CancellationToken cancellationToken
    )
    {
        if (Find(cluster, guest) is { } known)
        {
            return (known, null);
        }

        var type = LookupService.GetApiGuestType(guest);
        var result = await lookupService.RunInBackgroundAsync(
            cluster,
            () =>
                lookupService.QueryAsync(
                    cluster,
                    $"options of {guest.Vmid}",
                    TimeSpan.Zero,
                    1,
                    client => client.GetGuestConfigNowAsync(guest.Node, type, guest.Vmid, CancellationToken.None),
                    cancellationToken
                ),
            cancellationToken
        );
        return result.Value is { } config ? (Save(cluster, guest, config), null) : (null, result.Error);
    }

    private sealed record Entry(GuestOptions Options, DateTimeOffset? StartedAt, int DiskResizes, long ReadAt);
}
