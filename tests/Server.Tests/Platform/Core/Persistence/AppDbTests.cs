using Jarvis.Platform.Core;
using Microsoft.Data.Sqlite;
using Microsoft.Extensions.Configuration;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;
using Microsoft.Extensions.Options;
using Microsoft.Extensions.Time.Testing;

namespace Jarvis.Server.Tests.Platform.Core;

public sealed class AppDbTests : IDisposable
{
    private readonly TestFolder _folder = new();
    private readonly FakeTimeProvider _time = new();

    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    [Fact]
    public async Task A_row_survives_a_restart()
    {
        using (var host = await StartHostAsync())
        {
            await Db(host).WriteAsync(InsertAlias("Rex"), Cancellation);
            await host.StopAsync(Cancellation);
        }

        using var restarted = await StartHostAsync();
        Assert.Equal("Rex", await QueryScalarAsync(restarted, "SELECT name FROM pseudonyms"));
        Assert.Null(Db(restarted).UnavailableReason);
        await restarted.StopAsync(Cancellation);
    }

    [Fact]
    public async Task Closing_the_database_waits_for_a_write_in_progress()
    {
        using (var host = await StartHostAsync())
        {
            await host.StopAsync(Cancellation);
            var db = Db(host);
            var closer = new Thread(db.Dispose);

            await db.WriteAsync(
                connection =>
                {
                    closer.Start();
                    SpinWait.SpinUntil(() => !closer.IsAlive || closer.ThreadState.HasFlag(ThreadState.WaitSleepJoin));
                    InsertAlias("Rex")(connection);
                },
                Cancellation
            );
            closer.Join();

            await Assert.ThrowsAsync<ObjectDisposedException>(() => db.WriteAsync(InsertAlias("Tom"), Cancellation));
        }

        using var restarted = await StartHostAsync();
        Assert.Equal("Rex", await QueryScalarAsync(restarted, "SELECT group_concat(name) FROM pseudonyms"));
        await restarted.StopAsync(Cancellation);
    }

    [Fact]
    public async Task An_invalid_database_file_is_reported_and_recreated_once_it_is_deleted()
    {
        await File.WriteAllTextAsync(_folder.File("jarvis.db"), new string('x', 5000), Cancellation);
        using var host = await StartHostAsync();
        var db = Db(host);
        Assert.Contains("not a database", db.UnavailableReason, StringComparison.Ordinal);
        Assert.Contains(
            "not a database",
            (await Assert.ThrowsAsync<SqliteException>(() => QueryScalarAsync(host, "SELECT 1"))).Message,
            StringComparison.Ordinal
        );
        await Assert.ThrowsAsync<SqliteException>(() => db.WriteAsync(InsertAlias("Rex"), Cancellation));

        File.Delete(_folder.File("jarvis.db"));
        await Polling.UntilAsync("the database to open", () =>
        {
            _time.Advance(TimeSpan.FromSeconds(5));
            return db.UnavailableReason is null;
        });

        Assert.Null(db.UnavailableReason);
        await db.WriteAsync(InsertAlias("Rex"), Cancellation);
        Assert.Equal(1L, await QueryScalarAsync(host, "SELECT count(*) FROM pseudonyms"));
        await host.StopAsync(Cancellation);
    }

    [Fact]
    public async Task A_write_that_fails_changes_nothing_and_the_next_one_works()
    {
        using var host = await StartHostAsync();
        await Assert.ThrowsAsync<SqliteException>(() =>
            Db(host)
                .WriteAsync(
                    connection =>
                    {
                        InsertAlias("Rex")(connection);
                        InsertAlias("Rex")(connection);
                    },
                    Cancellation
                )
        );
        Assert.Equal(0L, await QueryScalarAsync(host, "SELECT count(*) FROM pseudonyms"));

        await Db(host).WriteAsync(InsertAlias("Rex"), Cancellation);
        Assert.Equal(1L, await QueryScalarAsync(host, "SELECT count(*) FROM pseudonyms"));
        await host.StopAsync(Cancellation);
    }

