using System.Globalization;
using System.Text.RegularExpressions;

namespace Jarvis.Operations.Guests;

/// <summary>A file system as the guest's kernel reports it.</summary>
internal sealed record MountedFileSystem(string Type, bool IsWritable, long Bytes);

/// <summary>A block device. <c>Kind</c> is plain, lvm, luks, raid, mapped, loop or several.</summary>
internal sealed record BlockDevice(string Name, string Kind)
{
    /// <summary>The size that LVM uses of a physical volume.</summary>
    public long? PhysicalBytes { get; init; }
}

/// <summary>A logical volume, and the free extents of its group.</summary>
internal sealed record LogicalVolume(string Group, string Name, string SegmentType, long ExtentBytes, long FreeExtents);

/// <summary>A whole disk. <c>Table</c> is gpt, dos or none.</summary>
internal sealed record GuestDisk(string Name, long Bytes, string Table);

internal sealed record Partition(string Name, int Number, long Start, long Bytes, string Content)
{
    public long End => Start + Bytes;
}

/// <summary>The block devices below a VM's mount point. Every name is an identifier, although the guest has chosen it.</summary>
internal sealed partial record GuestLayout
{
    private const long SectorBytes = 512;

    /// <summary>Null if nothing is mounted there.</summary>
    public MountedFileSystem? FileSystem { get; private init; }

    public BlockDevice? Device { get; private init; }

    public LogicalVolume? Volume { get; private init; }

    public IReadOnlyList<BlockDevice> PhysicalVolumes { get; private init; } = [];

    public GuestDisk? Disk { get; private init; }

    /// <summary>The disk's path in sysfs, which has its bus and address.</summary>
    public string DiskPath { get; private init; } = "";

    /// <summary>The words of the disk's identification, such as <c>drive-scsi0</c> or its serial number.</summary>
    public IReadOnlyList<string> DiskIds { get; private init; } = [];

    public IReadOnlyList<Partition> Partitions { get; private init; } = [];

    public IReadOnlyList<string> Programs { get; private init; } = [];

    /// <summary>Parses the output of <c>read-layout.sh</c>. Returns null if it is incomplete or has an invalid record.</summary>
    public static GuestLayout? Parse(string output)
    {
        var lines = output.Split('\n', StringSplitOptions.RemoveEmptyEntries | StringSplitOptions.TrimEntries);
        if (lines is not [.., "end"])
        {
            return null;
        }

        try
        {
            return lines.Aggregate(new GuestLayout(), (layout, line) =>
                layout.Add(line.Split(' ', StringSplitOptions.RemoveEmptyEntries))
            );
        }
        catch (Exception e) when (e is FormatException or OverflowException)
        {
            return null;
        }
    }

    private static long ToNumber(string text) => long.Parse(text, NumberStyles.None, CultureInfo.InvariantCulture);

    private static long ToBytes(string sectors) => checked(ToNumber(sectors) * SectorBytes);

    private static string ToName(string text) => Identifier().IsMatch(text) ? text : throw new FormatException();

    private GuestLayout Add(string[] record) =>
        record switch
        {
            ["filesystem", var type, var mode, var kib] => this with
            {
                FileSystem = new(ToName(type), mode is "rw", ToBytes(kib) * 2),
            },
            ["device", var name, var kind] => this with { Device = new(ToName(name), ToName(kind)) },
            ["volume", var group, var name, var type, var extent, var free] => this with
            {
                Volume = new(ToName(group), ToName(name), ToName(type), Math.Max(1, ToBytes(extent)), ToNumber(free)),
            },
            ["physical", var name, var kind, .. var size] => this with
            {
                PhysicalVolumes =
                [
                    .. PhysicalVolumes,
                    new(ToName(name), ToName(kind)) { PhysicalBytes = size is [var sectors] ? ToBytes(sectors) : null },
                ],
            },
            ["disk", var name, var sectors, var table] => this with
            {
                Disk = new(ToName(name), ToBytes(sectors), ToName(table)),
            },
            ["path", var path] => this with { DiskPath = path },
            ["id", .. var ids] => this with { DiskIds = ids },
            ["partition", var name, var number, var start, var size, var content] => this with
            {
                Partitions =
                [
                    .. Partitions,
                    new(ToName(name), checked((int)ToNumber(number)), ToBytes(start), ToBytes(size), ToName(content)),
                ],
            },
            ["programs", .. var programs] => this with { Programs = programs },
            ["partition", ..] => throw new FormatException(),
            _ => this,
        };

    [GeneratedRegex(@"\A[A-Za-z0-9_][A-Za-z0-9_.+-]{0,126}\z")]
    private static partial Regex Identifier();
}
