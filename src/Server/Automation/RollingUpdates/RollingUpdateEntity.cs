using Jarvis.Server.Platform.Persistence;
using Microsoft.EntityFrameworkCore;
using Microsoft.EntityFrameworkCore.Metadata.Builders;

namespace Jarvis.Server.Automation.RollingUpdates;

internal sealed class RollingUpdateEntity : IClusterOwned
{
    public required Guid Id { get; set; }
    public required string Cluster { get; set; }
    public required DateTimeOffset StartedAt { get; set; }

    /// <summary>The <see cref="RollingUpdate"/> as JSON.</summary>
    public required string Document { get; set; }

    internal sealed class Configuration : IEntityTypeConfiguration<RollingUpdateEntity>
    {
        public void Configure(EntityTypeBuilder<RollingUpdateEntity> builder)
        {
            builder.ToTable("rolling_updates");
            builder.Property(e => e.Id).ValueGeneratedNever();
        }
    }
}
