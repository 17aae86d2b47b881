using System.Text.Json;
using System.Text.Json.Nodes;
using Jarvis.Server.Tests.Gate.Hosting;
using Jarvis.Server.Tests.Operations;

namespace Jarvis.Server.Tests.Server.Mcp;

/// <summary>An MCP client with its own API key. The fake clock advances while it waits for a response.</summary>
internal sealed class McpTestClient(ToolRig rig, string key)
{
    public const string AllTools = "/mcp";
    public const string Facade = "/mcp?profile=facade";

    public static async Task<McpTestClient> CreateAsync(
        ToolRig rig,
        string role = "operator",
        string ceiling = "yellow"
    )
    {
        var request = new
        {
            name = $"key-{Guid.NewGuid():N}"[..20],
            role,
            ceiling,
        };
        return new(rig, await ApiKeyTests.AddAsync(rig.Cluster.Server, rig.Cluster.Signed.Access, request));
    }

    public static string GetText(JsonNode result) => $"{result["content"]![0]!["text"]}";

    public static string GetField(JsonNode result, string name) => $"{result["structuredContent"]?[name]}";

    public Task<JsonNode> CallAsync(string name, object arguments, string path = AllTools) =>
        SendAsync("tools/call", new { name, arguments }, path);

    public Task<JsonNode> WaitAsync(JsonNode call, int seconds = 40, string path = AllTools) =>
        CallAsync("wait_for_outcome", new { id = GetField(call, "auditId"), timeout_s = seconds }, path);

    public async Task<JsonNode> WaitForEndAsync(JsonNode call, string path)
    {
        var result = call;
        while (GetField(result, "outcome") is "waiting" or "running")
        {
            result = await WaitAsync(call, path: path);
        }

        return result;
    }

    public async Task<JsonNode> SendAsync(string method, object parameters, string path)
    {
        var response = await rig.WithClockAsync(
            ApiKeyTests.SendMcpAsync(rig, key, method, JsonSerializer.Serialize(parameters), path)
        );
        var message = response.Split('\n').Last(line => line.StartsWith("data:", StringComparison.Ordinal));
        return JsonNode.Parse(message["data:".Length..])!["result"] ?? throw new InvalidOperationException(message);
    }
}
