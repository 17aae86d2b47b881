using Microsoft.EntityFrameworkCore;
using Microsoft.EntityFrameworkCore.Metadata.Builders;

namespace Jarvis.Server.Messaging;

/// <summary>The settings of the two-way chat. The table has at most one row. Without it, the chat is off.</summary>
internal sealed class MessengerSettingsEntity
{
    public const int SingleRowId = 1;

    public int Id { get; set; } = SingleRowId;
    public bool Enabled { get; set; }

    /// <summary>The notification channel that holds the bot's credentials.</summary>
    public long? ChannelId { get; set; }

    /// <summary>The bot and server that the channel had when the chat was turned on.</summary>
    public string BotKey { get; set; } = "";
    public string BotName { get; set; } = "";
    public bool AllowRedApprovals { get; set; }

    internal sealed class Configuration : IEntityTypeConfiguration<MessengerSettingsEntity>
    {
        public void Configure(EntityTypeBuilder<MessengerSettingsEntity> builder)
        {
            builder.ToTable("messenger_settings");
            builder.Property(e => e.Id).ValueGeneratedNever();
        }
    }
}
