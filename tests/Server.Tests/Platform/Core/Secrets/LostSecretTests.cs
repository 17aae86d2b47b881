using System.Net.Http.Json;
using System.Text.Json;
using Jarvis.Platform.Core;
using Jarvis.Server.Cli;

namespace Jarvis.Server.Tests.Platform.Core;

[WithWorkers(WorkerGroups.All)]
public sealed class LostSecretTests
{
    // Both features are only saved, so the address needs no server.
    private const string Address = "https://127.0.0.1:1";

    [Fact]
    public async Task Secrets_are_listed_from_the_loss_of_the_key_until_they_are_entered_again()
    {
        using var folder = new TestFolder();
        var data = folder.File("data");
        var provider = new
        {
            settings = new
            {
                enabled = false,
                name = "SSO",
                issuer = Address,
                clientId = "jarvis",
                scopes = "openid",
                groupsClaim = "groups",
                sessionHours = 8,
                mappings = Array.Empty<object>(),
            },
            clientSecret = "throwaway-secret",
        };
        var channel = new
        {
            kind = "webhook",
            name = "Hook",
            values = new { url = Address },
        };
        await using (var before = await TestServer.StartAsync(data: data))
        {
            await SendAsync(before, HttpMethod.Put, "/api/oidc", provider);
            await SendAsync(before, HttpMethod.Post, "/api/notifications/channels", channel);
            Assert.Null(await ReadHealthAsync(before));
        }

        SecretKeyLoss.Accept(new DataFolder(data), TimeProvider.System);
        await using var server = await TestServer.StartAsync(data: data);

        const string Prefix =
            "These secrets are lost and must be entered again: the address of the notification channel Hook";
        Assert.Equal($"{Prefix}, the client secret for single sign-on.", await ReadHealthAsync(server));
        Assert.False(
            (await SendAsync(server, HttpMethod.Get, "/api/oidc")).GetProperty("hasClientSecret").GetBoolean()
        );
        Assert.Equal(
            2,
            (await SendAsync(server, HttpMethod.Get, "/api/configuration/warnings"))
                .GetProperty("warnings")
                .GetArrayLength()
        );

        await SendAsync(server, HttpMethod.Put, "/api/oidc", provider);
        Assert.Equal($"{Prefix}.", await ReadHealthAsync(server));
    }

    private static async Task<string?> ReadHealthAsync(TestServer server) =>
        (await SendAsync(server, HttpMethod.Get, "/api/health"))
            .GetProperty("checks")
            .EnumerateArray()
            .Single(check => check.GetProperty("name").GetString() is "secrets")
            .GetProperty("description")
            .GetString();

    private static async Task<JsonElement> SendAsync(
        TestServer server,
        HttpMethod method,
        string path,
        object? body = null
    )
    {
        var token = (await server.SignInAsync()).Access;
        using var response = body is null
            ? await server.SendAsync(method, path, token)
            : await server.SendAsync(method, path, body, token);
        var json = await response.Content.ReadFromJsonAsync<JsonElement>(TestContext.Current.CancellationToken);
        Assert.True(response.IsSuccessStatusCode, json.ToString());
        return json;
    }
}
