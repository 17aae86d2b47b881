using System.Net;
using Jarvis.Server.SmartHome;
using Jarvis.Simulator;
using Microsoft.Extensions.Time.Testing;
using static Jarvis.Server.Tests.SmartHome.Mp4Boxes;

namespace Jarvis.Server.Tests.SmartHome;

/// <summary>Browsers that take no stream fetch the same live video segment by segment.</summary>
[Collection(nameof(Undisturbed))]
public sealed class HlsTests
{
    private const int PerSecond = 10;

    private static CancellationToken Stop => TestContext.Current.CancellationToken;

    [Fact]
    public async Task Players_see_every_picture_share_the_one_stream_and_go_on_after_it_broke_off()
    {
        await using var rig = await CameraRig.StartAsync(
            clock: new ScaledTimeProvider(TimeProvider.System.GetUtcNow(), 4)
        );
        var camera = (await rig.AskAsync("/api/cameras")).GetProperty("cameras")[0];
        var address = camera.GetProperty("playlist").GetString()!;
        using var other = await VideoViewer.OpenAsync(
            rig.Server.Http,
            camera.GetProperty("video").GetString()!,
            await rig.BearerAsync()
        );
        var list = (await Task.WhenAll(Enumerable.Range(0, 20).Select(_ => ListAsync(rig, address))))[0];

        uint? last = null;
        var (seen, init) = (list.Segments[0].Number - 1, list.Init);
        for (var end = seen + 4; seen < end; list = await ListAsync(rig, address))
        {
            Assert.Equal((init, seen + 1), (list.Init, Math.Max(seen + 1, list.Segments[0].Number)));
            foreach (var (number, seconds, at) in list.Segments.Where(s => s.Number > seen))
            {
                Assert.Equal((seen + 1, 4), (number, seconds));
                using var viewer = new VideoViewer(new(), new MemoryStream(await BytesAsync(rig, at)));
                for (var i = 0; i < 40; i++)
                {
                    var (picture, isKeyframe) = Assert.NotNull(await viewer.NextAsync());
                    Assert.Equal((last + 1 ?? picture, i == 0), (picture, isKeyframe));
                    last = picture;
                }

                Assert.Null(await viewer.NextAsync());
                seen = number;
            }
        }

        Assert.Equal("ftyp"u8.ToArray(), (await BytesAsync(rig, init))[4..8]);
        var whole = await BytesAsync(rig, list.Segments[^1].Address);
        using var part = await GetAsync(rig, list.Segments[^1].Address, "bytes=100-1099");
        Assert.Equal(
            (HttpStatusCode.PartialContent, $"bytes 100-1099/{whole.Length}"),
            (part.StatusCode, $"{part.Content.Headers.ContentRange}")
        );
        Assert.Equal(whole[100..1100], await part.Content.ReadAsByteArrayAsync(Stop));
        Assert.Equal((1, 1), (Assert.Single(rig.Nvr.Videos).Value, rig.Nvr.OpenVideos));

        rig.Server.Time.Advance(TimeSpan.FromSeconds(10));
        rig.Nvr.DropVideos();
        var after = await ListAsync(rig, address);
        while (after.Init == init)
        {
            after = await ListAsync(rig, address);
        }

        Assert.True(
            after.Segments[0].Number > list.Segments[^1].Number && after.Discontinuities > list.Discontinuities,
            $"{after} after {list}"
        );
        using var gone = await GetAsync(rig, list.Segments[^1].Address);
        Assert.Equal(HttpStatusCode.NotFound, gone.StatusCode);
        Assert.Contains(
            "the playlist names those that are",
            await gone.Content.ReadAsStringAsync(Stop),
            StringComparison.Ordinal
        );

        Assert.Equal((2, 1), (Assert.Single(rig.Nvr.Videos).Value, rig.Nvr.OpenVideos));
        await rig.UntilAsync(() => Task.FromResult(rig.Nvr.OpenVideos == 0));
    }

    [Theory]
    [InlineData(5, 20, 2)]
    [InlineData(10, 20, 2)]
    [InlineData(25, 25, 3)]
    [InlineData(100, 100, 10)]
    public async Task A_segment_has_whole_groups_of_pictures_and_two_seconds_at_least(
        int perKeyframe,
        int perSegment,
        int target
    )
    {
        using var stream = new HlsStream(new FakeTimeProvider());
        await stream.ReadAsync(Video(3_001, perKeyframe));

        var list = HlsPlaylist.Read(stream.List("init", n => $"{n}"));

        Assert.Equal((target, 5), (list.Target, list.Segments.Count));
        Assert.All(list.Segments, s => Assert.Equal((double)perSegment / PerSecond, s.Seconds));
        Assert.Equal(stream.First + (3_000 / perSegment) - 1, list.Segments[^1].Number);
        // Who read the list before this one still gets all of it.
        Assert.All(Enumerable.Range(0, 11), i => Assert.NotNull(stream.Find(list.Segments[^1].Number - i)));
        Assert.Null(stream.Find(list.Segments[^1].Number - 11));
    }

    [Fact]
    public async Task Where_keyframes_once_came_seldom_more_segments_are_listed()
    {
        using var stream = new HlsStream(new FakeTimeProvider());
        await stream.ReadAsync(Video(2_001, 20, first: 100));

        var list = HlsPlaylist.Read(stream.List("init", n => $"{n}"));

        Assert.Equal((10, 15), (list.Target, list.Segments.Count));
        Assert.NotNull(stream.Find(list.Segments[0].Number - 10));
    }

    [Fact]
    public async Task However_large_its_pictures_are_little_of_a_video_is_kept()
    {
        using var stream = new HlsStream(new FakeTimeProvider());
        var before = GC.GetTotalMemory(forceFullCollection: true);
        await stream.ReadAsync(Video(1_001, 20, length: 350_000));
        var after = GC.GetTotalMemory(forceFullCollection: true);

        Assert.True(after - before < 42 * 1024 * 1024, $"{after - before:N0} bytes of 350 000 000 are kept.");
        Assert.Equal(3, HlsPlaylist.Read(stream.List("init", n => $"{n}")).Segments.Count);
        await Assert.ThrowsAsync<InvalidDataException>(() => stream.ReadAsync(Video(100, 40, length: 350_000)));
    }

    private static async IAsyncEnumerable<(string, VideoSegment)> Video(
        int pictures,
        int perKeyframe,
        int length = 3,
        int first = 0
    )
    {
        yield return ("video/mp4", new(Init(PerSecond), IsInit: true, IsKeyframe: false));
        for (var i = 0; i < pictures; i++)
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

    private static async Task<HlsPlaylist> ListAsync(CameraRig rig, string address)
    {
        // Players ask again after a while, too.
        await Task.Delay(TimeSpan.FromMilliseconds(50), TimeProvider.System, Stop);
        using var answer = await GetAsync(rig, address);
        var text = await answer.Content.ReadAsStringAsync(Stop);
        Assert.True(answer.IsSuccessStatusCode, text);
        Assert.Equal("application/vnd.apple.mpegurl", answer.Content.Headers.ContentType?.MediaType);
        return HlsPlaylist.Read(text);
    }

    private static async Task<byte[]> BytesAsync(CameraRig rig, string address)
    {
        using var answer = await GetAsync(rig, address);
        Assert.Equal(
            (HttpStatusCode.OK, "video/mp4"),
            (answer.StatusCode, answer.Content.Headers.ContentType?.MediaType)
        );
        return await answer.Content.ReadAsByteArrayAsync(Stop);
    }

    /// <summary>Without a token, as a browser's own player.</summary>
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
