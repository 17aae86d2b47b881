using Jarvis.Integrations.Clusters;
using Jarvis.Operations.Guests;
using Jarvis.Operations.Planning;
using Jarvis.Proxmox;
using Jarvis.Safety;

namespace Jarvis.Maintenance.Backups;

/// <summary>A restore of a backup as a new guest. Without a storage, each disk returns to its own.</summary>
internal sealed record PlannedRestore(string Volume, bool IsContainer, string Node, int Vmid, string? Storage);

/// <summary>Checks what Proxmox would refuse in a restore, or at the start after it.</summary>
internal static class RestorePreflight
{
    /// <summary>Returns what the restored guest needs of its node. The restore itself places the disks.</summary>
    public static GuestNeeds GetNeeds(GuestConfig config, bool isContainer)
    {
        var guest = new GuestNeeds(!isContainer, config.Settings);
        return guest.WithPlacedVolumes(
            guest.Volumes.Where(v => v.Storage is not null && (v.IsCloudInit || !v.IsCdrom))
        );
    }

    /// <summary>Returns the node on which a lost guest ran, if its backup's storage or the cluster has only one.</summary>
    public static string? FindHome(LiveCluster cluster, StorageView storage) =>
        storage.Node ?? (cluster.Unfiltered.View.Nodes is [var only] ? only.Name : null);

    /// <summary>Returns the warnings about the start of the restored guest.</summary>
    /// <exception cref="WrongStateException">The guest is to start, and cannot.</exception>
    public static async Task<IReadOnlyList<PlanWarning>> CheckStartAsync(
        NodeFactsReader nodes,
        GuestNeeds guest,
        string node,
        bool start,
        CancellationToken cancellationToken
    )
    {
        var unmet = await nodes.CheckAsync(guest, node, cancellationToken);
        if (start && unmet.FirstOrDefault(item => item.IsCertain) is { } obstacle)
        {
            throw new WrongStateException(
                $"The restored guest cannot start on {node}: {obstacle.Reason}. Choose another node, or restore it without a start.",
                "start"
            );
        }

        var maintenance = await nodes.WarnOfMaintenanceAsync(node, cancellationToken);
        return [.. unmet.Select(item => item.Describe("The restored guest", node)), .. maintenance];
    }

    /// <exception cref="WrongStateException">Only root may restore the backup. The message has the command.</exception>
    public static void RequireAllowedForToken(PlannedRestore restore, GuestConfig config, string? nodeVersion)
    {
        var vmid = PlanText.FormatNumber(restore.Vmid);
        string[] options = restore.Storage is null
            ? ["--unique", "1"]
            : ["--storage", restore.Storage, "--unique", "1"];
        if (restore.IsContainer && RootOnly.FindMountThatPreventsRestore(GuestVolume.From(config)) is { } mount)
        {
            throw Refuse($"{mount.Slot} is the host path {mount.Source}", ["pct", "restore", vmid, restore.Volume]);
        }

        if (RootOnly.FindDeviceThatPreventsCopy(config.Settings, nodeVersion) is { } device)
        {
            throw Refuse(
                $"{device.Key} is a host device without a resource mapping",
                ["qmrestore", restore.Volume, vmid]
            );
        }

        WrongStateException Refuse(string reason, string[] command) =>
            RootOnly.Refuse(
                $"Cannot restore {restore.Volume}: {reason}, so",
                "restore it",
                restore.Node,
                [.. command, .. options]
            );
    }
}
