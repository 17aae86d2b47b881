using Microsoft.EntityFrameworkCore;
using Microsoft.EntityFrameworkCore.Metadata.Builders;

namespace Jarvis.Server.Setup;

/// <summary>Exists once the setup wizard was finished or skipped.</summary>
internal sealed class SetupEntity
{
    public int Id { get; set; } = 1;
    public required DateTimeOffset FinishedAt { get; set; }
    public required string FinishedBy { get; set; }

    internal sealed class Configuration : IEntityTypeConfiguration<SetupEntity>
    {
        public void Configure(EntityTypeBuilder<SetupEntity> builder)
        {
            builder.ToTable("setup", table => table.HasCheckConstraint("setup_single_row", "one = 1"));
            builder.Property(e => e.Id).HasColumnName("one").ValueGeneratedNever();
            builder.Property(e => e.FinishedBy).HasColumnName("by");
        }
    }
}
