using System.Text.RegularExpressions;
using Jarvis.Integrations.Clusters;
using Jarvis.Operations.Planning;
using Jarvis.Platform.Core;
using Jarvis.Proxmox;
using Jarvis.Safety;

namespace Jarvis.Operations.Guests;

/// <summary>A change to one device: the parameters for Proxmox, and the plan that describes them.</summary>
internal sealed record DeviceChange(string Device, IReadOnlyDictionary<string, string> Settings, Plan Plan)
{
    /// <summary>Null if no tool call restores the previous state exactly.</summary>
    public UndoCall? Undo { get; init; }

    /// <summary>The previous values as text. Null for a new device.</summary>
    public string? Previous { get; init; }

    /// <summary>Null if the API makes the change.</summary>
    public RootChange? AsRoot { get; init; }
}

internal sealed record DiskRequest(int SizeGib, StorageId? Storage, string? MountPath, bool Backup);

/// <summary>Works out changes to a guest's disks and network interfaces from its configuration.</summary>
internal static partial class DeviceChanges
{
    private const int MaxInterfaces = 32;
    private const int MaxMountPoints = 256;

    // A new disk joins the boot disk's bus, because the guest may have no driver for another.
    private static readonly (string Prefix, int Count)[] Buses =
    [
        ("scsi", 31),
        ("virtio", 16),
        ("sata", 6),
        ("ide", 4),
    ];

    /// <exception cref="WrongStateException">The disk cannot be added.</exception>
    public static async Task<DeviceChange> AddDiskAsync(
        GuestHandle handle,
        GuestConfig config,
        DiskRequest request,
        CancellationToken cancellationToken
    )
    {
        var isVm = handle.Type is ApiGuestType.Qemu;
        ValidateMountPath(config, request.MountPath, isVm);
        var storage = SelectStorage(handle, config, request.Storage);
        var slot = FindFreeDiskSlot(handle, config);
        var size = PlanText.FormatNumber(request.SizeGib);
        var options = isVm ? NewDisks.GetOptions(storage, slot, config["scsihw"]) : $",mp={request.MountPath}";
        var losesSnapshots =
            SnapshotRules.FindObstacle(handle, config) is null
            && !await NewDisks.SupportsSnapshotsAsync(handle.Client, handle.Type, storage, cancellationToken);
        var value = $"{storage.Name}:{size}{options},backup={(request.Backup ? "1" : "0")}";
        var description = $"{size} GiB on {storage.Name}{(isVm ? "" : $", mounted at {request.MountPath}")}";
        var headline = $"Add a disk to {handle.DisplayName}";
        return new(
            slot,
            new Dictionary<string, string>(StringComparer.Ordinal) { [slot] = value },
            new()
            {
                Summary = $"{headline}: {description}.",
                Headline = headline,
                Changes = [new(slot, null, request.Backup ? description : $"{description}, not in backups")],
                WarningDetails =
                [
                    isVm
                        ? "You will need to partition and format the disk inside the guest."
                        : $"Existing files in {request.MountPath} will be hidden by the new volume.",
                    .. losesSnapshots
                        ? (string[])
                            [
                                $"With a disk on {storage.Name} ({storage.Type}), {handle.Guest.DisplayName} can no longer have snapshots.",
                            ]
                        : [],
                    StorageSpace.DescribeDisks(storage, StorageSpace.FromGib(request.SizeGib)),
                ],
                Undo = $"detach {slot}, and remove the unused disk in Proxmox",
                Binds = [$"{slot}: {value}"],
                BindsOnlyState = true,
            }
        );
    }

