using System.Diagnostics;
using System.Globalization;
using System.Net.Http.Json;
using System.Text.Json.Nodes;
using Jarvis.Bench.Harness;
using Jarvis.Bench.Reporting;

namespace Jarvis.Bench.Ssh;

/// <summary>
/// Measures commands and terminals through the published server, with a real SSH server on loopback and a browser-like
/// client.
/// </summary>
internal static class SshBench
{
    private const int ConcurrentCommands = 100;
    private const int Megabytes = 100;
    private const string Cluster = "bench";

    public static IEnumerable<Scenario> Scenarios =>
        [
            new("ssh-commands", ["ssh-commands"], CommandsAsync),
            new(
                "terminal",
                ["terminal-rate", "terminal-echo-p50", "terminal-flood-p99", "terminal-flood-memory"],
                TerminalAsync
            ),
        ];

    private static Task<IReadOnlyList<Figure>> CommandsAsync(Rig rig, CancellationToken cancellationToken) =>
        WithHostAsync(
            rig,
            async (server, _, node) =>
            {
                List<double> seconds = [];
                // The first iteration only opens the SSH connection.
                for (var i = -1; i < rig.Repetitions; i++)
                {
                    var started = Stopwatch.GetTimestamp();
                    await Task.WhenAll(
                        Enumerable
                            .Range(0, i < 0 ? 1 : ConcurrentCommands)
                            .Select(_ => CommandAsync(server, node, cancellationToken))
                    );
                    if (i >= 0)
                    {
                        seconds.Add(Stopwatch.GetElapsedTime(started).TotalSeconds);
                    }
                }

                return
                [
                    new(
                        "ssh-commands",
                        seconds.Median(),
                        string.Create(CultureInfo.InvariantCulture, $"over REST; slowest {seconds.Max():0.0} s")
                    ),
                ];
            },
            cancellationToken
        );

    private static Task<IReadOnlyList<Figure>> TerminalAsync(Rig rig, CancellationToken cancellationToken) =>
        WithHostAsync(
            rig,
            async (server, sshd, node) =>
            {
                List<double> rates = [];
                for (var i = 0; i < rig.Repetitions; i++)
                {
                    await using var terminal = await HubTerminal.OpenAsync(server, Cluster, node, cancellationToken);
                    await terminal.TypeAsync(
                        $"stty -echo; echo rea''dy; read -r; head -c {Megabytes}000000 /dev/zero | tr '\\0' a; exit\r"
                    );
                    await terminal.WaitForOutputAsync("ready\r\n");
                    var (before, started) = (terminal.Bytes, Stopwatch.GetTimestamp());
                    await terminal.TypeAsync("\r");
                    await terminal.WaitForExitAsync();
                    rates.Add((terminal.Bytes - before) / 1e6 / Stopwatch.GetElapsedTime(started).TotalSeconds);
                }

                var keys = rig.Quick ? 500 : 2_000;
                await using var openSsh = new OpenSshShell(sshd, cancellationToken);
                await using var hubTerminal = await HubTerminal.OpenAsync(server, Cluster, node, cancellationToken);
                foreach (var shell in new Shell[] { openSsh, hubTerminal })
                {
                    await shell.TypeAsync("echo rea''dy; exec cat >/dev/null\r");
                    await shell.WaitForOutputAsync("ready\r\n");
                }

                var baselineEchoes = await MeasureEchoAsync(openSsh, keys);
                var hubEchoes = await MeasureEchoAsync(hubTerminal, keys);

                await using var flood = await HubTerminal.OpenAsync(server, Cluster, node, cancellationToken);
                await flood.TypeAsync("yes\r");
                await flood.WaitForOutputAsync("y\r\ny\r\n");
                await MeasureEchoAsync(hubTerminal, keys / 10);
                var (memoryBefore, bytesBefore) = (ProcessLoad.Megabytes(server.Id).Private, flood.Bytes);
                var floodEchoes = await MeasureEchoAsync(hubTerminal, 10 * keys);
                var memoryGrowth = ProcessLoad.Megabytes(server.Id).Private - memoryBefore;
                return
                [
                    new("terminal-rate", rates.Median(), $"{Megabytes} MB"),
                    new(
                        "terminal-echo-p50",
                        hubEchoes.Median() - baselineEchoes.Median(),
                        string.Create(
                            CultureInfo.InvariantCulture,
                            $"{hubEchoes.Median():0.00} ms, plain ssh {baselineEchoes.Median():0.00} ms; {keys} sequential keystrokes"
                        )
                    ),
                    new(
                        "terminal-flood-p99",
                        floodEchoes.Percentile(0.99),
                        string.Create(
                            CultureInfo.InvariantCulture,
                            $"median {floodEchoes.Median():0.0} ms, while another terminal streamed {(flood.Bytes - bytesBefore) / 1e6:0} MB"
                        )
                    ),
                    new(
                        "terminal-flood-memory",
                        memoryGrowth,
                        "growth of the server's private memory during these keystrokes"
                    ),
                ];
            },
            cancellationToken
        );

