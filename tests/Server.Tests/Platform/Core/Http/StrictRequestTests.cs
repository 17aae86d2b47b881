using System.Net;
using System.Net.Http.Json;
using System.Text.Json;
using System.Text.Json.Nodes;
using System.Text.Json.Serialization.Metadata;
using Jarvis.Platform.Core;
using Jarvis.Server.Tests.Integrations.Clusters;
using Jarvis.Server.Tests.Operations;
using Microsoft.AspNetCore.Http.Json;
using Microsoft.AspNetCore.Http.Metadata;
using Microsoft.AspNetCore.Routing;
using Microsoft.AspNetCore.Routing.Patterns;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Options;

namespace Jarvis.Server.Tests.Platform.Core;

/// <summary>A write is refused if it has an unknown field.</summary>
[WithWorkers(WorkerGroups.AllButMonitor)]
public sealed class StrictRequestTests
{
    private const string Thresholds = """{"limits":{"guest-memory":{"warning":50}}}""";

    /// <summary>The write routes that do not answer <c>UNKNOWN_FIELD</c>, with the reason.</summary>
    private static readonly Dictionary<string, string> Exceptions = new()
    {
        ["POST /api/oauth/register"] = "RFC 7591 requires ignoring unknown metadata.",
        ["POST /api/oauth/token"] = "RFC 6749 requires ignoring unknown parameters.",
        ["POST /api/oauth/revoke"] = "RFC 6749 requires ignoring unknown parameters.",
        ["POST /mcp/"] = "MCP messages are extensible. The gate checks the arguments of tools.",
        ["POST /api/watchers/pair"] = "The watcher can have a later version.",
        ["POST /api/watchers/check-in"] = "The watcher can have a later version.",
        ["POST /api/tools/execute"] = "The gate refuses and audits the call.",
        ["PUT /api/files/uploads/{id}"] = "The body is a file.",
    };

    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    [Fact]
    public async Task Every_write_route_refuses_an_unknown_field_in_each_of_its_objects()
    {
        await using var server = await TestServer.StartAsync(workers: WorkerGroups.Monitor);
        var admin = (await server.SignInAsync()).Access;
        var options = server.Services.GetRequiredService<IOptions<JsonOptions>>().Value.SerializerOptions;
        var writes = (
            from endpoint in server.Services.GetRequiredService<EndpointDataSource>().Endpoints.OfType<RouteEndpoint>()
            from method in endpoint.Metadata.GetMetadata<IHttpMethodMetadata>()?.HttpMethods ?? []
            where method is not ("GET" or "HEAD")
            select (Name: $"{method} {endpoint.RoutePattern.RawText}", Method: method, Endpoint: endpoint)
        ).ToList();
        List<string> accepted = [];

        foreach (var (name, method, endpoint) in writes.Where(write => !Exceptions.ContainsKey(write.Name)))
        {
            var type = endpoint.Metadata.GetMetadata<IAcceptsMetadata>()?.RequestType;
            var bodies = type is null ? [("""{"typo":1}""", ".typo")] : ListBodies(options.GetTypeInfo(type)).ToList();
            Assert.True(bodies.Count > 0, $"{name} takes a body without known fields.");
            foreach (var (body, field) in bodies)
            {
                // Refills the rate limits.
                server.Time.Advance(TimeSpan.FromSeconds(1));
                using var response = await server.SendAsync(
                    new(method),
                    GetPath(endpoint),
                    JsonElement.Parse(body),
                    admin
                );
                var text = await response.Content.ReadAsStringAsync(Cancellation);
                var detail =
                    response.StatusCode is HttpStatusCode.BadRequest ? $"{JsonNode.Parse(text)!["detail"]}" : "";
                if (!detail.StartsWith($"Unknown field '{field[1..]}'", StringComparison.Ordinal))
                {
                    accepted.Add($"{name} {body}: {response.StatusCode} {text}");
                }
            }
        }

        Assert.True(accepted.Count == 0, string.Join('\n', accepted));
        Assert.Empty(Exceptions.Keys.Except(writes.Select(write => write.Name)));
    }

