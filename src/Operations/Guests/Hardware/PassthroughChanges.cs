using System.Text.RegularExpressions;
using Jarvis.Integrations.Clusters;
using Jarvis.Operations.Planning;
using Jarvis.Platform.Core;
using Jarvis.Proxmox;
using Jarvis.Proxmox.Wire;
using Jarvis.Safety;

namespace Jarvis.Operations.Guests;

/// <summary>What a node passes through: USB and PCI devices to a VM, folders and device nodes to a container.</summary>
public enum PassthroughType
{
    Usb,
    Pci,
    BindMount,
    DeviceNode,
}

internal sealed record PassthroughRequest(
    PassthroughType Type,
    string? Mapping,
    string? Host,
    string? MountPath,
    bool IsReadOnly
);

/// <summary>Works out changes to the devices that a guest gets from its node.</summary>
internal static partial class PassthroughChanges
{
    /// <summary>Returns the mappings of a type. Proxmox VE 7 has none.</summary>
    public static async Task<IReadOnlyList<DeviceMapping>> ReadMappingsAsync(
        ProxmoxClient client,
        PassthroughType type,
        CancellationToken cancellationToken
    )
    {
        try
        {
            return type is PassthroughType.Usb
                ? await client.GetUsbMappingsAsync(cancellationToken)
                : await client.GetPciMappingsAsync(cancellationToken);
        }
        catch (ProxmoxException e) when (e.Kind is ProxmoxFailure.NotSupported)
        {
            return [];
        }
    }

    public static bool IsOnNode(DeviceMapping mapping, string node) =>
        mapping.Map?.Any(device => PropertyString.Parse(device, "")["node"] == node) is true;

    /// <summary>Adds a USB or PCI device to a VM. The request must have passed <see cref="Validate"/>.</summary>
    /// <exception cref="WrongStateException">The VM cannot have the device.</exception>
    public static async Task<DeviceChange> AddAsync(
        EditedGuest guest,
        PassthroughRequest request,
        CancellationToken cancellationToken
    )
    {
        var (prefix, count) = request.Type is PassthroughType.Usb ? ("usb", 14) : ("hostpci", 16);
        var slot = DeviceChanges.FindFreeSlot(guest.Handle, guest.Config, prefix, count);
        var value = request switch
        {
            { Mapping: not null } => $"mapping={request.Mapping}",
            { Type: PassthroughType.Usb } => $"host={request.Host}",
            _ => request.Host!,
        };
        if (request.Mapping is not null)
        {
            await RequireMappingAsync(guest, request, prefix, cancellationToken);
        }

        var name = request.Mapping ?? request.Host;
        PlanWarning[] warnings =
            request.Type is PassthroughType.Pci
                ?
                [
                    $"While the VM runs, {guest.Node} cannot use the device, and the VM takes all of its memory.",
                    "The VM does not start if the device is in use or the node has no IOMMU.",
                    .. guest.WarnOfNextStart(),
                ]
                : [];
        return new(
            slot,
            new Dictionary<string, string> { [slot] = value },
            new()
            {
                Summary = $"Pass {name} through to {guest.Name} as {slot}.",
                Changes = [new(slot, null, name)],
                WarningDetails = guest.HasOtherNodes
                    ? [.. warnings, "With this device, the VM cannot migrate while it runs."]
                    : warnings,
                Undo = $"remove {slot}",
                Binds = [$"{slot}: {value}"],
                BindsOnlyState = true,
            }
        )
        {
            Undo = UndoCall.Create("remove_device", guest.Handle, new() { ["device"] = slot }),
        };
    }

    /// <exception cref="WrongStateException">The guest has no such device.</exception>
    public static DeviceChange Remove(EditedGuest guest, string device)
    {
        var config = guest.Config;
        var drives = guest.Volumes.Where(CdDriveChanges.IsDrive).ToList();
        var removable = config
            .Settings.Keys.Where(key =>
                GuestDevice.GetKind(key) is "usb" or "hostpci"
                || HostResource.Parse(key, config.Settings[key]) is not null
            )
            .Concat(drives.Select(d => d.Slot))
            .Order(StringComparer.Ordinal)
            .ToList();
        if (!removable.Contains(device))
        {
            throw new WrongStateException(
                $"{guest.Name} has no removable device {device}. Available: {PlanText.FormatList(removable)}.",
                "device"
            );
        }

        var drive = drives.Find(d => d.Slot == device);
        List<PlanWarning> warnings = [];
        if (drive is not null)
        {
            guest.RequireUnprotected($"remove {device}");
        }
        else
        {
            warnings.Add("Programs in the guest lose access to the device.");
            if (BootOrder.Read(config)?.Contains(device) is true)
            {
                warnings.Add($"{device} is in the boot order, so the VM may not boot without it.");
            }
        }

        var value = config.Settings[device];
        var mapping = PropertyString.Parse(value, "host")["mapping"];
        var previous = drive is null ? mapping ?? value : CdDriveChanges.Describe(drive);
        return new(
            device,
            new Dictionary<string, string> { ["delete"] = device },
            new()
            {
                Summary = $"Remove {device} from {guest.Name}.",
                Changes = [new(device, previous, "removed")],
                WarningDetails =
                [
                    .. warnings,
                    .. GuestDevice.GetKind(device) is "usb" or "scsi" ? [] : guest.WarnOfNextStart(),
                ],
                Undo = $"add it again ({value})",
                Binds = [$"{device}: {value}"],
                BindsOnlyState = true,
            }
        )
        {
            Previous = previous,
        };
    }

