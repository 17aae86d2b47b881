using System.Net.Sockets;
using System.Runtime.InteropServices;
using System.Text;
using System.Text.Json;
using System.Text.Json.Nodes;

namespace Jarvis.Server.Voice;

/// <summary>openWakeWord behind the Wyoming protocol, as Home Assistant runs it: knows “hey Jarvis” in voices and rooms in which the embedded recognition does not.</summary>
internal sealed class WakeServer(Uri address)
{
    private const string Model = "hey_jarvis";
    private const int LongestMessage = 64 * 1024;

    /// <summary>80 ms, what it judges at once.</summary>
    private const int Chunk = 1_280;

    /// <summary>Nobody calls at the end of a long speech.</summary>
    private static readonly TimeSpan Begins = TimeSpan.FromSeconds(4);

    /// <summary>Whether the assistant was called.</summary>
    /// <exception cref="SocketException">It cannot be reached.</exception>
    /// <exception cref="IOException">It was gone before it answered.</exception>
    /// <exception cref="InvalidDataException">It speaks another protocol.</exception>
    public async Task<bool> HearsAsync(ReadOnlyMemory<short> speech, CancellationToken cancellationToken)
    {
        using var client = new TcpClient { NoDelay = true };
        await client.ConnectAsync(address.Host, address.Port, cancellationToken);
        await using var stream = new BufferedStream(client.GetStream());
        JsonObject format = new()
        {
            ["rate"] = Sound.Microphone,
            ["width"] = 2,
            ["channels"] = 1,
        };
        await TellAsync("detect", new() { ["names"] = new JsonArray(Model) });
        await TellAsync("audio-start", format);
        for (
            var left = speech[..Math.Min(speech.Length, (int)(Begins.TotalSeconds * Sound.Microphone))];
            left.Length > 0;
            left = left[Math.Min(Chunk, left.Length)..]
        )
        {
            await TellAsync(
                "audio-chunk",
                format,
                MemoryMarshal.AsBytes(left.Span[..Math.Min(Chunk, left.Length)]).ToArray()
            );
        }

        await TellAsync("audio-stop", null);
        await stream.FlushAsync(cancellationToken);
        // It tells of other names, too, where it was started with more.
        while (await ReadAsync(stream, cancellationToken) is var (type, name) && type != "not-detected")
        {
            if (type == "detection" && name?.StartsWith(Model, StringComparison.Ordinal) is true)
            {
                return true;
            }
        }

        return false;

        async Task TellAsync(string type, JsonObject? data, byte[]? payload = null)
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

    /// <summary>A message is a line, and as many bytes of data and payload after it as the line says.</summary>
    private static async Task<(string Type, string? Name)> ReadAsync(Stream from, CancellationToken cancellationToken)
    {
        var line = new List<byte>();
        for (var one = new byte[1]; one[0] != '\n'; line.Add(one[0]))
        {
            if (line.Count > LongestMessage)
            {
                throw new InvalidDataException("The server of the wake word writes without an end.");
            }

            await from.ReadExactlyAsync(one, cancellationToken);
        }

        try
        {
            var message = JsonNode.Parse(CollectionsMarshal.AsSpan(line)) as JsonObject;
            if (message?["type"]?.GetValue<string>() is not { } type)
            {
                throw new InvalidDataException("The server of the wake word does not speak Wyoming.");
            }

            var data = await PartAsync("data_length");
            _ = await PartAsync("payload_length");
            return (type, (data.Length > 0 ? JsonNode.Parse(data) : message["data"])?["name"]?.GetValue<string>());

            async Task<byte[]> PartAsync(string length)
            {
                var part = message[length]?.GetValue<int>() is var bytes and not (< 0 or > LongestMessage)
                    ? new byte[bytes ?? 0]
                    : throw new InvalidDataException("The server of the wake word writes too much.");
                await from.ReadExactlyAsync(part, cancellationToken);
                return part;
            }
        }
        catch (Exception e) when (e is JsonException or InvalidOperationException)
        {
            throw new InvalidDataException("The server of the wake word does not speak Wyoming.", e);
        }
    }
}
