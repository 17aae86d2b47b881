using System.Net;
using System.Text.Json;
using Jarvis.Integrations.Clusters;
using Jarvis.Integrations.Hosts;
using Jarvis.Platform.Auth;
using Jarvis.Platform.Core;
using Jarvis.Server.Tests.Integrations.Clusters;
using Jarvis.Server.Tests.Operations;
using Microsoft.Extensions.DependencyInjection;

namespace Jarvis.Server.Tests.Integrations.Hosts;

[Trait(TestLevel.Name, TestLevel.Full)]
[WithWorkers(WorkerGroups.Notifications | WorkerGroups.Hosts)]
public sealed class TerminalTests
{
    private static CancellationToken Stop => TestContext.Current.CancellationToken;

    [Fact]
    public async Task A_terminal_starts_at_the_client_size_follows_resizes_and_reports_the_exit_code()
    {
        await using var rig = await HostRig.StartAsync();
        await using var terminal = await TestTerminal.OpenAsync(rig.Tools.Cluster, columns: 97, rows: 31);
        Assert.Equal("pve1", terminal.Title);

        await terminal.TypeAsync("stty size\r");
        await terminal.WaitForTextAsync("31 97\r");
        await terminal.InvokeAsync("Resize", 132, 43);
        await terminal.TypeAsync("stty size\r");
        await terminal.WaitForTextAsync("43 132\r");
        await terminal.TypeAsync("exit 42\r");
        Assert.Equal("exit 42", await terminal.WaitForEndAsync());
    }

    [Fact]
    public async Task Control_C_interrupts_the_program_and_keeps_the_shell()
    {
        await using var rig = await HostRig.StartAsync();
        await using var terminal = await TestTerminal.OpenAsync(rig.Tools.Cluster);
        await terminal.TypeAsync(
            "trap 'echo cau''ght' INT; (trap - INT; echo beg''un; exec sleep 600); echo co''de $?\r"
        );
        await terminal.WaitForTextAsync("begun");
        // Bash starts a program shortly before handing it the terminal. A Ctrl+C in that gap goes to bash, so repeat
        // it, as a user would.
        for (var again = 0; again < 60 && !terminal.Text.Contains("code 130", StringComparison.Ordinal); again++)
        {
            await terminal.TypeAsync("\u0003");
            await Task.Delay(
                TimeSpan.FromMilliseconds(500),
                TimeProvider.System,
                TestContext.Current.CancellationToken
            );
        }

        await terminal.WaitForTextAsync("code 130");
        await terminal.TypeAsync("echo st''ill\r");
        await terminal.WaitForTextAsync("still");
    }

