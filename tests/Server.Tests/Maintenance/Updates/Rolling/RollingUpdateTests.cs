using System.Net;
using System.Text.Json;
using Jarvis.Maintenance.Updates;
using Jarvis.Server.Tests.Operations;

namespace Jarvis.Server.Tests.Maintenance.Updates;

[WithWorkers(WorkerGroups.Automation)]
public sealed class RollingUpdateTests
{
    [Fact]
    public async Task The_plan_skips_protected_nodes_and_lists_the_manual_steps()
    {
        await using var rig = await RollingUpdateRig.StartAsync();
        await rig.Tools.PutToProxmoxAsync("/nodes/node001/lxc/100/config", ("onboot", "1"));
        await ProtectAsync(rig, "node003", 102);

        var plan = await rig.Tools.PlanTextAsync("rolling_update", new { });

        Assert.StartsWith(
            "Update 4 nodes of lab1, one at a time: node001, node002, node004, node005.",
            plan,
            StringComparison.Ordinal
        );
        Assert.Matches(@"node003 will be skipped\. \S+ \(102\) is protected", plan);
        Assert.Matches("To update node003 by hand: .*apt dist-upgrade", plan);
        Assert.Matches(@"\(100\) is stopped, .* Proxmox will start it when node001 reboots\.", plan);
        Assert.DoesNotContain("lose quorum", plan, StringComparison.Ordinal);
        await rig.Tools.AssertRefusedAsync("rolling_update", new { nodes = new[] { "node003" } }, "no node to update");
        await rig.Tools.AssertRefusedAsync("rolling_update", new { nodes = new[] { "pve9" } }, "There is no node pve9");
        await rig.Tools.AssertRefusedAsync("resume_rolling_update", new { }, "no unfinished rolling update");
        await rig.Tools.AssertRefusedAsync("pause_rolling_update", new { }, "No rolling update is running");
    }

    [Fact]
    public async Task A_node_on_which_nothing_can_be_installed_is_rebooted_only_for_a_waiting_kernel()
    {
        await using var rig = await RollingUpdateRig.StartAsync(withKernel: ["node002"]);

        // A stored schedule has all arguments, with the defaults of its release.
        var plan = await rig.Tools.PlanTextAsync("rolling_update", new { upgrade = true, only_if_needed = false });
        await rig.ApproveAsync(args: new { only_if_needed = true });
        await rig.WaitForEndAsync();

        Assert.StartsWith("Update 1 node of lab1, one at a time: node002.", plan, StringComparison.Ordinal);
        Assert.Matches(@"node003 will be skipped\. .* No new kernel is waiting\.", plan);
        Assert.Equal(["node002"], await rig.GetRebootedNodesAsync());
        await rig.Tools.AssertRefusedAsync("rolling_update", new { }, "no node to update");
    }

    [Fact]
    [Trait(TestLevel.Name, TestLevel.Full)]
    public async Task An_update_that_would_lose_quorum_is_refused()
    {
        await using var rig = await ActionTestSupport.StartAsync(
            new()
            {
                Scenario = "fleet",
                Nodes = 2,
                Guests = 0,
            }
        );

        await rig.AssertRefusedAsync("rolling_update", new { upgrade = false }, "would lose quorum");
    }

    [Fact]
    [Trait(TestLevel.Name, TestLevel.Full)]
    public async Task A_guest_that_cannot_migrate_skips_its_node_unless_shutdowns_are_allowed()
    {
        await using var rig = await RollingUpdateRig.StartAsync();
        await rig.Tools.FaultAsync("stale-lock", "101");
        await rig.AdvanceAsync(TimeSpan.FromSeconds(30));

        Assert.Matches(
            @"node002 will be skipped\. \S+ \(101\) cannot migrate",
            await rig.Tools.PlanTextAsync("rolling_update", new { })
        );
        Assert.Contains(
            "(101) will shut down with node002",
            await rig.Tools.PlanTextAsync("rolling_update", new { allow_shutdown = true }),
            StringComparison.Ordinal
        );
    }

