using Microsoft.EntityFrameworkCore;
using Microsoft.EntityFrameworkCore.Metadata.Builders;

namespace Jarvis.Integrations.Clusters;

/// <summary>A cluster that was added in the dashboard.</summary>
internal sealed class ClusterEntity
{
    public required string Key { get; set; }
    public required string Name { get; set; }
    public string? Scenario { get; set; }
    public string? Address { get; set; }
    public string? Fingerprint { get; set; }

    /// <summary>One address per line.</summary>
    public required string LearnedEndpoints { get; set; }

    /// <summary>One fingerprint per line.</summary>
    public required string LearnedFingerprints { get; set; }

    /// <summary>The cluster's CA as PEM text.</summary>
    public string? LearnedCa { get; set; }

    /// <summary>The DNS names of the node's certificate, if it is publicly valid.</summary>
    public string? LearnedPublicNames { get; set; }
    public required DateTimeOffset AddedAt { get; set; }

    internal sealed class Configuration : IEntityTypeConfiguration<ClusterEntity>
    {
        public void Configure(EntityTypeBuilder<ClusterEntity> builder)
        {
            builder.ToTable("clusters");
            builder.HasKey(e => e.Key);
        }
    }
}
