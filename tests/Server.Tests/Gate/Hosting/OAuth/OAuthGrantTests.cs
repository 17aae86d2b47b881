using System.Net;
using Jarvis.Gate.Hosting;
using Jarvis.Platform.Auth;
using Jarvis.Safety;
using Jarvis.Server.Mcp;
using Jarvis.Server.Tests.Operations;
using Microsoft.AspNetCore.WebUtilities;
using Microsoft.Extensions.DependencyInjection;
using ModelContextProtocol.Authentication;
using ModelContextProtocol.Client;
using AccessScope = Jarvis.Safety.AccessScope;
using SafetyKernel = Jarvis.Safety.SafetyKernel;

namespace Jarvis.Server.Tests.Gate.Hosting;

[Trait(TestLevel.Name, TestLevel.Full)]
public sealed class OAuthGrantTests
{
    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    [Fact]
    public async Task Official_client_completes_the_flow_and_calls_a_tool()
    {
        await using var rig = await ToolRig.StartAsync();
        var server = rig.Cluster.Server;
        var options = new HttpClientTransportOptions
        {
            Endpoint = new(server.Address, "/mcp"),
            TransportMode = HttpTransportMode.StreamableHttp,
            OAuth = new()
            {
                RedirectUri = new(OAuthTestClient.RedirectUri),
                DynamicClientRegistration = new() { ClientName = "Official client" },
                AuthorizationCallbackHandler = async (context, _) =>
                {
                    Assert.Equal("/oauth/authorize", context.AuthorizationUri.AbsolutePath);
                    var path = "/api/oauth/consent" + context.AuthorizationUri.Query;
                    var reply = await OAuthReply.ReadAsync(
                        server.SendAsync(HttpMethod.Post, path, OAuthTestClient.Viewer, rig.Cluster.Signed.Access)
                    );
                    var query = QueryHelpers.ParseQuery(new Uri(reply["url"]!).Query);
                    return new AuthorizationResult
                    {
                        Code = query["code"],
                        State = query["state"],
                        Iss = query["iss"],
                    };
                },
            },
        };
        await using var transport = new HttpClientTransport(options);
        await using var client = await McpClient.CreateAsync(transport, cancellationToken: Cancellation);

        var result = await client.CallToolAsync("get_vms", cancellationToken: Cancellation);

        Assert.Equal("completed", result.StructuredContent?.GetProperty("outcome").GetString());
        var grant = Assert.Single((await rig.Cluster.RequestAsync("/api/oauth/grants")).EnumerateArray());
        Assert.Matches("^oauth/official-client-[0-9a-f]{8}$", grant.GetProperty("name").GetString());
    }

