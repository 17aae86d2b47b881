using Microsoft.EntityFrameworkCore;
using Microsoft.EntityFrameworkCore.Metadata.Builders;

namespace Jarvis.Integrations.LanguageModels;

/// <summary>The reserved or settled cost of one request.</summary>
internal sealed class SpendEntity
{
    public long Id { get; set; }
    public required DateTimeOffset At { get; set; }

    /// <summary>The UTC date, as yyyy-MM-dd.</summary>
    public required string Day { get; set; }
    public required string Session { get; set; }
    public required string Provider { get; set; }
    public required string Model { get; set; }
    public required long Micros { get; set; }
    public long Input { get; set; }
    public long CacheRead { get; set; }
    public long CacheWrite { get; set; }
    public long Output { get; set; }
    public bool Settled { get; set; }

    internal sealed class Configuration : IEntityTypeConfiguration<SpendEntity>
    {
        public void Configure(EntityTypeBuilder<SpendEntity> builder)
        {
            builder.ToTable("spend", table => table.HasCheckConstraint("spend_not_negative", "micros >= 0"));
            builder.HasIndex(e => new { e.Day, e.Micros }, "spend_day");
            builder.Property(e => e.Input).HasDefaultValue(0L);
            builder.Property(e => e.CacheRead).HasDefaultValue(0L);
            builder.Property(e => e.CacheWrite).HasDefaultValue(0L);
            builder.Property(e => e.Output).HasDefaultValue(0L);
            builder.Property(e => e.Settled).HasDefaultValue(false);
        }
    }
}