    [Fact]
    [Trait(TestLevel.Name, TestLevel.Full)]
    [CoversTools("rolling_update", "get_rolling_updates")]
    public async Task Five_Ceph_nodes_are_updated_one_at_a_time_and_no_guest_moves_to_the_next_node()
    {
        await using var rig = await RollingUpdateRig.StartAsync(withSsh: true);
        var before = await rig.Tools.GetGuestStatesAsync();

        await rig.ApproveAsync();
        await rig.Tools.AssertRefusedAsync("rolling_update", new { }, "already running");
        var update = await rig.WaitForEndAsync();

        Assert.True(update.State is RollingUpdateState.Completed, update.Message);
        Assert.All(RollingUpdateRig.NodeNames, node => Assert.True(File.Exists(rig.GetAptFile(node, "upgraded"))));
        Assert.Equal(RollingUpdateRig.NodeNames, await rig.GetRebootedNodesAsync());
        Assert.Equal(before, await rig.Tools.GetGuestStatesAsync());
        Assert.False(await rig.IsNooutSetAsync());
        rig.AssertQuorumHeld();
        foreach (var (node, next) in update.Nodes.Zip(update.Nodes.Skip(1)))
        {
            var vmid = Assert.Single(node.MigratedGuests);
            var hosts = rig.Views.SelectMany(v => v.Guests).Where(g => g.Vmid == vmid).Select(g => g.Node).ToHashSet();
            Assert.Equal(2, hosts.Count);
            Assert.DoesNotContain(next.Name, hosts);
        }

        JsonElement[] lists =
        [
            await rig.Tools.ReadAsync("get_rolling_updates"),
            await rig.Tools.Cluster.RequestAsync("/api/rolling-updates?cluster=lab1"),
        ];
        Assert.All(lists, list =>
            Assert.Equal("completed", list.GetProperty("items")[0].GetProperty("state").GetString())
        );
        Assert.Contains(
            "node002 will be skipped, unless the refresh",
            await rig.Tools.PlanTextAsync("rolling_update", new { }),
            StringComparison.Ordinal
        );
        await rig.ApproveAsync();
        Assert.All((await rig.WaitForEndAsync()).Nodes, node =>
            Assert.Equal((RollingUpdateNodeState.Skipped, "The node has no updates."), (node.State, node.Notes[0]))
        );
    }

    [Fact]
    [Trait(TestLevel.Name, TestLevel.Full)]
    [CoversTools("pause_rolling_update", "resume_rolling_update")]
    public async Task A_paused_update_finishes_its_step_and_continues_with_a_new_approval()
    {
        await using var rig = await RollingUpdateRig.StartAsync();
        var before = await rig.Tools.GetGuestStatesAsync();
        await rig.ApproveAsync(args: new { nodes = new[] { "node002", "node003" } });
        await rig.WaitForStepAsync("node002", RollingUpdateStep.Drain);

        await rig.Tools.RunAsync("pause_rolling_update", new { });
        var update = await rig.WaitForEndAsync();

        Assert.Equal(RollingUpdateState.Paused, update.State);
        Assert.Contains("Guests on other nodes:", update.Message, StringComparison.Ordinal);
        Assert.Empty(await rig.GetRebootedNodesAsync());

        await rig.ApproveAsync("resume_rolling_update");
        update = await rig.WaitForEndAsync();

        Assert.True(update.State is RollingUpdateState.Completed, update.Message);
        Assert.Equal("The update is partly done. Only rebooted: node002, node003.", update.Message);
        Assert.Equal(["node002", "node003"], await rig.GetRebootedNodesAsync());
        Assert.Equal(before, await rig.Tools.GetGuestStatesAsync());
    }

    [Fact]
    [Trait(TestLevel.Name, TestLevel.Full)]
    public async Task The_kill_switch_stops_the_update_clears_noout_and_blocks_resuming()
    {
        await using var rig = await RollingUpdateRig.StartAsync();
        await rig.ApproveAsync();
        await rig.WaitForRebootAsync("node002");

        await rig.Tools.SendAsync("""{"active":true}""", path: "/api/monitor/killswitch", method: HttpMethod.Put);
        var update = await rig.WaitForEndAsync();
        await rig.AdvanceAsync(TimeSpan.FromMinutes(10));

        Assert.Equal(RollingUpdateState.Stopped, update.State);
        Assert.False(await rig.IsNooutSetAsync());
        Assert.Equal(["node001", "node002"], await rig.GetRebootedNodesAsync());
        Assert.NotEqual("node002", rig.Cluster.Current.Guest(101)!.Node);
        var (_, refusal) = await rig.Tools.CallAsync("resume_rolling_update", new { }, confirmed: true);
        Assert.Equal("DENY_KILL", refusal.GetProperty("code").GetString());
    }

