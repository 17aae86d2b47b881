using Jarvis.Proxmox;
using Jarvis.Safety;
using Jarvis.Server.Clusters.Rules;
using Jarvis.Server.Operations;

namespace Jarvis.Server.Backups.Actions;

/// <summary>A restore of a backup as a new guest. Without a storage, each disk returns to its own.</summary>
internal sealed record PlannedRestore(string Volume, bool IsContainer, string Node, int Vmid, string? Storage);

/// <summary>Refuses the restores that Proxmox refuses to an API token.</summary>
internal static class RestorePreflight
{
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
