using Microsoft.EntityFrameworkCore;
using Microsoft.EntityFrameworkCore.Metadata.Builders;

namespace Jarvis.Platform.Auth;

/// <summary>An API key. Only the hash of its secret is stored.</summary>
internal sealed class ApiKeyEntity
{
    public required Guid Id { get; set; }
    public required string Name { get; set; }
    public required string Owner { get; set; }
    public required byte[] Hash { get; set; }
    public required string Rights { get; set; }
    public required DateTimeOffset CreatedAt { get; set; }
    public DateTimeOffset? LastUsedAt { get; set; }
    public DateTimeOffset? ExpiresAt { get; set; }

    internal sealed class Configuration : IEntityTypeConfiguration<ApiKeyEntity>
    {
        public void Configure(EntityTypeBuilder<ApiKeyEntity> builder)
        {
            builder.ToTable("api_keys");
            builder.HasAlternateKey(e => e.Name);
            builder.HasAlternateKey(e => e.Hash);
            builder.HasOne<AccountEntity>().WithMany().HasForeignKey(e => e.Owner);
            builder.HasIndex(e => e.Owner, "api_keys_by_owner");
            builder.Property(e => e.Id).ValueGeneratedNever();
            builder.Property(e => e.LastUsedAt).HasColumnName("used_at");
        }
    }
}
