using Jarvis.Platform.Core;
using Microsoft.EntityFrameworkCore;
using Microsoft.EntityFrameworkCore.Metadata.Builders;

namespace Jarvis.Maintenance.GuestChanges;

internal sealed class GuestChangeEntity : IClusterOwned
{
    public required Guid Id { get; set; }
    public required string Cluster { get; set; }
    public required int Vmid { get; set; }
    public required string AuditId { get; set; }
    public required DateTimeOffset StartedAt { get; set; }

    /// <summary>The <see cref="GuestChange"/> as JSON.</summary>
    public required string Document { get; set; }

    /// <summary>The diffs and scripts as JSON.</summary>
    public required string Blocks { get; set; }
    public required string Output { get; set; }

    /// <summary>The encrypted <see cref="GuestChangeUndo"/>. Null for an undo.</summary>
    public required string? Undo { get; set; }

    /// <summary>The encrypted passwords, until they are viewed or expire.</summary>
    public required string? Passwords { get; set; }

    internal sealed class Configuration : IEntityTypeConfiguration<GuestChangeEntity>
    {
        public void Configure(EntityTypeBuilder<GuestChangeEntity> builder)
        {
            builder.ToTable("guest_changes");
            builder.Property(e => e.Id).ValueGeneratedNever();
            builder.HasIndex(e => new { e.Cluster, e.Vmid });
        }
    }
}
