using System.Net;
using System.Net.WebSockets;
using System.Text;
using System.Text.Json;
using Jarvis.Integrations.Cameras;
using Jarvis.Platform.Auth;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Hosting;
using Microsoft.AspNetCore.Http;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Logging;
using static Jarvis.Server.Tests.Integrations.Cameras.Mp4Boxes;

namespace Jarvis.Server.Tests.Integrations.Cameras;

/// <summary>A camera's go2rtc video is fetched once and shared among all viewers.</summary>
[Collection(nameof(CameraMemoryTestGroup))]
[WithWorkers(WorkerGroups.All)]
public sealed class CameraVideoTests
{
    private static CancellationToken Stop => TestContext.Current.CancellationToken;

    [Fact]
    public async Task Twenty_viewers_share_one_video_stream_without_memory_growth_and_it_closes_with_the_last()
    {
        await using var rig = await CameraRig.StartAsync();
        var (path, bearer) = (await GetVideoPathAsync(rig, "front_door"), await rig.BearerAsync());
        using var http = rig.Server.NewClient();
        // One viewer never reads.
        using var slow = await rig.PlayUntilAsync(VideoViewer.OpenAsync(http, path!, bearer));
        var viewers = await rig.PlayUntilAsync(
            Task.WhenAll(Enumerable.Range(0, 20).Select(_ => VideoViewer.OpenAsync(http, path!, bearer)))
        );

        // Read past a keyframe, which is the largest frame.
        var last = await rig.PlayUntilAsync(Task.WhenAll(viewers.Select(v => v.ReadFramesAsync(60))));
        var before = GC.GetTotalMemory(forceFullCollection: true);
        await rig.PlayUntilAsync(Task.WhenAll(viewers.Zip(last, (v, l) => v.ReadFramesAsync(100, l))));
        var after = GC.GetTotalMemory(forceFullCollection: true);
        using var late = await VideoViewer.OpenAsync(http, path!, bearer);
        var first = await rig.PlayUntilAsync(late.ReadFramesAsync(1));

        TestContext.Current.TestOutputHelper?.WriteLine($"{after - before:N0} bytes more after 2 000 pictures");
        Assert.True(after - before < 16 * 1024 * 1024, $"{after - before:N0} bytes more");
        Assert.True(first > 100, $"The late viewer started at frame {first}.");
        Assert.Equal(1, Assert.Single(rig.Nvr.VideoCounts).Value);
        foreach (var viewer in viewers.Append(slow).Append(late))
        {
            Assert.Equal(1, rig.Nvr.OpenVideos);
            viewer.Dispose();
        }

        await rig.UntilAsync(() => Task.FromResult(rig.Nvr.OpenVideos == 0));
    }

    [Fact]
    public async Task A_slow_viewer_skips_to_the_newest_keyframe_and_nothing_is_buffered_for_it()
    {
        using var video = new LiveVideoBuffer();
        video.Add(Frame(0));
        var (number, _) = Assert.NotNull(await video.NextAsync(null, Stop));
        var before = GC.GetTotalMemory(forceFullCollection: true);
        for (var i = 1; i < 2_005; i++)
        {
            video.Add(Frame(i));
        }

        var after = GC.GetTotalMemory(forceFullCollection: true);

        Assert.True(after - before < 12 * 1024 * 1024, $"{after - before:N0} bytes of 200 000 000 are kept.");
        for (var i = 2_000; i < 2_005; i++)
        {
            (number, var image) = Assert.NotNull(await video.NextAsync(number, Stop));
            Assert.Equal((i, (byte)i), (number, image.Bytes.Span[0]));
        }

        var next = video.NextAsync(number, Stop).AsTask();
        Assert.False(next.IsCompleted);
        video.End(new("The video ended."));
        Assert.Null(await next);

        static VideoSegment Frame(int number)
        {
            var bytes = new byte[100_000];
            bytes[0] = (byte)number;
            return new(bytes, IsInit: false, IsKeyframe: number % 10 == 0);
        }
    }

    [Theory]
    [InlineData("0.13")]
    [InlineData("0.14")]
    [InlineData("0.17")]
    public async Task An_interrupted_video_ends_and_restarts_on_the_next_request(string version)
    {
        var account = new { user = "admin", password = "a secret of frigate" };
        await using var rig = await CameraRig.StartAsync(
            new()
            {
                DisableGeneratedVisitors = true,
                Version = version,
                User = account.user,
                Password = account.password,
            },
            TimeProvider.System,
            account
        );
        var (path, bearer) = (await GetVideoPathAsync(rig, "driveway"), await rig.BearerAsync());
        using var viewer = await VideoViewer.OpenAsync(rig.Server.Http, path!, bearer);
        await viewer.ReadFramesAsync(2);

        rig.Nvr.DropVideos();
        while (await viewer.NextAsync() is not null)
        {
            // Drain the frames that were already sent.
        }

        using var reopened = await VideoViewer.OpenAsync(rig.Server.Http, path!, bearer);
        Assert.Equal("video/mp4; codecs=\"avc1.42C01E\"", reopened.ContentType);
        await reopened.ReadFramesAsync(2);
        Assert.Equal(2, Assert.Single(rig.Nvr.VideoCounts).Value);

        await rig.Server.Services.GetRequiredService<SessionService>().EndAllForUserAsync("admin", "ended by the test");
        await Assert.ThrowsAnyAsync<IOException>(() => reopened.ReadFramesAsync(1_000, 2));
    }

