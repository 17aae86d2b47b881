using System.Net;
using System.Reflection;
using System.Text.Json;
using System.Text.RegularExpressions;
using Jarvis.Integrations.Clusters;
using Jarvis.Platform.Core;
using Jarvis.Platform.Events;
using Jarvis.Safety;
using Jarvis.Server.Tests.Gate.Hosting;
using Jarvis.Server.Tests.Integrations.Hosts;
using Jarvis.Server.Tests.Operations;
using Jarvis.Server.Tests.Platform.Auth;
using Microsoft.AspNetCore.Authorization;
using Microsoft.AspNetCore.Routing;
using Microsoft.AspNetCore.SignalR;
using Microsoft.Extensions.DependencyInjection;

namespace Jarvis.Server.Tests.Access;

/// <summary>
/// A user scoped to one pool never receives the name of a guest outside it. The requests are generated from the route
/// table, the hubs and the tool catalogue.
/// </summary>
public sealed partial class ScopedAccessTests(ScopeFixture fixture) : IClassFixture<ScopeFixture>
{
    private const int InsideVm = ScopeRequests.InsideVm;
    private static readonly AccessScope Pool = new() { Pools = ["prod"] };
    private static readonly AccessScope WholeCluster = new() { Clusters = [ScopeFixture.Cluster] };

    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    private ToolRig Rig => fixture.Rig;

    private ScopeRequests Requests => new(fixture);

    private List<RouteEndpoint> Endpoints =>
        [.. fixture.Server.Services.GetRequiredService<EndpointDataSource>().Endpoints.OfType<RouteEndpoint>()];

    [Fact]
    public async Task No_route_returns_a_guest_outside_the_scope()
    {
        var routes = (
            from endpoint in Endpoints
            where endpoint.Metadata.GetMetadata<IAllowAnonymous>() is null
            from name in RouteNames.Get(endpoint)
            select (Name: name, Endpoint: endpoint)
        ).ToList();
        var coverage = ScopeCoverage.Require(
            "route",
            routes.Select(r =>
                (r.Name, ScopeCoverage.Describe(r.Endpoint.AllowsScope(Pool), r.Endpoint.AllowsScope(WholeCluster)))
            )
        );
        var user = (await fixture.SignInAsync()).Access;
        HashSet<string> routesWithHiddenNames = [];
        foreach (var (name, endpoint) in routes.Where(r => r.Name is not "POST /mcp"))
        {
            var method = new HttpMethod(name.Split(' ')[0].Replace("ANY", "GET", StringComparison.Ordinal));
            var paths = Requests.ExpandPath("/" + endpoint.RoutePattern.RawText!.Trim('/'));
            if (coverage[name] is not ScopeCoverage.Any)
            {
                var (status, _) = await SendAsync(method, paths.First(), user, body: null);
                Assert.Equal((name, HttpStatusCode.Forbidden), (name, status));
                continue;
            }

            foreach (var path in paths)
            {
                // The administrator goes first, so that a cache shared with the scoped user would be filled.
                if (method == HttpMethod.Get && HiddenName.IsMatch((await SendAsync(method, path, null, null)).Text))
                {
                    routesWithHiddenNames.Add(name);
                }

                var body = method == HttpMethod.Get ? null : new { decision = "approve" };
                var (status, text) = await SendAsync(method, path, user, body);
                Assert.True(status is not HttpStatusCode.Unauthorized, $"{method} {path}: {text}");
                Assert.DoesNotContain("OUT_OF_SCOPE", text, StringComparison.Ordinal);
                AssertNothingHidden($"{method} {path}", text);
            }
        }

        Assert.Superset(
            new HashSet<string>([
                "GET /api/clusters/{}",
                "GET /api/events",
                "GET /api/alerts",
                "GET /api/incidents/{}",
                "GET /api/apps",
            ]),
            routesWithHiddenNames
        );
    }

