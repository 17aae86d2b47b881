using System.Diagnostics;
using System.Globalization;
using System.Net.Http.Json;
using System.Text.Json;
using System.Text.Json.Nodes;

namespace Jarvis.Bench.Ssh;

/// <summary>Commands and terminals on a host: a real SSH server on the loopback, the published server between, and a client as a browser is.</summary>
internal static class SshBench
{
    private const int AtOnce = 100;
    private const int Megabytes = 100;
    private const string Cluster = "bench";

    public static IEnumerable<Scenario> Scenarios =>
        [
            new("ssh-commands", ["ssh-commands"], CommandsAsync),
            new(
                "terminal",
                [
                    "terminal-rate",
                    "terminal-page-rate",
                    "terminal-echo-p50",
                    "terminal-flood-p99",
                    "terminal-flood-memory",
                ],
                TerminalAsync
            ),
        ];

    private static Task<IReadOnlyList<Figure>> CommandsAsync(Rig rig, CancellationToken cancellationToken) =>
        WithHostAsync(
            rig,
            async (server, _, node) =>
            {
                List<double> seconds = [];
                // The first of them connects.
                for (var i = -1; i < rig.Repetitions; i++)
                {
                    var began = Stopwatch.GetTimestamp();
                    await Task.WhenAll(
                        Enumerable
                            .Range(0, i < 0 ? 1 : AtOnce)
                            .Select(_ => CommandAsync(server, node, cancellationToken))
                    );
                    if (i >= 0)
                    {
                        seconds.Add(Stopwatch.GetElapsedTime(began).TotalSeconds);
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
                    await using var terminal = await Terminal.OpenAsync(server, Cluster, node, cancellationToken);
                    await terminal.TypeAsync(
                        $"stty -echo; echo rea''dy; read -r; head -c {Megabytes}000000 /dev/zero | tr '\\0' a; exit\r"
                    );
                    await terminal.SaysAsync("ready\r\n");
                    var (before, began) = (terminal.Bytes, Stopwatch.GetTimestamp());
                    await terminal.TypeAsync("\r");
                    await terminal.EndsAsync();
                    rates.Add((terminal.Bytes - before) / 1e6 / Stopwatch.GetElapsedTime(began).TotalSeconds);
                }

                var work = JsonSerializer.Serialize(
                    new
                    {
                        cluster = Cluster,
                        node,
                        megabytes = Megabytes,
                        rounds = rig.Repetitions,
                    }
                );
                await using var page = Child.Start(
                    "/usr/bin/env",
                    ["node", Path.Combine(Rig.Root, "bench", "terminal-page.mjs")],
                    new Dictionary<string, string>(Outside.SignIn(server)) { ["JARVIS_TERMINAL"] = work }
                );
                var shown = JsonSerializer.Deserialize<List<double>>(
                    await page.FirstLine.WaitAsync(TimeSpan.FromMinutes(3), cancellationToken)
                )!;
                await page.DisposeAsync();

                var keys = rig.Quick ? 500 : 2_000;
                await using var plain = new PlainShell(sshd, cancellationToken);
                await using var typed = await Terminal.OpenAsync(server, Cluster, node, cancellationToken);
                foreach (var shell in new Shell[] { plain, typed })
                {
                    await shell.TypeAsync("echo rea''dy; exec cat >/dev/null\r");
                    await shell.SaysAsync("ready\r\n");
                }

                var theirs = await EchoesAsync(plain, keys);
                var ours = await EchoesAsync(typed, keys);

                await using var flood = await Terminal.OpenAsync(server, Cluster, node, cancellationToken);
                await flood.TypeAsync("yes\r");
                await flood.SaysAsync("y\r\ny\r\n");
                await EchoesAsync(typed, keys / 10);
                var (early, from) = (ProcessLoad.Megabytes(server.Id).Private, flood.Bytes);
                var beside = await EchoesAsync(typed, 10 * keys);
                var grown = ProcessLoad.Megabytes(server.Id).Private - early;
                return
                [
                    new("terminal-rate", rates.Median(), $"{Megabytes} MB"),
                    new(
                        "terminal-page-rate",
                        shown.Median(),
                        $"{Megabytes} MB, taken by SignalR's client in a page that does nothing else"
                    ),
                    new(
                        "terminal-echo-p50",
                        ours.Median() - theirs.Median(),
                        string.Create(
                            CultureInfo.InvariantCulture,
                            $"{ours.Median():0.00} ms, plain ssh {theirs.Median():0.00} ms; {keys} keys one after another"
                        )
                    ),
                    new(
                        "terminal-flood-p99",
                        beside.Percentile(0.99),
                        string.Create(
                            CultureInfo.InvariantCulture,
                            $"median {beside.Median():0.0} ms; {(flood.Bytes - from) / 1e6:0} MB of yes went by"
                        )
                    ),
                    new(
                        "terminal-flood-memory",
                        grown,
                        "private memory of the server, from the first to the last of these keys"
                    ),
                ];
            },
            cancellationToken
        );

    /// <summary>A cluster whose nodes are all one host, and the name of the first.</summary>
    private static async Task<IReadOnlyList<Figure>> WithHostAsync(
        Rig rig,
        Func<ServerProcess, Sshd, string, Task<IReadOnlyList<Figure>>> measure,
        CancellationToken cancellationToken
    )
    {
        await using var sshd = await Sshd.StartAsync(cancellationToken);
        await using var simulator = await SimulatorProcess.FleetAsync(rig, 3, 30, cancellationToken);
        var settings = sshd.Settings.ToDictionary(
            s => $"Jarvis__{s.Key.Replace(":", "__", StringComparison.Ordinal)}",
            s => s.Value
        );
        foreach (var name in new[] { "PerUser", "UserBurst", "PerAddress", "AddressBurst" })
        {
            settings[$"Jarvis__RateLimits__{name}"] = "100000";
        }

        await using var server = await ServerProcess.WatchingAsync(rig, simulator, settings, cancellationToken);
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
        using var answer = await server.Http.PostAsJsonAsync(
            "/api/tools/execute",
            new { tool = "execute_ssh", args = new { node, command = "uptime" } },
            cancellationToken
        );
        var text = await answer.Content.ReadAsStringAsync(cancellationToken);
        if (!text.Contains("load average", StringComparison.Ordinal))
        {
            throw new InvalidOperationException($"{answer.StatusCode}: {text}");
        }
    }

    /// <summary>Milliseconds that each key takes to come back; the terminal there gives it, with no program between.</summary>
    private static async Task<List<double>> EchoesAsync(Shell shell, int keys)
    {
        List<double> milliseconds = [];
        for (var i = 0; i < keys; i++)
        {
            // Longer lines than that no terminal takes.
            if (i % 1_000 == 999)
            {
                await shell.TypeAsync("\r");
            }

            var key = (char)('a' + (i % 26));
            var began = Stopwatch.GetTimestamp();
            await shell.TypeAsync($"{key}");
            await shell.SaysAsync($"{key}");
            milliseconds.Add(Stopwatch.GetElapsedTime(began).TotalMilliseconds);
        }

        return milliseconds;
    }
}
