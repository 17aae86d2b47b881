using System.Text.Json;
using Jarvis.Integrations.Clusters;
using Jarvis.Server.Tests.Integrations.Clusters;

namespace Jarvis.Server.Tests.Operations.Nodes;

public sealed class NodeRebootGuardTests
{
    private static readonly TimeSpan Step = TimeSpan.FromSeconds(5);

    [Fact]
    public async Task Noout_is_set_during_the_reboot_and_cleared_after_Ceph_has_recovered()
    {
        await using var rig = await StartAsync("ceph");
        Assert.Contains(
            "Jarvis will set noout",
            await rig.PlanTextAsync("maintain_node", new { node = "pve2" }),
            StringComparison.Ordinal
        );

        var run = await rig.ApproveAsync("reboot_node", new { node = "pve2" });
        await WaitForNooutAsync(rig);
        await rig.AssertRefusedAsync(
            "reboot_node",
            new { node = "pve3" },
            "the reboot of the Ceph node pve2 has not finished"
        );
        run = await rig.WaitForRunAsync(run, Step);

        Assert.True(run.GetProperty("outcome").GetString() == "completed", run.ToString());
        Assert.False(await IsNooutSetAsync(rig));
        var pgs = (await rig.GetFromProxmoxAsync("/cluster/ceph/status"))
            .GetProperty("pgmap")
            .GetProperty("pgs_by_state");
        Assert.Equal("active+clean", Assert.Single(pgs.EnumerateArray()).GetProperty("state_name").GetString());
    }

    [Fact]
    public async Task Noout_is_cleared_when_the_run_is_cancelled()
    {
        await using var rig = await StartAsync("ceph");
        var run = await rig.ApproveAsync("reboot_node", new { node = "pve2" });
        await WaitForNooutAsync(rig);

        await rig.SendAsync("{}", path: $"/api/tools/runs/{run.GetProperty("auditId").GetString()}/cancel");
        run = await rig.WaitForRunAsync(run, Step);

        Assert.NotEqual("completed", run.GetProperty("outcome").GetString());
        Assert.False(await IsNooutSetAsync(rig));
    }

    [Fact]
    public async Task Noout_is_cleared_when_Ceph_does_not_recover_in_time()
    {
        await using var rig = await StartAsync("ceph", ("seconds", "86400"));
        var run = await rig.ApproveAsync("reboot_node", new { node = "pve3" });
        await WaitForNooutAsync(rig);

        run = await rig.WaitForRunAsync(run, TimeSpan.FromSeconds(60));

        AssertFailed(run, "Ceph has not recovered after 30 minutes");
        Assert.False(await IsNooutSetAsync(rig));
    }

    [Fact]
    public async Task A_noout_flag_that_an_administrator_set_stays_set()
    {
        await using var rig = await StartAsync("ceph", ("seconds", "0"));
        await rig.PutToProxmoxAsync("/cluster/ceph/flags/noout", ("value", "1"));

        var run = await rig.WaitForRunAsync(await rig.ApproveAsync("reboot_node", new { node = "pve3" }), Step);

        Assert.Equal("completed", run.GetProperty("outcome").GetString());
        Assert.True(await IsNooutSetAsync(rig));
    }

    [Fact]
    public async Task A_reboot_that_is_unsafe_for_Ceph_is_refused()
    {
        await using var rig = await StartAsync("ceph");
        var args = new { node = "pve2" };

        var fault = await rig.FaultAsync("ceph-warn", "cluster");
        Assert.Contains(
            "Ceph reports HEALTH_WARN",
            await rig.PlanTextAsync("reboot_node", args),
            StringComparison.Ordinal
        );
        await rig.Cluster.Simulators[0].RemoveFaultAsync(fault, ToolRig.Cancellation);

        fault = await rig.FaultAsync("ceph-warn", "cluster", ("health", "HEALTH_ERR"));
        await rig.AssertRefusedAsync("reboot_node", args, "Ceph's health is HEALTH_ERR");
        await rig.Cluster.Simulators[0].RemoveFaultAsync(fault, ToolRig.Cancellation);

        await rig.FaultAsync("node-off", "pve3");
        await rig.AssertRefusedAsync("reboot_node", args, "is not safe");
        await rig.AssertRefusedAsync("maintain_node", args, "is not safe");
        Assert.DoesNotContain(
            "Ceph",
            await rig.PlanTextAsync("maintain_node", new { node = "pve2", restart = false }),
            StringComparison.Ordinal
        );
        Assert.False(await IsNooutSetAsync(rig));
    }

