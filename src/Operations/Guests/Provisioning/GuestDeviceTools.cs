using System.ComponentModel;
using System.ComponentModel.DataAnnotations;
using Jarvis.Integrations.Clusters;
using Jarvis.Operations.Networks;
using Jarvis.Operations.Planning;
using Jarvis.Platform.Core;
using Jarvis.Safety;

namespace Jarvis.Operations.Guests;

/// <summary>Tools that add disks to a guest and change its network interfaces.</summary>
internal sealed class GuestDeviceTools(DeviceChangeRunner runner, AddressOwnerFinder owners)
{
    private const int TenMinutes = 600;

    [Tool(
        Tier.Red,
        Scope = ScopeAccess.AnyScope,
        TimeoutSeconds = TenMinutes,
        StepUndo = "detach the disk, and remove it in Proxmox"
    )]
    [Description("Adds an empty disk to a virtual machine, or a mount point to a container.")]
    [Examples(
        "add a new {number} GB disk to {guest}",
        "attach a second drive to {guest}",
        "{guest} needs another virtual disk on {storage}",
        "add a mount point to {guest}",
        "give {guest} an extra data volume",
        "create a new hard disk for {guest}"
    )]
    [ReadBack("the guest's configuration and pending changes")]
    [Phrase("add a disk of {size_gib} GiB to {guest}")]
    [Traits(ToolTraits.PublicPlan)]
    [NeedsPrivileges(AclPaths.Guest, "VM.Config.Disk")]
    [NeedsPrivileges(AclPaths.AnyStorage, "Datastore.AllocateSpace")]
    public async Task<Planned<DeviceReport>> AddDiskAsync(
        [Target(Kind.Guest, Effect = Effect.Changes)] GuestRef guest,
        [Range(1, 16_384)] int sizeGib,
        [Description("default: that of the boot disk")] StorageId? storage = null,
        [Description("containers only, e.g. /srv/data"), Length(1, 255)] string? mountPath = null,
        [Description("include it in backups")] bool backup = true,
        ClusterKey? cluster = null,
        CancellationToken cancellationToken = default
    )
    {
        var edited = await runner.ReadAsync(guest, cluster, cancellationToken);
        var change = await DeviceChanges.AddDiskAsync(
            edited.Handle,
            edited.Config,
            new(sizeGib, storage, mountPath, backup),
            cancellationToken
        );
        return new(change.Plan, (run, cancellationToken) => runner.ApplyAsync(edited, change, run, cancellationToken));
    }

