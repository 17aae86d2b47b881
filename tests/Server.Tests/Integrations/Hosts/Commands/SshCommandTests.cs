using System.Diagnostics;
using System.Globalization;
using System.Net;
using System.Net.Sockets;
using Jarvis.Integrations.Hosts;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Time.Testing;

namespace Jarvis.Server.Tests.Integrations.Hosts;

[Trait(TestLevel.Name, TestLevel.Full)]
public sealed class SshCommandTests
{
    private static CancellationToken Stop => TestContext.Current.CancellationToken;

    [Fact]
    public async Task D02_every_byte_of_an_argument_survives_shell_quoting()
    {
        var all = new string([.. Enumerable.Range(1, 255).Select(i => (char)i)]);
        string[] arguments =
        [
            all,
            .. all.Select(c => $"{c}"),
            "",
            "'; rm -rf ~ #",
            "-rf",
            "--help",
            "$(id)`id`",
            "a b",
            "\\'",
        ];
        using var bash = Process.Start(
            new ProcessStartInfo("bash")
            {
                RedirectStandardInput = true,
                RedirectStandardOutput = true,
                Environment = { ["LC_ALL"] = "C" },
            }
        )!;
        var script = $"printf '%s\\0' {string.Join(' ', arguments.Select(RemoteCommand.Quote))}";
        await bash.StandardInput.BaseStream.WriteAsync(System.Text.Encoding.Latin1.GetBytes(script), Stop);
        bash.StandardInput.Close();
        using var output = new MemoryStream();
        await bash.StandardOutput.BaseStream.CopyToAsync(output, Stop);

        Assert.Equal(arguments, System.Text.Encoding.Latin1.GetString(output.ToArray()).Split('\0')[..^1]);
    }

    [Fact]
    public async Task Arguments_reach_the_host_unchanged_and_the_environment_is_fixed()
    {
        await using var rig = await SshRig.StartAcceptedAsync();
        var hostile = new string([.. Enumerable.Range(1, 255).Select(i => (char)i)]) + "'; touch /tmp/x #\u202E😀";
        Assert.Equal(hostile, (await rig.RunAsync(new("printf", "%s", hostile))).Output);

        var environment = (await rig.RunAsync(new("env")))
            .Output.Split('\n', StringSplitOptions.RemoveEmptyEntries)
            .Select(l => l.Split('=')[0])
            .Order(StringComparer.Ordinal);
        Assert.Equal(["HOME", "LC_ALL", "PATH", "TERM"], environment);
        Assert.Equal(
            (3, "out", "err"),
            await rig.RunAsync(new("sh", "-c", "printf out; printf err >&2; exit 3")) is var r
                ? (r.ExitCode, r.Output, r.Errors)
                : default
        );
    }

    [Fact]
    public async Task A_timed_out_or_cancelled_command_is_killed_on_the_host_with_its_children()
    {
        await using var rig = await SshRig.StartAcceptedAsync();
        var pids = Path.Combine(rig.Host.StubFolder, "pids");
        // Ignores SIGTERM, so only SIGKILL ends it.
        string[] ignoresSigterm =
        [
            "sh",
            "-c",
            $"trap '' TERM; echo begun; sleep 600 & echo $$ $! >> {pids}; wait; wait; sleep 600",
        ];

        var clock = new FakeTimeProvider();
        var commands = new SshCommandRunner(
            rig.Server.Services.GetRequiredService<SshConnectionPool>(),
            new() { TimeoutClock = clock }
        );
        var host = rig.Server.Services.GetRequiredService<SshHostResolver>().Get("lab", "pve1");
        // The host enforces the timeout too. It is longer than the test waits, so only the server can end the command.
        var command = new RemoteCommand(ignoresSigterm) { Timeout = TestTimeout.Hang * 2 };

        var timingOut = commands.RunAsync(host, command, Stop);
        var first = await WaitForPidsAsync(pids, 1);
        Assert.All(first, pid => Assert.True(IsAlive(pid), pid));
        clock.Advance(command.Timeout);
        var timedOut = await timingOut.WaitAsync(TestTimeout.Hang, Stop);
        Assert.Equal((null, true, "begun\n"), (timedOut.ExitCode, timedOut.TimedOut, timedOut.Output));
        await Polling.UntilAsync("the timed-out processes to end", () => !first.Any(IsAlive));

        using var cancelled = CancellationTokenSource.CreateLinkedTokenSource(Stop);
        var running = commands.RunAsync(host, command, cancelled.Token);
        var started = await WaitForPidsAsync(pids, 2);
        Assert.All(started[2..], pid => Assert.True(IsAlive(pid), pid));
        await cancelled.CancelAsync();
        await Assert.ThrowsAnyAsync<OperationCanceledException>(() => running);
        await Polling.UntilAsync("the cancelled processes to end", () => !started.Any(IsAlive));
    }

