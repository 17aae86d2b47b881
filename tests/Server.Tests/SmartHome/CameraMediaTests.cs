using System.Net;
using Jarvis.Server.Auth;
using Jarvis.Server.SmartHome;
using Jarvis.Simulator;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Hosting;
using Microsoft.AspNetCore.Http;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Logging;

namespace Jarvis.Server.Tests.SmartHome;

/// <summary>Memory is measured with nothing of ours beside it.</summary>
[CollectionDefinition(nameof(Undisturbed), DisableParallelization = true)]
public sealed class Undisturbed;

/// <summary>Pictures reach people through this server alone, and whom they should alone.</summary>
[Collection(nameof(Undisturbed))]
public sealed class CameraMediaTests
{
    private static CancellationToken Stop => TestContext.Current.CancellationToken;

    [Fact]
    public async Task No_picture_is_given_without_a_session_or_a_signature_that_is_whole_and_fresh()
    {
        // So many are refused for what they are, and not for being many.
        await using var rig = await CameraRig.StartAsync(settings: [("RateLimits:AddressBurst", "100000")]);
        // There is a film of whoever has left.
        var id = rig.Nvr.Send("front_door", stays: TimeSpan.FromSeconds(1));
        await rig.PassAsync(TimeSpan.FromSeconds(2));
        var kept = await rig
            .Server.Services.GetRequiredService<KeptPictures>()
            .KeepAsync("01kept", [0xFF, 0xD8, 0xFF, 0xD9], Stop);
        var cookie = (await rig.Server.SignInAsync()).HubCookie;
        var camera = (await rig.AskAsync("/api/cameras")).GetProperty("cameras")[0];
        var seen = (await rig.AskAsync("/api/cameras/events")).GetProperty("items")[0];
        string[] signed =
        [
            .. new[]
            {
                camera.GetProperty("still"),
                camera.GetProperty("live"),
                seen.GetProperty("thumbnail"),
                seen.GetProperty("snapshot"),
            }.Select(p => p.GetString()!),
        ];
        var session = Guid.ParseExact(signed[0].Split("by=")[1][..32], "N");
        signed =
        [
            .. signed,
            rig
                .Server.Services.GetRequiredService<SignedPaths>()
                .Sign(camera.GetProperty("video").GetString()!, session),
        ];
        var playing = GetAsync(rig.Server.Http, camera.GetProperty("playlist").GetString()!);
        while (!playing.IsCompleted)
        {
            // A picture of the video at a time, until the first segment is whole.
            rig.Server.Time.Advance(TimeSpan.FromMilliseconds(100));
            await Task.Delay(TimeSpan.FromMilliseconds(10), TimeProvider.System, Stop);
        }

        using (var answer = await playing)
        {
            var playlist = HlsPlaylist.Read(await answer.Content.ReadAsStringAsync(Stop));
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
            .Append(kept)
            .ToList();
        foreach (var path in paths)
        {
            using var there = await GetAsync(
                rig.Server.Http,
                path,
                ("Authorization", $"Bearer {await rig.BearerAsync()}")
            );
            Assert.Equal((path, HttpStatusCode.OK), (path, there.StatusCode));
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

        foreach (var good in signed)
        {
            var (path, query) = (good.Split('?')[0], good.Split('?')[1]);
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
                $"{good}&until={parts["until"]}",
                $"{good}&by=x",
                $"{good}&signature={parts["signature"]}",
                With("signature", $"{parts["signature"]}="),
                $"{path}?until={parts["until"]}&signature={parts["signature"]}",
            ]);
            // Each letter of the signature counts, the last one too.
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
            using var answer = await GetAsync(rig.Server.Http, variant, ("Cookie", cookie));
            // Other spellings may be no path at all.
            Assert.True(
                paths.Contains(variant.Split('?')[0])
                    ? answer.StatusCode is HttpStatusCode.Unauthorized
                    : (int)answer.StatusCode is >= 400 and < 500,
                $"{variant}: {answer.StatusCode}"
            );
        }

        foreach (var good in signed)
        {
            using var answer = await GetAsync(rig.Server.Http, good);
            Assert.Equal((good, HttpStatusCode.OK), (good, answer.StatusCode));
            using var changed = await rig.Server.SendAsync(HttpMethod.Put, good);
            Assert.Equal(HttpStatusCode.MethodNotAllowed, changed.StatusCode);
        }

        rig.Server.Time.Advance(TimeSpan.FromMinutes(5));
        await AssertRefusedAsync(rig, signed[0]);
        var fresh = (await rig.AskAsync("/api/cameras")).GetProperty("cameras")[0].GetProperty("still").GetString()!;
        await rig.Server.Services.GetRequiredService<Sessions>().EndAllOfAsync("admin", "a test says so");
        await AssertRefusedAsync(rig, fresh);
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task A_film_is_given_in_parts_whether_Frigate_does_so_or_sends_it_as_it_is_made(bool made)
    {
        var asked = 0;
        var film = Enumerable.Range(0, 100_000).Select(i => (byte)i).ToArray();
        var builder = WebApplication.CreateSlimBuilder();
        builder.Logging.ClearProviders();
        builder.WebHost.UseUrls("http://127.0.0.1:0");
        await using var frigate = builder.Build();
        frigate.MapGet("/api/config", () => Results.Text("""{"cameras":{"door":{}}}""", "application/json"));
        frigate.MapGet("/api/events/{id}/clip.mp4", () =>
        {
            asked++;
            return made
                ? Results.Stream(body => body.WriteAsync(film, Stop).AsTask(), "video/mp4")
                : Results.Bytes(film, "video/mp4", enableRangeProcessing: true);
        });
        await frigate.StartAsync(Stop);
        await using var rig = await CameraRig.StartAsync();
        await rig.AskAsync(
            HttpMethod.Put,
            $"{CameraRig.Settings}/nvr",
            new { address = frigate.Urls.Single() },
            HttpStatusCode.NoContent
        );

        using var part = await GetAsync(
            rig.Server.Http,
            "/api/cameras/events/12.5-abc/clip.mp4",
            ("Authorization", $"Bearer {await rig.BearerAsync()}"),
            ("Range", "bytes=1000-1999")
        );
        using var whole = await GetAsync(
            rig.Server.Http,
            "/api/cameras/events/12.5-abc/clip.mp4",
            ("Authorization", $"Bearer {await rig.BearerAsync()}")
        );

        Assert.Equal(
            (HttpStatusCode.PartialContent, "bytes 1000-1999/100000"),
            (part.StatusCode, $"{part.Content.Headers.ContentRange}")
        );
        Assert.Equal(film[1000..2000], await part.Content.ReadAsByteArrayAsync(Stop));
        Assert.Equal(film, await whole.Content.ReadAsByteArrayAsync(Stop));
        Assert.Equal(made ? 1 : 2, asked);
    }

    [Fact]
    public async Task Twenty_who_watch_cost_Frigate_one_stream_and_no_memory()
    {
        // Ten seconds pass at the cameras in each of ours.
        await using var rig = await CameraRig.StartAsync(
            clock: new ScaledTimeProvider(TimeProvider.System.GetUtcNow(), 10)
        );
        var live = (await rig.AskAsync("/api/cameras")).GetProperty("cameras")[0].GetProperty("live").GetString()!;
        using var http = rig.Server.NewClient();
        // One of them takes the first picture and nothing after it.
        using var slow = await GetAsync(http, live);
        await using var unread = await slow.Content.ReadAsStreamAsync(Stop);
        var viewers = await Task.WhenAll(Enumerable.Range(0, 20).Select(_ => GetAsync(http, live)));

        await Task.WhenAll(viewers.Select(v => WatchAsync(v, 20)));
        var before = GC.GetTotalMemory(forceFullCollection: true);
        var pictures = await Task.WhenAll(viewers.Select(v => WatchAsync(v, 150)));
        var after = GC.GetTotalMemory(forceFullCollection: true);

        Assert.Equal(1, Assert.Single(rig.Nvr.Streams).Value);
        Assert.All(pictures, p => Assert.Equal(150, p));
        TestContext.Current.TestOutputHelper?.WriteLine($"{after - before:N0} bytes more after 3 000 pictures");
        Assert.True(after - before < 16 * 1024 * 1024, $"{after - before:N0} bytes more");
        foreach (var viewer in viewers)
        {
            viewer.Dispose();
        }
    }

    [Fact]
    public async Task Who_watches_a_camera_without_pictures_is_told_so_and_pictures_that_stop_end()
    {
        var (picture, opened) = (Array.Empty<byte>(), 0);
        var builder = WebApplication.CreateSlimBuilder();
        builder.Logging.ClearProviders();
        builder.WebHost.UseUrls("http://127.0.0.1:0");
        await using var frigate = builder.Build();
        frigate.MapGet("/api/config", () => Results.Text("""{"cameras":{"mute":{},"stuck":{}}}""", "application/json"));
        frigate.MapGet("/api/{camera}", async (string camera, HttpContext http) =>
        {
            if (camera == "stuck" && Interlocked.Increment(ref opened) == 1)
            {
                await http.Response.Body.WriteAsync(picture, http.RequestAborted);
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
                (await rig.AskAsync("/api/cameras")).GetProperty("cameras")[0].GetProperty("still").GetString()!
            )
        )
        {
            picture = await still.Content.ReadAsByteArrayAsync(Stop);
        }

        await rig.AskAsync(
            HttpMethod.Put,
            $"{CameraRig.Settings}/nvr",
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
        Assert.Equal(1, await WatchAsync(stuck, 1));
        var next = WatchAsync(stuck, 1);
        await rig.UntilAsync(() => Task.FromResult(next.IsCompleted));
        await Assert.ThrowsAnyAsync<IOException>(() => next);
    }

    [Fact]
    public async Task What_is_watched_ends_with_the_session()
    {
        await using var rig = await CameraRig.StartAsync(clock: TimeProvider.System);
        var live = (await rig.AskAsync("/api/cameras")).GetProperty("cameras")[0].GetProperty("live").GetString()!;
        using var viewer = await GetAsync(rig.Server.Http, live);
        await WatchAsync(viewer, 2);

        await rig.Server.Services.GetRequiredService<Sessions>().EndAllOfAsync("admin", "a test says so");

        await Assert.ThrowsAnyAsync<Exception>(() => WatchAsync(viewer, 1_000));
    }

    private static async Task AssertRefusedAsync(CameraRig rig, string path)
    {
        using var answer = await GetAsync(rig.Server.Http, path);
        Assert.Equal(HttpStatusCode.Unauthorized, answer.StatusCode);
    }

    /// <summary>Reads so many pictures by the lengths that are given, and holds each to be one.</summary>
    private static async Task<int> WatchAsync(HttpResponseMessage viewer, int pictures)
    {
        var stream = await viewer.Content.ReadAsStreamAsync(Stop);
        var count = 0;
        while (count < pictures)
        {
            var length = 0;
            for (var line = await LineAsync(stream); line.Length > 0 || length == 0; line = await LineAsync(stream))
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

    private static async Task<string> LineAsync(Stream stream)
    {
        var (line, one) = (new System.Text.StringBuilder(), new byte[1]);
        while (true)
        {
            await stream.ReadExactlyAsync(one, Stop);
            if (one[0] == '\n')
            {
                return line.ToString().TrimEnd('\r');
            }

            line.Append((char)one[0]);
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
