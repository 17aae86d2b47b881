using System.Net.Http.Json;
using System.Text.Json;
using Jarvis.Integrations.Clusters;
using Jarvis.Integrations.Hosts;
using Jarvis.Platform.Demo;
using Microsoft.Extensions.DependencyInjection;
using Renci.SshNet.Common;

namespace Jarvis.Server.Tests.Integrations.Hosts;

[Trait(TestLevel.Name, TestLevel.Full)]
[WithWorkers(WorkerGroups.Apps | WorkerGroups.Hosts | WorkerGroups.Home | WorkerGroups.Other)]
public sealed class DemoShellTests
{
    private const string CanaryText = "planted for nobody on a simulated node";
    private static readonly (string, string)[] Demo = [("Demo:Scenario", "homelab"), ("Demo:Terminals", "true")];

    private static CancellationToken Stop => TestContext.Current.CancellationToken;

    [Fact]
    public async Task Each_simulated_node_is_a_separate_host_for_terminals_files_and_tools()
    {
        await using var server = await StartAsync();
        var (inUser, nodes) = (await server.SignInAsync(), await WaitForNodesAsync(server));
        await using var terminal = await TestTerminal.ConnectAsync(server, inUser);
        await terminal.InvokeAsync("Start", "demo", $"node/{nodes[0]}", 100, 30);
        await terminal.WaitForTextAsync($"{nodes[0]} is simulated.");
        await terminal.WaitForTextAsync($"root@{nodes[0]}:~#");
        await terminal.TypeAsync("echo \"left by $(stty size) on $(hostname)\" > /srv/note; exit 4\r");
        Assert.Equal("exit 4", await terminal.WaitForEndAsync());

        var read = await CallAsync(
            server,
            inUser,
            "read_file",
            new
            {
                node = nodes[0],
                path = "/srv/note",
                cluster = "demo",
            }
        );
        Assert.Contains($"left by 30 100 on {nodes[0]}", read, StringComparison.Ordinal);
        Assert.Contains(
            "No such file",
            await CallAsync(
                server,
                inUser,
                "read_file",
                new
                {
                    node = nodes[1],
                    path = "/srv/note",
                    cluster = "demo",
                }
            ),
            StringComparison.Ordinal
        );
        Assert.Contains(
            $"\"output\":\"{nodes[1]}\\n\"",
            await CallAsync(
                server,
                inUser,
                "execute_ssh",
                new
                {
                    node = nodes[1],
                    command = "hostname",
                    cluster = "demo",
                }
            ),
            StringComparison.Ordinal
        );

        var host = server.Services.GetRequiredService<SshHostResolver>().Get("demo", nodes[1]);
        await server
            .Services.GetRequiredService<FileTransferService>()
            .WriteTextAsync(host, "/srv/plan.txt", "by SFTP", Stop);
        // The ISO folder is writable even though its parent folders cannot be read.
        Assert.Equal(
            "/var/lib/vz/template/iso/small.iso",
            (
                await server
                    .Services.GetRequiredService<FileTransferService>()
                    .WriteTextAsync(host, "/var/lib/vz/template/iso/small.iso", "an image", Stop)
            ).Path
        );
        var listing = await server
            .Services.GetRequiredService<RemoteFileReader>()
            .ListAsync(host, "/srv", "*", 1, Stop);
        Assert.Equal(["plan.txt"], listing.Entries.Select(e => e.Name));
    }

    [Fact]
    public async Task Operations_that_a_simulated_node_lacks_are_refused_with_a_reason()
    {
        await using var server = await StartAsync();
        var (inUser, node) = (await server.SignInAsync(), (await WaitForNodesAsync(server))[0]);
        // Refused before it starts. The updates page makes this call, and a failed run would add an event each time.
        var updates = await CallAsync(server, inUser, "get_container_updates", new { node, cluster = "demo" });
        Assert.Contains("DENY_STATE", updates, StringComparison.Ordinal);
        Assert.Contains("is simulated, so apt cannot run on it", updates, StringComparison.Ordinal);
        // The simulator answers for the sensors, which the sandbox lacks.
        Assert.Contains(
            "coretemp Package id 0",
            await CallAsync(server, inUser, "get_node_temperature", new { node, cluster = "demo" }),
            StringComparison.Ordinal
        );
        var inside = await CallAsync(
            server,
            inUser,
            "inspect_guest",
            new
            {
                guest = FindRunningContainer(server).Vmid,
                command = "df",
                cluster = "demo",
            }
        );
        Assert.Contains("is simulated and only has a console", inside, StringComparison.Ordinal);
        foreach (var program in new[] { "pct", "qm", "apt-get" })
        {
            var result = await RunAsync(server, node, program, "list");
            Assert.Equal(1, result.ExitCode);
            Assert.Contains("this node is simulated", result.Errors, StringComparison.Ordinal);
        }
    }

