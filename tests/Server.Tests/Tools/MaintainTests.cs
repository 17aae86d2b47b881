using System.Net;
using System.Net.Http.Json;
using System.Text.Json;
using Jarvis.Server.Cluster;
using Jarvis.Server.Persistence;
using Microsoft.Extensions.Configuration;
using Microsoft.Extensions.DependencyInjection;

namespace Jarvis.Server.Tests.Tools;

[Trait(TestLevel.Name, TestLevel.Full)]
public sealed class MaintainTests
{
    private static readonly TimeSpan Quick = TimeSpan.FromSeconds(5);

    /// <summary>Guests take their time to move, and whoever looks stays signed in.</summary>
    private static readonly (string, string) Hours = ("Auth:AccessMinutes", "60");

    [Fact]
    [Drives("maintain_node")]
    public async Task A_node_is_emptied_upgraded_and_restarted_and_has_its_guests_again()
    {
        await using var rig = await HostRig.StartAsync(null, Hours);
        var apt = await AptRoot.OfNodeAsync(rig, ("alpha", "1.0", "1.1", ""));
        await Ssh.Sshd.RunAsync(Path.Combine(rig.Host.Programs, "apt-get"), "update");
        var (before, booted) = (await rig.Tools.WorldAsync(), await BootedAsync(rig.Tools));

        var (plan, answer) = await rig.ApproveAsync("maintain_node", new { node = "pve1" }, step: Quick);

        Assert.Equal(
            "pve1: 2 guests move away, then 1 package is upgraded, then it restarts, then they come back.",
            plan.GetProperty("summary").GetString()
        );
        Assert.Contains("alpha 1.0 → 1.1", UpgradeTests.Changes(plan));
        Assert.True(answer.GetProperty("outcome").GetString() == "completed", answer.ToString());
        Assert.Equal(
            ["2 guests moved.", "1 packages were upgraded.", "It was back", "2 guests moved."],
            Told(answer).Select(t => t.StartsWith("It was back", StringComparison.Ordinal) ? "It was back" : t)
        );
        Assert.Equal("1.1", await apt.VersionAsync("alpha"));
        Assert.True(await BootedAsync(rig.Tools) > booted + 1);
        Assert.Equal(before, await rig.Tools.WorldAsync());
    }

    [Fact]
    public async Task Without_SSH_all_but_the_upgrade_is_done_and_that_is_said()
    {
        await using var rig = await HostRig.StartAsync(null, Hours);
        var before = await rig.Tools.WorldAsync();

        var (plan, answer) = await rig.ApproveAsync("maintain_node", new { node = "pve3" }, step: Quick);

        Assert.Contains(plan.GetProperty("warnings").EnumerateArray(), w =>
            w.GetString()!
                .StartsWith("Its packages are not upgraded. SSH is not set up for it", StringComparison.Ordinal)
        );
        Assert.True(answer.GetProperty("outcome").GetString() == "completed", answer.ToString());
        Assert.StartsWith("Skipped. SSH is not set up for it", Told(answer)[1], StringComparison.Ordinal);
        Assert.Equal(before, await rig.Tools.WorldAsync());
    }

    [Fact]
    public async Task It_stops_at_the_step_that_fails_and_says_where_the_guests_are()
    {
        await using var rig = await HostRig.StartAsync(null, Hours);
        rig.Host.StandIn(
            "apt-get",
            """case "$*" in *--simulate*) echo "Inst alpha [1.0] (1.1 Debian:13.2/stable [all])";; *) echo "E: Sub-process dpkg returned an error code (1)"; exit 100;; esac"""
        );
        var (before, booted) = (await rig.Tools.WorldAsync(), await BootedAsync(rig.Tools));

        var (_, answer) = await rig.ApproveAsync("maintain_node", new { node = "pve1" }, step: Quick);

        Assert.Equal("failed", answer.GetProperty("outcome").GetString());
        var why = answer.GetProperty("why").GetString()!;
        Assert.StartsWith(
            "Upgrade it: apt did not upgrade all of pve1 (100). It said: E: Sub-process dpkg returned an error code (1)",
            why,
            StringComparison.Ordinal
        );
        Assert.Matches(
            @"pve1 is online\. Away from it: \w+ \(10[01]\) on pve[23], \w+ \(10[01]\) on pve[23]; return_guests brings them back\.",
            why
        );
        Assert.InRange(await BootedAsync(rig.Tools), booted - 1, booted + 1);
        await rig.Tools.DoAsync("return_guests", new { node = "pve1", guests = new[] { 100, 101 } }, confirmed: true);
        Assert.Equal(before, await rig.Tools.WorldAsync());
    }

