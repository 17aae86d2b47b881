using System.Net;
using System.Text.Json;
using System.Text.Json.Nodes;
using Jarvis.Platform.Auth;
using Jarvis.Server.Tests.Operations;

namespace Jarvis.Server.Tests.Gate.Hosting;

public sealed class PolicyTests(SharedServers shared) : IClassFixture<SharedServers>
{
    private const string Stop104 = """{"tool":"stop_vm","args":{"guest":104}}""";

    [Fact]
    public async Task Protection_applies_immediately_and_ends_when_the_rule_is_removed()
    {
        await using var rig = await ToolRig.StartAsync();
        var (status, set) = await SetAsync(rig, p => p["protected"] = GuestRules("104"));
        Assert.Equal((HttpStatusCode.OK, "admin"), (status, set.GetProperty("by").GetString()));
        await rig.AssertDeniedAsync(HttpStatusCode.Forbidden, "DENY_PROTECTED", Stop104);

        await SetAsync(rig, p =>
            p["protected"] = new JsonArray(new JsonObject { ["kind"] = "guest", ["name"] = "CI" })
        );
        var (_, refusal) = await rig.SendAsync(Stop104);
        Assert.Contains(
            "it is listed as protected in the configuration",
            refusal.GetProperty("detail").GetString(),
            StringComparison.Ordinal
        );

        await SetAsync(rig, p => p["protected"] = new JsonArray());
        Assert.Equal(HttpStatusCode.Accepted, (await rig.SendAsync(Stop104)).Status);
        Assert.Equal(
            3,
            (await rig.Cluster.RequestAsync("/api/audit?verdict=POLICY_SET")).GetProperty("items").GetArrayLength()
        );
    }

    [Fact]
    public async Task C15_policy_change_invalidates_pending_requests()
    {
        await using var rig = await ToolRig.StartAsync();
        var approval = (await rig.SendAsync(Stop104)).Answer.GetProperty("approval");
        await SetAsync(rig, p => p["writesPerHour"] = 29);
        var before = await rig.GetGuestStatesAsync();

        var (status, refused) = await rig.DecideAsync(approval, new { decision = "approve" });

        Assert.Equal((HttpStatusCode.Conflict, "DENY_STATE"), (status, refused.GetProperty("code").GetString()));
        Assert.Contains("rules have changed", refused.GetProperty("detail").GetString(), StringComparison.Ordinal);
        Assert.Equal(before, await rig.GetGuestStatesAsync());
    }

    [Fact]
    public async Task Requester_cannot_approve_under_the_two_person_rule()
    {
        await using var rig = await ToolRig.StartAsync();
        await SetAsync(rig, p => p["twoPersons"] = GuestRules("104"));
        var approval = (await rig.CallAsync("stop_vm", new { guest = 104 }, confirmed: true)).Answer.GetProperty(
            "approval"
        );
        Assert.True(approval.GetProperty("twoPersons").GetBoolean());

        var (status, refused) = await rig.DecideAsync(approval, new { decision = "approve" });
        Assert.Equal((HttpStatusCode.Forbidden, "DENY_ROLE"), (status, refused.GetProperty("code").GetString()));
        var (decided, response) = await rig.DecideAsync(
            approval,
            new { decision = "approve" },
            await ToolsApiTests.SignInAsync(rig, AccountRole.Operator)
        );
        Assert.Equal(HttpStatusCode.OK, decided);
        await rig.WaitForSuccessAsync(response);
        Assert.Contains(" stopped ", (await rig.GetGuestStatesAsync())[104], StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("writesPerHour", "0")]
    [InlineData("approvalMinutes", "61")]
    [InlineData("requestsPerMinute", "\"ten\"")]
    [InlineData("protected", """[{"kind":"guest"}]""")]
    [InlineData("protected", """[{"kind":"guest","id":"ci"}]""")]
    [InlineData("protected", """[{"kind":"node","tag":"x"}]""")]
    [InlineData("protected", """[{"kind":"path","id":"/etc"}]""")]
    [InlineData("protected", """[null]""")]
    [InlineData("twoPersons", "null")]
    public async Task Invalid_policy_changes_nothing(string name, string value)
    {
        var server = await shared.GetServerAsync();
        var admin = (await server.SignInAsync()).Access;
        var before = await KeywordTests.GetJsonAsync(server, "/api/policy", admin);
        var policy = JsonNode.Parse(before.GetProperty("policy").GetRawText())!.AsObject();
        policy[name] = JsonNode.Parse(value);

        using var response = await server.SendAsync(HttpMethod.Put, "/api/policy", policy, admin);

        Assert.Equal(HttpStatusCode.BadRequest, response.StatusCode);
        Assert.Equal(before.GetRawText(), (await KeywordTests.GetJsonAsync(server, "/api/policy", admin)).GetRawText());
    }

    [Fact]
    public async Task Policy_survives_a_restart_and_extends_the_configuration()
    {
        using var data = new TestFolder();
        string version;
        await using (var server = await TestServer.StartAsync([("Safety:ProtectedNodes:0", "pve1")], data: data.Path))
        {
            var admin = (await server.SignInAsync()).Access;
            var view = await KeywordTests.GetJsonAsync(server, "/api/policy", admin);
            Assert.Equal("pve1", view.GetProperty("configuredProtected")[0].GetProperty("id").GetString());
            Assert.Equal(30, view.GetProperty("policy").GetProperty("writesPerHour").GetInt32());
            var policy = JsonNode.Parse(view.GetProperty("policy").GetRawText())!.AsObject();
            policy["protected"] = new JsonArray(new JsonObject { ["kind"] = "guest", ["id"] = "104" });
            policy["writesPerHour"] = 7;
            using var set = await server.SendAsync(HttpMethod.Put, "/api/policy", policy, admin);
            Assert.Equal(HttpStatusCode.OK, set.StatusCode);
            version = (await KeywordTests.GetJsonAsync(server, "/api/policy", admin))
                .GetProperty("version")
                .GetString()!;
            Assert.NotEqual(view.GetProperty("version").GetString(), version);
        }

        await using var restarted = await TestServer.StartAsync(data: data.Path);
        var after = await KeywordTests.GetJsonAsync(restarted, "/api/policy", (await restarted.SignInAsync()).Access);
        Assert.Equal(
            (7, "104", version),
            (
                after.GetProperty("policy").GetProperty("writesPerHour").GetInt32(),
                after.GetProperty("policy").GetProperty("protected")[0].GetProperty("id").GetString(),
                after.GetProperty("version").GetString()
            )
        );
    }

    internal static JsonArray GuestRules(string guest) =>
        [
            new JsonObject
            {
                ["kind"] = "guest",
                ["cluster"] = "lab1",
                ["id"] = guest,
                ["why"] = "it is critical",
            },
        ];

    internal static async Task<(HttpStatusCode Status, JsonElement Answer)> SetAsync(
        ToolRig rig,
        Action<JsonObject> change
    )
    {
        var policy = JsonNode
            .Parse((await rig.Cluster.RequestAsync("/api/policy")).GetProperty("policy").GetRawText())!
            .AsObject();
        change(policy);
        return await rig.SendAsync(policy.ToJsonString(), path: "/api/policy", method: HttpMethod.Put);
    }
}