    [Fact]
    public async Task A_token_without_the_privilege_to_set_noout_is_refused_in_the_plan()
    {
        await using var rig = new ToolRig { Cluster = await ClusterRig.StartAsync() };
        var host = await rig.Cluster.SimulateAsync(1);
        await rig.Cluster.AddAsync("lab", host, await ToolPrivilegeTests.CreateTokenAsync(host, "PVEAuditor"));
        await rig.SetKeywordAsync();
        await rig.FaultAsync("ceph", "cluster");

        await rig.AssertRefusedAsync("reboot_node", new { node = "pve2" }, "lacks Sys.Modify on /");
    }

    [Fact]
    public async Task A_connected_QDevice_keeps_two_nodes_quorate()
    {
        await using var rig = await ActionTestSupport.StartAsync(
            new()
            {
                Scenario = "fleet",
                Nodes = 2,
                Guests = 0,
            }
        );
        await rig.SetKeywordAsync();
        var args = new { node = rig.Cluster.Clusters.Only!.Current.View.Nodes[1].Name };
        Assert.Contains(
            "would lose quorum: 1 of 2 nodes",
            await rig.PlanTextAsync("reboot_node", args),
            StringComparison.Ordinal
        );

        await rig.FaultAsync("qdevice", "cluster");
        Assert.DoesNotContain("quorum", await rig.PlanTextAsync("reboot_node", args), StringComparison.Ordinal);

        await rig.FaultAsync("qdevice-lost", "cluster");
        Assert.Contains(
            "1 of 3 votes would remain, but 2 are needed. The QDevice is disconnected",
            await rig.PlanTextAsync("reboot_node", args),
            StringComparison.Ordinal
        );
    }

    [Fact]
    public async Task A_node_is_not_rebooted_if_the_QDevice_disconnects_after_the_approval()
    {
        await using var rig = await StartAsync("qdevice");
        var run = await rig.ApproveAsync("reboot_node", new { node = "pve2", delay_s = 60 });

        await rig.FaultAsync("qdevice-lost", "cluster");

        AssertFailed(await rig.WaitForRunAsync(run, Step), "Did not reboot pve2: the QDevice was connected");
        Assert.True((await rig.GetFromProxmoxAsync("/nodes/pve2/status")).GetProperty("uptime").GetInt64() > 86_400);
    }

    [Fact]
    public async Task A_QDevice_that_does_not_reconnect_fails_the_reboot()
    {
        await using var rig = await StartAsync("qdevice");
        var run = await rig.ApproveAsync("reboot_node", new { node = "pve3" });
        await rig.Cluster.WaitForViewAsync(rig.Cluster.Clusters.Only!, v => v.Nodes[2].Status is not NodeStatus.Online);

        await rig.FaultAsync("qdevice-lost", "cluster");

        AssertFailed(
            await rig.WaitForRunAsync(run, TimeSpan.FromSeconds(20)),
            "Rebooted pve3, but the QDevice has not reconnected"
        );
    }

    private static async Task<ToolRig> StartAsync(string fault, params (string, string)[] parameters)
    {
        var rig = new ToolRig { Cluster = await ClusterRig.StartAsync([1], [("Auth:AccessMinutes", "60")]) };
        await rig.SetKeywordAsync();
        await rig.FaultAsync(fault, "cluster", parameters);
        return rig;
    }

    private static void AssertFailed(JsonElement run, string reason)
    {
        Assert.True(run.GetProperty("outcome").GetString() == "failed", run.ToString());
        Assert.Contains(reason, run.GetProperty("why").GetString(), StringComparison.Ordinal);
    }

    private static async Task<bool> IsNooutSetAsync(ToolRig rig) =>
        (await rig.GetFromProxmoxAsync("/cluster/ceph/flags/noout")).GetInt32() == 1;

    private static Task WaitForNooutAsync(ToolRig rig) =>
        rig.Cluster.Server.Time.RunUntilAsync(() => IsNooutSetAsync(rig), TimeSpan.FromMilliseconds(100));
}
