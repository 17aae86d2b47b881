using Jarvis.Operations.Planning;
using static Jarvis.Operations.Guests.UnmetRequirement;

namespace Jarvis.Operations.Guests;

/// <summary>
/// Answers whether a guest can start on a node, by the start code of Proxmox. Free memory, and whether a local disk gets
/// to the node, depend on the operation and are left to the caller.
/// </summary>
internal static class GuestRequirements
{
    /// <summary>
    /// A row with <c>MayMisjudge</c> concludes from a list that can be incomplete. For example, the API omits a bridge
    /// that is defined outside /etc/network/interfaces.
    /// </summary>
    private static readonly Row[] Table =
    [
        new(Requirement.Storage, CheckStorages),
        new(Requirement.CpuCount, CpuRequirements.CheckCount),
        new(Requirement.MachineVersion, CheckMachineVersion),
        new(Requirement.Bridge, NetworkRequirements.CheckBridges, MayMisjudge: true),
        new(Requirement.BridgeOptions, NetworkRequirements.CheckOptions, MayMisjudge: true),
        new(Requirement.File, CheckFiles, MayMisjudge: true),
        new(Requirement.Mapping, CheckMappings),
        new(Requirement.CpuFeatures, CpuRequirements.CheckFeatures, MayMisjudge: true),
        new(Requirement.HostResource, HostRequirements.Check),
    ];

    private delegate IEnumerable<UnmetRequirement> Rule(
        GuestNeeds guest,
        NodeCapabilities node,
        NodeCapabilities? home
    );

    /// <summary>Returns the unmet requirements, the certain ones first.</summary>
    /// <param name="guest">The guest.</param>
    /// <param name="node">The node to start it on.</param>
    /// <param name="home">The node that has the guest now, if any.</param>
    public static IReadOnlyList<UnmetRequirement> Check(
        GuestNeeds guest,
        NodeCapabilities node,
        NodeCapabilities? home = null
    ) =>
        [
            .. Table
                .SelectMany(row => CheckRow(row, guest, node, home))
                .DistinctBy(unmet => unmet.Reason)
                .OrderByDescending(unmet => unmet.IsCertain),
        ];

    private static IEnumerable<UnmetRequirement> CheckRow(
        Row row,
        GuestNeeds guest,
        NodeCapabilities node,
        NodeCapabilities? home
    )
    {
        foreach (var found in row.Check(guest, node, home))
        {
            var unmet = found with { Requirement = row.Requirement };
            if (unmet.IsCertain && row.MayMisjudge && home is not null && LacksToo(home, unmet.Key))
            {
                var reason =
                    home.Name == node.Name ? unmet.Reason : $"{unmet.Reason}, and the same applies to {home.Name}";
                unmet = unmet with { Reason = reason, IsCertain = false };
            }

            yield return unmet;
        }

        bool LacksToo(NodeCapabilities other, string key) =>
            row.Check(guest.Original ?? guest, other, null).Any(unmet => unmet.IsCertain && unmet.Key == key);
    }

    private static IEnumerable<UnmetRequirement> CheckStorages(
        GuestNeeds guest,
        NodeCapabilities node,
        NodeCapabilities? home
    )
    {
        var uses = guest
            .Volumes.Where(volume => volume.Storage is not null)
            .Select(volume => (Key: volume.Slot, Storage: volume.Storage!))
            .Concat(guest.Files.Select(file => (file.Key, file.Storage)));
        foreach (var (key, name) in uses.Where(use => node.FindStorage(use.Storage) is null))
        {
            yield return node.View.Storages.Any(storage => !storage.Missing && storage.Name == name)
                ? Missing(key, $"the storage {name} is not available on {node.Name}")
                : Unknown(key, $"the storage of {key} is not visible");
        }
    }

    private static IEnumerable<UnmetRequirement> CheckMachineVersion(
        GuestNeeds guest,
        NodeCapabilities node,
        NodeCapabilities? home
    )
    {
        if (guest.MachineVersion is not { } required)
        {
            yield break;
        }

        if (node.Qemu is null)
        {
            yield return Unknown("machine", $"the QEMU version of {node.Name} could not be read");
        }
        else if (node.Qemu < required)
        {
            yield return Missing(
                "machine",
                $"it uses machine version {required}, and the older QEMU on {node.Name} supports at most {node.Qemu}",
                $"Upgrade {node.Name}, or start the VM with an older machine version."
            );
        }
    }

    private static IEnumerable<UnmetRequirement> CheckFiles(
        GuestNeeds guest,
        NodeCapabilities node,
        NodeCapabilities? home
    )
    {
        foreach (var file in guest.Files)
        {
            var listed = node.Files.GetValueOrDefault((file.Storage, file.Content));
            if (node.FindStorage(file.Storage) is not { } storage || listed?.Any(v => v.VolId == file.Volume) is true)
            {
                continue;
            }

            var isImage = file.Content == "iso";
            var isVisible = isImage || node.CanSee($"/storage/{file.Storage}", "Datastore.Allocate");
            // Proxmox lists neither the files in subfolders nor those of a content type that is turned off.
            var isListable = storage.Content.Contains(file.Content) && file.Volume.Count(c => c == '/') == 1;
            if (listed is not null && isVisible && isListable)
            {
                yield return Missing(
                    file.Key,
                    $"{node.Name} lacks the {file.Noun} {file.Volume}",
                    isImage ? $"Eject it from {file.Key}, or upload it." : "Copy the file there first."
                );
            }
            else if (!storage.Shared || guest.Home is null)
            {
                yield return Unknown(file.Key, $"the {file.Noun} {file.Volume} must also exist on {node.Name}");
            }
        }
    }

    private static IEnumerable<UnmetRequirement> CheckMappings(
        GuestNeeds guest,
        NodeCapabilities node,
        NodeCapabilities? home
    )
    {
        foreach (var (key, type, id) in guest.MappedDevices)
        {
            var mappings = node.Mappings.GetValueOrDefault(type);
            var mapping = mappings?.FirstOrDefault(candidate => candidate.Id == id);
            var isVisible = node.CanSee($"/mapping/{type}/{id}", "Mapping.Audit", "Mapping.Use", "Mapping.Modify");
            if (mappings is null || (mapping is null && !isVisible))
            {
                yield return Unknown(key, $"the mapping {id} could not be read, and must have a device on {node.Name}");
            }
            else if (mapping is null || !PassthroughChanges.IsOnNode(mapping, node.Name))
            {
                yield return Missing(key, $"{node.Name} has no device for the mapping {id}");
            }
        }
    }

    private sealed record Row(Requirement Requirement, Rule Check, bool MayMisjudge = false);
}
