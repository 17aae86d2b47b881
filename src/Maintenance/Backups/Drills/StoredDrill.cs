using Jarvis.Integrations.Clusters;

namespace Jarvis.Maintenance.Backups;

/// <summary>A restore drill. It is stored before the restore is requested, so that a restart can always clean up.</summary>
internal sealed class StoredDrill
{
    /// <summary>Random. The temporary guest has it in its name and its notes, as proof of ownership.</summary>
    public required string Id { get; init; }
    public required string AuditId { get; init; }
    public required string Cluster { get; init; }
    public required int Vmid { get; init; }
    public required string Name { get; init; }
    public required GuestType Type { get; init; }
    public required string Volume { get; init; }
    public DateTimeOffset? BackupAt { get; init; }
    public required string Node { get; init; }
    public required string Storage { get; init; }
    public required int TemporaryVmid { get; init; }
    public required DateTimeOffset StartedAt { get; init; }

    /// <summary>Set while the restore request is unanswered. Until then, Proxmox may still create the guest.</summary>
    public DateTimeOffset? RequestExpiresAt { get; set; }

    /// <summary>The restored guest's volumes, one per line; null until they have been read.</summary>
    public string? Disks { get; set; }
    public DateTimeOffset? FinishedAt { get; set; }
    public double? RestoreSeconds { get; set; }
    public double? BootSeconds { get; set; }
    public RestoreDrillResult Result { get; set; }

    /// <summary>The current step, or the reason for the result.</summary>
    public string Message { get; set; } = "";
    public RestoreDrillCleanup Cleanup { get; set; }
    public string? CleanupMessage { get; set; }

    public RestoreDrill ToContract() =>
        new(
            Id,
            Cluster,
            Vmid,
            Name,
            Type,
            Volume,
            BackupAt,
            Node,
            Storage,
            TemporaryVmid,
            StartedAt,
            FinishedAt,
            RestoreSeconds,
            BootSeconds,
            Result,
            Message,
            Cleanup,
            CleanupMessage
        );
}
