namespace Jarvis.Simulator.Engine;

internal sealed class VirtualService(string name, string description)
{
    public string Name => name;
    public string Description => description;

    /// <summary>systemd's sub-state: running, dead, exited, failed.</summary>
    public string State { get; set; } = "running";

    /// <summary>active, inactive, failed.</summary>
    public string ActiveState { get; set; } = "active";

    /// <summary>enabled, disabled, static, masked, not-found.</summary>
    public string UnitState { get; set; } = "enabled";
}
