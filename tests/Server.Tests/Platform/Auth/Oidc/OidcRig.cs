using System.Globalization;
using System.Net;
using System.Net.Http.Json;
using System.Runtime.CompilerServices;
using System.Text.Json;
using Jarvis.Platform.Auth;
using Jarvis.Server.Tests.RealPrograms;
using Microsoft.AspNetCore.WebUtilities;

namespace Jarvis.Server.Tests.Platform.Auth;

/// <summary>A server that is set up for a real provider, npm's oidc-provider, on loopback.</summary>
internal sealed class OidcRig(ExternalProgram provider, TestServer server, string issuer) : IAsyncDisposable
{
    public const string ClientSecret = "a client+secret/for:tests";
    private const int MaxRedirects = 10;

    public TestServer Server => server;
    public string Issuer => issuer;

    /// <summary>The access token of the local administrator.</summary>
    public string AdminToken { get; private set; } = "";

    public OidcSettings Settings => CreateSettings(issuer);

    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    public static OidcSettings CreateSettings(string issuerUrl) =>
        new()
        {
            Enabled = true,
            Name = "Lab ID",
            Issuer = issuerUrl,
            ClientId = "jarvis",
            Scopes = "openid profile",
            GroupsClaim = "groups",
            SessionHours = 1,
            Mappings =
            [
                new() { Group = "admins", Role = "admin" },
                new()
                {
                    Group = "media",
                    Role = "operator",
                    Scope = new() { Pools = ["media"] },
                },
            ],
        };

    public static async Task<OidcRig> StartAsync()
    {
        var node = ExternalProgram.FindOrSkip("node", "node");
        var port = TestPorts.Next();
        var portText = port.ToString(CultureInfo.InvariantCulture);
        var program = await ExternalProgram.StartServerAsync(node, port, GetScriptPath(), portText);
        IAsyncDisposable started = program;
        try
        {
            var testServer = await TestServer.StartAsync(now: TimeProvider.System.GetUtcNow());
            var rig = new OidcRig(program, testServer, $"http://127.0.0.1:{portText}");
            started = rig;
            await rig.ControlAsync(new { redirectUri = new Uri(testServer.Address, "/sso.html") });
            rig.AdminToken = (await testServer.SignInAsync()).Access;
            await rig.SaveAsync(rig.Settings);
            return rig;
        }
        catch
        {
            await started.DisposeAsync();
            throw;
        }
    }

    public static async Task<JsonElement> ReadAsync(Task<HttpResponseMessage> request, HttpStatusCode expected)
    {
        using var response = await request;
        var text = await response.Content.ReadAsStringAsync(Cancellation);
        Assert.True(response.StatusCode == expected, $"{response.StatusCode}: {text}");
        return JsonElement.Parse(text.Length == 0 ? "null" : text);
    }

    /// <summary>A provider uses the real clock.</summary>
    public static void CatchUpWithRealTime(TestServer testServer)
    {
        var elapsed = TimeProvider.System.GetUtcNow() - testServer.Time.GetUtcNow();
        if (elapsed > TimeSpan.Zero)
        {
            testServer.Time.Advance(elapsed);
        }
    }

    public static OidcCallbackRequest ReadCallback(Uri address)
    {
        var query = QueryHelpers.ParseQuery(address.Query);
        return new()
        {
            State = query["state"].ToString(),
            Code = query.GetValueOrDefault("code"),
            Iss = query.GetValueOrDefault("iss"),
            Error = query.GetValueOrDefault("error"),
        };
    }

    /// <summary>Changes the provider's user or behavior. The script lists the fields.</summary>
    public async Task ControlAsync(object change)
    {
        using var response = await server.Http.PostAsJsonAsync($"{issuer}/control", change, Cancellation);
        response.EnsureSuccessStatusCode();
    }

    public Task<JsonElement> SaveAsync(OidcSettings settings) =>
        ReadAsync(
            server.SendAsync(HttpMethod.Put, "/api/oidc", new { settings, clientSecret = ClientSecret }, AdminToken),
            HttpStatusCode.OK
        );

    /// <summary>Starts a flow and signs in at the provider. Returns the response and Jarvis's cookie, if any.</summary>
    public async Task<(OidcCallbackRequest Callback, string? Cookie)> AuthorizeAsync(
        string basePath = "/api/auth/oidc",
        string? bearer = null
    )
    {
        using var response = await server.SendAsync(HttpMethod.Post, $"{basePath}/start", bearer: bearer);
        response.EnsureSuccessStatusCode();
        var authorization = await response.Content.ReadFromJsonAsync<OidcAuthorization>(Cancellation);
        var cookie = response.Headers.TryGetValues("Set-Cookie", out var cookies)
            ? cookies.Single().Split(';')[0]
            : null;
        var callback = await FollowRedirectsAsync(new(authorization!.Url));
        CatchUpWithRealTime(server);
        return (callback, cookie);
    }

    public async Task<HttpResponseMessage> CompleteAsync(OidcCallbackRequest callback, string? cookie)
    {
        using var request = new HttpRequestMessage(HttpMethod.Post, "/api/auth/oidc/callback");
        request.Content = JsonContent.Create(callback);
        if (cookie is not null)
        {
            request.Headers.Add("Cookie", cookie);
        }

        return await server.Http.SendAsync(request, Cancellation);
    }

    public async Task<HttpResponseMessage> TrySignInAsync()
    {
        var (callback, cookie) = await AuthorizeAsync();
        return await CompleteAsync(callback, cookie);
    }

    public async Task<SignedInUser> SignInAsync()
    {
        using var response = await TrySignInAsync();
        Assert.True(response.IsSuccessStatusCode, await response.Content.ReadAsStringAsync(Cancellation));
        return await SignedInUser.ReadAsync(response);
    }

    /// <summary>Runs a flow that belongs to a session: a confirmation or a test.</summary>
    public async Task<HttpResponseMessage> RunPopupAsync(string basePath, string bearer)
    {
        var (callback, _) = await AuthorizeAsync(basePath, bearer);
        return await server.SendAsync(HttpMethod.Post, $"{basePath}/callback", callback, bearer);
    }

    public async ValueTask DisposeAsync()
    {
        await server.DisposeAsync();
        await provider.DisposeAsync();
    }

    private static string GetScriptPath([CallerFilePath] string file = "") =>
        Path.GetFullPath("../../../../../web/tests/support/oidcProvider.mjs", Path.GetDirectoryName(file)!);

    private static async Task<OidcCallbackRequest> FollowRedirectsAsync(Uri address)
    {
        using var browser = new HttpClient(new SocketsHttpHandler { AllowAutoRedirect = false });
        browser.Timeout = TestTimeout.Hang;
        for (var redirects = 0; address.AbsolutePath != "/sso.html"; redirects++)
        {
            Assert.True(redirects < MaxRedirects, "The provider redirects in a loop.");
            var isSignInPage = address.AbsolutePath.StartsWith("/interaction/", StringComparison.Ordinal);
            using var request = new HttpRequestMessage(isSignInPage ? HttpMethod.Post : HttpMethod.Get, address);
            using var response = await browser.SendAsync(request, Cancellation);
            Assert.True(response.Headers.Location is not null, await response.Content.ReadAsStringAsync(Cancellation));
            address = new(address, response.Headers.Location);
        }

        return ReadCallback(address);
    }
}
