using System.Runtime.InteropServices;
using System.Text.Json;
using System.Text.Json.Nodes;
using Jarvis.Platform.Search;
using Jarvis.Safety;
using ModelContextProtocol.Protocol;
using ModelContextProtocol.Server;
using Role = Jarvis.Safety.Role;
using Tool = Jarvis.Safety.Tool;

namespace Jarvis.Server.Mcp;

/// <summary>
/// A few generic tools that give access to all others, for clients with limited context: <c>/mcp?profile=facade</c>.
/// </summary>
internal sealed class McpFacade(McpToolCallHandler handler, DelegateMcpTool waitTool)
{
    public const string Instructions =
        $"Find a tool with search_tools and its arguments with describe_tool. Call it with {ReadTool} if it is "
        + $"read-only, and otherwise with {CallTool}.";

    private const string ReadTool = "read_tool";
    private const string CallTool = "call_tool";
    private const int MaxResults = 20;
    private const string CallSchema =
        """{"type":"object","properties":{"tool":{"type":"string"},"arguments":{"type":"object"}},"required":["tool"],"additionalProperties":false}""";

    public IReadOnlyList<McpServerTool> CreateTools() =>
        [
            new DelegateMcpTool(
                "search_tools",
                "Searches the Proxmox VE tools by name, keywords or a description of the task. "
                    + "An empty query lists the first 20.",
                """{"type":"object","properties":{"query":{"type":"string"}},"additionalProperties":false}""",
                readOnly: true,
                (request, arguments, _) =>
                    ValueTask.FromResult(Search(request, DelegateMcpTool.GetText(arguments, "query") ?? ""))
            ),
            new DelegateMcpTool(
                "describe_tool",
                "Returns the description, tier and argument schema of one tool.",
                """{"type":"object","properties":{"tool":{"type":"string"}},"required":["tool"],"additionalProperties":false}""",
                readOnly: true,
                (request, arguments, _) => ValueTask.FromResult(Describe(GetClient(request), GetToolName(arguments)))
            ),
            new DelegateMcpTool(
                ReadTool,
                "Calls a read-only tool with its arguments, including read-only commands in guests. "
                    + "Refuses every tool that can change something.",
                CallSchema,
                readOnly: true,
                ReadAsync
            ),
            new DelegateMcpTool(
                CallTool,
                "Calls any tool with its arguments. Tiers: GREEN is read-only; YELLOW is non-destructive; "
                    + "RED and ORANGE need a user's approval at the URL in the result. "
                    + $"If the outcome is waiting or running, continue with {McpOutcomeWaiter.ToolName}.",
                CallSchema,
                readOnly: false,
                CallAsync
            ),
            waitTool,
        ];

    /// <summary>
    /// Whether a tool is listed to a client: its role, allow list and scope must permit a call. A tool above the
    /// client's ceiling stays listed, because the client can request a user's approval.
    /// </summary>
    public static bool IsVisible(Tool tool, Caller.McpClient client) =>
        tool.Tier != Tier.Black
        && !tool.UserOnly
        && !tool.PowerPlanOnly
        && client.Role >= tool.MinRole
        && (client.Role >= Role.Operator || tool.Tier is Tier.Green)
        && (client.Scope is null || client.Scope.Contains(tool.Name))
        && tool.Scope.Allows(client.Access);

    private ValueTask<CallToolResult> ReadAsync(
        RequestContext<CallToolRequestParams> request,
        JsonElement arguments,
        CancellationToken cancellationToken
    ) =>
        handler.Catalog.Find(GetToolName(arguments)) is { OnlyReads: false } tool
            ? ValueTask.FromResult(
                handler.Refuse(GetClient(request), tool.Name, $"{tool.Name} is not read-only. Use {CallTool}.")
            )
            : CallAsync(request, arguments, cancellationToken);

    private ValueTask<CallToolResult> CallAsync(
        RequestContext<CallToolRequestParams> request,
        JsonElement arguments,
        CancellationToken cancellationToken
    )
    {
        var name = GetToolName(arguments);
        return name is McpOutcomeWaiter.ToolName
            ? waitTool.CallAsync(request, GetInnerArguments(arguments), cancellationToken)
            : handler.CallAsync(request, name, GetInnerArguments(arguments), cancellationToken);
    }

    private CallToolResult Search(RequestContext<CallToolRequestParams> request, string query)
    {
        var client = GetClient(request);
        var index = request.Services!.GetRequiredService<CapabilityIndex>();
        var found = string.IsNullOrWhiteSpace(query)
            ? handler.Catalog.Tools.Where(tool => IsVisible(tool, client))
            : index.FindTools(handler.Catalog, query, tool => IsVisible(tool, client), MaxResults);
        var tools = found.Take(MaxResults).ToList();
        var answer = new JsonObject { ["tools"] = new JsonArray([.. tools.Select(Summarize)]) };
        if (tools.Exists(tool => !tool.OnlyReads))
        {
            answer["note"] = McpOutcomeWaiter.Instructions;
        }

        return CreateResult(answer);
    }

    private CallToolResult Describe(Caller.McpClient client, string name)
    {
        if (name is McpOutcomeWaiter.ToolName)
        {
            var description = Summarize(name, Tier.Green, waitTool.ProtocolTool.Description, readOnly: true);
            return CreateDescription(description, waitTool.ProtocolTool.InputSchema);
        }

        return handler.Catalog.Find(name) is { } tool && IsVisible(tool, client)
            ? CreateDescription(Summarize(tool), GatedMcpTool.CreateInputSchema(tool))
            : McpResults.CreateError(
                $"There is no tool named {PlainText.Shown(name, 60)}. Use search_tools to find one."
            );
    }

    private static JsonObject Summarize(Tool tool) => Summarize(tool.Name, tool.Tier, tool.Description, tool.OnlyReads);

    private static JsonObject Summarize(string name, Tier tier, string? description, bool readOnly) =>
        new()
        {
            ["name"] = name,
            ["tier"] = tier.ToString().ToUpperInvariant(),
            ["description"] = description,
            ["callWith"] = readOnly ? ReadTool : CallTool,
        };

    private static CallToolResult CreateDescription(JsonObject summary, JsonElement schema)
    {
        summary["arguments"] = JsonNode.Parse(schema.GetRawText());
        return CreateResult(summary);
    }

    private static Caller.McpClient GetClient(RequestContext<CallToolRequestParams> request) =>
        request.Services!.GetRequiredService<McpRequestContext>().Client!;

    private static string GetToolName(JsonElement arguments) => DelegateMcpTool.GetText(arguments, "tool") ?? "";

    private static ReadOnlyMemory<byte> GetInnerArguments(JsonElement arguments) =>
        arguments.TryGetProperty("arguments", out var inner)
            ? JsonMarshal.GetRawUtf8Value(inner).ToArray()
            : "{}"u8.ToArray();

    private static CallToolResult CreateResult(JsonObject answer) =>
        new()
        {
            Content = [new TextContentBlock { Text = answer.ToJsonString() }],
            StructuredContent = JsonSerializer.SerializeToElement<JsonNode>(answer),
        };
}
