using System.Buffers.Binary;
using System.IO.Compression;

namespace Jarvis.Server.Messaging;

/// <summary>An index into the palette of a <see cref="ChartCanvas"/>.</summary>
internal enum ChartColor : byte
{
    Background,
    Grid,
    Text,
    Area,
    Line,
}

/// <summary>
/// A small image with a palette and a pixel font for axis labels. A graphics library would add native code and fonts to
/// every installation for this one picture.
/// </summary>
internal sealed class ChartCanvas(int width, int height)
{
    public const int TextHeight = GlyphHeight * Scale;
    private const int GlyphWidth = 5;
    private const int GlyphHeight = 7;
    private const int Scale = 3;
    private const int Advance = (GlyphWidth + 1) * Scale;
    private const string Characters = "0123456789.-dhimnow";

    /// <summary>Five bytes in hexadecimal for each character: its columns, with the top pixel in the lowest bit.</summary>
    private const string Glyphs =
        "3E5149453E00427F400042615149462141454B311814127F1027454545393C4A49493001710905033649494936064949291E"
        + "00606000000808080808384444487F7F0804047800447D40007C041804787C0804047838444444383C4030403C";

    private const string Palette = "FFFFFF" + "C9CED6" + "30343B" + "DCE9FB" + "1F6FEB";

    private readonly byte[] _pixels = new byte[width * height];

    public ChartColor this[int x, int y] => (ChartColor)_pixels[(y * width) + x];

    public static int MeasureText(string text) => text.Length * Advance;

    /// <summary>Fills the part of a rectangle that is inside the image.</summary>
    public void Fill(int left, int top, int columns, int rows, ChartColor color)
    {
        for (var y = Math.Max(top, 0); y < Math.Min(top + rows, height); y++)
        {
            for (var x = Math.Max(left, 0); x < Math.Min(left + columns, width); x++)
            {
                _pixels[(y * width) + x] = (byte)color;
            }
        }
    }

    /// <summary>A character that the font lacks becomes a space.</summary>
    public void DrawText(string text, int left, int top)
    {
        foreach (var (position, character) in text.Index())
        {
            var index = Characters.IndexOf(character, StringComparison.Ordinal);
            var columns = index < 0 ? [] : Convert.FromHexString(Glyphs.AsSpan(index * GlyphWidth * 2, GlyphWidth * 2));
            foreach (var (column, bits) in columns.Index())
            {
                foreach (var row in Enumerable.Range(0, GlyphHeight).Where(row => (bits & (1 << row)) != 0))
                {
                    Fill(
                        left + (position * Advance) + (column * Scale),
                        top + (row * Scale),
                        Scale,
                        Scale,
                        ChartColor.Text
                    );
                }
            }
        }
    }

    public byte[] ToPng()
    {
        const byte bitDepth = 8;
        const byte indexedColor = 3;
        const byte noFilter = 0;
        using var data = new MemoryStream();
        using (var compressor = new ZLibStream(data, CompressionLevel.Optimal, leaveOpen: true))
        {
            for (var y = 0; y < height; y++)
            {
                compressor.WriteByte(noFilter);
                compressor.Write(_pixels, y * width, width);
            }
        }

        byte[] header = [.. ToBigEndian((uint)width), .. ToBigEndian((uint)height), bitDepth, indexedColor, 0, 0, 0];
        return
        [
            0x89,
            .. "PNG\r\n\u001a\n"u8,
            .. CreateChunk("IHDR"u8, header),
            .. CreateChunk("PLTE"u8, Convert.FromHexString(Palette)),
            .. CreateChunk("IDAT"u8, data.ToArray()),
            .. CreateChunk("IEND"u8, []),
        ];
    }

    private static byte[] CreateChunk(ReadOnlySpan<byte> type, byte[] data)
    {
        byte[] content = [.. type, .. data];
        return [.. ToBigEndian((uint)data.Length), .. content, .. ToBigEndian(ComputeCrc32(content))];
    }

    private static uint ComputeCrc32(byte[] bytes)
    {
        var crc = uint.MaxValue;
        foreach (var value in bytes)
        {
            crc ^= value;
            for (var bit = 0; bit < 8; bit++)
            {
                crc = (crc >> 1) ^ ((crc & 1) * 0xEDB88320);
            }
        }

        return ~crc;
    }

    private static byte[] ToBigEndian(uint value)
    {
        var bytes = new byte[sizeof(uint)];
        BinaryPrimitives.WriteUInt32BigEndian(bytes, value);
        return bytes;
    }
}
