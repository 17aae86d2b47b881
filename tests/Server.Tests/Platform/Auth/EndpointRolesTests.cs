using System.Net;
using System.Text.RegularExpressions;
using Jarvis.Platform.Auth;
using Jarvis.Server.Tests.Gate.Hosting;
using Microsoft.AspNetCore.Authorization;
using Microsoft.AspNetCore.Routing;
using Microsoft.Extensions.DependencyInjection;

namespace Jarvis.Server.Tests.Platform.Auth;

/// <summary>Checks every mapped endpoint, so that new endpoints are covered automatically.</summary>
[WithWorkers(WorkerGroups.All)]
public sealed partial class EndpointRolesTests
{
    [Fact]
    public async Task Every_endpoint_requires_a_role_or_a_sign_in()
    {
        await using var server = await TestServer.StartAsync();
        var roles = Enum.GetValues<AccountRole>().Select(Policies.ForRole).ToList();
        Assert.All(GetProtectedEndpoints(server), e =>
            Assert.True(e.Policy is null or Mcp || roles.Contains(e.Policy), e.ToString())
        );
        Assert.All(GetProtectedEndpoints(server).Where(e => !e.IsReadOnly), e => Assert.NotNull(e.Policy));
    }

    [Fact]
    public async Task No_caller_can_access_endpoints_above_its_role()
    {
        await using var server = await TestServer.StartAsync();
        await server.AddAccountAsync("viewer", AccountRole.Viewer, "some password");
        await server.AddAccountAsync("operator", AccountRole.Operator, "some password");
        await server.AddAccountAsync("kitchen", AccountRole.Device, "some password");
        var admin = await server.SignInAsync();
        var (_, token) = await WallTokenTests.AddAsync(server, admin, new { name = "Kitchen" });
        var wall = (await WallTokenTests.SignInAsync(server, token)).Access;
        var viewer = (await server.SignInAsync("viewer", "some password")).Access;
        var operatorToken = (await server.SignInAsync("operator", "some password")).Access;

        var device = (await server.SignInAsync("kitchen", "some password")).Access;

        var key = await ApiKeyTests.AddAsync(
            server,
            admin.Access,
            new
            {
                name = "robot",
                role = "operator",
                ceiling = "yellow",
            }
        );

        var endpoints = GetProtectedEndpoints(server);
        Assert.Equal(7, endpoints.Count(e => e.AllowsApiKeys));
        Assert.True(endpoints.Count > 15);
        foreach (var endpoint in endpoints)
        {
            await AssertRefusedAsync(server, endpoint, null, HttpStatusCode.Unauthorized);
            if (endpoint.Policy is Mcp)
            {
                // MCP accepts only API keys, not user tokens.
                await AssertRefusedAsync(server, endpoint, admin.Access, HttpStatusCode.Unauthorized);
                continue;
            }

            if (!endpoint.Path.StartsWith("/hubs/voice", StringComparison.Ordinal))
            {
                await AssertRefusedAsync(server, endpoint, device, HttpStatusCode.Forbidden);
            }

            if (!endpoint.AllowsApiKeys)
            {
                await AssertRefusedAsync(server, endpoint, key, HttpStatusCode.Forbidden);
            }

            var requiredRole = endpoint.Policy is null
                ? AccountRole.Viewer
                : Enum.Parse<AccountRole>(endpoint.Policy, ignoreCase: true);
            if (requiredRole > AccountRole.Viewer)
            {
                await AssertRefusedAsync(server, endpoint, viewer, HttpStatusCode.Forbidden);
            }

            if (requiredRole > AccountRole.Operator)
            {
                await AssertRefusedAsync(server, endpoint, operatorToken, HttpStatusCode.Forbidden);
            }

            if (requiredRole > AccountRole.Viewer || !endpoint.IsReadOnly)
            {
                await AssertRefusedAsync(server, endpoint, wall, HttpStatusCode.Forbidden);
            }
        }
    }

    private static async Task AssertRefusedAsync(
        TestServer server,
        ProtectedEndpoint endpoint,
        string? bearer,
        HttpStatusCode expected
    )
    {
        using var response = await server.SendAsync(new HttpMethod(endpoint.Method), endpoint.Path, bearer);
        Assert.True(expected == response.StatusCode, $"{endpoint} answered {response.StatusCode}, not {expected}");
    }

    private static List<ProtectedEndpoint> GetProtectedEndpoints(TestServer server) =>
        [
            .. from endpoint in server
                .Services.GetRequiredService<EndpointDataSource>()
                .Endpoints.OfType<RouteEndpoint>()
            where endpoint.Metadata.GetMetadata<IAllowAnonymous>() is null
            let policy = endpoint
                .Metadata.GetOrderedMetadata<IAuthorizeData>()
                .Select(a => a.Policy)
                .LastOrDefault(p => p is not null)
            from method in endpoint.Metadata.GetMetadata<HttpMethodMetadata>()?.HttpMethods ?? ["GET"]
            let path = "/"
                + Parameter
                    .Replace(endpoint.RoutePattern.RawText!, m =>
                        m.Value.Contains(":guid", StringComparison.Ordinal) ? Guid.Empty.ToString() : "1"
                    )
                    .Trim('/')
            where path is not "/metrics"
            select new ProtectedEndpoint(
                method,
                path,
                policy,
                endpoint.Metadata.GetMetadata<AllowApiKeysMetadata>() is not null
            ),
        ];

    private const string Mcp = "mcp";

    private sealed record ProtectedEndpoint(string Method, string Path, string? Policy, bool AllowsApiKeys)
    {
        public bool IsReadOnly => Method is "GET" or "HEAD" || Path.StartsWith("/hubs/", StringComparison.Ordinal);
    }

    [GeneratedRegex(@"\{[^}]+\}")]
    private static partial Regex Parameter { get; }
}
