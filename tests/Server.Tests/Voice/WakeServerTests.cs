using System.Net;
using System.Net.Sockets;
using System.Text;
using System.Text.Json;
using Jarvis.Server.Voice;

namespace Jarvis.Server.Tests.Voice;

[Trait(TestLevel.Name, TestLevel.Full)]
public sealed class WakeServerTests
{
    private const string Called =
        """{"type":"detection","version":"1.5.4","data_length":45}"""
        + "\n"
        + """{"name": "hey_jarvis_v0.1", "timestamp": 960}""";
    private const string Other = """{"type":"detection","data":{"name":"alexa_v0.1","timestamp":null}}""" + "\n";
    private const string Silence = """{"type":"not-detected","version":"1.5.4"}""" + "\n";

    private static CancellationToken Stop => TestContext.Current.CancellationToken;

    [Theory]
    [InlineData(Called + Silence, true)]
    [InlineData(Other + Called + Silence, true)]
    [InlineData(Other + Silence, false)]
    [InlineData(Silence, false)]
    public async Task It_tells_whether_the_assistant_was_called(string answer, bool called)
    {
        using var server = new Double(answer);
        Assert.Equal(called, await new WakeServer(server.Address).HearsAsync(new short[5 * Sound.Microphone], Stop));
        // Four seconds are enough.
        Assert.Equal(4 * Sound.Microphone, await server.Heard);
    }

    [Theory]
    [InlineData("HTTP/1.1 400 Bad Request\n")]
    [InlineData("""{"type":"detection","data_length":-1}""" + "\n")]
    [InlineData("""{"type":"detection","payload_length":99999999}""" + "\n")]
    [InlineData("[]\n")]
    public async Task What_is_no_Wyoming_is_refused(string answer)
    {
        using var server = new Double(answer);
        await Assert.ThrowsAsync<InvalidDataException>(() =>
            new WakeServer(server.Address).HearsAsync(new short[100], Stop)
        );
    }

    [Theory]
    [InlineData(Called, true)]
    [InlineData(Silence, false)]
    [InlineData("nonsense\n", false)]
    [InlineData("", false)]
    public async Task An_open_microphone_takes_what_it_says_was_meant(string answer, bool taken)
    {
        using var server = new Double(answer);
        await using var rig = await TestDevice.RigAsync(("Voice:WakeUrl", server.Address.OriginalString));
        await using var device = await TestDevice.ConnectAsync(rig);
        await device.AskAsync("Start", "wake", "opus");

        await device.SendAsync(await Clips.SayAsync("is v m one oh four running"));

        // The clock stands until then: on a busy machine the server would be given up on.
        if (taken)
        {
            await device.UntilAsync(() => device.Transcript is not null);
        }

        await rig.Running(device.UntilAsync(() => device is { Turns: 1, State: "listening" }));
        Assert.Equal(taken ? "is vm 104 running" : null, device.Transcript);
    }

    /// <summary>Strict about what a client sends: anything else ends the connection.</summary>
    private sealed class Double : IDisposable
    {
        private const string Format = """{"rate":16000,"width":2,"channels":1}""";
        private readonly TcpListener _listener = new(IPAddress.Loopback, 0);

        public Double(string answer)
        {
            _listener.Start();
            Heard = AnswerAsync(answer);
        }

        public Uri Address => new($"tcp://127.0.0.1:{((IPEndPoint)_listener.LocalEndpoint).Port}");

        /// <summary>How many samples it got.</summary>
        public Task<int> Heard { get; }

        public void Dispose() => _listener.Dispose();

        private async Task<int> AnswerAsync(string answer)
        {
            using var client = await _listener.AcceptTcpClientAsync(Stop);
            await using var stream = client.GetStream();
            Assert.Equal("""detect {"names":["hey_jarvis"]} 0""", await ReadAsync(stream));
            Assert.Equal($"audio-start {Format} 0", await ReadAsync(stream));
            var samples = 0;
            while (await ReadAsync(stream) is var told && told != "audio-stop  0")
            {
                Assert.StartsWith($"audio-chunk {Format} ", told, StringComparison.Ordinal);
                samples += int.Parse(told.Split(' ')[^1], System.Globalization.CultureInfo.InvariantCulture) / 2;
            }

            await stream.WriteAsync(Encoding.UTF8.GetBytes(answer), Stop);
            return samples;
        }

        private static async Task<string> ReadAsync(Stream from)
        {
            var (line, one) = (new List<byte>(), new byte[1]);
            while (one[0] != '\n')
            {
                await from.ReadExactlyAsync(one, Stop);
                line.Add(one[0]);
            }

            var message = JsonElement.Parse(line.ToArray());
            var length = message.TryGetProperty("payload_length", out var payload) ? payload.GetInt32() : 0;
            await from.ReadExactlyAsync(new byte[length], Stop);
            return $"{message.GetProperty("type").GetString()} {(message.TryGetProperty("data", out var data) ? data.GetRawText() : "")} {length}";
        }
    }
}
