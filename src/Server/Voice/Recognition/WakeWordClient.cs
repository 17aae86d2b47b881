using System.Net.Sockets;
using System.Runtime.InteropServices;
using System.Text;
using System.Text.Json;
using System.Text.Json.Nodes;
using Jarvis.Platform.Core;

namespace Jarvis.Server.Voice;

/// <summary>
/// Client for openWakeWord over the Wyoming protocol, as used by Home Assistant. It detects “hey Jarvis” with voices
/// and rooms that the embedded recognizer misses.
/// </summary>
internal sealed class WakeWordClient(Uri address)
{
    private const string Model = "hey_jarvis";
    private const int MaxMessageBytes = 64 * 1024;

    /// <summary>80 ms, the frame size of openWakeWord.</summary>
    private const int ChunkSamples = 1_280;

    /// <summary>Only the start of the audio is sent, because the wake phrase comes first.</summary>
    private static readonly TimeSpan MaxAudioLength = TimeSpan.FromSeconds(4);

    /// <summary>Returns whether the audio contains the wake phrase.</summary>
    /// <exception cref="SocketException">The server is unreachable.</exception>
    /// <exception cref="IOException">The server disconnected before responding.</exception>
    /// <exception cref="InvalidDataException">The server does not use the Wyoming protocol.</exception>
    public async Task<bool> DetectAsync(ReadOnlyMemory<short> speech, CancellationToken cancellationToken)
    {
        using var work = ExternalWork.Begin();
        using var client = new TcpClient { NoDelay = true };
        await client.ConnectAsync(address.Host, address.Port, cancellationToken);
        await using var stream = new BufferedStream(client.GetStream());
        JsonObject format = new()
        {
            ["rate"] = PcmAudio.MicrophoneRate,
            ["width"] = 2,
            ["channels"] = 1,
        };
        await SendAsync("detect", new() { ["names"] = new JsonArray(Model) });
        await SendAsync("audio-start", format);
        var maxSamples = (int)(MaxAudioLength.TotalSeconds * PcmAudio.MicrophoneRate);
        var samples = speech[..Math.Min(speech.Length, maxSamples)].ToArray();
        foreach (var chunk in samples.Chunk(ChunkSamples))
        {
            await SendAsync("audio-chunk", format, MemoryMarshal.AsBytes(chunk.AsSpan()).ToArray());
        }

        await SendAsync("audio-stop", null);
        await stream.FlushAsync(cancellationToken);
        while (true)
        {
            var (type, name) = await ReadAsync(stream, cancellationToken);
            if (type == "not-detected")
            {
                return false;
            }

            // The server also reports other wake words if it was started with more models.
            if (type == "detection" && name?.StartsWith(Model, StringComparison.Ordinal) is true)
            {
                return true;
            }
        }

        async Task SendAsync(string type, JsonObject? data, byte[]? payload = null)
        {
            JsonObject message = new() { ["type"] = type };
            if (data is not null)
            {
                message["data"] = data.DeepClone();
            }

            if (payload is not null)
            {
                message["payload_length"] = payload.Length;
            }

            await stream.WriteAsync(Encoding.UTF8.GetBytes($"{message.ToJsonString()}\n"), cancellationToken);
            if (payload is not null)
            {
                await stream.WriteAsync(payload, cancellationToken);
            }
        }
    }

    /// <summary>
    /// A Wyoming message is a JSON line, followed by the data and payload whose lengths the line gives.
    /// </summary>
    private static async Task<(string Type, string? Name)> ReadAsync(Stream stream, CancellationToken cancellationToken)
    {
        var line = new List<byte>();
        var nextByte = new byte[1];
        while (nextByte[0] != '\n')
        {
            if (line.Count > MaxMessageBytes)
            {
                throw new InvalidDataException("The wake word server sent an oversized header.");
            }

            await stream.ReadExactlyAsync(nextByte, cancellationToken);
            line.Add(nextByte[0]);
        }

        try
        {
            var message = JsonNode.Parse(CollectionsMarshal.AsSpan(line)) as JsonObject;
            if (message?["type"]?.GetValue<string>() is not { } type)
            {
                throw new InvalidDataException("The wake word server does not use the Wyoming protocol.");
            }

            var data = await ReadSectionAsync("data_length");
            _ = await ReadSectionAsync("payload_length");
            var fields = data.Length > 0 ? JsonNode.Parse(data) : message["data"];
            return (type, fields?["name"]?.GetValue<string>());

            async Task<byte[]> ReadSectionAsync(string lengthField)
            {
                var length = message[lengthField]?.GetValue<int>() ?? 0;
                if (length is < 0 or > MaxMessageBytes)
                {
                    throw new InvalidDataException("The wake word server sent an oversized message.");
                }

                var section = new byte[length];
                await stream.ReadExactlyAsync(section, cancellationToken);
                return section;
            }
        }
        catch (Exception e) when (e is JsonException or InvalidOperationException)
        {
            throw new InvalidDataException("The wake word server does not use the Wyoming protocol.", e);
        }
    }
}
