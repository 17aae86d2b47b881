using System.Collections.Concurrent;
using System.Security.Cryptography;
using System.Text;
using Jarvis.Platform.Auth;
using Jarvis.Platform.Core;
using Jarvis.Platform.Events;
using Jarvis.Safety;
using PlainText = Jarvis.Safety.PlainText;

namespace Jarvis.Server.Messaging;

/// <summary>Links accounts with one-time codes, which are kept only in memory, and unlinks them.</summary>
internal sealed class LinkService(
    MessengerLinkStore links,
    Documents<MessengerSettings> store,
    MessengerConnection connection,
    OutputSignal outputSignal,
    EventLog events,
    TimeProvider time
) : IFactorResetHandler
{
    // 100 bits, so guesses need no limit. The alphabet has no characters that look alike.
    private const string Alphabet = "23456789ABCDEFGHJKLMNPQRSTUVWXYZ";
    private const int CodeLength = 20;
    private const int MaxNameLength = 64;

    [Limit("Lifetime of the code that links a Telegram account")]
    private static readonly TimeSpan CodeLifetime = TimeSpan.FromMinutes(10);

    /// <summary>The latest code of each user.</summary>
    private readonly ConcurrentDictionary<string, PendingCode> _codes = new(StringComparer.Ordinal);

    public async Task<IReadOnlyList<MessengerLinkView>> ListAsync(CancellationToken cancellationToken)
    {
        var notified = (await connection.FindBotAsync(cancellationToken)).Value is { } bot
            ? await connection.ListNotifiedChatsAsync(bot, cancellationToken)
            : [];
        return
        [
            .. from user in await links.ListAsync(cancellationToken)
            select new MessengerLinkView(
                user.Name,
                user.ChatId,
                user.Link.ChatName,
                user.Link.LinkedAt,
                notified.Contains(user.ChatId),
                user.IsSuspended
            ),
        ];
    }

    public async Task<MessengerAccountView> GetAsync(string userName, CancellationToken cancellationToken)
    {
        var settings = await store.GetAsync(cancellationToken);
        var link = (await ListAsync(cancellationToken)).FirstOrDefault(link => link.User == userName);
        return new(settings.Enabled ? settings.BotName : null, link);
    }

    public async Task<Result<MessengerLinkCode, ApiError>> CreateCodeAsync(
        CurrentUser user,
        CancellationToken cancellationToken
    )
    {
        if ((await connection.FindBotAsync(cancellationToken)).Value is not { } bot)
        {
            return ApiError.Conflict(
                "MESSENGER_OFF",
                "Cannot link the account: the Telegram chat is off or has no bot. Ask an administrator to check Settings → Telegram."
            );
        }

        var pending = new PendingCode(
            RandomNumberGenerator.GetString(Alphabet, CodeLength),
            user.AccountId,
            await links.GetLinkTimeAsync(user.Name, cancellationToken),
            time.GetTimestamp()
        );
        _codes[user.Name] = pending;
        var botName = (await store.GetAsync(cancellationToken)).BotName;
        return new MessengerLinkCode(
            pending.Code,
            bot.Messenger.CreateStartLink(botName, pending.Code),
            time.GetUtcNow() + CodeLifetime
        );
    }

    /// <summary>Links the chat if the message is a valid code, with or without <c>/start</c>. Returns the account's name.</summary>
    public async Task<string?> RedeemAsync(
        IncomingMessage message,
        MessengerBot bot,
        CancellationToken cancellationToken
    )
    {
        if (TakeCode(message.Text ?? "") is not var (userName, pending))
        {
            return null;
        }

        // The earlier chat would lose its owner, and with that the limits on its notifications.
        foreach (
            var chatId in (await connection.ListNotifiedChatsAsync(bot, cancellationToken)).Where(id =>
                id != message.ChatId
            )
        )
        {
            if (
                await links.FindRecipientAsync(chatId, cancellationToken) is { SeesEverything: false } owner
                && owner.Name == userName
            )
            {
                const string Refusal =
                    "Cannot link this chat: a notification channel still sends to your earlier one. Ask an administrator to change it.";
                await bot.SendAsync(message.ChatId, Refusal, cancellationToken);
                return null;
            }
        }

        var link = new MessengerLinkRow
        {
            UserName = userName,
            ChatId = message.ChatId,
            ChatName = PlainText.Shown(message.SenderName, MaxNameLength),
            LinkedAt = pending.LinkTime,
        };
        if (!await links.AddAsync(link, pending.AccountId, cancellationToken))
        {
            return null;
        }

        events.PostUserEvent(
            "messenger.linked",
            Severity.Warning,
            userName,
            $"{userName} linked the {bot.Messenger.Title} account with the ID {link.ChatId}"
        );
        return userName;
    }

    /// <summary>Also discards the user's code. Does nothing else if the account is not linked.</summary>
    public async Task UnlinkAsync(string userName, string? actor, CancellationToken cancellationToken)
    {
        _codes.TryRemove(userName, out _);
        if (await links.EndAsync(userName, cancellationToken))
        {
            events.PostUserEvent(
                "messenger.unlinked",
                Severity.Info,
                actor,
                $"{actor ?? "Jarvis"} unlinked the chat account of {userName}"
            );
            outputSignal.Set();
        }
    }

    public Task OnFactorsResetAsync(string userName) => UnlinkAsync(userName, actor: null, CancellationToken.None);

    /// <summary>Removes the code that ends the text. Returns it with its user, unless it has expired.</summary>
    public (string UserName, PendingCode Code)? TakeCode(string text)
    {
        var sent = Encoding.UTF8.GetBytes(text.Trim().Split(' ')[^1].ToUpperInvariant());
        foreach (var entry in _codes)
        {
            if (
                CryptographicOperations.FixedTimeEquals(sent, Encoding.UTF8.GetBytes(entry.Value.Code))
                && _codes.TryRemove(entry)
            )
            {
                return time.GetElapsedTime(entry.Value.Timestamp) <= CodeLifetime ? (entry.Key, entry.Value) : null;
            }
        }

        return null;
    }

    internal sealed record PendingCode(string Code, Guid? AccountId, DateTimeOffset LinkTime, long Timestamp);
}
