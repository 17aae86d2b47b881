using System.Globalization;

namespace Jarvis.Simulator.Engine;

/// <summary>Replicates a guest's volumes to another node. The ID has the form vmid-number.</summary>
internal sealed class VirtualReplicationJob
{
    public required string Id { get; init; }
    public required string Target { get; set; }
    public string Schedule { get; set; } = "*/15";
    public double? Rate { get; init; }
    public string? Comment { get; set; }
    public bool Disabled { get; set; }

    /// <summary>Set while the job waits for its removal: full, or local to keep the replica.</summary>
    public string? Removal { get; set; }
    public DateTimeOffset? LastSync { get; set; }
    public DateTimeOffset? LastTry { get; set; }
    public DateTimeOffset? NextSync { get; set; }
    public double Duration { get; set; }
    public int FailCount { get; set; }
    public string? Error { get; set; }
    public int VmId => int.Parse(Id.AsSpan(0, Id.IndexOf('-', StringComparison.Ordinal)), CultureInfo.InvariantCulture);
    public int Number =>
        int.Parse(Id.AsSpan(Id.IndexOf('-', StringComparison.Ordinal) + 1), CultureInfo.InvariantCulture);
}