    [Fact]
    public async Task A_simulated_node_cannot_read_or_change_the_real_machine()
    {
        using var folder = new TestFolder();
        await using var server = await StartAsync(folder.File("data"));
        var node = (await WaitForNodesAsync(server))[0];
        string[] canaries = [folder.File("planted"), folder.File("data/planted"), folder.File("data/demo/ssh/planted")];
        foreach (var file in canaries)
        {
            await File.WriteAllTextAsync(file, CanaryText, Stop);
        }

        var host = server.Services.GetRequiredService<SshHostResolver>().Get("demo", node);
        using (
            var channel = await server
                .Services.GetRequiredService<SshConnectionPool>()
                .AcquireAsync(host, SshPurpose.Files, Stop)
        )
        {
            Assert.True(channel.Sftp.Exists("/root/README"));
            foreach (
                var root in new[]
                {
                    "",
                    "/proc/1/root",
                    "/proc/1/cwd",
                    "/proc/self/root",
                    "/proc/self/root/..",
                    "/usr/..",
                    "/machine",
                }
            )
            {
                foreach (var file in canaries)
                {
                    Assert.False(Exists(channel, root + file), root + file);
                }
            }
        }

        // Search every path and process root, after trying to undo the isolation as root.
        var result = await RunAsync(
            server,
            node,
            "bash",
            "-c",
            $$"""
            umount -l /usr/local /usr /proc; mount -o remount,rw /usr; mount -t tmpfs none /mnt; unshare --user --map-root-user true && echo made another
            nsenter -t 1 -a true && echo entered the first; chroot /proc/1/root true && echo went through the first
            touch /usr/jarvis-should-not-be /usr/bin/jarvis-should-not-be && echo wrote
            (exec 3<>/dev/tcp/127.0.0.1/{{server.Address.Port}}) && echo called
            grep -ls 'Jarvis.Server[.]Tests' /proc/[0-9]*/cmdline
            find / /proc/*/root/ /proc/*/cwd/ /proc/*/fd/ -xdev -name '*planted*' -o -xdev -name jarvis-should-not-be -o -xdev -name shadow -path '*/etc/*'
            """
        );
        Assert.Equal(("", false), (result.Output, result.TimedOut));
        Assert.False(File.Exists("/usr/jarvis-should-not-be") || File.Exists("/usr/bin/jarvis-should-not-be"));
    }

    [Fact]
    public async Task A_simulated_node_has_resource_limits_and_stops_with_the_server()
    {
        var sleep = $"86{Environment.ProcessId}";
        await using (var server = await StartAsync())
        {
            var node = (await WaitForNodesAsync(server))[0];
            Assert.Contains(
                "No space left",
                (await RunAsync(server, node, "fallocate", "-l", "1G", "/srv/much")).Errors,
                StringComparison.Ordinal
            );
            Assert.Equal(
                0,
                (await RunAsync(server, node, "sh", "-c", $"setsid sleep {sleep} > /dev/null 2>&1 &")).ExitCode
            );
            await Polling.UntilAsync("the process to start", () => IsSleepRunning(sleep));

            var forkResult = await RunAsync(
                server,
                node,
                "sh",
                "-c",
                "for i in $(seq 700); do sleep 600 > /dev/null 2>&1 & done"
            );
            Assert.Contains("fork", forkResult.Errors, StringComparison.Ordinal);
        }

        await Polling.UntilAsync("the process to end", () => !IsSleepRunning(sleep));
    }

    [Fact]
    public async Task An_unprivileged_user_can_create_a_simulated_node()
    {
        Assert.SkipUnless(Sshd.IsInstalled, "apt-get install openssh-server");
        using var folder = new TestFolder();
        const UnixFileMode All =
            UnixFileMode.UserRead
            | UnixFileMode.UserWrite
            | UnixFileMode.UserExecute
            | UnixFileMode.GroupRead
            | UnixFileMode.GroupExecute
            | UnixFileMode.OtherRead
            | UnixFileMode.OtherExecute;
        File.SetUnixFileMode(folder.Path, All);
        await using (var script = File.Create(folder.File("node")))
        await using (var source = typeof(DemoShell).Assembly.GetManifestResourceStream("demo-node.sh")!)
        {
            await source.CopyToAsync(script, Stop);
        }

        File.SetUnixFileMode(folder.File("node"), All);
        // Use only the PATH that sshd gives to users other than root.
        string[] asUnprivilegedUser = Environment.IsPrivilegedProcess
            ? ["setpriv", "--reuid", "12345", "--regid", "12345", "--clear-groups"]
            : [];
        Assert.Matches(
            @"^\d+\n$",
            await Sshd.RunAsync(
                "env",
                [
                    .. asUnprivilegedUser,
                    "env",
                    "-i",
                    "PATH=/usr/bin:/bin",
                    "sh",
                    "-c",
                    "exec \"$0\" make trial < /dev/null",
                    folder.File("node"),
                ]
            )
        );
    }

