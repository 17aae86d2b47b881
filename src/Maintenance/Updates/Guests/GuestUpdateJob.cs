using Jarvis.Integrations.Clusters;
using Jarvis.Maintenance.Apps;
using Jarvis.Proxmox;
using Jarvis.Safety;

namespace Jarvis.Maintenance.Updates;

/// <summary>The approved settings and the progress of one guest's update.</summary>
internal sealed class GuestUpdateJob
{
    public required ToolRun Run { get; init; }
    public required LongRun LongRun { get; init; }
    public required LiveCluster Cluster { get; init; }
    public required GuestUpdateRequest Request { get; init; }

    /// <summary>Explains why the approval does not cover a rollback. Null if it does.</summary>
    public required string? NoRollbackReason { get; init; }

    public required bool MayRunScript { get; init; }

    /// <summary>The containers whose new configuration a user has seen in the plan. Empty on a schedule.</summary>
    public required IReadOnlyList<string> ReconfigurableContainers { get; init; }

    /// <summary>A clause from <see cref="RollbackRisks"/>, as found just before the update.</summary>
    public string? RollbackRisk { get; set; }

    /// <summary>What ran in the guest before its snapshot or backup.</summary>
    public GuestReport? EarlierReport { get; set; }

    /// <summary>When the snapshot or backup was requested.</summary>
    public DateTimeOffset RestorePointAt { get; set; }

    /// <summary>Where a backup takes the place of the snapshot. Null for a guest that gets a snapshot.</summary>
    public required string? BackupStorage { get; init; }
    public required GuestUpdate Update { get; set; }

    /// <summary>The guest's configuration at the time of its backup.</summary>
    public GuestConfig? BackedUpConfig { get; set; }

    /// <summary>What has been changed, as phrases such as "updated 2 packages".</summary>
    public List<string> Changes { get; } = [];

    /// <summary>The names of the containers that have received a new image.</summary>
    public List<string> UpdatedContainers { get; } = [];

    /// <summary>The updated containers, and those that were created again with them.</summary>
    public List<string> RecreatedContainers { get; } = [];

    /// <summary>Sentences about restarts, for the result.</summary>
    public List<string> Notes { get; } = [];

    /// <summary>Sentences about what was left out, for the result.</summary>
    public List<string> Omissions { get; } = [];

    /// <summary>Whether the update needs a reboot that was not allowed, so that parts of it are not checked.</summary>
    public bool RebootPending { get; set; }

    /// <summary>Whether the guest may be off because of the update's own reboot.</summary>
    public bool RebootFailed { get; set; }
}
