using Microsoft.EntityFrameworkCore;
using Microsoft.EntityFrameworkCore.Metadata.Builders;

namespace Jarvis.Monitoring.Problems;

internal sealed class ServiceCheckEntity
{
    public required string Id { get; set; }
    public required string Cluster { get; set; }
    public int Vmid { get; set; }

    /// <summary><see cref="ServiceCheckSettings"/> as JSON.</summary>
    public required string Settings { get; set; }

    internal sealed class Configuration : IEntityTypeConfiguration<ServiceCheckEntity>
    {
        public void Configure(EntityTypeBuilder<ServiceCheckEntity> builder) => builder.ToTable("service_checks");
    }
}
