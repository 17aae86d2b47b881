using System.Diagnostics;
using System.Globalization;
using Jarvis.Integrations.Hosts;
using Jarvis.Safety;
using Jarvis.Server.Tests.Integrations.Clusters;
using Jarvis.Server.Tests.Operations;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Time.Testing;

namespace Jarvis.Server.Tests.Integrations.Hosts;

/// <summary>
/// The account that the setup command in Settings → SSH creates is unprivileged, and uses <c>sudo</c> only for what the
/// tools need.
/// </summary>
[Trait(TestLevel.Name, TestLevel.Full)]
public sealed class SshAccountTests
{
    private static CancellationToken Stop => TestContext.Current.CancellationToken;

    [Fact]
    public async Task The_account_from_the_setup_command_can_do_only_what_the_tools_need()
    {
        Assert.SkipUnless(
            Environment.IsPrivilegedProcess,
            "creates an account in a bind-mounted copy of /etc, which requires root"
        );
        Assert.SkipUnless(File.Exists("/usr/bin/sudo"), "apt-get install sudo");
        var keys = await Sshd.StartAsync();
        using var shared = TestFolder.CreateForNode();
        File.SetUnixFileMode(shared.Path, (UnixFileMode)0b111_101_101);
        var port = Sshd.FreePort();
        await using var rig = new HostRig
        {
            Host = keys,
            Tools = new()
            {
                Cluster = await ClusterRig.StartAsync(
                    [1],
                    [
                        ("Ssh:Hosts:0:Address", "127.0.0.1"),
                        ("Ssh:Hosts:0:Port", port.ToString(CultureInfo.InvariantCulture)),
                        ("Ssh:Hosts:0:KeyFile", keys.KeyFile),
                        ("Ssh:Hosts:0:PassphraseFile", keys.PassphraseFile),
                    ]
                ),
            },
        };
        var services = rig.Tools.Cluster.Server.Services;
        var host = services.GetRequiredService<SshHostResolver>().Get("lab1", "pve1");
        using var server = await StartIsolatedSshdAsync(keys, port, NodeSetupCommand.Build(host)!, shared);
        try
        {
            Assert.True(
                await services
                    .GetRequiredService<SshHostService>()
                    .AcceptAsync("lab1", "pve1", await keys.FingerprintAsync(), "admin", Stop)
            );
            Task<CommandResult> RunAsync(RemoteCommand command) =>
                services.GetRequiredService<SshCommandRunner>().RunAsync(host, command, Stop);

            var restarted = await rig.RunAsync("restart_service", new { node = "pve1", service = "nginx" });
            Assert.True(restarted.GetProperty("outcome").GetString() == "completed", restarted.ToString());
            Assert.Equal("root restart nginx.service\n", await File.ReadAllTextAsync(shared.File("done"), Stop));
            Assert.Equal("jarvis\n", (await RunAsync(new("id", "-un"))).Output);

            await rig.Tools.SendAsync(
                "{\"password\":\"" + TestServer.Password + "\",\"keyword\":\"correct horse\"}",
                path: "/api/keyword",
                method: HttpMethod.Put
            );
            var (_, upgraded) = await rig.ApproveAsync(
                "upgrade_node",
                new { node = "pve1" },
                step: TimeSpan.FromSeconds(1)
            );
            Assert.True(upgraded.GetProperty("outcome").GetString() == "completed", upgraded.ToString());
            Assert.StartsWith(
                "root -y ",
                await File.ReadAllTextAsync(shared.File("upgraded"), Stop),
                StringComparison.Ordinal
            );

            // qm exists on nodes but not on this machine. sudo matches it by its path.
            var unlocked = await RunAsync(new("qm", "unlock", "104") { AsRoot = true });
            Assert.Equal((0, "root unlock 104\n", ""), (unlocked.ExitCode, unlocked.Output, unlocked.Errors));

            foreach (
                var command in new RemoteCommand[]
                {
                    new("cat", "/etc/shadow"),
                    new("systemctl", "poweroff"),
                    new("sh", "-c", "systemctl restart nginx"),
                }
            )
            {
                var refused = await RunAsync(command with { AsRoot = true });
                Assert.Equal((1, ""), (refused.ExitCode, refused.Output));
                Assert.StartsWith("sudo:", refused.Errors, StringComparison.Ordinal);
            }

            // A root process must be killed through sudo, because the account itself cannot. The timeout is longer than
            // the test waits, so the host's own time limit cannot end the process.
            var clock = new FakeTimeProvider();
            var commands = new SshCommandRunner(
                services.GetRequiredService<SshConnectionPool>(),
                new() { TimeoutClock = clock }
            );
            var slow = new RemoteCommand("systemctl", "stop", "slow") { AsRoot = true, Timeout = TestTimeout.Hang * 2 };
            var stopping = commands.RunAsync(host, slow, Stop);
            await Polling.UntilAsync("the command to start", () =>
                new FileInfo(shared.File("slow")) is { Exists: true, Length: > 0 }
            );
            var process = (await File.ReadAllTextAsync(shared.File("slow"), Stop)).Trim();
            Assert.True(SshCommandTests.IsAlive(process));
            clock.Advance(slow.Timeout);
            Assert.True((await stopping.WaitAsync(TestTimeout.Hang, Stop)).TimedOut);
            await Polling.UntilAsync("the process to end", () => !SshCommandTests.IsAlive(process));

            var transfers = services.GetRequiredService<FileTransferService>();
            Assert.Equal(
                "/home/jarvis/notes",
                (await transfers.WriteTextAsync(host, "/home/jarvis/notes", "text", Stop)).Path
            );
            Assert.Equal(
                "jarvis:jarvis 644 text",
                (await RunAsync(new("sh", "-c", "stat -c '%U:%G %a' ~/notes | tr '\\n' ' '; cat ~/notes"))).Output
            );
            var refusal = await Assert.ThrowsAsync<PathRefusedException>(() =>
                transfers.WriteTextAsync(host, "/root/notes", "text", Stop)
            );
            Assert.Contains("permissions of the SSH account", refusal.Message, StringComparison.Ordinal);

            var files = services.GetRequiredService<RemoteFileReader>();
            var storages = await files.ReadAsync(host, "/etc/pve/storage.cfg", 0, 100, Stop);
            Assert.Equal("dir: local\n"u8, storages.Bytes.Span);
            await Assert.ThrowsAsync<PathRefusedException>(() =>
                files.ReadAsync(host, "/etc/pve/pve-www.key", 0, 100, Stop)
            );
        }
        finally
        {
            server.Kill(entireProcessTree: true);
            await server.WaitForExitAsync(CancellationToken.None);
        }
    }

