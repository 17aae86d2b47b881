using System.Buffers.Binary;
using System.IO.Compression;
using Jarvis.Server.Messaging;

namespace Jarvis.Server.Tests.Server.Messaging;

public sealed class LineChartTests
{
    private static readonly ChartPoint[] WithGap =
    [
        new(0, 100),
        new(900, 100),
        new(1800, null),
        new(2700, 50),
        new(3600, 50),
    ];

    [Fact]
    public void Values_are_scaled_from_zero_and_missing_data_leaves_a_gap()
    {
        var canvas = LineChart.Draw(WithGap);

        Assert.Equal((ChartColor.Line, ChartColor.Line), (canvas[200, 30], canvas[800, 255]));
        Assert.DoesNotContain(Enumerable.Range(0, 480), y => canvas[450, y] is ChartColor.Line or ChartColor.Area);
    }

    [Theory]
    [InlineData(0)]
    [InlineData(1e-9)]
    [InlineData(1023.9)]
    public void The_image_is_a_png_with_every_row(double value)
    {
        var png = LineChart.Render([new(0, value), new(0, value)]);

        Assert.Equal("89504E470D0A1A0A", Convert.ToHexString(png[..8]));
        // The checksum of the empty last chunk is the same in every PNG file.
        Assert.Equal("0000000049454E44AE426082", Convert.ToHexString(png[^12..]));
        var start = png.AsSpan().IndexOf("IDAT"u8);
        using var data = new MemoryStream(png, start + 4, BinaryPrimitives.ReadInt32BigEndian(png.AsSpan(start - 4)));
        using var decompressor = new ZLibStream(data, CompressionMode.Decompress);
        using var rows = new MemoryStream();
        decompressor.CopyTo(rows);
        Assert.Equal((960 + 1) * 540, rows.Length);
    }
}
