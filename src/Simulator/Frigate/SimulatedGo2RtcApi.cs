using System.Collections.Concurrent;
using System.Net.WebSockets;
using System.Text.Json.Nodes;
using Jarvis.Simulator.Hosting;

namespace Jarvis.Simulator.Frigate;

/// <summary>
/// Simulates the live video API of go2rtc, which ships with Frigate: fragmented MP4 over a WebSocket.
/// </summary>
internal sealed class SimulatedGo2RtcApi(VirtualFrigate frigate, TimeProvider clock) : JsonWebSocketHandler
{
    private const int Width = 848;
    private const int Height = 480;
    private const int FrameRate = 10;
    private const int KeyframeInterval = 40;
    private const string Codec = "avc1.640029";
    private readonly ConcurrentDictionary<string, int> openCounts = new();

    /// <summary>How often the video of each camera was opened.</summary>
    public IReadOnlyDictionary<string, int> OpenCounts => openCounts;

    protected override async Task RunSessionAsync(WebSocket socket, HttpContext http)
    {
        var camera = http.Request.Query["src"].ToString();
        while (await ReadAsync(socket, http.RequestAborted) is { } request)
        {
            if (request["type"]?.ToString() != "mse")
            {
                continue;
            }

            var codecs = request["value"]?.ToString() ?? Codec;
            string? error = null;
            if (!VirtualFrigate.Cameras.Contains(camera))
            {
                error = "stream not found";
            }
            else if (!codecs.Split(',').Contains(Codec))
            {
                error = $"streams: codecs not matched: video:H264 => {codecs}";
            }

            var response = new JsonObject
            {
                ["type"] = error is null ? "mse" : "error",
                ["value"] = error is null ? "video/mp4; codecs=\"avc1.42C01E\"" : $"mse: {error}",
            };
            await SendAsync(socket, response, http.RequestAborted);
            if (error is null)
            {
                MarkAccepted(socket);
                openCounts.AddOrUpdate(camera, 1, (_, count) => count + 1);
                await PlayAsync(socket, camera, http.RequestAborted);
                return;
            }
        }
    }

    private async Task PlayAsync(WebSocket socket, string camera, CancellationToken cancellationToken)
    {
        var closed = ReadAsync(socket, cancellationToken);
        var encoder = new H264Encoder(Width, Height);
        await socket.SendAsync(
            Mp4Writer.CreateInitSegment(encoder),
            WebSocketMessageType.Binary,
            true,
            cancellationToken
        );
        using var timer = new PeriodicTimer(TimeSpan.FromSeconds(1.0 / FrameRate), clock);
        for (var frameNumber = 0u; !closed.IsCompleted; frameNumber++)
        {
            var isKeyframe = frameNumber % KeyframeInterval == 0;
            var frame = encoder.Encode(
                SceneRenderer.RenderPlanes(
                    camera,
                    frigate.Now,
                    frigate.GetVisibleObjects(camera, frigate.Now),
                    Width,
                    Height
                ),
                isKeyframe
            );
            await socket.SendAsync(
                Mp4Writer.CreateFragment(frame, isKeyframe, frameNumber, FrameRate),
                WebSocketMessageType.Binary,
                true,
                cancellationToken
            );
            await timer.WaitForNextTickAsync(cancellationToken);
        }

        await closed;
    }
}
