using Jarvis.Platform.Auth;
using Jarvis.Platform.Core;
using Microsoft.Extensions.DependencyInjection;

namespace Jarvis.Server.Tests.Platform.Auth;

public sealed class MigrationTests
{
    [Fact]
    public async Task Accounts_and_sessions_of_schema_version_1_are_migrated()
    {
        using var data = new TestFolder();
        var session = Guid.NewGuid();
        var now = new DateTimeOffset(2026, 6, 1, 12, 0, 0, TimeSpan.Zero);
        await using (
            var connection = new SqliteFile(
                data.File("jarvis.db"),
                TimeProvider.System,
                new Schema("auth", AppDbMigrator.Baseline.Single(schema => schema.Owner == "auth").Steps[0])
            ).OpenWriter()
        )
        await using (var command = connection.CreateCommand())
        {
            command.CommandText = """
                INSERT INTO accounts VALUES ('mira', 'Admin', 'hash', $at, $at);
                INSERT INTO sessions VALUES ($id, 'mira', x'00112233445566778899aabbccddeeff', $at, '10.0.0.1', 'a browser', 3, $at, $end)
                """;
            command.Parameters.AddWithValue("$id", session.ToByteArray());
            command.Parameters.AddWithValue("$at", now.ToUnixTimeMilliseconds());
            command.Parameters.AddWithValue("$end", now.AddDays(30).ToUnixTimeMilliseconds());
            await command.ExecuteNonQueryAsync(TestContext.Current.CancellationToken);
        }

        await using var server = await TestServer.StartAsync(data: data.Path, now: now);
        var active = await server
            .Services.GetRequiredService<SessionService>()
            .FindAsync(session, TestContext.Current.CancellationToken);
        Assert.Equal(
            ("mira", AccountRole.Admin, false, now.AddDays(30)),
            (active!.User, active.Role, active.IsWall, active.ExpiresAt)
        );
        Assert.Equal((3, "10.0.0.1"), (active.Row.Generation, active.Row.Address));
        await server.SignInAsync();
        var store = server.Services.GetRequiredService<AccountStore>();
        Assert.True(await store.RemoveAsync("mira", TestContext.Current.CancellationToken));
        var sessionStore = server.Services.GetRequiredService<SessionStore>();
        Assert.DoesNotContain(
            await sessionStore.LoadActiveSessionsAsync(now, TestContext.Current.CancellationToken),
            s => s.Session.User == "mira"
        );
    }
}
