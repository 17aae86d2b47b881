using System.Buffers;
using System.Net;
using System.Net.WebSockets;
using System.Text.Json;
using System.Text.RegularExpressions;

namespace Jarvis.Server.SmartHome;

/// <summary>What go2rtc is told and tells, beside the video itself.</summary>
internal sealed record Go2rtcMessage(string Type, string? Value);

/// <summary>A camera's video from go2rtc, which runs beside Frigate: fragmented MP4 through a WebSocket, without sound.</summary>
internal sealed partial class Go2rtcVideo : IDisposable
{
    private const int Largest = 16 * 1024 * 1024;

    /// <summary>Every browser plays H.264, and some play H.265; what a camera has as both is asked for as the first.</summary>
    private static readonly string[] Codecs = ["avc1.640029", "hvc1.1.6.L153.B0"];
    private readonly WebSocket _socket;
    private readonly ArrayBufferWriter<byte> _buffer = new(64 * 1024);

    private Go2rtcVideo(WebSocket socket) => _socket = socket;

    /// <summary>As players want it: <c>video/mp4; codecs="avc1.64001F"</c>.</summary>
    public string ContentType { get; private set; } = "";

    /// <exception cref="NvrException">There is no such video, or go2rtc cannot be reached.</exception>
    public static async Task<Go2rtcVideo> OpenAsync(
        FrigateClient client,
        string stream,
        CancellationToken cancellationToken
    )
    {
        var video = new Go2rtcVideo(
            await client.ConnectAsync($"live/mse/api/ws?src={Uri.EscapeDataString(stream)}", cancellationToken)
        );
        try
        {
            foreach (var codec in Codecs)
            {
                await video._socket.SendAsync(
                    JsonSerializer.SerializeToUtf8Bytes(
                        new Go2rtcMessage("mse", codec),
                        CamerasJson.Default.Go2rtcMessage
                    ),
                    WebSocketMessageType.Text,
                    endOfMessage: true,
                    cancellationToken
                );
                var answer = JsonSerializer.Deserialize(
                    (await video.ReceiveAsync(WebSocketMessageType.Text, cancellationToken)).Span,
                    CamerasJson.Default.Go2rtcMessage
                );
                if (answer is not { Type: "mse", Value: { } type } || !TypeForm().IsMatch(type))
                {
                    continue;
                }

                video.ContentType = type;
                return video;
            }

            // Its own words may hold the address of the camera, and the password in it.
            throw new NvrException(
                "go2rtc gives no video of this camera; its log, in Frigate, says why.",
                HttpStatusCode.NotFound
            );
        }
        catch
        {
            video.Dispose();
            throw;
        }
    }

    /// <summary>The next segments, as they come.</summary>
    /// <exception cref="InvalidDataException">It is no fragmented MP4.</exception>
    /// <exception cref="WebSocketException">It broke off.</exception>
    public async Task<IReadOnlyList<VideoSegment>> ReadAsync(CancellationToken cancellationToken) =>
        FragmentedMp4.Split((await ReceiveAsync(WebSocketMessageType.Binary, cancellationToken)).ToArray());

    public void Dispose() => _socket.Dispose();

    private async Task<ReadOnlyMemory<byte>> ReceiveAsync(
        WebSocketMessageType wanted,
        CancellationToken cancellationToken
    )
    {
        _buffer.ResetWrittenCount();
        while (true)
        {
            var read = await _socket.ReceiveAsync(_buffer.GetMemory(16 * 1024), cancellationToken);
            if (read.MessageType != wanted)
            {
                throw new InvalidDataException("go2rtc ended the video.");
            }

            _buffer.Advance(read.Count);
            if (_buffer.WrittenCount > Largest)
            {
                throw new InvalidDataException($"go2rtc sends more than {Largest >> 20} MiB at once.");
            }

            if (read.EndOfMessage)
            {
                return _buffer.WrittenMemory;
            }
        }
    }

    [GeneratedRegex("""\Avideo/mp4; codecs="[A-Za-z0-9.]{1,60}"\z""")]
    private static partial Regex TypeForm();
}
