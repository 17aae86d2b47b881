using Microsoft.EntityFrameworkCore;
using Microsoft.EntityFrameworkCore.Metadata.Builders;

namespace Jarvis.Integrations.LanguageModels;

/// <summary>The alias of a name or address.</summary>
internal sealed class PseudonymEntity
{
    public long Id { get; set; }
    public required string Name { get; set; }
    public required string Alias { get; set; }

    internal sealed class Configuration : IEntityTypeConfiguration<PseudonymEntity>
    {
        public void Configure(EntityTypeBuilder<PseudonymEntity> builder)
        {
            builder.ToTable("pseudonyms");
            builder.HasAlternateKey(e => e.Name);
            builder.HasAlternateKey(e => e.Alias);
            builder.Property(e => e.Name).UseCollation("NOCASE");
        }
    }
}
