using System.Net;
using System.Text.Json.Nodes;
using Jarvis.Server.Tests.Compatibility;

namespace Jarvis.Server.Tests.Platform.Core;

public sealed class VersionHeadersTests
{
    private const string Route = "/api/monitor/settings";

    [Fact]
    public async Task A_stale_save_is_merged_or_refused_and_one_without_a_version_overwrites()
    {
        await using var server = await TestServer.StartAsync();
        var admin = await SignInAsync(server);
        using var loaded = await admin.SendAsync(HttpMethod.Get, Route);
        var version = ("If-Match", loaded.Headers.ETag!.Tag);

        using var first = await SaveAsync(admin, "guest-memory", 50, version);
        using var merged = await SaveAsync(admin, "node-memory", 50, ("If-Match", $"W/{version.Tag}"));
        using var refused = await SaveAsync(admin, "guest-memory", 60, version);

        var problem = await ProblemResponse.AssertAsync(HttpStatusCode.PreconditionFailed, "EDIT_CONFLICT", refused);
        Assert.Equal("""["limits.guest-memory.warning"]""", problem.GetProperty("changedFields").GetRawText());
        Assert.Equal(merged.Headers.ETag!.Tag, $"\"{problem.GetProperty("currentVersion")}\"");
        Assert.Equal(["guest-memory", "node-memory"], await ReadMeasuresAsync(merged));

        using var unversioned = await SaveAsync(admin, "node-memory", 60);
        Assert.Equal(["node-memory"], await ReadMeasuresAsync(unversioned));
        using var foreign = await SaveAsync(admin, "node-memory", 70, ("If-Match", "\"other\""));
        Assert.Equal(HttpStatusCode.PreconditionFailed, foreign.StatusCode);
    }

    [Fact]
    public async Task A_repeated_request_gets_the_version_of_the_first()
    {
        await using var server = await TestServer.StartAsync();
        var admin = await SignInAsync(server);
        (string, string)[] headers = [("If-Match", "\"0\""), ("Idempotency-Key", "once")];

        using var first = await SaveAsync(admin, "guest-memory", 50, headers);
        using var repeated = await SaveAsync(admin, "guest-memory", 50, headers);

        Assert.NotNull(first.Headers.ETag);
        Assert.Equal(first.Headers.ETag, repeated.Headers.ETag);
    }

    [Fact]
    public async Task The_API_description_has_both_headers()
    {
        await using var server = await TestServer.StartAsync();

        var route = (await new JsonClient(server.Http).GetAsync("/openapi/v1.json"))["paths"]![Route]!;

        Assert.NotNull(route["get"]!["responses"]!["200"]!["headers"]!["ETag"]);
        Assert.Equal("If-Match", $"{Assert.Single(route["put"]!["parameters"]!.AsArray())!["name"]}");
        Assert.NotNull(route["put"]!["responses"]!["412"]);
    }

    private static Task<JsonClient> SignInAsync(TestServer server) =>
        new JsonClient(server.Http).SignInAsync("admin", TestServer.Password);

    private static Task<HttpResponseMessage> SaveAsync(
        JsonClient client,
        string measure,
        int warning,
        params (string Name, string Value)[] headers
    ) =>
        client.SendAsync(
            HttpMethod.Put,
            Route,
            new { limits = new Dictionary<string, object> { [measure] = new { warning } } },
            headers
        );

    private static async Task<IEnumerable<string>> ReadMeasuresAsync(HttpResponseMessage response)
    {
        var page = JsonNode.Parse(await response.Content.ReadAsStringAsync(TestContext.Current.CancellationToken))!;
        return page["settings"]!["limits"]!.AsObject().Select(limit => limit.Key);
    }
}
