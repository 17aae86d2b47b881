using Jarvis.Integrations.LanguageModels;
using Jarvis.Safety;
using Microsoft.Extensions.AI;

namespace Jarvis.Assistant.Chat;

/// <summary>One user message and everything needed to answer it.</summary>
internal sealed record AgentTurn
{
    public required Caller Caller { get; init; }

    /// <summary>
    /// The safety gate's context: the conversation, whether untrusted text was read, and what the user requested.
    /// </summary>
    public required Turn Turn { get; init; }

    /// <summary>
    /// The providers to try, in order of preference. If one fails before producing output, the next is tried.
    /// </summary>
    public required IReadOnlyList<ProviderCandidate> Candidates { get; init; }

    /// <summary>The reasons why the first provider was selected.</summary>
    public required IReadOnlyList<string> Reasons { get; init; }

    /// <summary>The reasons that say why a provider was skipped.</summary>
    public IReadOnlyList<string> ProviderErrors { get; init; } = [];

    /// <summary>Returns the tools to declare to a provider.</summary>
    public Func<ProviderCandidate, IReadOnlyList<AITool>> GetTools { get; init; } = static _ => [];

    /// <summary>Maps a model's call to the corresponding call in the tool catalog.</summary>
    public Func<FunctionCallContent, FunctionCallContent> ResolveCall { get; init; } = static call => call;

    /// <summary>Returns the history without the file content that a provider may not read.</summary>
    public Func<
        ProviderCandidate,
        IReadOnlyList<ChatMessage>,
        IReadOnlyList<ChatMessage>
    > WithholdFiles { get; init; } = static (_, history) => history;

    /// <summary>Builds the messages to send to a provider from the history.</summary>
    public Func<
        ProviderCandidate,
        IReadOnlyList<ChatMessage>,
        IReadOnlyList<ChatMessage>
    > BuildMessages { get; init; } = static (_, history) => history;

    /// <summary>
    /// The conversation so far. New messages are appended, and the list is always valid for every provider.
    /// </summary>
    public required IList<ChatMessage> History { get; init; }

    /// <summary>Whether the user's message states an order, as in "start db, then start app".</summary>
    public bool IsOrdered { get; init; }

    /// <summary>Whether the client receives one JSON response and does not see later messages.</summary>
    public bool SingleResponse { get; init; }

    /// <summary>
    /// Receives the id of the write call that is starting, so that progress reports can be attributed to it.
    /// </summary>
    public Action<string>? OnWriteStarted { get; init; }
}
