using System.Net;
using Jarvis.Integrations.Cameras;
using Microsoft.Extensions.Time.Testing;
using static Jarvis.Server.Tests.Integrations.Cameras.Mp4Boxes;

namespace Jarvis.Server.Tests.Integrations.Cameras;

/// <summary>Browsers that cannot play a stream fetch the same live video as HLS segments.</summary>
[Collection(nameof(CameraMemoryTestGroup))]
public sealed class HlsTests
{
    private const int FramesPerSecond = 10;

    private static CancellationToken Stop => TestContext.Current.CancellationToken;

    [Fact]
    public async Task Players_get_every_frame_share_one_stream_and_resume_after_an_interruption()
    {
        await using var rig = await CameraRig.StartAsync();
        var camera = (await rig.RequestAsync("/api/cameras")).GetProperty("cameras")[0];
        var address = camera.GetProperty("playlist").GetString()!;
        using var other = await rig.PlayUntilAsync(
            VideoViewer.OpenAsync(rig.Server.Http, camera.GetProperty("video").GetString()!, await rig.BearerAsync())
        );
        var firstRequests = Enumerable.Range(0, 20).Select(_ => GetPlaylistAsync(rig, address));
        var playlist = (await rig.PlayUntilAsync(Task.WhenAll(firstRequests)))[0];

        uint? last = null;
        var (lastSegment, init) = (playlist.Segments[0].Number - 1, playlist.Init);
        for (var end = lastSegment + 4; lastSegment < end; playlist = await ReloadPlaylistAsync(rig, address))
        {
            Assert.Equal(
                (init, lastSegment + 1),
                (playlist.Init, Math.Max(lastSegment + 1, playlist.Segments[0].Number))
            );
            foreach (var (number, seconds, url) in playlist.Segments.Where(s => s.Number > lastSegment))
            {
                Assert.Equal((lastSegment + 1, 4), (number, seconds));
                using var viewer = new VideoViewer(new(), new MemoryStream(await GetBytesAsync(rig, url)));
                for (var i = 0; i < 40; i++)
                {
                    var (frame, isKeyframe) = Assert.NotNull(await viewer.NextAsync());
                    Assert.Equal((last + 1 ?? frame, i == 0), (frame, isKeyframe));
                    last = frame;
                }

                Assert.Null(await viewer.NextAsync());
                lastSegment = number;
            }
        }

        Assert.Equal("ftyp"u8.ToArray(), (await GetBytesAsync(rig, init))[4..8]);
        var whole = await GetBytesAsync(rig, playlist.Segments[^1].Address);
        using var part = await GetAsync(rig, playlist.Segments[^1].Address, "bytes=100-1099");
        Assert.Equal(
            (HttpStatusCode.PartialContent, $"bytes 100-1099/{whole.Length}"),
            (part.StatusCode, $"{part.Content.Headers.ContentRange}")
        );
        Assert.Equal(whole[100..1100], await part.Content.ReadAsByteArrayAsync(Stop));
        Assert.Equal((1, 1), (Assert.Single(rig.Nvr.VideoCounts).Value, rig.Nvr.OpenVideos));

        rig.Server.Time.Advance(TimeSpan.FromSeconds(10));
        rig.Nvr.DropVideos();
        var after = await ReloadPlaylistAsync(rig, address);
        while (after.Init == init)
        {
            after = await ReloadPlaylistAsync(rig, address);
        }

        Assert.True(
            after.Segments[0].Number > playlist.Segments[^1].Number && after.Discontinuities > playlist.Discontinuities,
            $"{after} after {playlist}"
        );
        using var expired = await GetAsync(rig, playlist.Segments[^1].Address);
        Assert.Equal(HttpStatusCode.NotFound, expired.StatusCode);
        Assert.Contains(
            "The playlist lists the available segments",
            await expired.Content.ReadAsStringAsync(Stop),
            StringComparison.Ordinal
        );

        Assert.Equal((2, 1), (Assert.Single(rig.Nvr.VideoCounts).Value, rig.Nvr.OpenVideos));
        await rig.UntilAsync(() => Task.FromResult(rig.Nvr.OpenVideos == 0));
    }

