using Jarvis.Assistant.Chat;
using Jarvis.Monitoring.Problems;
using Jarvis.Safety;

namespace Jarvis.Server.Messaging;

/// <summary>Runs a linked user's command, or passes the message to the assistant. The <see cref="ConversationRelay"/> sends its answer.</summary>
internal sealed class MessageHandler(
    ChatRequestHandler chat,
    ChatRunRegistry runs,
    ConversationStore conversations,
    MessengerLinkStore links,
    LinkService linkService,
    ProblemService problems,
    PromptSender prompts,
    SafetyKernel kernel,
    TimeProvider time
)
{
    public const string Help = """
        Ask about your cluster or request an action, as in the dashboard's chat.
        /problems lists the open problems with their buttons.
        /new starts a new conversation.
        /stop stops the current answer.
        /unlink unlinks this chat from your account.
        """;

    [Limit("Problems that `/problems` sends")]
    private const int MaxProblems = 10;

    /// <summary>After this time, "yes" and "it" no longer refer to the last answer.</summary>
    [Limit("Time without a message after which a new conversation begins in Telegram")]
    private static readonly TimeSpan ConversationTimeout = TimeSpan.FromHours(6);

    public async Task HandleAsync(MessengerBot bot, LinkedUser user, string text, CancellationToken cancellationToken)
    {
        // A code must not reach a model or the stored conversation.
        var command = linkService.TakeCode(text) is null ? text.Trim().Split(' ')[0].ToLowerInvariant() : "/start";
        var reply = command switch
        {
            "/start" or "/help" => $"This chat is linked to the Jarvis account {user.Name}.\n\n{Help}",
            "/problems" => await SendProblemsAsync(bot, user, cancellationToken),
            "/new" => await EndConversationAsync(user, cancellationToken),
            "/stop" => StopAnswer(user),
            "/unlink" => await UnlinkAsync(user, cancellationToken),
            _ => await StartAnswerAsync(bot, user, text, cancellationToken),
        };
        if (reply is not null)
        {
            await bot.SendAsync(user.ChatId, reply, cancellationToken);
        }
    }

    private async Task<string?> StartAnswerAsync(
        MessengerBot bot,
        LinkedUser user,
        string text,
        CancellationToken cancellationToken
    )
    {
        await bot.ShowTypingAsync(user.ChatId, cancellationToken);
        var id = await FindConversationAsync(user, cancellationToken);
        if (id is null)
        {
            id = await conversations.CreateAsync(user.Name, kernel.Redacted(text), cancellationToken);
            await links.SetConversationAsync(user.Name, id, cancellationToken);
        }

        await links.ChangeConversationAsync(user.Name, id, link => link.PendingQuestions++, cancellationToken);
        var request = new ChatRequest(text, id, TimeZone: bot.TimeZone.Id);
        var (_, refusal) = await chat.SendAsUserAsync(
            user.CreateModelCaller(),
            request,
            bot.Messenger.Service,
            singleResponse: false,
            cancellationToken
        );
        if (refusal is not null)
        {
            await links.ChangeConversationAsync(user.Name, id, link => link.PendingQuestions--, cancellationToken);
        }

        return refusal?.Detail;
    }

    /// <summary>Returns the current conversation, unless it is old or was deleted or shortened in the dashboard.</summary>
    private async Task<string?> FindConversationAsync(LinkedUser user, CancellationToken cancellationToken)
    {
        if (user.Link.ConversationId is not { } id)
        {
            return null;
        }

        if (runs.FindActive(id) is not null)
        {
            return id;
        }

        var lines = await conversations.GetLinesAsync(user.Name, id, all: false, cancellationToken);
        var isCurrent =
            lines is [.., var last]
            && last.Number >= user.Link.RelayedLine
            && time.GetUtcNow() - last.At < ConversationTimeout;
        return isCurrent ? id : null;
    }

    private async Task<string?> SendProblemsAsync(
        MessengerBot bot,
        LinkedUser user,
        CancellationToken cancellationToken
    )
    {
        var open = await problems.ListOpenAsync(null, cancellationToken);
        foreach (var problem in open.Take(MaxProblems))
        {
            await prompts.SendProblemAsync(bot, user, problem, cancellationToken);
        }

        if (problems.Error is not null)
        {
            return "The list of problems may be incomplete, because Jarvis's database is unavailable.";
        }

        return open.Count switch
        {
            0 => "No open problems.",
            > MaxProblems => $"These are the {MaxProblems} most severe of {open.Count} problems.",
            _ => null,
        };
    }

    private async Task<string?> EndConversationAsync(LinkedUser user, CancellationToken cancellationToken)
    {
        await links.SetConversationAsync(user.Name, null, cancellationToken);
        return "Your next message starts a new conversation.";
    }

    private string StopAnswer(LinkedUser user) =>
        user.Link.ConversationId is { } id && runs.FindActive(id)?.Cancel() is true
            ? "Stopped the answer. An action that has already started continues."
            : "No answer is in progress.";

    private async Task<string?> UnlinkAsync(LinkedUser user, CancellationToken cancellationToken)
    {
        await linkService.UnlinkAsync(user.Name, user.Name, cancellationToken);
        return $"Unlinked this chat from the Jarvis account {user.Name}.";
    }
}
