using System.Net;
using Jarvis.Platform.Auth;
using Jarvis.Server.Tests.Operations;

namespace Jarvis.Server.Tests.Gate.Hosting;

public sealed class KillSwitchTests
{
    [Fact]
    public async Task H08_kill_switch_stops_new_and_pending_calls_but_not_reads()
    {
        await using var rig = await ToolRig.StartAsync();
        var operatorToken = await ToolsApiTests.SignInAsync(rig, AccountRole.Operator);
        var approval = (await rig.CallAsync("stop_vm", new { guest = 104 })).Answer.GetProperty("approval");
        Assert.Equal(HttpStatusCode.OK, (await SetAsync(rig, true, operatorToken)).Status);

        await rig.AssertDeniedAsync(
            HttpStatusCode.Forbidden,
            "DENY_KILL",
            """{"tool":"start_vm","args":{"guest":105}}"""
        );
        Assert.Equal(HttpStatusCode.Conflict, (await rig.DecideAsync(approval, new { decision = "approve" })).Status);
        Assert.Equal(HttpStatusCode.OK, (await rig.CallAsync("get_cluster_status", new { })).Status);

        Assert.Equal(HttpStatusCode.Forbidden, (await SetAsync(rig, false, operatorToken)).Status);
        Assert.True((await rig.Cluster.RequestAsync("/api/monitor/killswitch")).GetProperty("active").GetBoolean());
        Assert.Equal(HttpStatusCode.OK, (await SetAsync(rig, false)).Status);
        await rig.RunAsync("start_vm", new { guest = 105 });
        Assert.Contains(" running ", (await rig.GetGuestStatesAsync())[105], StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("")]
    [InlineData("{}")]
    [InlineData("""{"active":"yes"}""")]
    public async Task Invalid_body_does_not_change_the_kill_switch(string body)
    {
        await using var rig = await ToolRig.StartAsync();
        await SetAsync(rig, true);

        var (status, _) = await rig.SendAsync(body, path: "/api/monitor/killswitch", method: HttpMethod.Put);

        Assert.Equal(HttpStatusCode.BadRequest, status);
        Assert.True((await rig.Cluster.RequestAsync("/api/monitor/killswitch")).GetProperty("active").GetBoolean());
    }

    [Fact]
    public async Task Changes_appear_in_the_verified_audit_log_and_in_the_events()
    {
        await using var rig = await ToolRig.StartAsync();
        await SetAsync(rig, true);
        await SetAsync(rig, false);
        await rig.RunAsync("start_vm", new { guest = 105 });

        var rows = (await rig.Cluster.RequestAsync("/api/audit"))
            .GetProperty("items")
            .EnumerateArray()
            .Select(r => r.GetProperty("verdict").GetString())
            .ToList();
        Assert.Equal(["ALLOW_LOGGED", "ALLOW_LOGGED", "KILL_OFF", "KILL_ON"], rows);
        Assert.True((await rig.Cluster.RequestAsync("/api/audit/verify")).GetProperty("whole").GetBoolean());
        await rig.Cluster.Server.Time.WaitUntilIdleAsync();
        var types = (await rig.Cluster.RequestAsync("/api/events?limit=100"))
            .GetProperty("items")
            .EnumerateArray()
            .Select(e => e.GetProperty("type").GetString())
            .ToList();
        Assert.Equal(2, types.Count(t => t == "safety.kill-switch"));
        Assert.Contains("run.ended", types);
    }

    private static Task<(HttpStatusCode Status, System.Text.Json.JsonElement Answer)> SetAsync(
        ToolRig rig,
        bool active,
        string? bearer = null
    ) =>
        rig.SendAsync(
            active ? """{"active":true}""" : """{"active":false}""",
            bearer,
            "/api/monitor/killswitch",
            method: HttpMethod.Put
        );
}