    [Theory]
    [InlineData(5, 20, 2)]
    [InlineData(10, 20, 2)]
    [InlineData(25, 25, 3)]
    [InlineData(100, 100, 10)]
    public async Task A_segment_has_whole_groups_of_pictures_and_lasts_at_least_two_seconds(
        int perKeyframe,
        int perSegment,
        int target
    )
    {
        using var stream = new HlsStream(new FakeTimeProvider());
        await stream.ReadAsync(Video(3_001, perKeyframe));

        var playlist = HlsPlaylist.Parse(stream.BuildPlaylist("init", n => $"{n}"));

        Assert.Equal((target, 5), (playlist.Target, playlist.Segments.Count));
        Assert.All(playlist.Segments, s => Assert.Equal((double)perSegment / FramesPerSecond, s.Seconds));
        Assert.Equal(stream.FirstSequenceNumber + (3_000 / perSegment) - 1, playlist.Segments[^1].Number);
        // A player with the previous playlist can still fetch all of its segments.
        Assert.All(Enumerable.Range(0, 11), i => Assert.NotNull(stream.Find(playlist.Segments[^1].Number - i)));
        Assert.Null(stream.Find(playlist.Segments[^1].Number - 11));
    }

    [Fact]
    public async Task More_segments_are_listed_after_a_long_keyframe_interval()
    {
        using var stream = new HlsStream(new FakeTimeProvider());
        await stream.ReadAsync(Video(2_001, 20, first: 100));

        var playlist = HlsPlaylist.Parse(stream.BuildPlaylist("init", n => $"{n}"));

        Assert.Equal((10, 15), (playlist.Target, playlist.Segments.Count));
        Assert.NotNull(stream.Find(playlist.Segments[0].Number - 10));
    }

    [Fact]
    public async Task The_buffer_stays_small_however_large_the_frames_are()
    {
        using var stream = new HlsStream(new FakeTimeProvider());
        var before = GC.GetTotalMemory(forceFullCollection: true);
        await stream.ReadAsync(Video(1_001, 20, length: 350_000));
        var after = GC.GetTotalMemory(forceFullCollection: true);

        Assert.True(after - before < 42 * 1024 * 1024, $"{after - before:N0} bytes of 350 000 000 are kept.");
        Assert.Equal(3, HlsPlaylist.Parse(stream.BuildPlaylist("init", n => $"{n}")).Segments.Count);
        await Assert.ThrowsAsync<InvalidDataException>(() => stream.ReadAsync(Video(100, 40, length: 350_000)));
    }

    private static async IAsyncEnumerable<(string, VideoSegment)> Video(
        int frames,
        int perKeyframe,
        int length = 3,
        int first = 0
    )
    {
        yield return ("video/mp4", new(Init(FramesPerSecond), IsInit: true, IsKeyframe: false));
        for (var i = 0; i < frames; i++)
        {
            yield return (
                "video/mp4",
                new(
                    Fragment((uint)i, Keyframe, length),
                    IsInit: false,
                    IsKeyframe: i == 0 || i >= first && i % perKeyframe == 0
                )
            );
            if (i % 100 == 0)
            {
                await Task.Yield();
            }
        }
    }

    /// <summary>Waits between two requests, as a player does.</summary>
    private static async Task<HlsPlaylist> ReloadPlaylistAsync(CameraRig rig, string address)
    {
        await rig.AdvanceAsync(TimeSpan.FromMilliseconds(500));
        return await rig.PlayUntilAsync(GetPlaylistAsync(rig, address));
    }

    private static async Task<HlsPlaylist> GetPlaylistAsync(CameraRig rig, string address)
    {
        using var response = await GetAsync(rig, address);
        var text = await response.Content.ReadAsStringAsync(Stop);
        Assert.True(response.IsSuccessStatusCode, text);
        Assert.Equal("application/vnd.apple.mpegurl", response.Content.Headers.ContentType?.MediaType);
        return HlsPlaylist.Parse(text);
    }

    private static async Task<byte[]> GetBytesAsync(CameraRig rig, string address)
    {
        using var response = await GetAsync(rig, address);
        Assert.Equal(
            (HttpStatusCode.OK, "video/mp4"),
            (response.StatusCode, response.Content.Headers.ContentType?.MediaType)
        );
        return await response.Content.ReadAsByteArrayAsync(Stop);
    }

    /// <summary>Sends no token, like a browser's native player.</summary>
    private static async Task<HttpResponseMessage> GetAsync(CameraRig rig, string address, string? range = null)
    {
        using var request = new HttpRequestMessage(HttpMethod.Get, address);
        if (range is not null)
        {
            request.Headers.Add("Range", range);
        }

        return await rig.Server.Http.SendAsync(request, Stop);
    }
}