    /// <summary>
    /// Starts an SSH server in its own mount namespace, with the account in copies of <c>/etc</c> and <c>/home</c>, and
    /// stubs for the programs that would change this machine.
    /// </summary>
    private static async Task<Process> StartIsolatedSshdAsync(
        Sshd keys,
        int port,
        string setupCommand,
        TestFolder shared
    )
    {
        keys.AddStub(
            "services",
            $$"""
            case $1 in
              show) printf 'LoadState=loaded\nActiveState=active\nUnitFileState=enabled\n';;
              stop) echo $$ > {{shared.File("slow")}}; exec sleep 600;;
              *) echo "$(id -un) $*" >> {{shared.File("done")}};;
            esac
            """
        );
        keys.AddStub(
            "packages",
            $"case \"$*\" in *--simulate*) [ -e {shared.File("upgraded")} ] || echo 'Inst alpha [1.0] (1.1 Debian:13.2/stable [all])';; "
                + $"*) echo \"$(id -un) $*\" >> {shared.File("upgraded")};; esac"
        );
        keys.AddStub("guests", "echo \"$(id -un) $*\"");
        var scratch = $"{keys.StubFolder}/made";
        await File.WriteAllTextAsync(
            $"{keys.StubFolder}/conf",
            string.Create(
                CultureInfo.InvariantCulture,
                $"Port {port}\nListenAddress 127.0.0.1\nHostKey {Path.ChangeExtension(keys.PublicKeyFile, null)}\nPidFile none\nUsePAM yes\nSubsystem sftp internal-sftp\n"
            ),
            Stop
        );
        var server = Process.Start(
            new ProcessStartInfo(
                "unshare",
                [
                    "--mount",
                    "bash",
                    "-ec",
                    $"""
                    mkdir {scratch}
                    cp -a /etc {scratch}/etc
                    mount --bind {scratch}/etc /etc
                    mount -t tmpfs none /home
                    # The owner and mode that Proxmox gives these files.
                    for f in storage.cfg pve-www.key; do echo 'dir: local' | install -D -m 640 -g www-data /dev/stdin /etc/pve/$f; done
                    chmod 755 {keys.StubFolder}/services
                    mount --bind {keys.StubFolder}/services /usr/bin/systemctl
                    {setupCommand} >&2
                    chmod 755 {keys.StubFolder}/packages
                    mount --bind {keys.StubFolder}/packages /usr/bin/apt-get
                    cp -a /usr/sbin {scratch}/sbin
                    install -m 755 {keys.StubFolder}/guests {scratch}/sbin/qm
                    mount --bind {scratch}/sbin /usr/sbin
                    exec /usr/sbin/sshd -D -e -f {keys.StubFolder}/conf
                    """,
                ]
            )
            {
                RedirectStandardError = true,
            }
        )!;
        var output = new List<string>();
        while (await server.StandardError.ReadLineAsync(Stop) is { } line)
        {
            output.Add(line);
            if (!line.StartsWith("Server listening", StringComparison.Ordinal))
            {
                continue;
            }

            // Drain later output, so that the pipe does not fill up.
            _ = server.StandardError.ReadToEndAsync(CancellationToken.None);
            return server;
        }

        throw new InvalidOperationException(string.Join('\n', output));
    }
}
