using System.Net;
using System.Net.Http.Json;
using System.Text.Json;
using System.Text.RegularExpressions;
using Jarvis.Platform.Auth;
using Jarvis.Platform.Core;
using Microsoft.Data.Sqlite;
using Microsoft.Extensions.DependencyInjection;

namespace Jarvis.Server.Tests.Platform.Auth;

[WithWorkers(WorkerGroups.All)]
public sealed partial class EmergencyTests
{
    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    [Fact]
    public async Task Console_code_signs_in_the_administrator_once_without_database_and_password_file()
    {
        using var data = await CreateCorruptDatabaseAsync();
        await using var server = await TestServer.StartAsync(
            [("Auth:AdminUser", "root")],
            data: data.Path,
            password: null
        );
        var code = ExtractCode(await server.ConsoleOutput.NextAsync(), "root");

        using var other = await server.LoginAsync("admin", code);
        await ProblemResponse.AssertAsync(HttpStatusCode.Unauthorized, "EMERGENCY_CODE", other);
        using var wrong = await server.LoginAsync("root", "wrong");
        await ProblemResponse.AssertAsync(HttpStatusCode.Unauthorized, "EMERGENCY_CODE", wrong);
        var session = await server.SignInAsync("root", code.Replace('-', ' ').ToLowerInvariant());
        Assert.True(session.Body.GetProperty("emergency").GetBoolean());
        Assert.Equal("admin", session.Body.GetProperty("role").GetString());
        using var clusters = await server.SendAsync(HttpMethod.Get, "/api/clusters", session.Access);
        Assert.Equal(HttpStatusCode.OK, clusters.StatusCode);
        using var users = await server.SendAsync(HttpMethod.Get, "/api/users", session.Access);
        await ProblemResponse.AssertAsync(HttpStatusCode.ServiceUnavailable, "DATABASE_UNAVAILABLE", users);
        using var password = await server.SendAsync(
            HttpMethod.Post,
            "/api/auth/password",
            new { current = code, next = "some password" },
            session.Access
        );
        await ProblemResponse.AssertAsync(HttpStatusCode.ServiceUnavailable, "DATABASE_UNAVAILABLE", password);

        using var reused = await server.LoginAsync("root", code);
        await ProblemResponse.AssertAsync(HttpStatusCode.Unauthorized, "EMERGENCY_CODE", reused);
    }

    [Fact]
    public async Task New_code_is_printed_after_a_failed_sign_in_at_most_once_a_minute()
    {
        using var data = await CreateCorruptDatabaseAsync();
        await using var server = await TestServer.StartAsync(data: data.Path, password: null);
        var first = ExtractCode(await server.ConsoleOutput.NextAsync());
        for (var i = 0; i < 30; i++)
        {
            (await server.LoginAsync(password: "wrong")).Dispose();
        }

        Assert.True(server.ConsoleOutput.IsEmpty);

        await server.SignInAsync(password: first);
        (await server.LoginAsync(password: "wrong")).Dispose();
        Assert.True(server.ConsoleOutput.IsEmpty);
        server.Time.Advance(EmergencyCode.MinPrintInterval);
        (await server.LoginAsync(password: "wrong")).Dispose();
        var second = ExtractCode(await server.ConsoleOutput.NextAsync());
        Assert.NotEqual(first, second);

        server.Time.Advance(EmergencyCode.Lifetime);
        using var expired = await server.LoginAsync(password: second);
        await ProblemResponse.AssertAsync(HttpStatusCode.Unauthorized, "EMERGENCY_CODE", expired);
        await server.SignInAsync(password: ExtractCode(await server.ConsoleOutput.NextAsync()));
    }

