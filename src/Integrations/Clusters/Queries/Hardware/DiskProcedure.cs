using System.Text.RegularExpressions;
using Jarvis.Proxmox.Wire;

namespace Jarvis.Integrations.Clusters;

/// <summary>A step for an administrator. <c>Command</c> is for a root shell on the node. Jarvis never runs it.</summary>
public sealed record RepairStep(string Text, string? Command = null)
{
    internal static string Format(IEnumerable<RepairStep> steps) =>
        string.Join(
            ' ',
            steps.Select(step => step.Command is null ? step.Text : $"{step.Text.TrimEnd('.')}: \"{step.Command}\".")
        );
}

/// <summary>The steps that repair a ZFS pool, with the names of its disks filled in.</summary>
internal sealed partial class DiskProcedure(string pool, IReadOnlyList<PoolGroup> groups, IReadOnlyList<DiskRow> disks)
{
    private const string NewDisk = "/dev/disk/by-id/NEW";

    private static RepairStep WaitForResilver { get; } =
        new("Wait for the resilver to finish, and do not remove a disk meanwhile.");

    private string Pool => Quote(pool, "POOL");

    /// <summary>Returns the steps for the pool's worst fault. Empty if it has none.</summary>
    public List<RepairStep> ForPool(ZfsPoolDetail detail)
    {
        if (detail.State is "SUSPENDED" or "UNAVAIL" or "FAULTED")
        {
            return
            [
                new(
                    "Check the cables, power and controller of the pool's disks, and reconnect those that dropped out."
                ),
                new("Resume the pool, or reboot the node if that hangs.", $"zpool clear {Pool}"),
                new("Check its data.", $"zpool scrub {Pool}"),
            ];
        }

        List<RepairStep> dataSteps = ZfsHealth.HasDataErrors(detail.Errors)
            ?
            [
                new("List the damaged files and volumes.", $"zpool status -v {Pool}"),
                new("Restore them from a backup, and then check the pool again.", $"zpool scrub {Pool}"),
            ]
            : [];
        var devices = groups.OrderBy(group => group.Role).SelectMany(group => group.Devices).ToList();
        var worst = devices
            .Where(device => !device.IsWorking || device.IsBeingReplaced)
            .OrderBy(device => device.IsBeingReplaced || device.HasSpare)
            .FirstOrDefault();
        return (worst, IsResilvering(detail)) switch
        {
            (not null, _) => [.. ForDevice(worst, detail), .. dataSteps],
            (_, true) => [WaitForResilver, .. dataSteps],
            _ =>
            [
                .. dataSteps,
                .. ForErrors(devices.FindAll(device => device.HasErrors), hasScrub: dataSteps.Count > 0),
            ],
        };
    }

    /// <summary>Returns the steps that take a failed or failing disk out of the pool.</summary>
    public List<RepairStep> ForDevice(PoolDevice device, ZfsPoolDetail? detail)
    {
        var group = groups.First(g => g.Devices.Contains(device));
        var name = Quote(device.Name, "OLD");
        if (device.IsBeingReplaced)
        {
            var successor = group.Devices.SkipWhile(other => other != device).First(other => other.IsNew);
            var path = DiskNames.IsStable(successor.Path) ? DiskNames.RemovePartition(successor.Path) : null;
            return [WaitForResilver, .. IsBootDisk(device) ? MakeBootable(Quote(path, NewDisk)) : []];
        }

        if (device.HasSpare && IsResilvering(detail))
        {
            return [WaitForResilver];
        }

        // A spare has no boot partition, so it must not stay in a boot pool.
        if (device.HasSpare && !IsBootDisk(device))
        {
            return
            [
                new("Make the hot spare permanent by detaching the failed disk.", $"zpool detach {Pool} {name}"),
                new("Replace the failed disk, and add the new one as a spare.", $"zpool add {Pool} spare {NewDisk}"),
            ];
        }

        if (device.State is "OFFLINE")
        {
            const string Online =
                "The disk was taken offline by a command. If it works, bring it back and skip the other steps.";
            return [new(Online, $"zpool online {Pool} {name}"), .. RemoveOrReplace(device, group, name)];
        }

        return RemoveOrReplace(device, group, name);
    }

    private static bool IsResilvering(ZfsPoolDetail? detail) =>
        PoolScan.Parse(detail?.Scan) is { IsResilver: true, IsRunning: true };

    private static RepairStep[] MakeBootable(string disk) =>
        [
            new(
                "Format the new disk's boot partition, unless you have done so.",
                $"proxmox-boot-tool format {disk}-part2"
            ),
            new(
                "Make it bootable. Add the word grub if proxmox-boot-tool status shows GRUB.",
                $"proxmox-boot-tool init {disk}-part2"
            ),
        ];