    [Fact]
    [Trait(TestLevel.Name, TestLevel.Full)]
    public async Task A_guest_that_is_protected_after_the_approval_is_not_touched()
    {
        await using var rig = await RollingUpdateRig.StartAsync();
        await rig.ApproveAsync(args: new { nodes = new[] { "node002", "node003" } });

        await ProtectAsync(rig, "node003", 102);
        var update = await rig.WaitForEndAsync();

        Assert.Equal(RollingUpdateState.Failed, update.State);
        Assert.Contains("(102) is protected", update.Message, StringComparison.Ordinal);
        Assert.Equal(["node002"], await rig.GetRebootedNodesAsync());
    }

    [Fact]
    [Trait(TestLevel.Name, TestLevel.Full)]
    public async Task The_update_stops_when_the_requester_loses_the_role()
    {
        await using var rig = await RollingUpdateRig.StartAsync();
        var cluster = rig.Tools.Cluster;
        var user = new
        {
            name = "sam",
            role = "admin",
            password = TestServer.Password,
        };
        using var created = await cluster.RequestAsync(HttpMethod.Post, "/api/users", user);
        Assert.Equal(HttpStatusCode.Created, created.StatusCode);
        var admin = cluster.Signed;
        cluster.Signed = await cluster.Server.SignInAsync("sam");
        var run = await rig.Tools.ApproveAsync("rolling_update", new { nodes = new[] { "node002" } });
        cluster.Signed = admin;
        await rig.WaitForStartAsync(run);
        await rig.WaitForStepAsync("node002", RollingUpdateStep.Drain);

        using var changed = await cluster.RequestAsync(HttpMethod.Patch, "/api/users/sam", new { role = "viewer" });
        Assert.True(changed.IsSuccessStatusCode, changed.ReasonPhrase);
        var update = await rig.WaitForEndAsync();

        Assert.Contains("sam, who requested the action, may no longer", update.Message, StringComparison.Ordinal);
        Assert.Empty(await rig.GetRebootedNodesAsync());
    }

    [Fact]
    [Trait(TestLevel.Name, TestLevel.Full)]
    public async Task After_a_restart_during_a_reboot_the_update_continues_only_once_a_user_approves()
    {
        await using var rig = await RollingUpdateRig.StartAsync();
        var before = await rig.Tools.GetGuestStatesAsync();
        await rig.ApproveAsync();
        await rig.WaitForRebootAsync("node002");

        // Like a killed process, the stopping server cannot clear the flag.
        var fault = await rig.Tools.FaultAsync("errors", "*", ("path", "/cluster/ceph/flags"), ("status", "403"));
        await rig.Tools.Cluster.RestartAsync();
        var approval = default(JsonElement);
        await rig.AdvanceUntilAsync(async () =>
        {
            approval = (await rig.Tools.Cluster.RequestAsync("/api/approvals")).EnumerateArray().FirstOrDefault();
            return approval.ValueKind is JsonValueKind.Object;
        });
        await rig.ClearFaultAsync(fault);

        var update = (await rig.FindAsync())!;
        Assert.Equal(RollingUpdateState.Interrupted, update.State);
        Assert.StartsWith("Ceph's noout flag may still be set.", update.Message, StringComparison.Ordinal);
        Assert.True(await rig.IsNooutSetAsync());
        Assert.NotEqual("node002", rig.Cluster.Current.Guest(101)!.Node);
        Assert.True(approval.GetProperty("keywordRequired").GetBoolean());

        var (status, run) = await rig.Tools.SendAsync(
            JsonSerializer.Serialize(new { decision = "approve", keyword = HostRig.Keyword }),
            path: $"/api/approvals/{approval.GetProperty("id").GetString()}/decide",
            respondAsync: true
        );
        Assert.True(status is HttpStatusCode.OK, run.ToString());
        await rig.WaitForStartAsync(run);
        update = await rig.WaitForEndAsync();

        Assert.True(update.State is RollingUpdateState.Completed, update.Message);
        // The second run neither rebooted node002 again nor saw its reboot end.
        Assert.DoesNotContain(update.Nodes[1].Notes, note => note.StartsWith("Rebooted", StringComparison.Ordinal));
        Assert.Equal(RollingUpdateRig.NodeNames, await rig.GetRebootedNodesAsync());
        Assert.Equal(before, await rig.Tools.GetGuestStatesAsync());
        Assert.False(await rig.IsNooutSetAsync());
    }

    private static async Task ProtectAsync(RollingUpdateRig rig, string node, int vmid)
    {
        await rig.Tools.PutToProxmoxAsync($"/nodes/{node}/qemu/{vmid}/config", ("tags", "jarvis-protected"));
        await rig.AdvanceUntilAsync(() =>
            Task.FromResult(rig.Cluster.Current.Guest(vmid)!.Tags.Contains("jarvis-protected"))
        );
    }
}
