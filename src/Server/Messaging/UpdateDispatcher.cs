using Jarvis.Safety;

namespace Jarvis.Server.Messaging;

/// <summary>Identifies the sender of an update, and lets only a new, original update of a linked user act.</summary>
internal sealed class UpdateDispatcher(
    MessengerConnection connection,
    HandledUpdateStore store,
    MessengerLinkStore links,
    LinkService linkService,
    MessageHandler messages,
    PressHandler presses,
    TimeProvider time
)
{
    [Limit("Age beyond which a Telegram message is ignored")]
    private const int MaxAgeMinutes = 2;

    public async Task DispatchAsync(MessengerUpdate update, CancellationToken cancellationToken)
    {
        // The settings and the channel can change during a long poll.
        if ((await connection.FindBotAsync(cancellationToken)).Value is not { } bot)
        {
            return;
        }

        var user = await links.FindByChatAsync(update.ChatId, cancellationToken);
        if (user is null)
        {
            // A stranger gets no reply, and causes no write.
            if (
                update is IncomingMessage first
                && GetRefusal(first) is null
                && await linkService.RedeemAsync(first, bot, cancellationToken) is { } name
            )
            {
                await store.TryClaimAsync(update.Id, cancellationToken);
                await bot.SendAsync(
                    update.ChatId,
                    $"Linked to the Jarvis account {name}.\n\n{MessageHandler.Help}",
                    cancellationToken
                );
            }

            return;
        }

        // Recorded first: a crash can lose an update, but never repeat it.
        if (!await store.TryClaimAsync(update.Id, cancellationToken))
        {
            return;
        }

        using var scope = AmbientScope.Enter(user.Scope);
        switch (update)
        {
            case IncomingMessage { IsEdited: true, Text: null }:
                // A live location is edited every few seconds.
                break;
            case ButtonPress or IncomingMessage when user.IsSuspended:
                await bot.SendAsync(
                    update.ChatId,
                    user.IsSignInOverdue
                        ? "You have not signed in for a long time. Sign in to the dashboard to use this chat again."
                        : "Your role requires a second factor. Sign in to the dashboard and add one to use this chat again.",
                    cancellationToken
                );
                break;
            case ButtonPress press:
                await presses.HandleAsync(bot, user, press, cancellationToken);
                break;
            case IncomingMessage message when GetRefusal(message) is { } refusal:
                await bot.SendAsync(update.ChatId, refusal, cancellationToken);
                break;
            case IncomingMessage { Text: { } text }:
                await messages.HandleAsync(bot, user, text, cancellationToken);
                break;
        }
    }

    private string? GetRefusal(IncomingMessage message)
    {
        if (message.IsEdited)
        {
            return "Jarvis ignores edited messages. Send a new message.";
        }

        if (message.IsForwarded)
        {
            return "Jarvis ignores forwarded messages. Type your request.";
        }

        if (message.Text is null)
        {
            return "Jarvis reads only text messages.";
        }

        // The service queues messages while Jarvis is down, so yesterday's "stop plex" can arrive now.
        return time.GetUtcNow() - message.SentAt > TimeSpan.FromMinutes(MaxAgeMinutes)
            ? $"Jarvis ignored a message that was more than {MaxAgeMinutes} minutes old when it arrived. Send it again if it still applies."
            : null;
    }
}
