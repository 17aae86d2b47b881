namespace Jarvis.Assistant.Chat;

/// <summary>
/// The kind of a memory, which sets its retention. By default, conversation summaries are kept for a week, episodes for
/// a month, and facts indefinitely.
/// </summary>
public enum MemoryTier
{
    Conversation,
    Episodic,
    Semantic,
}

/// <summary>A stored memory of one user.</summary>
/// <param name="Id">The ID, which is never reused.</param>
/// <param name="Tier">The kind of memory.</param>
/// <param name="Text">A single line of text.</param>
/// <param name="Source">A readable description of its origin.</param>
/// <param name="Confidence">From 0 to 1. A fact that the user stated has confidence 1.</param>
/// <param name="Tainted">
/// Whether it may contain untrusted text. Readers of the memory and the safety gate are informed of this.
/// </param>
/// <param name="Proposed">Whether it is a proposal, which is not used until the user accepts it.</param>
/// <param name="At">When it was created or last edited.</param>
/// <param name="ExpiresAt">When it expires, or null if it never does.</param>
public sealed record MemoryEntry(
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

/// <summary>
/// A memory to be saved. It replaces an earlier memory with the same <see cref="NewMemory.ReplacementKey"/>, such as a conversation
/// ID.
/// </summary>
public sealed record NewMemory(string UserName, MemoryTier Tier, string Text, string Source)
{
    public double Confidence { get; init; } = 1;
    public bool Tainted { get; init; }
    public bool Proposed { get; init; }
    public string? ReplacementKey { get; init; }
}

/// <summary>A memory was rejected. The message gives the reason.</summary>
public sealed class MemoryRefusedException(string message) : Exception(message);
