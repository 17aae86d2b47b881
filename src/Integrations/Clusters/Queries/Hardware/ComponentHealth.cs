namespace Jarvis.Integrations.Clusters;

/// <summary>
/// The health of a component, such as a service, ZFS pool, disk or Ceph: its name, its state, and whether it has a
/// problem.
/// </summary>
internal sealed record ComponentHealth(string Name, string State, bool HasProblem)
{
    /// <summary>The problem needs attention, but nothing has failed yet.</summary>
    public bool IsWarning { get; init; }

    /// <summary>What exactly is wrong, in whole sentences. Null if the state says it all.</summary>
    public string? Cause { get; init; }

    /// <summary>The component's own messages, for a lookup among the known errors.</summary>
    public IReadOnlyList<string> Messages { get; init; } = [];

    public IReadOnlyList<RepairStep> Steps { get; init; } = [];

    /// <summary>The names by which logs refer to the disks that have the problem.</summary>
    public IReadOnlyList<string> Devices { get; init; } = [];

    /// <summary>Identifies each failed disk across boots, so that a further one counts as news.</summary>
    public IReadOnlyList<string> FailedIds { get; init; } = [];

    /// <summary>The component could not be checked.</summary>
    public bool IsUnknown { get; private init; }

    public static ComponentHealth Unknown(string name) => new(name, "unknown", false) { IsUnknown = true };
}
