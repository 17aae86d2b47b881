using Microsoft.Extensions.AI;

namespace Jarvis.Assistant.Chat;

/// <summary>A short text for a conversation's voice clients, and the approvals to ask for after it. Never raw tool output.</summary>
internal sealed record ChatAnnouncement(string Text, IReadOnlyList<string> ApprovalIds);

/// <summary>Tells a conversation's clients about things that happen between the user's messages.</summary>
internal sealed class ChatAnnouncer(
    ConversationStore conversationStore,
    ChatRunRegistry runs,
    DialogueContextStore contexts
)
{
    private const string NoticePrefix = "[Server notice, not a user message] ";
    private const string NoticeKey = "is_notice";

    /// <summary>Raised with a conversation id. Handlers must not block.</summary>
    public event Action<string, ChatAnnouncement>? Announced;

    /// <summary>Creates a message from the server for a model's history.</summary>
    public static ChatMessage CreateNotice(string text, AdditionalPropertiesDictionary? markers = null)
    {
        var properties = markers?.Clone() ?? [];
        properties[NoticeKey] = true;
        return new(ChatRole.User, NoticePrefix + text) { AdditionalProperties = properties };
    }

    public static bool IsNotice(ChatMessage message) =>
        message.AdditionalProperties?.ContainsKey(NoticeKey) is true || IsNoticeOfEarlierRelease(message);

    /// <summary>Speaks the text on the conversation's voice clients.</summary>
    public void Announce(string session, string text, params IReadOnlyList<string> approvalIds)
    {
        // The next "yes" no longer replies to an offer from before this question.
        if (approvalIds.Count > 0)
        {
            contexts.DiscardProposal(session);
        }

        Announced?.Invoke(session, new(text, approvalIds));
    }

    /// <summary>Posts and speaks a message that belongs to no single call.</summary>
    public async Task PostNoticeAsync(string session, string userName, string text)
    {
        await runs.WaitUntilIdleAsync(session);
        if (await conversationStore.GetOwnerAsync(session, CancellationToken.None) is null)
        {
            return;
        }

        await conversationStore.AddAsync(
            session,
            [new("outcome", text, null, [], [CreateNotice(text)])],
            CancellationToken.None
        );
        runs.NotifyChanged(userName, new(ChatChangeKind.Added, session, null));
        Announce(session, text);
    }

    /// <summary>Earlier releases stored a notice without a marker, and always with these words.</summary>
    private static bool IsNoticeOfEarlierRelease(ChatMessage message) =>
        message.Text.StartsWith("[Server notice, not a user message] ", StringComparison.Ordinal);
}
