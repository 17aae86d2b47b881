using System.Net;
using System.Text.Json;
using Jarvis.Integrations.Clusters;
using Jarvis.Platform.Auth;

namespace Jarvis.Server.Tests.Operations.Nodes;

public sealed class RebootToolsTests
{
    private const string Keyword = "correct horse";
    private static readonly TimeSpan ClockStep = TimeSpan.FromSeconds(5);

    [Fact]
    [CoversTools("reboot_node")]
    public async Task Node_reboots_only_with_the_correct_keyword_and_its_guests_start_again()
    {
        await using var rig = await StartAsync();
        var (before, bootTime) = (await rig.GetGuestStatesAsync(), await GetBootTimeAsync(rig, "pve2"));
        await rig.PutToProxmoxAsync("/nodes/pve2/lxc/103/config", ("onboot", "0"));

        var (status, waiting) = await rig.CallAsync("reboot_node", new { node = "pve2" }, confirmed: true);

        Assert.Equal(HttpStatusCode.Accepted, status);
        var approval = waiting.GetProperty("approval");
        Assert.Equal(
            ("orange", true),
            (approval.GetProperty("tier").GetString(), approval.GetProperty("keywordRequired").GetBoolean())
        );
        Assert.Equal(
            ["db (102): running → starts at boot", "cache (103): running → stays off (does not start at boot)"],
            Changes(approval.GetProperty("plan"))
        );
        var (refused, wrong) = await rig.DecideAsync(approval, new { decision = "approve", keyword = "another word" });
        Assert.Equal((HttpStatusCode.Forbidden, "NEEDS_FACTOR"), (refused, wrong.GetProperty("code").GetString()));
        Assert.Equal(bootTime, await GetBootTimeAsync(rig, "pve2"));

        var answer = await rig.WaitForRunAsync(
            (await rig.DecideAsync(approval, new { decision = "approve", keyword = Keyword })).Answer,
            ClockStep
        );
        Assert.True(answer.GetProperty("outcome").GetString() == "completed", answer.ToString());

        var result = answer.GetProperty("result");
        Assert.Equal("db (102)", Assert.Single(result.GetProperty("runAgain").EnumerateArray()).GetString());
        Assert.Equal("cache (103)", Assert.Single(result.GetProperty("stayedOff").EnumerateArray()).GetString());
        Assert.NotEqual(bootTime, await GetBootTimeAsync(rig, "pve2"));
        var after = await rig.GetGuestStatesAsync();
        Assert.StartsWith("pve2 running ", after[102], StringComparison.Ordinal);
        Assert.StartsWith("pve2 stopped ", after[103], StringComparison.Ordinal);
        Assert.Equal(before.Where(g => g.Key != 103), after.Where(g => g.Key != 103));
    }

    [Fact]
    public async Task Reboot_can_be_cancelled_during_its_delay()
    {
        await using var rig = await StartAsync();
        var (before, bootTime) = (await rig.GetGuestStatesAsync(), await GetBootTimeAsync(rig, "pve3"));

        var answer = await ApproveRebootAsync(rig, new { node = "pve3", delay_s = 300 });
        Assert.Equal("running", answer.GetProperty("outcome").GetString());
        var run = Assert.Single((await rig.Cluster.RequestAsync("/api/tools/runs")).EnumerateArray());
        Assert.Equal(
            (answer.GetProperty("auditId").GetString(), "reboot_node", "node pve3 of lab1", true),
            (
                run.GetProperty("auditId").GetString(),
                run.GetProperty("tool").GetString(),
                run.GetProperty("targets").GetString(),
                run.GetProperty("isOwnRun").GetBoolean()
            )
        );
        Assert.Equal("Rebooting pve3 in 300 s.", run.GetProperty("progress").GetProperty("text").GetString());
        await rig.Cluster.Server.AddAccountAsync("viewer", AccountRole.Viewer, "some password");
        Assert.Equal(
            "[]",
            (
                await rig.SendAsync(
                    "",
                    (await rig.Cluster.Server.SignInAsync("viewer", "some password")).Access,
                    "/api/tools/runs",
                    method: HttpMethod.Get
                )
            ).Answer.ToString()
        );
        await rig.SendAsync("", path: $"/api/tools/runs/{answer.GetProperty("auditId").GetString()}/cancel");
        rig.Cluster.Server.Time.Advance(TimeSpan.FromMinutes(6));
        var ended = await rig.WaitForRunAsync(answer, ClockStep);
        Assert.Equal(
            ("failed", "Did not reboot pve3: the reboot was cancelled during the delay."),
            (ended.GetProperty("outcome").GetString(), ended.GetProperty("why").GetString())
        );

        Assert.Equal("[]", (await rig.Cluster.RequestAsync("/api/tools/runs")).ToString());
        Assert.Equal(bootTime, await GetBootTimeAsync(rig, "pve3"));
        Assert.Equal(before, await rig.GetGuestStatesAsync());
    }

    [Fact]
    public async Task Node_is_not_rebooted_if_another_node_goes_offline_during_the_delay()
    {
        await using var rig = await StartAsync();
        var bootTime = await GetBootTimeAsync(rig, "pve3");
        var answer = await ApproveRebootAsync(rig, new { node = "pve3", delay_s = 120 });

        await rig
            .Cluster.Simulators[0]
            .AddFaultAsync("node-off", "pve2", new Dictionary<string, string>(), ToolRig.Cancellation);
        var ended = await rig.WaitForRunAsync(answer, ClockStep);

        Assert.Equal("failed", ended.GetProperty("outcome").GetString());
        Assert.Contains(
            "Did not reboot pve3: pve2 went offline in the meantime.",
            ended.GetProperty("why").GetString(),
            StringComparison.Ordinal
        );
        Assert.Equal(bootTime, await GetBootTimeAsync(rig, "pve3"));
    }