    [Fact]
    public async Task No_tool_returns_or_accepts_a_guest_outside_the_scope()
    {
        var tools = fixture.Server.Services.GetRequiredService<ToolCatalogue>().Tools;
        var coverage = ScopeCoverage.Require(
            "tool",
            tools.Select(t => (t.Name, ScopeCoverage.Describe(t.Scope.Allows(Pool), t.Scope.Allows(WholeCluster))))
        );
        var user = (await fixture.SignInAsync()).Access;
        foreach (var tool in tools)
        {
            if (coverage[tool.Name] is not ScopeCoverage.Any)
            {
                var (_, refusal) = await Rig.CallAsync(tool.Name, new { }, bearer: user);
                Assert.Contains("not available with this scope", refusal.ToString(), StringComparison.Ordinal);
                continue;
            }

            // Web tools are only planned, because tests must not reach the internet.
            var runs = tool.Tier is Tier.Green && tool.Name is not ("web_search" or "open_url");
            foreach (var args in Requests.CreateCalls(tool))
            {
                var (_, answer) = await Rig.CallAsync(tool.Name, args, bearer: user, dryRun: !runs);
                AssertNothingHidden($"{tool.Name} {args}", answer.ToString());
                if (args["guest"] is { } guest && guest.GetValue<int>() is not InsideVm)
                {
                    Assert.Contains($"There is no guest {guest}", answer.ToString(), StringComparison.Ordinal);
                }

                if (runs)
                {
                    var call = $$"""{"name":"{{tool.Name}}","arguments":{{args.ToJsonString()}}}""";
                    AssertNothingHidden($"MCP {call}", await SendMcpAsync("tools/call", call));
                }
            }
        }
    }

    [Fact]
    public async Task No_hub_method_returns_a_guest_outside_the_scope()
    {
        var hubs = (
            from endpoint in Endpoints
            let type = endpoint.Metadata.GetMetadata<HubMetadata>()?.HubType
            where type is not null && !endpoint.RoutePattern.RawText!.EndsWith("/negotiate", StringComparison.Ordinal)
            from method in type.GetMethods(BindingFlags.Public | BindingFlags.Instance | BindingFlags.DeclaredOnly)
            where !method.IsSpecialName && method.GetBaseDefinition().DeclaringType == type
            select (Path: endpoint.RoutePattern.RawText!, Type: type, Method: method)
        ).ToList();
        ScopeCoverage.Require(
            "hub",
            hubs.Select(h =>
                (
                    $"{h.Type.Name}.{h.Method.Name}",
                    ScopeCoverage.Describe(h.Method.IsDefined(typeof(AllowScopedAttribute)), allowsCluster: false)
                )
            )
        );
        var user = await fixture.SignInAsync();
        foreach (var (path, type, method) in hubs)
        {
            await using var hub = await HubRecorder.ConnectAsync(fixture.Server, user, path, type);
            await Rig.WithClockAsync(hub.InvokeAsync(method, [.. method.GetParameters().Select(CreateHubArgument)]));
            if (type == typeof(ClusterHub))
            {
                await hub.WaitForAsync("\"web\"");
            }

            AssertNothingHidden($"{type.Name}.{method.Name}", hub.Text);
        }
    }

    [Fact]
    public async Task Live_updates_contain_only_guests_in_the_scope()
    {
        var user = await fixture.SignInAsync();
        await using var cluster = await HubRecorder.ConnectAsync(
            fixture.Server,
            user,
            "/hubs/cluster",
            typeof(ClusterHub)
        );
        await using var events = await HubRecorder.ConnectAsync(
            fixture.Server,
            user,
            "/hubs/events",
            typeof(EventsHub)
        );
        await cluster.WaitForAsync("Snapshot");
        await events.InvokeAsync(typeof(EventsHub).GetMethod(nameof(EventsHub.Since))!, [0]);

        await Rig.PutToProxmoxAsync("/nodes/pve3/qemu/104/config", ("tags", "changed"));
        await Rig.PutToProxmoxAsync("/nodes/pve2/qemu/102/config", ("tags", "updated-live"));
        await Rig.Cluster.WaitForViewAsync(Rig.Cluster.Clusters.All[0], view =>
            view.Guests.Any(g => g.Tags.Contains("updated-live"))
        );
        await AppendEventAsync("guest/104", "hidden-104 stopped");
        await AppendEventAsync("guest/102", "db stopped live");

        await cluster.WaitForAsync("updated-live");
        await events.WaitForAsync("db stopped live");
        AssertNothingHidden("the cluster hub", cluster.Text);
        AssertNothingHidden("the events hub", events.Text);
    }

