using System.Net;
using System.Text.Json;
using Jarvis.Server.Tests.Operations;

namespace Jarvis.Server.Tests.Automation.BulkActions;

public sealed class BulkToolsTests(SharedServers shared) : IClassFixture<SharedServers>
{
    [Theory]
    [InlineData("start", """{"names":[105,"files"]}""", new[] { 105, 106 }, " running ")]
    [InlineData("shutdown", """{"tag":"PROD"}""", new[] { 100, 101, 102 }, " stopped ")]
    [InlineData("stop", """{"node":"pve2"}""", new[] { 102, 103 }, " stopped ")]
    [InlineData("snapshot", """{"pool":"prod","node":"pve2"}""", new[] { 102 }, "bulk-2026")]
    [CoversTools("bulk_guests")]
    public async Task Action_applies_only_to_the_guests_that_match_the_selector(
        string action,
        string selector,
        int[] matching,
        string expected
    )
    {
        await using var rig = await ToolRig.StartAsync();
        var before = await rig.GetGuestStatesAsync();
        Assert.All(matching, vmid => Assert.DoesNotContain(expected, before[vmid], StringComparison.Ordinal));

        var answer = await rig.RunAsync(
            "bulk_guests",
            new { action, selector = JsonElement.Parse(selector) },
            confirmed: true
        );

        var after = await rig.GetGuestStatesAsync();
        Assert.All(matching, vmid => Assert.Contains(expected, after[vmid], StringComparison.Ordinal));
        Assert.Equal(before.Where(g => !matching.Contains(g.Key)), after.Where(g => !matching.Contains(g.Key)));
        Assert.Equal(["intent ALLOW_LOGGED", "outcome ALLOW_LOGGED"], await rig.GetAuditRowsAsync(answer));
    }

    [Fact]
    public async Task Guests_that_are_all_in_the_requested_state_leave_nothing_to_do()
    {
        var rig = await shared.GetToolRigAsync();

        var (_, answer) = await rig.CallAsync(
            "bulk_guests",
            new { action = "start", selector = new { names = new[] { 100, 104 } } },
            confirmed: true
        );

        Assert.Contains("All matching guests are already running.", $"{answer}", StringComparison.Ordinal);
        Assert.Contains("nothingToDo", $"{answer}", StringComparison.Ordinal);
    }

    [Fact]
    public async Task Bulk_backup_leaves_the_guests_unchanged()
    {
        await using var rig = await ToolRig.StartAsync();
        var before = await rig.GetGuestStatesAsync();

        await rig.RunAsync(
            "bulk_guests",
            new { action = "backup", selector = new { names = new[] { 103, 105 } } },
            confirmed: true
        );

        Assert.Equal(before, await rig.GetGuestStatesAsync());
        foreach (var vmid in new[] { 103, 105 })
        {
            Assert.Single(
                (
                    await rig.GetFromProxmoxAsync($"/nodes/pve1/storage/nfs/content?content=backup&vmid={vmid}")
                ).EnumerateArray()
            );
        }
    }

    [Fact]
    public async Task Plan_lists_each_guest_and_those_already_in_the_requested_state()
    {
        await using var rig = await ToolRig.StartAsync();
        var before = await rig.GetGuestStatesAsync();

        var (_, waiting) = await rig.CallAsync(
            "bulk_guests",
            new
            {
                action = "start",
                selector = new { node = "pve3" },
                order = "name",
            }
        );

        var plan = waiting.GetProperty("approval").GetProperty("plan");
        Assert.StartsWith("Start 2 guests in ", plan.GetProperty("summary").GetString(), StringComparison.Ordinal);
        Assert.Equal(
            ["files (106) on pve3: stopped → running", "spare (105) on pve3: stopped → running"],
            plan.GetProperty("changes")
                .EnumerateArray()
                .Select(c =>
                    $"{c.GetProperty("what").GetString()}: {c.GetProperty("before").GetString()} → {c.GetProperty("after").GetString()}"
                )
        );
        Assert.Equal(2, plan.GetProperty("targets").GetArrayLength());
        Assert.Contains(plan.GetWarningTexts().EnumerateArray(), w =>
            w.GetString()!.Contains("Excluded because of their current state: ci (running)", StringComparison.Ordinal)
        );
        Assert.Equal(before, await rig.GetGuestStatesAsync());
    }

    [Fact]
    public async Task Shutdown_plan_excludes_paused_guests_and_names_those_that_HA_force_stops()
    {
        await using var rig = await ToolRig.StartAsync();
        await rig.RunAsync("suspend_vm", new { guest = 104 }, confirmed: true);

        var (_, answer) = await rig.CallAsync(
            "bulk_guests",
            new { action = "shutdown", selector = new { names = new[] { 100, 103, 104 } } },
            dryRun: true
        );

        var plan = answer.GetProperty("plan");
        Assert.Equal(
            ["web (100) on pve1", "cache (103) on pve2"],
            plan.GetProperty("changes").EnumerateArray().Select(c => c.GetProperty("what").GetString())
        );
        var warnings = plan.GetWarningTexts().EnumerateArray().Select(w => w.GetString()!).ToList();
        Assert.Contains(warnings, w =>
            w.Contains("Excluded because of their current state: ci (paused)", StringComparison.Ordinal)
        );
        Assert.Contains(warnings, w =>
            w.StartsWith("HA WILL FORCE STOP", StringComparison.Ordinal)
            && w.Contains("web (", StringComparison.Ordinal)
            && !w.Contains("cache", StringComparison.Ordinal)
        );
    }

