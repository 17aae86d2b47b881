using Jarvis.Integrations.Cameras;

namespace Jarvis.Server.Tests.Integrations.Cameras;

public sealed class MjpegFrameReaderTests
{
    // The header contains a false end marker. The scan has a stuffed zero, a restart marker and a fill byte before the
    // real end.
    private static readonly byte[] Frame =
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
    public async Task Frames_are_split_at_their_end_markers_for_any_chunk_size(int chunkSize)
    {
        var boundary = "\r\n\r\n--frame\r\nContent-Type: image/jpeg\r\n\r\n"u8.ToArray();
        await using var stream = new ChunkedStream(
            [.. boundary, .. Frame, .. boundary, .. Frame, .. boundary, .. Frame[..9]],
            chunkSize
        );
        var reader = new MjpegFrameReader(stream);

        Assert.Equal(Frame, await reader.NextAsync(TestContext.Current.CancellationToken));
        Assert.Equal(Frame, await reader.NextAsync(TestContext.Current.CancellationToken));
        Assert.Null(await reader.NextAsync(TestContext.Current.CancellationToken));
    }

    [Fact]
    public async Task A_frame_without_an_end_marker_is_rejected()
    {
        await using var stream = new ChunkedStream([.. Frame[..16], .. new byte[9 * 1024 * 1024]], 1 << 20);
        await Assert.ThrowsAsync<InvalidDataException>(async () =>
            await new MjpegFrameReader(stream).NextAsync(TestContext.Current.CancellationToken)
        );
    }

    /// <summary>Returns at most a fixed number of bytes per read.</summary>
    private sealed class ChunkedStream(byte[] data, int chunkSize) : MemoryStream(data)
    {
        public override ValueTask<int> ReadAsync(Memory<byte> buffer, CancellationToken cancellationToken = default) =>
            base.ReadAsync(buffer[..Math.Min(chunkSize, buffer.Length)], cancellationToken);
    }
}
