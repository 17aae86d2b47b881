using Microsoft.EntityFrameworkCore;
using Microsoft.EntityFrameworkCore.Metadata.Builders;

namespace Jarvis.Monitoring.Problems;

/// <summary>The results of a check in one hour.</summary>
internal sealed class ServiceCheckHourEntity
{
    public required string CheckId { get; set; }

    /// <summary>Hours since the Unix epoch.</summary>
    public long Hour { get; set; }
    public int Passed { get; set; }
    public int Failed { get; set; }
    public int Unknown { get; set; }

    /// <summary>The total duration of the runs that passed.</summary>
    public double TotalMs { get; set; }

    internal sealed class Configuration : IEntityTypeConfiguration<ServiceCheckHourEntity>
    {
        public void Configure(EntityTypeBuilder<ServiceCheckHourEntity> builder) =>
            builder.ToTable("service_check_hours").HasKey(e => new { e.CheckId, e.Hour });
    }
}
