using System.ComponentModel;
using System.ComponentModel.DataAnnotations;
using Jarvis.Platform.Core;
using Jarvis.Safety;

namespace Jarvis.Gate.Hosting;

/// <summary>
/// Tools that are always refused. They are declared so that the refusal can explain where to perform the action
/// instead.
/// </summary>
internal sealed class ForbiddenTools
{
    [
        Tool(Tier.Black, Outside = false),
        Description(
            "Destroys a virtual machine and its disks. Always refused: "
                + "to delete it with a final backup, choose Delete… in the guest's menu in the dashboard."
        )
    ]
    [Examples(
        "delete the VM {guest}",
        "destroy {guest}",
        "remove the virtual machine {guest} for good",
        "get rid of {guest} and its disks"
    )]
    [Phrase("destroy {guest}")]
    public string DestroyVm([Target(Kind.Guest)] GuestRef guest, ClusterKey? cluster = null) =>
        throw CreateRefusal(guest, cluster);

    [
        Tool(Tier.Black, Outside = false),
        Description(
            "Destroys a container and its disks. Always refused: "
                + "to delete it with a final backup, choose Delete… in the guest's menu in the dashboard."
        )
    ]
    [Examples(
        "delete the container {guest}",
        "destroy {guest}",
        "remove the LXC {guest} for good",
        "get rid of the CT {guest} and its disks"
    )]
    [Phrase("destroy {guest}")]
    public string DestroyContainer([Target(Kind.Guest)] GuestRef guest, ClusterKey? cluster = null) =>
        throw CreateRefusal(guest, cluster);

    [
        Tool(Tier.Black, Outside = false),
        Description("Wipes a node's disk. Always refused: confirm that it is the right disk, then wipe it in Proxmox.")
    ]
    [Examples(
        "wipe /dev/sdb on {node}",
        "format the disk on {node}",
        "erase the old drive",
        "clear the partition table of the SSD",
        "zap the disk"
    )]
    public string WipeDisk(
        [Target(Kind.Node)] NodeName node,
        [MaxLength(100)] string disk,
        ClusterKey? cluster = null
    ) => throw CreateRefusal(node, disk, cluster);

    [
        Tool(Tier.Black, Outside = false),
        ClusterWide,
        Description(
            "Erases a storage with its data. Always refused: "
                + "once it is unused, remove only its definition, with Change Proxmox setting or in Proxmox."
        )
    ]
    [Examples(
        "delete the storage {storage}",
        "remove {storage} from the cluster",
        "get rid of the NFS storage",
        "drop the datastore {storage}"
    )]
    [Phrase("delete storage {storage}")]
    public string DeleteStorage(StorageId storage, ClusterKey? cluster = null) => throw CreateRefusal(storage, cluster);

    [
        Tool(Tier.Black, Outside = false),
        Description(
            "Removes a node from its cluster. Always refused: "
                + "power it off permanently, then remove it from another node."
        )
    ]
    [Examples(
        "remove {node} from the cluster",
        "delete the node {node}",
        "pvecm delnode {node}",
        "decommission {node}",
        "kick the dead host out of the cluster"
    )]
    [Phrase("remove node {node}")]
    public string RemoveNode([Target(Kind.Node)] NodeName node, ClusterKey? cluster = null) =>
        throw CreateRefusal(node, cluster);

    private static NotSupportedException CreateRefusal(params object?[] arguments) =>
        new($"This action is always refused: {string.Join(' ', arguments)}.");
}
