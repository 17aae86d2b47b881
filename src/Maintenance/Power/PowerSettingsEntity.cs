using Jarvis.Platform.Core;
using Microsoft.EntityFrameworkCore;
using Microsoft.EntityFrameworkCore.Metadata.Builders;

namespace Jarvis.Maintenance.Power;

internal sealed class PowerSettingsEntity : IClusterOwned
{
    public required string Cluster { get; set; }

    /// <summary>The <see cref="PowerSettings"/> as JSON.</summary>
    public required string Document { get; set; }

    internal sealed class Configuration : IEntityTypeConfiguration<PowerSettingsEntity>
    {
        public void Configure(EntityTypeBuilder<PowerSettingsEntity> builder)
        {
            builder.ToTable("power_settings");
            builder.HasKey(e => e.Cluster);
        }
    }
}
