namespace Jarvis.Simulator.Engine;

/// <summary>An HA-managed guest, with its requested state and its current state in the HA manager.</summary>
internal sealed class VirtualHaResource
{
    public required string Sid { get; init; }
    public required int VmId { get; init; }

    /// <summary>started, stopped, disabled, ignored.</summary>
    public string RequestedState { get; set; } = "started";

    /// <summary>started, stopped, request_start, request_stop, fence, recovery, migrate, error, queued …</summary>
    public string State { get; set; } = "queued";
    public string Node { get; set; } = "";
    public string? Group { get; set; }
    public string? Comment { get; set; }
    public int MaxRestart { get; set; } = 1;
    public int MaxRelocate { get; set; } = 1;
    public bool Failback { get; set; } = true;
    public int Failures { get; set; }
    public string? MigrateTo { get; set; }

    /// <summary>The node that the resource had to leave for its maintenance mode, and to which it returns.</summary>
    public string? MaintenanceNode { get; set; }
}
