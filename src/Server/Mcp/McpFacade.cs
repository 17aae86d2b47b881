using System.Runtime.InteropServices;
using System.Text.Json;
using System.Text.Json.Nodes;
using Jarvis.Safety;
using Jarvis.Server.Platform.Tools;
using Jarvis.Server.Search;
using ModelContextProtocol.Protocol;
using ModelContextProtocol.Server;
using Tool = ModelContextProtocol.Protocol.Tool;

namespace Jarvis.Server.Mcp;

/// <summary>
/// Three generic tools that give access to all others, for clients with limited context: <c>/mcp?profile=facade</c>.
/// </summary>
internal static class McpFacade
{
    private const int MaxResults = 20;

    public static IReadOnlyList<McpServerTool> CreateTools(McpToolCallHandler handler) =>
        [
            new FacadeTool(
                "search_tools",
                "Searches the Proxmox VE tools by name, keywords or a description of the task. "
                    + "An empty query lists the first 20.",
                """{"type":"object","properties":{"query":{"type":"string"}},"additionalProperties":false}""",
                readOnly: true,
                (request, arguments, _) => SearchAsync(handler, request, GetText(arguments, "query") ?? "")
            ),
            new FacadeTool(
                "describe_tool",
                "Returns the description, tier and argument schema of one tool.",
                """{"type":"object","properties":{"tool":{"type":"string"}},"required":["tool"],"additionalProperties":false}""",
                readOnly: true,
                (request, arguments, _) =>
                    ValueTask.FromResult(Describe(handler, GetClient(request), GetText(arguments, "tool") ?? ""))
            ),
            new FacadeTool(
                "call_tool",
                "Calls a tool with its arguments. Tiers: GREEN is read-only; YELLOW is non-destructive; "
                    + "RED and ORANGE need a user's approval at the URL in the result.",
                """{"type":"object","properties":{"tool":{"type":"string"},"arguments":{"type":"object"}},"required":["tool"],"additionalProperties":false}""",
                readOnly: false,
                (request, arguments, cancellationToken) =>
                    handler.CallAsync(
                        request,
                        GetText(arguments, "tool") ?? "",
                        GetInnerArguments(arguments),
                        cancellationToken
                    )
            ),
        ];

    /// <summary>
    /// Whether a tool is listed to a client: its role, allow list and scope must permit a call. A tool above the
    /// client's ceiling stays listed, because the client can request a user's approval.
    /// </summary>
    public static bool IsVisible(Jarvis.Safety.Tool tool, Caller.McpClient client) =>
        tool.Tier != Tier.Black
        && !tool.UserOnly
        && !tool.PowerPlanOnly
        && client.Role >= tool.MinRole
        && (client.Role >= Safety.Role.Operator || tool.Tier is Tier.Green)
        && (client.Scope is null || client.Scope.Contains(tool.Name))
        && tool.Scope.Allows(client.Access);

    private static async ValueTask<CallToolResult> SearchAsync(
        McpToolCallHandler handler,
        RequestContext<CallToolRequestParams> request,
        string query
    )
    {
        var client = GetClient(request);
        var index = request.Services!.GetRequiredService<CapabilityIndex>();
        var found = string.IsNullOrWhiteSpace(query)
            ? handler.Catalog.Tools.Where(tool => IsVisible(tool, client))
            : await index.FindToolsAsync(handler.Catalog, query, tool => IsVisible(tool, client), MaxResults);
        return CreateResult(
            new JsonObject
            {
                ["tools"] = new JsonArray([
                    .. found
                        .Take(MaxResults)
                        .Select(t => new JsonObject
                        {
                            ["name"] = t.Name,
                            ["tier"] = GetTierName(t),
                            ["description"] = t.Description,
                        }),
                ]),
            }
        );
    }

    private static CallToolResult Describe(McpToolCallHandler handler, Caller.McpClient client, string name) =>
        handler.Catalog.Find(name) is { } tool && IsVisible(tool, client)
            ? CreateResult(
                new JsonObject
                {
                    ["name"] = tool.Name,
                    ["tier"] = GetTierName(tool),
                    ["description"] = tool.Description,
                    ["arguments"] = JsonNode.Parse(PublishedSchema.Create(tool.Schema).GetRawText()),
                }
            )
            : CreateError($"There is no tool named {PlainText.Shown(name, 60)}. Use search_tools to find one.");

    private static string GetTierName(Jarvis.Safety.Tool tool) => tool.Tier.ToString().ToUpperInvariant();

    private static Caller.McpClient GetClient(RequestContext<CallToolRequestParams> request) =>
        request.Services!.GetRequiredService<McpRequestContext>().Client!;

    private static string? GetText(JsonElement arguments, string name) =>
        arguments.TryGetProperty(name, out var value) && value.ValueKind == JsonValueKind.String
            ? value.GetString()
            : null;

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

    private static CallToolResult CreateError(string reason) =>
        new() { Content = [new TextContentBlock { Text = reason }], IsError = true };

    private sealed class FacadeTool(
        string name,
        string description,
        string schema,
        bool readOnly,
        Func<RequestContext<CallToolRequestParams>, JsonElement, CancellationToken, ValueTask<CallToolResult>> answer
    ) : McpServerTool
    {
        public override Tool ProtocolTool { get; } =
            new()
            {
                Name = name,
                Description = description,
                InputSchema = JsonElement.Parse(schema),
                Annotations = new()
                {
                    ReadOnlyHint = readOnly,
                    DestructiveHint = !readOnly,
                    IdempotentHint = readOnly,
                    OpenWorldHint = false,
                },
            };

        public override IReadOnlyList<object> Metadata { get; } = [];

        public override async ValueTask<CallToolResult> InvokeAsync(
            RequestContext<CallToolRequestParams> request,
            CancellationToken cancellationToken = default
        )
        {
            var call = request.Services!.GetRequiredService<McpRequestContext>();
            call.IsHandled = true;
            using var arguments = JsonDocument.Parse(call.Arguments);
            var root = arguments.RootElement;
            if (root.ValueKind != JsonValueKind.Object)
            {
                return CreateError("The arguments must be an object.");
            }

            var names = root.EnumerateObject().Select(p => p.Name).ToList();
            var allowed = ProtocolTool.InputSchema.GetProperty("properties");
            if (names.Distinct().Count() != names.Count || names.Exists(n => !allowed.TryGetProperty(n, out _)))
            {
                return CreateError($"{name} accepts only these arguments, each once: {allowed}.");
            }

            return await answer(request, root, cancellationToken);
        }
    }
}