    /// <summary>Proxmox's installer puts the pool on the third partition, behind those for BIOS and EFI boot.</summary>
    private bool IsBootDisk(PoolDevice device) => pool is "rpool" && ThirdPartition().IsMatch(device.Path);

    private List<RepairStep> RemoveOrReplace(PoolDevice device, PoolGroup group, string name)
    {
        if (group is { HoldsData: false, Name: null })
        {
            var role = group.Role.ToString().ToLowerInvariant();
            return
            [
                new($"Remove the {role} device from the pool.", $"zpool remove {Pool} {name}"),
                new("Add a new disk in its place.", $"zpool add {Pool} {role} {NewDisk}"),
            ];
        }

        return Replace(device, group);
    }

    private List<RepairStep> ForErrors(List<PoolDevice> devices, bool hasScrub)
    {
        if (devices.Count == 0)
        {
            return [];
        }

        RepairStep check = devices is [{ Disk: { } disk }]
            ? new(
                "Check the disk's cable and its SMART data, and replace the disk if the errors return.",
                $"smartctl -a {Quote(disk, "DISK")}"
            )
            : new(
                "Check the cables and SMART data of the disks with errors. Errors on all disks point to the controller, power or memory."
            );
        RepairStep[] scrub = hasScrub ? [] : [new("Check the pool's data.", $"zpool scrub {Pool}")];
        return [check, .. scrub, new("If the scrub finds nothing new, reset the counters.", $"zpool clear {Pool}")];
    }

    /// <summary>The commands overwrite the new disk, so its name is never filled in.</summary>
    private List<RepairStep> Replace(PoolDevice device, PoolGroup group)
    {
        var healthy = group.Devices.FirstOrDefault(other =>
            other != device && other is { IsWorking: true, IsNew: false, Disk: not null }
        );
        var candidate = FindUnusedDisk(disks.FirstOrDefault(disk => disk.DevPath == (healthy ?? device).Disk));
        var hint = candidate is null
            ? ""
            : $" Proxmox lists {DiskNames.Describe(candidate)} as unused: check its health first.";
        var old = Quote(device.Name, "OLD");
        var failed = device is { Disk: null, Model: null } ? "the failed one" : device.Label;
        RepairStep install = new(
            $"Install a disk that is at least as large as {failed}, and put its name from /dev/disk/by-id in place of NEW.{hint}"
        );
        if (!IsBootDisk(device))
        {
            return [install, new("Replace the disk in the pool.", $"zpool replace {Pool} {old} {NewDisk}")];
        }

        var original = healthy ?? (device.IsWorking ? device : null);
        var path = original?.Path is ['/', ..] ? DiskNames.RemovePartition(original.Path) : original?.Disk;
        var source = Quote(path, "/dev/disk/by-id/HEALTHY");
        return
        [
            install,
            new(
                "The node boots from this pool. Copy the partition table, with the new disk last: the other order destroys the existing one.",
                $"sgdisk {source} -R {NewDisk}"
            ),
            new("Give the copy its own IDs.", $"sgdisk -G {NewDisk}"),
            new("Replace the partition in the pool.", $"zpool replace -f {Pool} {old} {NewDisk}-part3"),
            .. MakeBootable(NewDisk),
        ];
    }

    /// <summary>Returns the only unused disk that is large enough, or null.</summary>
    private DiskRow? FindUnusedDisk(DiskRow? sibling)
    {
        var members = groups.SelectMany(group => group.Devices).Select(device => device.Disk).ToHashSet();
        var unused = disks.Where(disk =>
            disk is { Used: null or "", Mounted: not true, Gpt: not true }
            && disk.Size >= sibling?.Size
            && !members.Contains(disk.DevPath)
        );

        // If Proxmox does not even see the pool's own disks as used, it cannot tell which are free.
        return sibling?.Used is not null && unused.ToList() is [var only] ? only : null;
    }

    /// <summary>A user pastes the commands into a root shell, so a name with any other character becomes a placeholder.</summary>
    private static string Quote(string? name, string placeholder) =>
        name is not null && SafeName().IsMatch(name) ? name : placeholder;

    [GeneratedRegex(@"\A[A-Za-z0-9/][A-Za-z0-9_./:@+=-]*\z")]
    private static partial Regex SafeName();

    [GeneratedRegex(@"(?:-part|p|[a-z])3\z")]
    private static partial Regex ThirdPartition();
}
