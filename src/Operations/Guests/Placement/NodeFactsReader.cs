using System.Collections.Concurrent;
using Jarvis.Integrations.Clusters;
using Jarvis.Operations.Planning;
using Jarvis.Proxmox;
using Jarvis.Proxmox.Wire;
using Jarvis.Safety;

namespace Jarvis.Operations.Guests;

/// <summary>
/// Reads the facts that guests need of nodes. Create one for each plan: it sends each request once, and does not repeat
/// one that failed.
/// </summary>
internal sealed class NodeFactsReader(LiveCluster cluster, ProxmoxClient client)
{
    private static readonly TimeSpan MaxCpuAge = TimeSpan.FromMinutes(1);

    private readonly ConcurrentDictionary<string, Lazy<Task<object?>>> _reads = new(StringComparer.Ordinal);

    /// <summary>Returns the requirements of the guest that the node does not meet, the certain ones first.</summary>
    public async Task<IReadOnlyList<UnmetRequirement>> CheckAsync(
        GuestNeeds guest,
        string node,
        CancellationToken cancellationToken
    )
    {
        var facts = await ReadAsync(node, [guest], cancellationToken);
        var unmet = GuestRequirements.Check(guest, facts);
        return unmet.Count == 0 || guest.Home is null
            ? unmet
            : GuestRequirements.Check(guest, facts, await ReadAsync(guest.Home, [guest], cancellationToken));
    }

    /// <summary>Reads only what one of the guests needs.</summary>
    public async Task<NodeCapabilities> ReadAsync(
        string node,
        IReadOnlyCollection<GuestNeeds> guests,
        CancellationToken cancellationToken
    )
    {
        var facts = new NodeCapabilities(cluster.Current.View, node);
        if (cluster.Current.Node(node) is not { Status: NodeStatus.Online })
        {
            return facts;
        }

        // Together, so that a node that hangs costs one timeout.
        var bridges = guests.Any(guest => guest.Networks.Any())
            ? ReadOnceAsync($"bridges {node}", token => client.GetBridgesAsync(node, token), cancellationToken)
            : null;
        var cpu = guests.Any(guest => guest.UsesKvm) ? ReadCpuAsync(node, cancellationToken) : null;
        var qemu = guests.Any(guest => guest.MachineVersion is not null)
            ? ReadQemuAsync(node, cancellationToken)
            : null;
        var mappings = ReadMappingsAsync(guests, cancellationToken);
        var files = ReadFilesAsync(facts, guests, cancellationToken);
        facts = facts with
        {
            Bridges = bridges is null ? null : await bridges,
            Cpu = cpu is null ? null : await cpu,
            Qemu = qemu is null ? null : await qemu,
            Mappings = await mappings,
            Files = await files,
        };
        if (!guests.Any(guest => GuestRequirements.Check(guest, facts).Any(unmet => unmet.IsCertain)))
        {
            return facts;
        }

        // What seems to be missing may only be hidden from the token.
        var permissions = await ReadOnceAsync("permissions", client.GetPermissionsAsync, cancellationToken);
        return facts with { Permissions = permissions ?? new Dictionary<string, IReadOnlyDictionary<string, bool>>() };
    }

    /// <inheritdoc cref="HaManagerState.ReadNodesInMaintenanceAsync"/>
    public async Task<IReadOnlyList<string>> ReadNodesInMaintenanceAsync(CancellationToken cancellationToken) =>
        await ReadOnceAsync(
            "HA maintenance",
            token => HaManagerState.ReadNodesInMaintenanceAsync(cluster, client, token),
            cancellationToken
        ) ?? [];

    /// <summary>Proxmox keeps only HA guests off a node in maintenance mode, so a user may choose it for any other.</summary>
    public async Task<IReadOnlyList<PlanWarning>> WarnOfMaintenanceAsync(
        string node,
        CancellationToken cancellationToken
    )
    {
        var warning = new PlanWarning($"{node} is in HA maintenance mode, and may be rebooted or shut down soon.")
        {
            Cause = CauseCode.NodeInMaintenance,
        };
        return (await ReadNodesInMaintenanceAsync(cancellationToken)).Contains(node) ? [warning] : [];
    }