    [Fact]
    public async Task Multi_byte_characters_survive_any_split_in_both_directions()
    {
        await using var rig = await HostRig.StartAsync();
        await using var terminal = await TestTerminal.OpenAsync(rig.Tools.Cluster, columns: 1_000);
        await terminal.TypeAsync("stty -echo -icanon; echo rea''dy; cat\r");
        await terminal.WaitForTextAsync("ready\r\n");
        terminal.Clear();
        var text = string.Concat(Enumerable.Repeat("äß漢字😀", 40));
        foreach (var singleByte in System.Text.Encoding.UTF8.GetBytes(text))
        {
            await terminal.InvokeAsync("Input", new[] { singleByte });
        }

        await terminal.WaitForTextAsync(text);

        // Enough output to arrive in several chunks with arbitrary boundaries.
        terminal.Clear();
        await terminal.TypeAsync("\u0003");
        await terminal.WaitForPromptAsync();
        await terminal.TypeAsync("stty -opost; for i in $(seq 20000); do printf 漢字😀; done; printf '\\nen''d'\r");
        await terminal.WaitForTextAsync("\nend");
        Assert.DoesNotContain("\uFFFD", terminal.Text, StringComparison.Ordinal);
        Assert.Contains(string.Concat(Enumerable.Repeat("漢字😀", 20_000)), terminal.Text, StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_terminal_survives_a_disconnect_for_a_minute_and_replays_missed_output()
    {
        await using var rig = await HostRig.StartAsync();
        var cluster = rig.Tools.Cluster;
        var terminal = await TestTerminal.OpenAsync(cluster);
        await terminal.TypeAsync("echo be''fore; read -r; echo mea''nwhile; read -r; exit 3\r");
        await terminal.WaitForTextAsync("before");
        var (id, cursor) = (terminal.Id, terminal.Cursor);
        await terminal.TypeAsync("\r");
        await terminal.DisposeAsync();

        await using (var again = await TestTerminal.AttachAsync(cluster, id, cursor))
        {
            await again.WaitForTextAsync("meanwhile");
            Assert.DoesNotContain("before", again.Text, StringComparison.Ordinal);
        }

        // As after a page reload, replay from the start.
        await using (var replayed = await TestTerminal.AttachAsync(cluster, id, 0))
        {
            await replayed.WaitForTextAsync("meanwhile");
            Assert.Contains("before", replayed.Text, StringComparison.Ordinal);
            Assert.True(replayed.BacklogCursor > cursor);
            await replayed.TypeAsync("\r");
            Assert.Equal("exit 3", await replayed.WaitForEndAsync());
        }

        await AssertExpiresAsync(cluster, id);
    }

    [Fact]
    public async Task Taking_over_a_terminal_detaches_and_notifies_the_previous_client()
    {
        await using var rig = await HostRig.StartAsync();
        await using var before = await TestTerminal.OpenAsync(rig.Tools.Cluster);
        await before.WaitForPromptAsync();
        await using var now = await TestTerminal.AttachAsync(rig.Tools.Cluster, before.Id, 0);
        Assert.Equal("TAKEN_OVER", await before.WaitForEndAsync());

        await before.TypeAsync("echo str''ay\r");
        await before.InvokeAsync("Stop");
        await now.TypeAsync("echo mi''ne\r");
        await now.WaitForTextAsync("mine");
        Assert.DoesNotContain("stray", now.Text, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Pasted_input_arrives_intact_and_overflowing_the_input_buffer_is_refused()
    {
        await using var rig = await HostRig.StartAsync();
        await using var terminal = await TestTerminal.OpenAsync(rig.Tools.Cluster);
        await terminal.TypeAsync("stty raw -echo; echo rea''dy; head -c 1000000 | sha256sum; stty sane\r");
        await terminal.WaitForTextAsync("ready");
        var chunk = new byte[10_000];
        for (var i = 0; i < 100; i++)
        {
            var sent = (i * chunk.Length) - 200_000;
            await terminal.UntilAsync(() => terminal.AcceptedBytes > sent);
            await terminal.InvokeAsync("Input", chunk);
        }

        await terminal.WaitForTextAsync(
            Convert.ToHexStringLower(System.Security.Cryptography.SHA256.HashData(new byte[1_000_000]))
        );

        await terminal.TypeAsync("stty raw -echo; echo asl''eep; sleep 600\r");
        await terminal.WaitForTextAsync("asleep");
        for (var i = 0; i < 500 && terminal.EndReason is null; i++)
        {
            await terminal.InvokeAsync("Input", chunk);
        }

        Assert.Equal("TYPED_TOO_FAST", await terminal.WaitForEndAsync());
    }

    [Fact]
    public async Task Only_operators_open_terminals_and_only_the_owner_reattaches()
    {
        await using var rig = await HostRig.StartAsync();
        var cluster = rig.Tools.Cluster;
        await cluster.Server.AddAccountAsync("vera", AccountRole.Viewer, "a long password 1");
        await cluster.Server.AddAccountAsync("otto", AccountRole.Operator, "a long password 2");
        var viewer = await cluster.Server.SignInAsync("vera", "a long password 1");
        await Assert.ThrowsAnyAsync<Exception>(() => TestTerminal.ConnectAsync(cluster, viewer));

        await using var terminal = await TestTerminal.OpenAsync(cluster);
        await using var other = await TestTerminal.ConnectAsync(
            cluster,
            await cluster.Server.SignInAsync("otto", "a long password 2")
        );
        await other.InvokeAsync("Attach", terminal.Id, 0L);
        Assert.Equal("TERMINAL_GONE", await other.WaitForEndAsync());
    }

    [Fact]
    public async Task An_old_session_must_confirm_the_password_and_signing_out_closes_the_terminal()
    {
        await using var rig = await HostRig.StartAsync();
        var cluster = rig.Tools.Cluster;
        cluster.Server.Time.Advance(TimeSpan.FromHours(12) + TimeSpan.FromMinutes(1));
        await using var refused = await TestTerminal.OpenAsync(cluster);
        Assert.Equal("PASSWORD_NEEDED", refused.EndReason);

        var fresh = await cluster.Server.SignInAsync();
        using var wrong = await cluster.RequestAsync(
            HttpMethod.Post,
            "/api/auth/confirm",
            new { password = "a wrong password" },
            fresh.Access
        );
        Assert.Equal(HttpStatusCode.Forbidden, wrong.StatusCode);
        cluster.Server.Time.Advance(TimeSpan.FromMinutes(14));
        using var right = await cluster.RequestAsync(
            HttpMethod.Post,
            "/api/auth/confirm",
            new { password = TestServer.Password },
            fresh.Access
        );
        Assert.Equal(HttpStatusCode.NoContent, right.StatusCode);

        await using var terminal = await TestTerminal.OpenAsync(cluster, user: fresh);
        Assert.Null(terminal.EndReason);
        using var logout = await cluster.Server.SendAsync(HttpMethod.Post, "/api/auth/logout", fresh.Access);
        await WaitAsync(async () =>
            (await GetEventsAsync(rig, (await cluster.Server.SignInAsync()).Access)).Any(e =>
                e.Contains("The sign-in session ended.", StringComparison.Ordinal)
            )
        );
    }

    [Fact]
    public async Task An_old_session_needs_the_password_to_attach_to_a_terminal_of_another_session()
    {
        await using var rig = await HostRig.StartAsync();
        var cluster = rig.Tools.Cluster;
        var old = await cluster.Server.SignInAsync();
        cluster.Server.Time.Advance(TimeSpan.FromHours(12) + TimeSpan.FromMinutes(1));
        await using var other = await TestTerminal.OpenAsync(cluster, user: await cluster.Server.SignInAsync());
        await other.WaitForPromptAsync();

        await using var refused = await TestTerminal.AttachAsync(cluster, other.Id, 0, old);
        Assert.Equal("PASSWORD_NEEDED", await refused.WaitForEndAsync());
        Assert.Null(other.EndReason);
    }

    [Fact]
    public async Task The_per_user_limit_is_enforced_and_idle_terminals_are_closed()
    {
        await using var rig = await HostRig.StartAsync();
        var cluster = rig.Tools.Cluster;
        List<TestTerminal> open = [];
        for (var i = 0; i < 8; i++)
        {
            open.Add(await TestTerminal.OpenAsync(cluster));
        }

        await using var ninth = await TestTerminal.OpenAsync(cluster);
        Assert.Equal("TOO_MANY_TERMINALS", ninth.EndReason);

        await open[0].InvokeAsync("Stop");
        Assert.Equal("TERMINAL_CLOSED", await open[0].WaitForEndAsync());
        await WaitAsync(async () =>
        {
            await using var next = await TestTerminal.OpenAsync(cluster);
            return next.EndReason is null;
        });

        await open[1].WaitForPromptAsync();
        cluster.Server.Time.Advance(TimeSpan.FromMinutes(31));
        await WaitAsync(() =>
        {
            cluster.Server.Time.Advance(TimeSpan.FromSeconds(5));
            return Task.FromResult(open[1].EndReason is not null);
        });
        Assert.Equal("TERMINAL_CLOSED", open[1].EndReason);
        foreach (var item in open)
        {
            await item.DisposeAsync();
        }
    }

    [Fact]
    public async Task The_total_limit_is_enforced()
    {
        await using var rig = await HostRig.StartAsync(web: null, ("Terminal:InAll", "1"));
        await using var first = await TestTerminal.OpenAsync(rig.Tools.Cluster);
        await using var second = await TestTerminal.OpenAsync(rig.Tools.Cluster);
        Assert.Equal((null, "TOO_MANY_TERMINALS"), (first.EndReason, second.EndReason));
        Assert.Contains("limit of 1 open terminals is reached", second.ErrorMessage, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Ended_terminals_count_towards_the_limits()
    {
        await using var rig = await HostRig.StartAsync(web: null, ("Terminal:PerPerson", "2"));
        var sessions = rig.Tools.Cluster.Server.Services.GetRequiredService<TerminalSessionRegistry>();
        List<string> ids = [];
        for (var i = 0; i < 5; i++)
        {
            await WaitAsync(async () =>
            {
                await using var terminal = await TestTerminal.OpenAsync(rig.Tools.Cluster);
                if (terminal.EndReason is not null)
                {
                    return false;
                }

                await terminal.TypeAsync("exit 3\r");
                Assert.Equal("exit 3", await terminal.WaitForEndAsync());
                ids.Add(terminal.Id);
                return true;
            });
        }

        var admin = await GetAdminAsync(rig.Tools.Cluster);
        Assert.Equal(2, ids.Count(id => sessions.Find(id, admin) is not null));
    }

    [Fact]
    public async Task Only_the_latest_resize_is_kept_while_the_host_is_blocked()
    {
        await using var rig = await HostRig.StartAsync(web: null, ("Terminal:Record", "true"));
        await using var terminal = await TestTerminal.OpenAsync(rig.Tools.Cluster);
        var wakeFile = Path.Combine(Path.GetTempPath(), Path.GetRandomFileName());
        await terminal.TypeAsync(
            $"stty raw -echo; echo asl''eep; until [ -e {wakeFile} ]; do sleep 0.1; done; grep -qam1 wake; "
                + $"stty sane; echo si''ze $(stty size)\r"
        );
        await terminal.WaitForTextAsync("asleep");
        var chunk = new byte[10_000];
        long accepted;
        do
        {
            accepted = terminal.AcceptedBytes;
            for (var i = 0; i < 200; i++)
            {
                await terminal.InvokeAsync("Input", chunk);
            }
        } while (terminal.AcceptedBytes > accepted);
        for (var rows = 1; rows <= 500; rows++)
        {
            await terminal.InvokeAsync("Resize", 100, rows);
        }

        await File.WriteAllTextAsync(wakeFile, "", Stop);
        await terminal.UntilAsync(() => terminal.AcceptedBytes > accepted);
        await terminal.TypeAsync("\nwake\n\n");
        await terminal.WaitForTextAsync("size 500 100");
        File.Delete(wakeFile);

        var folder = rig.Tools.Cluster.Server.Services.GetRequiredService<DataFolder>();
        var sizes = (
            await File.ReadAllLinesAsync(Assert.Single(Directory.GetFiles(folder.File("terminals"))), Stop)
        ).Count(l => l.Contains("\"r\",", StringComparison.Ordinal));
        Assert.InRange(sizes, 1, 5);
    }

    [Fact]
    public async Task Opening_and_closing_are_logged_and_output_is_recorded_when_enabled()
    {
        await using var rig = await HostRig.StartAsync(web: null, ("Terminal:Record", "true"));
        await using var terminal = await TestTerminal.OpenAsync(rig.Tools.Cluster, columns: 90, rows: 20);
        const string Line = "printf 'gr\\303\\274n\\n'; exit 5\r";
        await terminal.TypeAsync(Line);
        Assert.Equal("exit 5", await terminal.WaitForEndAsync());
        await WaitAsync(async () => (await GetEventsAsync(rig)).Count == 2);

        var events = await GetEventsAsync(rig);
        Assert.Contains("admin opened a terminal on pve1 from 127.0.0.1", events[1], StringComparison.Ordinal);
        Assert.Contains("ended with exit code 5", events[0], StringComparison.Ordinal);
        Assert.Contains($"\"bytesTyped\":{Line.Length}", events[0], StringComparison.Ordinal);
        var folder = rig.Tools.Cluster.Server.Services.GetService(typeof(DataFolder)) as DataFolder;
        var file = Assert.Single(Directory.GetFiles(folder!.File("terminals")));
        Assert.Equal(UnixFileMode.UserRead | UnixFileMode.UserWrite, File.GetUnixFileMode(file));
        var lines = (await File.ReadAllLinesAsync(file, Stop)).Select(l => JsonElement.Parse(l)).ToList();
        Assert.Equal(
            (2, 90, 20),
            (
                lines[0].GetProperty("version").GetInt32(),
                lines[0].GetProperty("width").GetInt32(),
                lines[0].GetProperty("height").GetInt32()
            )
        );
        Assert.Contains(
            "\rgrün\r\n",
            string.Concat(lines[1..].Where(l => l[1].GetString() == "o").Select(l => l[2].GetString())),
            StringComparison.Ordinal
        );
    }

    [Fact]
    public async Task A_container_is_entered_through_its_node_and_invalid_targets_are_reported()
    {
        await using var rig = await HostRig.StartAsync();
        var guests = rig.Tools.Cluster.Clusters.Only!.Current.View.Guests;
        var container = guests.First(g =>
            g is { Type: GuestType.Container, Status: GuestStatus.Running } && g.Node != "pve3"
        );
        rig.Host.AddStub("pct", "[ \"$1 $3\" = 'exec --' ] || exit 9; id=$2; shift 3; export INSIDE=$id; exec \"$@\"");
        await using var terminal = await TestTerminal.OpenAsync(rig.Tools.Cluster, $"guest/{container.Vmid}");
        await terminal.TypeAsync("echo in''side $INSIDE $TERM; exit 6\r");
        Assert.Equal("exit 6", await terminal.WaitForEndAsync());
        Assert.Contains($"inside {container.Vmid} xterm-256color", terminal.Text, StringComparison.Ordinal);
        Assert.DoesNotContain("pct", terminal.Text, StringComparison.Ordinal);

        var vm = guests.First(g => g.Type is GuestType.Vm);
        foreach (
            var (target, code) in new[]
            {
                ($"guest/{vm.Vmid}", "NO_SERIAL_PORT"),
                ("console/999", "TARGET_UNKNOWN"),
                ("node/pve3", "SSH_NOT_SET_UP"),
                ("node/pve9", "TARGET_UNKNOWN"),
                ("pve1", "BAD_TARGET"),
            }
        )
        {
            await using var refused = await TestTerminal.OpenAsync(rig.Tools.Cluster, target);
            Assert.Equal((target, code), (target, refused.EndReason));
        }
    }

    [Fact]
    public async Task A_lost_host_connection_is_reported()
    {
        await using var rig = await HostRig.StartAsync();
        await using var terminal = await TestTerminal.OpenAsync(rig.Tools.Cluster);
        await terminal.WaitForPromptAsync();
        await rig.Host.RestartAsync();
        Assert.Equal("SSH_LOST", await terminal.WaitForEndAsync());
    }

    private static async Task<CurrentUser> GetAdminAsync(ClusterRig cluster)
    {
        var accounts = cluster.Server.Services.GetRequiredService<AccountStore>();
        var account = await accounts.FindAccountAsync("admin", ToolRig.Cancellation);
        return new("admin", AccountRole.Admin, Guid.Empty, false) { AccountId = account!.Id };
    }

    /// <summary>Advances the clock until the detached terminal expires, and asserts that it is gone.</summary>
    private static async Task AssertExpiresAsync(ClusterRig cluster, string id)
    {
        var sessions = cluster.Server.Services.GetRequiredService<TerminalSessionRegistry>();
        var admin = await GetAdminAsync(cluster);
        await WaitAsync(() =>
        {
            cluster.Server.Time.Advance(TimeSpan.FromSeconds(5));
            return Task.FromResult(sessions.Find(id, admin) is null);
        });
        await using var late = await TestTerminal.AttachAsync(cluster, id, 0);
        Assert.Equal("TERMINAL_GONE", await late.WaitForEndAsync());
    }

    private static async Task<IReadOnlyList<string>> GetEventsAsync(HostRig rig, string? bearer = null)
    {
        using var response = await rig.Tools.Cluster.RequestAsync(
            HttpMethod.Get,
            "/api/events?type=terminal",
            bearer: bearer
        );
        return
        [
            .. JsonElement
                .Parse(await response.Content.ReadAsStringAsync(Stop))
                .GetProperty("items")
                .EnumerateArray()
                .Select(e => e.GetRawText()),
        ];
    }

    private static Task WaitAsync(Func<Task<bool>> condition) => Polling.UntilAsync("the terminal", condition);
}
