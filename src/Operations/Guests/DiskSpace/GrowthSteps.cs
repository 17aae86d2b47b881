using System.Globalization;
using Jarvis.Platform.Core;
using Jarvis.Safety;

namespace Jarvis.Operations.Guests;

/// <summary>What has to grow so that a VM's file system gets more space. Space that is unused comes first.</summary>
internal sealed record GrowthSteps
{
    private const long Gib = 1L << 30;
    private const int FirstLogicalPartition = 5;
    private const long MaxMbrBytes = 2L << 40;

    /// <summary>Alignment and the backup of a partition table leave a little space at the end of every disk.</summary>
    private const long Slack = 16L << 20;

    /// <summary>A file system's own tables take up less than this share of its device.</summary>
    private const double MaxOverhead = 0.12;

    public required GuestLayout Layout { get; init; }

    /// <summary>Zero if the disk has enough unused space.</summary>
    public int DiskGib { get; init; }

    /// <summary>The numbers of the partitions to grow, the extended partition first.</summary>
    public IReadOnlyList<int> Partitions { get; init; } = [];

    /// <summary>The physical volume to grow, or null.</summary>
    public string? PhysicalVolume { get; init; }

    /// <summary>The extents to add to the logical volume. Null for all that are free.</summary>
    public long? Extents { get; init; }

    /// <summary>About how much the file system gains.</summary>
    public long AddedBytes { get; init; }

    /// <param name="layout">The guest's report.</param>
    /// <param name="addGib">Zero takes only the unused space.</param>
    /// <param name="subject">Names the file system in a refusal.</param>
    /// <exception cref="WrongStateException">Jarvis cannot grow this layout.</exception>
    public static GrowthSteps Create(GuestLayout layout, int addGib, string subject)
    {
        var (fileSystem, device) = RequireSupported(layout, subject);
        var wanted = addGib * Gib;
        var freeInGroup = layout.Volume is { } volume ? volume.FreeExtents * volume.ExtentBytes : 0;
        var steps = new GrowthSteps
        {
            Layout = layout,
            Extents = layout.Volume is null || addGib == 0 ? null : wanted / layout.Volume.ExtentBytes,
            AddedBytes = addGib == 0 ? freeInGroup : wanted,
        };
        if (freeInGroup < wanted || freeInGroup < Slack)
        {
            steps = steps.GrowBelow(
                layout.Volume is null ? device : RequireOnePhysicalVolume(layout, subject),
                wanted - freeInGroup,
                subject
            );
        }

        string[] programs =
        [
            .. steps.Partitions.Count > 0 ? ["sfdisk", "partx"] : Array.Empty<string>(),
            .. layout.Volume is null ? Array.Empty<string>() : ["pvresize", "lvextend"],
            GetProgram(fileSystem.Type)!,
        ];
        if (programs.Except(layout.Programs).FirstOrDefault() is { } missing)
        {
            var package = missing is "sfdisk" ? " On Debian and Ubuntu, it is in the package fdisk." : "";
            throw new WrongStateException(
                $"Cannot add space to {subject}: the guest lacks the program {missing}.{package}"
            );
        }

        return steps.AddedBytes >= Slack
            ? steps
            : throw StateErrors.AlreadyDone(
                $"{subject} already uses all of its disk. Specify the space to add.",
                "add_gib"
            );
    }

    /// <summary>The arguments of <c>grow.sh</c> after the mount point.</summary>
    public string[] ToArguments() =>
        [
            Layout.FileSystem!.Type,
            Layout.Device!.Name,
            Layout.Disk!.Name,
            Partitions.Count == 0 ? "-" : string.Join(' ', Partitions),
            PhysicalVolume ?? "-",
            Layout.Volume is { } volume ? $"{volume.Group}/{volume.Name}" : "-",
            Extents?.ToString(CultureInfo.InvariantCulture) ?? "-",
        ];

    private static string? GetProgram(string type) =>
        type switch
        {
            "ext3" or "ext4" => "resize2fs",
            "xfs" => "xfs_growfs",
            "btrfs" => "btrfs",
            _ => null,
        };

    private static WrongStateException Refuse(string subject, string reason) =>
        StateErrors.Permanent($"Cannot add space to {subject}: {reason} Nothing was changed.");

