using Microsoft.EntityFrameworkCore;
using Microsoft.EntityFrameworkCore.Metadata.Builders;

namespace Jarvis.Maintenance.Backups;

/// <summary>A version of a node's configuration.</summary>
internal sealed class HostConfigEntity
{
    public long Id { get; set; }
    public required string Cluster { get; set; }
    public required string Node { get; set; }
    public required DateTimeOffset CreatedAt { get; set; }
    public required DateTimeOffset CheckedAt { get; set; }
    public required string? CreatedBy { get; set; }
    public required int FileCount { get; set; }
    public required long SizeBytes { get; set; }

    /// <summary>The files that were left out, one path per line.</summary>
    public required string ExcludedPaths { get; set; }

    /// <summary>The encrypted archive.</summary>
    public required string Payload { get; set; }

    internal sealed class Configuration : IEntityTypeConfiguration<HostConfigEntity>
    {
        public void Configure(EntityTypeBuilder<HostConfigEntity> builder)
        {
            builder.ToTable("host_config_versions");
            builder.HasKey(e => e.Id);
            builder.HasIndex(e => new { e.Cluster, e.Node });
        }
    }
}
