using Microsoft.EntityFrameworkCore;
using Microsoft.EntityFrameworkCore.Metadata.Builders;

namespace Jarvis.Integrations.LanguageModels;

/// <summary>The spending caps that were set in the web UI, in microdollars.</summary>
internal sealed class SpendCapsEntity
{
    public int Id { get; set; } = 1;
    public long? Daily { get; set; }
    public long? Monthly { get; set; }

    internal sealed class Configuration : IEntityTypeConfiguration<SpendCapsEntity>
    {
        public void Configure(EntityTypeBuilder<SpendCapsEntity> builder)
        {
            builder.ToTable("spend_caps", table => table.HasCheckConstraint("spend_caps_single_row", "one = 1"));
            builder.Property(e => e.Id).HasColumnName("one").ValueGeneratedNever();
        }
    }
}
