using System.Text;
using Dapper;
using Jarvis.Integrations.Clusters;
using Jarvis.Platform.Core;
using Jarvis.Server.Cli;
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

    [Fact]
    public async Task A_removed_secret_leaves_nothing_in_the_database_file()
    {
        List<string> values = [_database.QuerySingle<string>("SELECT token FROM pbs_servers")];
        using (
            var db = new AppDb(_data, TimeProvider.System, NullLogger<AppDb>.Instance, secretConversion: _conversion)
        )
        {
            await db.StartingAsync(TestContext.Current.CancellationToken);
            values.AddRange(db.Read(SecretRows.ListAll).Select(row => row.Value));
            await db.WriteAsync(
                connection => connection.Run("DELETE FROM documents WHERE kind <> ''"),
                TestContext.Current.CancellationToken
            );
        }

        var bytes = await File.ReadAllBytesAsync(_data.File(AppDb.Name), TestContext.Current.CancellationToken);
        var content = Encoding.Latin1.GetString(bytes);
        Assert.Equal(4, values.Count);
        Assert.All(values, value => Assert.DoesNotContain(value, content, StringComparison.Ordinal));
    }

    [Fact]
    public async Task A_rotation_covers_the_database_when_no_secret_file_is_left()
    {
        await StartAsync();
        _protector.AddKey();

        Assert.Equal(3, SecretRotation.Reencrypt(_protector));

        var currentKey = _protector.LoadKeyring()!.Current.Id;
        Assert.All(SecretRows.ListAll(_database), row => Assert.Equal(currentKey, SecretKey.Parse(row.Value)!.KeyId));
        Assert.Equal(Converted, ReadSecrets());
    }

    [Fact]
    public void A_command_reads_the_plain_text_token_of_a_folder_that_has_no_key_yet()
    {
        Array.ForEach([Keyring.FileName, SearchFile, TokenFile], name => File.Delete(_data.File(name)));
        _database.Run(
            "INSERT INTO clusters (key, name, address, learned_endpoints, learned_fingerprints, added_at) "
                + "VALUES ('lab', 'Lab', 'https://pve.test:8006/', '', '', 0)"
        );
        Directory.CreateDirectory(_data.File("clusters"));
        File.WriteAllText(_data.File("clusters/lab.token"), "throwaway-cluster");

        var cluster = Assert.Single(ClusterStore.ReadFrom(_data, new(_data.Path)).Added);

        Assert.Equal("throwaway-cluster", cluster.Token?.Value);
        Assert.False(File.Exists(_data.File(Keyring.FileName)));
    }

    [Fact]
    public void An_invalid_learned_address_affects_only_its_own_cluster()
    {
        _database.Run(
            """
            INSERT INTO clusters (key, name, address, learned_endpoints, learned_fingerprints, added_at)
            VALUES ('bad', 'Bad', 'https://pve.test:8006/', 'a\nb', 'a\nb', 0),
                ('good', 'Good', 'https://pve.test:8006/', 'https://a.test/' || char(10) || 'https://b.test/', '', 1)
            """
        );

        var clusters = ClusterStore.ReadFrom(_data, _protector).Added;

        Assert.NotNull(clusters[0].LoadError);
        Assert.Equal(["a.test", "b.test"], clusters[1].LearnedEndpoints.Select(endpoint => endpoint.Host));
    }

    [Fact]
    public void A_restore_skips_a_schedule_whose_approval_was_damaged_before_the_migration()
    {
        _database.Run(
            """
            INSERT INTO schedules (id, cluster, tool, targets, approval, schedule, time_zone, owner, created_at, paused)
            VALUES ('intact', 'lab', 'start_vm', '', '{}', '', 'UTC', 'ann', 0, 0),
                ('damaged', 'lab', 'start_vm', '', '{"tool', '', 'UTC', 'ann', 0, 0)
            """
        );
        Migrate();

        using var restored = RawDatabase.OpenReadOnly(_data.File(AppDb.Name));

        Assert.Equal("intact", Assert.Single(RawSchedules.Read(restored)).GetText("id"));
    }

    private void WriteFile(string name, string secret)
    {
        Directory.CreateDirectory(Path.GetDirectoryName(_data.File(name))!);
        _protector.WriteFile(_data.File(name), Encoding.UTF8.GetBytes(secret));
    }

    private void Migrate() =>
        AppDbMigrator.Migrate(_database, AppDbMigrator.Migrations, TimeProvider.System, _conversion);

    private async Task StartAsync()
    {
        using var db = new AppDb(_data, TimeProvider.System, NullLogger<AppDb>.Instance, secretConversion: _conversion);
        await db.StartingAsync(TestContext.Current.CancellationToken);
        Assert.Null(db.UnavailableReason);
    }

    private IEnumerable<string> ReadSecrets() =>
        SecretRows
            .ListAll(_database)
            .Select(row =>
                $"{row.Purpose}={(_protector.IsLost(row.Value) ? "lost" : _protector.Unprotect(row.Purpose, row.Value))}"
            )
            .Order(StringComparer.Ordinal);
}
