using Microsoft.EntityFrameworkCore;
using Microsoft.EntityFrameworkCore.Metadata.Builders;

namespace Jarvis.Platform.Auth;

/// <summary>The token of a wall display. Only its hash is stored.</summary>
internal sealed class WallTokenEntity
{
    public required Guid Id { get; set; }
    public required string Name { get; set; }

    /// <summary>The account that created the link or took it over. Null if that is unknown.</summary>
    public string? Owner { get; set; }
    public required byte[] Hash { get; set; }
    public required DateTimeOffset CreatedAt { get; set; }
    public DateTimeOffset? LastUsedAt { get; set; }
    public DateTimeOffset? ExpiresAt { get; set; }

    internal sealed class Configuration : IEntityTypeConfiguration<WallTokenEntity>
    {
        public void Configure(EntityTypeBuilder<WallTokenEntity> builder)
        {
            builder.ToTable("wall_tokens");
            builder.HasAlternateKey(e => e.Hash);
            builder.Property(e => e.Id).ValueGeneratedNever();
            builder.Property(e => e.LastUsedAt).HasColumnName("used_at");
        }
    }
}
