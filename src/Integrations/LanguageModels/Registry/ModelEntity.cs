using Microsoft.EntityFrameworkCore;
using Microsoft.EntityFrameworkCore.Metadata.Builders;

namespace Jarvis.Integrations.LanguageModels;

/// <summary>A model that was added in Settings.</summary>
internal sealed class ModelEntity
{
    public required string Name { get; set; }
    public required ModelKind Kind { get; set; }
    public string? Provider { get; set; }
    public string? Address { get; set; }
    public string? WorkspaceId { get; set; }
    public required string Model { get; set; }
    public required int ContextTokens { get; set; }
    public required int MaxOutputTokens { get; set; }
    public required bool CallsTools { get; set; }
    public decimal? InputPerMillion { get; set; }
    public decimal? OutputPerMillion { get; set; }
    public decimal? CacheReadPerMillion { get; set; }
    public required bool HasKey { get; set; }
    public required bool HideNames { get; set; }

    /// <summary>Set if an administrator chose real names. With neither flag, the address decides.</summary>
    public required bool ShowNames { get; set; }
    public required bool AllowBackground { get; set; }
    public required DateTimeOffset AddedAt { get; set; }
    public required ThinkingMode Thinking { get; set; }
    public int? DailyTokens { get; set; }

    internal sealed class Configuration : IEntityTypeConfiguration<ModelEntity>
    {
        public void Configure(EntityTypeBuilder<ModelEntity> builder)
        {
            builder.ToTable("models");
            builder.HasKey(e => e.Name);
            builder.Property(e => e.Name).UseCollation("NOCASE");
            builder.Property(e => e.Kind).HasConversion<string>();
            builder.Property(e => e.MaxOutputTokens).HasColumnName("output_tokens");
            builder.Property(e => e.InputPerMillion).HasColumnName("input_price").HasConversion<string>();
            builder.Property(e => e.OutputPerMillion).HasColumnName("output_price").HasConversion<string>();
            builder.Property(e => e.CacheReadPerMillion).HasColumnName("cache_read_price").HasConversion<string>();
            builder.Property(e => e.AllowBackground).HasDefaultValue(false);
            builder.Property(e => e.ShowNames).HasDefaultValue(false);
            builder.Property(e => e.Thinking).HasConversion<string>().HasDefaultValue(ThinkingMode.Auto);
        }
    }
}
