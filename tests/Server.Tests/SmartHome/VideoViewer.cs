using System.Buffers.Binary;
using System.Text;

namespace Jarvis.Server.Tests.SmartHome;

/// <summary>Somebody who watches the live video of a camera, and reads it as a player does: box by box.</summary>
internal sealed class VideoViewer(HttpResponseMessage answer, Stream stream) : IDisposable
{
    private const int FirstNumber = 12;
    private const int FirstFlags = 48;

    private static CancellationToken Stop => TestContext.Current.CancellationToken;

    public string? ContentType => answer.Content.Headers.ContentType?.ToString();

    public static async Task<VideoViewer> OpenAsync(HttpClient http, string path, string bearer)
    {
        using var request = new HttpRequestMessage(HttpMethod.Get, path);
        request.Headers.Authorization = new("Bearer", bearer);
        var answer = await http.SendAsync(request, HttpCompletionOption.ResponseHeadersRead, Stop);
        Assert.True(answer.IsSuccessStatusCode, $"{answer.StatusCode}");
        var viewer = new VideoViewer(answer, await answer.Content.ReadAsStreamAsync(Stop));
        Assert.Equal(("ftyp", "moov"), ((await viewer.BoxAsync())?.Kind, (await viewer.BoxAsync())?.Kind));
        return viewer;
    }

    /// <summary>The next picture as go2rtc counted it; null when the video is over.</summary>
    public async Task<(uint Number, bool IsKeyframe)?> NextAsync()
    {
        if (await BoxAsync() is not var (kind, head))
        {
            return null;
        }

        Assert.Equal(("moof", "mdat"), (kind, (await BoxAsync())?.Kind));
        return (
            BinaryPrimitives.ReadUInt32BigEndian(head.AsSpan(FirstNumber)),
            (BinaryPrimitives.ReadUInt32BigEndian(head.AsSpan(FirstFlags)) & 0x10000) == 0
        );
    }

    /// <summary>Reads so many pictures, and holds each to be the one after the last.</summary>
    public async Task<uint> WatchAsync(int pictures, uint? last = null)
    {
        for (; pictures > 0; pictures--)
        {
            var (number, isKeyframe) = Assert.NotNull(await NextAsync());
            Assert.True(last is null ? isKeyframe : number == last + 1, $"{number} after {last}");
            last = number;
        }

        return last!.Value;
    }

    public void Dispose() => answer.Dispose();

    private async Task<(string Kind, byte[] Content)?> BoxAsync()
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