    [Fact]
    public async Task Whatever_a_route_returns_can_be_sent_back_and_changes_nothing()
    {
        await using var rig = await ClusterRig.StartAsync(1);
        await SendAsync(rig, "PUT", "/api/monitor/settings", Thresholds, HttpStatusCode.OK);
        await SendAsync(
            rig,
            "POST",
            "/api/notifications/channels",
            """{"kind":"webhook","name":"Hook","values":{"url":"http://127.0.0.1:9/"}}""",
            HttpStatusCode.OK
        );
        string[] paths =
        [
            "/api/monitor/settings",
            "/api/monitor/killswitch",
            "/api/messenger/settings",
            "/api/auth/sign-in-policy",
            "/api/home/settings",
            "/api/policy",
        ];

        foreach (var path in paths)
        {
            await SendAsync(rig, "PUT", path, (await rig.RequestAsync(path)).GetRawText(), HttpStatusCode.OK);
        }

        var notifications = await rig.RequestAsync("/api/notifications");
        var channel = notifications.GetProperty("channels")[0];
        var channelPath = $"/api/notifications/channels/{channel.GetProperty("id")}";
        await SendAsync(rig, "PUT", channelPath, channel.GetRawText(), HttpStatusCode.OK);
        await SendAsync(rig, "PUT", "/api/notifications/settings", notifications.GetRawText(), HttpStatusCode.OK);
        var user = (await rig.RequestAsync("/api/users"))[0];
        await SendAsync(rig, "PATCH", "/api/users/admin", user.GetRawText(), HttpStatusCode.OK);

        Assert.Equal(50, await GetThresholdAsync(rig));
        Assert.Equal(notifications.GetRawText(), (await rig.RequestAsync("/api/notifications")).GetRawText());
    }

    [Fact]
    public async Task A_field_added_to_a_response_replaces_only_that_field()
    {
        await using var rig = await ClusterRig.StartAsync(1);
        var page = await SendAsync(rig, "PUT", "/api/monitor/settings", Thresholds, HttpStatusCode.OK);
        var body = JsonNode.Parse(page.GetRawText())!;
        body["targets"] = JsonNode.Parse("""{"lab1 guest/100":{"guest-disk:/data":{"ignored":true}}}""");

        var saved = await SendAsync(rig, "PUT", "/api/monitor/settings", body.ToJsonString(), HttpStatusCode.OK);

        var targets = saved.GetProperty("settings").GetProperty("targets");
        Assert.Equal("lab1 guest/100", Assert.Single(targets.EnumerateObject()).Name);
        Assert.Equal(50, await GetThresholdAsync(rig));
    }

    [Theory]
    [InlineData("""{"limit":{"guest-memory":{"warning":60}}}""", "limit")]
    [InlineData("""{"measures":[]}""", "measures")]
    [InlineData("""{"measures":[],"settings":{"limit":{}}}""", "limit")]
    [InlineData("""{"measures":[],"settings":{},"target":{}}""", "target")]
    public async Task Misspelled_thresholds_keep_the_stored_ones(string body, string field)
    {
        await using var rig = await ClusterRig.StartAsync();
        await SendAsync(rig, "PUT", "/api/monitor/settings", Thresholds, HttpStatusCode.OK);

        var problem = await SendAsync(rig, "PUT", "/api/monitor/settings", body, HttpStatusCode.BadRequest);

        Assert.Equal("UNKNOWN_FIELD", problem.GetProperty("code").GetString());
        Assert.Contains($"'{field}'", problem.GetProperty("detail").GetString(), StringComparison.Ordinal);
        Assert.Equal(50, await GetThresholdAsync(rig));
    }

