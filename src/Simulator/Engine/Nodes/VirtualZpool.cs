namespace Jarvis.Simulator.Engine;

internal sealed class VirtualZpool
{
    public required string Name { get; init; }
    public required long Size { get; init; }
    public required long Allocated { get; set; }

    /// <summary>mirror-0, raidz1-0 or empty for single disks.</summary>
    public string Layout { get; init; } = "mirror-0";
    public required IReadOnlyList<string> Devices { get; init; }
    public int Fragmentation { get; init; } = 14;

    /// <summary>ONLINE, DEGRADED, FAULTED …</summary>
    public string Health { get; set; } = "ONLINE";
    public string? FaultedDevice { get; set; }
    public string Scan { get; set; } = "";
    public int ChecksumErrors { get; set; }

    /// <summary>Blocks that ZFS could not repair. The pool stays ONLINE.</summary>
    public int DataErrors { get; set; }
    public string Errors =>
        DataErrors == 0
            ? "No known data errors"
            : string.Create(null, $"{DataErrors} data errors, use '-v' for a list");
    public long Free => Size - Allocated;
}
