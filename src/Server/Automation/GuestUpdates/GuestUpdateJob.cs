using Jarvis.Safety;
using Jarvis.Server.Clusters.State;
using Jarvis.Server.Operations.Packages;

namespace Jarvis.Server.Automation.GuestUpdates;

/// <summary>The approved settings and the progress of one guest's update.</summary>
internal sealed class GuestUpdateJob
{
    public required ToolRun Run { get; init; }
    public required LiveCluster Cluster { get; init; }
    public required UpgradeOptions Options { get; init; }
    public required bool MayReboot { get; init; }

    /// <summary>Whether the update needs a reboot that was not allowed, so that parts of it are not checked.</summary>
    public bool RebootPending { get; set; }

    /// <summary>Sentences about restarts, for the result.</summary>
    public List<string> Notes { get; } = [];

    /// <summary>Distinguishes the approved guest from a later guest with the same VMID.</summary>
    public required string? Identity { get; init; }

    /// <summary>Explains why the approval does not cover a rollback. Null if it does.</summary>
    public required string? NoRollbackReason { get; init; }
    public required TimeSpan CheckTimeout { get; init; }
    public required GuestUpdate Update { get; set; }

    /// <summary>Whether to delete the snapshot after a verified update.</summary>
    public required bool DeleteSnapshot { get; init; }

    /// <summary>Whether the guest may be off because of the update's own reboot.</summary>
    public bool RebootFailed { get; set; }
}
