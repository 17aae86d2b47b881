using Jarvis.Safety;
using Jarvis.Server.Assistant.Chat;

namespace Jarvis.Server.Assistant.Actions;

/// <summary>A request whose answer has ended while its actions are running, queued or waiting for approval.</summary>
/// <param name="Caller">The user's assistant, with the access that the user had at the time of the request.</param>
/// <param name="Turn">The gate's context of the request. Later actions have the same authority as the first one.</param>
/// <param name="Actions">The steps to finish.</param>
/// <param name="Provider">The model that answered, or null if no model did.</param>
/// <param name="Progress">The answers that the request has had.</param>
internal sealed record BackgroundRequest(
    Caller.Model Caller,
    Turn Turn,
    ActionSequence Actions,
    string? Provider,
    RequestProgress Progress
)
{
    /// <inheritdoc cref="ChatTurn.Memory"/>
    public string? Memory { get; init; }

    /// <inheritdoc cref="ChatTurn.TimeZone"/>
    public string? TimeZone { get; init; }

    /// <summary>Whether the model's answer ended in an error, so that only the server's summary remains.</summary>
    public bool HasFailed { get; init; }

    public string Session => Turn.Conversation;
}

/// <summary>How much a request has used so far, which limits its continuation.</summary>
/// <param name="AfterLine">The number of the conversation's last line before the request, or 0.</param>
/// <param name="Answers">The number of answers.</param>
/// <param name="CostMicros">Their cost in millionths of a US dollar.</param>
internal sealed record RequestProgress(int AfterLine, int Answers = 0, long CostMicros = 0)
{
    public RequestProgress AddAnswer(long costMicros) => new(AfterLine, Answers + 1, CostMicros + costMicros);
}
