using Jarvis.Server.Platform.Persistence;
using Microsoft.EntityFrameworkCore;
using Microsoft.EntityFrameworkCore.Metadata.Builders;

namespace Jarvis.Server.Automation.Power.Sequences;

internal sealed class PowerSequenceEntity : IClusterOwned
{
    public required Guid Id { get; set; }
    public required string Cluster { get; set; }

    /// <summary>The <see cref="PowerSequence"/> as JSON.</summary>
    public required string Document { get; set; }

    internal sealed class Configuration : IEntityTypeConfiguration<PowerSequenceEntity>
    {
        public void Configure(EntityTypeBuilder<PowerSequenceEntity> builder)
        {
            builder.ToTable("power_sequences");
            builder.Property(e => e.Id).ValueGeneratedNever();
        }
    }
}
