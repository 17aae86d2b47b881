using Microsoft.EntityFrameworkCore;
using Microsoft.EntityFrameworkCore.Metadata.Builders;

namespace Jarvis.Server.Notifications;

/// <summary>A scheduled reminder.</summary>
internal sealed class ReminderEntity
{
    public long Id { get; set; }
    public required DateTimeOffset At { get; set; }
    public required string Text { get; set; }
    public required string CreatedBy { get; set; }

    internal sealed class Configuration : IEntityTypeConfiguration<ReminderEntity>
    {
        public void Configure(EntityTypeBuilder<ReminderEntity> builder)
        {
            builder.ToTable("reminders");
            builder.Property(e => e.CreatedBy).HasColumnName("by");
        }
    }
}
