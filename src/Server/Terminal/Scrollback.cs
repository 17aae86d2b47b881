namespace Jarvis.Server.Terminal;

/// <summary>The last of what a terminal said, for a screen that comes late or again. It takes little more than what was seen: whoever writes
/// waits, and with it the program on the host; unless that cannot wait, when a slow screen misses something.</summary>
internal sealed class Scrollback(bool canWait)
{
    private const int Size = 1 << 20;
    private const int Ahead = 256 * 1024;
    private readonly byte[] _ring = new byte[Size];
    private readonly object _lock = new();
    private long _end;
    private long _seen;
    private bool _over;

    /// <summary>How much was said in all.</summary>
    public long End => Interlocked.Read(ref _end);

    /// <summary>False when nobody will read it.</summary>
    public bool Write(ReadOnlySpan<byte> bytes)
    {
        lock (_lock)
        {
            while (canWait && !_over && _end - _seen > Ahead)
            {
                Monitor.Wait(_lock);
            }

            if (_over)
            {
                return false;
            }

            var at = (int)(_end % Size);
            var first = Math.Min(bytes.Length, Size - at);
            bytes[..first].CopyTo(_ring.AsSpan(at));
            bytes[first..].CopyTo(_ring);
            _end += bytes.Length;
            return true;
        }
    }

    /// <summary>What was said after a cursor, or after the oldest that is kept; empty when that is nothing.</summary>
    public byte[] After(ref long cursor, int most)
    {
        lock (_lock)
        {
            cursor = Math.Clamp(cursor, Math.Max(0, _end - Size), _end);
            var bytes = new byte[Math.Min(most, _end - cursor)];
            var at = (int)(cursor % Size);
            var first = Math.Min(bytes.Length, Size - at);
            _ring.AsSpan(at, first).CopyTo(bytes);
            _ring.AsSpan(0, bytes.Length - first).CopyTo(bytes.AsSpan(first));
            cursor += bytes.Length;
            return bytes;
        }
    }

    /// <summary>A screen has drawn it up to there.</summary>
    public void Seen(long cursor)
    {
        lock (_lock)
        {
            if (cursor <= _seen || cursor > _end)
            {
                return;
            }

            _seen = cursor;
            Monitor.PulseAll(_lock);
        }
    }

    /// <summary>Lets whoever waits go, for good.</summary>
    public void Close()
    {
        lock (_lock)
        {
            _over = true;
            Monitor.PulseAll(_lock);
        }
    }
}
