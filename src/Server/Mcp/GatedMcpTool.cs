using System.Text.Json;
using System.Text.Json.Nodes;
using Jarvis.Platform.Core;
using Jarvis.Safety;
using ModelContextProtocol.Protocol;
using ModelContextProtocol.Server;
using Tool = ModelContextProtocol.Protocol.Tool;

namespace Jarvis.Server.Mcp;

/// <summary>Exposes a catalog tool over MCP. Its calls go through the safety gate like any other.</summary>
internal sealed class GatedMcpTool(Safety.Tool tool, McpToolCallHandler handler) : McpServerTool, IMcpServerPrimitive
{
    private readonly Lazy<Tool> _protocolTool = new(() =>
        new Tool
        {
            Name = tool.Name,
            Title = ToolTitles.Format(tool.Name),
            Description = tool.Description,
            InputSchema = CreateInputSchema(tool),
            OutputSchema = McpResults.CreateSchema(tool),
            Annotations = CreateAnnotations(tool),
            Meta = new JsonObject { ["dev.jarvis/tier"] = tool.Tier.ToString().ToUpperInvariant() },
        }
    );

    // Lets the SDK look up the tool by name without building its description. The result schemas use memory and may
    // never be needed.
    string IMcpServerPrimitive.Id => tool.Name;

    public override Tool ProtocolTool => _protocolTool.Value;

    public override IReadOnlyList<object> Metadata { get; } = [];

    public override ValueTask<CallToolResult> InvokeAsync(
        RequestContext<CallToolRequestParams> request,
        CancellationToken cancellationToken = default
    ) =>
        handler.CallAsync(
            request,
            tool.Name,
            request.Services!.GetRequiredService<McpRequestContext>().Arguments,
            cancellationToken
        );

    /// <summary>A client that keeps to the schema must be able to send an undo as it was offered.</summary>
    internal static JsonElement CreateInputSchema(Safety.Tool tool)
    {
        if (tool.OnlyReads || tool.RunsJob)
        {
            return PublishedSchema.Create(tool.Schema);
        }

        var schema = JsonNode.Parse(tool.Schema.GetRawText())!;
        schema["properties"]![ReverseCall.RunArgument] = new JsonObject
        {
            ["type"] = "string",
            ["description"] = "only from a result's undo",
        };
        return PublishedSchema.Create(JsonElement.Parse(schema.ToJsonString()));
    }

    /// <summary>
    /// Annotations are based on the tool's base tier. A tool that changes something and whose arguments can raise its
    /// tier is marked as destructive.
    /// </summary>
    internal static ToolAnnotations CreateAnnotations(Safety.Tool tool) =>
        new()
        {
            Title = ToolTitles.Format(tool.Name),
            ReadOnlyHint = tool.OnlyReads,
            DestructiveHint = !tool.OnlyReads && (tool.Tier is not Tier.Yellow || tool.CanBeRaised),
            IdempotentHint = tool.OnlyReads,
            OpenWorldHint = tool.Sends,
        };
}
