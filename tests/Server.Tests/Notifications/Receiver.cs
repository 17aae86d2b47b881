using System.Collections.Concurrent;
using System.Diagnostics;
using System.Globalization;
using System.Text.Json;

namespace Jarvis.Server.Tests.Notifications;

/// <summary>A program of others that receives messages, as a process of its own: a mail server, a push service with its browser, a broker.</summary>
internal sealed class Receiver : IAsyncDisposable
{
    private static readonly string Web = Path.Combine(Root(), "web");
    private readonly Process _process;
    private readonly ConcurrentQueue<JsonElement> _came = new();
    private readonly TaskCompletionSource<JsonElement> _ready = new(TaskCreationOptions.RunContinuationsAsynchronously);

    private Receiver(ProcessStartInfo start, Func<string, JsonElement> read)
    {
        (start.RedirectStandardOutput, start.RedirectStandardError) = (true, true);
        _process = Process.Start(start)!;
        _process.OutputDataReceived += (_, line) =>
        {
            if (line.Data is not { Length: > 0 } text)
            {
                return;
            }

            var said = read(text);
            if (!_ready.TrySetResult(said))
            {
                _came.Enqueue(said);
            }
        };
        _process.BeginOutputReadLine();
        _process.BeginErrorReadLine();
    }

    public JsonElement Ready { get; private set; }

    public int Port => Ready.GetProperty("port").GetInt32();

    /// <summary>What has come so far, the oldest first.</summary>
    public IReadOnlyList<JsonElement> Came => [.. _came];

    /// <param name="kind">As the program knows it.</param>
    /// <param name="port">A free one when 0.</param>
    /// <param name="certificate">The files of a key and its certificate, for one that speaks TLS.</param>
    public static async Task<Receiver> StartAsync(string kind, int port = 0, params string[] certificate)
    {
        var receiver = new Receiver(
            new(
                "node",
                [
                    Path.Combine(Web, "tests/support/receivers.mjs"),
                    kind,
                    port.ToString(CultureInfo.InvariantCulture),
                    .. certificate,
                ]
            ),
            text => JsonElement.Parse(text)
        );
        receiver.Ready = await receiver._ready.Task.WaitAsync(TestTimeout.Hang, TestContext.Current.CancellationToken);
        return receiver;
    }

    /// <summary>Reads along at a broker; what it says first is that it is subscribed.</summary>
    public static async Task<Receiver> SubscribeAsync(int port, string topic, string user, string password)
    {
        // Into a pipe it would write only when its buffer is full.
        var receiver = new Receiver(
            new(
                "stdbuf",
                [
                    "-oL",
                    "mosquitto_sub",
                    "-h",
                    "127.0.0.1",
                    "-p",
                    port.ToString(CultureInfo.InvariantCulture),
                    "-q",
                    "1",
                    "-u",
                    user,
                    "-P",
                    password,
                    "-t",
                    topic,
                    "-d",
                ]
            ),
            text => text.StartsWith('{') ? JsonElement.Parse(text) : JsonSerializer.SerializeToElement(text)
        );
        for (
            var left = 500;
            !receiver._came.Any(c =>
                c.ValueKind is JsonValueKind.String && c.GetString()!.StartsWith("Subscribed", StringComparison.Ordinal)
            );
            left--
        )
        {
            Assert.True(left > 0, "The broker lets nobody read.");
            await Task.Delay(TimeSpan.FromMilliseconds(20), TimeProvider.System, TestContext.Current.CancellationToken);
        }

        return receiver;
    }

    public async ValueTask DisposeAsync()
    {
        if (!_process.HasExited)
        {
            _process.Kill(entireProcessTree: true);
        }

        await _process.WaitForExitAsync(CancellationToken.None);
        _process.Dispose();
    }

    private static string Root()
    {
        var folder = new DirectoryInfo(AppContext.BaseDirectory);
        while (!File.Exists(Path.Combine(folder.FullName, "Jarvis.slnx")))
        {
            folder = folder.Parent!;
        }

        return folder.FullName;
    }
}
