using System.Net;
using Jarvis.Platform.Auth;
using Jarvis.Server.Tests.Operations;

namespace Jarvis.Server.Tests.Gate.Hosting;

public sealed class BreakGlassTests
{
    private const string Stop104 = """{"tool":"stop_vm","args":{"guest":104}}""";

    [Fact]
    public async Task Red_calls_of_one_administrator_session_run_without_approval_for_ten_minutes()
    {
        await using var rig = await ToolRig.StartAsync();
        var operatorToken = await ToolsApiTests.SignInAsync(rig, AccountRole.Operator);
        Assert.Equal(
            (HttpStatusCode.Forbidden, "PASSWORD_WRONG"),
            await StartBreakGlassAsync(rig, "wrong", "the storage burns")
        );
        Assert.Equal(HttpStatusCode.BadRequest, (await StartBreakGlassAsync(rig, TestServer.Password, "why")).Status);
        Assert.Equal(
            HttpStatusCode.Forbidden,
            (await StartBreakGlassAsync(rig, "some password", "the storage burns", operatorToken)).Status
        );
        Assert.Equal(HttpStatusCode.Accepted, (await rig.CallAsync("stop_vm", new { guest = 102 })).Status);

        Assert.Equal(
            HttpStatusCode.OK,
            (await StartBreakGlassAsync(rig, TestServer.Password, "the storage burns")).Status
        );
        var listed = Assert.Single(
            (await rig.SendAsync("", operatorToken, "/api/break-glass", method: HttpMethod.Get)).Answer.EnumerateArray()
        );
        Assert.Equal(
            ("admin", "the storage burns", false),
            (
                listed.GetProperty("user").GetString(),
                listed.GetProperty("reason").GetString(),
                listed.GetProperty("isOwnSession").GetBoolean()
            )
        );
        Assert.True(
            Assert
                .Single((await rig.Cluster.RequestAsync("/api/break-glass")).EnumerateArray())
                .GetProperty("isOwnSession")
                .GetBoolean()
        );
        await rig.RunAsync("stop_vm", new { guest = 104 });
        Assert.Contains(" stopped ", (await rig.GetGuestStatesAsync())[104], StringComparison.Ordinal);

        var other = (await rig.Cluster.Server.SignInAsync()).Access;
        Assert.Equal(
            HttpStatusCode.Accepted,
            (await rig.CallAsync("shutdown_vm", new { guest = 102 }, bearer: other)).Status
        );
        Assert.Contains(
            "safety.break-glass",
            (await rig.Cluster.RequestAsync("/api/events?limit=100"))
                .GetProperty("items")
                .EnumerateArray()
                .Select(e => e.GetProperty("type").GetString())
        );

        rig.Cluster.Server.Time.Advance(TimeSpan.FromMinutes(10));
        var late = (await rig.Cluster.Server.SignInAsync()).Access;
        Assert.Empty(
            (await rig.SendAsync("", late, "/api/break-glass", method: HttpMethod.Get)).Answer.EnumerateArray()
        );
    }

    [Fact]
    public async Task Any_operator_can_end_break_glass_and_it_ends_with_its_session()
    {
        await using var rig = await ToolRig.StartAsync();
        var operatorToken = await ToolsApiTests.SignInAsync(rig, AccountRole.Operator);
        await StartBreakGlassAsync(rig, TestServer.Password, "the storage burns");

        Assert.Equal(
            HttpStatusCode.NoContent,
            (await rig.SendAsync("", operatorToken, "/api/break-glass", method: HttpMethod.Delete)).Status
        );
        Assert.Empty((await rig.Cluster.RequestAsync("/api/break-glass")).EnumerateArray());
        Assert.Equal(HttpStatusCode.Accepted, (await rig.SendAsync(Stop104)).Status);
        var verdicts = (await rig.Cluster.RequestAsync("/api/audit"))
            .GetProperty("items")
            .EnumerateArray()
            .Select(r => r.GetProperty("verdict").GetString());
        Assert.Equal(["NEEDS_HUMAN", "BREAK_GLASS_ENDED", "BREAK_GLASS"], verdicts);

        await StartBreakGlassAsync(rig, TestServer.Password, "it burns again");
        Assert.Single((await rig.Cluster.RequestAsync("/api/break-glass")).EnumerateArray());
        await rig.SendAsync("", path: "/api/auth/logout");
        Assert.Empty(
            (await rig.SendAsync("", operatorToken, "/api/break-glass", method: HttpMethod.Get)).Answer.EnumerateArray()
        );
    }

    [Fact]
    public async Task Break_glass_does_not_override_protection_or_the_kill_switch()
    {
        await using var rig = await ToolRig.StartAsync();
        await PolicyTests.SetAsync(rig, p => p["protected"] = PolicyTests.GuestRules("104"));
        await StartBreakGlassAsync(rig, TestServer.Password, "the storage burns");
        await rig.AssertDeniedAsync(HttpStatusCode.Forbidden, "DENY_PROTECTED", Stop104);
        await rig.SendAsync("""{"active":true}""", path: "/api/monitor/killswitch", method: HttpMethod.Put);
        await rig.AssertDeniedAsync(
            HttpStatusCode.Forbidden,
            "DENY_KILL",
            """{"tool":"stop_vm","args":{"guest":102}}"""
        );
    }

    private static async Task<(HttpStatusCode Status, string? Code)> StartBreakGlassAsync(
        ToolRig rig,
        string password,
        string reason,
        string? bearer = null
    )
    {
        var (status, body) = await rig.SendAsync(
            System.Text.Json.JsonSerializer.Serialize(new { password, reason }),
            bearer,
            "/api/break-glass"
        );
        return (
            status,
            body.ValueKind == System.Text.Json.JsonValueKind.Object && body.TryGetProperty("code", out var code)
                ? code.GetString()
                : null
        );
    }
}
