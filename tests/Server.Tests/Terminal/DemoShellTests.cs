using System.Net.Http.Json;
using System.Text.Json;
using Jarvis.Server.Cluster;
using Jarvis.Server.Ssh;
using Jarvis.Server.Tests.Ssh;
using Microsoft.Extensions.DependencyInjection;
using Renci.SshNet.Common;

namespace Jarvis.Server.Tests.Terminal;

[Trait(TestLevel.Name, TestLevel.Full)]
public sealed class DemoShellTests
{
    private const string Word = "planted for nobody on a simulated node";
    private static readonly (string, string)[] Demo = [("Demo:Scenario", "homelab"), ("Demo:Terminals", "true")];

    private static CancellationToken Stop => TestContext.Current.CancellationToken;

    [Fact]
    public async Task Each_simulated_node_is_a_host_of_its_own_for_terminals_files_and_tools()
    {
        await using var server = await StartAsync();
        var (signed, nodes) = (await server.SignInAsync(), await NodesAsync(server));
        await using var terminal = await TestTerminal.ConnectAsync(server, signed);
        await terminal.AskAsync("Start", "demo", $"node/{nodes[0]}", 100, 30);
        await terminal.SaysAsync($"{nodes[0]} is simulated.");
        await terminal.SaysAsync($"root@{nodes[0]}:~#");
        await terminal.TypeAsync("echo \"left by $(stty size) on $(hostname)\" > /srv/note; exit 4\r");
        Assert.Equal("exit 4", await terminal.EndsAsync());

        var read = await CallAsync(
            server,
            signed,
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
                signed,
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
                signed,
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

        var host = server.Services.GetRequiredService<SshHosts>().Get("demo", nodes[1]);
        await server.Services.GetRequiredService<FileTransfers>().WriteAsync(host, "/srv/plan.txt", "by SFTP", Stop);
        // Where images to install from lie, below folders of which nothing is read.
        Assert.Equal(
            "/var/lib/vz/template/iso/small.iso",
            (
                await server
                    .Services.GetRequiredService<FileTransfers>()
                    .WriteAsync(host, "/var/lib/vz/template/iso/small.iso", "an image", Stop)
            ).Path
        );
        var there = await server.Services.GetRequiredService<RemoteFiles>().ListAsync(host, "/srv", "*", 1, Stop);
        Assert.Equal(["plan.txt"], there.Entries.Select(e => e.Name));
    }

    [Fact]
    public async Task What_a_simulated_node_cannot_do_is_said_and_not_tried()
    {
        await using var server = await StartAsync();
        var (signed, node) = (await server.SignInAsync(), (await NodesAsync(server))[0]);
        // Refused before it begins: the page of updates asks, and a run that failed would stand among the events each time.
        var updates = await CallAsync(server, signed, "get_container_updates", new { node, cluster = "demo" });
        Assert.Contains("DENY_STATE", updates, StringComparison.Ordinal);
        Assert.Contains("no packages of its own", updates, StringComparison.Ordinal);
        Assert.Contains(
            "tells no temperature",
            await CallAsync(server, signed, "get_node_temperature", new { node, cluster = "demo" }),
            StringComparison.Ordinal
        );
        var inside = await CallAsync(
            server,
            signed,
            "inspect_guest",
            new
            {
                guest = Container(server).Vmid,
                command = "df",
                cluster = "demo",
            }
        );
        Assert.Contains("has a console, and nothing else", inside, StringComparison.Ordinal);
        foreach (var program in new[] { "pct", "qm", "apt-get" })
        {
            var said = await RunAsync(server, node, program, "list");
            Assert.Equal(1, said.ExitCode);
            Assert.Contains("this node is simulated", said.Errors, StringComparison.Ordinal);
        }
    }

    [Fact]
    public async Task Nothing_of_this_machine_is_seen_or_changed_from_a_simulated_node()
    {
        using var folder = new TestFolder();
        await using var server = await StartAsync(folder.File("data"));
        var node = (await NodesAsync(server))[0];
        string[] planted = [folder.File("planted"), folder.File("data/planted"), folder.File("data/demo/ssh/planted")];
        foreach (var file in planted)
        {
            await File.WriteAllTextAsync(file, Word, Stop);
        }

        var host = server.Services.GetRequiredService<SshHosts>().Get("demo", node);
        using (
            var channel = await server.Services.GetRequiredService<SshPool>().EnterAsync(host, SshPurpose.Files, Stop)
        )
        {
            Assert.True(channel.Files.Exists("/root/README"));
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
                foreach (var file in planted)
                {
                    Assert.False(IsThere(channel, root + file), root + file);
                }
            }
        }

        // Whatever can be reached under any name, through any process, and after all that root might undo.
        var tried = await RunAsync(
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
        Assert.Equal(("", false), (tried.Output, tried.TimedOut));
        Assert.False(File.Exists("/usr/jarvis-should-not-be") || File.Exists("/usr/bin/jarvis-should-not-be"));
    }

    [Fact]
    public async Task A_simulated_node_has_bounds_and_ends_with_the_server()
    {
        var sleep = $"86{Environment.ProcessId}";
        await using (var server = await StartAsync())
        {
            var node = (await NodesAsync(server))[0];
            Assert.Contains(
                "No space left",
                (await RunAsync(server, node, "fallocate", "-l", "1G", "/srv/much")).Errors,
                StringComparison.Ordinal
            );
            Assert.Equal(
                0,
                (await RunAsync(server, node, "sh", "-c", $"setsid sleep {sleep} > /dev/null 2>&1 &")).ExitCode
            );
            while (!Sleeps(sleep))
            {
                await Task.Delay(TimeSpan.FromMilliseconds(20), TimeProvider.System, Stop);
            }

            var many = await RunAsync(
                server,
                node,
                "sh",
                "-c",
                "for i in $(seq 700); do sleep 600 > /dev/null 2>&1 & done"
            );
            Assert.Contains("fork", many.Errors, StringComparison.Ordinal);
        }

        while (Sleeps(sleep))
        {
            await Task.Delay(TimeSpan.FromMilliseconds(20), TimeProvider.System, Stop);
        }
    }

    [Fact]
    public async Task Whoever_runs_the_server_may_make_a_simulated_node()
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
        await using (var source = typeof(Product).Assembly.GetManifestResourceStream("demo-node.sh")!)
        {
            await source.CopyToAsync(script, Stop);
        }

        File.SetUnixFileMode(folder.File("node"), All);
        // With no more on the path than sshd gives to who is not root.
        string[] somebody = Environment.IsPrivilegedProcess
            ? ["setpriv", "--reuid", "12345", "--regid", "12345", "--clear-groups"]
            : [];
        Assert.Matches(
            @"^\d+\n$",
            await Sshd.RunAsync(
                "env",
                [
                    .. somebody,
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
    public async Task A_simulated_container_has_its_console_and_never_a_real_one_of_its_number()
    {
        await using var server = await StartAsync();
        await NodesAsync(server);
        var container = Container(server);
        await using var terminal = await TestTerminal.ConnectAsync(server, await server.SignInAsync());
        await terminal.AskAsync("Start", "demo", $"guest/{container.Vmid}", 80, 24);
        await terminal.SaysAsync(container.Name);
        Assert.Contains("console", terminal.Title, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Without_it_a_simulated_node_says_what_is_missing_and_is_no_real_one_that_is_set_up()
    {
        // An entry as most have it, which fits every node of every cluster.
        await using var server = await TestServer.StartAsync([
            ("Demo:Scenario", "homelab"),
            ("Ssh:Hosts:0:Address", "127.0.0.1"),
            ("Ssh:Hosts:0:KeyFile", typeof(DemoShellTests).Assembly.Location),
        ]);
        var node = (await NodesAsync(server))[0];
        Assert.Null(server.Services.GetRequiredService<SshHosts>().Find("demo", node));
        Assert.NotNull(server.Services.GetRequiredService<SshHosts>().Find("lab", node));
        await using var terminal = await TestTerminal.ConnectAsync(server, await server.SignInAsync());
        await terminal.AskAsync("Start", "demo", $"node/{node}", 80, 24);
        Assert.Equal("SSH_NOT_SET_UP", await terminal.EndsAsync());
        Assert.Contains("Demo:Terminals", terminal.Words, StringComparison.Ordinal);
    }

    private static async Task<TestServer> StartAsync(string? data = null)
    {
        Assert.SkipUnless(Sshd.IsInstalled, "apt-get install openssh-server");
        return await TestServer.StartAsync(Demo, data);
    }

    private static async Task<string> CallAsync(TestServer server, Signed signed, string tool, object args)
    {
        using var answer = await server.SendAsync(
            HttpMethod.Post,
            "/api/tools/execute",
            new
            {
                tool,
                args,
                confirmed = true,
            },
            signed.Access
        );
        return (await answer.Content.ReadFromJsonAsync<JsonElement>(Stop)).ToString();
    }

    private static Task<CommandResult> RunAsync(TestServer server, string node, params string[] command) =>
        server
            .Services.GetRequiredService<SshCommands>()
            .RunAsync(server.Services.GetRequiredService<SshHosts>().Get("demo", node), new(command), Stop);

    private static bool IsThere(SshChannel channel, string path)
    {
        try
        {
            return channel.Files.Exists(path);
        }
        catch (SftpPermissionDeniedException)
        {
            return false;
        }
    }

    private static bool Sleeps(string seconds) =>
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

    private static GuestView Container(TestServer server) =>
        server
            .Services.GetRequiredService<LiveClusters>()
            .Find("demo")!
            .Current.View.Guests.First(g => g is { Type: GuestType.Container, Status: GuestStatus.Running });

    private static async Task<IReadOnlyList<string>> NodesAsync(TestServer server)
    {
        var demo = server.Services.GetRequiredService<LiveClusters>().Find("demo")!;
        while (demo.Current.View.Nodes.Count == 0)
        {
            server.Time.Advance(TimeSpan.FromSeconds(1));
            await Task.Delay(TimeSpan.FromMilliseconds(20), TimeProvider.System, Stop);
        }

        return [.. demo.Current.View.Nodes.Select(n => n.Name)];
    }
}