    [Theory]
    [InlineData(true, "Skipped: spare (105).")]
    [InlineData(false, "Done: spare (105): bulk-")]
    public async Task Failure_stops_or_continues_as_requested_and_every_outcome_is_reported(
        bool stopAtFailure,
        string expectedText
    )
    {
        await using var rig = await ToolRig.StartAsync();
        var before = await rig.GetGuestStatesAsync();
        var simulator = rig.Cluster.Simulators[0];
        var fault = await simulator.AddFaultAsync(
            "errors",
            "*",
            new Dictionary<string, string> { ["status"] = "403", ["path"] = "/nodes/pve3/qemu/104/snapshot" },
            ToolRig.Cancellation
        );

        var (_, answer) = await rig.CallAsync(
            "bulk_guests",
            new
            {
                action = "snapshot",
                selector = new { names = new[] { 104, 105 } },
                stop_at_failure = stopAtFailure,
            },
            confirmed: true
        );

        Assert.Equal("failed", answer.GetProperty("outcome").GetString());
        Assert.Contains("Failed: ci (104)", answer.ToString(), StringComparison.Ordinal);
        Assert.Contains(expectedText, answer.ToString(), StringComparison.Ordinal);
        await simulator.RemoveFaultAsync(fault, ToolRig.Cancellation);
        var after = await rig.GetGuestStatesAsync();
        Assert.Equal(stopAtFailure, before[105] == after[105]);
        Assert.Equal(before.Where(g => g.Key != 105), after.Where(g => g.Key != 105));
    }

    [Theory]
    [InlineData(
        """{"tool":"bulk_guests","args":{"action":"start","selector":{}},"confirmed":true}""",
        HttpStatusCode.Conflict,
        "DENY_STATE"
    )]
    [InlineData(
        """{"tool":"bulk_guests","args":{"action":"start","selector":{"tag":"nobody"}},"confirmed":true}""",
        HttpStatusCode.Conflict,
        "DENY_STATE"
    )]
    [InlineData(
        """{"tool":"bulk_guests","args":{"action":"start","selector":{"names":["nobody"]}},"confirmed":true}""",
        HttpStatusCode.Conflict,
        "DENY_STATE"
    )]
    [InlineData(
        """{"tool":"bulk_guests","args":{"action":"start","selector":{"names":[104]}},"confirmed":true}""",
        HttpStatusCode.Conflict,
        "DENY_STATE"
    )]
    [InlineData(
        """{"tool":"bulk_guests","args":{"action":"destroy","selector":{"node":"pve2"}},"confirmed":true}""",
        HttpStatusCode.BadRequest,
        "DENY_ARGS"
    )]
    [InlineData(
        """{"tool":"bulk_guests","args":{"action":"stop","selector":{"node":"pve2","everything":true}},"confirmed":true}""",
        HttpStatusCode.BadRequest,
        "DENY_ARGS"
    )]
    public async Task Invalid_requests_and_selectors_without_matches_are_refused(
        string body,
        HttpStatusCode status,
        string code
    )
    {
        var rig = await shared.GetToolRigAsync();
        await rig.AssertDeniedAsync(status, code, body);
    }

    [Fact]
    public async Task One_protected_guest_blocks_the_whole_action()
    {
        await using var rig = await ToolRig.StartAsync();
        await rig.PutToProxmoxAsync("/nodes/pve2/lxc/103/config", ("tags", "jarvis-protected"));
        await rig.Cluster.WaitForViewAsync(rig.Cluster.Clusters.All[0], v =>
            v.Guests.Any(g => g.Vmid == 103 && g.Tags.Contains("jarvis-protected"))
        );

        await rig.AssertDeniedAsync(
            HttpStatusCode.Forbidden,
            "DENY_PROTECTED",
            """{"tool":"bulk_guests","args":{"action":"stop","selector":{"node":"pve2"}},"confirmed":true}"""
        );
    }

    [Fact]
    public async Task Approval_is_refused_if_more_guests_match_than_were_planned()
    {
        await using var rig = await ToolRig.StartAsync();
        var (_, waiting) = await rig.CallAsync(
            "bulk_guests",
            new { action = "stop", selector = new { tag = "network" } }
        );
        await rig.PutToProxmoxAsync("/nodes/pve2/lxc/103/config", ("tags", "network"));
        await rig.Cluster.WaitForViewAsync(rig.Cluster.Clusters.All[0], v =>
            v.Guests.Any(g => g.Vmid == 103 && g.Tags.Contains("network"))
        );
        var before = await rig.GetGuestStatesAsync();

        var (status, refused) = await rig.DecideAsync(waiting.GetProperty("approval"), new { decision = "approve" });

        Assert.Equal((HttpStatusCode.Conflict, "DENY_STATE"), (status, refused.GetProperty("code").GetString()));
        Assert.Equal(before, await rig.GetGuestStatesAsync());
    }
}
