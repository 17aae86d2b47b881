using Microsoft.EntityFrameworkCore;
using Microsoft.EntityFrameworkCore.Metadata.Builders;

namespace Jarvis.Integrations.Cameras;

/// <summary>One section of the camera settings.</summary>
internal sealed class CameraSettingsEntity
{
    public required string Section { get; set; }
    public required string Json { get; set; }

    internal sealed class Configuration : IEntityTypeConfiguration<CameraSettingsEntity>
    {
        public void Configure(EntityTypeBuilder<CameraSettingsEntity> builder)
        {
            builder.ToTable("camera_settings");
            builder.HasKey(e => e.Section);
            builder.Property(e => e.Section).HasColumnName("part");
            builder.Property(e => e.Json).HasColumnName("settings");
        }
    }
}
