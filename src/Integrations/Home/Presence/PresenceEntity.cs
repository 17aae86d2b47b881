using Microsoft.EntityFrameworkCore;
using Microsoft.EntityFrameworkCore.Metadata.Builders;

namespace Jarvis.Integrations.Home;

/// <summary>A resident's presence from a point in time.</summary>
internal sealed class PresenceEntity
{
    public long Id { get; set; }
    public required string Person { get; set; }
    public required bool IsHome { get; set; }
    public required bool IsTransition { get; set; }
    public required DateTimeOffset At { get; set; }

    internal sealed class Configuration : IEntityTypeConfiguration<PresenceEntity>
    {
        public void Configure(EntityTypeBuilder<PresenceEntity> builder)
        {
            builder.ToTable("home_presence");
            builder.HasIndex(e => new { e.Person, e.At }, "home_presence_of");
            builder.Property(e => e.IsHome).HasColumnName("home");
            builder.Property(e => e.IsTransition).HasColumnName("moved");
        }
    }
}
