using System.Net;
using Jarvis.Integrations.Cameras;
using Jarvis.Platform.Auth;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Hosting;
using Microsoft.AspNetCore.Http;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Logging;

namespace Jarvis.Server.Tests.Integrations.Cameras;

/// <summary>Runs without parallel tests, because these tests measure memory.</summary>
[CollectionDefinition(nameof(CameraMemoryTestGroup), DisableParallelization = true)]
public sealed class CameraMemoryTestGroup;

/// <summary>Camera media is served only through this server, and only to authorized users.</summary>
[Collection(nameof(CameraMemoryTestGroup))]
public sealed class CameraMediaTests
{
    private static CancellationToken Stop => TestContext.Current.CancellationToken;

    [Fact]
    public async Task Media_requires_a_session_or_an_intact_unexpired_signature()
    {
        // Raise the rate limit, so that requests are rejected for their signature and not for their number.
        await using var rig = await CameraRig.StartAsync();
        // A clip exists only after the visitor has left.
        var id = rig.Nvr.AddTrackedObject("front_door", duration: TimeSpan.FromSeconds(1));
        await rig.AdvanceAsync(TimeSpan.FromSeconds(2));
        var storedPath = await rig
            .Server.Services.GetRequiredService<CameraImageStore>()
            .SaveAsync("01kept", [0xFF, 0xD8, 0xFF, 0xD9], Stop);
        var cookie = (await rig.Server.SignInAsync()).HubCookie;
        var camera = (await rig.RequestAsync("/api/cameras")).GetProperty("cameras")[0];
        var detection = (await rig.RequestAsync("/api/cameras/events")).GetProperty("items")[0];
        string[] signed =
        [
            .. new[]
            {
                camera.GetProperty("still"),
                camera.GetProperty("live"),
                detection.GetProperty("thumbnail"),
                detection.GetProperty("snapshot"),
            }.Select(p => p.GetString()!),
        ];
        var session = Guid.ParseExact(signed[0].Split("by=")[1][..32], "N");
        signed =
        [
            .. signed,
            rig
                .Server.Services.GetRequiredService<SignedUrlService>()
                .Sign(camera.GetProperty("video").GetString()!, session),
        ];
        var playing = GetAsync(rig.Server.Http, camera.GetProperty("playlist").GetString()!);
        await rig.PlayUntilAsync(playing);

        using (var response = await playing)
        {
            var playlist = HlsPlaylist.Parse(await response.Content.ReadAsStringAsync(Stop));
            signed =
            [
                .. signed,
                camera.GetProperty("playlist").GetString()!,
                playlist.Init,
                playlist.Segments[0].Address,
            ];
        }

        var paths = signed
            .Select(s => s.Split('?')[0])
            .Append($"/api/cameras/events/{id}/clip.mp4")
            .Append(storedPath)
            .ToList();
        foreach (var path in paths)
        {
            using var response = await GetAsync(
                rig.Server.Http,
                path,
                ("Authorization", $"Bearer {await rig.BearerAsync()}")
            );
            Assert.Equal((path, HttpStatusCode.OK), (path, response.StatusCode));
        }

        List<string> variants = [];
        foreach (var path in paths)
        {
            variants.AddRange([
                path,
                $"{path}?",
                $"{path}?signature=",
                $"{path}?signature=x&until=9999999999&by={Guid.Empty:N}",
                $"{path}?access_token=1",
                $"{path}/",
                path.Replace("cameras", "Cameras", StringComparison.Ordinal),
                path.Replace("/api/", "/api/%2e/", StringComparison.Ordinal),
            ]);
        }

        foreach (var signedUrl in signed)
        {
            var (path, query) = (signedUrl.Split('?')[0], signedUrl.Split('?')[1]);
            var parts = query.Split('&').Select(p => p.Split('=', 2)).ToDictionary(p => p[0], p => p[1]);
            string With(string name, string value) =>
                $"{path}?{string.Join('&', parts.Select(p => $"{p.Key}={(p.Key == name ? value : p.Value)}"))}";
            variants.AddRange(paths.Where(p => p != path).Select(other => $"{other}?{query}"));
            variants.AddRange([
                With("until", $"{long.Parse(parts["until"], null) + 60}"),
                With("until", $"%20{parts["until"]}"),
                With("until", $"{parts["until"]}.0"),
                With("by", $"{Guid.NewGuid():N}"),
                With("by", parts["by"].ToUpperInvariant()),
            ]);
            variants.AddRange([
                $"{signedUrl}&until={parts["until"]}",
                $"{signedUrl}&by=x",
                $"{signedUrl}&signature={parts["signature"]}",
                With("signature", $"{parts["signature"]}="),
                $"{path}?until={parts["until"]}&signature={parts["signature"]}",
            ]);
            // Every character of the signature matters, including the last.
            variants.AddRange(
                Enumerable
                    .Range(0, parts["signature"].Length)
                    .Select(i =>
                        With(
                            "signature",
                            $"{parts["signature"][..i]}{(parts["signature"][i] == 'A' ? 'B' : 'A')}{parts["signature"][(i + 1)..]}"
                        )
                    )
            );
        }

        Assert.True(variants.Distinct().Count() > 200, $"{variants.Distinct().Count()} variants");
        foreach (var variant in variants.Distinct())
        {
            using var response = await GetAsync(rig.Server.Http, variant, ("Cookie", cookie));
            // Other spellings may not match any route.
            Assert.True(
                paths.Contains(variant.Split('?')[0])
                    ? response.StatusCode is HttpStatusCode.Unauthorized
                    : (int)response.StatusCode is >= 400 and < 500,
                $"{variant}: {response.StatusCode}"
            );
        }

        foreach (var signedUrl in signed)
        {
            using var response = await GetAsync(rig.Server.Http, signedUrl);
            Assert.Equal((signedUrl, HttpStatusCode.OK), (signedUrl, response.StatusCode));
            using var changed = await rig.Server.SendAsync(HttpMethod.Put, signedUrl);
            Assert.Equal(HttpStatusCode.MethodNotAllowed, changed.StatusCode);
        }

        rig.Server.Time.Advance(TimeSpan.FromMinutes(5));
        await AssertUnauthorizedAsync(rig, signed[0]);
        var fresh = (await rig.RequestAsync("/api/cameras"))
            .GetProperty("cameras")[0]
            .GetProperty("still")
            .GetString()!;
        await rig.Server.Services.GetRequiredService<SessionService>().EndAllForUserAsync("admin", "ended by the test");
        await AssertUnauthorizedAsync(rig, fresh);
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task Clips_support_ranges_whether_Frigate_serves_ranges_or_streams_them(bool streamed)
    {
        var requests = 0;
        var clip = Enumerable.Range(0, 100_000).Select(i => (byte)i).ToArray();
        var builder = WebApplication.CreateSlimBuilder();
        builder.Logging.ClearProviders();
        builder.WebHost.UseUrls("http://127.0.0.1:0");
        await using var frigate = builder.Build();
        frigate.MapGet("/api/config", () => Results.Text("""{"cameras":{"door":{}}}""", "application/json"));
        frigate.MapGet("/api/events/{id}/clip.mp4", () =>
        {
            requests++;
            return streamed
                ? Results.Stream(body => body.WriteAsync(clip, Stop).AsTask(), "video/mp4")
                : Results.Bytes(clip, "video/mp4", enableRangeProcessing: true);
        });
        await frigate.StartAsync(Stop);
        await using var rig = await CameraRig.StartAsync();
        await rig.RequestAsync(
            HttpMethod.Put,
            $"{CameraRig.SettingsPath}/nvr",
            new { address = frigate.Urls.Single() },
            HttpStatusCode.NoContent
        );

        using var part = await GetAsync(
            rig.Server.Http,
            "/api/cameras/events/12.5-abc/clip.mp4",
            ("Authorization", $"Bearer {await rig.BearerAsync()}"),
            ("Range", "bytes=1000-1999")
        );
        using var full = await GetAsync(
            rig.Server.Http,
            "/api/cameras/events/12.5-abc/clip.mp4",
            ("Authorization", $"Bearer {await rig.BearerAsync()}")
        );

        Assert.Equal(
            (HttpStatusCode.PartialContent, "bytes 1000-1999/100000"),
            (part.StatusCode, $"{part.Content.Headers.ContentRange}")
        );
        Assert.Equal(clip[1000..2000], await part.Content.ReadAsByteArrayAsync(Stop));
        Assert.Equal(clip, await full.Content.ReadAsByteArrayAsync(Stop));
        Assert.Equal(streamed ? 1 : 2, requests);
    }

    [Fact]
    public async Task Twenty_MJPEG_viewers_share_one_Frigate_stream_without_memory_growth()
    {
        await using var rig = await CameraRig.StartAsync();
        var live = (await rig.RequestAsync("/api/cameras")).GetProperty("cameras")[0].GetProperty("live").GetString()!;
        using var http = rig.Server.NewClient();
        // One viewer stalls after the first frame.
        using var slow = await rig.PlayUntilAsync(GetAsync(http, live));
        await using var unread = await slow.Content.ReadAsStreamAsync(Stop);
        var viewers = await rig.PlayUntilAsync(Task.WhenAll(Enumerable.Range(0, 20).Select(_ => GetAsync(http, live))));

        await rig.PlayUntilAsync(Task.WhenAll(viewers.Select(v => ReadFramesAsync(v, 20))));
        var before = GC.GetTotalMemory(forceFullCollection: true);
        var frames = await rig.PlayUntilAsync(Task.WhenAll(viewers.Select(v => ReadFramesAsync(v, 150))));
        var after = GC.GetTotalMemory(forceFullCollection: true);

        Assert.Equal(1, Assert.Single(rig.Nvr.StreamCounts).Value);
        Assert.All(frames, p => Assert.Equal(150, p));
        TestContext.Current.TestOutputHelper?.WriteLine($"{after - before:N0} bytes more after 3 000 pictures");
        Assert.True(after - before < 16 * 1024 * 1024, $"{after - before:N0} bytes more");
        foreach (var viewer in viewers)
        {
            viewer.Dispose();
        }
    }

    [Fact]
    public async Task A_camera_without_frames_returns_an_error_and_a_stalled_stream_ends()
    {
        var (image, opened) = (Array.Empty<byte>(), 0);
        var builder = WebApplication.CreateSlimBuilder();
        builder.Logging.ClearProviders();
        builder.WebHost.UseUrls("http://127.0.0.1:0");
        await using var frigate = builder.Build();
        frigate.MapGet("/api/config", () => Results.Text("""{"cameras":{"mute":{},"stuck":{}}}""", "application/json"));
        frigate.MapGet("/api/{camera}", async (string camera, HttpContext http) =>
        {
            if (camera == "stuck" && Interlocked.Increment(ref opened) == 1)
            {
                await http.Response.Body.WriteAsync(image, http.RequestAborted);
            }

            await http.Response.Body.FlushAsync(http.RequestAborted);
            await Task.Delay(Timeout.InfiniteTimeSpan, TimeProvider.System, http.RequestAborted)
                .ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        });
        await frigate.StartAsync(Stop);
        await using var rig = await CameraRig.StartAsync();
        using (
            var still = await GetAsync(
                rig.Server.Http,
                (await rig.RequestAsync("/api/cameras")).GetProperty("cameras")[0].GetProperty("still").GetString()!
            )
        )
        {
            image = await still.Content.ReadAsByteArrayAsync(Stop);
        }

        await rig.RequestAsync(
            HttpMethod.Put,
            $"{CameraRig.SettingsPath}/nvr",
            new { address = frigate.Urls.Single() },
            HttpStatusCode.NoContent
        );

        var mute = GetAsync(
            rig.Server.Http,
            "/api/cameras/mute/live",
            ("Authorization", $"Bearer {await rig.BearerAsync()}")
        );
        await rig.UntilAsync(() => Task.FromResult(mute.IsCompleted));
        using var refused = await mute;
        Assert.Equal(HttpStatusCode.BadGateway, refused.StatusCode);

        using var stuck = await GetAsync(
            rig.Server.Http,
            "/api/cameras/stuck/live",
            ("Authorization", $"Bearer {await rig.BearerAsync()}")
        );
        Assert.Equal(1, await ReadFramesAsync(stuck, 1));
        var next = ReadFramesAsync(stuck, 1);
        await rig.UntilAsync(() => Task.FromResult(next.IsCompleted));
        await Assert.ThrowsAnyAsync<IOException>(() => next);
    }

    [Fact]
    public async Task A_live_view_ends_with_the_session()
    {
        await using var rig = await CameraRig.StartAsync(clock: TimeProvider.System);
        var live = (await rig.RequestAsync("/api/cameras")).GetProperty("cameras")[0].GetProperty("live").GetString()!;
        using var viewer = await GetAsync(rig.Server.Http, live);
        await ReadFramesAsync(viewer, 2);

        await rig.Server.Services.GetRequiredService<SessionService>().EndAllForUserAsync("admin", "ended by the test");

        await Assert.ThrowsAnyAsync<Exception>(() => ReadFramesAsync(viewer, 1_000));
    }

    private static async Task AssertUnauthorizedAsync(CameraRig rig, string path)
    {
        using var response = await GetAsync(rig.Server.Http, path);
        Assert.Equal(HttpStatusCode.Unauthorized, response.StatusCode);
    }

    /// <summary>Reads frames by their Content-Length and asserts that each is a JPEG.</summary>
    private static async Task<int> ReadFramesAsync(HttpResponseMessage viewer, int frames)
    {
        var stream = await viewer.Content.ReadAsStreamAsync(Stop);
        var count = 0;
        while (count < frames)
        {
            var length = 0;
            for (
                var line = await ReadLineAsync(stream);
                line.Length > 0 || length == 0;
                line = await ReadLineAsync(stream)
            )
            {
                if (line.StartsWith("Content-Length: ", StringComparison.Ordinal))
                {
                    length = int.Parse(line[16..], null);
                }
            }

            var jpeg = new byte[length];
            await stream.ReadExactlyAsync(jpeg, Stop);
            Assert.Equal((0xFF, 0xD8, 0xFF, 0xD9), (jpeg[0], jpeg[1], jpeg[^2], jpeg[^1]));
            count++;
        }

        return count;
    }

    private static async Task<string> ReadLineAsync(Stream stream)
    {
        var (line, nextByte) = (new System.Text.StringBuilder(), new byte[1]);
        while (true)
        {
            await stream.ReadExactlyAsync(nextByte, Stop);
            if (nextByte[0] == '\n')
            {
                return line.ToString().TrimEnd('\r');
            }

            line.Append((char)nextByte[0]);
        }
    }

    private static async Task<HttpResponseMessage> GetAsync(
        HttpClient http,
        string path,
        params (string Name, string Value)[] headers
    )
    {
        using var request = new HttpRequestMessage(HttpMethod.Get, path);
        foreach (var (name, value) in headers)
        {
            request.Headers.TryAddWithoutValidation(name, value);
        }

        return await http.SendAsync(request, HttpCompletionOption.ResponseHeadersRead, Stop);
    }
}
