using System.Net;
using System.Net.Http.Json;
using System.Text;
using System.Text.Json;
using Microsoft.AspNetCore.WebUtilities;

namespace Jarvis.Server.Tests.Gate.Hosting;

/// <summary>Plays an OAuth client, and the browser of the user who consents.</summary>
internal sealed record OAuthTestClient(TestServer Server, string Id, string? Secret = null)
{
    public const string RedirectUri = "https://app.example/callback";

    // The example in appendix B of RFC 7636.
    public const string Verifier = "dBjftJeZ4CVP-mB92K27uhbUJU1p1r_wW1gFWFOEjXk";
    public const string Challenge = "E9Melhoa2OwvFrEMTJguCHaoeK1t8URWbuGJSstw-cM";

    public static readonly object Viewer = new { role = "viewer", ceiling = "green" };
    public static readonly object Operator = new { role = "operator", ceiling = "yellow" };

    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    public static async Task<OAuthTestClient> RegisterAsync(TestServer server, string method = "none")
    {
        var reply = await SendRegistrationAsync(server, method: method);
        Assert.Equal(HttpStatusCode.Created, reply.Status);
        return new(server, reply["client_id"]!, reply["client_secret"]);
    }

    public static Task<OAuthReply> SendRegistrationAsync(
        TestServer server,
        string name = "Test App",
        string redirectUri = RedirectUri,
        string method = "none"
    ) =>
        OAuthReply.ReadAsync(
            server.Http.PostAsJsonAsync(
                "/api/oauth/register",
                new
                {
                    client_name = name,
                    redirect_uris = new[] { redirectUri },
                    token_endpoint_auth_method = method,
                    application_type = "web",
                },
                Cancellation
            )
        );

    /// <summary>Returns the consent path of a valid request with some parameters replaced. Null removes one.</summary>
    public string GetConsentPath(params (string Name, string? Value)[] changes) =>
        QueryHelpers.AddQueryString(
            "/api/oauth/consent",
            Merge([
                ("response_type", "code"),
                ("client_id", Id),
                ("redirect_uri", RedirectUri),
                ("state", "a state"),
                ("code_challenge", Challenge),
                ("code_challenge_method", "S256"),
                .. changes,
            ])
        );

    public Task<OAuthReply> ConsentAsync(string user, object consent, params (string, string?)[] changes) =>
        OAuthReply.ReadAsync(Server.SendAsync(HttpMethod.Post, GetConsentPath(changes), consent, user));

    public async Task<string> GetCodeAsync(string user, object? consent = null, params (string, string?)[] changes)
    {
        var reply = await ConsentAsync(user, consent ?? Viewer, changes);
        Assert.Equal(HttpStatusCode.OK, reply.Status);
        return QueryHelpers.ParseQuery(new Uri(reply["url"]!).Query)["code"].ToString();
    }

    public Task<OAuthReply> RedeemAsync(string code, params (string, string?)[] changes) =>
        PostFormAsync(
            "/api/oauth/token",
            [
                ("grant_type", "authorization_code"),
                ("code", code),
                ("redirect_uri", RedirectUri),
                ("code_verifier", Verifier),
                .. changes,
            ]
        );

    /// <summary>Completes the flow and returns the token response.</summary>
    public async Task<OAuthReply> ConnectAsync(string user, object? consent = null)
    {
        var tokens = await RedeemAsync(await GetCodeAsync(user, consent));
        Assert.Equal(HttpStatusCode.OK, tokens.Status);
        return tokens;
    }

    public Task<OAuthReply> RefreshAsync(OAuthReply tokens) =>
        PostFormAsync("/api/oauth/token", ("grant_type", "refresh_token"), ("refresh_token", tokens["refresh_token"]));

    public Task<OAuthReply> PostFormAsync(string path, params (string, string?)[] fields)
    {
        var form = Merge([("client_id", Id), ("client_secret", Secret), .. fields]).Where(f => f.Value is not null);
        return OAuthReply.ReadAsync(Server.Http.PostAsync(path, new FormUrlEncodedContent(form), Cancellation));
    }

    /// <summary>Whether <c>/mcp</c> accepts the access token. Any status other than 200 and 401 fails the test.</summary>
    public async Task<bool> IsAcceptedAsync(OAuthReply tokens)
    {
        var (status, _) = await SendMcpAsync(tokens, """{"jsonrpc":"2.0","id":1,"method":"prompts/list"}""");
        Assert.True(status is HttpStatusCode.OK or HttpStatusCode.Unauthorized, status.ToString());
        return status == HttpStatusCode.OK;
    }

    /// <summary>Calls a tool and returns the text of the response.</summary>
    public async Task<string> CallAsync(OAuthReply tokens, string tool, object arguments)
    {
        var message = new
        {
            jsonrpc = "2.0",
            id = 1,
            method = "tools/call",
            @params = new { name = tool, arguments },
        };
        var (status, text) = await SendMcpAsync(tokens, JsonSerializer.Serialize(message));
        Assert.Equal(HttpStatusCode.OK, status);
        return text;
    }

    private async Task<(HttpStatusCode Status, string Text)> SendMcpAsync(OAuthReply tokens, string json)
    {
        using var request = new HttpRequestMessage(HttpMethod.Post, "/mcp")
        {
            Content = new StringContent(json, Encoding.UTF8, "application/json"),
        };
        request.Headers.Authorization = new("Bearer", tokens["access_token"]);
        request.Headers.Add("Accept", "application/json, text/event-stream");
        request.Headers.Add("MCP-Protocol-Version", "2025-11-25");
        using var response = await Server.Http.SendAsync(request, Cancellation);
        return (response.StatusCode, await response.Content.ReadAsStringAsync(Cancellation));
    }

    private static Dictionary<string, string?> Merge((string Name, string? Value)[] fields) =>
        fields.GroupBy(field => field.Name).ToDictionary(group => group.Key, group => group.Last().Value);
}

/// <summary>The status and JSON body of a response.</summary>
internal sealed record OAuthReply(HttpStatusCode Status, JsonElement Body)
{
    public string? this[string name] => Body.TryGetProperty(name, out var value) ? value.ToString() : null;

    public static async Task<OAuthReply> ReadAsync(Task<HttpResponseMessage> sent)
    {
        using var response = await sent;
        var text = await response.Content.ReadAsStringAsync(TestContext.Current.CancellationToken);
        return new(response.StatusCode, JsonElement.Parse(text.Length == 0 ? "{}" : text));
    }
}
