using Microsoft.EntityFrameworkCore;
using Microsoft.EntityFrameworkCore.Metadata.Builders;

namespace Jarvis.Platform.Auth;

/// <summary>The OpenID Connect provider. The table has at most one row.</summary>
internal sealed class OidcProviderEntity
{
    public required Guid Revision { get; set; }

    /// <summary><see cref="OidcSettings"/> as JSON.</summary>
    public required string Settings { get; set; }
    public string? ProtectedSecret { get; set; }

    internal sealed class Configuration : IEntityTypeConfiguration<OidcProviderEntity>
    {
        public void Configure(EntityTypeBuilder<OidcProviderEntity> builder)
        {
            builder.ToTable("oidc_provider");
            builder.HasKey(e => e.Revision);
            builder.Property(e => e.Revision).ValueGeneratedNever();
        }
    }
}