    [Fact]
    public async Task Long_output_is_truncated_in_the_middle()
    {
        await using var rig = await SshRig.StartAcceptedAsync();
        var large = await rig.RunAsync(new("seq", "1000000") { MaxOutputBytes = 10_000 });
        Assert.StartsWith("1\n2\n3\n", large.Output, StringComparison.Ordinal);
        Assert.EndsWith("\n999999\n1000000\n", large.Output, StringComparison.Ordinal);
        Assert.Equal((true, 6_888_896 - 10_000), (large.Output.Length < 10_100, large.BytesLeftOut));

        var started = Path.Combine(rig.Host.StubFolder, "started");
        var command = new RemoteCommand("sh", "-c", $"seq 1000000; echo $$ > {started}; exec yes")
        {
            MaxOutputBytes = 10_000,
        };
        var running = rig.RunAsync(command);
        await WaitForPidsAsync(started, 1);
        rig.Server.Time.Timeouts.Advance(command.Timeout);
        var endless = await running;
        Assert.Equal((true, true, true), (endless.TimedOut, endless.Output.Length < 10_100, endless.BytesLeftOut > 0));
    }

    [Fact]
    public async Task A_hundred_concurrent_commands_all_run_with_at_most_four_at_a_time()
    {
        await using var rig = await SshRig.StartAcceptedAsync();
        var (running, log) = (Path.Combine(rig.Host.StubFolder, "running"), Path.Combine(rig.Host.StubFolder, "log"));
        Directory.CreateDirectory(running);
        // The first command waits for a second one.
        var script =
            $"mkdir {running}/$$; until [ -e {log} ] || [ $(ls {running} | wc -l) -gt 1 ]; do sleep 0.05; done; "
            + $"sleep 0.05; ls {running} | wc -l >> {log}; rmdir {running}/$$; echo \"$0\"";

        var results = await Task.WhenAll(
            Enumerable
                .Range(0, 100)
                .Select(i =>
                    rig.RunAsync(
                        new("sh", "-c", script, i.ToString(CultureInfo.InvariantCulture)) { Timeout = TestTimeout.Hang }
                    )
                )
        );

        Assert.Equal(Enumerable.Range(0, 100).Select(i => $"{i}\n"), results.Select(r => r.Output));
        Assert.InRange(
            (await File.ReadAllLinesAsync(log, Stop)).Max(l => int.Parse(l, CultureInfo.InvariantCulture)),
            2,
            4
        );
    }

    [Fact]
    public async Task An_unresponsive_host_does_not_block_other_hosts()
    {
        using var silent = new TcpListener(IPAddress.Loopback, 0);
        silent.Start();
        var port = ((IPEndPoint)silent.LocalEndpoint).Port.ToString(CultureInfo.InvariantCulture);
        await using var host = await Sshd.StartAsync();
        await using var rig = await SshRig.StartAcceptedAsync(
            ("Ssh:Hosts:1:Node", "pve2"),
            ("Ssh:Hosts:1:Address", "127.0.0.1"),
            ("Ssh:Hosts:1:Port", port),
            ("Ssh:Hosts:1:KeyFile", host.KeyFile),
            ("Ssh:Hosts:1:PassphraseFile", host.PassphraseFile)
        );

        var waiting = Enumerable
            .Range(0, 50)
            .Select(_ => Assert.ThrowsAsync<SshFailedException>(() => rig.RunAsync(new("true"), "pve2")))
            .ToList();
        Assert.Equal("here\n", (await rig.RunAsync(new("echo", "here"))).Output);
        var impatientClients = new SshClientFactory(rig.Server.Services.GetRequiredService<HostKeyStore>())
        {
            ConnectTimeout = TimeSpan.FromMilliseconds(200),
        };
        var silentHost = rig.Server.Services.GetRequiredService<SshHostResolver>().Get(SshRig.Cluster, "pve2");
        var timedOut = await Assert.ThrowsAsync<SshFailedException>(() =>
            impatientClients.ConnectAsync(silentHost, SshPurpose.Commands)
        );
        Assert.Equal(SshErrorKind.Unreachable, timedOut.Kind);

        Assert.All(waiting, w => Assert.False(w.IsCompleted));
        silent.Stop();
        Assert.All(await Task.WhenAll(waiting), failure => Assert.Equal(SshErrorKind.Unreachable, failure.Kind));
    }

    [Fact]
    public async Task A_lost_connection_reports_an_unknown_outcome_and_the_next_command_reconnects()
    {
        await using var rig = await SshRig.StartAcceptedAsync();
        var pids = Path.Combine(rig.Host.StubFolder, "pids");
        var running = rig.RunAsync(new("sh", "-c", $"echo $$ > {pids}; sleep 600"));
        await WaitForPidsAsync(pids, 1);

        await rig.Host.RestartAsync();

        Assert.Equal(SshErrorKind.Lost, (await Assert.ThrowsAsync<SshFailedException>(() => running)).Kind);
        Assert.Equal(0, (await rig.RunAsync(new("true"))).ExitCode);
    }

