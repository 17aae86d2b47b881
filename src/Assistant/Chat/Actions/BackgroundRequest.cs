using Jarvis.Safety;

namespace Jarvis.Assistant.Chat;

/// <summary>A request whose answer has ended while its actions are running or waiting for approval.</summary>
internal sealed class BackgroundRequest
{
    /// <summary>The user's assistant, with the access that the user had at the time of the request.</summary>
    public required Caller.Model Caller { get; init; }

    /// <summary>The gate's context of the request. Later actions have the same authority as the first one.</summary>
    public required Turn Turn { get; init; }

    /// <summary>The user's message.</summary>
    public required string Message { get; init; }

    /// <summary>The model that answered, or null if no model did.</summary>
    public required string? Provider { get; init; }

    /// <summary>The answers that the request has had.</summary>
    public required RequestProgress Progress { get; init; }

    /// <summary>The calls of the answer that are not plain reads.</summary>
    public IReadOnlyList<ChatToolLine> Calls { get; init; } = [];

    /// <summary>The calls whose outcome the request still waits for, in order.</summary>
    public IReadOnlyList<ChatToolLine> OpenCalls { get; set; } = [];

    /// <summary>Whether the user has sent another message since the request moved to the background.</summary>
    public bool IsSuperseded { get; set; }

    /// <summary>Whether the user has taken the request back, so that the model must not continue.</summary>
    public bool IsCancelled { get; set; }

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
