using System.Buffers;
using System.Runtime.InteropServices;
using JpegLibrary;

namespace Jarvis.Simulator.Nvr;

/// <summary>A colour as a JPEG holds it.</summary>
internal readonly record struct Ink(byte Luma, byte Blue, byte Red)
{
    /// <summary>Of red, green and blue from 0 to 255, in a light from 0 to 1.</summary>
    public static Ink Of(double red, double green, double blue, double light = 1)
    {
        // At night a camera sees by infrared: hardly any colour is left.
        var grey = (0.299 * red) + (0.587 * green) + (0.114 * blue);
        var colour = Math.Clamp((light - 0.42) * 2.5, 0, 1);
        (red, green, blue) = (Mix(red), Mix(green), Mix(blue));
        return new(
            Cut((0.299 * red) + (0.587 * green) + (0.114 * blue)),
            Cut(128 - (0.168736 * red) - (0.331264 * green) + (0.5 * blue)),
            Cut(128 + (0.5 * red) - (0.418688 * green) - (0.081312 * blue))
        );

        double Mix(double of) => light * (grey + ((of - grey) * colour));
        static byte Cut(double value) => (byte)Math.Clamp(Math.Round(value), 0, 255);
    }

    public Ink To(Ink other, double share) =>
        new(
            (byte)(Luma + ((other.Luma - Luma) * share)),
            (byte)(Blue + ((other.Blue - Blue) * share)),
            (byte)(Red + ((other.Red - Red) * share))
        );
}

/// <summary>The part of a scene that a picture shows, in shares of its width and height.</summary>
internal readonly record struct Cutout(double Left, double Top, double Width, double Height)
{
    public static Cutout Whole { get; } = new(0, 0, 1, 1);
}

/// <summary>Draws plain shapes, placed by shares of the scene, and gives them as a JPEG.</summary>
internal sealed class Canvas(int width, int height, Cutout shown) : JpegBlockInputReader
{
    private const int Quality = 78;
    private const int GlyphWidth = 4;

    private readonly byte[][] planes = [new byte[width * height], new byte[width * height], new byte[width * height]];

    /// <summary>Brightness and both colours, each of a byte for each dot.</summary>
    public IReadOnlyList<byte[]> Planes => planes;

    public override int Width => width;

    public override int Height => height;

    /// <summary>A colour that goes over into another from top to bottom.</summary>
    public void Fade(double top, double bottom, Ink above, Ink below) =>
        Rows(top, bottom, share => (0, 1, above.To(below, share)));

    public void Box(double left, double top, double wide, double high, Ink ink) =>
        Rows(top, top + high, _ => (left, left + wide, ink));

    /// <summary>Straight sides between an upper and a lower edge.</summary>
    public void Slope(
        double top,
        double bottom,
        (double Left, double Right) above,
        (double Left, double Right) below,
        Ink ink
    ) =>
        Rows(top, bottom, share =>
            (above.Left + ((below.Left - above.Left) * share), above.Right + ((below.Right - above.Right) * share), ink)
        );

    public void Oval(double x, double y, double wide, double high, Ink ink) => Rows(y - high, y + high, share =>
        {
            var half = wide * Math.Sqrt(Math.Max(0, 1 - (((share * 2) - 1) * ((share * 2) - 1))));
            return (x - half, x + half, ink);
        });

    /// <summary>Digits, as cameras write the time into their pictures; placed in the picture itself.</summary>
    public void Digits(string text, Ink ink)
    {
        var dot = Math.Max(1, height / 180);
        foreach (var (place, letter) in text.Index())
        {
            foreach (var (row, dots) in Glyph(letter).Index())
            {
                for (var column = 0; column < GlyphWidth - 1; column++)
                {
                    if ((dots & (4 >> column)) == 0)
                    {
                        continue;
                    }

                    var x = (4 + (place * GlyphWidth) + column) * dot;
                    for (var y = (4 + row) * dot; y < (5 + row) * dot; y++)
                    {
                        Line(y, x, x + dot, ink);
                    }
                }
            }
        }
    }

    public byte[] Jpeg()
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
        // colour in half the width and height, as cameras do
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
            // beyond the edge its last dots go on
            block[i] = plane[(Math.Min(y + (i >> 3), height - 1) * width) + Math.Min(x + (i & 7), width - 1)];
        }
    }

    /// <summary>Three dots a row, from the top.</summary>
    private static int[] Glyph(char letter) =>
        letter switch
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

    private void Rows(double top, double bottom, Func<double, (double Left, double Right, Ink Ink)> at)
    {
        var (first, last) = ((top - shown.Top) / shown.Height * height, (bottom - shown.Top) / shown.Height * height);
        for (var y = (int)Math.Clamp(Math.Round(first), 0, height); y < Math.Clamp(Math.Round(last), 0, height); y++)
        {
            var (left, right, ink) = at((y + 0.5 - first) / (last - first));
            Line(y, Column(left), Column(right), ink);
        }
    }

    private int Column(double x) => (int)Math.Clamp(Math.Round((x - shown.Left) / shown.Width * width), 0, width);

    private void Line(int y, int left, int right, Ink ink)
    {
        if (right <= left || y >= height || right > width)
        {
            return;
        }

        planes[0].AsSpan((y * width) + left, right - left).Fill(ink.Luma);
        planes[1].AsSpan((y * width) + left, right - left).Fill(ink.Blue);
        planes[2].AsSpan((y * width) + left, right - left).Fill(ink.Red);
    }
}
