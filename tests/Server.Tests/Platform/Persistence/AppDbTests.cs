using Jarvis.Server.Platform.Persistence;
using Jarvis.Server.Tests.Compatibility;
using Microsoft.Data.Sqlite;
using Microsoft.Extensions.Configuration;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;
using Microsoft.Extensions.Options;
using Microsoft.Extensions.Time.Testing;

namespace Jarvis.Server.Tests.Platform.Persistence;

public sealed class AppDbTests : IDisposable
{
    private const string Pets = "CREATE TABLE pets (id INTEGER PRIMARY KEY, name TEXT NOT NULL UNIQUE)";
    private readonly TestFolder _folder = new();
    private readonly FakeTimeProvider _time = new();

    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    [Fact]
    public async Task A_feature_registers_its_own_table()
    {
        using (var host = await StartHostAsync(Pets))
        {
            await Db(host).WriteAsync(InsertPet("Rex"), Cancellation);
            await host.StopAsync(Cancellation);
        }

        using var restarted = await StartHostAsync(Pets);
        Assert.Equal("Rex", await QueryScalarAsync(restarted, "SELECT name FROM pets"));
        Assert.Null(Db(restarted).UnavailableReason);
        await restarted.StopAsync(Cancellation);
    }

    [Fact]
    public async Task A_later_migration_step_alters_the_existing_table()
    {
        using (var host = await StartHostAsync(Pets))
        {
            await Db(host).WriteAsync(InsertPet("Rex"), Cancellation);
            await host.StopAsync(Cancellation);
        }

        using var later = await StartHostAsync(Pets, "ALTER TABLE pets ADD COLUMN age INTEGER NOT NULL DEFAULT 7");
        Assert.Equal(7L, await QueryScalarAsync(later, "SELECT age FROM pets WHERE name = 'Rex'"));
        await later.StopAsync(Cancellation);
    }

    [Fact]
    public async Task A_failed_migration_changes_nothing_and_the_server_keeps_running()
    {
        using (var broken = await StartHostAsync(Pets, "CREATE TABLE toys (id INTEGER PRIMARY KEY)", "NONSENSE"))
        {
            Assert.Contains("NONSENSE", Db(broken).UnavailableReason, StringComparison.Ordinal);
            await broken.StopAsync(Cancellation);
        }

        using var good = await StartHostAsync(Pets);
        Assert.Equal(0L, await QueryScalarAsync(good, "SELECT count(*) FROM sqlite_master WHERE name = 'toys'"));
        Assert.Null(Db(good).UnavailableReason);
        await good.StopAsync(Cancellation);
    }

    [Fact]
    public async Task A_database_from_a_newer_release_is_not_opened()
    {
        using (var newer = await StartHostAsync(Pets, "CREATE TABLE toys (id INTEGER PRIMARY KEY)"))
        {
            await newer.StopAsync(Cancellation);
        }

        using var older = await StartHostAsync(Pets);

        Assert.Contains("newer release", Db(older).UnavailableReason, StringComparison.Ordinal);
        await older.StopAsync(Cancellation);
    }

    [Fact]
    public async Task An_invalid_database_file_is_reported_and_recreated_once_it_is_deleted()
    {
        await File.WriteAllTextAsync(_folder.File("jarvis.db"), new string('x', 5000), Cancellation);
        using var host = await StartHostAsync(Pets);
        var db = Db(host);
        Assert.Contains("not a database", db.UnavailableReason, StringComparison.Ordinal);
        Assert.Contains(
            "not a database",
            (await Assert.ThrowsAsync<SqliteException>(() => QueryScalarAsync(host, "SELECT 1"))).Message,
            StringComparison.Ordinal
        );
        await Assert.ThrowsAsync<SqliteException>(() => db.WriteAsync(InsertPet("Rex"), Cancellation));

        File.Delete(_folder.File("jarvis.db"));
        await Polling.UntilAsync("the database to open", _time, TimeSpan.FromSeconds(5), () =>
            db.UnavailableReason is null
        );

        Assert.Null(db.UnavailableReason);
        await db.WriteAsync(InsertPet("Rex"), Cancellation);
        Assert.Equal(1L, await QueryScalarAsync(host, "SELECT count(*) FROM pets"));
        await host.StopAsync(Cancellation);
    }

