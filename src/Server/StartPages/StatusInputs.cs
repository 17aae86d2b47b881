using Jarvis.Integrations.Clusters;
using Jarvis.Maintenance.Backups;
using Jarvis.Maintenance.Power;
using Jarvis.Monitoring.Problems;

namespace Jarvis.Server.StartPages;

/// <summary>Everything that a <see cref="StatusSummary"/> is computed from, within the caller's scope.</summary>
/// <param name="Clusters">The selected clusters.</param>
/// <param name="Problems">The open problems, worst first.</param>
internal sealed record StatusInputs(IReadOnlyList<ClusterStatusInputs> Clusters, IReadOnlyList<Problem> Problems)
{
    /// <summary>Whether the alerts or incidents cannot be read.</summary>
    public bool MayLackProblems { get; init; }

    public int? PendingApprovals { get; init; }

    public IReadOnlyList<UpsStatus> Upses { get; init; } = [];
}

/// <summary>What is known about one cluster. A node or guest without an entry in a dictionary is unknown.</summary>
internal sealed record ClusterStatusInputs(ClusterView View, HealthState Health)
{
    /// <summary>False if the view holds only the last known state, because the cluster is paused or unreachable.</summary>
    public bool IsCurrent { get; init; }

    /// <summary>By VMID.</summary>
    public IReadOnlyDictionary<int, BackupProtection> Backups { get; init; } = new Dictionary<int, BackupProtection>();

    /// <summary>Whether a node has updates, by name.</summary>
    public IReadOnlyDictionary<string, bool> NodeUpdates { get; init; } = new Dictionary<string, bool>();

    /// <summary>Whether a guest has updates, by VMID.</summary>
    public IReadOnlyDictionary<int, bool> GuestUpdates { get; init; } = new Dictionary<int, bool>();
}