    [Theory]
    [InlineData(1)]
    [InlineData(SshConnection.MaxChannels)]
    public async Task A_half_open_connection_is_replaced_before_a_command_is_sent(int concurrentCommands)
    {
        await using var rig = await SshRig.StartAcceptedAsync();
        var pids = Path.Combine(rig.Host.StubFolder, "pids");
        await rig.RunAsync(new("sh", "-c", $"ps -o ppid= -p $PPID > {pids}"));
        await Sshd.RunAsync("kill", "-STOP", (await WaitForPidsAsync(pids, 1))[0]);
        rig.Server.Time.Advance(TimeSpan.FromSeconds(10));

        // The probe must end by its own timeout, not by the test server's connect timeout.
        var commands = Enumerable.Range(0, concurrentCommands).Select(_ => rig.RunAsync(new("echo", "here")));
        var results = await Task.WhenAll(commands).WaitAsync(TestTimeout.Hang / 2, TimeProvider.System, Stop);

        Assert.All(results, result => Assert.Equal((0, "here\n"), (result.ExitCode, result.Output)));
    }

    [Fact]
    public async Task Cancelling_on_a_half_open_connection_returns_and_kills_the_command_when_the_host_recovers()
    {
        await using var rig = await SshRig.StartAcceptedAsync();
        var connectionPids = Path.Combine(rig.Host.StubFolder, "connection");
        var commandPids = Path.Combine(rig.Host.StubFolder, "command");
        await rig.RunAsync(new("sh", "-c", $"ps -o ppid= -p $PPID > {connectionPids}"));
        var connection = (await WaitForPidsAsync(connectionPids, 1))[0];
        using var cancellation = CancellationTokenSource.CreateLinkedTokenSource(Stop);
        // The command signals its start only after a second, so that its process ID has reached the server.
        var command = new RemoteCommand("sh", "-c", $"trap '' TERM; sleep 1; echo $$ > {commandPids}; exec sleep 600")
        {
            Timeout = TestTimeout.Hang * 4,
        };
        var running = rig.RunAsync(command, cancellationToken: cancellation.Token);
        var process = (await WaitForPidsAsync(commandPids, 1))[0];
        await Sshd.RunAsync("kill", "-STOP", connection);

        await cancellation.CancelAsync();

        await Assert.ThrowsAnyAsync<OperationCanceledException>(() =>
            running.WaitAsync(TestTimeout.Hang / 2, TimeProvider.System, Stop)
        );
        Assert.True(IsAlive(process));
        await Sshd.RunAsync("kill", "-CONT", connection);
        await Polling.UntilAsync("the cancelled process to end", () => !IsAlive(process));
    }

    [Fact]
    public async Task File_operations_work_while_all_command_channels_are_busy()
    {
        await using var rig = await SshRig.StartAcceptedAsync();
        var (started, finished) = (
            Path.Combine(rig.Host.StubFolder, "begun"),
            Path.Combine(rig.Host.StubFolder, "over")
        );
        var running = Enumerable
            .Range(0, SshConnection.MaxChannels)
            .Select(_ =>
                rig.RunAsync(
                    new("sh", "-c", $"echo >> {started}; until [ -e {finished} ]; do sleep 0.1; done")
                    {
                        Timeout = TestTimeout.Hang,
                    }
                )
            )
            .ToList();
        await WaitForPidsAsync(started, running.Count);

        var host = rig.Server.Services.GetRequiredService<SshHostResolver>().Get("lab", "pve1");
        Assert.Equal(
            finished,
            (
                await rig
                    .Server.Services.GetRequiredService<FileTransferService>()
                    .WriteTextAsync(host, finished, "", Stop)
            ).Path
        );

        Assert.All(await Task.WhenAll(running), result => Assert.Equal(0, result.ExitCode));
    }

    [Fact]
    public async Task An_idle_connection_is_closed()
    {
        await using var rig = await SshRig.StartAcceptedAsync();
        var pids = Path.Combine(rig.Host.StubFolder, "pids");
        await rig.RunAsync(new("sh", "-c", $"ps -o ppid= -p $PPID > {pids}"));
        var connection = (await WaitForPidsAsync(pids, 1))[0];
        Assert.True(IsAlive(connection));

        while (IsAlive(connection))
        {
            await rig.Server.Time.StepAsync(TimeSpan.FromMinutes(1));
        }
    }

    /// <summary>Waits until the file has the given number of lines, and returns the process IDs in it.</summary>
    private static async Task<string[]> WaitForPidsAsync(string file, int lines)
    {
        await Polling.UntilAsync($"{lines} lines", () => File.Exists(file) && File.ReadAllLines(file).Length >= lines);

        return (await File.ReadAllTextAsync(file, Stop)).Split((char[]?)null, StringSplitOptions.RemoveEmptyEntries);
    }

    /// <summary>A zombie process does not count as alive.</summary>
    internal static bool IsAlive(string pid)
    {
        try
        {
            return File.ReadAllText($"/proc/{pid}/stat").Split(") ")[^1][0] != 'Z';
        }
        catch (IOException)
        {
            return false;
        }
    }
}
