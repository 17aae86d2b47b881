using Jarvis.Safety;
using Jarvis.Server.Assistant.Chat;

namespace Jarvis.Server.Assistant.Actions;

/// <summary>A request whose answer has ended while its actions are still running or queued.</summary>
/// <param name="Origin">The turn that started the actions.</param>
/// <param name="Provider">The model that answered, or null if no model did.</param>
internal sealed record BackgroundRequest(ChatTurn Origin, string? Provider)
{
    public Caller.Model Caller => Origin.Caller;

    /// <summary>The gate's context of the request. Queued actions have the same authority as the first one.</summary>
    public Turn Turn => Origin.Turn;

    /// <summary>The steps to finish.</summary>
    public ActionSequence Actions => Origin.Actions;

    public string Session => Origin.ConversationId;
}
