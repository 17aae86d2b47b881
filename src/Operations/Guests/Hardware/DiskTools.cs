using System.ComponentModel;
using System.ComponentModel.DataAnnotations;
using Jarvis.Platform.Core;
using Jarvis.Safety;

namespace Jarvis.Operations.Guests;

/// <summary>Tools that change, detach and attach a guest's disks. None of them deletes data.</summary>
internal sealed class DiskTools(DeviceChangeRunner runner)
{
    private const int TenMinutes = 600;

    [Tool(Tier.Red, Scope = ScopeAccess.AnyScope, TimeoutSeconds = TenMinutes, StepUndo = DiskOptionChanges.UndoText)]
    [Description("Changes the options of a VM's disk or a container's mount point. Omitted options stay as they are.")]
    [Examples(
        "enable discard on scsi0 of {guest}",
        "turn on TRIM for {guest}",
        "exclude scsi1 of {guest} from backups",
        "set the cache mode of scsi0 on {guest} to write back",
        "make the mount point of {guest} read-only",
        "change the mount path of mp0 in {guest}"
    )]
    [ReadBack("the guest's configuration and pending changes")]
    [Title("Change disk options")]
    [Phrase("change the options of {disk} of {guest}")]
    [Traits(ToolTraits.PublicPlan)]
    [NeedsPrivileges(AclPaths.Guest, "VM.Config.Disk")]
    public async Task<Planned<DeviceReport>> UpdateDiskAsync(
        [Target(Kind.Guest, Effect = Effect.Changes)] GuestRef guest,
        [Description("config key, e.g. scsi0 or mp0"), ExampleValues("scsi0", "mp0"), Length(3, 12)] string disk,
        [Description("VMs only")] bool? discard = null,
        [Description("VMs only")] DiskCache? cache = null,
        [Description("include it in backups")] bool? backup = null,
        [Description("containers only"), Length(1, 255)] string? mountPath = null,
        [Description("containers only")] bool? readOnly = null,
        ClusterKey? cluster = null,
        CancellationToken cancellationToken = default
    )
    {
        var edited = await runner.ReadAsync(guest, cluster, cancellationToken);
        var change = DiskOptionChanges.Update(edited, disk, new(discard, cache, backup, mountPath, readOnly));
        var plan = DeviceChangeRunner.GetPlan(edited, change);
        return new(plan, (run, cancellationToken) => runner.ApplyAsync(edited, change, run, cancellationToken));
    }

    [Tool(Tier.Red, Scope = ScopeAccess.AnyScope, TimeoutSeconds = TenMinutes)]
    [Description("Detaches a disk or mount point from a guest. Its data stays on the storage as an unused disk.")]
    [Examples(
        "detach the disk scsi1 from {guest}",
        "disconnect the data disk of {guest} but keep its data",
        "unplug a hard disk from {guest}",
        "remove the mount point mp0 from {guest}"
    )]
    [ReadBack("the guest's configuration and pending changes")]
    [Phrase("detach {disk} from {guest}")]
    [Traits(ToolTraits.PublicPlan | ToolTraits.Reconfigures)]
    [SucceedsOnce("the disk leaves its slot")]
    [NeedsPrivileges(AclPaths.Guest, "VM.Config.Disk")]
    public async Task<Planned<DeviceReport>> DetachDiskAsync(
        [Target(Kind.Guest, Effect = Effect.Interrupts)] GuestRef guest,
        [Description("config key, e.g. scsi1 or mp0"), ExampleValues("scsi1", "mp0"), Length(3, 12)] string disk,
        ClusterKey? cluster = null,
        CancellationToken cancellationToken = default
    )
    {
        var edited = await runner.ReadAsync(guest, cluster, cancellationToken);
        var change = DiskAttachments.Detach(edited, disk);
        return new(change.Plan, (run, cancellationToken) => runner.ApplyAsync(edited, change, run, cancellationToken));
    }

    [Tool(Tier.Red, Scope = ScopeAccess.AnyScope, TimeoutSeconds = TenMinutes)]
    [Description("Attaches an unused disk of a guest again, with its data.")]
    [Examples(
        "reattach the unused disk of {guest}",
        "attach unused0 to {guest} again",
        "reconnect the detached disk of {guest}",
        "put the disk that I detached back into {guest}"
    )]
    [ReadBack("the guest's configuration and pending changes")]
    [Phrase("attach {disk} to {guest}")]
    [Traits(ToolTraits.PublicPlan)]
    [SucceedsOnce("the disk leaves its slot")]
    [NeedsPrivileges(AclPaths.Guest, "VM.Config.Disk")]
    public async Task<Planned<DeviceReport>> AttachDiskAsync(
        [Target(Kind.Guest, Effect = Effect.Changes)] GuestRef guest,
        [Description("config key, e.g. unused0"), ExampleValues("unused0"), Length(7, 12)] string disk,
        [
            Description("a free slot, e.g. scsi1 or tpmstate0; default: the next one"),
            ExampleValues("scsi1", "tpmstate0"),
            Length(3, 12)
        ]
            string? device = null,
        [Description("containers only; default: /mnt/ and the slot"), Length(1, 255)] string? mountPath = null,
        [Description("include it in backups")] bool backup = true,
        ClusterKey? cluster = null,
        CancellationToken cancellationToken = default
    )
    {
        var edited = await runner.ReadAsync(guest, cluster, cancellationToken);
        var change = DiskAttachments.Attach(edited, disk, device, mountPath, backup);
        return new(change.Plan, (run, cancellationToken) => runner.ApplyAsync(edited, change, run, cancellationToken));
    }
}