    [Fact]
    public async Task Chat_its_prompt_and_MCP_resources_show_only_guests_in_the_scope()
    {
        var user = (await fixture.SignInAsync()).Access;
        foreach (
            var message in (string[])
                [
                    "list the containers",
                    "how is hiden-104",
                    "what is wrong",
                    "is 104 running",
                    "is gitea running?",
                    "why is nginx down?",
                    "which apps have updates?",
                ]
        )
        {
            AssertNothingHidden(message, await ChatAsync(new { message }, user));
        }

        Assert.Contains("web", await ChatAsync(new { message = "list the vms" }, user), StringComparison.Ordinal);
        var problems = await ChatAsync(new { message = "what is wrong with web", provider = "built-in" }, user);
        Assert.True(problems.Contains("web has a problem", StringComparison.Ordinal), problems);
        await ChatAsync(new { message = "Write a poem", provider = "Mock" }, user);
        Assert.Contains(fixture.Model.Requests, r => r.PromptText.Contains("100 web", StringComparison.Ordinal));
        Assert.All(fixture.Model.Requests, r => AssertNothingHidden("the prompt", r.PromptText));

        foreach (var uri in (string[])[$"jarvis://cluster/{ScopeFixture.Cluster}", "jarvis://events", "jarvis://lab"])
        {
            var resource = await SendMcpAsync("resources/read", $$"""{"uri":"{{uri}}"}""");
            Assert.Contains("web", resource, StringComparison.Ordinal);
            AssertNothingHidden(uri, resource);
        }

        Assert.DoesNotContain(
            "\"name\":\"execute_command\"",
            await SendMcpAsync("tools/list"),
            StringComparison.Ordinal
        );
    }

    [Fact]
    public async Task A_scope_is_compared_with_the_guests_that_the_caller_can_see()
    {
        const string path = "/api/scopes/preview";
        var user = (await fixture.SignInAsync()).Access;
        var (_, own) = await SendAsync(HttpMethod.Post, path, user, new { clusters = WholeCluster.Clusters });
        var (_, pool) = await SendAsync(HttpMethod.Post, path, null, new { pools = Pool.Pools });
        var (_, all) = await SendAsync(HttpMethod.Post, path, null, new { clusters = WholeCluster.Clusters });

        Assert.Equal(CountGuests(pool), CountGuests(own));
        Assert.InRange(CountGuests(own), 1, CountGuests(all) - 1);
        Assert.Equal("""["prod"]""", JsonElement.Parse(own).GetProperty("names").GetProperty("pools").GetRawText());
        Assert.Empty(JsonElement.Parse(pool).GetProperty("warnings").EnumerateArray());

        static int CountGuests(string json) => JsonElement.Parse(json).GetProperty("guests").GetInt32();
    }

    [Theory]
    [InlineData("/api/users", """{"name":"typo","role":"viewer","password":"a long throwaway phrase",""")]
    [InlineData("/api/keys", """{"name":"typo","role":"viewer","ceiling":"green",""")]
    public async Task A_scope_that_matches_nothing_is_saved_with_a_warning(string path, string fields)
    {
        var body = JsonElement.Parse(fields + """ "scope":{"nodes":["PVE1"]}}""");

        var (status, text) = await SendAsync(HttpMethod.Post, path, null, body);

        Assert.Equal(HttpStatusCode.Created, status);
        Assert.Equal(
            ["There is no node 'PVE1'. Names are case-sensitive: did you mean 'pve1'?", "The scope matches no guest."],
            JsonElement.Parse(text).GetProperty("warnings").EnumerateArray().Select(warning => warning.GetString())
        );
    }

