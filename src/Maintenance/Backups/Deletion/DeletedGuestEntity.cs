using Jarvis.Integrations.Clusters;
using Jarvis.Platform.Core;
using Jarvis.Safety;
using Microsoft.EntityFrameworkCore;
using Microsoft.EntityFrameworkCore.Metadata.Builders;

namespace Jarvis.Maintenance.Backups;

/// <summary>A deleted guest. It is stored before the deletion is requested, so that a restart cannot lose it.</summary>
internal sealed class DeletedGuestEntity : IClusterOwned
{
    /// <summary>The audit ID of the run.</summary>
    public required string Id { get; set; }
    public required string Cluster { get; set; }
    public required int Vmid { get; set; }
    public required string Name { get; set; }
    public required GuestType Type { get; set; }
    public required string Node { get; set; }
    public string? Pool { get; set; }

    /// <summary>Separated by semicolons.</summary>
    public required string Tags { get; set; }

    /// <summary>Tells the guest from a later one with its VMID.</summary>
    public required string Identity { get; set; }
    public required DateTimeOffset DeletedAt { get; set; }
    public required string DeletedBy { get; set; }

    /// <summary>Set until the guest is known to be gone and Jarvis's own data about it is deleted.</summary>
    public bool IsPending { get; set; }

    /// <summary>The final backup. Null if none was taken, or once a user has deleted it.</summary>
    public string? Volume { get; set; }

    /// <summary>Stays set when the final backup is deleted, which tells that case from a deletion without one.</summary>
    public long? BackupBytes { get; set; }

    /// <summary>The disks that were deleted without being in the final backup, separated by semicolons.</summary>
    public string? LostDisks { get; set; }

    /// <summary>The VMID of the latest attempt to restore the guest.</summary>
    public int? RestoredVmid { get; set; }
    public DateTimeOffset? RestoredAt { get; set; }

    /// <summary>
    /// Whether the final backup has not ended. <see cref="LostDisks"/> then names the <see cref="ExcludedDisks"/>, and
    /// the deletion has not been requested.
    /// </summary>
    public bool IsBeingBackedUp() => IsPending && Volume is null && LostDisks is not null;

    public string GetDisplayName() => ResourceRef.FormatGuest(Name, Vmid);

    /// <summary>Whether the caller's scope would contain the guest if it still existed.</summary>
    public bool IsVisible() =>
        AmbientScope.Current is not { } scope || scope.IncludesGuest(Cluster, Node, Pool, Tags.Split(';'));

    public DeletedGuest ToContract() =>
        new(
            Id,
            Cluster,
            Vmid,
            Name,
            Type,
            Node,
            DeletedAt,
            DeletedBy,
            Volume,
            BackupBytes,
            RestoredAt is null ? null : RestoredVmid
        )
        {
            LostDisks = LostDisks?.Split(';', StringSplitOptions.RemoveEmptyEntries) ?? [],
        };

    internal sealed class Configuration : IEntityTypeConfiguration<DeletedGuestEntity>
    {
        public void Configure(EntityTypeBuilder<DeletedGuestEntity> builder)
        {
            builder.ToTable("deleted_guests");
            builder.Property(e => e.Type).HasConversion<string>();
        }
    }
}
