namespace Jarvis.Integrations.Clusters;

/// <summary>The least severe lines to return.</summary>
public enum JournalPriority
{
    /// <summary>Syslog levels 0 to 3.</summary>
    Error = 3,

    /// <summary>Syslog levels 0 to 4.</summary>
    Warning = 4,
}

/// <summary>The lines to find in a node's journal.</summary>
/// <param name="Lines">The maximum number of matches to return.</param>
internal sealed record JournalSearch(int Lines)
{
    /// <summary>A full unit name such as <c>corosync.service</c>.</summary>
    public string? Unit { get; init; }

    /// <summary>Words that must all occur in a line, in any case.</summary>
    public string? Text { get; init; }

    public JournalPriority? Priority { get; init; }

    /// <summary>The number of latest lines to search.</summary>
    public int Depth { get; init; } = NodeJournalReader.DefaultDepth;

    /// <summary>The cursor of an earlier page. Only newer lines are read.</summary>
    public string? After { get; init; }
}

/// <summary>A redacted journal line, with its time in the node's time zone.</summary>
/// <param name="Text">The line. It is untrusted text.</param>
/// <param name="Priority"><c>error</c>, <c>warning</c> or null. It is estimated from the text.</param>
public sealed record JournalLine(string Text, string? Priority);

/// <summary>The newest matching lines of a node's journal, oldest first.</summary>
/// <param name="Lines">The matches.</param>
/// <param name="Searched">The number of lines that were searched.</param>
/// <param name="HasOlder">Whether older matches may exist, because a limit was reached.</param>
/// <param name="PriorityEstimated">Whether the priority filter used the text, because the node cannot filter.</param>
/// <param name="Since">The first day that was read, if the lines are limited by time.</param>
/// <param name="Cursor">Pass it as <c>after</c> to get only newer lines. If it is null, repeat the request instead.</param>
public sealed record JournalPage(
    IReadOnlyList<JournalLine> Lines,
    int Searched,
    bool HasOlder,
    bool PriorityEstimated,
    DateOnly? Since,
    string? Cursor
);
