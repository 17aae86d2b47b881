using System.Collections.Concurrent;
using System.Net.WebSockets;
using System.Text.Json.Nodes;
using Jarvis.Simulator.Hosting;

namespace Jarvis.Simulator.Frigate;

/// <summary>
/// Simulates the live video API of go2rtc, which ships with Frigate: fragmented MP4 over a WebSocket.
/// </summary>
internal sealed class SimulatedGo2RtcApi(TimeProvider clock) : JsonWebSocketHandler
{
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
        using var segments = CameraRecordings.LoopVideo(camera).GetEnumerator();
        await SendNextAsync();
        using var timer = new PeriodicTimer(TimeSpan.FromSeconds(1.0 / CameraRecordings.FrameRate), clock);
        while (!closed.IsCompleted)
        {
            await SendNextAsync();
            await timer.WaitForNextTickAsync(cancellationToken);
        }

        await closed;

        Task SendNextAsync()
        {
            segments.MoveNext();
            return socket.SendAsync(segments.Current, WebSocketMessageType.Binary, true, cancellationToken);
        }
    }
}