    [Fact]
    public async Task Empty_body_neither_ends_a_silence_nor_starts_an_endless_window()
    {
        await using var rig = await ClusterRig.StartAsync(1);

        var silence = await SendAsync(rig, "POST", "/api/problems/1/silence", "{}", HttpStatusCode.BadRequest);
        await SendAsync(rig, "POST", "/api/monitor/windows", "{}", HttpStatusCode.BadRequest);

        Assert.Equal("The body must contain 'minutes'.", silence.GetProperty("detail").GetString());
        Assert.Empty((await rig.RequestAsync("/api/monitor/windows")).EnumerateArray());
        await SendAsync(rig, "POST", "/api/monitor/windows", """{"target":"cluster"}""", HttpStatusCode.Created);
    }

    [Theory]
    [InlineData("""{"tool":"stop_vm","args":{"guest":104},"dryrun":true}""", "dryrun")]
    [InlineData("""{"tool":"stop_vm","args":{"guest":104,"forse":true}}""", "forse")]
    [InlineData("""{"tool":"bulk_guests","args":{"action":"start","selector":{"node":"pve1","tga":"x"}}}""", "tga")]
    public async Task Tool_call_names_its_unknown_field(string body, string field)
    {
        await using var rig = await ToolRig.StartAsync();

        var (status, answer) = await rig.SendAsync(body);

        Assert.Equal(HttpStatusCode.BadRequest, status);
        Assert.Contains(field, answer.GetProperty("detail").GetString(), StringComparison.Ordinal);
    }

    [Fact]
    public async Task Watcher_of_a_later_version_can_send_more_fields()
    {
        await using var rig = await ClusterRig.StartAsync();

        await SendAsync(rig, "POST", "/api/watchers/pair", """{"code":"wrong","new":1}""", HttpStatusCode.Forbidden);
    }

    /// <summary>Returns a body for each object of the type, with the path of its unknown field.</summary>
    private static IEnumerable<(string Body, string Field)> ListBodies(JsonTypeInfo type) =>
        type.Kind switch
        {
            JsonTypeInfoKind.Object => BodyFields
                .ListFields(type)
                .SelectMany(field => Nest(type, field.Name))
                .Prepend(("""{"typo":1}""", ".typo")),
            JsonTypeInfoKind.Dictionary => Nest(type, "key"),
            JsonTypeInfoKind.Enumerable => ListBodies(BodyFields.FindMember(type, "")!)
                .Select(item => ($"[{item.Body}]", $"[0]{item.Field}")),
            _ => [],
        };

    private static IEnumerable<(string Body, string Field)> Nest(JsonTypeInfo parent, string name) =>
        ListBodies(BodyFields.FindMember(parent, name)!)
            .Select(item => ($"{{\"{name}\":{item.Body}}}", $".{name}{item.Field}"));

    private static string GetPath(RouteEndpoint endpoint) =>
        string.Concat(
            endpoint.RoutePattern.PathSegments.Select(segment =>
                segment.Parts[0] switch
                {
                    RoutePatternLiteralPart literal => $"/{literal.Content}",
                    RoutePatternParameterPart { ParameterPolicies: [{ Content: "guid" }] } => $"/{Guid.Empty}",
                    _ => "/1",
                }
            )
        );

    private static async Task<double> GetThresholdAsync(ClusterRig rig) =>
        (double)
            JsonNode.Parse((await rig.RequestAsync("/api/monitor/settings")).GetRawText())!["settings"]!["limits"]![
                "guest-memory"
            ]!["warning"]!;

    private static async Task<JsonElement> SendAsync(
        ClusterRig rig,
        string method,
        string path,
        string body,
        HttpStatusCode expected
    )
    {
        using var response = await rig.RequestAsync(new(method), path, JsonElement.Parse(body));
        var answer = await response.Content.ReadFromJsonAsync<JsonElement>(Cancellation);
        Assert.True(response.StatusCode == expected, $"{method} {path}: {response.StatusCode} {answer}");
        return answer;
    }
}