    /// <exception cref="WrongStateException">The request does not fit the guest, or changes nothing.</exception>
    public static DeviceChange SetInterface(GuestHandle handle, GuestConfig config, InterfaceRequest request)
    {
        var before =
            request.Device is null || IsFreeSlotWithMac(config, request)
                ? null
                : GetInterface(handle, config, request.Device);
        if (before is null && request.Network.Bridge is null)
        {
            throw new WrongStateException("A new network interface needs a bridge.", "bridge");
        }

        var device = request.Device ?? FindFreeSlot(handle, config, "net", MaxInterfaces);
        var ipKey = GuestNic.GetIpConfigKey(device);
        request.Validate(handle.Type);
        var state = (before is null ? request with { Firewall = request.Firewall ?? true } : request).Apply(
            handle.Type,
            new(before ?? CreateInterface(handle, config), config[ipKey])
        );
        Dictionary<string, string> settings = new(StringComparer.Ordinal);
        List<PlanWarning> warnings = [];
        if (handle.Type is ApiGuestType.Qemu && request.Network.IpAddress is not null)
        {
            RequireCloudInit(handle, config);
        }

        if (state.IpConfig != config[ipKey])
        {
            settings[state.IpConfig is null ? "delete" : ipKey] = state.IpConfig ?? ipKey;
            warnings.Add("Cloud-init applies the address at the next start, and may create new SSH host keys.");
        }

        if (state.Value != before)
        {
            settings[device] = state.Value;
        }

        List<Change> bootChanges = [];
        if (request.BootPosition is { } position)
        {
            var order = (before is null ? BootOrder.Read(config) : null)
                ?? throw new WrongStateException(
                    "A boot position needs a new interface, and a VM that has a boot order.",
                    "boot_position"
                );
            var others = order.FindAll(entry => entry != device);
            string[] newOrder = [.. others.Take(position - 1), device, .. others.Skip(position - 1)];
            settings["boot"] = BootOrder.Format(newOrder);
            bootChanges.Add(new("Boot order", PlanText.FormatList(order), PlanText.FormatList(newOrder)));
        }

        if (settings.Count == 0)
        {
            throw StateErrors.AlreadyDone($"{device} of {handle.DisplayName} already has these settings.");
        }

        var after = Describe(state);
        var headline = $"Add the network interface {device} to {handle.DisplayName}";
        var plan = new Plan
        {
            Summary = $"{headline}: {after}.",
            Headline = headline,
            Changes = [new(device, null, after), .. bootChanges],
            WarningDetails = warnings,
            Undo = $"remove {device}",
            Binds = [$"{device}: {before}"],
            BindsOnlyState = true,
        };
        if (before is null)
        {
            return new(device, settings, plan)
            {
                Undo = UndoCall.Create("remove_network_interface", handle, new() { ["device"] = device }),
            };
        }

        var current = Describe(new(before, config[ipKey]));
        var undo = CreateUndo(handle, device, state, new(before, config[ipKey]), isRemoved: false, bootPosition: null);
        return new(
            device,
            settings,
            plan with
            {
                Summary = $"Change {device} of {handle.Guest.DisplayName} to {after}.",
                Headline = null,
                Changes = [new(device, current, after)],
                WarningDetails = ["Connections through this interface may be interrupted.", .. warnings],
                Undo = undo is null ? $"set {device} back to {before} in Proxmox" : $"change it back to {current}",
                // This can cut a guest off the network, so the rules for protected guests apply as for a stop.
                Touches =
                [
                    new(new(Kind.Guest, PlanText.FormatNumber(handle.Vmid), handle.Cluster.Key), Effect.Interrupts),
                ],
            }
        )
        {
            Undo = undo,
            Previous = current,
        };

        string Describe(InterfaceState described) =>
            NetworkSettings.Describe(described.Value, described.IpConfig)
            + (request.MacAddress is null ? "" : $", MAC address {InterfaceRequest.FindMacAddress(described.Value)}");
    }

    /// <exception cref="WrongStateException">The guest has no such interface.</exception>
    public static DeviceChange RemoveInterface(GuestHandle handle, GuestConfig config, string device)
    {
        var before = GetInterface(handle, config, device);
        var ipKey = GuestNic.GetIpConfigKey(device);
        var added = new InterfaceState(CreateInterface(handle, config, without: device), null);
        var bootIndex = BootOrder.Read(config)?.IndexOf(device) ?? -1;
        int? bootPosition = bootIndex < 0 ? null : bootIndex + 1;
        var undo = CreateUndo(handle, device, added, new(before, config[ipKey]), isRemoved: true, bootPosition);
        var current = NetworkSettings.Describe(before, config[ipKey]);
        return new(
            device,
            new Dictionary<string, string>(StringComparer.Ordinal)
            {
                ["delete"] = config[ipKey] is null ? device : $"{device},{ipKey}",
            },
            new()
            {
                Summary = $"Remove the network interface {device} from {handle.DisplayName}.",
                Changes = [new(device, current, null)],
                WarningDetails =
                [
                    config.Networks.Count == 1
                        ? "This is the guest's only network interface."
                        : "Connections through this interface will be interrupted.",
                    .. bootPosition is not null
                        ? (PlanWarning[])[PlanWarning.Note($"Proxmox also takes {device} out of the boot order.")]
                        : [],
                ],
                Undo = undo is null
                    ? $"add {device} again in Proxmox: {before}"
                    : $"add {device} again, with the same settings and MAC address",
                Binds = [$"{device}: {before}"],
                BindsOnlyState = true,
            }
        )
        {
            Undo = undo,
            Previous = current,
        };
    }

    /// <exception cref="WrongStateException">Every slot is in use.</exception>
    public static string FindFreeDiskSlot(GuestHandle handle, GuestConfig config)
    {
        var (prefix, count) = handle.Type is ApiGuestType.Qemu ? SelectBus(config) : ("mp", MaxMountPoints);
        return FindFreeSlot(handle, config, prefix, count);
    }