    public async Task<CpuInfo?> ReadCpuAsync(string node, CancellationToken cancellationToken)
    {
        var status = await ReadOnceAsync(
            $"status {node}",
            token => client.GetNodeStatusAsync(node, MaxCpuAge, token),
            cancellationToken
        );
        return status?.CpuInfo;
    }

    /// <summary>Returns the node's Proxmox VE release.</summary>
    public async Task<Version?> ReadReleaseAsync(string node, CancellationToken cancellationToken)
    {
        var version = await ReadOnceAsync(
            $"version {node}",
            token => client.GetNodeVersionAsync(node, token),
            cancellationToken
        );
        return VersionText.Parse(version?.Version ?? cluster.Current.Node(node)?.Version);
    }

    private async Task<Version?> ReadQemuAsync(string node, CancellationToken cancellationToken)
    {
        var packages = await ReadOnceAsync(
            $"packages {node}",
            token => client.GetPackageVersionsAsync(node, token),
            cancellationToken
        );
        // Proxmox reports the installed version as the old one.
        var installed = packages?.FirstOrDefault(package => package.Package == "pve-qemu-kvm")?.OldVersion;
        return VersionText.Parse(installed) ?? GetLastQemu(await ReadReleaseAsync(node, cancellationToken));
    }

    /// <summary>The last QEMU of each finished Proxmox VE release, for a node whose packages cannot be read.</summary>
    private static Version? GetLastQemu(Version? release) =>
        release?.Major switch
        {
            7 => new(7, 2),
            8 => new(9, 2),
            _ => null,
        };

    private async Task<Dictionary<string, IReadOnlyList<DeviceMapping>?>> ReadMappingsAsync(
        IEnumerable<GuestNeeds> guests,
        CancellationToken cancellationToken
    )
    {
        Dictionary<string, IReadOnlyList<DeviceMapping>?> mappings = [];
        foreach (var name in guests.SelectMany(guest => guest.MappedDevices).Select(device => device.Type).Distinct())
        {
            var type = name == "usb" ? PassthroughType.Usb : PassthroughType.Pci;
            mappings[name] = await ReadOnceAsync(
                $"mappings {name}",
                token => PassthroughChanges.ReadMappingsAsync(client, type, token),
                cancellationToken
            );
        }

        return mappings;
    }

    private async Task<Dictionary<(string Storage, string Content), IReadOnlyList<StorageVolume>?>> ReadFilesAsync(
        NodeCapabilities node,
        IEnumerable<GuestNeeds> guests,
        CancellationToken cancellationToken
    )
    {
        Dictionary<(string Storage, string Content), IReadOnlyList<StorageVolume>?> files = [];
        var lists = guests.SelectMany(guest => guest.Files).Select(file => (file.Storage, file.Content)).Distinct();
        foreach (var (name, content) in lists)
        {
            if (node.FindStorage(name) is { } storage)
            {
                files[(name, content)] = await ReadOnceAsync(
                    $"files {(storage.Shared ? "" : node.Name)} {name} {content}",
                    token => client.GetStorageContentAsync(node.Name, name, content, null, token),
                    cancellationToken
                );
            }
        }

        return files;
    }

    private async Task<T?> ReadOnceAsync<T>(
        string key,
        Func<CancellationToken, Task<T>> read,
        CancellationToken cancellationToken
    )
        where T : class
    {
        return (T?)await _reads.GetOrAdd(key, new Lazy<Task<object?>>(TryReadAsync)).Value;

        async Task<object?> TryReadAsync() =>
            (
                await OptionalPlanRead.TryAsync(read, OptionalPlanRead.Timeout, client.TimeoutClock, cancellationToken)
            ).Value;
    }
}
