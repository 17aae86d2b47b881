using Microsoft.EntityFrameworkCore;
using Microsoft.EntityFrameworkCore.Metadata.Builders;

namespace Jarvis.Monitoring.Problems;

/// <summary>A guest or node that is expected to be running. One without a row is intentionally off.</summary>
internal sealed class LastKnownStateEntity
{
    public required string Cluster { get; set; }

    /// <summary><c>guest/VMID</c> or <c>node/NAME</c>.</summary>
    public required string Target { get; set; }
    public required string Node { get; set; }

    /// <summary>When the guest started. Null for a node.</summary>
    public DateTimeOffset? StartedAt { get; set; }

    internal sealed class Configuration : IEntityTypeConfiguration<LastKnownStateEntity>
    {
        public void Configure(EntityTypeBuilder<LastKnownStateEntity> builder)
        {
            builder.ToTable("last_known_states");
            builder.HasKey(e => new { e.Cluster, e.Target });
        }
    }
}
