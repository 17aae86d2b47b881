using Jarvis.Integrations.Clusters;
using Microsoft.EntityFrameworkCore;
using Microsoft.EntityFrameworkCore.Metadata.Builders;

namespace Jarvis.Maintenance.Backups;

/// <summary>A restore drill. It is stored before the restore is requested, so that a restart can always clean up.</summary>
internal sealed class RestoreDrillEntity
{
    /// <summary>Random. The temporary guest has it in its name and its notes, as proof of ownership.</summary>
    public required string Id { get; set; }
    public required string AuditId { get; set; }
    public required string Cluster { get; set; }
    public required int Vmid { get; set; }
    public required string Name { get; set; }
    public required GuestType Type { get; set; }
    public required string Volume { get; set; }
    public DateTimeOffset? BackupAt { get; set; }
    public required string Node { get; set; }
    public required string Storage { get; set; }
    public required int TemporaryVmid { get; set; }
    public required DateTimeOffset StartedAt { get; set; }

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

    internal sealed class Configuration : IEntityTypeConfiguration<RestoreDrillEntity>
    {
        public void Configure(EntityTypeBuilder<RestoreDrillEntity> builder)
        {
            builder.ToTable("restore_drills");
            builder.HasIndex(e => new { e.Cluster, e.Vmid });
            builder.Property(e => e.Type).HasConversion<string>();
            builder.Property(e => e.Result).HasConversion<string>();
            builder.Property(e => e.Cleanup).HasConversion<string>();
        }
    }
}
