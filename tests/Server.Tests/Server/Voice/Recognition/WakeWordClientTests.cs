using System.Net;
using System.Net.Sockets;
using System.Text;
using System.Text.Json;
using Jarvis.Server.Voice;

namespace Jarvis.Server.Tests.Server.Voice;

[Trait(TestLevel.Name, TestLevel.Full)]
public sealed class WakeWordClientTests
{
    private const string Detected =
        """{"type":"detection","version":"1.5.4","data_length":45}"""
        + "\n"
        + """{"name": "hey_jarvis_v0.1", "timestamp": 960}""";
    private const string OtherWakeWord =
        """{"type":"detection","data":{"name":"alexa_v0.1","timestamp":null}}""" + "\n";
    private const string NotDetected = """{"type":"not-detected","version":"1.5.4"}""" + "\n";

    private static CancellationToken Stop => TestContext.Current.CancellationToken;

    [Theory]
    [InlineData(Detected + NotDetected, true)]
    [InlineData(OtherWakeWord + Detected + NotDetected, true)]
    [InlineData(OtherWakeWord + NotDetected, false)]
    [InlineData(NotDetected, false)]
    public async Task The_client_reports_whether_the_wake_phrase_was_detected(string response, bool detected)
    {
        using var server = new FakeWakeServer(response);
        Assert.Equal(
            detected,
            await new WakeWordClient(server.Address).DetectAsync(new short[5 * PcmAudio.MicrophoneRate], Stop)
        );
        // Only the first four seconds are sent.
        Assert.Equal(4 * PcmAudio.MicrophoneRate, await server.ReceivedSamples);
    }

    [Theory]
    [InlineData("HTTP/1.1 400 Bad Request\n")]
    [InlineData("""{"type":"detection","data_length":-1}""" + "\n")]
    [InlineData("""{"type":"detection","payload_length":99999999}""" + "\n")]
    [InlineData("[]\n")]
    public async Task A_response_that_is_not_Wyoming_is_rejected(string response)
    {
        using var server = new FakeWakeServer(response);
        await Assert.ThrowsAsync<InvalidDataException>(() =>
            new WakeWordClient(server.Address).DetectAsync(new short[100], Stop)
        );
    }

    [Theory]
    [InlineData(Detected, true)]
    [InlineData(NotDetected, false)]
    [InlineData("nonsense\n", false)]
    [InlineData("", false)]
    public async Task An_always_on_microphone_accepts_speech_if_the_server_detects_the_wake_phrase(
        string response,
        bool accepted
    )
    {
        using var server = new FakeWakeServer(response);
        await using var rig = await TestVoiceDevice.StartRigAsync(("Voice:WakeUrl", server.Address.OriginalString));
        await using var device = await TestVoiceDevice.ConnectAsync(rig);
        await device.InvokeAsync("Start", "wake", "opus");

        await device.SendAsync(await SpeechClips.SynthesizeAsync("is v m one oh four running"));

        // Keep the clock stopped until then, or the request would time out on a busy machine.
        if (accepted)
        {
            await device.UntilAsync(() => device.Transcript is not null);
        }

        await device.RunUntilAsync(rig, () => device is { Turns: 1, State: "listening" });
        Assert.Equal(accepted ? "is vm 104 running" : null, device.Transcript);
    }

    /// <summary>A fake wake word server that closes the connection on any unexpected request.</summary>
    private sealed class FakeWakeServer : IDisposable
    {
        private const string Format = """{"rate":16000,"width":2,"channels":1}""";
        private readonly TcpListener _listener = new(IPAddress.Loopback, 0);

        public FakeWakeServer(string response)
        {
            _listener.Start();
            ReceivedSamples = ServeAsync(response);
        }

        public Uri Address => new($"tcp://127.0.0.1:{((IPEndPoint)_listener.LocalEndpoint).Port}");

        /// <summary>The number of samples received.</summary>
        public Task<int> ReceivedSamples { get; }

        public void Dispose() => _listener.Dispose();

        private async Task<int> ServeAsync(string response)
        {
            using var client = await _listener.AcceptTcpClientAsync(Stop);
            await using var stream = client.GetStream();
            Assert.Equal("""detect {"names":["hey_jarvis"]} 0""", await ReadAsync(stream));
            Assert.Equal($"audio-start {Format} 0", await ReadAsync(stream));
            var samples = 0;
            while (await ReadAsync(stream) is var message && message != "audio-stop  0")
            {
                Assert.StartsWith($"audio-chunk {Format} ", message, StringComparison.Ordinal);
                samples += int.Parse(message.Split(' ')[^1], System.Globalization.CultureInfo.InvariantCulture) / 2;
            }

            await stream.WriteAsync(Encoding.UTF8.GetBytes(response), Stop);
            return samples;
        }

        private static async Task<string> ReadAsync(Stream stream)
        {
            var (line, nextByte) = (new List<byte>(), new byte[1]);
            while (nextByte[0] != '\n')
            {
                await stream.ReadExactlyAsync(nextByte, Stop);
                line.Add(nextByte[0]);
            }

            var message = JsonElement.Parse(line.ToArray());
            var length = message.TryGetProperty("payload_length", out var payload) ? payload.GetInt32() : 0;
            await stream.ReadExactlyAsync(new byte[length], Stop);
            return $"{message.GetProperty("type").GetString()} {(message.TryGetProperty("data", out var data) ? data.GetRawText() : "")} {length}";
        }
    }
}
