namespace Jarvis.Assistant.Chat;

/// <summary>Counts the calls of one answer. Reads and changes count separately, so that reading never blocks a change.</summary>
internal sealed class TurnLimits
{
    [Limit("Model responses in one answer")]
    public const int MaxRounds = 10;

    [Limit("Reads in one answer, and also changes")]
    public const int MaxCalls = 32;

    /// <summary>The message with which a user lets a model go on after a limit.</summary>
    public const string ContinueMessage = "Continue";

    private int _reads;
    private int _changes;

    public static string Refusal { get; } =
        $"Not run, because an answer has at most {MaxCalls} reads and {MaxCalls} changes. A later answer can request it.";

    public static bool IsContinue(string message) =>
        message.Trim().TrimEnd('.', '!').Equals(ContinueMessage, StringComparison.OrdinalIgnoreCase);

    /// <summary>Counts a call, and returns whether it is within the limit.</summary>
    public bool TryAdd(bool isRead) => (isRead ? ++_reads : ++_changes) <= MaxCalls;

    /// <summary>Returns the question to the user if a limit ends the answer after this round, or else null.</summary>
    public string? FindPause(int round)
    {
        if (_reads > MaxCalls)
        {
            return Describe($"{MaxCalls} reads");
        }

        if (_changes > MaxCalls)
        {
            return Describe($"{MaxCalls} changes");
        }

        return round == MaxRounds ? Describe($"{MaxRounds} rounds of tool calls") : null;
    }

    private static string Describe(string limit) =>
        $"This answer has reached its limit of {limit}. The results so far are kept. Continue?";
}
