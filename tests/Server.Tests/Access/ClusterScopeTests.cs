using System.Net;
using Jarvis.Platform.Core;
using Jarvis.Safety;
using Jarvis.Server.Tests.Operations;
using Microsoft.AspNetCore.Authorization;
using Microsoft.AspNetCore.Routing;
using Microsoft.Extensions.DependencyInjection;

namespace Jarvis.Server.Tests.Access;

/// <summary>
/// A user scoped to <c>lab2</c> never receives the name of a guest of <c>lab1</c>. Both clusters have the same node
/// names and VMIDs.
/// </summary>
[Trait(TestLevel.Name, TestLevel.Full)]
public sealed class ClusterScopeTests
{
    private const string HiddenPrefix = "hidden-1";
    private static readonly AccessScope Scope = new() { Clusters = ["lab2"] };

    [Fact]
    public async Task No_route_returns_a_guest_of_another_cluster()
    {
        await using var fixture = new ScopeFixture { Seeds = [1, 2] };
        var user = await StartAsync(fixture);
        var rig = fixture.Rig;
        var requests = new ScopeRequests(fixture);
        string[] queries = ["", $"?cluster={ScopeFixture.Cluster}&time={requests.Now}"];
        var endpoints = fixture.Server.Services.GetRequiredService<EndpointDataSource>().Endpoints;
        var routes =
            from endpoint in endpoints.OfType<RouteEndpoint>()
            where endpoint.Metadata.GetMetadata<IAllowAnonymous>() is null && endpoint.AllowsScope(Scope)
            from name in RouteNames.Get(endpoint)
            where name is not "POST /mcp"
            from path in requests.ExpandPath("/" + endpoint.RoutePattern.RawText!.Trim('/'))
            from query in queries
            select (Name: name, Url: path + query);
        HashSet<string> routesWithHiddenNames = [];
        foreach (var (name, url) in routes)
        {
            var method = new HttpMethod(name.Split(' ')[0].Replace("ANY", "GET", StringComparison.Ordinal));

            // The administrator goes first, so that a cache shared with the scoped user would be filled.
            if (method == HttpMethod.Get && HasHiddenName(await SendAsync(rig, method, url, null)))
            {
                routesWithHiddenNames.Add(name);
            }

            var text = await SendAsync(rig, method, url, user);
            Assert.False(HasHiddenName(text), $"{method} {url}: {text}");
        }

        Assert.Superset(
            new HashSet<string>(["GET /api/clusters/{}", "GET /api/events", "GET /api/incidents/{}"]),
            routesWithHiddenNames
        );
        var ownCluster = await SendAsync(rig, HttpMethod.Get, "/api/clusters/lab2", user);
        Assert.Contains("\"cache\"", ownCluster, StringComparison.Ordinal);
    }

    [Fact]
    public async Task No_tool_returns_a_guest_of_another_cluster()
    {
        await using var fixture = new ScopeFixture { Seeds = [1, 2] };
        var user = await StartAsync(fixture);
        var rig = fixture.Rig;
        var requests = new ScopeRequests(fixture);
        var unrestricted = await rig.ReadAsync("get_containers", new { cluster = ScopeFixture.Cluster });
        Assert.Contains(HiddenPrefix, unrestricted.ToString(), StringComparison.Ordinal);

        var tools = fixture.Server.Services.GetRequiredService<ToolCatalogue>().Tools;
        foreach (var tool in tools.Where(t => t.Scope.Allows(Scope)))
        {
            // Web tools are only planned, because tests must not reach the internet.
            var runs = tool.Tier is Tier.Green && tool.Name is not ("web_search" or "open_url");
            foreach (var args in requests.CreateCalls(tool))
            {
                await AssertCallHidesAsync(rig, tool.Name, args, user, dryRun: !runs);
                if (tool.Schema.GetProperty("properties").TryGetProperty("cluster", out _))
                {
                    args["cluster"] = ScopeFixture.Cluster;
                    await AssertCallHidesAsync(rig, tool.Name, args, user, dryRun: !runs);
                }
            }
        }

        var ownContainers = await rig.ReadAsync("get_containers", bearer: user);
        Assert.Contains("cache", ownContainers.ToString(), StringComparison.Ordinal);
    }

    /// <summary>Starts the fixture and returns the access token of the scoped user.</summary>
    private static async Task<string> StartAsync(ScopeFixture fixture)
    {
        await fixture.InitializeAsync();
        await fixture.AddUserAsync("kim", new { clusters = Scope.Clusters });
        return (await fixture.SignInAsync("kim")).Access;
    }

    private static bool HasHiddenName(string text) => text.Contains(HiddenPrefix, StringComparison.Ordinal);

    private static async Task AssertCallHidesAsync(ToolRig rig, string tool, object args, string bearer, bool dryRun)
    {
        var (status, answer) = await rig.CallAsync(tool, args, bearer: bearer, dryRun: dryRun);
        Assert.True(status is not (HttpStatusCode.Unauthorized or HttpStatusCode.TooManyRequests), $"{tool}: {status}");
        Assert.False(HasHiddenName(answer.ToString()), $"{tool} {args}: {answer}");
    }

    /// <summary>Sends a request as the administrator if <paramref name="bearer"/> is null.</summary>
    private static async Task<string> SendAsync(ToolRig rig, HttpMethod method, string url, string? bearer)
    {
        var body = method == HttpMethod.Get ? null : new { decision = "approve" };
        try
        {
            using var response = await rig.WithClockAsync(rig.Cluster.RequestAsync(method, url, body, bearer));
            Assert.True(response.StatusCode is not HttpStatusCode.Unauthorized, $"{method} {url}");
            return await response.Content.ReadAsStringAsync(TestContext.Current.CancellationToken);
        }
        catch (TimeoutException e)
        {
            var log = string.Join('\n', rig.Cluster.Server.Log.All.TakeLast(30));
            throw new TimeoutException($"{method} {url} did not end. The last log lines:\n{log}", e);
        }
    }
}