    /// <exception cref="WrongStateException">The request does not fit the guest.</exception>
    public static void Validate(EditedGuest guest, PassthroughRequest request)
    {
        var isForVm = request.Type is PassthroughType.Usb or PassthroughType.Pci;
        if (isForVm != guest.IsVm)
        {
            throw new WrongStateException(
                guest.IsVm
                    ? $"{guest.Name} is a VM, which takes USB and PCI devices only."
                    : $"{guest.Name} is a container, which takes bind mounts and device nodes only.",
                "type"
            );
        }

        if ((request.Mapping is null) == (request.Host is null) || (!isForVm && request.Mapping is not null))
        {
            throw isForVm
                ? new WrongStateException("Specify either a resource mapping or an address.", "mapping")
                : new WrongStateException("Specify a path on the node. Containers have no resource mappings.", "host");
        }

        if (request.Type is PassthroughType.BindMount && request.MountPath is null)
        {
            throw new WrongStateException("A bind mount needs a mount path, such as /mnt/media.", "mount_path");
        }

        if (request.Type is not PassthroughType.BindMount && (request.MountPath is not null || request.IsReadOnly))
        {
            throw new WrongStateException("Only a bind mount has a mount path, or can be read-only.", "mount_path");
        }

        if (request.Host is { } host && FindHostError(request.Type, host) is { } error)
        {
            throw new WrongStateException(error, "host");
        }
    }

    private static string? FindHostError(PassthroughType type, string host) =>
        type switch
        {
            PassthroughType.Usb when !UsbAddress().IsMatch(host) =>
                "Enter a vendor and product ID such as 1a86:7523, or a port such as 1-2.",
            PassthroughType.Pci when !PciAddress().IsMatch(host) => "Enter a PCI address such as 0000:01:00.0.",
            _ => null,
        };

    private static async Task RequireMappingAsync(
        EditedGuest guest,
        PassthroughRequest request,
        string prefix,
        CancellationToken cancellationToken
    )
    {
        var mappings = await ReadMappingsAsync(guest.Handle.Client, request.Type, cancellationToken);
        var mapping = mappings.FirstOrDefault(candidate => candidate.Id == request.Mapping)
            ?? throw StateErrors.MissingSetting(
                $"There is no resource mapping {request.Mapping} of this type. Create it first. "
                    + $"Available: {PlanText.FormatList(mappings.Select(m => m.Id).Order(StringComparer.Ordinal))}.",
                "mapping"
            );
        if (!IsOnNode(mapping, guest.Node))
        {
            throw new WrongStateException(
                $"The mapping {mapping.Id} has no device on {guest.Node}, so {guest.Name} could not start.",
                "mapping"
            );
        }

        // A PCI mapping can list several devices of a node, and a VM then takes the next free one for each use.
        var deviceCount = mapping.Map!.Count(device => PropertyString.Parse(device, "")["node"] == guest.Node);
        var useCount = guest.Config.Settings.Count(setting =>
            GuestDevice.GetKind(setting.Key) == prefix
            && PropertyString.Parse(setting.Value, "host")["mapping"] == mapping.Id
        );
        if (useCount >= deviceCount)
        {
            throw StateErrors.AlreadyDone($"{guest.Name} already has the device {mapping.Id}.", "mapping");
        }
    }

    [GeneratedRegex(@"\A(?:[0-9a-fA-F]{4}:[0-9a-fA-F]{4}|[0-9]+-[0-9]+(?:\.[0-9]+)*)\z")]
    private static partial Regex UsbAddress();

    [GeneratedRegex(@"\A(?:[0-9a-f]{4,}:)?[0-9a-f]{2}:[0-9a-f]{2}(?:\.[0-9a-f])?\z")]
    private static partial Regex PciAddress();
}
