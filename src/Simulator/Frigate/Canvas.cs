using System.Buffers;
using System.Runtime.InteropServices;
using JpegLibrary;

namespace Jarvis.Simulator.Frigate;

/// <summary>The part of a scene that an image shows, in fractions of the scene's width and height.</summary>
internal readonly record struct Viewport(double Left, double Top, double Width, double Height)
{
    public static Viewport Full { get; } = new(0, 0, 1, 1);
}

/// <summary>Draws simple shapes in scene coordinates (0 to 1) and encodes the result as a JPEG.</summary>
internal sealed class Canvas(int width, int height, Viewport viewport) : JpegBlockInputReader
{
    private const int Quality = 78;
    private const int GlyphWidth = 4;

    private readonly byte[][] planes = [new byte[width * height], new byte[width * height], new byte[width * height]];

    /// <summary>The Y, Cb and Cr planes, each with one byte per pixel.</summary>
    public IReadOnlyList<byte[]> Planes => planes;

    public override int Width => width;

    public override int Height => height;

    /// <summary>Fills rows with a vertical gradient.</summary>
    public void FillGradient(double top, double bottom, YCbCrColor above, YCbCrColor below) =>
        FillRows(top, bottom, fraction => (0, 1, above.Lerp(below, fraction)));

    public void FillRectangle(double left, double top, double boxWidth, double boxHeight, YCbCrColor color) =>
        FillRows(top, top + boxHeight, _ => (left, left + boxWidth, color));

    /// <summary>Fills the trapezoid between a top and a bottom edge.</summary>
    public void FillTrapezoid(
        double top,
        double bottom,
        (double Left, double Right) above,
        (double Left, double Right) below,
        YCbCrColor color
    ) =>
        FillRows(top, bottom, fraction =>
            (
                above.Left + ((below.Left - above.Left) * fraction),
                above.Right + ((below.Right - above.Right) * fraction),
                color
            )
        );

    public void FillEllipse(double x, double y, double radiusX, double radiusY, YCbCrColor color) =>
        FillRows(y - radiusY, y + radiusY, fraction =>
        {
            var half = radiusX * Math.Sqrt(Math.Max(0, 1 - (((fraction * 2) - 1) * ((fraction * 2) - 1))));
            return (x - half, x + half, color);
        });

    /// <summary>Draws a camera-style timestamp, positioned in image coordinates.</summary>
    public void DrawDigits(string text, YCbCrColor color)
    {
        var scale = Math.Max(1, height / 180);
        foreach (var (index, character) in text.Index())
        {
            foreach (var (row, rowBits) in GetGlyph(character).Index())
            {
                for (var column = 0; column < GlyphWidth - 1; column++)
                {
                    if ((rowBits & (4 >> column)) == 0)
                    {
                        continue;
                    }

                    var x = (4 + (index * GlyphWidth) + column) * scale;
                    for (var y = (4 + row) * scale; y < (5 + row) * scale; y++)
                    {
                        FillSpan(y, x, x + scale, color);
                    }
                }
            }
        }
    }

    public byte[] ToJpeg()
    {
        var encoder = new JpegEncoder();
        var bits = JpegElementPrecision.Precision8Bit;
        encoder.SetQuantizationTable(
            JpegStandardQuantizationTable.ScaleByQuality(
                JpegStandardQuantizationTable.GetLuminanceTable(bits, 0),
                Quality
            )
        );
        encoder.SetQuantizationTable(
            JpegStandardQuantizationTable.ScaleByQuality(
                JpegStandardQuantizationTable.GetChrominanceTable(bits, 1),
                Quality
            )
        );
        encoder.SetHuffmanTable(true, 0, JpegStandardHuffmanEncodingTable.GetLuminanceDCTable());
        encoder.SetHuffmanTable(false, 0, JpegStandardHuffmanEncodingTable.GetLuminanceACTable());
        encoder.SetHuffmanTable(true, 1, JpegStandardHuffmanEncodingTable.GetChrominanceDCTable());
        encoder.SetHuffmanTable(false, 1, JpegStandardHuffmanEncodingTable.GetChrominanceACTable());
        // 4:2:0 chroma subsampling, as cameras use.
        encoder.AddComponent(1, 0, 0, 0, 2, 2);
        encoder.AddComponent(2, 1, 1, 1, 1, 1);
        encoder.AddComponent(3, 1, 1, 1, 1, 1);
        encoder.SetInputReader(this);
        var output = new ArrayBufferWriter<byte>(32 * 1024);
        encoder.SetOutput(output);
        encoder.Encode();
        return output.WrittenSpan.ToArray();
    }

    public override void ReadBlock(ref short blockRef, int componentIndex, int x, int y)
    {
        var block = MemoryMarshal.CreateSpan(ref blockRef, 64);
        var plane = planes[componentIndex];
        for (var i = 0; i < 64; i++)
        {
            // Repeats the edge pixels beyond the image.
            block[i] = plane[(Math.Min(y + (i >> 3), height - 1) * width) + Math.Min(x + (i & 7), width - 1)];
        }
    }

    /// <summary>Returns the glyph's rows from the top, three pixels per row.</summary>
    private static int[] GetGlyph(char character) =>
        character switch
        {
            '0' => [7, 5, 5, 5, 7],
            '1' => [2, 6, 2, 2, 7],
            '2' => [7, 1, 7, 4, 7],
            '3' => [7, 1, 7, 1, 7],
            '4' => [5, 5, 7, 1, 1],
            '5' => [7, 4, 7, 1, 7],
            '6' => [7, 4, 7, 5, 7],
            '7' => [7, 1, 2, 2, 2],
            '8' => [7, 5, 7, 5, 7],
            '9' => [7, 5, 7, 1, 7],
            ':' => [0, 2, 0, 2, 0],
            '-' => [0, 0, 7, 0, 0],
            _ => [],
        };

    private void FillRows(double top, double bottom, Func<double, (double Left, double Right, YCbCrColor Ink)> getSpan)
    {
        var first = (top - viewport.Top) / viewport.Height * height;
        var last = (bottom - viewport.Top) / viewport.Height * height;
        for (var y = (int)Math.Clamp(Math.Round(first), 0, height); y < Math.Clamp(Math.Round(last), 0, height); y++)
        {
            var (left, right, color) = getSpan((y + 0.5 - first) / (last - first));
            FillSpan(y, ToColumn(left), ToColumn(right), color);
        }
    }

    private int ToColumn(double x) =>
        (int)Math.Clamp(Math.Round((x - viewport.Left) / viewport.Width * width), 0, width);

    private void FillSpan(int y, int left, int right, YCbCrColor color)
    {
        if (right <= left || y >= height || right > width)
        {
            return;
        }

        planes[0].AsSpan((y * width) + left, right - left).Fill(color.Luma);
        planes[1].AsSpan((y * width) + left, right - left).Fill(color.Cb);
        planes[2].AsSpan((y * width) + left, right - left).Fill(color.Cr);
    }
}
