using System.Net.Http.Json;
using System.Text.Json.Nodes;

namespace Jarvis.Server.Tests.Compatibility;

/// <summary>Calls the server as a script does: with a bearer token and untyped JSON.</summary>
internal sealed class JsonClient(HttpClient http, string? token = null)
{
    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    public JsonClient WithToken(JsonNode? bearer) => new(http, bearer?.ToString());

    public async Task<JsonClient> SignInAsync(string user, string password, string? code = null) =>
        WithToken(
            (
                await PostAsync(
                    "/api/auth/login",
                    new
                    {
                        user,
                        password,
                        code,
                    }
                )
            )["accessToken"]
        );

    public async Task<HttpResponseMessage> SendAsync(
        HttpMethod method,
        string path,
        object? body = null,
        params (string Name, string Value)[] headers
    )
    {
        using var request = new HttpRequestMessage(method, path);
        request.Content = body is null ? null : JsonContent.Create(body);
        request.Headers.Authorization = token is null ? null : new("Bearer", token);
        foreach (var (name, value) in headers)
        {
            request.Headers.Add(name, value);
        }

        return await http.SendAsync(request, Cancellation);
    }

    public async Task<JsonNode> GetAsync(string path) => await ReadAsync(await SendAsync(HttpMethod.Get, path));

    public async Task<JsonNode> PostAsync(string path, object? body, params (string Name, string Value)[] headers) =>
        await ReadAsync(await SendAsync(HttpMethod.Post, path, body, headers));

    public Task<JsonNode> CallToolAsync(string tool, object args) =>
        PostAsync("/api/tools/execute", new { tool, args });

    /// <summary>Sends one MCP request and returns its result.</summary>
    public async Task<JsonNode> CallMcpAsync(string method, object? parameters = null, string path = "/mcp")
    {
        var request = new
        {
            jsonrpc = "2.0",
            id = 1,
            method,
            @params = parameters ?? new { },
        };
        var text = await ReadTextAsync(
            await SendAsync(HttpMethod.Post, path, request, ("Accept", "application/json, text/event-stream"))
        );
        var message = text.StartsWith('{') ? JsonNode.Parse(text) : ParseEventStream(text).Last();
        return message?["result"] ?? throw new InvalidOperationException($"MCP {method} failed: {text}");
    }

    public static IEnumerable<JsonNode?> ParseEventStream(string text) =>
        from line in text.Split('\n')
        where line.StartsWith("data:", StringComparison.Ordinal)
        select JsonNode.Parse(line["data:".Length..]);

    /// <summary>Asserts success, returns the body and disposes the response.</summary>
    public static async Task<string> ReadTextAsync(HttpResponseMessage response)
    {
        using (response)
        {
            var text = await response.Content.ReadAsStringAsync(Cancellation);
            var request = response.RequestMessage;
            Assert.True(
                response.IsSuccessStatusCode,
                $"{request?.Method} {request?.RequestUri?.PathAndQuery} returned {(int)response.StatusCode}: {text}"
            );
            return text;
        }
    }

    private static async Task<JsonNode> ReadAsync(HttpResponseMessage response) =>
        JsonNode.Parse(await ReadTextAsync(response)) ?? throw new InvalidOperationException("The body is null.");
}
