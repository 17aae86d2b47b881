using Jarvis.Server.Platform.Persistence;
using Microsoft.EntityFrameworkCore;
using Microsoft.EntityFrameworkCore.Metadata.Builders;

namespace Jarvis.Server.Automation.GuestUpdates;

internal sealed class GuestUpdateEntity : IClusterOwned
{
    public required Guid Id { get; set; }
    public required string AuditId { get; set; }
    public required string Cluster { get; set; }
    public required DateTimeOffset StartedAt { get; set; }

    /// <summary>The <see cref="GuestUpdate"/> as JSON.</summary>
    public required string Document { get; set; }

    internal sealed class Configuration : IEntityTypeConfiguration<GuestUpdateEntity>
    {
        public void Configure(EntityTypeBuilder<GuestUpdateEntity> builder)
        {
            builder.ToTable("guest_updates");
            builder.Property(e => e.Id).ValueGeneratedNever();
        }
    }
}
