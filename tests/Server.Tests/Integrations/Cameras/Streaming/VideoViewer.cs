using System.Buffers.Binary;
using System.Text;

namespace Jarvis.Server.Tests.Integrations.Cameras;

/// <summary>Reads a camera's live video box by box, like a player.</summary>
internal sealed class VideoViewer(HttpResponseMessage response, Stream stream) : IDisposable
{
    private const int SequenceNumberOffset = 12;
    private const int SampleFlagsOffset = 48;

    private static CancellationToken Stop => TestContext.Current.CancellationToken;

    public string? ContentType => response.Content.Headers.ContentType?.ToString();

    public static async Task<VideoViewer> OpenAsync(HttpClient http, string path, string bearer)
    {
        using var request = new HttpRequestMessage(HttpMethod.Get, path);
        request.Headers.Authorization = new("Bearer", bearer);
        var response = await http.SendAsync(request, HttpCompletionOption.ResponseHeadersRead, Stop);
        Assert.True(response.IsSuccessStatusCode, $"{response.StatusCode}");
        var viewer = new VideoViewer(response, await response.Content.ReadAsStreamAsync(Stop));
        Assert.Equal(("ftyp", "moov"), ((await viewer.ReadBoxAsync())?.Kind, (await viewer.ReadBoxAsync())?.Kind));
        return viewer;
    }

    /// <summary>Returns the next frame with its go2rtc sequence number; null at the end of the video.</summary>
    public async Task<(uint Number, bool IsKeyframe)?> NextAsync()
    {
        if (await ReadBoxAsync() is not var (kind, head))
        {
            return null;
        }

        Assert.Equal(("moof", "mdat"), (kind, (await ReadBoxAsync())?.Kind));
        return (
            BinaryPrimitives.ReadUInt32BigEndian(head.AsSpan(SequenceNumberOffset)),
            (BinaryPrimitives.ReadUInt32BigEndian(head.AsSpan(SampleFlagsOffset)) & 0x10000) == 0
        );
    }

    /// <summary>Reads a number of frames and asserts that they are consecutive.</summary>
    public async Task<uint> ReadFramesAsync(int frames, uint? last = null)
    {
        for (; frames > 0; frames--)
        {
            var (number, isKeyframe) = Assert.NotNull(await NextAsync());
            Assert.True(last is null ? isKeyframe : number == last + 1, $"{number} after {last}");
            last = number;
        }

        return last!.Value;
    }

    public void Dispose() => response.Dispose();

    private async Task<(string Kind, byte[] Content)?> ReadBoxAsync()
    {
        var header = new byte[8];
        var read = await stream.ReadAtLeastAsync(header, header.Length, throwOnEndOfStream: false, Stop);
        if (read == 0)
        {
            return null;
        }

        Assert.Equal(header.Length, read);
        var content = new byte[BinaryPrimitives.ReadUInt32BigEndian(header) - header.Length];
        await stream.ReadExactlyAsync(content, Stop);
        return (Encoding.ASCII.GetString(header, 4, 4), content);
    }
}
