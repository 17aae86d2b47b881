using System.Net;
using System.Net.Http.Json;
using System.Security.Cryptography;
using System.Text.Json;
using Jarvis.Platform.Auth;

namespace Jarvis.Server.Tests.Platform.Search;

[WithWorkers(WorkerGroups.Notifications | WorkerGroups.Home)]
public sealed class SearchApiTests(SharedServers shared) : IClassFixture<SharedServers>
{
    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    [Theory]
    [InlineData("admin", "smtp", "/settings/notifications", true)]
    [InlineData("viewer", "smtp", "/settings/notifications", false)]
    [InlineData("scoped", "smtp", "/settings/notifications", false)]
    [InlineData("viewer", "smtp", "/manual/guide--notifications#add-a-channel", true)]
    [InlineData("scoped", "take a snapshot", "create_snapshot", true)]
    [InlineData("viewer", "take a snapshot", "create_snapshot", false)]
    [InlineData("admin", "reboot node", "reboot_node", true)]
    [InlineData("scoped", "reboot node", "reboot_node", false)]
    [InlineData("admin", "destroy vm", "destroy_vm", false)]
    [InlineData("admin", "lock door", "lock_door", false)]
    [InlineData("admin", "copy file", "copy_file", false)]
    [InlineData("admin", "read file", "read_file", true)]
    [InlineData("admin", "cameras", "/cameras", false)]
    [InlineData("admin", "cameras", "/settings/cameras", true)]
    public async Task Results_depend_on_role_scope_and_configuration(string user, string text, string id, bool expected)
    {
        var ids = await SearchAsync(await shared.GetAsync(StartAsync), user, text);

        Assert.Equal(expected, ids.Contains(id));
    }

    [Fact]
    public async Task The_tools_of_configured_integrations_are_found()
    {
        using var folder = new TestFolder();
        using var key = ECDsa.Create(ECCurve.NamedCurves.nistP256);
        await File.WriteAllTextAsync(folder.File("key"), key.ExportECPrivateKeyPem(), Cancellation);
        if (!OperatingSystem.IsWindows())
        {
            File.SetUnixFileMode(folder.File("key"), UnixFileMode.UserRead);
        }

        await using var server = await TestServer.StartAsync([
            ("Ssh:Hosts:0:Address", "127.0.0.1"),
            ("Ssh:Hosts:0:KeyFile", folder.File("key")),
        ]);

        Assert.Contains("copy_file", await SearchAsync(server, "admin", "copy file"));
    }

    [Theory]
    [InlineData("/api/search", HttpStatusCode.OK)]
    [InlineData("/api/search?text=a&limit=0", HttpStatusCode.BadRequest)]
    [InlineData("/api/manual", HttpStatusCode.OK)]
    [InlineData("/api/manual/README", HttpStatusCode.OK)]
    [InlineData("/api/manual/guide--notifications", HttpStatusCode.OK)]
    [InlineData("/api/manual/development--decisions--assistant", HttpStatusCode.OK)]
    [InlineData("/api/manual/..--README", HttpStatusCode.NotFound)]
    public async Task The_routes_need_a_session_and_validate_their_input(string path, HttpStatusCode expected)
    {
        var server = await shared.GetAsync(StartAsync);

        using var anonymous = await server.SendAsync(HttpMethod.Get, path);
        using var response = await server.SendAsync(HttpMethod.Get, path, (await server.SignInAsync()).Access);

        Assert.Equal(HttpStatusCode.Unauthorized, anonymous.StatusCode);
        Assert.Equal(expected, response.StatusCode);
    }

    private static async Task<TestServer> StartAsync()
    {
        var server = await TestServer.StartAsync();
        await server.AddAccountAsync("viewer", AccountRole.Viewer, TestServer.Password);
        string[] pools = ["prod"];
        var scoped = new
        {
            name = "scoped",
            role = "operator",
            password = TestServer.Password,
            scope = new { pools },
        };
        using var response = await server.SendAsync(
            HttpMethod.Post,
            "/api/users",
            scoped,
            (await server.SignInAsync()).Access
        );
        response.EnsureSuccessStatusCode();
        return server;
    }

    private static async Task<List<string?>> SearchAsync(TestServer server, string user, string text)
    {
        var access = (await server.SignInAsync(user)).Access;
        using var response = await server.SendAsync(
            HttpMethod.Get,
            $"/api/search?text={Uri.EscapeDataString(text)}",
            access
        );
        var results = await response.Content.ReadFromJsonAsync<JsonElement>(Cancellation);
        return [.. results.EnumerateArray().Select(result => result.GetProperty("id").GetString())];
    }
}
