using System.Runtime.InteropServices;
using System.Text.Json;
using Jarvis.Safety;
using ModelContextProtocol;
using ModelContextProtocol.Protocol;

namespace Jarvis.Server.Mcp;

/// <summary>
/// The client of the current request and its raw arguments. The SDK's parsed form would drop duplicate keys.
/// </summary>
internal sealed class McpRequestContext
{
    private static readonly JsonDocumentOptions ParseOptions = new() { MaxDepth = 64 };

    public Caller.McpClient? Client { get; set; }

    /// <summary>The bytes of <c>params.arguments</c>, or an empty object if there are none.</summary>
    public ReadOnlyMemory<byte> Arguments { get; private set; } = "{}"u8.ToArray();

    /// <summary>
    /// The name of the called tool. Empty if it cannot be read, and null if the request is not a tool call.
    /// </summary>
    public string? Tool { get; private set; }

    /// <summary>
    /// Whether a handler processed the call. If not, the SDK rejected it and it has not been audited yet.
    /// </summary>
    public bool IsHandled { get; set; }

    /// <summary>The URL at which users reach this server.</summary>
    public string BaseUrl { get; private set; } = "";

    /// <summary>Parses the body before the SDK does. Returns the error, or null if the body is valid.</summary>
    public (McpErrorCode Code, string Message)? Parse(HttpRequest request, ReadOnlyMemory<byte> body)
    {
        BaseUrl = $"{request.Scheme}://{request.Host}";
        Tool = "";
        try
        {
            using var message = JsonDocument.Parse(body, ParseOptions);
            if (FindDuplicateKey(message.RootElement) is { } name)
            {
                return (
                    McpErrorCode.InvalidRequest,
                    $"The key {PlainText.Shown(name, 60)} appears twice in one object."
                );
            }

            Tool = GetToolName(message.RootElement);
            if (GetArguments(message.RootElement) is { } arguments)
            {
                Arguments = JsonMarshal.GetRawUtf8Value(arguments).ToArray();
            }

            return null;
        }
        catch (Exception e) when (e is JsonException or InvalidOperationException)
        {
            return (
                McpErrorCode.ParseError,
                $"The message must be complete, standard JSON in valid Unicode, at most {ParseOptions.MaxDepth} levels deep."
            );
        }
    }

    private static string? GetToolName(JsonElement message)
    {
        if (GetText(message, "method") != RequestMethods.ToolsCall)
        {
            return null;
        }

        return message.TryGetProperty("params", out var parameters) ? GetText(parameters, "name") ?? "" : "";
    }

    private static string? GetText(JsonElement element, string name) =>
        element.ValueKind == JsonValueKind.Object
        && element.TryGetProperty(name, out var value)
        && value.ValueKind == JsonValueKind.String
            ? value.GetString()
            : null;

    // Skips the arguments, which the safety gate validates and audits itself.
    private static string? FindDuplicateKey(JsonElement element)
    {
        if (element.ValueKind == JsonValueKind.Array)
        {
            return element.EnumerateArray().Select(FindDuplicateKey).FirstOrDefault(d => d is not null);
        }

        if (element.ValueKind != JsonValueKind.Object)
        {
            return null;
        }

        var names = new HashSet<string>(StringComparer.Ordinal);
        foreach (var property in element.EnumerateObject())
        {
            if (!names.Add(property.Name))
            {
                return property.Name;
            }

            if (property.Name != "arguments" && FindDuplicateKey(property.Value) is { } duplicate)
            {
                return duplicate;
            }
        }

        return null;
    }

    private static JsonElement? GetArguments(JsonElement message) =>
        message.ValueKind == JsonValueKind.Object
        && message.TryGetProperty("params", out var parameters)
        && parameters.ValueKind == JsonValueKind.Object
        && parameters.TryGetProperty("arguments", out var arguments)
            ? arguments
            : null;
}