    [Fact]
    public async Task A_write_that_fails_changes_nothing_and_the_next_one_works()
    {
        using var host = await StartHostAsync(Pets);
        await Assert.ThrowsAsync<SqliteException>(() =>
            Db(host)
                .WriteAsync(
                    connection =>
                    {
                        InsertPet("Rex")(connection);
                        InsertPet("Rex")(connection);
                    },
                    Cancellation
                )
        );
        Assert.Equal(0L, await QueryScalarAsync(host, "SELECT count(*) FROM pets"));

        await Db(host).WriteAsync(InsertPet("Rex"), Cancellation);
        Assert.Equal(1L, await QueryScalarAsync(host, "SELECT count(*) FROM pets"));
        await host.StopAsync(Cancellation);
    }

    [Fact]
    public async Task Concurrent_writes_are_serialized()
    {
        using var host = await StartHostAsync(Pets);
        await Task.WhenAll(
            Enumerable
                .Range(0, 50)
                .Select(i => Task.Run(() => Db(host).WriteAsync(InsertPet($"pet {i}"), Cancellation), Cancellation))
        );
        Assert.Equal(50L, await QueryScalarAsync(host, "SELECT count(*) FROM pets"));
        await host.StopAsync(Cancellation);
    }

    [Fact]
    public async Task A_reader_cannot_write()
    {
        using var host = await StartHostAsync(Pets);
        await Assert.ThrowsAsync<SqliteException>(() =>
            QueryScalarAsync(host, "INSERT INTO pets (name) VALUES ('Rex')")
        );
        await host.StopAsync(Cancellation);
    }

    [Fact]
    public async Task Two_schemas_with_the_same_owner_are_rejected()
    {
        var builder = CreateBuilder(Pets);
        builder.AddSchema("pets", "CREATE TABLE others (id INTEGER PRIMARY KEY)");
        using var host = builder.Build();
        var error = await Assert.ThrowsAsync<InvalidOperationException>(() => host.StartAsync(Cancellation));
        Assert.Contains("pets", error.Message, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Only_the_owner_can_access_the_database_file()
    {
        using var host = await StartHostAsync(Pets);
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
        var builder = CreateBuilder(Pets);
        builder.Configuration["Data:Folder"] = folder;
        using var host = builder.Build();
        var error = await Assert.ThrowsAsync<OptionsValidationException>(() => host.StartAsync(Cancellation));
        Assert.Contains("a folder that the server can write to", error.Message, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Two_servers_do_not_share_a_folder()
    {
        using var first = await StartHostAsync(Pets);
        using var second = CreateBuilder(Pets).Build();
        var error = await Assert.ThrowsAsync<OptionsValidationException>(() => second.StartAsync(Cancellation));
        Assert.Contains(_folder.Path, error.Message, StringComparison.Ordinal);
        await first.StopAsync(Cancellation);
        first.Dispose();
        using var third = await StartHostAsync(Pets);
        await third.StopAsync(Cancellation);
    }

    public void Dispose() => _folder.Dispose();

    private static AppDb Db(IHost host) => host.Services.GetRequiredService<AppDb>();

    private static async Task<object?> QueryScalarAsync(IHost host, string sql) =>
        await Db(host)
            .ReadAsync(
                connection =>
                {
                    using var command = connection.CreateCommand();
                    command.CommandText = sql;
                    return command.ExecuteScalar();
                },
                Cancellation
            );

    private static Action<SqliteConnection> InsertPet(string name) =>
        connection =>
        {
            using var command = connection.CreateCommand();
            command.CommandText = "INSERT INTO pets (name) VALUES ($name)";
            command.Parameters.AddWithValue("$name", name);
            command.ExecuteNonQuery();
        };

    private HostApplicationBuilder CreateBuilder(params string[] steps)
    {
        var builder = Host.CreateEmptyApplicationBuilder(new HostApplicationBuilderSettings());
        builder.Services.AddLogging();
        builder.Services.AddSingleton<TimeProvider>(_time);
        builder.Configuration.AddInMemoryCollection([new("Data:Folder", _folder.Path)]);
        builder.AddPersistence();
        builder.AddSchema("pets", steps);
        return builder;
    }

    private async Task<IHost> StartHostAsync(params string[] steps)
    {
        var host = CreateBuilder(steps).Build();
        await host.StartAsync(Cancellation);
        return host;
    }
}