    [Fact]
    public async Task An_H265_only_stream_is_served_as_H265_and_a_missing_stream_returns_not_found()
    {
        var builder = WebApplication.CreateSlimBuilder();
        builder.Logging.ClearProviders();
        builder.WebHost.UseUrls("http://127.0.0.1:0");
        await using var frigate = builder.Build();
        frigate.UseWebSockets();
        frigate.MapGet("/api/config", () =>
            Results.Text(
                """{"cameras":{"door":{"live":{"streams":{"Main":"door_main"}}},"yard":{"live":{"stream_name":"yard"}},"attic":{}},"go2rtc":{"streams":{"door_main":[],"yard":[]}}}""",
                "application/json"
            )
        );
        frigate.MapGet("/api/stats", () => Results.Text("{\"cameras\":{}}", "application/json"));
        frigate.MapGet("/live/mse/api/ws", async (string src, HttpContext http) =>
        {
            using var socket = await http.WebSockets.AcceptWebSocketAsync();
            var buffer = new byte[1_000];
            while (
                await socket.ReceiveAsync(buffer.AsMemory(), http.RequestAborted)
                    is { MessageType: WebSocketMessageType.Text } read
            )
            {
                var codecs = JsonElement.Parse(buffer.AsSpan(0, read.Count)).GetProperty("value").GetString();
                var isAvailable = src == "door_main" && codecs == "hvc1.1.6.L153.B0";
                await socket.SendAsync(
                    Encoding.UTF8.GetBytes(
                        isAvailable
                            ? """{"type":"mse","value":"video/mp4; codecs=\"hvc1.1.6.L153.B0\""}"""
                            : """{"type":"error","value":"mse: streams: dial rtsp://admin:hunter2@10.0.0.9"}"""
                    ),
                    WebSocketMessageType.Text,
                    true,
                    http.RequestAborted
                );
                if (!isAvailable)
                {
                    continue;
                }

                await socket.SendAsync(
                    (byte[])[.. Box("ftyp"), .. Box("moov")],
                    WebSocketMessageType.Binary,
                    true,
                    http.RequestAborted
                );
                // Send two queued fragments at once, then data that is not video.
                await socket.SendAsync(
                    (byte[])[.. Fragment(1, 0x2000000), .. Fragment(2, 0x1010000)],
                    WebSocketMessageType.Binary,
                    true,
                    http.RequestAborted
                );
                await socket.SendAsync(
                    "Internal error"u8.ToArray(),
                    WebSocketMessageType.Binary,
                    true,
                    http.RequestAborted
                );
            }
        });
        await frigate.StartAsync(Stop);
        await using var rig = await CameraRig.StartAsync();
        await rig.RequestAsync(
            HttpMethod.Put,
            $"{CameraRig.SettingsPath}/nvr",
            new { address = frigate.Urls.Single() },
            HttpStatusCode.NoContent
        );
        await rig.UntilAsync(async () =>
            (await rig.RequestAsync("/api/cameras")).GetProperty("cameras").GetArrayLength() == 3
        );

        using (
            var viewer = await VideoViewer.OpenAsync(
                rig.Server.Http,
                (await GetVideoPathAsync(rig, "door"))!,
                await rig.BearerAsync()
            )
        )
        {
            Assert.Equal("video/mp4; codecs=\"hvc1.1.6.L153.B0\"", viewer.ContentType);
            await viewer.ReadFramesAsync(2);
            Assert.Null(await viewer.NextAsync());
        }

        Assert.Null(await GetVideoPathAsync(rig, "attic"));
        foreach (var kind in new[] { "mp4", "m3u8" })
        {
            var missing = await rig.RequestAsync(
                HttpMethod.Get,
                $"/api/cameras/attic/live.{kind}",
                status: HttpStatusCode.NotFound
            );
            Assert.Equal("go2rtc has no stream for this camera.", missing.GetProperty("detail").GetString());
        }

        var refused = await rig.RequestAsync(
            HttpMethod.Get,
            (await GetVideoPathAsync(rig, "yard"))!,
            status: HttpStatusCode.NotFound
        );
        Assert.DoesNotContain("hunter2", $"{refused}{string.Concat(rig.Server.Log.All)}", StringComparison.Ordinal);
    }

    [Fact]
    public void Truncated_or_corrupt_video_only_ever_throws_InvalidDataException()
    {
        byte[] valid = [.. Init(90_000), .. Fragment(1, Keyframe), .. Fragment(2, 0x1010000)];
        Assert.Equal(
            [(true, false), (false, true), (false, false)],
            FragmentedMp4.Split(valid).Select(s => (s.IsInit, s.IsKeyframe))
        );
        var random = new Random(7);
        var refused = 0;
        for (var i = 0; i < 20_000; i++)
        {
            var broken = valid.AsSpan(0, i < valid.Length ? i : valid.Length).ToArray();
            for (var changes = i < valid.Length ? 0 : random.Next(1, 4); changes > 0; changes--)
            {
                broken[random.Next(broken.Length)] = (byte)random.Next(256);
            }

            try
            {
                var parts = FragmentedMp4.Split(broken);
                Assert.Equal(broken, parts.SelectMany(s => s.Bytes.ToArray()));
                foreach (var part in parts)
                {
                    Assert.True(
                        part.IsInit
                            ? FragmentedMp4.GetTimescale(part.Bytes.Span) > 0
                            : FragmentedMp4.GetStartTime(part.Bytes.Span) is var _
                    );
                }
            }
            catch (InvalidDataException)
            {
                refused++;
            }
        }

        Assert.InRange(refused, 5_000, 19_999);
    }

    private static async Task<string?> GetVideoPathAsync(CameraRig rig, string camera) =>
        (await rig.RequestAsync("/api/cameras"))
            .GetProperty("cameras")
            .EnumerateArray()
            .Single(c => c.GetProperty("name").GetString() == camera)
            .GetProperty("video")
            .GetString();
}
