namespace Jarvis.Assistant.Chat;

/// <summary>Interprets messages about things that the parser does not know, such as apps.</summary>
internal interface IIntentSource
{
    /// <summary>
    /// Returns the intent that replaces the parser's, or null. It runs in the caller's scope, and must account for every
    /// word of the message. Untrusted text may appear only in an answer that follows a tool call, which taints the turn.
    /// </summary>
    Task<Intent?> ResolveAsync(
        Utterance message,
        Intent parsed,
        DialogueContext context,
        CancellationToken cancellationToken
    );
}
