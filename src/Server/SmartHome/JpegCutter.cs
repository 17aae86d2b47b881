using System.Buffers.Binary;

namespace Jarvis.Server.SmartHome;

/// <summary>Cuts a stream into the JPEGs in it, each by its own end; what lies between them is passed over. Frigate gives no lengths.</summary>
internal sealed class JpegCutter(Stream stream)
{
    private const int Largest = 8 * 1024 * 1024;
    private const byte Mark = 0xFF;
    private byte[] _buffer = new byte[128 * 1024];
    private int _length;

    /// <summary>The next picture; null when the stream has ended.</summary>
    /// <exception cref="InvalidDataException">A picture has no end within reason.</exception>
    public async ValueTask<byte[]?> NextAsync(CancellationToken cancellationToken)
    {
        var (begin, at, scanning) = (-1, 0, false);
        while (true)
        {
            if (begin < 0 && (begin = _buffer.AsSpan(0, _length).IndexOf((ReadOnlySpan<byte>)[Mark, 0xD8, Mark])) >= 0)
            {
                at = begin + 2;
            }

            if (begin >= 0 && End(ref at, ref scanning) is { } end)
            {
                var picture = _buffer.AsSpan(begin, end - begin).ToArray();
                Drop(end);
                return picture;
            }

            // Of what is no picture the last bytes may be the beginning of one; all of a picture stays.
            var waste = begin < 0 ? Math.Max(0, _length - 2) : begin;
            Drop(waste);
            if (begin >= 0)
            {
                (begin, at) = (0, at - waste);
            }

            if (_length == _buffer.Length)
            {
                if (_length >= Largest)
                {
                    throw new InvalidDataException("A picture of more than 8 MiB is not read.");
                }

                Array.Resize(ref _buffer, _length * 2);
            }

            var read = await stream.ReadAsync(_buffer.AsMemory(_length), cancellationToken);
            if (read == 0)
            {
                return null;
            }

            _length += read;
        }
    }

    /// <summary>Goes from one marker to the next; null while the rest has not come. What a scan holds is passed by looking for the next marker.</summary>
    private int? End(ref int at, ref bool scanning)
    {
        while (at + 1 < _length)
        {
            if (scanning)
            {
                var next = _buffer.AsSpan(at, _length - at).IndexOf(Mark);
                if (next < 0 || at + next + 1 >= _length)
                {
                    at = next < 0 ? _length : at + next;
                    return null;
                }

                at += next;
                // A zero after it, and marks that restart the scan, are of the picture's own data.
                if (_buffer[at + 1] is 0 or (>= 0xD0 and <= 0xD7))
                {
                    at += 2;
                    continue;
                }

                scanning = false;
            }

            var marker = _buffer[at + 1];
            if (marker is 0xD9)
            {
                return at + 2;
            }

            if (marker is Mark)
            {
                at++;
                continue;
            }

            if (at + 3 >= _length)
            {
                return null;
            }

            at += 2 + BinaryPrimitives.ReadUInt16BigEndian(_buffer.AsSpan(at + 2));
            scanning = marker is 0xDA;
        }

        return null;
    }

    private void Drop(int count)
    {
        if (count == 0)
        {
            return;
        }

        _buffer.AsSpan(count, _length - count).CopyTo(_buffer);
        _length -= count;
    }
}
