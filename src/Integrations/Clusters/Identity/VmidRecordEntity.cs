using Jarvis.Platform.Core;
using Microsoft.EntityFrameworkCore;
using Microsoft.EntityFrameworkCore.Metadata.Builders;

namespace Jarvis.Integrations.Clusters;

internal sealed class VmidRecordEntity : IClusterOwned
{
    public required string Cluster { get; set; }
    public required int Vmid { get; set; }

    /// <summary>The <see cref="VmidRecord"/> as JSON.</summary>
    public required string Document { get; set; }

    internal sealed class Configuration : IEntityTypeConfiguration<VmidRecordEntity>
    {
        public void Configure(EntityTypeBuilder<VmidRecordEntity> builder) =>
            builder.ToTable("vmid_records").HasKey(e => new { e.Cluster, e.Vmid });
    }
}
