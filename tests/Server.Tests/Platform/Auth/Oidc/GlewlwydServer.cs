using System.Globalization;
using System.Net.Http.Json;
using System.Security.Cryptography;
using System.Text.Json.Nodes;
using Jarvis.Platform.Auth;
using Jarvis.Platform.Core;
using Jarvis.Server.Tests.RealPrograms;
using Microsoft.AspNetCore.WebUtilities;
using Microsoft.Data.Sqlite;

namespace Jarvis.Server.Tests.Platform.Auth;

/// <summary>Debian's Glewlwyd on loopback, with a new database and the user alice in the group media.</summary>
internal sealed class GlewlwydServer : IAsyncDisposable
{
    private const string UserPassword = "the password of alice";
    private readonly ExternalProgram _program;
    private readonly HttpClient _admin;

    private GlewlwydServer(ExternalProgram program, Uri address)
    {
        _program = program;
        _admin = CreateBrowser(address);
    }

    public string Issuer => new Uri(_admin.BaseAddress!, "/api/oidc").AbsoluteUri;

    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    public static async Task<GlewlwydServer> StartAsync(TestFolder folder)
    {
        var path = ExternalProgram.FindOrSkip("glewlwyd", "glewlwyd");
        // Either /usr, or the same tree unpacked among the test tools.
        var prefix = Path.GetFullPath("..", Path.GetDirectoryName(path)!);
        var port = TestPorts.Next();
        var address = string.Create(CultureInfo.InvariantCulture, $"http://127.0.0.1:{port}");
        await CreateDatabaseAsync(folder.File("glewlwyd.db"), prefix);
        var configuration = string.Create(
            CultureInfo.InvariantCulture,
            $$"""
            port={{port}}
            bind_address="127.0.0.1"
            external_url="{{address}}"
            login_url="login.html"
            api_prefix="api"
            log_mode="console"
            log_level="WARNING"
            cookie_secure=0
            user_module_path="{{prefix}}/lib/glewlwyd/user"
            user_middleware_module_path="{{Directory.CreateDirectory(folder.File("middleware")).FullName}}"
            client_module_path="{{prefix}}/lib/glewlwyd/client"
            user_auth_scheme_module_path="{{prefix}}/lib/glewlwyd/scheme"
            plugin_module_path="{{prefix}}/lib/glewlwyd/plugin"
            database={ type="sqlite3"; path="{{folder.File("glewlwyd.db")}}"; };
            """
        );
        await File.WriteAllTextAsync(folder.File("glewlwyd.conf"), configuration, Cancellation);
        var libraries = string.Join(':', Directory.GetDirectories($"{prefix}/lib", "*-linux-gnu*"));
        var program = await ExternalProgram.StartServerAsync(
            "/usr/bin/env",
            port,
            $"LD_LIBRARY_PATH={libraries}",
            path,
            "-c",
            folder.File("glewlwyd.conf")
        );
        var server = new GlewlwydServer(program, new(address));
        try
        {
            await server.ConfigureAsync();
            return server;
        }
        catch
        {
            await server.DisposeAsync();
            throw;
        }
    }

    public Task AddClientAsync(string id, string secret, string method, Uri redirectUri) =>
        SendAsync(
            _admin,
            HttpMethod.Post,
            "/api/client/",
            new JsonObject
            {
                ["client_id"] = id,
                ["password"] = secret,
                ["confidential"] = true,
                ["enabled"] = true,
                ["redirect_uri"] = new JsonArray(redirectUri.AbsoluteUri),
                ["authorization_type"] = new JsonArray("code"),
                ["token_endpoint_auth_method"] = new JsonArray(method),
                ["scope"] = new JsonArray(),
            }
        );

    /// <summary>Signs alice in with the requests of the sign-in page, and returns the provider's response.</summary>
    public async Task<OidcCallbackRequest> AuthorizeAsync(Uri authorization)
    {
        using var browser = CreateBrowser(_admin.BaseAddress!);
        var clientId = QueryHelpers.ParseQuery(authorization.Query)["client_id"];
        await SendAsync(browser, HttpMethod.Post, "/api/auth/", new { username = "alice", password = UserPassword });
        await SendAsync(browser, HttpMethod.Put, $"/api/auth/grant/{clientId}", new { scope = "openid" });
        using var response = await browser.GetAsync(new Uri($"{authorization.AbsoluteUri}&g_continue"), Cancellation);
        return OidcRig.ReadCallback(response.Headers.Location!);
    }

    public async ValueTask DisposeAsync()
    {
        _admin.Dispose();
        await _program.DisposeAsync();
    }

    private async Task ConfigureAsync()
    {
        using var key = RSA.Create(2048);
        // The account that the package's schema creates.
        await SendAsync(_admin, HttpMethod.Post, "/api/auth/", new { username = "admin", password = "password" });
        var parameters = new JsonObject
        {
            ["iss"] = Issuer,
            ["jwt-type"] = "rsa",
            ["jwt-key-size"] = "256",
            ["key"] = key.ExportPkcs8PrivateKeyPem(),
            ["cert"] = key.ExportSubjectPublicKeyInfoPem(),
            ["jwks-show"] = true,
            ["auth-type-code-enabled"] = true,
            ["auth-type-refresh-enabled"] = true,
            ["pkce-allowed"] = true,
            ["claims"] = new JsonArray(CreateClaim("groups", "scope"), CreateClaim("preferred_username", "username")),
        };
        await SendAsync(
            _admin,
            HttpMethod.Post,
            "/api/mod/plugin/",
            new
            {
                module = "oidc",
                name = "oidc",
                parameters,
            }
        );
        await SendAsync(
            _admin,
            HttpMethod.Post,
            "/api/user/",
            new
            {
                username = "alice",
                password = UserPassword,
                enabled = true,
                scope = new JsonArray("openid", "media"),
            }
        );
    }

    private static JsonObject CreateClaim(string name, string property) =>
        new()
        {
            ["name"] = name,
            ["user-property"] = property,
            ["type"] = "string",
            ["mandatory"] = true,
        };

    private static async Task CreateDatabaseAsync(string file, string prefix)
    {
        var schema = await File.ReadAllTextAsync(
            $"{prefix}/share/dbconfig-common/data/glewlwyd/install/sqlite3",
            Cancellation
        );
        await using var connection = new SqliteConnection($"Data Source={file};Pooling=False");
        await connection.OpenAsync(Cancellation);
        connection.Run($"BEGIN; {schema} COMMIT;");
    }

    private static HttpClient CreateBrowser(Uri address) =>
        new(new SocketsHttpHandler { AllowAutoRedirect = false }) { BaseAddress = address, Timeout = TestTimeout.Hang };

    private static async Task SendAsync(HttpClient browser, HttpMethod method, string path, object body)
    {
        using var request = new HttpRequestMessage(method, path) { Content = JsonContent.Create(body) };
        using var response = await browser.SendAsync(request, Cancellation);
        Assert.True(
            response.IsSuccessStatusCode,
            $"{path}: {response.StatusCode} {await response.Content.ReadAsStringAsync(Cancellation)}"
        );
    }
}
