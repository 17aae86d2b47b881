using System.Buffers.Binary;

namespace Jarvis.Integrations.Cameras;

/// <summary>
/// Splits an MJPEG stream into frames by parsing the JPEG markers, because Frigate sends no content lengths. Data
/// between frames is skipped.
/// </summary>
internal sealed class MjpegFrameReader(Stream stream)
{
    private const int MaxFrameBytes = 8 * 1024 * 1024;
    private const byte MarkerPrefix = 0xFF;
    private byte[] _buffer = new byte[128 * 1024];
    private int _length;

    /// <summary>Returns the next frame, or null at the end of the stream.</summary>
    /// <exception cref="InvalidDataException">A frame exceeds the size limit.</exception>
    public async ValueTask<byte[]?> NextAsync(CancellationToken cancellationToken)
    {
        var start = -1;
        var offset = 0;
        var inScan = false;
        while (true)
        {
            if (
                start < 0
                && (start = _buffer.AsSpan(0, _length).IndexOf((ReadOnlySpan<byte>)[MarkerPrefix, 0xD8, MarkerPrefix]))
                    >= 0
            )
            {
                offset = start + 2;
            }

            if (start >= 0 && FindFrameEnd(ref offset, ref inScan) is { } end)
            {
                var frame = _buffer.AsSpan(start, end - start).ToArray();
                Discard(end);
                return frame;
            }

            // Outside a frame, keep the last bytes, which may begin a start marker. Inside a frame, keep all of it.
            var skipped = start < 0 ? Math.Max(0, _length - 2) : start;
            Discard(skipped);
            if (start >= 0)
            {
                start = 0;
                offset -= skipped;
            }

            if (_length == _buffer.Length)
            {
                if (_length >= MaxFrameBytes)
                {
                    throw new InvalidDataException("The frame exceeds the limit of 8 MiB.");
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

    /// <summary>
    /// Walks the markers to the end of the frame; returns null if more data is needed. Scan data is skipped by
    /// searching for the next marker.
    /// </summary>
    private int? FindFrameEnd(ref int offset, ref bool inScan)
    {
        while (offset + 1 < _length)
        {
            if (inScan)
            {
                var next = _buffer.AsSpan(offset, _length - offset).IndexOf(MarkerPrefix);
                if (next < 0 || offset + next + 1 >= _length)
                {
                    offset = next < 0 ? _length : offset + next;
                    return null;
                }

                offset += next;
                // Stuffed zero bytes and restart markers are part of the scan data.
                if (_buffer[offset + 1] is 0 or (>= 0xD0 and <= 0xD7))
                {
                    offset += 2;
                    continue;
                }

                inScan = false;
            }

            var marker = _buffer[offset + 1];
            if (marker is 0xD9)
            {
                return offset + 2;
            }

            if (marker is MarkerPrefix)
            {
                offset++;
                continue;
            }

            if (offset + 3 >= _length)
            {
                return null;
            }

            offset += 2 + BinaryPrimitives.ReadUInt16BigEndian(_buffer.AsSpan(offset + 2));
            inScan = marker is 0xDA;
        }

        return null;
    }

    private void Discard(int count)
    {
        if (count == 0)
        {
            return;
        }

        _buffer.AsSpan(count, _length - count).CopyTo(_buffer);
        _length -= count;
    }
}
