using Jarvis.Safety;
using Jarvis.Server.Assistant.Chat;
using Jarvis.Server.Assistant.Loop;
using Microsoft.Extensions.AI;

namespace Jarvis.Server.Assistant.Actions;

/// <summary>A request whose answer has ended while its actions are still running or queued.</summary>
/// <param name="Caller">The user who made the request.</param>
/// <param name="Turn">The gate's context of the request. Queued actions have the same authority as the first one.</param>
/// <param name="Actions">The steps to finish.</param>
/// <param name="Provider">The model that answered, or null if no model did.</param>
/// <param name="Resume">Gives the model the results and lets it continue with the request.</param>
internal sealed record BackgroundRequest(
    Caller.Model Caller,
    Turn Turn,
    ActionSequence Actions,
    string? Provider,
    Func<ChatRun, ChatMessage, IAsyncEnumerable<TurnEvent>> Resume
)
{
    public string Session => Turn.Conversation;
}
