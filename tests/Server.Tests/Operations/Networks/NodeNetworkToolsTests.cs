using System.Net;
using System.Text.Json;
using Jarvis.Operations.Networks;
using Jarvis.Safety;
using Jarvis.Server.Tests.Integrations.Clusters;
using Microsoft.Extensions.DependencyInjection;

namespace Jarvis.Server.Tests.Operations.Networks;

public sealed class NodeNetworkToolsTests
{
    private const string Tool = NodeNetworkTools.ChangeTool;
    private static readonly object AddBridge = Request(new { name = "vmbr1", create = "bridge" });
    private readonly FakeNetworkProgram _node = new();

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    [CoversTools(Tool)]
    public async Task A_change_is_confirmed_after_its_checks_and_offers_an_undo(bool losesConfirmation)
    {
        await using var rig = await StartAsync();
        _node.LosesConfirmation = losesConfirmation;

        var answer = await rig.WaitForSuccessAsync(await ApproveAsync(rig, AddBridge));

        Assert.Equal(["arm", "status", "status", "confirm"], _node.Actions.Take(4));
        Assert.Equal("1", $"{(await rig.GetFromProxmoxAsync("/nodes/pve1/network/vmbr1")).GetProperty("active")}");
        Assert.Equal(
            """[{"name":"vmbr1","remove":true}]""",
            answer.GetProperty("result").GetProperty("undo").GetProperty("args").GetProperty("changes").ToString()
        );
    }

    [Fact]
    public async Task A_plan_names_the_guests_and_what_the_rewrite_loses_and_refuses_a_lockout()
    {
        await using var rig = await StartAsync(("Safety:ProtectedNodes:0", "pve2"));
        _node.Inspection = _node.Inspection with { Rewrite = new([7], [], ["192.0.2.99"]) };

        var plan = await rig.PlanTextAsync(Tool, Request(new { name = "vmbr0", vlan_aware = true }));

        Assert.Matches(@"The guests on vmbr0 can lose their connections: .*\(100\)", plan);
        Assert.Contains("drops or changes line 7. pve1 loses 192.0.2.99.", plan, StringComparison.Ordinal);
        await rig.AssertRefusedAsync(
            Tool,
            Request(new { name = "vmbr0", remove = true }),
            "Cannot remove vmbr0, which is used by"
        );
        _node.Inspection = _node.Inspection with
        {
            Rewrite = new([7], [], [rig.Cluster.Simulators[0].Endpoints[0].Host]),
        };
        await rig.AssertRefusedAsync(Tool, AddBridge, "which Corosync uses");
        var (_, refusal) = await rig.CallAsync(
            Tool,
            Request(new { name = "vmbr0", mtu = 1400 }, "pve2"),
            confirmed: true
        );
        Assert.Contains("is protected", refusal.ToString(), StringComparison.Ordinal);
        _node.Refusal = new("watchdog", "");
        await rig.AssertRefusedAsync(Tool, AddBridge, "ha-manager crm-command node-maintenance enable pve1");
        _node.Refusal = new("staged", "The node has pending network changes.");
        await rig.AssertRefusedAsync(Tool, AddBridge, "pending network changes");
        Assert.Empty(_node.Actions);
    }

    [Fact]
    public async Task A_plan_says_that_a_guest_loses_its_VLAN_and_refuses_the_address_of_a_guest()
    {
        await using var rig = await StartAsync();
        await rig.PutToProxmoxAsync("/nodes/pve1/lxc/101/config", ("net0", "name=eth0,bridge=vmbr0,ip=dhcp,tag=130"));
        var list = new
        {
            name = "vmbr0",
            vlan_aware = true,
            vlan_ids = "10 20",
        };
        var vlan = new
        {
            name = "vmbr0.130",
            create = "vlan",
            address = "10.0.0.101/25",
        };

        var plan = await rig.PlanTextAsync(Tool, Request(list));

        Assert.Contains("dns (101) will lose VLAN 130", plan, StringComparison.Ordinal);
        Assert.DoesNotContain("may need a restart", plan, StringComparison.Ordinal);
        await rig.AssertRefusedAsync(Tool, Request(vlan), "10.0.0.101 belongs to dns (101)");
    }

    [Fact]
    public async Task A_protected_guest_refuses_a_change_that_can_cut_it_off()
    {
        await using var rig = await StartAsync(("Safety:ProtectedGuests:0", "101"));

        var (_, refusal) = await rig.CallAsync(Tool, Request(new { name = "vmbr0", mtu = 1400 }));
        var (status, _) = await rig.CallAsync(Tool, Request(new { name = "vmbr0", vlan_aware = true }));

        Assert.Contains("dns (101) is protected", refusal.ToString(), StringComparison.Ordinal);
        Assert.Equal(HttpStatusCode.Accepted, status);
    }

