using System.Collections.Concurrent;
using System.Net.WebSockets;
using System.Text.Json.Nodes;
using Jarvis.Simulator.Hosting;

namespace Jarvis.Simulator.Nvr;

/// <summary>The part of go2rtc, which runs beside Frigate, that gives live video to players: fragmented MP4 through a WebSocket.</summary>
internal sealed class VideoSessions(VirtualNvr nvr, TimeProvider clock) : SocketSessions
{
    private const int Width = 848;
    private const int Height = 480;
    private const int PerSecond = 10;
    private const int PerKeyframe = 40;
    private const string Codec = "avc1.640029";
    private readonly ConcurrentDictionary<string, int> opened = new();

    /// <summary>How often the video of each camera was opened.</summary>
    public IReadOnlyDictionary<string, int> Opened => opened;

    protected override async Task SpeakAsync(WebSocket socket, HttpContext http)
    {
        var camera = http.Request.Query["src"].ToString();
        while (await ReadAsync(socket, http.RequestAborted) is { } asked)
        {
            if (asked["type"]?.ToString() != "mse")
            {
                continue;
            }

            var codecs = asked["value"]?.ToString() ?? Codec;
            var refusal =
                !VirtualNvr.Cameras.Contains(camera) ? "stream not found"
                : !codecs.Split(',').Contains(Codec) ? $"streams: codecs not matched: video:H264 => {codecs}"
                : null;
            var answer = new JsonObject
            {
                ["type"] = refusal is null ? "mse" : "error",
                ["value"] = refusal is null ? "video/mp4; codecs=\"avc1.42C01E\"" : $"mse: {refusal}",
            };
            await SendAsync(socket, answer, http.RequestAborted);
            if (refusal is null)
            {
                LetIn(socket);
                opened.AddOrUpdate(camera, 1, (_, count) => count + 1);
                await PlayAsync(socket, camera, http.RequestAborted);
                return;
            }
        }
    }

    private async Task PlayAsync(WebSocket socket, string camera, CancellationToken cancellationToken)
    {
        var closed = ReadAsync(socket, cancellationToken);
        var encoder = new H264Encoder(Width, Height);
        await socket.SendAsync(Mp4.Init(encoder), WebSocketMessageType.Binary, true, cancellationToken);
        using var timer = new PeriodicTimer(TimeSpan.FromSeconds(1.0 / PerSecond), clock);
        for (var number = 0u; !closed.IsCompleted; number++)
        {
            var isKeyframe = number % PerKeyframe == 0;
            var picture = encoder.Encode(
                Scene.Planes(camera, nvr.Now, nvr.Present(camera, nvr.Now), Width, Height),
                isKeyframe
            );
            await socket.SendAsync(
                Mp4.Fragment(picture, isKeyframe, number, PerSecond),
                WebSocketMessageType.Binary,
                true,
                cancellationToken
            );
            await timer.WaitForNextTickAsync(cancellationToken);
        }

        await closed;
    }
}
