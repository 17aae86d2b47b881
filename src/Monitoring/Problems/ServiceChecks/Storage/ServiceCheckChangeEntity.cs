using Microsoft.EntityFrameworkCore;
using Microsoft.EntityFrameworkCore.Metadata.Builders;

namespace Jarvis.Monitoring.Problems;

/// <summary>A change of a check's status.</summary>
internal sealed class ServiceCheckChangeEntity
{
    public long Id { get; set; }
    public required string CheckId { get; set; }
    public DateTimeOffset At { get; set; }
    public ServiceCheckStatus Status { get; set; }
    public required string Message { get; set; }

    internal sealed class Configuration : IEntityTypeConfiguration<ServiceCheckChangeEntity>
    {
        public void Configure(EntityTypeBuilder<ServiceCheckChangeEntity> builder)
        {
            builder.ToTable("service_check_changes");
            builder.Property(e => e.Status).HasConversion<string>();
            builder.HasIndex(e => e.CheckId);
        }
    }
}