    [Fact]
    public async Task After_a_crash_of_the_server_it_is_said_where_the_guests_are_and_how_they_come_back()
    {
        await using var rig = await HostRig.StartAsync(null, Hours);
        using var left = new TestFolder();
        var (begun, go) = UpgradeTests.Slow(rig);
        var (before, why) = (await rig.Tools.WorldAsync(), (string?)null);

        await rig.ApproveAsync("maintain_node", new { node = "pve1" }, step: Quick, follows: async () =>
        {
            await UpgradeTests.WaitAsync(begun);
            try
            {
                why = await AfterCrashAsync(rig.Tools.Cluster, left);
            }
            finally
            {
                await File.WriteAllTextAsync(go, "", ToolRig.Stop);
            }
        });

        Assert.Matches(
            @"^The server ended in the middle of it, .* pve1 is online\. Away from it: \w+ \(10[01]\) on pve[23], \w+ \(10[01]\) on pve[23]; return_guests brings them back\.$",
            why
        );
        Assert.Equal(before, await rig.Tools.WorldAsync());
    }

    [Fact]
    public async Task It_does_not_restart_when_another_node_has_gone_down_since_it_began()
    {
        await using var rig = await HostRig.StartAsync(null, Hours);
        var booted = await BootedAsync(rig.Tools);

        var why = await FailsAsync(rig, new { node = "pve1", target_nodes = new[] { "pve2" } }, () =>
            rig
                .Tools.Cluster.Simulators[0]
                .AddFaultAsync("node-off", "pve3", new Dictionary<string, string>(), ToolRig.Stop)
        );

        Assert.StartsWith(
            "Restart it: Meanwhile pve3 went offline: pve1 was not restarted.",
            why,
            StringComparison.Ordinal
        );
        Assert.InRange(await BootedAsync(rig.Tools), booted - 1, booted + 1);
    }

    [Fact]
    public async Task It_does_not_restart_under_a_guest_that_was_moved_away_and_came_back()
    {
        await using var rig = await HostRig.StartAsync(null, Hours);
        var booted = await BootedAsync(rig.Tools);

        var why = await FailsAsync(rig, new { node = "pve1" }, async () =>
        {
            await rig.Tools.PostAsync(
                $"/nodes/{(await rig.Tools.WorldAsync())[101].Split(' ')[0]}/lxc/101/migrate",
                ("target", "pve1"),
                ("restart", "1")
            );
            await UntilAsync(async () =>
                (await rig.Tools.WorldAsync())[101].StartsWith("pve1 running", StringComparison.Ordinal)
            );
        });

        Assert.Matches(@"^Restart it: Meanwhile \w+ \(101\) came to run on pve1: it was not restarted\.", why);
        Assert.InRange(await BootedAsync(rig.Tools), booted - 1, booted + 1);
    }