    [Tool(
        Tier.Red,
        Scope = ScopeAccess.WholeClusters,
        TimeoutSeconds = TenMinutes,
        Outline = nameof(OutlineSetNetworkInterface)
    )]
    [Description("Changes a guest's network interface, or adds one. Omitted settings stay as they are.")]
    [Examples(
        "put {guest} on VLAN {number}",
        "change the IP address of {guest}",
        "move {guest} to bridge vmbr1",
        "add a second NIC to {guest}",
        "give {guest} a static IP",
        "disconnect the network cable of {guest}",
        "switch {guest} to DHCP",
        "enable the firewall on the interface of {guest}"
    )]
    [ReadBack("the guest's configuration and pending changes")]
    [Phrase("change the network interface {device} of {guest}", "add a network interface to {guest}")]
    [Traits(ToolTraits.PublicPlan)]
    [NeedsPrivileges(AclPaths.Guest, "VM.Config.Network")]
    [NeedsPrivileges(AclPaths.AnyBridge, "SDN.Use", MinVersion = 8)]
    public async Task<Planned<DeviceReport>> SetNetworkInterfaceAsync(
        [Target(Kind.Guest, Effect = Effect.Changes)] GuestRef guest,
        [Description("e.g. net0; omit it to add an interface"), ExampleValues("net0"), AddsIfOmitted, Length(4, 5)]
            string? device = null,
        [Description("bridge or SDN vnet"), Length(1, 15)] string? bridge = null,
        [Description("0 removes the tag"), Range(0, 4094)] int? vlan = null,
        [Description($"{NetworkSettings.AddressDescription}; none removes it"), MaxLength(64)] string? ipAddress = null,
        [Description("only with a static ip_address"), MaxLength(64)] string? gateway = null,
        bool? firewall = null,
        bool? connected = null,
        [Description("with an unused device, adds that interface"), Length(17, 17)] string? macAddress = null,
        [Description("of a new interface in a VM's boot order"), Range(1, 100)] int? bootPosition = null,
        ClusterKey? cluster = null,
        CancellationToken cancellationToken = default
    )
    {
        var edited = await runner.ReadAsync(guest, cluster, cancellationToken);
        var network = new NetworkSettings(bridge, vlan, ipAddress, gateway) { AllowsNoAddress = true };
        var warnings = await network.ValidateAsync(
            new(edited.Handle.Cluster, edited.Handle.Client),
            edited.Node,
            cancellationToken
        );
        var request = new InterfaceRequest(device, network, firewall, connected)
        {
            MacAddress = macAddress,
            BootPosition = bootPosition,
        };
        var change = DeviceChanges.SetInterface(edited.Handle, edited.Config, request);
        var changes = GuestEditChecker.ToChanges(change.Settings);
        var editWarnings = await edited.CheckEditAsync(changes, cancellationToken);
        var conflicts = await owners.FindForChangeAsync(
            edited.Handle,
            GuestNic.From(edited.Config.Settings),
            GuestNic.From(edited.Needs.With(changes).Settings),
            cancellationToken
        );
        var addressWarnings = conflicts.RequireFree(edited.IsRunning, ipAddress is null ? "device" : "ip_address");
        var plan = change.Plan with
        {
            WarningDetails = [.. addressWarnings, .. change.Plan.WarningDetails, .. warnings, .. editWarnings],
        };
        return new(plan, (run, cancellationToken) => runner.ApplyAsync(edited, change, run, cancellationToken));
    }

    [Tool(
        Tier.Red,
        Scope = ScopeAccess.WholeClusters,
        TimeoutSeconds = TenMinutes,
        StepUndo = "add the interface again"
    )]
    [Description("Removes a network interface from a guest.")]
    [Examples(
        "remove the second NIC from {guest}",
        "delete net1 of {guest}",
        "detach a network adapter from {guest}",
        "{guest} no longer needs that network interface"
    )]
    [ReadBack("the guest's configuration and pending changes")]
    [Phrase("remove the network interface {device} from {guest}")]
    [Traits(ToolTraits.PublicPlan | ToolTraits.Reconfigures)]
    [SucceedsOnce("it deletes its target")]
    [NeedsPrivileges(AclPaths.Guest, "VM.Config.Network")]
    [NeedsPrivileges(AclPaths.AnyBridge, "SDN.Use", MinVersion = 8)]
    public async Task<Planned<DeviceReport>> RemoveNetworkInterfaceAsync(
        [Target(Kind.Guest, Effect = Effect.Interrupts)] GuestRef guest,
        [Description("e.g. net1"), ExampleValues("net1"), Length(4, 5)] string device,
        ClusterKey? cluster = null,
        CancellationToken cancellationToken = default
    )
    {
        var edited = await runner.ReadAsync(guest, cluster, cancellationToken);
        var change = DeviceChanges.RemoveInterface(edited.Handle, edited.Config, device);
        return new(change.Plan, (run, cancellationToken) => runner.ApplyAsync(edited, change, run, cancellationToken));
    }

    private static StepOutline OutlineSetNetworkInterface(string? device) =>
        device is null
            ? new() { Undo = "remove the interface" }
            : new() { Effect = Effect.Interrupts, Undo = "restore the previous settings" };
}

/// <summary>The device's configuration key, and whether the change waits for the next start (null if unknown).</summary>
public sealed record DeviceReport(string Device, bool? Pending)
{
    /// <summary>The device's settings before the change, as text. Null for a new device.</summary>
    public string? Previous { get; init; }

    public UndoCall? Undo { get; init; }
}
