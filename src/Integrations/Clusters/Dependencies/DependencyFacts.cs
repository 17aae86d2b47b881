using System.Collections.Concurrent;
using Jarvis.Proxmox;

namespace Jarvis.Integrations.Clusters;

/// <summary>The settings of a storage that say what it depends on.</summary>
/// <param name="Name">The storage's name.</param>
/// <param name="Host">The server of a network storage.</param>
/// <param name="Path">Where the nodes mount it.</param>
/// <param name="ZfsPool">The pool of a local ZFS storage.</param>
/// <param name="VolumeGroup">The volume group of an LVM or LVM-thin storage.</param>
/// <param name="ThinPool">The logical volume of an LVM-thin storage.</param>
internal sealed record StorageSettings(
    string Name,
    string? Host = null,
    string? Path = null,
    string? ZfsPool = null,
    string? VolumeGroup = null,
    string? ThinPool = null
);

/// <summary>What has been read for one map. Reads add to it in parallel.</summary>
internal sealed class DependencyFacts(ClusterView view)
{
    public ClusterView View => view;

    /// <summary>Null if the storages could not be read.</summary>
    public IReadOnlyList<StorageSettings>? Storages { get; set; }

    public ConcurrentDictionary<int, GuestConfig> Configs { get; } = [];

    /// <summary>The addresses that guests report now, or did when they last ran.</summary>
    public ConcurrentDictionary<int, IReadOnlyList<string>> Addresses { get; } = [];

    public ConcurrentDictionary<string, IReadOnlyList<string>> DnsServersByNode { get; } = [];

    /// <summary>The physical disks by the name of their pool or volume group, for each node that was read.</summary>
    public ConcurrentDictionary<string, ILookup<string, string>> DisksByNode { get; } = [];

    public List<FeatureDependencies> Features { get; } = [];

    /// <summary>The guests whose configuration the map needs.</summary>
    public HashSet<GuestView> NeededConfigs { get; } = [];

    /// <summary>The guests whose addresses the map needs.</summary>
    public HashSet<GuestView> NeededAddresses { get; } = [];

    public ConcurrentBag<GuestView> TimedOutGuests { get; } = [];

    /// <summary>The storages whose physical disks the map needs.</summary>
    public HashSet<MapResource> NeededHardware { get; } = [];
}
