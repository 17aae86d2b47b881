using System.Net;
using System.Net.Http.Json;
using System.Text.Json;

namespace Jarvis.Server.Tests;

/// <summary>Sends requests as the administrator and checks their status.</summary>
internal sealed class AdminSession(TestServer server, string accessToken)
{
    public static async Task<AdminSession> SignInAsync(TestServer server) =>
        new(server, (await server.SignInAsync()).Access);

    public async Task<JsonElement> SendAsync(
        HttpMethod method,
        string path,
        object? body = null,
        HttpStatusCode expected = HttpStatusCode.OK
    )
    {
        using var response = await (
            body is null
                ? server.SendAsync(method, path, bearer: accessToken)
                : server.SendAsync(method, path, body, accessToken)
        );
        var json = await response.Content.ReadFromJsonAsync<JsonElement>(TestContext.Current.CancellationToken);
        Assert.True(response.StatusCode == expected, $"{method} {path}: {(int)response.StatusCode} {json}");
        return json;
    }

    /// <summary>Returns the message of the expected error.</summary>
    public async Task<string> GetErrorAsync(HttpMethod method, string path, object? body, HttpStatusCode expected) =>
        (await SendAsync(method, path, body, expected)).GetProperty("detail").GetString()!;
}
