using Jarvis.Platform.Core;
using Microsoft.EntityFrameworkCore;

namespace Jarvis.Server.Messaging;

/// <summary>Stores the settings and the IDs of handled updates.</summary>
internal sealed class MessengerStore(AppDb db, TimeProvider time)
{
    /// <summary>Longer than a service keeps an unconfirmed update, which is one day for Telegram.</summary>
    private static readonly TimeSpan UpdateRetention = TimeSpan.FromDays(2);

    public Task<MessengerSettingsEntity> GetSettingsAsync(CancellationToken cancellationToken) =>
        db.ReadAsync(
            context => context.Find<MessengerSettingsEntity>(MessengerSettingsEntity.SingleRowId) ?? new(),
            cancellationToken
        );

    /// <summary>Turning the chat off invalidates all buttons. Another bot also ends all links.</summary>
    public Task SaveSettingsAsync(MessengerSettingsEntity settings, CancellationToken cancellationToken) =>
        db.WriteAsync(
            context =>
            {
                var isOtherBot = context.Find<MessengerSettingsEntity>(settings.Id)?.BotKey != settings.BotKey;
                if (isOtherBot)
                {
                    context.Set<MessengerLinkEntity>().ExecuteDelete();
                    context.Set<HandledUpdateEntity>().ExecuteDelete();
                }

                if (isOtherBot || !settings.Enabled)
                {
                    context.Set<PromptEntity>().ExecuteDelete();
                }

                context.Upsert(settings);
            },
            cancellationToken
        );

    /// <summary>Records an update before it is handled. Returns false if it was received before.</summary>
    public Task<bool> TryClaimAsync(string updateId, CancellationToken cancellationToken) =>
        db.WriteAsync(
            context =>
            {
                var now = time.GetUtcNow();
                var cutoff = now - UpdateRetention;
                context.Set<HandledUpdateEntity>().Where(e => e.ReceivedAt < cutoff).ExecuteDelete();
                if (context.Find<HandledUpdateEntity>(updateId) is not null)
                {
                    return false;
                }

                context.Insert(new HandledUpdateEntity { Id = updateId, ReceivedAt = now });
                return true;
            },
            cancellationToken
        );
}
