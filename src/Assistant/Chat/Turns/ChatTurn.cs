using Jarvis.Integrations.LanguageModels;
using Jarvis.Safety;
using Microsoft.Extensions.AI;

namespace Jarvis.Assistant.Chat;

/// <summary>The inputs of one answer in a conversation.</summary>
internal sealed record ChatTurn
{
    public required Caller.Model Caller { get; init; }

    /// <summary>The safety gate's context.</summary>
    public required Turn Turn { get; init; }

    public required ProviderSelection Providers { get; init; }

    /// <summary>The model that summarizes a long conversation, if any.</summary>
    public ProviderCandidate? SummaryProvider { get; init; }

    /// <summary>The user's memories, formatted for the prompt.</summary>
    public string? Memory { get; init; }

    /// <summary>The page that the user is viewing, formatted for the prompt.</summary>
    public string? PageDescription { get; init; }

    /// <inheritdoc cref="Intent.ModelHint"/>
    public string? ModelHint { get; init; }

    /// <summary>The user's time zone, if the client sent one that the server knows.</summary>
    public string? TimeZone { get; init; }

    /// <summary>The conversation as it was stored when the request began.</summary>
    public required ConversationHistory Stored { get; init; }

    /// <summary>The messages so far. The agent loop appends to this list.</summary>
    public required List<ChatMessage> History { get; init; }

    /// <summary>The server's message that the answer replies to, if no user's message does. It is stored with the answer.</summary>
    public ChatMessage? Notice { get; init; }

    /// <summary>The user's message that began the request.</summary>
    public required string Message { get; init; }

    /// <inheritdoc cref="AgentTurn.SingleResponse"/>
    public bool SingleResponse { get; init; }

    /// <summary>The earlier answers to the same request.</summary>
    public required RequestProgress Progress { get; init; }

    /// <summary>Completes when the user's message is stored. Nothing is published or run before that.</summary>
    public Task QuestionSaved { get; init; } = Task.CompletedTask;

    /// <summary>Returns the calls to offer to the user when the answer ends.</summary>
    public Func<IReadOnlyList<ToolCallRequest>> GetProposals { get; init; } = static () => [];

    /// <summary>Returns the built-in assistant's buttons when the answer ends.</summary>
    public Func<Intent.Suggestion?> GetSuggestion { get; init; } = static () => null;

    /// <summary>Returns the results of the built-in assistant's reads when the answer ends.</summary>
    public Func<IReadOnlyList<ResultView>> GetResults { get; init; } = static () => [];

    public string ConversationId => Turn.Conversation;
}
