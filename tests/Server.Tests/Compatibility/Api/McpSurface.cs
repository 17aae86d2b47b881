using System.Text.Json.Nodes;

namespace Jarvis.Server.Tests.Compatibility.Api;

/// <summary>The tools, prompts and resources that an MCP client sees.</summary>
internal static class McpSurface
{
    public static async Task<IEnumerable<SurfaceEntry>> CollectAsync(JsonClient client)
    {
        var entries = new List<SurfaceEntry>();
        var handshake = new
        {
            protocolVersion = "2025-06-18",
            capabilities = new { },
            clientInfo = new { name = "compatibility", version = "1" },
        };
        var server = await client.CallMcpAsync("initialize", handshake);
        entries.Add(new SurfaceEntry("server").With(Trait.Is, $"{server["serverInfo"]?["name"]}"));
        entries.Add(new SurfaceEntry($"protocol {server["protocolVersion"]}"));

        // The arguments and results of these tools are in the recording of the tools.
        foreach (var tool in await ListAsync(client, "tools/list", "tools"))
        {
            entries.Add(
                new SurfaceEntry($"tool {tool["name"]}").With(
                    Trait.Has,
                    tool["_meta"]?.AsObject().Select(m => m.Key) ?? []
                )
            );
            if (tool["name"]?.ToString() == "recall" && tool["outputSchema"]?["properties"] is JsonObject envelope)
            {
                entries.AddRange(
                    envelope
                        .Where(field => field.Key != "result")
                        .SelectMany(f => JsonSurface.FromSchema($"tool output {f.Key}", f.Value, Direction.Output))
                );
            }
        }

        const string Facade = "/mcp?profile=facade";
        foreach (var tool in await ListAsync(client, "tools/list", "tools", Facade))
        {
            entries.AddRange(JsonSurface.FromSchema($"facade {tool["name"]}", tool["inputSchema"], Direction.Input));
        }

        await SampleAsync("search_tools", new { query = "recall" });
        await SampleAsync("describe_tool", new { tool = "list_reminders" });
        await SampleAsync("call_tool", new { tool = "list_reminders", arguments = new { } });

        foreach (var prompt in await ListAsync(client, "prompts/list", "prompts"))
        {
            var path = $"prompt {prompt["name"]}";
            entries.Add(new(path));
            entries.AddRange(
                from argument in prompt["arguments"]?.AsArray() ?? []
                select new SurfaceEntry(SurfaceEntry.Join(path, $"{argument!["name"]}")).RequiredIf(
                    argument["required"]?.GetValue<bool>() == true
                )
            );
        }

        var resources = await ListAsync(client, "resources/list", "resources");
        var templates = await ListAsync(client, "resources/templates/list", "resourceTemplates");
        entries.AddRange(
            from resource in resources.Concat(templates)
            let uri = resource["uri"] ?? resource["uriTemplate"]
            select new SurfaceEntry($"resource {uri}").With(Trait.Is, $"{resource["mimeType"]}")
        );
        foreach (var uri in (string[])["jarvis://clusters", "jarvis://cluster/demo", "jarvis://events"])
        {
            var content = (await client.CallMcpAsync("resources/read", new { uri }))["contents"]?[0]?["text"];
            entries.AddRange(TopLevels($"content of {uri}", JsonNode.Parse($"{content}")));
        }

        return entries;

        async Task SampleAsync(string name, object arguments)
        {
            var result = await client.CallMcpAsync("tools/call", new { name, arguments }, Facade);
            var output = result["structuredContent"] ?? JsonNode.Parse($"{result["content"]?[0]?["text"]}");
            entries.AddRange(TopLevels($"result of facade {name}", output));
        }
    }

    public static async Task<IEnumerable<JsonNode>> ListAsync(
        JsonClient client,
        string method,
        string field,
        string path = "/mcp"
    ) => (await client.CallMcpAsync(method, path: path))[field]!.AsArray().OfType<JsonNode>();

    // Deeper levels depend on what has happened in the demo cluster so far.
    private static IEnumerable<SurfaceEntry> TopLevels(string path, JsonNode? sample) =>
        JsonSurface.FromSample(path, sample).Where(e => e.Path.Split(SurfaceEntry.Separator).Length <= 4);
}
