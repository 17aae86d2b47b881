using Microsoft.EntityFrameworkCore;
using Microsoft.EntityFrameworkCore.Metadata.Builders;

namespace Jarvis.Platform.Auth;

/// <summary>Links an account to a user at a provider.</summary>
internal sealed class OidcLinkEntity
{
    public required string UserName { get; set; }
    public required string Issuer { get; set; }
    public required string Subject { get; set; }

    /// <summary>The groups at the last sign-in, as a JSON array. Changed mappings are applied to them.</summary>
    public required string Groups { get; set; }

    internal sealed class Configuration : IEntityTypeConfiguration<OidcLinkEntity>
    {
        public void Configure(EntityTypeBuilder<OidcLinkEntity> builder)
        {
            builder.ToTable("oidc_links");
            builder.HasKey(e => e.UserName);
            builder.HasIndex(e => new { e.Issuer, e.Subject }, "oidc_links_by_subject").IsUnique();
            builder.HasOne<AccountEntity>().WithMany().HasForeignKey(e => e.UserName).OnDelete(DeleteBehavior.Cascade);
        }
    }
}
