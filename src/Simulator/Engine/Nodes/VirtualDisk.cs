namespace Jarvis.Simulator.Engine;

internal sealed class VirtualDisk
{
    public required string Device { get; init; }
    public required string Model { get; init; }
    public required string Serial { get; init; }

    /// <summary>hdd, ssd or nvme.</summary>
    public required string Type { get; init; }
    public required long Size { get; init; }
    public string Vendor { get; init; } = "ATA";
    public string? Used { get; init; }
    public string Wwn { get; init; } = "";
    public int Rpm => Type == "hdd" ? 7200 : 0;

    /// <summary>PASSED, OK, UNKNOWN, SMART Disabled or FAILED!</summary>
    public string Health { get; set; } = "PASSED";

    /// <summary>Remaining life in percent, or null if the disk does not report it.</summary>
    public int? Wearout { get; set; }
    public int ReallocatedSectors { get; set; }
    public int PendingSectors { get; set; }
    public int Temperature { get; init; } = 36;
    public int PowerOnHours { get; init; } = 9000;
    public bool IsMissing { get; set; }
}