    [Fact]
    public async Task A_simulated_container_opens_its_console_and_never_a_real_container_with_the_same_VMID()
    {
        await using var server = await StartAsync();
        await WaitForNodesAsync(server);
        var container = FindRunningContainer(server);
        await using var terminal = await TestTerminal.ConnectAsync(server, await server.SignInAsync());
        await terminal.InvokeAsync("Start", "demo", $"guest/{container.Vmid}", 80, 24);
        await terminal.WaitForTextAsync(container.Name);
        Assert.Contains("console", terminal.Title, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Without_demo_terminals_a_simulated_node_names_the_setting_and_ignores_real_SSH_hosts()
    {
        // A typical entry, which matches every node of every cluster.
        await using var server = await TestServer.StartAsync([
            ("Demo:Scenario", "homelab"),
            ("Ssh:Hosts:0:Address", "127.0.0.1"),
            ("Ssh:Hosts:0:KeyFile", typeof(DemoShellTests).Assembly.Location),
        ]);
        var node = (await WaitForNodesAsync(server))[0];
        Assert.Null(server.Services.GetRequiredService<SshHostResolver>().Find("demo", node));
        Assert.NotNull(server.Services.GetRequiredService<SshHostResolver>().Find("lab", node));
        await using var terminal = await TestTerminal.ConnectAsync(server, await server.SignInAsync());
        await terminal.InvokeAsync("Start", "demo", $"node/{node}", 80, 24);
        Assert.Equal("SSH_NOT_SET_UP", await terminal.WaitForEndAsync());
        Assert.Contains("Demo:Terminals", terminal.ErrorMessage, StringComparison.Ordinal);
    }

    private static async Task<TestServer> StartAsync(string? data = null)
    {
        Assert.SkipUnless(Sshd.IsInstalled, "apt-get install openssh-server");
        return await TestServer.StartAsync(Demo, data);
    }

    private static async Task<string> CallAsync(TestServer server, SignedInUser inUser, string tool, object args)
    {
        using var response = await server.SendAsync(
            HttpMethod.Post,
            "/api/tools/execute",
            new
            {
                tool,
                args,
                confirmed = true,
            },
            inUser.Access
        );
        return (await response.Content.ReadFromJsonAsync<JsonElement>(Stop)).ToString();
    }

    private static Task<CommandResult> RunAsync(TestServer server, string node, params string[] command) =>
        server
            .Services.GetRequiredService<SshCommandRunner>()
            .RunAsync(server.Services.GetRequiredService<SshHostResolver>().Get("demo", node), new(command), Stop);

    private static bool Exists(SshChannelLease channel, string path)
    {
        try
        {
            return channel.Sftp.Exists(path);
        }
        catch (SftpPermissionDeniedException)
        {
            return false;
        }
    }

    private static bool IsSleepRunning(string seconds) =>
        Directory
            .EnumerateDirectories("/proc")
            .Any(process =>
            {
                try
                {
                    return File.ReadAllText($"{process}/cmdline") == $"sleep\0{seconds}\0";
                }
                catch (Exception e) when (e is IOException or UnauthorizedAccessException)
                {
                    return false;
                }
            });

    private static GuestView FindRunningContainer(TestServer server) =>
        server
            .Services.GetRequiredService<LiveClusters>()
            .Find("demo")!
            .Current.View.Guests.First(g => g is { Type: GuestType.Container, Status: GuestStatus.Running });

    private static async Task<IReadOnlyList<string>> WaitForNodesAsync(TestServer server)
    {
        var demo = server.Services.GetRequiredService<LiveClusters>().Find("demo")!;
        await Polling.UntilAsync("the demo nodes", () =>
        {
            server.Time.Advance(TimeSpan.FromSeconds(1));
            return demo.Current.View.Nodes.Count > 0;
        });

        return [.. demo.Current.View.Nodes.Select(n => n.Name)];
    }
}
