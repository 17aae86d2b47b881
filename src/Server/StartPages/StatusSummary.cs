using Jarvis.Integrations.Clusters;
using Jarvis.Maintenance.Power;

namespace Jarvis.Server.StartPages;

/// <summary>
/// A flat summary for start pages. Null means unknown, or not visible to the caller. A count includes only what is
/// known, and is null instead of 0 while a part is unknown.
/// </summary>
public sealed record StatusSummary
{
    /// <summary>The worst health of the clusters.</summary>
    public required HealthLevel Health { get; init; }

    /// <summary>One or two sentences that explain the health.</summary>
    public required string Summary { get; init; }

    /// <summary>The last response from Proxmox, of the cluster with the oldest one.</summary>
    public required DateTimeOffset? ObservedAt { get; init; }

    /// <summary>Open problems, including acknowledged and silenced ones.</summary>
    public required int? Problems { get; init; }
    public required int? CriticalProblems { get; init; }

    /// <summary>Proposed fixes that await approval.</summary>
    public required int? PendingFixes { get; init; }

    /// <summary>Requests and fixes that await approval, in all clusters. Needs the operator role.</summary>
    public required int? PendingApprovals { get; init; }
    public required int? NodesOnline { get; init; }
    public required int? NodesTotal { get; init; }
    public required int? GuestsRunning { get; init; }

    /// <summary>VMs and containers, without templates.</summary>
    public required int? GuestsTotal { get; init; }

    /// <summary>The usage of all CPUs of the online nodes.</summary>
    public required double? CpuPercent { get; init; }

    /// <summary>The memory usage of the online nodes, including the ZFS cache.</summary>
    public required double? MemoryPercent { get; init; }

    /// <summary>The usage of the fullest available storage.</summary>
    public required double? StoragePercent { get; init; }

    /// <summary>Guests with a good, recent backup.</summary>
    public required int? GuestsBackedUp { get; init; }

    /// <summary>Guests whose backup is missing, damaged or overdue.</summary>
    public required int? GuestsNotBackedUp { get; init; }

    /// <summary>Nodes with package updates, as of the last health check.</summary>
    public required int? NodesWithUpdates { get; init; }

    /// <summary>Running guests with package updates, as of their checks in the last day.</summary>
    public required int? GuestsWithUpdates { get; init; }

    /// <summary>The state of the UPS that is worst off. Null without a UPS, and for a caller with a scope.</summary>
    public required UpsState? UpsState { get; init; }
    public required double? UpsChargePercent { get; init; }
    public required double? UpsRuntimeSeconds { get; init; }

    /// <summary>The power drawn from all UPSes.</summary>
    public required double? UpsWatts { get; init; }
}
