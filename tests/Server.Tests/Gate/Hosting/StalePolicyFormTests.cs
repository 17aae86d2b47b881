using System.Globalization;
using System.Net;
using System.Text.Json.Nodes;
using Jarvis.Server.Tests.Compatibility;

namespace Jarvis.Server.Tests.Gate.Hosting;

/// <summary>A form that was loaded before another administrator's save never loosens that save.</summary>
public sealed class StalePolicyFormTests
{
    private const string SafetyPolicy = "/api/policy";

    [Fact]
    public async Task The_safety_policy_keeps_a_protection_that_the_form_has_not_seen()
    {
        await using var server = await TestServer.StartAsync();
        var admin = await SignInAsync(server);
        var (loaded, version) = await LoadAsync(admin, SafetyPolicy);
        await admin.SaveFormAsync(SafetyPolicy, Change("protected", Protect("db")), version);

        var merged = await admin.SaveFormAsync(SafetyPolicy, Change("writesPerHour", 29), version);
        var refused = await admin.SaveFormAsync(
            SafetyPolicy,
            Change("writesPerHour", 28),
            version,
            HttpStatusCode.PreconditionFailed
        );

        Assert.Equal(29, (int)merged["policy"]!["writesPerHour"]!);
        Assert.Equal("db", (string?)Assert.Single(merged["policy"]!["protected"]!.AsArray())!["name"]);
        Assert.Equal("""["writesPerHour"]""", refused["changedFields"]!.ToJsonString());
        await admin.SaveFormAsync(SafetyPolicy, Change("writesPerHour", 28), refused["currentVersion"]);
        await admin.SaveFormAsync(SafetyPolicy, Change("writesPerHour", 27), 1, HttpStatusCode.PreconditionFailed);

        JsonNode Change(string field, JsonNode value)
        {
            var policy = loaded["policy"]!.DeepClone();
            policy[field] = value;
            return policy;
        }

        static JsonArray Protect(string name) => new(new JsonObject { ["kind"] = "guest", ["name"] = name });
    }

    [Fact]
    public async Task The_two_factor_policy_keeps_a_requirement_that_the_form_has_not_seen()
    {
        const string route = "/api/auth/factor-policy";
        await using var server = await TestServer.StartAsync();
        var admin = await SignInAsync(server);
        var (_, version) = await LoadAsync(admin, route);

        await SaveAsync(["viewer"], operatorPasskeyApproval: false);
        await SaveAsync([], operatorPasskeyApproval: true);

        var (policy, _) = await LoadAsync(admin, route);
        Assert.Single(policy["requiredRoles"]!.AsArray());
        Assert.True((bool)policy["operatorPasskeyApproval"]!);

        async Task SaveAsync(string[] requiredRoles, bool operatorPasskeyApproval)
        {
            var body = new
            {
                requiredRoles,
                operatorPasskeyApproval,
                password = TestServer.Password,
            };
            using var response = await admin.SendAsync(HttpMethod.Put, route, body, ("If-Match", $"\"{version}\""));
            Assert.Equal(HttpStatusCode.NoContent, response.StatusCode);
        }
    }

    [Fact]
    public async Task The_sign_in_rule_is_not_turned_off_by_a_form_that_still_shows_it_off()
    {
        const string route = "/api/auth/sign-in-policy";
        await using var server = await TestServer.StartAsync();
        var admin = await SignInAsync(server);
        await admin.SaveFormAsync(route, new { requireRecentSignIn = false }, 0);
        var (_, version) = await LoadAsync(admin, route);
        await admin.SaveFormAsync(route, new { requireRecentSignIn = true }, version);

        var merged = await admin.SaveFormAsync(route, new { requireRecentSignIn = false }, version);

        Assert.True((bool)merged["requireRecentSignIn"]!);
    }

    private static async Task<(JsonNode Body, long Version)> LoadAsync(JsonClient client, string route)
    {
        using var response = await client.SendAsync(HttpMethod.Get, route);
        var body = JsonNode.Parse(await response.Content.ReadAsStringAsync(TestContext.Current.CancellationToken))!;
        return (body, long.Parse(response.Headers.ETag!.Tag.Trim('"'), CultureInfo.InvariantCulture));
    }

    private static Task<JsonClient> SignInAsync(TestServer server) =>
        new JsonClient(server.Http).SignInAsync("admin", TestServer.Password);
}
