using System.ComponentModel;
using System.ComponentModel.DataAnnotations;
using Jarvis.Platform.Core;
using Jarvis.Safety;

namespace Jarvis.Operations.Guests;

/// <summary>Tools that insert and eject a VM's ISO images.</summary>
internal sealed class CdDriveTools(DeviceChangeRunner runner)
{
    private const int TenMinutes = 600;

    [Tool(Tier.Red, Scope = ScopeAccess.WholeClusters, TimeoutSeconds = TenMinutes)]
    [Description("Inserts an ISO image into a VM's CD drive, or changes it. Adds a drive if the VM has none.")]
    [Examples(
        "insert an ISO into {guest}",
        "mount the VirtIO driver CD in {guest}",
        "change the ISO in the CD drive of {guest}",
        "put the installer DVD in {guest}",
        "add a second CD-ROM drive to {guest}"
    )]
    [ReadBack("the guest's configuration and pending changes")]
    [Title("Insert ISO")]
    [Phrase("insert {iso:file} into {guest}")]
    [Traits(ToolTraits.PublicPlan)]
    [NeedsPrivileges(AclPaths.Guest, "VM.Config.CDROM", For = GuestKinds.Vm)]
    public async Task<Planned<DeviceReport>> InsertIsoAsync(
        [Target(Kind.Guest, Effect = Effect.Changes)] GuestRef guest,
        [Description("e.g. local:iso/debian.iso")] VolumeId iso,
        [Description("e.g. ide2; a free IDE or SATA slot adds a drive"), ExampleValues("ide2"), Length(4, 6)]
            string? device = null,
        ClusterKey? cluster = null,
        CancellationToken cancellationToken = default
    )
    {
        var edited = await runner.ReadAsync(guest, cluster, cancellationToken);
        var change = await CdDriveChanges.InsertAsync(edited, iso, device, cancellationToken);
        return new(change.Plan, (run, cancellationToken) => runner.ApplyAsync(edited, change, run, cancellationToken));
    }

    [Tool(Tier.Red, Scope = ScopeAccess.AnyScope, TimeoutSeconds = TenMinutes)]
    [Description("Ejects the ISO image from a VM's CD drive. The drive and the image file stay.")]
    [Examples(
        "eject the ISO from {guest}",
        "unmount the CD of {guest}",
        "detach the ISO image from {guest}",
        "remove the ISO from {guest}",
        "take the installer DVD out of {guest}",
        "empty the CD-ROM drive of {guest}",
        "eject the disc in {guest}"
    )]
    [ReadBack("the guest's configuration and pending changes")]
    [Title("Eject ISO")]
    [Phrase("eject the ISO image from {guest}")]
    [Traits(ToolTraits.PublicPlan)]
    [NeedsPrivileges(AclPaths.Guest, "VM.Config.CDROM", For = GuestKinds.Vm)]
    public async Task<Planned<DeviceReport>> EjectIsoAsync(
        [Target(Kind.Guest, Effect = Effect.Changes)] GuestRef guest,
        [Description("e.g. ide2; default: every CD drive"), ExampleValues("ide2"), Length(4, 6)] string? device = null,
        ClusterKey? cluster = null,
        CancellationToken cancellationToken = default
    )
    {
        var edited = await runner.ReadAsync(guest, cluster, cancellationToken);
        var change = CdDriveChanges.Eject(edited, device);
        return new(change.Plan, (run, cancellationToken) => runner.ApplyAsync(edited, change, run, cancellationToken));
    }
}
