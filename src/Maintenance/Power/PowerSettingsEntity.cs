using Jarvis.Server.Platform.Persistence;
using Microsoft.EntityFrameworkCore;
using Microsoft.EntityFrameworkCore.Metadata.Builders;

namespace Jarvis.Server.Automation.Power;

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
