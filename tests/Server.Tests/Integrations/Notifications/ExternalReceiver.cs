using System.Collections.Concurrent;
using System.Diagnostics;
using System.Globalization;
using System.Text.Json;

namespace Jarvis.Server.Tests.Integrations.Notifications;

/// <summary>
/// Runs a third-party receiver as a separate process: a mail server, a push service with its browser, or an MQTT
/// subscriber.
/// </summary>
internal sealed class ExternalReceiver : IAsyncDisposable
{
    private static readonly string WebFolder = Path.Combine(FindRepositoryRoot(), "web");
    private readonly Process _process;
    private readonly ConcurrentQueue<JsonElement> _received = new();
    private readonly TaskCompletionSource<JsonElement> _ready = new(TaskCreationOptions.RunContinuationsAsynchronously);

    private ExternalReceiver(ProcessStartInfo start, Func<string, JsonElement> parse)
    {
        QuickRun.SkipServerTest();
        (start.RedirectStandardOutput, start.RedirectStandardError) = (true, true);
        _process = Process.Start(start)!;
        _process.OutputDataReceived += (_, line) =>
        {
            if (line.Data is not { Length: > 0 } text)
            {
                return;
            }

            var message = parse(text);
            if (!_ready.TrySetResult(message))
            {
                _received.Enqueue(message);
            }
        };
        _process.BeginOutputReadLine();
        _process.BeginErrorReadLine();
    }

    public JsonElement Ready { get; private set; }

    public int Port => Ready.GetProperty("port").GetInt32();

    /// <summary>The messages received so far, oldest first.</summary>
    public IReadOnlyList<JsonElement> Received => [.. _received];

    /// <param name="kind">A receiver type that receivers.mjs supports.</param>
    /// <param name="port">The port, or 0 for any free port.</param>
    /// <param name="certificate">The key file and the certificate file, for a TLS receiver.</param>
    public static async Task<ExternalReceiver> StartAsync(string kind, int port = 0, params string[] certificate)
    {
        var receiver = new ExternalReceiver(
            new(
                "node",
                [
                    Path.Combine(WebFolder, "tests/support/receivers.mjs"),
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

    /// <summary>Subscribes to a topic on a broker and waits until the subscription is confirmed.</summary>
    public static async Task<ExternalReceiver> SubscribeAsync(int port, string topic, string user, string password)
    {
        // stdbuf forces line buffering. Otherwise, output to a pipe appears only when the buffer is full.
        var receiver = new ExternalReceiver(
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
        await Polling.UntilAsync("the subscription", () =>
            receiver._received.Any(c =>
                c.ValueKind is JsonValueKind.String && c.GetString()!.StartsWith("Subscribed", StringComparison.Ordinal)
            )
        );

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

    private static string FindRepositoryRoot()
    {
        var folder = new DirectoryInfo(AppContext.BaseDirectory);
        while (!File.Exists(Path.Combine(folder.FullName, "Jarvis.slnx")))
        {
            folder = folder.Parent!;
        }

        return folder.FullName;
    }
}
