using System.Net;
using System.Text.Json;
using Jarvis.Server.Tests.Operations;

namespace Jarvis.Server.Tests.Gate.Hosting;

/// <summary>Which changes in Proxmox end a pending approval.</summary>
public sealed class ApprovalRenewalTests
{
    private const string Guest = "/nodes/pve3/qemu/104";

    [Fact]
    public async Task Notes_leave_an_approval_valid_and_a_new_name_gets_a_new_plan()
    {
        await using var rig = await ToolRig.StartAsync();
        var approval = await RequestAsync(rig, "restart_vm", new { guest = 104 });
        await rig.PutToProxmoxAsync($"{Guest}/config", ("description", "Ask Anna first."), ("onboot", "0"));
        var (_, restarted) = await ApproveAsync(rig, approval);
        await rig.WaitForSuccessAsync(restarted);

        approval = await RequestAsync(rig, "stop_vm", new { guest = 104 });
        await rig.PutToProxmoxAsync($"{Guest}/config", ("name", "billing"));
        var (status, refusal) = await ApproveAsync(rig, approval);

        Assert.Equal((HttpStatusCode.Conflict, "targetsChanged"), (status, refusal.GetProperty("cause").GetString()));
        Assert.Contains("changed from ci to billing", $"{refusal.GetProperty("detail")}", StringComparison.Ordinal);
        var renewed = await rig.Cluster.RequestAsync($"/api/approvals/{approval.GetProperty("id")}");
        Assert.NotEmpty(renewed.GetProperty("plan").GetProperty("whatChanged").EnumerateArray());
        var (_, stopped) = await ApproveAsync(rig, renewed);
        await rig.WaitForSuccessAsync(stopped);
    }

    [Theory]
    [InlineData("stop_container", 101, "/nodes/pve1/lxc/101/config", "hostname")]
    [InlineData("stop_vm", 104, $"{Guest}/config", "name")]
    public async Task A_rename_renews_a_plan_once_and_the_new_plan_has_the_new_name(
        string tool,
        int guest,
        string config,
        string setting
    )
    {
        await using var rig = await ToolRig.StartAsync();
        var approval = await RequestAsync(rig, tool, new { guest });
        await rig.PutToProxmoxAsync(config, (setting, "resolver"));
        Assert.Equal(HttpStatusCode.Conflict, (await ApproveAsync(rig, approval)).Status);
        var renewed = await rig.Cluster.RequestAsync($"/api/approvals/{approval.GetProperty("id")}");

        // By now, a poll has the new name in any case.
        await rig.AdvanceOneMinuteAsync();
        await rig.PutToProxmoxAsync(config, ("description", "Answers for the lab"));
        var (status, stopped) = await ApproveAsync(rig, renewed);

        Assert.True(status is not HttpStatusCode.Conflict, stopped.ToString());
        await rig.WaitForSuccessAsync(stopped);
        Assert.Contains(
            $"resolver ({guest})",
            renewed.GetProperty("plan").GetProperty("summary").GetString(),
            StringComparison.Ordinal
        );
        var actions = (await rig.Cluster.RequestAsync("/api/audit/actions")).GetProperty("items").EnumerateArray();
        var renewal = Assert.Single(actions, action => action.GetProperty("result").GetString() is "refused");
        Assert.True(renewal.GetProperty("hasChangedPlan").GetBoolean());
    }

    [Fact]
    [Trait(TestLevel.Name, TestLevel.Full)]
    public async Task A_tag_protects_a_guest_from_a_pending_request_before_the_next_poll()
    {
        await using var rig = await ToolRig.StartAsync();
        var approval = await RequestAsync(rig, "stop_vm", new { guest = 104 });
        await rig.PutToProxmoxAsync($"{Guest}/config", ("tags", "jarvis-protected"));

        var (_, refusal) = await ApproveAsync(rig, approval);

        Assert.Equal("DENY_PROTECTED", refusal.GetProperty("code").GetString());
    }

    [Fact]
    [Trait(TestLevel.Name, TestLevel.Full)]
    public async Task An_approval_does_not_cover_a_later_snapshot_with_the_same_name()
    {
        await using var rig = await ToolRig.StartAsync();
        await rig.RunInProxmoxAsync($"{Guest}/snapshot", ("snapname", "safe"));
        var snapshot = new { guest = 104, name = "safe" };
        var approval = await RequestAsync(rig, "delete_snapshot", snapshot);
        await rig.RunAsync("delete_snapshot", snapshot, confirmed: true);
        await rig.RunInProxmoxAsync($"{Guest}/snapshot", ("snapname", "safe"));

        var (status, _) = await ApproveAsync(rig, approval);

        Assert.Equal(HttpStatusCode.Conflict, status);
    }

    private static async Task<JsonElement> RequestAsync(ToolRig rig, string tool, object args) =>
        (await rig.CallAsync(tool, args)).Answer.GetProperty("approval");

    private static Task<(HttpStatusCode Status, JsonElement Answer)> ApproveAsync(ToolRig rig, JsonElement approval) =>
        rig.DecideAsync(approval, new { decision = "approve", seen = approval.GetProperty("seen").GetString() });
}
