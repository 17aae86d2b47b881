using System.Text.Json;
using System.Text.Json.Nodes;
using Jarvis.Proxmox;
using Jarvis.Safety;
using Jarvis.Server.Mcp;
using Microsoft.Extensions.DependencyInjection;

namespace Jarvis.Server.Tests.Compatibility.Api;

/// <summary>Compares the current public surface with the recorded one. See docs/development/compatibility.md.</summary>
public sealed class ApiCompatibilityTests(ApiServerFixture server) : IClassFixture<ApiServerFixture>
{
    [Fact]
    public void Rest_routes_and_fields_are_compatible() =>
        SurfaceRecording.Named("rest").Verify(RestSurface.Collect(server.Services));

    [Fact]
    public async Task Responses_without_a_declared_type_are_compatible() =>
        SurfaceRecording.Named("responses").Verify(await ResponseSurface.CollectAsync(server));

    [Fact]
    public void Hub_methods_and_messages_are_compatible() =>
        SurfaceRecording.Named("hubs").Verify(HubSurface.Collect(server.Services));

    [Fact]
    public void Tool_arguments_and_results_are_compatible() =>
        SurfaceRecording
            .Named("tools")
            .Verify(
                server
                    .Services.GetRequiredService<ToolCatalogue>()
                    .Tools.SelectMany(tool =>
                        DescribeTool(
                            tool.Name,
                            JsonSerializer.SerializeToNode(tool.Schema),
                            JsonSerializer.SerializeToNode(tool.ResultSchema)
                        )
                    )
            );

    [Fact]
    public async Task Mcp_tools_prompts_and_resources_are_compatible()
    {
        // No key is an administrator, so these tools are served, with a refusal, but never listed.
        var catalog = server.Services.GetRequiredService<ToolCatalogue>();
        var unlisted = server
            .Services.GetRequiredService<McpToolLists>()
            .All.Select(tool => tool.ProtocolTool)
            .Where(tool => catalog.Find(tool.Name)!.MinRole is Safety.Role.Admin)
            .Select(tool => new SurfaceEntry($"tool {tool.Name}").With(Trait.Has, tool.Meta!.Select(m => m.Key)));

        SurfaceRecording.Named("mcp").Verify([.. await McpSurface.CollectAsync(server.ApiKey), .. unlisted]);
    }

    [Fact]
    public async Task Mcp_lists_tools_with_their_recorded_arguments_and_results()
    {
        var tools = (await McpSurface.ListAsync(server.ApiKey, "tools/list", "tools")).ToList();
        var names = tools.Select(tool => $"{tool["name"]}").ToHashSet();
        var recorded = SurfaceRecording.Named("tools").Read().Where(e => names.Contains(e.Path.Split(' ')[0])).ToList();
        var listed = tools.SelectMany(tool =>
            DescribeTool($"{tool["name"]}", tool["inputSchema"], tool["outputSchema"]?["properties"]?["result"])
        );

        Assert.NotEmpty(recorded);
        SurfaceRecording.AssertCompatible(recorded, [.. listed]);
    }

    [Fact]
    public async Task Metric_names_and_labels_are_compatible()
    {
        // The exporter caches its page for a moment.
        var page = "";
        await Polling.UntilAsync("a fresh scrape", async () =>
            (page = MetricSurface.RemoveResourceSeries(await server.ScrapeAsync()))
            != MetricSurface.RemoveResourceSeries(server.FirstScrape)
        );

        SurfaceRecording.Named("metrics").Verify(MetricSurface.Collect(page));
    }

    [Fact]
    public void Configuration_keys_are_compatible() =>
        SurfaceRecording.Named("settings").Verify(SettingsSurface.Collect());

    [Fact]
    public void Public_types_of_the_Proxmox_client_are_compatible() =>
        SurfaceRecording
            .Named("Jarvis.Proxmox")
            .Verify(LibrarySurface.Collect(typeof(ProxmoxClient).Assembly.GetExportedTypes()));

    [Fact]
    public void Public_types_of_the_safety_kernel_are_compatible() =>
        SurfaceRecording
            .Named("Jarvis.Safety")
            .Verify(LibrarySurface.Collect(typeof(SafetyKernel).Assembly.GetExportedTypes()));

    private static IEnumerable<SurfaceEntry> DescribeTool(string name, JsonNode? arguments, JsonNode? result) =>
        [
            new(name),
            .. JsonSurface.FromSchema(SurfaceEntry.Join(name, "args"), arguments, Direction.Input),
            .. JsonSurface.FromSchema(
                SurfaceEntry.Join(name, "result"),
                result ?? new JsonObject { ["type"] = "string" },
                Direction.Output
            ),
        ];
}
