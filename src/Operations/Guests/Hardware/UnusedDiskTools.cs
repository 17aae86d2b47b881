using System.ComponentModel;
using System.ComponentModel.DataAnnotations;
using Jarvis.Integrations.Clusters;
using Jarvis.Platform.Core;
using Jarvis.Safety;

namespace Jarvis.Operations.Guests;

/// <summary>The volume that was destroyed.</summary>
public sealed record DeletedDisk(string Volume);

/// <summary>The tool that destroys a detached disk. No backup has such a disk, so no model may request it.</summary>
internal sealed class UnusedDiskTools(DeviceChangeRunner runner, DependencyMapReader maps)
{
    private const int TenMinutes = 600;

    [Tool(
        Tier.Orange,
        UserOnly = true,
        Scope = ScopeAccess.WholeClusters,
        TimeoutSeconds = TenMinutes,
        NeedsPlan = true
    )]
    [Description("Deletes an unused disk of a guest with its data. Only a signed-in user can request it.")]
    [Examples(
        "delete the unused disk of {guest}",
        "destroy unused0 of {guest}",
        "erase the detached disk of {guest} for good",
        "get rid of the leftover unused volume of {guest}"
    )]
    [ReadBack("the guest's configuration and the storage's volumes")]
    [Phrase("delete the disk {disk} of {guest}")]
    [Traits(ToolTraits.PublicPlan | ToolTraits.StaysInSimulator | ToolTraits.RechecksRecommendations)]
    [Destructive]
    [NeedsPrivileges(AclPaths.Guest, "VM.Config.Disk")]
    [NeedsPrivileges(AclPaths.AnyStorage, "Datastore.AllocateSpace")]
    public async Task<Planned<DeletedDisk>> DeleteUnusedDiskAsync(
        [Target(Kind.Guest, Effect = Effect.Changes)] GuestRef guest,
        [Description("config key, e.g. unused0"), ExampleValues("unused0"), Length(7, 12)] string disk,
        ClusterKey? cluster = null,
        CancellationToken cancellationToken = default
    )
    {
        var edited = await runner.ReadAsync(guest, cluster, cancellationToken);
        var handle = edited.Handle;
        var volume = edited.GetVolume(disk, candidate => candidate.IsUnused, "unused disk");
        edited.RequireUnprotected($"delete {disk}");
        var storage = NodeStorages.Find(handle.Cluster, edited.Node, volume.Storage ?? "");
        var map = await maps.ReadAsync(handle.Cluster, new([handle.Guest], MapParts.SharedVolumes), cancellationToken);
        var other = map.ListSharedVolumes(handle.Guest)
            .FirstOrDefault(shared => shared.VolumeId == volume.Source)
            ?.Other;
        var obstacle = (storage, other) switch
        {
            (null, _) => $"{edited.Node} does not have its storage",
            _ when !volume.IsOwnedBy(handle.Vmid) => "its volume belongs to another guest",
            _ when edited.Volumes.Count(own => own.Source == volume.Source) > 1 => "its volume is also attached",
            (_, not null) => $"{other.Name} also has its volume",
            _ when map.Gaps.UnreadGuests.Count > 0 => "it is unknown whether another guest has its volume",
            _ => null,
        };
        if (obstacle is not null)
        {
            throw new WrongStateException($"Cannot delete {disk} of {edited.Name}: {obstacle}.", "disk");
        }

        var plan = new Plan
        {
            Summary = $"Delete the unused disk {disk} of {edited.Name}.",
            Changes = [new(disk, volume.Source, "deleted")],
            Touches = [new(new(Kind.Storage, storage!.Name, handle.Cluster.Key, edited.Node), Effect.Changes)],
            WarningDetails =
            [
                PlanWarning.DataLoss("All data on the disk is destroyed. Backups do not include unused disks."),
            ],
            Binds = [volume.Source],
        };
        return new(plan, (run, cancellationToken) => DeleteAsync(edited, volume, run, cancellationToken));
    }

    // The approver must see which volume is in the slot.
    /// <summary>The request has the digest of the planned configuration, so Proxmox refuses it if the slot has changed.</summary>
    private async Task<DeletedDisk> DeleteAsync(
        EditedGuest guest,
        GuestVolume volume,
        ToolRun run,
        CancellationToken cancellationToken
    )
    {
        Dictionary<string, string> request = new(StringComparer.Ordinal) { ["delete"] = volume.Slot };
        await runner.SendAsync(guest, $"Deleting {volume.Slot} of {guest.Name}", request, run, cancellationToken);
        await run.RequireVolumeAsync(guest.Handle.Client, guest.Node, volume.Source, content: null, exists: false);
        return new(volume.Source);
    }
}