    [Fact]
    public async Task Emergency_sign_in_works_with_a_database_of_a_newer_version()
    {
        using var data = new TestFolder();
        await using (var server = await TestServer.StartAsync(data: data.Path))
        {
            await server.SignInAsync();
        }

        await using (var connection = new SqliteConnection($"Data Source={data.File("jarvis.db")};Pooling=False"))
        {
            await connection.OpenAsync(Cancellation);
            await using var command = connection.CreateCommand();
            command.CommandText = "UPDATE schema_versions SET version = 99 WHERE owner = 'auth'";
            await command.ExecuteNonQueryAsync(Cancellation);
        }

        await using var restarted = await TestServer.StartAsync(data: data.Path, password: null);
        var session = await restarted.SignInAsync(password: ExtractCode(await restarted.ConsoleOutput.NextAsync()));
        using var health = await restarted.SendAsync(HttpMethod.Get, "/api/health", session.Access);
        Assert.Contains(
            "emergency",
            await health.Content.ReadAsStringAsync(Cancellation),
            StringComparison.OrdinalIgnoreCase
        );
        using var setup = await restarted.SendAsync(HttpMethod.Get, "/api/setup", session.Access);
        var state = await setup.Content.ReadFromJsonAsync<JsonElement>(Cancellation);
        Assert.False(state.GetProperty("needsAdmin").GetBoolean());
        Assert.False(state.GetProperty("offered").GetBoolean());
    }

    [Fact]
    public async Task Emergency_session_ends_when_the_database_is_available_again()
    {
        using var data = await CreateCorruptDatabaseAsync();
        await using var server = await TestServer.StartAsync(data: data.Path);
        var session = await server.SignInAsync();
        Assert.True(session.Body.GetProperty("emergency").GetBoolean());
        File.Delete(data.File("jarvis.db"));
        var db = server.Services.GetRequiredService<AppDb>();
        await db.StartingAsync(Cancellation);
        Assert.Null(db.UnavailableReason);

        using var me = await server.SendAsync(HttpMethod.Get, "/api/auth/me", session.Access);
        Assert.Equal(HttpStatusCode.Unauthorized, me.StatusCode);
        var normalSession = await server.SignInAsync();
        Assert.False(normalSession.Body.GetProperty("emergency").GetBoolean());
    }

    [Fact]
    public async Task Emergency_session_is_not_extended_by_refreshing()
    {
        using var data = await CreateCorruptDatabaseAsync();
        await using var server = await TestServer.StartAsync(data: data.Path);
        var session = await server.SignInAsync();
        server.Time.Advance(SessionService.EmergencyLifetime - TimeSpan.FromMinutes(1));
        using var renewed = await server.SendAsync(HttpMethod.Post, "/api/auth/refresh", cookie: session.RefreshCookie);
        var next = await SignedInUser.ReadAsync(renewed);
        server.Time.Advance(TimeSpan.FromMinutes(1));
        using var me = await server.SendAsync(HttpMethod.Get, "/api/auth/me", next.Access);
        Assert.Equal(HttpStatusCode.Unauthorized, me.StatusCode);
    }

    [Fact]
    public async Task Single_failed_query_does_not_enable_emergency_sign_in()
    {
        await using var server = await TestServer.StartAsync();
        await server.SignInAsync();
        await server
            .Services.GetRequiredService<AppDb>()
            .WriteAsync(
                connection =>
                {
                    using var command = connection.CreateCommand();
                    command.CommandText = "ALTER TABLE accounts RENAME TO out_of_reach";
                    command.ExecuteNonQuery();
                },
                Cancellation
            );
        using var response = await server.LoginAsync();
        await ProblemResponse.AssertAsync(HttpStatusCode.ServiceUnavailable, "DATABASE_UNAVAILABLE", response);
    }

    [Fact]
    public async Task With_a_password_file_no_code_is_printed()
    {
        using var data = await CreateCorruptDatabaseAsync();
        await using var server = await TestServer.StartAsync(data: data.Path);
        (await server.LoginAsync(password: "wrong")).Dispose();
        await server.SignInAsync();
        Assert.True(server.ConsoleOutput.IsEmpty);
    }

    private static string ExtractCode(string text, string user = "admin")
    {
        Assert.Contains($"    {user}\n", text.ReplaceLineEndings("\n"), StringComparison.Ordinal);
        return Code.Match(text).Value;
    }

    private static async Task<TestFolder> CreateCorruptDatabaseAsync()
    {
        var data = new TestFolder();
        await File.WriteAllTextAsync(data.File("jarvis.db"), new string('x', 8192), Cancellation);
        return data;
    }

    [GeneratedRegex("[0-9A-Z]{5}(-[0-9A-Z]{5}){4}")]
    private static partial Regex Code { get; }
}