    [Fact]
    public async Task Gate_applies_the_role_ceiling_and_taint_of_each_grant()
    {
        await using var rig = await ToolRig.StartAsync();
        var admin = rig.Cluster.Signed.Access;
        var client = await OAuthTestClient.RegisterAsync(rig.Cluster.Server);
        var viewer = await client.ConnectAsync(admin);
        var green = await client.ConnectAsync(admin, new { role = "operator", ceiling = "green" });
        var tainted = await client.ConnectAsync(admin, OAuthTestClient.Operator);
        var yellow = await client.ConnectAsync(admin, OAuthTestClient.Operator);
        Task<string> CallAsync(OAuthReply tokens, string tool, int guest) =>
            rig.WithClockAsync(client.CallAsync(tokens, tool, new { guest }));

        Assert.Contains("DENY_ROLE", await CallAsync(viewer, "start_vm", 105), StringComparison.Ordinal);
        Assert.Contains("APPROVAL_REQUIRED", await CallAsync(green, "start_vm", 105), StringComparison.Ordinal);
        await CallAsync(tainted, "get_guest_config", 104);
        Assert.Contains("APPROVAL_REQUIRED", await CallAsync(tainted, "start_vm", 105), StringComparison.Ordinal);
        Assert.Contains(" stopped ", (await rig.GetGuestStatesAsync())[105], StringComparison.Ordinal);

        await CallAsync(yellow, "start_vm", 105);
        Assert.Contains(" running ", (await rig.GetGuestStatesAsync())[105], StringComparison.Ordinal);
        Assert.Contains("APPROVAL_REQUIRED", await CallAsync(yellow, "stop_vm", 104), StringComparison.Ordinal);
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public async Task Revocation_withdraws_approval_requests(bool byUser)
    {
        await using var rig = await ToolRig.StartAsync();
        var server = rig.Cluster.Server;
        var approvals = server.Services.GetRequiredService<SafetyKernel>().Approvals;
        var client = await OAuthTestClient.RegisterAsync(server);
        var tokens = await client.ConnectAsync(rig.Cluster.Signed.Access, OAuthTestClient.Operator);
        await rig.WithClockAsync(client.CallAsync(tokens, "stop_vm", new { guest = 104 }));
        Assert.Single(approvals.List());

        if (byUser)
        {
            var id = Assert.Single(await ListGrantsAsync(server, rig.Cluster.Signed.Access));
            Assert.Equal(HttpStatusCode.NoContent, await RevokeAsync(server, rig.Cluster.Signed.Access, id));
        }
        else
        {
            await client.PostFormAsync("/api/oauth/revoke", ("token", tokens["refresh_token"]));
        }

        Assert.Empty(approvals.List());
        Assert.False(await client.IsAcceptedAsync(tokens));
        Assert.Equal("invalid_grant", (await client.RefreshAsync(tokens))["error"]);
    }

    [Fact]
    public async Task Consent_refuses_permissions_that_are_invalid_or_above_the_user()
    {
        await using var server = await TestServer.StartAsync();
        var admin = (await server.SignInAsync()).Access;
        var viewer = await AddUserAsync(server, "vera", AccountRole.Viewer);
        var client = await OAuthTestClient.RegisterAsync(server);

        Assert.Equal("OAUTH_ABOVE_USER", (await client.ConsentAsync(viewer, OAuthTestClient.Operator))["code"]);
        string[] invalid =
        [
            """{"role":"admin","ceiling":"green"}""",
            """{"role":"device","ceiling":"green"}""",
            """{"role":"operator","ceiling":"red"}""",
            """{"role":"viewer","ceiling":"yellow"}""",
            """{"role":"viewer","ceiling":"green","days":0}""",
            """{"role":"viewer","ceiling":"green","scopes":{"pools":["web"]}}""",
        ];
        foreach (var json in invalid)
        {
            var reply = await client.ConsentAsync(admin, System.Text.Json.JsonElement.Parse(json));
            Assert.True(reply.Status == HttpStatusCode.BadRequest, json);
        }
    }

    [Fact]
    public async Task Grant_narrows_with_its_owner_never_widens_and_ends_with_the_account()
    {
        await using var server = await TestServer.StartAsync();
        var users = server.Services.GetRequiredService<UserService>();
        var validator = server.Services.GetRequiredService<IMcpTokenValidator>();
        var web = new AccessScope { Pools = ["web"] };
        var owner = await AddUserAsync(server, "otto", AccountRole.Operator, web);
        var client = await OAuthTestClient.RegisterAsync(server);
        var outside = new
        {
            role = "viewer",
            ceiling = "green",
            scope = new { pools = new[] { "db" } },
        };
        Assert.Equal("OAUTH_ABOVE_USER", (await client.ConsentAsync(owner, outside))["code"]);
        var tokens = await client.ConnectAsync(owner, OAuthTestClient.Operator);

        await users.SetAccessAsync("otto", AccountRole.Viewer, null, "admin", Cancellation);
        var caller = await validator.ResolveClientAsync(tokens["access_token"]!, Cancellation);
        Assert.Equal((Role.Viewer, web), (caller!.Role, caller.Access));

        await users.RemoveAsync("otto", "admin", takeWallLinks: false, Cancellation);
        await AddUserAsync(server, "otto", AccountRole.Operator);
        Assert.False(await client.IsAcceptedAsync(tokens));
        Assert.Equal("invalid_grant", (await client.RefreshAsync(tokens))["error"]);
    }

    [Fact]
    public async Task Users_manage_only_their_own_grants_up_to_the_limit()
    {
        await using var server = await TestServer.StartAsync();
        var admin = (await server.SignInAsync()).Access;
        var owner = await AddUserAsync(server, "vera", AccountRole.Viewer);
        var other = await AddUserAsync(server, "otto", AccountRole.Operator);
        var client = await OAuthTestClient.RegisterAsync(server);
        await client.ConnectAsync(owner);
        for (var i = 1; i < OAuthGrantStore.MaxGrantsPerUser; i++)
        {
            await client.GetCodeAsync(owner);
        }

        Assert.Equal("OAUTH_GRANT_LIMIT", (await client.ConsentAsync(owner, OAuthTestClient.Viewer))["code"]);
        var id = Assert.Single(await ListGrantsAsync(server, owner));
        Assert.Equal(id, Assert.Single(await ListGrantsAsync(server, admin)));
        Assert.Empty(await ListGrantsAsync(server, other));
        Assert.Equal(HttpStatusCode.NotFound, await RevokeAsync(server, other, id));
        Assert.Equal(HttpStatusCode.NoContent, await RevokeAsync(server, owner, id));
    }

    private static async Task<string> AddUserAsync(
        TestServer server,
        string name,
        AccountRole role,
        AccessScope? scope = null
    )
    {
        await server.AddAccountAsync(name, role, TestServer.Password);
        await server
            .Services.GetRequiredService<UserService>()
            .SetAccessAsync(name, role, scope, "admin", Cancellation);
        return (await server.SignInAsync(name)).Access;
    }

    private static async Task<List<Guid>> ListGrantsAsync(TestServer server, string user)
    {
        var reply = await OAuthReply.ReadAsync(server.SendAsync(HttpMethod.Get, "/api/oauth/grants", bearer: user));
        return [.. reply.Body.EnumerateArray().Select(grant => grant.GetProperty("id").GetGuid())];
    }

    private static async Task<HttpStatusCode> RevokeAsync(TestServer server, string user, Guid id)
    {
        using var response = await server.SendAsync(HttpMethod.Delete, $"/api/oauth/grants/{id}", bearer: user);
        return response.StatusCode;
    }
}
