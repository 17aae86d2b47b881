using Microsoft.Extensions.AI;

namespace Jarvis.Server.Agent.Providers;

/// <summary>A client through whose stream everything goes, so that there is one path to get right.</summary>
internal abstract class StreamingClient(IChatClient inner) : DelegatingChatClient(inner)
{
    /// <summary>Text and nothing else, as nearly all that streams: an answer has thousands, and what is looked for in each is felt.</summary>
    protected static bool IsPiece(ChatResponseUpdate update) =>
        update is { FinishReason: null, Contents: [TextContent] };

    public sealed override Task<ChatResponse> GetResponseAsync(
        IEnumerable<ChatMessage> messages,
        ChatOptions? options = null,
        CancellationToken cancellationToken = default
    ) => GetStreamingResponseAsync(messages, options, cancellationToken).ToChatResponseAsync(cancellationToken);
}