    /// <summary>Whether the key names a slot for a VM's disk or a container's mount point.</summary>
    public static bool IsDiskSlot(string key, bool isVm) =>
        Array.Exists(isVm ? Buses : [("mp", MaxMountPoints)], bus =>
            Enumerable.Range(0, bus.Count).Any(i => key == bus.Prefix + PlanText.FormatNumber(i))
        );

    private static UndoCall? CreateUndo(
        GuestHandle handle,
        string device,
        InterfaceState from,
        InterfaceState to,
        bool isRemoved,
        int? bootPosition
    ) =>
        InterfaceRequest.FindTransition(handle.Type, device, from, to, isRemoved) is { } request
            ? UndoCall.Create(
                "set_network_interface",
                handle,
                (request with { BootPosition = bootPosition }).ToArguments()
            )
            : null;

    public static void ValidateMountPath(GuestConfig config, string? path, bool isVm)
    {
        var error = (isVm, path) switch
        {
            (true, null) => null,
            (true, _) => "A VM's disk has no mount path. Mount it inside the guest.",
            (false, null) => "A container's disk needs a mount path, such as /srv/data.",
            (false, { } text) when !MountPathPattern().IsMatch(text) =>
                "The mount path must be an absolute path below /, with letters, digits, dots, dashes and underscores.",
            _ when config.Disks.Values.Any(d => d["mp"]?.TrimEnd('/') == path) => $"{path} is already a mount point.",
            _ => null,
        };
        if (error is not null)
        {
            throw new WrongStateException(error, "mount_path");
        }
    }

    // Another storage could take snapshots or migration away from the guest.
    public static StorageView SelectStorage(GuestHandle handle, GuestConfig config, StorageId? requested)
    {
        var isVm = handle.Type is ApiGuestType.Qemu;
        var content = isVm ? "images" : "rootdir";
        var bootDisk = isVm
            ? NewGuestFinisher.FindBootDisk(config)
            : GuestVolume.From(config).FirstOrDefault(v => v.Slot == "rootfs");
        var bootStorage = NodeStorages
            .GetAvailable(handle.Cluster, handle.Guest.Node, content)
            .FirstOrDefault(s => s.Name == bootDisk?.Storage);
        return requested is null && bootStorage is not null
            ? bootStorage
            : NodeStorages.Select(handle.Cluster, handle.Guest.Node, requested, content);
    }

    private static bool IsFreeSlotWithMac(GuestConfig config, InterfaceRequest request) =>
        request.MacAddress is not null
        && Enumerable.Range(0, MaxInterfaces).Any(i => request.Device == $"net{PlanText.FormatNumber(i)}")
        && config[request.Device!] is null;

    private static (string Prefix, int Count) SelectBus(GuestConfig config)
    {
        var bootSlot = NewGuestFinisher.FindBootDisk(config)?.Slot ?? "";
        return Buses.FirstOrDefault(bus => bootSlot.StartsWith(bus.Prefix, StringComparison.Ordinal), Buses[0]);
    }

    public static string FindFreeSlot(GuestHandle handle, GuestConfig config, string prefix, int count) =>
        Enumerable.Range(0, count).Select(i => prefix + PlanText.FormatNumber(i)).FirstOrDefault(s => config[s] is null)
        ?? throw new WrongStateException($"{handle.DisplayName} has no free {prefix} slot.");

    private static string GetInterface(GuestHandle handle, GuestConfig config, string device) =>
        config.Networks.ContainsKey(device)
            ? config.Settings[device]
            : throw new WrongStateException(
                $"{handle.DisplayName} has no network interface {device}. "
                    + $"Available: {PlanText.FormatList(config.Networks.Keys.Order(StringComparer.Ordinal))}.",
                "device"
            );

    private static string CreateInterface(GuestHandle handle, GuestConfig config, string? without = null)
    {
        if (handle.Type is ApiGuestType.Qemu)
        {
            return "virtio";
        }

        var used = config
            .Networks.Where(n => n.Key != without)
            .Select(n => n.Value["name"])
            .ToHashSet(StringComparer.Ordinal);
        var name = Enumerable
            .Range(0, used.Count + 1)
            .Select(i => $"eth{PlanText.FormatNumber(i)}")
            .First(n => !used.Contains(n));
        return $"name={name},ip={NetworkSettings.Dhcp}";
    }

    private static void RequireCloudInit(GuestHandle handle, GuestConfig config)
    {
        if (!GuestVolume.From(config).Any(v => v.IsCloudInit))
        {
            throw new WrongStateException(
                $"{handle.DisplayName} has no cloud-init drive. Set the address inside the guest.",
                "ip_address"
            );
        }
    }

    // Excludes commas, which would add options to the property string, and the segments . and ..
    [GeneratedRegex(@"\A(?:/(?!\.{1,2}(?:/|\z))[a-zA-Z0-9_.\-]+)+\z")]
    private static partial Regex MountPathPattern();
}
