namespace Jarvis.Server.Memory;

/// <summary>How long something is remembered, by what it is: conversations for a week, what happened for a month, facts for ever.</summary>
public enum MemoryTier
{
    Conversation,
    Episodic,
    Semantic,
}

/// <summary>Something that is remembered for one person.</summary>
/// <param name="Id">Never used again for another.</param>
/// <param name="Tier">What it is.</param>
/// <param name="Text">One line.</param>
/// <param name="Source">Where it comes from, in words for people.</param>
/// <param name="Confidence">0 to 1; what a person said is certain.</param>
/// <param name="Tainted">It may hold text from outside: whoever reads it is told so, and so is the gate.</param>
/// <param name="Proposed">Nothing is made of it until its person accepts it.</param>
/// <param name="At">When it was remembered or last changed.</param>
/// <param name="ExpiresAt">When it is forgotten by itself; null for never.</param>
public sealed record Remembered(
    long Id,
    MemoryTier Tier,
    string Text,
    string Source,
    double Confidence,
    bool Tainted,
    bool Proposed,
    DateTimeOffset At,
    DateTimeOffset? ExpiresAt
);

/// <summary>Something to be remembered. What is <c>About</c> the same thing, a conversation, takes the place of what was.</summary>
public sealed record Note(string Person, MemoryTier Tier, string Text, string Source)
{
    public double Confidence { get; init; } = 1;
    public bool Tainted { get; init; }
    public bool Proposed { get; init; }
    public string? About { get; init; }
}

/// <summary>It cannot be remembered, and why.</summary>
public sealed class MemoryRefusedException(string message) : Exception(message);
