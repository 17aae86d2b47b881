using Jarvis.Server.SmartHome;

namespace Jarvis.Server.Tests.SmartHome;

public sealed class JpegCutterTests
{
    // Its header holds what looks like an end; its scan a zero after FF, a restart and two FF in a row before the end.
    private static readonly byte[] Picture =
    [
        0xFF,
        0xD8,
        0xFF,
        0xE0,
        0,
        6,
        0xFF,
        0xD9,
        1,
        2,
        0xFF,
        0xDA,
        0,
        4,
        9,
        9,
        5,
        0xFF,
        0,
        7,
        0xFF,
        0xD3,
        8,
        0xFF,
        0xFF,
        0xD9,
    ];

    [Theory]
    [InlineData(1)]
    [InlineData(3)]
    [InlineData(1000)]
    public async Task Pictures_are_cut_at_their_own_ends_however_they_arrive(int piece)
    {
        var border = "\r\n\r\n--frame\r\nContent-Type: image/jpeg\r\n\r\n"u8.ToArray();
        await using var stream = new Drip(
            [.. border, .. Picture, .. border, .. Picture, .. border, .. Picture[..9]],
            piece
        );
        var cutter = new JpegCutter(stream);

        Assert.Equal(Picture, await cutter.NextAsync(TestContext.Current.CancellationToken));
        Assert.Equal(Picture, await cutter.NextAsync(TestContext.Current.CancellationToken));
        Assert.Null(await cutter.NextAsync(TestContext.Current.CancellationToken));
    }

    [Fact]
    public async Task A_picture_without_an_end_is_given_up()
    {
        await using var stream = new Drip([.. Picture[..16], .. new byte[9 * 1024 * 1024]], 1 << 20);
        await Assert.ThrowsAsync<InvalidDataException>(async () =>
            await new JpegCutter(stream).NextAsync(TestContext.Current.CancellationToken)
        );
    }

    /// <summary>Gives no more than so many bytes at once.</summary>
    private sealed class Drip(byte[] all, int piece) : MemoryStream(all)
    {
        public override ValueTask<int> ReadAsync(Memory<byte> buffer, CancellationToken cancellationToken = default) =>
            base.ReadAsync(buffer[..Math.Min(piece, buffer.Length)], cancellationToken);
    }
}
