using System.Data.Common;
using Jarvis.Gate.Hosting;
using Jarvis.Integrations.Notifications;

namespace Jarvis.Server.Messaging;

/// <summary>Adds buttons to the problems and approval requests that a channel sends to a linked user through the bot.</summary>
internal sealed partial class NotificationButtonSource(
    IServiceProvider services,
    MessengerLinkStore links,
    PromptStore prompts,
    OutputSignal outputSignal,
    ILogger<NotificationButtonSource> log
) : IMessageButtonSource
{
    // Resolved on use, because both depend on the notification channels, which depend on this class.
    private MessengerConnection Connection => services.GetRequiredService<MessengerConnection>();

    private ButtonSelector Selector => services.GetRequiredService<ButtonSelector>();

    public async Task<MessageButtons?> CreateAsync(
        string kind,
        ChannelValues channel,
        Notification notification,
        string? editedMessageId,
        CancellationToken cancellationToken
    )
    {
        if (GetSubject(notification) is not var (promptKind, subjectId))
        {
            return null;
        }

        try
        {
            if (
                (await Connection.FindBotAsync(cancellationToken)).Value is not { } bot
                || !bot.IsUsedBy(kind, channel)
                || await links.FindByChatAsync(bot.Messenger.GetChatId(channel), cancellationToken) is not { } user
            )
            {
                return null;
            }

            // An edit keeps the prompt's ID, so that a press just before the edit still works.
            var prompt = editedMessageId is null
                ? null
                : await prompts.FindByMessageAsync(user, editedMessageId, cancellationToken);
            if (prompt?.SubjectId != subjectId)
            {
                prompt = prompts.Create(user, promptKind, subjectId);
                prompt.MessageId = editedMessageId;
            }

            var buttons = await Selector.SelectAsync(bot, user, prompt, cancellationToken);
            if (buttons.Count == 0)
            {
                return null;
            }

            await prompts.SaveAsync(prompt, buttons, cancellationToken);
            outputSignal.Set();
            return new(prompt.Id, buttons);
        }
        catch (Exception e) when (e is not OperationCanceledException)
        {
            // The alert matters more than its buttons.
            LogNoButtons(e.Message);
            return null;
        }
    }

    public async Task AttachAsync(MessageButtons buttons, string messageId)
    {
        try
        {
            await prompts.SetMessageAsync(buttons.Id, messageId, CancellationToken.None);
        }
        catch (DbException e)
        {
            LogNoButtons(e.Message);
        }
    }

    private static (PromptKind Kind, string Id)? GetSubject(Notification notification) =>
        notification switch
        {
            { IsResolved: true } => null,
            { Kind: NotificationKind.Problem } => (PromptKind.Problem, notification.Thread),
            { Kind: NotificationKind.Approval } => (
                PromptKind.Request,
                notification.Thread[ApprovalNotifier.ThreadPrefix.Length..]
            ),
            _ => null,
        };

    [LoggerMessage(Level = LogLevel.Warning, Message = "Cannot add buttons to a notification: {Reason}")]
    private partial void LogNoButtons(string reason);
}
