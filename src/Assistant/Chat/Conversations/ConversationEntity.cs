using Jarvis.Platform.Core;
using Microsoft.EntityFrameworkCore;
using Microsoft.EntityFrameworkCore.Metadata.Builders;

namespace Jarvis.Assistant.Chat;

/// <summary>A conversation with the assistant.</summary>
internal sealed class ConversationEntity : IUserOwned
{
    public required string Id { get; set; }
    public required string UserName { get; set; }
    public required string Title { get; set; }
    public required DateTimeOffset StartedAt { get; set; }
    public required DateTimeOffset UsedAt { get; set; }
    public string? Summary { get; set; }

    /// <summary>The last line that the summary covers.</summary>
    public int SummaryLine { get; set; }

    /// <summary>Whether the conversation contains untrusted text.</summary>
    public bool Tainted { get; set; }

    /// <summary>The last line that memory extraction has processed.</summary>
    public int ProcessedLine { get; set; }

    internal sealed class Configuration : IEntityTypeConfiguration<ConversationEntity>
    {
        public void Configure(EntityTypeBuilder<ConversationEntity> builder)
        {
            builder.ToTable("chats");
            builder.HasIndex(e => new { e.UserName, e.UsedAt }, "chats_of");
            builder.Property(e => e.UserName).HasColumnName("person");
            builder.Property(e => e.SummaryLine).HasDefaultValue(0);
            builder.Property(e => e.Tainted).HasDefaultValue(false);
            builder.Property(e => e.ProcessedLine).HasColumnName("noted").HasDefaultValue(0);
        }
    }
}
