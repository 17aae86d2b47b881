using Microsoft.Extensions.AI;

namespace Jarvis.Integrations.LanguageModels;

/// <summary>
/// Base class for middleware that implements only the streaming path. Non-streaming requests go through it too.
/// </summary>
internal abstract class StreamingClient(IChatClient inner) : DelegatingChatClient(inner)
{
    /// <summary>
    /// Fast-path check for a plain text update. An answer has thousands of them, so work per update adds up.
    /// </summary>
    protected static bool IsTextOnly(ChatResponseUpdate update) =>
        update is { FinishReason: null, Contents: [TextContent] };

    public sealed override Task<ChatResponse> GetResponseAsync(
        IEnumerable<ChatMessage> messages,
        ChatOptions? options = null,
        CancellationToken cancellationToken = default
    ) => GetStreamingResponseAsync(messages, options, cancellationToken).ToChatResponseAsync(cancellationToken);
}
