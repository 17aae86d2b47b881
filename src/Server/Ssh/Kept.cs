using System.Globalization;
using System.Text;

namespace Jarvis.Server.Ssh;

/// <summary>The beginning and the end of a stream that may be without end.</summary>
internal sealed class Kept(int most)
{
    private readonly byte[] _head = new byte[most / 2];
    private readonly byte[] _tail = new byte[most / 2];
    private readonly Lock _lock = new();
    private int _first;
    private long _after;

    public long LeftOut => Math.Max(0, _after - _tail.Length);

    public void Add(ReadOnlySpan<byte> bytes)
    {
        lock (_lock)
        {
            var first = Math.Min(bytes.Length, _head.Length - _first);
            bytes[..first].CopyTo(_head.AsSpan(_first));
            _first += first;
            foreach (var value in bytes[first..])
            {
                _tail[_after++ % _tail.Length] = value;
            }
        }
    }

    public override string ToString()
    {
        lock (_lock)
        {
            var begin = LeftOut > 0 ? (int)(_after % _tail.Length) : 0;
            byte[] end =
            [
                .. _tail.AsSpan(begin, (int)Math.Min(_after, _tail.Length) - begin),
                .. _tail.AsSpan(0, begin),
            ];
            // In one piece where nothing is missing: a letter may lie across the middle.
            if (LeftOut == 0)
            {
                return Encoding.UTF8.GetString([.. _head.AsSpan(0, _first), .. end]);
            }

            return string.Create(
                CultureInfo.InvariantCulture,
                $"{Encoding.UTF8.GetString(_head)}\n… {LeftOut} bytes left out …\n{Encoding.UTF8.GetString(end)}"
            );
        }
    }
}
