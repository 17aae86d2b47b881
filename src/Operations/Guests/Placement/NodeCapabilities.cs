using Jarvis.Integrations.Clusters;
using Jarvis.Operations.Planning;
using Jarvis.Proxmox.Wire;

namespace Jarvis.Operations.Guests;

/// <summary>What is known about a node that a guest may need. A null value or an absent entry is unknown.</summary>
internal sealed record NodeCapabilities(ClusterView View, string Name)
{
    public int? Cpus => View.Nodes.FirstOrDefault(node => node.Name == Name)?.MaxCpu;

    public CpuInfo? Cpu { get; init; }

    public IReadOnlyList<string>? CpuFlags => string.IsNullOrWhiteSpace(Cpu?.Flags) ? null : Cpu.Flags.Split(' ');

    public Version? Qemu { get; init; }

    /// <summary>Includes the SDN vnets whose zone has the node.</summary>
    public IReadOnlyList<NetworkInterface>? Bridges { get; init; }

    /// <summary>The cluster's resource mappings, by <see cref="MappedDevice.Type"/>.</summary>
    public IReadOnlyDictionary<string, IReadOnlyList<DeviceMapping>?> Mappings { get; init; } =
        new Dictionary<string, IReadOnlyList<DeviceMapping>?>();

    public IReadOnlyDictionary<(string Storage, string Content), IReadOnlyList<StorageVolume>?> Files { get; init; } =
        new Dictionary<(string, string), IReadOnlyList<StorageVolume>?>();

    /// <summary>The API token's permissions. Without them, every list counts as complete.</summary>
    public IReadOnlyDictionary<string, IReadOnlyDictionary<string, bool>>? Permissions { get; init; }

    /// <summary>Returns the storage if the node can use it now.</summary>
    public StorageView? FindStorage(string name) =>
        View.Storages.FirstOrDefault(storage =>
            !storage.Missing && storage.Name == name && storage.StatusOn(Name) is StorageStatus.Available
        );

    /// <summary>Proxmox leaves an item out of a list, without an error, unless the token has one of these privileges.</summary>
    public bool CanSee(string path, params string[] privileges) =>
        Permissions is null
        || privileges.Any(privilege => PermissionEvaluator.HasPrivilege(Permissions, path, privilege));
}
