using System.Net.Http.Json;
using System.Text.Json;
using OtpNet;

namespace Jarvis.Server.Tests.Platform.Auth;

/// <summary>Sends the requests of a browser that has opened the server at <c>localhost</c>.</summary>
internal sealed class FactorClient(TestServer server, string? bearer = null)
{
    public static object Password { get; } = new { password = TestServer.Password };

    public string Origin => $"http://localhost:{server.Address.Port}";

    public async Task<HttpResponseMessage> SendAsync(string path, object body, HttpMethod? method = null)
    {
        using var request = new HttpRequestMessage(method ?? HttpMethod.Post, path);
        request.Content = JsonContent.Create(body);
        request.Headers.Host = new Uri(Origin).Authority;
        request.Headers.Add("Origin", Origin);
        request.Headers.Authorization = bearer is null ? null : new("Bearer", bearer);
        return await server.Http.SendAsync(request, TestContext.Current.CancellationToken);
    }

    public async Task<JsonElement> SucceedAsync(string path, object body, HttpMethod? method = null)
    {
        using var response = await SendAsync(path, body, method);
        var text = await response.Content.ReadAsStringAsync(TestContext.Current.CancellationToken);
        Assert.True(response.IsSuccessStatusCode, $"{path}: {response.StatusCode} {text}");
        return text.Length == 0 ? default : JsonSerializer.Deserialize<JsonElement>(text);
    }

    public Task<HttpResponseMessage> LoginAsync(string? code = null, object? passkey = null, string user = "admin") =>
        SendAsync(
            "/api/auth/login",
            new
            {
                user,
                password = TestServer.Password,
                code,
                passkey,
            }
        );

    /// <summary>Returns the code for the current time step, or for a later one.</summary>
    public string GetCode(string secret, int steps = 0) =>
        new Totp(Base32Encoding.ToBytes(secret)).ComputeTotp(
            server.Time.GetUtcNow().UtcDateTime.AddSeconds(30 * steps)
        );

    public async Task<(string Secret, string[] RecoveryCodes)> AddTotpAsync()
    {
        var setup = await SucceedAsync("/api/auth/factors/totp/setup", Password);
        var secret = setup.GetProperty("secret").GetString()!;
        var added = await SucceedAsync(
            "/api/auth/factors/totp",
            new { challengeId = setup.GetProperty("challengeId").GetString(), code = GetCode(secret) }
        );
        return (secret, added.GetProperty("recoveryCodes").Deserialize<string[]>()!);
    }

    public async Task AddPasskeyAsync(SoftwareAuthenticator authenticator)
    {
        var challenge = await SucceedAsync("/api/auth/factors/passkeys/setup", Password);
        await SucceedAsync(
            "/api/auth/factors/passkeys",
            new { name = "Laptop", passkey = Respond(challenge, authenticator.Create) }
        );
    }

    public Task<HttpResponseMessage> SetPolicyAsync(string[] requiredRoles, bool operatorPasskeyApproval = false) =>
        SendAsync(
            "/api/auth/factor-policy",
            new
            {
                requiredRoles,
                operatorPasskeyApproval,
                password = TestServer.Password,
            },
            HttpMethod.Put
        );

    public static object Respond(JsonElement challenge, Func<string, string> authenticate) =>
        new
        {
            challengeId = challenge.GetProperty("challengeId").GetString(),
            credential = authenticate(challenge.GetProperty("optionsJson").GetString()!),
        };
}
