using System.Text;
using Dapper;
using Jarvis.Platform.Core;
using Microsoft.Data.Sqlite;
using Microsoft.Extensions.Logging.Abstractions;

namespace Jarvis.Server.Tests.Platform.Core;

/// <summary>Starts with a data folder of format 5, whose secrets are in files and in columns.</summary>
public sealed class SecretConversionTests : IDisposable
{
    private const string SearchFile = "connections/web-search.secret";
    private const string TokenFile = "home/home-assistant.token";
    private static readonly string[] Converted =
    [
        "backup-server/vault/token=throwaway-pbs",
        "home-assistant//token=throwaway-home",
        "web-search//key=throwaway-search",
    ];
    private readonly TestFolder _root = new();
    private readonly DataFolder _data;
    private readonly SecretProtector _protector;
    private readonly SecretConversion _conversion;
    private readonly SqliteConnection _database;

    public SecretConversionTests()
    {
        _data = new(_root.File("data"));
        _protector = new(_data.Path);
        _conversion = new(_protector, NullLogger<SecretConversion>.Instance);
        _database = new SqliteFile(_data.File(AppDb.Name), TimeProvider.System).OpenWriter();
        var earlier = AppDbMigrator.Migrations.TakeWhile(migration =>
            !migration.Script.Contains("CREATE TABLE secrets", StringComparison.Ordinal)
        );
        AppDbMigrator.Migrate(_database, [.. earlier], TimeProvider.System);
        _database.Run("INSERT INTO home_settings (id, address, settings) VALUES (1, 'http://home.test/', '{}')");
        _database.Run(
            "INSERT INTO pbs_servers VALUES ('vault', 'Vault', 'https://pbs.test:8007/', NULL, $0, 0)",
            _protector.Protect("pbs/vault", "throwaway-pbs")
        );
        WriteFile(SearchFile, """{"engine":"Brave","address":"https://search.test","key":"throwaway-search"}""");
        WriteFile(TokenFile, "throwaway-home\n");
    }

    public void Dispose()
    {
        _database.Dispose();
        _root.Dispose();
    }

    [Fact]
    public void A_failed_migration_keeps_the_files_and_the_next_one_converts_them()
    {
        Assert.Throws<SqliteException>(() =>
            AppDbMigrator.Migrate(
                _database,
                [.. AppDbMigrator.Migrations, new("Later", "SELECT * FROM missing")],
                TimeProvider.System,
                _conversion
            )
        );
        Assert.False(_database.HasTable("secrets"));
        Assert.True(File.Exists(_data.File(SearchFile)) && File.Exists(_data.File(TokenFile)));

        Migrate();

        Assert.Equal(Converted, ReadSecrets());
        Assert.Equal(
            """{"engine":"Brave","address":"https://search.test"}""",
            _database.QuerySingle<string>("SELECT json FROM documents WHERE kind = 'web-search'")
        );
    }

    [Fact]
    public async Task The_files_of_a_process_that_was_killed_after_the_commit_are_deleted_by_the_next_start()
    {
        Migrate();
        Assert.True(File.Exists(_data.File(SearchFile)));

        await StartAsync();

        Assert.Equal(Converted, ReadSecrets());
        Assert.False(File.Exists(_data.File(SearchFile)) || File.Exists(_data.File(TokenFile)));
        Assert.Empty(SecretRows.ListConvertedFiles(_database));
    }

    [Fact]
    public async Task A_damaged_file_goes_to_the_quarantine_and_its_secret_counts_as_lost()
    {
        File.Copy(_data.File(SearchFile), _data.File(TokenFile), overwrite: true);

        await StartAsync();

        Assert.Equal([Converted[0], "home-assistant//token=lost", Converted[2]], ReadSecrets());
        Assert.True(File.Exists(_data.File($"{DataFiles.Quarantine}/upgrade/{TokenFile}")));
    }

    private void WriteFile(string name, string secret)
    {
        Directory.CreateDirectory(Path.GetDirectoryName(_data.File(name))!);
        _protector.WriteFile(_data.File(name), Encoding.UTF8.GetBytes(secret));
    }

    private void Migrate() => AppDbMigrator.Migrate(_database, AppDbMigrator.Migrations, TimeProvider.System, _conversion);

    private async Task StartAsync()
    {
        using var db = new AppDb(_data, TimeProvider.System, NullLogger<AppDb>.Instance, secretConversion: _conversion);
        await db.StartingAsync(TestContext.Current.CancellationToken);
        Assert.Null(db.UnavailableReason);
    }

    private IEnumerable<string> ReadSecrets() =>
        SecretRows
            .ListAll(_database)
            .Select(row => $"{row.Purpose}={(_protector.IsLost(row.Value) ? "lost" : _protector.Unprotect(row.Purpose, row.Value))}")
            .Order(StringComparer.Ordinal);
}
