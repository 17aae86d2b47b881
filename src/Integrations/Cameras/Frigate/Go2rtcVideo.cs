using System.Buffers;
using System.Net;
using System.Net.WebSockets;
using System.Text.Json;
using System.Text.RegularExpressions;

namespace Jarvis.Integrations.Cameras;

/// <summary>A control message to or from go2rtc.</summary>
internal sealed record Go2rtcMessage(string Type, string? Value);

/// <summary>
/// A camera's video from go2rtc, which runs alongside Frigate: fragmented MP4 over a WebSocket, without audio.
/// </summary>
internal sealed partial class Go2rtcVideo : IDisposable
{
    private const int MaxMessageBytes = 16 * 1024 * 1024;

    /// <summary>All browsers play H.264 and only some play H.265, so H.264 is requested first.</summary>
    private static readonly string[] Codecs = ["avc1.640029", "hvc1.1.6.L153.B0"];
    private readonly WebSocket _socket;
    private readonly ArrayBufferWriter<byte> _buffer = new(64 * 1024);

    private Go2rtcVideo(WebSocket socket) => _socket = socket;

    /// <summary>The MIME type for players, such as <c>video/mp4; codecs="avc1.64001F"</c>.</summary>
    public string ContentType { get; private set; } = "";

    /// <exception cref="NvrException">The stream does not exist, or go2rtc is unreachable.</exception>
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
                var response = JsonSerializer.Deserialize(
                    (await video.ReceiveAsync(WebSocketMessageType.Text, cancellationToken)).Span,
                    CamerasJson.Default.Go2rtcMessage
                );
                if (response is not { Type: "mse", Value: { } type } || !ContentTypePattern().IsMatch(type))
                {
                    continue;
                }

                video.ContentType = type;
                return video;
            }

            // go2rtc's own error message may contain the camera's URL, including its password.
            throw new NvrException(
                "go2rtc provides no video for this camera. See the go2rtc log in Frigate for details.",
                HttpStatusCode.NotFound
            );
        }
        catch
        {
            video.Dispose();
            throw;
        }
    }

    /// <summary>Reads the next segments.</summary>
    /// <exception cref="InvalidDataException">The data is not fragmented MP4.</exception>
    /// <exception cref="WebSocketException">The connection was lost.</exception>
    public async Task<IReadOnlyList<VideoSegment>> ReadAsync(CancellationToken cancellationToken) =>
        FragmentedMp4.Split((await ReceiveAsync(WebSocketMessageType.Binary, cancellationToken)).ToArray());

    public void Dispose() => _socket.Dispose();

    private async Task<ReadOnlyMemory<byte>> ReceiveAsync(
        WebSocketMessageType expectedType,
        CancellationToken cancellationToken
    )
    {
        _buffer.ResetWrittenCount();
        while (true)
        {
            var read = await _socket.ReceiveAsync(_buffer.GetMemory(16 * 1024), cancellationToken);
            if (read.MessageType != expectedType)
            {
                throw new InvalidDataException("go2rtc closed the video stream.");
            }

            _buffer.Advance(read.Count);
            if (_buffer.WrittenCount > MaxMessageBytes)
            {
                throw new InvalidDataException($"go2rtc sent a message larger than {MaxMessageBytes >> 20} MiB.");
            }

            if (read.EndOfMessage)
            {
                return _buffer.WrittenMemory;
            }
        }
    }

    [GeneratedRegex("""\Avideo/mp4; codecs="[A-Za-z0-9.]{1,60}"\z""")]
    private static partial Regex ContentTypePattern();
}