    [Fact]
    public async Task A_commit_that_fails_is_rolled_back()
    {
        using var host = await StartHostAsync();
        var db = Db(host);
        var isCommitted = false;

        await Assert.ThrowsAsync<SqliteException>(() =>
            db.WriteAsync(
                connection =>
                {
                    db.Transaction.OnCommit(() => isCommitted = true);
                    InsertAlias("Rex")(connection);
                    connection.Run("PRAGMA defer_foreign_keys = ON");
                    connection.Run("INSERT INTO document_history VALUES ('none', 'none', 1, '{}')");
                },
                Cancellation
            )
        );

        await db.WriteAsync(InsertAlias("Tom"), Cancellation);
        Assert.False(isCommitted);
        Assert.Equal("Tom", await QueryScalarAsync(host, "SELECT group_concat(name) FROM pseudonyms"));
        await host.StopAsync(Cancellation);
    }

    [Fact]
    public async Task Concurrent_writes_are_serialized()
    {
        using var host = await StartHostAsync();
        await Task.WhenAll(
            Enumerable
                .Range(0, 50)
                .Select(i => Task.Run(() => Db(host).WriteAsync(InsertAlias($"guest {i}"), Cancellation), Cancellation))
        );
        Assert.Equal(50L, await QueryScalarAsync(host, "SELECT count(*) FROM pseudonyms"));
        await host.StopAsync(Cancellation);
    }

    [Fact]
    public async Task A_reader_cannot_write()
    {
        using var host = await StartHostAsync();
        await Assert.ThrowsAsync<SqliteException>(() =>
            QueryScalarAsync(host, "INSERT INTO pseudonyms (name, alias) VALUES ('Rex', 'Rex')")
        );
        await host.StopAsync(Cancellation);
    }

    [Fact]
    public async Task Only_the_owner_can_access_the_database_file()
    {
        using var host = await StartHostAsync();
        await host.StopAsync(Cancellation);
        Assert.True(
            OperatingSystem.IsWindows()
                || File.GetUnixFileMode(_folder.File("jarvis.db")) == (UnixFileMode.UserRead | UnixFileMode.UserWrite)
        );
    }

    [Theory]
    [InlineData("")]
    [InlineData("  ")]
    public async Task An_empty_folder_setting_is_rejected(string folder)
    {
        var builder = CreateBuilder();
        builder.Configuration["Data:Folder"] = folder;
        using var host = builder.Build();
        var error = await Assert.ThrowsAsync<OptionsValidationException>(() => host.StartAsync(Cancellation));
        Assert.Contains("a folder that the server can write to", error.Message, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Two_servers_do_not_share_a_folder()
    {
        using var first = await StartHostAsync();
        using var second = CreateBuilder().Build();
        var error = await Assert.ThrowsAsync<OptionsValidationException>(() => second.StartAsync(Cancellation));
        Assert.Contains(_folder.Path, error.Message, StringComparison.Ordinal);
        await first.StopAsync(Cancellation);
        first.Dispose();
        using var third = await StartHostAsync();
        await third.StopAsync(Cancellation);
    }

    public void Dispose() => _folder.Dispose();

    private static AppDb Db(IHost host) => host.Services.GetRequiredService<AppDb>();

    private static async Task<object?> QueryScalarAsync(IHost host, string sql) =>
        await Db(host)
            .ReadAsync(
                connection =>
                {
                    using var command = connection.Command(sql);
                    return command.ExecuteScalar();
                },
                Cancellation
            );

    private static Action<SqliteConnection> InsertAlias(string name) =>
        connection => connection.Run("INSERT INTO pseudonyms (name, alias) VALUES ($0, $0)", name);

    private HostApplicationBuilder CreateBuilder()
    {
        var builder = Host.CreateEmptyApplicationBuilder(new HostApplicationBuilderSettings());
        builder.Services.AddLogging();
        builder.Services.AddSingleton<TimeProvider>(_time);
        builder.Configuration.AddInMemoryCollection([new("Data:Folder", _folder.Path)]);
        builder.AddPersistence();
        return builder;
    }

    private async Task<IHost> StartHostAsync()
    {
        var host = CreateBuilder().Build();
        await host.StartAsync(Cancellation);
        return host;
    }
}
