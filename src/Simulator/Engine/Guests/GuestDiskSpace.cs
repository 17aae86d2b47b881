using Jarvis.Simulator.Faults;
using static System.FormattableString;

namespace Jarvis.Simulator.Engine;

/// <summary>A guest's file systems, one on each disk, and the commands that measure, grow and trim them.</summary>
internal sealed class GuestDiskSpace(VirtualCluster cluster, VirtualGuest guest)
{
    private const double UsableShare = .965;
    private const long SectorSize = 512;
    private const long FirstSector = 2048;

    /// <summary>The share of a volume's size that is still allocated after a trim.</summary>
    private const double TrimmedShare = .25;

    private static readonly (string Path, double Share)[] Folders =
    [
        ("var/lib/docker", .52),
        ("var/lib", .58),
        ("var/log", .17),
        ("var", .78),
        ("usr", .14),
    ];

    private readonly List<VirtualGuestDisk> _disks =
    [
        .. guest
            .Config.Disks()
            .Where(d => !d.IsCdrom && !d.IsUnused && d.Slot is not ("efidisk0" or "tpmstate0"))
            .OrderByDescending(d => d.Slot is "rootfs"),
    ];

    public List<VirtualGuestFileSystem> GetFileSystems() => [.. _disks.Select(CreateFileSystem)];

    /// <summary>Returns null for any other command.</summary>
    public (int Exit, string Out, string Err)? Run(IReadOnlyList<string> command, string input)
    {
        if (command is ["fstrim", ..])
        {
            return (0, Trim(), "");
        }

        if (command is not ["sh", "-s", ..])
        {
            return null;
        }

        var arguments = command.Skip(3).ToList();
        var index = GetFileSystems().FindIndex(fileSystem => fileSystem.MountPoint == arguments.FirstOrDefault());
        return input.Split('\n').ElementAtOrDefault(1)?.Split(' ') switch
        {
            [_, "jarvis-read-mounts", ..] => (0, ListMounts(), ""),
            [_, "jarvis-read-layout", ..] => (0, index < 0 ? "end\n" : DescribeLayout(index), ""),
            [_, "jarvis-list-folders", ..] => index < 0 ? (3, "", "") : (0, ListFolders(index), ""),
            [_, "jarvis-grow", ..] when index >= 0 => Grow(index),
            _ => null,
        };
    }

    private VirtualGuestFileSystem CreateFileSystem(VirtualGuestDisk disk, int index)
    {
        var size = disk.IsHostPath && disk.Size == 0 ? ByteSizes.GiB * 1024 : GetPartitionSize(disk);
        var rootShare = guest.DiskUsedWithoutResize(cluster.Now) / (double)Math.Max(1, guest.MaxDisk);
        var share = index == 0 ? rootShare : guest.LoadOverride?.Data / 100 ?? rootShare * 1.15;
        var total = (long)(size * UsableShare);
        var filledSize = Math.Min(size, guest.SizesBeforeResize.GetValueOrDefault(disk.Slot, size));
        var used = (long)((long)(filledSize * UsableShare) * Math.Clamp(share, .02, .99));
        if (guest.Os == "windows")
        {
            var id = Noise.Key(guest.VmId, disk.Slot).ToString("x8", null)[..8];
            return new(
                $"\\\\?\\Volume{{{id}}}\\",
                $"{(char)('C' + index)}:\\",
                "NTFS",
                total,
                used,
                $"PhysicalDrive{index}"
            );
        }

        var path = disk.Options.Split(',').FirstOrDefault(option => option.StartsWith("mp=", StringComparison.Ordinal));
        var name = $"{GetDiskName(index)}1";
        return new(name, index == 0 ? "/" : path?[3..] ?? "/data", "ext4", total, used, $"/dev/{name}");
    }

    private static string GetDiskName(int index) => $"sd{(char)('a' + index)}";

    private long GetPartitionSize(VirtualGuestDisk disk) =>
        Math.Min(disk.Size, guest.PartitionSizes.GetValueOrDefault(disk.Slot, disk.Size));

    private string ListMounts() =>
        string.Concat(
            GetFileSystems()
                .Select(f => Invariant($"mount {f.Used / 1024} {(f.Total - f.Used) / 1024} {f.MountPoint}\n"))
        ) + "end\n";

    private string DescribeLayout(int index)
    {
        var (disk, fileSystem) = (_disks[index], GetFileSystems()[index]);
        var end = GetPartitionSize(disk) / SectorSize;
        var hasSwap = cluster
            .Faults.OfKind("guest-swap-last")
            .Any(f => FaultKind.FindGuest(cluster, f.Target) == guest);
        var swapStart = hasSwap ? end - FirstSector : end;
        string[] lines =
        [
            Invariant($"filesystem ext4 rw {fileSystem.Total / 1024}"),
            $"device {fileSystem.Name} plain",
            Invariant($"disk {GetDiskName(index)} {disk.Size / SectorSize} gpt"),
            $"path /sys/devices/pci0000:00/0000:00:05.0/virtio1/host2/block/{GetDiskName(index)}",
            $"id drive-{disk.Slot}",
            Invariant($"partition {fileSystem.Name} 1 {FirstSector} {swapStart - FirstSector} ext4"),
            hasSwap ? Invariant($"partition {GetDiskName(index)}2 2 {swapStart} {FirstSector} swap") : "",
            "programs sfdisk partx resize2fs",
            "end\n",
        ];
        return string.Join('\n', lines);
    }

    private (int, string, string) Grow(int index)
    {
        if (cluster.Faults.OfKind("guest-resize-fails").Any(f => FaultKind.FindGuest(cluster, f.Target) == guest))
        {
            return (1, "resize2fs: Permission denied to resize filesystem\n", "");
        }

        guest.PartitionSizes.Remove(_disks[index].Slot);
        return (0, "", "");
    }

    private string ListFolders(int index)
    {
        var fileSystem = GetFileSystems()[index];
        var lines = Folders.Select(folder =>
            Invariant($"{fileSystem.Used * folder.Share / 1024:0}\t./{folder.Path}\n")
        );
        return string.Concat(lines) + Invariant($"{fileSystem.Used / 1024}\t.\n");
    }

    public string Trim()
    {
        foreach (var disk in _disks.Where(disk => !disk.IsHostPath && disk.HasOption("discard=on")))
        {
            var storage = cluster.GetStorageOn(guest.Node, disk.Storage);
            if (storage.Find(disk.Volume, guest.Node) is { } volume)
            {
                storage.Trim(volume, (long)(volume.Size * TrimmedShare));
            }
        }

        return string.Concat(
            GetFileSystems().Select(f => Invariant($"{f.MountPoint}: {f.Total - f.Used} bytes trimmed on {f.Device}\n"))
        );
    }
}
