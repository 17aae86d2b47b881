using System.Collections.Concurrent;

namespace Jarvis.Safety;

/// <summary>
/// Tracks taint per API key. REST and MCP calls have no conversation, so untrusted text that a key has read in the last
/// 15 minutes taints all of its calls.
/// </summary>
public sealed class KeyTurns(TimeProvider time)
{
    private const int MaxSources = 8;
    private static readonly TimeSpan TaintLifetime = TimeSpan.FromMinutes(15);
    private readonly ConcurrentDictionary<string, TaintEntry> _taintsByKey = new(StringComparer.Ordinal);

    private sealed record TaintEntry(IReadOnlyList<string> Sources, long At);

    /// <summary>Marks the turn with the untrusted sources that the key has read recently.</summary>
    public Turn Begin(string key, Turn turn)
    {
        if (_taintsByKey.TryGetValue(key, out var entry) && time.GetElapsedTime(entry.At) < TaintLifetime)
        {
            foreach (var source in entry.Sources)
            {
                turn.Mark(source);
            }
        }

        return turn;
    }

    /// <summary>
    /// Saves the turn's taint. <paramref name="fresh"/> indicates that the turn has just read untrusted text.
    /// </summary>
    public void End(string key, Turn turn, bool fresh)
    {
        if (fresh && turn.Tainted)
        {
            _taintsByKey[key] = new([.. turn.Taints.TakeLast(MaxSources)], time.GetTimestamp());
        }
    }

    /// <summary>
    /// Saves the taint after a tool call on a turn that had <paramref name="before"/> taint sources. The outcome is
    /// checked too, because the tool may have run in another turn, such as that of an approval.
    /// </summary>
    public void End(string key, Turn turn, int before, Tool? tool, ToolOutcome outcome)
    {
        var readUntrustedText = tool is { Outside: true } && outcome is ToolOutcome.Completed or ToolOutcome.Failed;
        if (readUntrustedText && !turn.Tainted)
        {
            turn.Mark(tool!.Name);
        }

        End(key, turn, readUntrustedText || turn.Taints.Count > before);
    }
}