    [Theory]
    [InlineData("storage-offline", "local-lvm", "node", "pve1", 101, 100, false)]
    [InlineData("stale-lock", "100", "lock", "backup", 100, 101, true)]
    public async Task A_guest_that_cannot_come_back_yet_is_waited_for_and_holds_up_no_other(
        string fault,
        string of,
        string name,
        string value,
        int waits,
        int other,
        bool stopped
    )
    {
        await using var rig = await HostRig.StartAsync(null, Hours);
        var (lab, before) = (rig.Tools.Cluster.Simulators[0], await rig.Tools.WorldAsync());
        var (begun, go) = UpgradeTests.Slow(rig);

        var (_, answer) = await rig.ApproveAsync(
            "maintain_node",
            new { node = "pve1" },
            step: Quick,
            follows: async () =>
            {
                await UpgradeTests.WaitAsync(begun);
                var held = await lab.AddFaultAsync(
                    fault,
                    of,
                    new Dictionary<string, string> { [name] = value },
                    ToolRig.Stop
                );
                await File.WriteAllTextAsync(go, "", ToolRig.Stop);
                var run = default(JsonElement);
                await UntilAsync(async () =>
                    (run = Assert.Single((await rig.Tools.Cluster.AskAsync("/api/tools/runs")).EnumerateArray()))
                        .GetProperty("progress")
                        .GetProperty("text")
                        .GetString()!
                        .EndsWith($"({waits}) cannot come back yet.", StringComparison.Ordinal)
                );
                Assert.StartsWith(
                    "Bring its guests back, step 4 of 4. ",
                    run.GetProperty("progress").GetProperty("text").GetString(),
                    StringComparison.Ordinal
                );
                Assert.Equal(before[other], (await rig.Tools.WorldAsync())[other]);
                if (stopped)
                {
                    await rig.Tools.SendAsync(
                        "",
                        path: $"/api/tools/runs/{run.GetProperty("auditId").GetString()}/cancel"
                    );
                }
                else
                {
                    await lab.RemoveFaultAsync(held, ToolRig.Stop);
                }
            }
        );

        Assert.True(
            answer.GetProperty("outcome").GetString() == (stopped ? "unknown" : "completed"),
            answer.ToString()
        );
        if (stopped)
        {
            Assert.Matches(
                @"^Bring its guests back: it was stopped, .* Away from it: \w+ \(100\) on pve[23]; return_guests",
                answer.GetProperty("why").GetString()
            );
        }
        else
        {
            Assert.Equal(before, await rig.Tools.WorldAsync());
        }
    }

    [Fact]
    public async Task A_guest_that_went_down_with_its_node_is_started_again()
    {
        await using var rig = await HostRig.StartAsync(null, Hours);
        await rig.Tools.ChangeAsync("/nodes/pve1/lxc/101/config", ("onboot", "0"));
        var before = await rig.Tools.WorldAsync();
        // Its disk can go nowhere.
        foreach (var node in new[] { "pve2", "pve3" })
        {
            await rig
                .Tools.Cluster.Simulators[0]
                .AddFaultAsync(
                    "storage-offline",
                    "local-lvm",
                    new Dictionary<string, string> { ["node"] = node },
                    ToolRig.Stop
                );
        }

        await rig.Tools.Cluster.SeesAsync(rig.Tools.Cluster.Clusters.Only!, v =>
            v.Storages.Count(s => s is { Name: "local-lvm", Status: not StorageStatus.Available }) == 2
        );

        var (plan, answer) = await rig.ApproveAsync(
            "maintain_node",
            new { node = "pve1", upgrade = false },
            step: Quick
        );

        Assert.Contains(UpgradeTests.Changes(plan), c =>
            c.EndsWith("(101) running → off meanwhile", StringComparison.Ordinal)
        );
        Assert.True(answer.GetProperty("outcome").GetString() == "completed", answer.ToString());
        Assert.Matches(@"^1 guest moved\. Started, as they do not start with it: \w+ \(101\)\.$", Told(answer)[3]);
        Assert.Equal(before, await rig.Tools.WorldAsync());
    }

    [Fact]
    public async Task A_node_to_move_to_that_is_not_there_is_refused()
    {
        await using var rig = await ToolRig.StartAsync();
        await rig.RefusedAsync(
            HttpStatusCode.Conflict,
            "DENY_STATE",
            """{"tool":"maintain_node","args":{"node":"pve1","target_nodes":["pve22"]},"confirmed":true}"""
        );
    }

