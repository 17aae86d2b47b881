namespace Jarvis.Safety;

/// <summary>
/// Tracks taint per API key. REST and MCP calls have no conversation, so untrusted text that a key has read in the last
/// 15 minutes taints all of its calls. <see cref="SafetyKernel.KeyTurns"/> keeps the taint across restarts; an instance
/// from the public constructor keeps it only in memory.
/// </summary>
public sealed class KeyTurns(TimeProvider time)
{
    private const int MaxSources = 8;
    private const string UnknownSource = "unknown sources, because safety.db cannot be read";

    [Limit("Time for which an API key's changes need approval after it has read untrusted text")]
    private static readonly TimeSpan TaintLifetime = TimeSpan.FromMinutes(15);

    /// <summary>A stored taint lasts this much longer, so that a busy key causes only one write in this time.</summary>
    private static readonly TimeSpan SaveInterval = TimeSpan.FromMinutes(1);

    private readonly Lock _lock = new();
    private readonly Dictionary<string, TaintEntry> _taintsByKey = new(StringComparer.Ordinal);
    private readonly Dictionary<string, long> _savedAt = new(StringComparer.Ordinal);
    private readonly HashSet<string> _unsavedKeys = new(StringComparer.Ordinal);
    private readonly KernelContext? _context;
    private bool _isLoaded;

    internal KeyTurns(KernelContext context)
        : this(context.Time) => _context = context;

    private sealed record TaintEntry(IReadOnlyList<UntrustedSource> Sources, long At, TimeSpan Lifetime);

    /// <summary>Marks the turn with the untrusted sources that the key has read recently.</summary>
    public Turn Begin(string key, Turn turn)
    {
        lock (_lock)
        {
            Synchronize();
            if (_context is not null && !_isLoaded)
            {
                turn.Mark(UnknownSource);
            }

            if (_taintsByKey.TryGetValue(key, out var entry) && time.GetElapsedTime(entry.At) < entry.Lifetime)
            {
                foreach (var source in entry.Sources)
                {
                    turn.Mark(source);
                }
            }
        }

        return turn;
    }

    /// <summary>
    /// Saves the turn's taint. <paramref name="fresh"/> indicates that the turn has just read untrusted text.
    /// </summary>
    public void End(string key, Turn turn, bool fresh)
    {
        if (!fresh || !turn.Tainted)
        {
            return;
        }

        lock (_lock)
        {
            _taintsByKey[key] = new([.. turn.Sources.TakeLast(MaxSources)], time.GetTimestamp(), TaintLifetime);
            if (!_savedAt.TryGetValue(key, out var savedAt) || time.GetElapsedTime(savedAt) >= SaveInterval)
            {
                _unsavedKeys.Add(key);
            }

            Synchronize();
        }
    }

    /// <summary>
    /// Saves the taint after a tool call on a turn that had <paramref name="before"/> taint sources. The outcome is
    /// checked too, because the tool may have run in another turn, such as that of an approval.
    /// </summary>
    public void End(string key, Turn turn, int before, Tool? tool, ToolOutcome outcome)
    {
        var readUntrustedText = tool is { Outside: true } && outcome.MayContainUntrustedText();
        if (readUntrustedText && !turn.Tainted)
        {
            turn.Mark(tool!.Name);
        }

        End(key, turn, readUntrustedText || turn.Sources.Count > before);
    }

    /// <summary>Loads the stored taints on first use, and stores those that are not stored yet.</summary>
    private void Synchronize()
    {
        if (_context is null)
        {
            return;
        }

        try
        {
            if (!_isLoaded)
            {
                Load(_context);
                _isLoaded = true;
            }

            foreach (var key in _unsavedKeys.ToList())
            {
                Save(_context, key);
                _unsavedKeys.Remove(key);
            }
        }
        catch (StoreUnavailableException)
        {
            // The store has reported the failure. The taint stays in memory, and the next call tries again.
        }
    }

    private void Load(KernelContext context)
    {
        // The clock is read inside the transaction, because opening the store restores it.
        foreach (var taint in context.Store.Write(transaction => transaction.Taints.List(context.Clock.Now)))
        {
            _taintsByKey.TryAdd(taint.Key, new(taint.Sources, time.GetTimestamp(), taint.Until - context.Clock.Now));
        }
    }

    private void Save(KernelContext context, string key)
    {
        var entry = _taintsByKey[key];
        var remaining = entry.Lifetime - time.GetElapsedTime(entry.At) + SaveInterval;
        context.Store.Write(transaction =>
        {
            var now = context.Clock.Now;
            transaction.Taints.Save(new(key, entry.Sources, now + remaining), now);
        });
        _savedAt[key] = entry.At;
    }
}
