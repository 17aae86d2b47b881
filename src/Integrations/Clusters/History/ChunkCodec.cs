using System.Buffers;
using System.IO.Compression;

namespace Jarvis.Integrations.Clusters;

/// <summary>
/// Compresses the series of one target group: delta encoding over time, separate planes for low and high bytes, then
/// Brotli.
/// </summary>
internal static class ChunkCodec
{
    private const byte Version = 1;
    private const int Window = 16;

    /// <param name="values">The series, concatenated. All have the same length.</param>
    /// <param name="points">The number of points per series.</param>
    /// <param name="quality">The Brotli quality, 0 to 11.</param>
    public static byte[] Encode(ReadOnlySpan<ushort> values, int points, int quality)
    {
        var planes = ArrayPool<byte>.Shared.Rent(values.Length * 2);
        var packed = ArrayPool<byte>.Shared.Rent(BrotliEncoder.GetMaxCompressedLength(values.Length * 2) + 1);
        try
        {
            for (var i = 0; i < values.Length; i++)
            {
                var delta = (short)(values[i] - (i % points == 0 ? 0 : values[i - 1]));
                var zigzag = (ushort)((delta << 1) ^ (delta >> 15));
                (planes[i], planes[values.Length + i]) = ((byte)zigzag, (byte)(zigzag >> 8));
            }

            packed[0] = Version;
            if (
                !BrotliEncoder.TryCompress(
                    planes.AsSpan(0, values.Length * 2),
                    packed.AsSpan(1),
                    out var written,
                    quality,
                    Window
                )
            )
            {
                throw new InvalidOperationException("The Brotli output buffer is too small.");
            }

            return packed.AsSpan(0, written + 1).ToArray();
        }
        finally
        {
            ArrayPool<byte>.Shared.Return(planes);
            ArrayPool<byte>.Shared.Return(packed);
        }
    }

    /// <summary>Returns false if the data is not a valid chunk of the expected size.</summary>
    public static bool TryDecode(ReadOnlySpan<byte> packed, Span<ushort> values, int points)
    {
        if (packed.Length < 2 || packed[0] != Version)
        {
            return false;
        }

        var planes = ArrayPool<byte>.Shared.Rent(values.Length * 2);
        try
        {
            if (
                !BrotliDecoder.TryDecompress(packed[1..], planes.AsSpan(0, values.Length * 2), out var written)
                || written != values.Length * 2
            )
            {
                return false;
            }

            for (var i = 0; i < values.Length; i++)
            {
                var zigzag = (ushort)(planes[i] | planes[values.Length + i] << 8);
                values[i] = (ushort)((i % points == 0 ? 0 : values[i - 1]) + (short)((zigzag >> 1) ^ -(zigzag & 1)));
            }

            return true;
        }
        finally
        {
            ArrayPool<byte>.Shared.Return(planes);
        }
    }
}