    [Fact]
    public async Task The_chat_leaves_out_the_events_whose_text_is_hidden()
    {
        var user = (await fixture.SignInAsync()).Access;
        await AppendEventAsync("guest/100", "web was checked.");
        await AppendEventAsync("guest/100", "A fix is on hold.", "incident.blocked", "held");

        var answer = await ChatAsync(new { message = "show the events of web", provider = "built-in" }, user);

        Assert.Contains("web was checked", answer, StringComparison.Ordinal);
        Assert.DoesNotContain("The incident was updated", answer, StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_scoped_user_can_operate_their_guests_but_not_their_tags_or_other_backups()
    {
        var user = (await fixture.SignInAsync()).Access;
        await Rig.RunAsync("create_snapshot", new { guest = "web", name = "mine" }, bearer: user);

        var (_, retagged) = await Rig.CallAsync(
            "update_guest",
            new { guest = InsideVm, tags = (string[])["other"] },
            confirmed: true,
            user
        );
        Assert.Contains("Tags cannot be changed", retagged.ToString(), StringComparison.Ordinal);

        var content = $"/api/clusters/{ScopeFixture.Cluster}/storages/nfs/content";
        Assert.Contains(
            "lxc-101",
            (await SendAsync(HttpMethod.Get, content, null, null)).Text,
            StringComparison.Ordinal
        );
        var (status, text) = await SendAsync(HttpMethod.Get, content, user, null);
        Assert.Equal(HttpStatusCode.OK, status);
        Assert.DoesNotContain("lxc-101", text, StringComparison.Ordinal);

        var log = $"/api/clusters/{ScopeFixture.Cluster}/tasks/{Uri.EscapeDataString(fixture.HiddenTask)}/log";
        Assert.Equal(HttpStatusCode.NotFound, (await SendAsync(HttpMethod.Get, log, user, null)).Status);
    }

    [Fact]
    public async Task A_graphical_console_outside_the_scope_is_refused_like_a_missing_guest()
    {
        var user = await fixture.SignInAsync();

        using var hidden = await Rig.WithClockAsync(TestVncClient.ConnectAsync(Rig.Cluster, "lab1/104", user));
        using var missing = await Rig.WithClockAsync(TestVncClient.ConnectAsync(Rig.Cluster, "lab1/999", user));
        using var inside = await Rig.WithClockAsync(TestVncClient.OpenAsync(Rig.Cluster, "lab1/100", user));

        Assert.Equal("TARGET_UNKNOWN", hidden.RefusalCode);
        Assert.Equal(
            missing.Status.GetRawText().Replace("999", "104", StringComparison.Ordinal),
            hidden.Status.GetRawText()
        );
        Assert.Equal("""{"type":"ready","title":"web (100)"}""", inside.Status.GetRawText());
    }

    [Fact]
    public async Task Only_resolved_incidents_in_the_scope_are_saved_as_memories()
    {
        // Incidents are saved only for recent chat users.
        await fixture.AddUserAsync("mia");
        var user = (await fixture.SignInAsync("mia")).Access;
        await ChatAsync(new { message = "list the vms" }, user);

        // Events are processed in order, so the hidden incident is finished once the other one is saved.
        foreach (var (target, name) in ((string, string)[])[("guest/104", "hidden-104"), ("guest/102", "db")])
        {
            await AppendEventAsync(target, $"{name} ran out of memory.", "incident.opened", target);
            await AppendEventAsync(target, $"{name} recovered.", "incident.resolved", target);
        }

        var memories = "";
        await Polling.UntilAsync("the memory", async () =>
        {
            memories = (await SendAsync(HttpMethod.Get, "/api/memory?tier=episodic", user, null)).Text;
            return memories.Contains("db ran out of memory. db recovered.", StringComparison.Ordinal);
        });
        AssertNothingHidden("the memory", memories);
    }

    [Fact]
    public async Task A_scope_change_closes_connections_and_cannot_create_a_scoped_administrator()
    {
        const string path = "/api/users/sam";
        await fixture.AddUserAsync("sam");
        foreach (var body in (string[])["""{"role":"admin"}""", """{"scope":{}}""", """{"scope":{"pool":["a"]}}"""])
        {
            var (status, _) = await SendAsync(HttpMethod.Patch, path, null, JsonElement.Parse(body));
            Assert.Equal((body, HttpStatusCode.BadRequest), (body, status));
        }

        var (_, demoted) = await SendAsync(HttpMethod.Patch, path, null, new { role = "viewer" });
        Assert.Contains("prod", demoted, StringComparison.Ordinal);

        var user = await fixture.SignInAsync("sam");
        await using var hub = await HubSocket.OpenAsync(fixture.Server, user.HubCookie);
        await SendAsync(HttpMethod.Patch, path, null, JsonElement.Parse("""{"scope":null}"""));
        await hub.ClosesImmediatelyAsync();
        Assert.Equal(
            HttpStatusCode.Unauthorized,
            (await SendAsync(HttpMethod.Get, "/api/clusters/lab1", user.Access, null)).Status
        );
        var unrestricted = (await fixture.SignInAsync("sam")).Access;
        Assert.Matches(HiddenName, (await SendAsync(HttpMethod.Get, "/api/clusters/lab1", unrestricted, null)).Text);
    }

    private static void AssertNothingHidden(string source, string text) =>
        Assert.False(HiddenName.IsMatch(text), $"{source} returned {HiddenName.Match(text).Value}: {text}");

    private static object? CreateHubArgument(ParameterInfo parameter) =>
        parameter.Name switch
        {
            "cluster" => ScopeFixture.Cluster,
            "scope" => "node/pve1",
            "target" => "guest/101",
            "columns" or "rows" => 80,
            "request" => new { message = "list the containers" },
            _ when parameter.ParameterType.IsValueType => Activator.CreateInstance(parameter.ParameterType),
            _ => "",
        };

    /// <summary>Sends a request as the administrator if <paramref name="bearer"/> is null.</summary>
    private async Task<(HttpStatusCode Status, string Text)> SendAsync(
        HttpMethod method,
        string path,
        string? bearer,
        object? body
    )
    {
        using var response = await Rig.WithClockAsync(Rig.Cluster.RequestAsync(method, path, body, bearer));
        return (response.StatusCode, await response.Content.ReadAsStringAsync(Cancellation));
    }

    private async Task<string> ChatAsync(object request, string bearer)
    {
        var (status, text) = await SendAsync(HttpMethod.Post, "/api/chat", bearer, request);
        Assert.Equal(HttpStatusCode.OK, status);
        return text;
    }

    private async Task<string> SendMcpAsync(string method, string parameters = "{}")
    {
        var text = await Rig.WithClockAsync(ApiKeyTests.SendMcpAsync(Rig, fixture.Key, method, parameters));
        Assert.Contains("jsonrpc", text, StringComparison.Ordinal);
        return text;
    }

    private async Task AppendEventAsync(
        string target,
        string summary,
        string type = "guest.stopped",
        string? correlation = null
    ) =>
        await fixture
            .Server.Services.GetRequiredService<EventLog>()
            .AppendAsync(
                new()
                {
                    Type = type,
                    Severity = Severity.Info,
                    Source = Source.Monitor,
                    Cluster = ScopeFixture.Cluster,
                    Target = target,
                    Correlation = correlation,
                    Summary = summary,
                },
                Cancellation
            );

    [GeneratedRegex(@"hidden-\d+|debian-template")]
    private static partial Regex HiddenName { get; }
}
