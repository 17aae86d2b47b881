using Jarvis.Platform.Core;
using Microsoft.EntityFrameworkCore;
using Microsoft.EntityFrameworkCore.Metadata.Builders;

namespace Jarvis.Assistant.Chat;

/// <summary>A memory. Triggers maintain the full-text index and the change counter.</summary>
internal sealed class MemoryEntity : IUserOwned
{
    public long Id { get; set; }
    public required string UserName { get; set; }
    public required MemoryTier Tier { get; set; }
    public required string Text { get; set; }
    public required string Source { get; set; }
    public required double Confidence { get; set; }
    public required bool Tainted { get; set; }
    public required bool Proposed { get; set; }
    public string? ReplacementKey { get; set; }
    public required DateTimeOffset At { get; set; }
    public DateTimeOffset? ExpiresAt { get; set; }
    public DateTimeOffset? DeletedAt { get; set; }

    /// <summary>32-bit floats.</summary>
    public byte[]? Embedding { get; set; }

    internal sealed class Configuration : IEntityTypeConfiguration<MemoryEntity>
    {
        public void Configure(EntityTypeBuilder<MemoryEntity> builder)
        {
            builder.ToTable("memories", table =>
            {
                // A migration that rebuilds this table must create the triggers again.
                table.HasTrigger("memories_added");
                table.HasTrigger("memories_changed");
                table.HasTrigger("memories_gone");
                table.HasTrigger("memories_count_added");
                table.HasTrigger("memories_count_changed");
                table.HasTrigger("memories_count_gone");
            });
            builder.HasIndex(
                e => new
                {
                    e.UserName,
                    e.Tier,
                    e.Id,
                },
                "memories_of"
            );
            builder.HasIndex(e => e.Id, "memories_unmeasured").HasFilter("vector IS NULL");
            builder.Property(e => e.UserName).HasColumnName("person");
            builder.Property(e => e.ReplacementKey).HasColumnName("about");
            builder.Property(e => e.DeletedAt).HasColumnName("forgotten_at");
            builder.Property(e => e.Embedding).HasColumnName("vector");
        }
    }
}
