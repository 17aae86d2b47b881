using System.ComponentModel;
using System.ComponentModel.DataAnnotations;
using Jarvis.Platform.Core;
using Jarvis.Safety;

namespace Jarvis.Operations.Guests;

/// <summary>Tools that give a guest access to its node's devices and features, and take it away.</summary>
internal sealed class PassthroughTools(DeviceChangeRunner runner, ContainerAccessPlanner containers)
{
    private const int TenMinutes = 600;

    [Tool(Tier.Red, Scope = ScopeAccess.WholeClusters, TimeoutSeconds = TenMinutes, Outline = nameof(OutlineAddDevice))]
    [Description(
        "Gives a container a folder of its node (bind_mount) or a device such as a GPU (device_node, e.g. "
            + "/dev/dri/renderD128), which all its users can then use. Passes a USB or PCI device through to a VM by its "
            + "resource mapping. If root must allow something first, the refusal gives the command."
    )]
    [Examples(
        "pass a USB stick through to {guest}",
        "add the mapped GPU to {guest}",
        "PCI passthrough for {guest}",
        "bind mount a host folder into {guest}",
        "give {guest} access to /dev/dri",
        "mount my media folder in the container {guest}"
    )]
    [ReadBack("the guest's configuration and pending changes")]
    [Phrase(
        "add the device {mapping} to {guest}",
        "{own}mount {host} at {mount_path} in {guest}",
        "{own}add the device {host} to {guest}",
        "{type=bind_mount}mount a folder of the node in {guest}",
        "add a device to {guest}"
    )]
    [NeedsPrivileges(AclPaths.Guest, "VM.Config.HWType", For = GuestKinds.Vm)]
    [NeedsPrivileges(AclPaths.Guest, "VM.Config.Disk", For = GuestKinds.Container)]
    public async Task<Planned<DeviceReport>> AddDeviceAsync(
        [Target(Kind.Guest, Effect = Effect.Changes)] GuestRef guest,
        PassthroughType type,
        [Description("the name of a USB or PCI resource mapping"), Length(2, 128)] string? mapping = null,
        [Description("instead of a mapping: an address or path on the node"), Length(1, 128)] string? host = null,
        [Description("for a bind mount"), Length(1, 128)] string? mountPath = null,
        [Description("for a bind mount")] bool readOnly = false,
        ClusterKey? cluster = null,
        CancellationToken cancellationToken = default
    )
    {
        var edited = await runner.ReadAsync(guest, cluster, cancellationToken);
        var change = await AddAsync(edited, new(type, mapping, host, mountPath, readOnly), cancellationToken);
        var plan = DeviceChangeRunner.GetPlan(edited, change);
        return new(plan, (run, cancellationToken) => runner.ApplyAsync(edited, change, run, cancellationToken));
    }

    [Tool(Tier.Red, Scope = ScopeAccess.WholeClusters, TimeoutSeconds = TenMinutes, StepUndo = "add the device again")]
    [Description("Removes a passed-through device, a bind mount or a CD drive from a guest. A folder keeps its files.")]
    [Examples(
        "remove the USB device from {guest}",
        "stop passing the GPU through to {guest}",
        "remove hostpci0 from {guest}",
        "remove the CD-ROM drive of {guest}"
    )]
    [ReadBack("the guest's configuration and pending changes")]
    [Phrase("remove {device} from {guest}")]
    [Traits(ToolTraits.PublicPlan | ToolTraits.Reconfigures)]
    [SucceedsOnce("it deletes its target")]
    [NeedsPrivileges(AclPaths.Guest, "VM.Config.HWType", "VM.Config.CDROM", AnyOf = true, For = GuestKinds.Vm)]
    [NeedsPrivileges(AclPaths.Guest, "VM.Config.Disk", For = GuestKinds.Container)]
    public async Task<Planned<DeviceReport>> RemoveDeviceAsync(
        [Target(Kind.Guest, Effect = Effect.Interrupts)] GuestRef guest,
        [
            Description("e.g. usb0, hostpci0, ide2, dev0 or mp0"),
            ExampleValues("usb0", "hostpci0", "ide2"),
            Length(3, 10)
        ]
            string device,
        ClusterKey? cluster = null,
        CancellationToken cancellationToken = default
    )
    {
        var edited = await runner.ReadAsync(guest, cluster, cancellationToken);
        var change = await RemoveAsync(edited, device, cancellationToken);
        var plan = DeviceChangeRunner.GetPlan(edited, change);
        return new(plan, (run, cancellationToken) => runner.ApplyAsync(edited, change, run, cancellationToken));
    }

    [Tool(Tier.Red, Scope = ScopeAccess.WholeClusters, TimeoutSeconds = TenMinutes, StepUndo = FeatureChanges.UndoText)]
    [Description(
        "Turns a container's features on or off; omitted ones stay as they are. Docker needs nesting and keyctl. "
            + "If root must allow or make the change, the refusal gives the command."
    )]
    [Examples(
        "enable nesting for {guest}",
        "turn on keyctl in {guest}",
        "allow FUSE in the container {guest}",
        "which LXC feature flags let Docker run in {guest}"
    )]
    [ReadBack("the guest's configuration and pending changes")]
    [Phrase("change the features of {guest}")]
    [NeedsPrivileges(AclPaths.Guest, "VM.Allocate", For = GuestKinds.Container)]
    public async Task<Planned<DeviceReport>> SetContainerFeaturesAsync(
        [Target(Kind.Guest, Effect = Effect.Changes)] GuestRef guest,
        bool? nesting = null,
        bool? keyctl = null,
        bool? fuse = null,
        [Description("create device nodes")] bool? mknod = null,
        [Description("mount NFS shares")] bool? nfs = null,
        [Description("mount SMB shares")] bool? cifs = null,
        ClusterKey? cluster = null,
        CancellationToken cancellationToken = default
    )
    {
        var edited = await runner.ReadAsync(guest, cluster, cancellationToken);
        var change = FeatureChanges.Set(edited, new(nesting, keyctl, fuse, mknod, nfs, cifs));
        change = await containers.RouteAsync(edited, change, cancellationToken);
        var plan = DeviceChangeRunner.GetPlan(edited, change);
        return new(plan, (run, cancellationToken) => runner.ApplyAsync(edited, change, run, cancellationToken));
    }

    private static StepOutline OutlineAddDevice(PassthroughType type) =>
        type switch
        {
            PassthroughType.BindMount => new()
            {
                Warnings = HostResource.ListEffects(isFolder: true),
                Undo = "remove the bind mount",
            },
            PassthroughType.DeviceNode => new()
            {
                Warnings = HostResource.ListEffects(isFolder: false),
                Undo = "remove the device",
            },
            _ => new() { Undo = "remove the device" },
        };

    private Task<DeviceChange> AddAsync(
        EditedGuest guest,
        PassthroughRequest request,
        CancellationToken cancellationToken
    )
    {
        PassthroughChanges.Validate(guest, request);
        return guest.IsVm
            ? PassthroughChanges.AddAsync(guest, request, cancellationToken)
            : containers.AddAsync(
                guest,
                HostResource.Create(request.Host!, request.MountPath, request.IsReadOnly),
                cancellationToken
            );
    }

    private async Task<DeviceChange> RemoveAsync(
        EditedGuest guest,
        string device,
        CancellationToken cancellationToken
    ) =>
        guest.Config[device] is { } value && HostResource.Parse(device, value) is { } resource
            ? await containers.RemoveAsync(guest, device, resource, cancellationToken)
            : PassthroughChanges.Remove(guest, device);
}