    [Fact]
    public async Task A_wrong_keyword_moves_nothing()
    {
        await using var rig = await HostRig.StartAsync(null, Hours);
        var before = await rig.Tools.WorldAsync();
        var (status, waiting) = await rig.Tools.CallAsync("maintain_node", new { node = "pve3" }, confirmed: true);
        Assert.Equal(HttpStatusCode.Accepted, status);

        Assert.Equal(
            HttpStatusCode.Forbidden,
            (
                await rig.Tools.DecideAsync(
                    waiting.GetProperty("approval"),
                    new { decision = "approve", keyword = "another word" }
                )
            ).Status
        );

        Assert.Equal(before, await rig.Tools.WorldAsync());
    }

    /// <summary>What it says when this happens while the packages are upgraded.</summary>
    private static async Task<string> FailsAsync(HostRig rig, object args, Func<Task> meanwhile)
    {
        var (begun, go) = UpgradeTests.Slow(rig);
        // Slower than elsewhere: what happens meanwhile takes its own time, and no session may end before it has.
        var (_, answer) = await rig.ApproveAsync("maintain_node", args, step: Quick / 4, follows: async () =>
        {
            await UpgradeTests.WaitAsync(begun);
            await meanwhile();
            await File.WriteAllTextAsync(go, "", ToolRig.Stop);
        });
        Assert.True(answer.GetProperty("outcome").GetString() == "failed", answer.ToString());
        return answer.GetProperty("why").GetString()!;
    }

    /// <summary>What another server says of the one run that goes on, when it finds all as the power left it: nothing was closed or told.</summary>
    private static async Task<string> AfterCrashAsync(Cluster.ClusterRig rig, TestFolder left)
    {
        var run = Assert
            .Single((await rig.AskAsync("/api/tools/runs")).EnumerateArray())
            .GetProperty("auditId")
            .GetString();
        TestFolder.Copy(rig.Server.Services.GetRequiredService<DataFolder>().Path, left.Path);
        var settings = rig
            .Server.Services.GetRequiredService<IConfiguration>()
            .GetSection("Clusters")
            .AsEnumerable()
            .Where(s => s.Value is not null)
            .Select(s => (s.Key, s.Value!));
        await using var second = await TestServer.StartAsync([.. settings, Hours], left.Path, time: rig.Server.Time);
        var signed = await second.SignInAsync();
        while (true)
        {
            using var answer = await second.SendAsync(HttpMethod.Get, $"/api/tools/runs/{run}", signed.Access);
            var now = await answer.Content.ReadFromJsonAsync<JsonElement>(ToolRig.Stop);
            if (now.GetProperty("outcome").GetString() is "failed")
            {
                return now.GetProperty("why").GetString()!;
            }

            Assert.Equal("The server ended while it ran.", now.GetProperty("why").GetString());
            await Task.Delay(TimeSpan.FromMilliseconds(20), TimeProvider.System, ToolRig.Stop);
        }
    }

    private static async Task UntilAsync(Func<Task<bool>> isSo)
    {
        while (!await isSo())
        {
            await Task.Delay(TimeSpan.FromMilliseconds(20), TimeProvider.System, ToolRig.Stop);
        }
    }

    private static List<string> Told(JsonElement answer) =>
        [
            .. answer
                .GetProperty("result")
                .GetProperty("steps")
                .EnumerateArray()
                .Select(s => s.GetProperty("told").GetString()!),
        ];

    private static async Task<long> BootedAsync(ToolRig rig)
    {
        var uptime = (await rig.ProxmoxAsync("/nodes/pve1/status")).GetProperty("uptime").GetInt64();
        return rig.Cluster.Server.Time.GetUtcNow().ToUnixTimeSeconds() - uptime;
    }
}