    /// <summary>
    /// Runs a measurement on a cluster whose nodes all map to one SSH host, and passes it the first node's name.
    /// </summary>
    private static async Task<IReadOnlyList<Figure>> WithHostAsync(
        Rig rig,
        Func<ServerProcess, Sshd, string, Task<IReadOnlyList<Figure>>> measure,
        CancellationToken cancellationToken
    )
    {
        await using var sshd = await Sshd.StartAsync(cancellationToken);
        await using var simulator = await SimulatorProcess.StartFleetAsync(rig, 3, 30, cancellationToken);
        var settings = sshd.Settings.ToDictionary(
            s => $"Jarvis__{s.Key.Replace(":", "__", StringComparison.Ordinal)}",
            s => s.Value
        );
        foreach (var name in new[] { "PerUser", "UserBurst", "PerAddress", "AddressBurst" })
        {
            settings[$"Jarvis__RateLimits__{name}"] = "100000";
        }

        await using var server = await ServerProcess.StartWithClusterAsync(rig, simulator, settings, cancellationToken);
        await server.SignInAsync(cancellationToken);
        var hosts = await server.Http.GetFromJsonAsync<JsonArray>("/api/ssh/hosts", cancellationToken);
        var node = hosts![0]!["node"]!.GetValue<string>();
        using var accepted = await server.Http.PostAsJsonAsync(
            $"/api/ssh/hosts/{Cluster}/{node}/accept",
            new { fingerprint = await sshd.FingerprintAsync(cancellationToken) },
            cancellationToken
        );
        if (!accepted.IsSuccessStatusCode)
        {
            throw new InvalidOperationException(
                $"{node}: {await accepted.Content.ReadAsStringAsync(cancellationToken)}"
            );
        }

        return await measure(server, sshd, node);
    }

    private static async Task CommandAsync(ServerProcess server, string node, CancellationToken cancellationToken)
    {
        using var response = await server.Http.PostAsJsonAsync(
            "/api/tools/execute",
            new { tool = "execute_ssh", args = new { node, command = "uptime" } },
            cancellationToken
        );
        var text = await response.Content.ReadAsStringAsync(cancellationToken);
        if (!text.Contains("load average", StringComparison.Ordinal))
        {
            throw new InvalidOperationException($"{response.StatusCode}: {text}");
        }
    }

    /// <summary>
    /// Returns the echo time of each keystroke in milliseconds. The remote pty echoes directly, without a program.
    /// </summary>
    private static async Task<List<double>> MeasureEchoAsync(Shell shell, int keys)
    {
        List<double> milliseconds = [];
        for (var i = 0; i < keys; i++)
        {
            // A terminal limits the length of an input line.
            if (i % 1_000 == 999)
            {
                await shell.TypeAsync("\r");
            }

            var key = (char)('a' + (i % 26));
            var started = Stopwatch.GetTimestamp();
            await shell.TypeAsync($"{key}");
            await shell.WaitForOutputAsync($"{key}");
            milliseconds.Add(Stopwatch.GetElapsedTime(started).TotalMilliseconds);
        }

        return milliseconds;
    }
}
