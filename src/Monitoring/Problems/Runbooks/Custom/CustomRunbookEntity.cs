using Microsoft.EntityFrameworkCore;
using Microsoft.EntityFrameworkCore.Metadata.Builders;

namespace Jarvis.Monitoring.Problems;

/// <summary>A custom runbook as it was written, including its comments.</summary>
internal sealed class CustomRunbookEntity
{
    public required string Name { get; set; }
    public required string Yaml { get; set; }
    public required string UpdatedBy { get; set; }
    public required DateTimeOffset UpdatedAt { get; set; }

    internal sealed class Configuration : IEntityTypeConfiguration<CustomRunbookEntity>
    {
        public void Configure(EntityTypeBuilder<CustomRunbookEntity> builder)
        {
            builder.ToTable("custom_runbooks");
            builder.HasKey(e => e.Name);
        }
    }
}
