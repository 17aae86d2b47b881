using Microsoft.EntityFrameworkCore;
using Microsoft.EntityFrameworkCore.Metadata.Builders;

namespace Jarvis.Assistant.Chat;

/// <summary>A message in a conversation.</summary>
internal sealed class ChatLineEntity
{
    public required string ConversationId { get; set; }
    public int Number { get; set; }
    public required string Role { get; set; }
    public required string Text { get; set; }
    public DateTimeOffset At { get; set; }
    public string? Provider { get; set; }
    public string? ToolsJson { get; set; }
    public required string MessagesJson { get; set; }
    public string? DetailsJson { get; set; }

    internal sealed class Configuration : IEntityTypeConfiguration<ChatLineEntity>
    {
        public void Configure(EntityTypeBuilder<ChatLineEntity> builder)
        {
            builder.ToTable("chat_lines");
            builder.HasKey(e => new { e.ConversationId, e.Number });
            builder.HasOne<ConversationEntity>().WithMany().HasForeignKey(e => e.ConversationId);
            builder.Property(e => e.ConversationId).HasColumnName("chat");
            builder.Property(e => e.ToolsJson).HasColumnName("tools");
            builder.Property(e => e.MessagesJson).HasColumnName("messages");
            builder.Property(e => e.DetailsJson).HasColumnName("details");
        }
    }
}
