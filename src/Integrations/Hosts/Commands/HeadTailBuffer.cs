using System.Globalization;
using System.Text;

namespace Jarvis.Integrations.Hosts;

/// <summary>Keeps the beginning and the end of a stream of unlimited length.</summary>
internal sealed class HeadTailBuffer(int maxBytes)
{
    private readonly byte[] _head = new byte[maxBytes / 2];
    private readonly byte[] _tail = new byte[maxBytes / 2];
    private readonly Lock _lock = new();
    private int _headLength;
    private long _bytesAfterHead;

    public long OmittedBytes => Math.Max(0, _bytesAfterHead - _tail.Length);

    public void Add(ReadOnlySpan<byte> bytes)
    {
        lock (_lock)
        {
            var headCount = Math.Min(bytes.Length, _head.Length - _headLength);
            bytes[..headCount].CopyTo(_head.AsSpan(_headLength));
            _headLength += headCount;
            foreach (var value in bytes[headCount..])
            {
                _tail[_bytesAfterHead++ % _tail.Length] = value;
            }
        }
    }

    public override string ToString()
    {
        lock (_lock)
        {
            var tailStart = OmittedBytes > 0 ? (int)(_bytesAfterHead % _tail.Length) : 0;
            byte[] tail =
            [
                .. _tail.AsSpan(tailStart, (int)Math.Min(_bytesAfterHead, _tail.Length) - tailStart),
                .. _tail.AsSpan(0, tailStart),
            ];
            // If nothing is omitted, decode in one piece, because a character may span the head and the tail.
            if (OmittedBytes == 0)
            {
                return Encoding.UTF8.GetString([.. _head.AsSpan(0, _headLength), .. tail]);
            }

            return string.Create(
                CultureInfo.InvariantCulture,
                $"{Encoding.UTF8.GetString(_head)}\n… {OmittedBytes} bytes omitted …\n{Encoding.UTF8.GetString(tail)}"
            );
        }
    }
}
