using Microsoft.EntityFrameworkCore;
using Microsoft.EntityFrameworkCore.Metadata.Builders;

namespace Jarvis.Integrations.Cameras;

/// <summary>An image that a tool call captured.</summary>
internal sealed class CameraImageEntity
{
    public required string Id { get; set; }
    public required DateTimeOffset At { get; set; }
    public required byte[] Jpeg { get; set; }

    internal sealed class Configuration : IEntityTypeConfiguration<CameraImageEntity>
    {
        public void Configure(EntityTypeBuilder<CameraImageEntity> builder)
        {
            builder.ToTable("camera_pictures");
        }
    }
}
