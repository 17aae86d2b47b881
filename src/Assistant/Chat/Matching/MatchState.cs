namespace Jarvis.Assistant.Chat;

/// <summary>What the next message can refer to after an answer from the capability index. It never holds a change to run.</summary>
internal sealed record MatchState
{
    /// <summary>The read that ran or asked for a value. A follow-up repeats it with other arguments.</summary>
    public Candidate? Read { get; init; }

    /// <summary>The reads that were shown as buttons, by their labels.</summary>
    public IReadOnlyDictionary<string, Candidate> Choices { get; init; } = new Dictionary<string, Candidate>();
}