    private static (MountedFileSystem FileSystem, BlockDevice Device) RequireSupported(
        GuestLayout layout,
        string subject
    )
    {
        if (layout.FileSystem is not { } fileSystem)
        {
            throw new WrongStateException(
                $"Cannot add space to {subject}: no file system is mounted there.",
                "mount_point"
            );
        }

        if (GetProgram(fileSystem.Type) is null || layout.Device is not { } device || layout.Disk is null)
        {
            throw Refuse(
                subject,
                $"its type is {fileSystem.Type}, and Jarvis grows only ext3, ext4, XFS and Btrfs on a disk of the VM."
            );
        }

        if (!fileSystem.IsWritable)
        {
            throw new WrongStateException(
                $"Cannot add space to {subject}: it is mounted read-only. Check the file system for errors first."
            );
        }

        if (device.Kind is not "lvm")
        {
            RequirePlain(device, subject);
        }
        else if (layout.Volume is not { SegmentType: "linear" })
        {
            throw Refuse(
                subject,
                $"its logical volume is {layout.Volume?.SegmentType ?? "unreadable"}, and Jarvis grows only linear ones."
            );
        }

        return (fileSystem, device);
    }

    private static BlockDevice RequireOnePhysicalVolume(GuestLayout layout, string subject) =>
        layout.PhysicalVolumes is [var only]
            ? RequirePlain(only, subject)
            : throw Refuse(
                subject,
                "its logical volume spans several disks or partitions, and its volume group has too little free space."
            );

    private static BlockDevice RequirePlain(BlockDevice device, string subject) =>
        device.Kind switch
        {
            "plain" => device,
            "luks" => throw Refuse(subject, "it is encrypted with LUKS, which needs your passphrase to grow."),
            "raid" => throw Refuse(subject, "it is on a software RAID."),
            "several" => throw Refuse(subject, "it spans several devices."),
            _ => throw Refuse(subject, $"{device.Name} is not a disk or a partition."),
        };

    /// <summary>Adds the steps for the partition or disk that holds the file system or its physical volume.</summary>
    private GrowthSteps GrowBelow(BlockDevice holder, long needed, string subject)
    {
        var disk = Layout.Disk!;
        var partition = Layout.Partitions.FirstOrDefault(p => p.Name == holder.Name);
        var afterPartition = partition is null ? 0 : disk.Bytes - partition.End;
        var holderBytes = partition?.Bytes ?? disk.Bytes;
        // A file system that an earlier attempt has left smaller than its device.
        var insideHolder = Layout.Volume is null
            ? Math.Max(0, (long)(holderBytes * (1 - MaxOverhead)) - Layout.FileSystem!.Bytes)
            : holderBytes - (holder.PhysicalBytes ?? holderBytes);
        var unused = Math.Max(0, afterPartition + insideHolder);
        var diskGib = (int)Math.Ceiling(Math.Max(0, needed - unused - Slack) / (double)Gib);
        var growsPartition = partition is not null && (diskGib > 0 || afterPartition >= Slack);
        var gained = unused + (diskGib * Gib);
        return this with
        {
            DiskGib = diskGib,
            Partitions = growsPartition ? FindPartitions(partition!, disk.Bytes + (diskGib * Gib), subject) : [],
            PhysicalVolume = Layout.Volume is null ? null : holder.Name,
            AddedBytes = Extents is null ? gained : AddedBytes,
        };
    }

    private List<int> FindPartitions(Partition partition, long diskBytes, string subject)
    {
        if (Layout.Partitions.Where(p => p.Start > partition.Start).MaxBy(p => p.Bytes) is { } next)
        {
            var content = next.Content is "unknown" ? "" : $" ({next.Content})";
            throw Refuse(
                subject,
                $"the partition {next.Name}{content} follows {partition.Name}, "
                    + "so new space at the end of the disk would not be usable. Move or remove that partition first."
            );
        }

        if (Layout.Disk!.Table is "gpt")
        {
            return [partition.Number];
        }

        if (Layout.Disk.Table is not "dos" || diskBytes > MaxMbrBytes)
        {
            throw Refuse(
                subject,
                Layout.Disk.Table is "dos"
                    ? "an MBR partition table ends at 2 TiB."
                    : "its partition table is neither GPT nor MBR."
            );
        }

        if (partition.Number < FirstLogicalPartition)
        {
            return [partition.Number];
        }

        // No primary partition follows, so the last one is the extended partition.
        var extended = Layout.Partitions.Where(p => p.Number < FirstLogicalPartition).MaxBy(p => p.Start)
            ?? throw Refuse(subject, $"the extended partition of {partition.Name} is missing.");
        return [extended.Number, partition.Number];
    }
}
