using System.Security.Cryptography;

namespace Jarvis.Safety;

/// <summary>
/// Caches 32 truncated results for 15 minutes. Only the caller that received a handle can read its entry. The caller
/// with the most entries loses one first, so that one caller cannot displace the results of all others.
/// </summary>
internal sealed class ToolOutputCache(TimeProvider time)
{
    private const int MaxEntries = 32;
    private const int MaxLength = 4 * 1024 * 1024;
    private static readonly TimeSpan Lifetime = TimeSpan.FromMinutes(15);
    private readonly Lock _lock = new();
    private readonly List<Entry> _entries = [];

    private sealed record Entry(string Handle, string Actor, string Text, long At);

    public string Add(string text, string actor)
    {
        var entry = new Entry(
            RandomNumberGenerator.GetHexString(24, lowercase: true),
            actor,
            text.Length > MaxLength ? text[..MaxLength] : text,
            time.GetTimestamp()
        );
        lock (_lock)
        {
            _entries.RemoveAll(e => time.GetElapsedTime(e.At) >= Lifetime);
            _entries.Add(entry);
            if (_entries.Count > MaxEntries)
            {
                _entries.Remove(_entries.GroupBy(e => e.Actor, StringComparer.Ordinal).MaxBy(g => g.Count())!.First());
            }
        }

        return entry.Handle;
    }

    public void Remove(string actor)
    {
        lock (_lock)
        {
            _entries.RemoveAll(e => e.Actor == actor);
        }
    }

    /// <summary>Returns part of a cached result, or null if it has expired or belongs to another caller.</summary>
    public string? Read(string handle, string actor, int offset, int length)
    {
        lock (_lock)
        {
            var entry = _entries.Find(k =>
                k.Handle == handle && k.Actor == actor && time.GetElapsedTime(k.At) < Lifetime
            );
            if (entry is null)
            {
                return null;
            }

            var start = Math.Clamp(offset, 0, entry.Text.Length);
            return entry.Text.Substring(start, Math.Clamp(length, 0, entry.Text.Length - start));
        }
    }
}
