namespace Jarvis.Operations.Guests;

/// <summary>A snapshot that Jarvis created and may delete again, or the backup that took the place of one.</summary>
internal sealed class ManagedSnapshot
{
    public long Id { get; set; }
    public required string Cluster { get; set; }
    public required int Vmid { get; set; }

    /// <summary>The name of the snapshot, or the volume ID of the backup.</summary>
    public required string Name { get; set; }

    /// <summary>Proxmox's creation time in epoch seconds, which tells the snapshot from another with its name. Zero for a backup.</summary>
    public required long SnapTime { get; set; }

    /// <summary>The schedule that created the snapshot, or null for a restore point.</summary>
    public string? ScheduleId { get; set; }
    public required DateTimeOffset CreatedAt { get; set; }
    public ChangeOutcome Outcome { get; set; }

    /// <summary>When <see cref="RestorePointRule"/> lets Jarvis delete the restore point. Null if it must be kept.</summary>
    public DateTimeOffset? ExpiresAt { get; set; }

    /// <summary>Every volume ID has a colon, and no snapshot name does.</summary>
    public bool IsBackup => Name.Contains(':', StringComparison.Ordinal);

    public bool HasExpired(DateTimeOffset now) => ExpiresAt <= now;

    public string Describe() => $"{(IsBackup ? "backup" : "snapshot")} {Name}";
}
