using Microsoft.EntityFrameworkCore;
using Microsoft.EntityFrameworkCore.Metadata.Builders;

namespace Jarvis.Platform.Auth;

/// <summary>A user account.</summary>
internal sealed class AccountEntity
{
    public required Guid Id { get; set; }
    public required string Name { get; set; }
    public required AccountRole Role { get; set; }
    public required string PasswordHash { get; set; }
    public required DateTimeOffset CreatedAt { get; set; }
    public required DateTimeOffset PasswordChangedAt { get; set; }
    public DateTimeOffset? LastSeenAt { get; set; }
    public DateTimeOffset? WarnedAt { get; set; }

    /// <summary>The access scope as JSON, or null for unrestricted access.</summary>
    public string? Scope { get; set; }

    internal sealed class Configuration : IEntityTypeConfiguration<AccountEntity>
    {
        public void Configure(EntityTypeBuilder<AccountEntity> builder)
        {
            builder.ToTable("accounts");
            builder.HasKey(e => e.Name);
            builder.Property(e => e.Id).HasDefaultValue(Guid.Empty);
            builder.Property(e => e.Role).HasConversion<string>();
            builder.Property(e => e.PasswordChangedAt).HasColumnName("password_at");
            builder.Property(e => e.LastSeenAt).HasColumnName("seen_at");
        }
    }
}
