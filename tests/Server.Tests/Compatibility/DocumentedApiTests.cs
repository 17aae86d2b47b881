using System.Diagnostics.Metrics;
using System.Text.Json.Nodes;
using System.Text.RegularExpressions;
using Jarvis.Platform.Search;
using Jarvis.Safety;
using Microsoft.AspNetCore.Routing;
using Microsoft.AspNetCore.Routing.Patterns;
using Microsoft.Extensions.DependencyInjection;

namespace Jarvis.Server.Tests.Compatibility;

/// <summary>A program that follows the user docs keeps working: what they name exists, and their requests succeed.</summary>
[WithWorkers(WorkerGroups.All)]
public sealed partial class DocumentedApiTests
{
    private static readonly string[] UnitSuffixes = ["", "_total", "_seconds", "_bytes_total"];

    private static readonly List<ManualPage> Pages =
    [
        .. ManualReader.ReadAll().Where(page => page.Id.Split("--")[0] is "guide" or "reference"),
    ];

    [Fact]
    public async Task Every_route_exists_with_its_method()
    {
        await using var server = await TestServer.StartAsync();
        var endpoints = server.Services.GetRequiredService<EndpointDataSource>().Endpoints.OfType<RouteEndpoint>();
        // The fallback for unknown paths would match every route.
        var routes = endpoints.Where(endpoint => endpoint.Order != int.MaxValue).ToList();

        AssertAllExist(Pages, Route, 100, match =>
            routes.Exists(route =>
                route.Metadata.GetMetadata<IHttpMethodMetadata>()?.HttpMethods.Contains(match.Groups["method"].Value)
                    is not false
                && Matches(route.RoutePattern, match.Groups["path"].Value)
            )
        );
    }

    [Fact]
    public void Every_name_of_a_tool_is_in_the_catalog()
    {
        var tools = ProductCatalogue.Instance.Tools.ToList();
        var verbs = tools.Select(tool => tool.Name.Split('_')[0]).ToHashSet();
        // An argument can start like the name of a tool. The chat and MCP also have tools and prompts of their own.
        var declared =
            string.Concat(tools.Select(tool => $"\"{tool.Name}\"{tool.Schema}{tool.ResultSchema}"))
            + $"\"{ReverseCall.RunArgument}\""
            + ProductSources.Read("Server/Mcp", "Assistant/Chat", "Integrations/LanguageModels");
        var pages = Pages.Where(page => page.Id is not "reference--metrics");

        AssertAllExist(pages, SnakeCaseName, 200, match =>
            !verbs.Contains(match.Groups["verb"].Value)
            || declared.Contains($"\"{match.Groups["name"]}\"", StringComparison.Ordinal)
        );
    }

    [Fact]
    public async Task Every_metric_is_declared()
    {
        await using var server = await StartDemoAsync();
        var admin = await SignInAsync(server);
        var scrape = await JsonClient.ReadTextAsync(await admin.SendAsync(HttpMethod.Get, "/metrics"));
        var factory = server.Services.GetRequiredService<IMeterFactory>();
        // A gauge without a value, such as that of a fan, is not in a scrape.
        var sources = ProductSources.Read(ProductSources.ServerFolders);
        List<string> published = [.. MetricName.Matches(scrape + sources).Select(match => match.Value)];
        using var listener = new MeterListener();
        listener.InstrumentPublished = (instrument, _) =>
        {
            if (instrument.Meter.Scope == factory)
            {
                published.AddRange(UnitSuffixes.Select(unit => instrument.Name.Replace('.', '_') + unit));
            }
        };
        listener.Start();

        var documented = MetricName
            .Matches(Pages.Single(page => page.Id is "reference--metrics").Markdown)
            .Select(match => match.Value)
            .ToList();

        Assert.Contains("jarvis_guest_cpu_usage_ratio", documented);
        Assert.Contains("jarvis_cluster_quorate", documented);
        Assert.Empty(documented.Except(published));
    }

    [Fact]
    public async Task Every_example_request_succeeds_with_an_API_key()
    {
        await using var server = await StartDemoAsync();
        var admin = await SignInAsync(server);
        var key = new
        {
            name = "script",
            role = "operator",
            ceiling = "yellow",
        };
        var script = admin.WithToken((await admin.PostAsync("/api/keys", key))["secret"]);
        var examples = Pages.SelectMany(page => Curl.Matches(page.Markdown.Replace("\\\n", ""))).ToList();

        Assert.Equal(Pages.Sum(page => CurlOfApi.Count(page.Markdown)), examples.Count);
        Assert.NotEmpty(examples);
        foreach (var example in examples)
        {
            var body = example.Groups["body"].Success ? JsonNode.Parse(example.Groups["body"].Value) : null;
            var request = script.SendAsync(
                body is null ? HttpMethod.Get : HttpMethod.Post,
                example.Groups["path"].Value,
                body
            );
            using var response = await server.Time.RunUntilAsync(request, TimeSpan.FromSeconds(1));
            Assert.True(response.StatusCode is System.Net.HttpStatusCode.OK, $"{example}: {response.StatusCode}");
        }
    }

    /// <summary>The least number of matches guards against a pattern that finds nothing.</summary>
    private static void AssertAllExist(
        IEnumerable<ManualPage> pages,
        Regex pattern,
        int minCount,
        Func<Match, bool> exists
    )
    {
        var named = pages.SelectMany(page => pattern.Matches(page.Markdown), (page, match) => (page, match)).ToList();
        var missing = named.Where(name => !exists(name.match)).Select(name => $"{name.page.Id}: {name.match}").ToList();

        Assert.True(named.Count >= minCount, $"Found only {named.Count} names.");
        Assert.True(missing.Count == 0, string.Join('\n', missing.Distinct()));
    }

    /// <summary>The docs write a parameter as a placeholder or as an example.</summary>
    private static bool Matches(RoutePattern route, string path)
    {
        var segments = path.Trim('/').Split('/');
        var takesRest = route.Parameters.Any(parameter => parameter.IsCatchAll);
        return (takesRest ? segments.Length >= route.PathSegments.Count : segments.Length == route.PathSegments.Count)
            && route
                .PathSegments.Zip(segments)
                .All(pair =>
                    pair.First.Parts[0] is not RoutePatternLiteralPart literal || literal.Content == pair.Second
                );
    }

    private static async Task<TestServer> StartDemoAsync()
    {
        var server = await TestServer.StartAsync();
        var admin = await SignInAsync(server);
        await admin.PostAsync("/api/demo", new { scenario = "homelab" });
        await Polling.UntilAsync("the demo cluster", async () =>
            (await admin.GetAsync("/api/clusters"))[0]?["quorate"] is not null
        );
        return server;
    }

    private static Task<JsonClient> SignInAsync(TestServer server) =>
        new JsonClient(server.Http).SignInAsync("admin", TestServer.Password);

    [GeneratedRegex(@"`(?<method>GET|POST|PUT|PATCH|DELETE) (?<path>/api/[^`?\[\s]+)")]
    private static partial Regex Route { get; }

    [GeneratedRegex("`(?<name>(?<verb>[a-z]+)(_[a-z0-9]+)+)`")]
    private static partial Regex SnakeCaseName { get; }

    [GeneratedRegex(@"^curl .*?https://[^/\s]+(?<path>/api/\S+)(.* -d '(?<body>[^']+)')?", RegexOptions.Multiline)]
    private static partial Regex Curl { get; }

    [GeneratedRegex(@"\bcurl\b.*/api/")]
    private static partial Regex CurlOfApi { get; }

    [GeneratedRegex(@"jarvis_\w+")]
    private static partial Regex MetricName { get; }
}
