namespace Jarvis.Integrations.Hosts;

/// <summary>
/// A ring buffer of a terminal's latest output, for clients that attach late or reconnect. With backpressure, the
/// writer, and so the remote program, blocks when it is too far ahead of the client. Without it, a slow client misses
/// output.
/// </summary>
internal sealed class Scrollback(bool useBackpressure)
{
    public const int MaxUnacknowledgedBytes = 256 * 1024;
    private const int Size = 1 << 20;
    private readonly byte[] _ring = new byte[Size];
    private readonly object _lock = new();
    private long _end;
    private long _acknowledged;
    private bool _closed;

    /// <summary>The total number of bytes written.</summary>
    public long End => Interlocked.Read(ref _end);

    /// <summary>Returns false if the buffer is closed.</summary>
    public bool Write(ReadOnlySpan<byte> bytes)
    {
        lock (_lock)
        {
            while (useBackpressure && !_closed && _end - _acknowledged > MaxUnacknowledgedBytes)
            {
                Monitor.Wait(_lock);
            }

            if (_closed)
            {
                return false;
            }

            var offset = (int)(_end % Size);
            var first = Math.Min(bytes.Length, Size - offset);
            bytes[..first].CopyTo(_ring.AsSpan(offset));
            bytes[first..].CopyTo(_ring);
            _end += bytes.Length;
            return true;
        }
    }

    /// <summary>
    /// Returns the output after the cursor, or from the oldest retained byte; empty if there is none.
    /// </summary>
    public byte[] ReadAfter(ref long cursor, int maxBytes)
    {
        lock (_lock)
        {
            cursor = Math.Clamp(cursor, Math.Max(0, _end - Size), _end);
            var bytes = new byte[Math.Min(maxBytes, _end - cursor)];
            var offset = (int)(cursor % Size);
            var first = Math.Min(bytes.Length, Size - offset);
            _ring.AsSpan(offset, first).CopyTo(bytes);
            _ring.AsSpan(0, bytes.Length - first).CopyTo(bytes.AsSpan(first));
            cursor += bytes.Length;
            return bytes;
        }
    }

    /// <summary>Records that a client has rendered the output up to the cursor.</summary>
    public void Acknowledge(long cursor)
    {
        lock (_lock)
        {
            if (cursor <= _acknowledged || cursor > _end)
            {
                return;
            }

            _acknowledged = cursor;
            Monitor.PulseAll(_lock);
        }
    }

    /// <summary>Closes the buffer and unblocks the writer.</summary>
    public void Close()
    {
        lock (_lock)
        {
            _closed = true;
            Monitor.PulseAll(_lock);
        }
    }
}
