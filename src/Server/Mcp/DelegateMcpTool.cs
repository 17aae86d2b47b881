using System.Text.Json;
using ModelContextProtocol.Protocol;
using ModelContextProtocol.Server;

namespace Jarvis.Server.Mcp;

/// <summary>A tool that exists only over MCP and is not in the catalog, such as a tool of the facade.</summary>
internal sealed class DelegateMcpTool(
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

    public static string? GetText(JsonElement arguments, string property) =>
        arguments.TryGetProperty(property, out var value) && value.ValueKind == JsonValueKind.String
            ? value.GetString()
            : null;

    public override ValueTask<CallToolResult> InvokeAsync(
        RequestContext<CallToolRequestParams> request,
        CancellationToken cancellationToken = default
    )
    {
        var call = request.Services!.GetRequiredService<McpRequestContext>();
        call.IsHandled = true;
        return CallAsync(request, call.Arguments, cancellationToken);
    }

    public async ValueTask<CallToolResult> CallAsync(
        RequestContext<CallToolRequestParams> request,
        ReadOnlyMemory<byte> arguments,
        CancellationToken cancellationToken
    )
    {
        using var document = JsonDocument.Parse(arguments);
        var root = document.RootElement;
        if (root.ValueKind != JsonValueKind.Object)
        {
            return McpResults.CreateError("The arguments must be an object.");
        }

        var names = root.EnumerateObject().Select(p => p.Name).ToList();
        var allowed = ProtocolTool.InputSchema.GetProperty("properties");
        if (names.Distinct().Count() != names.Count || names.Exists(n => !allowed.TryGetProperty(n, out _)))
        {
            return McpResults.CreateError($"{name} accepts only these arguments, each once: {allowed}.");
        }

        return await answer(request, root, cancellationToken);
    }
}