    [Fact]
    public async Task Node_is_not_rebooted_if_a_guest_arrives_during_the_delay()
    {
        await using var rig = await StartAsync();
        var bootTime = await GetBootTimeAsync(rig, "pve3");
        var answer = await ApproveRebootAsync(rig, new { node = "pve3", delay_s = 300 });

        await rig.RunAsync("migrate_guest", new { guest = 101, target_node = "pve3" }, confirmed: true);
        var ended = await rig.WaitForRunAsync(answer, ClockStep);

        Assert.Equal("failed", ended.GetProperty("outcome").GetString());
        Assert.Matches(
            @"Did not reboot pve3: \w+ \(101\) started running on it in the meantime.",
            ended.GetProperty("why").GetString()
        );
        Assert.Equal(bootTime, await GetBootTimeAsync(rig, "pve3"));
    }

    [Theory]
    [InlineData(GuestStatus.Running, true)]
    [InlineData(GuestStatus.Paused, true)]
    [InlineData(GuestStatus.Unknown, true)]
    [InlineData(GuestStatus.Suspended, false)]
    [InlineData(GuestStatus.Stopped, false)]
    public void Guests_that_may_be_in_memory_count_as_running(GuestStatus status, bool expected) =>
        Assert.Equal(
            expected,
            new GuestView
            {
                Vmid = 1,
                Name = "one",
                Node = "pve1",
                Type = GuestType.Vm,
                Status = status,
            }.MayBeRunning()
        );

    [Fact]
    public async Task Reboot_fails_if_a_guest_does_not_start_again()
    {
        await using var rig = await StartAsync();
        var answer = await ApproveRebootAsync(rig, new { node = "pve2", delay_s = 60 });

        await rig.PutToProxmoxAsync("/nodes/pve2/qemu/102/config", ("onboot", "0"));
        var ended = await rig.WaitForRunAsync(answer, ClockStep);

        Assert.Equal("failed", ended.GetProperty("outcome").GetString());
        Assert.Contains(
            "these guests are not running after 10 minutes: db (102).",
            ended.GetProperty("why").GetString(),
            StringComparison.Ordinal
        );
    }

    [Fact]
    public async Task Offline_node_is_not_rebooted()
    {
        await using var rig = await StartAsync();
        await rig
            .Cluster.Simulators[0]
            .AddFaultAsync("node-off", "pve2", new Dictionary<string, string>(), ToolRig.Cancellation);
        await rig.Cluster.WaitForViewAsync(rig.Cluster.Clusters.Only!, v =>
            v.Nodes.Any(n => n is { Name: "pve2", Status: not NodeStatus.Online })
        );

        var (status, answer) = await rig.CallAsync("reboot_node", new { node = "pve2" });

        Assert.Equal((HttpStatusCode.Conflict, "DENY_STATE"), (status, answer.GetProperty("code").GetString()));
        Assert.Contains("not online", answer.GetProperty("detail").GetString(), StringComparison.Ordinal);
    }

    [Fact]
    public async Task Plan_warns_about_a_loss_of_quorum()
    {
        await using var rig = await StartAsync();
        await rig
            .Cluster.Simulators[0]
            .AddFaultAsync("node-off", "pve3", new Dictionary<string, string>(), ToolRig.Cancellation);
        await rig.Cluster.WaitForViewAsync(rig.Cluster.Clusters.Only!, v =>
            v.Nodes.Any(n => n is { Name: "pve3", Status: not NodeStatus.Online })
        );

        var (_, dryRun) = await rig.PreviewAsync("reboot_node", new { node = "pve1" });

        Assert.Contains(dryRun.GetProperty("plan").GetWarningTexts().EnumerateArray(), w =>
            w.GetString()!.Contains("would lose quorum", StringComparison.Ordinal)
        );
    }

    private static async Task<ToolRig> StartAsync()
    {
        var rig = await ToolRig.StartAsync();
        await rig.SendAsync(
            JsonSerializer.Serialize(new { password = TestServer.Password, keyword = Keyword }),
            path: "/api/keyword",
            method: HttpMethod.Put
        );
        return rig;
    }

    private static async Task<JsonElement> ApproveRebootAsync(ToolRig rig, object args)
    {
        var (_, waiting) = await rig.CallAsync("reboot_node", args);
        return (
            await rig.DecideAsync(waiting.GetProperty("approval"), new { decision = "approve", keyword = Keyword })
        ).Answer;
    }

    private static IEnumerable<string> Changes(JsonElement plan) =>
        plan.GetProperty("changes")
            .EnumerateArray()
            .Select(c =>
                $"{c.GetProperty("what").GetString()}: {c.GetProperty("before").GetString()} → {c.GetProperty("after").GetString()}"
            );

    /// <summary>Reads the node's boot time directly from the simulator.</summary>
    private static async Task<long> GetBootTimeAsync(ToolRig rig, string node)
    {
        var uptime = (await rig.GetFromProxmoxAsync($"/nodes/{node}/status")).GetProperty("uptime").GetInt64();
        return rig.Cluster.Server.Time.GetUtcNow().ToUnixTimeSeconds() - uptime;
    }
}
