namespace Jarvis.Simulator.Engine;

internal sealed record MigrationOptions
{
    public bool Online { get; init; }

    /// <summary>Restart mode for containers: shut down, migrate, start.</summary>
    public bool Restart { get; init; }
    public bool WithLocalDisks { get; init; }

    /// <summary>Allows a replicated VM on any node, and host devices on a stopped VM.</summary>
    public bool Force { get; init; }
    public string? TargetStorage { get; init; }

    /// <summary>KiB/s; 0 is unlimited.</summary>
    public int BandwidthLimit { get; init; }
}