    [Fact]
    public async Task A_node_without_SSH_is_refused()
    {
        await using var rig = await ToolRig.StartAsync();

        await rig.AssertRefusedAsync(Tool, AddBridge, "SSH is not set up");
    }

    [Fact]
    public async Task An_approval_ends_when_the_file_changes()
    {
        await using var rig = await StartAsync();

        await ApproveAsync(rig, AddBridge, () => _node.Inspection = _node.Inspection with { Digest = "edited" });
        await rig.AdvanceOneMinuteAsync();

        Assert.Empty(_node.Actions);
    }

    [Theory]
    [InlineData("late", "too little time was left")]
    [InlineData("foreign", "the pending configuration of vmbr7 differs")]
    public async Task A_staged_change_is_not_applied_if_the_timer_or_the_file_is_not_as_expected(
        string fault,
        string reason
    )
    {
        await using var rig = await StartAsync();
        var (_, waiting) = await rig.CallAsync(Tool, AddBridge, confirmed: true);
        _node.SecondsLeft = fault is "late" ? 60 : 180;
        _node.OnArm = fault is "foreign"
            ? () =>
                rig.SendToProxmoxAsync(HttpMethod.Post, "/nodes/pve1/network", ("iface", "vmbr7"), ("type", "bridge"))
            : null;

        var answer = await rig.WaitForRunAsync(await DecideAsync(rig, waiting), TimeSpan.FromSeconds(1));

        Assert.Equal("failed", answer.GetProperty("outcome").GetString());
        Assert.Contains(reason, answer.ToString(), StringComparison.Ordinal);
        Assert.Equal(["arm", "status", "revert"], _node.Actions);
        Assert.DoesNotContain(
            "srvreload",
            $"{await rig.GetFromProxmoxAsync("/cluster/tasks")}",
            StringComparison.Ordinal
        );
    }

    [Fact]
    public async Task A_change_that_takes_guests_off_their_bridge_is_reverted_and_names_them()
    {
        await using var rig = await StartAsync();
        _node.DetachedGuests = [100, 101];

        var answer = await rig.WaitForRunAsync(await ApproveAsync(rig, AddBridge), TimeSpan.FromSeconds(3));

        Assert.Equal("failed", answer.GetProperty("outcome").GetString());
        Assert.Matches("was reverted.*no longer on their bridge: 100.*101", answer.ToString());
        Assert.DoesNotContain("confirm", _node.Actions);
    }

    [Fact]
    public async Task A_node_that_stays_unreachable_is_unknown_until_it_reports_the_revert()
    {
        await using var rig = await StartAsync();
        _node.Answers = 2;
        var running = await ApproveAsync(rig, AddBridge);
        await rig.AssertRefusedAsync(Tool, Request(new { name = "vmbr0", mtu = 1400 }, "pve2"), "Only one node");

        var answer = await rig.WaitForRunAsync(running, TimeSpan.FromSeconds(3));

        Assert.Equal("unknown", answer.GetProperty("outcome").GetString());
        Assert.Contains("a new SSH connection to pve1 failed", answer.ToString(), StringComparison.Ordinal);
        _node.State = TimerState.Reverted;
        _node.Answers = int.MaxValue;
        await rig.Cluster.Server.Services.GetRequiredService<SafetyKernel>().ReconcileAsync(ToolRig.Cancellation);
        var settled = await rig.Cluster.RequestAsync($"/api/tools/runs/{answer.GetProperty("auditId")}");
        Assert.Equal("failed", settled.GetProperty("outcome").GetString());
        Assert.Contains("The change was reverted", settled.ToString(), StringComparison.Ordinal);
        Assert.DoesNotContain("confirm", _node.Actions);
    }

    private static object Request(object change, string node = "pve1") => new { node, changes = new[] { change } };

    private static async Task<JsonElement> ApproveAsync(ToolRig rig, object args, Action? beforeApproval = null)
    {
        var (status, waiting) = await rig.CallAsync(Tool, args, confirmed: true);
        Assert.True(status is HttpStatusCode.Accepted, waiting.ToString());
        beforeApproval?.Invoke();
        return await DecideAsync(rig, waiting);
    }

    private static async Task<JsonElement> DecideAsync(ToolRig rig, JsonElement waiting) =>
        (
            await rig.DecideAsync(
                waiting.GetProperty("approval"),
                new { decision = "approve", keyword = HostRig.Keyword }
            )
        ).Answer;

    private async Task<ToolRig> StartAsync(params (string Key, string Value)[] settings)
    {
        var cluster = await ClusterRig.StartAsync([1], settings, builder =>
            builder.Services.AddSingleton<INetworkProgram>(_node)
        );
        var rig = new ToolRig { Cluster = cluster };
        var keyword = JsonSerializer.Serialize(new { password = TestServer.Password, keyword = HostRig.Keyword });
        await rig.SendAsync(keyword, path: "/api/keyword", method: HttpMethod.Put);
        return rig;
    }
}
