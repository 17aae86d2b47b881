using System.Formats.Tar;
using System.IO.Compression;
using Jarvis.Platform.Core;

namespace Jarvis.Server.Tests.Platform.Core;

public sealed class UpgradeBackupTests : IDisposable
{
    private readonly TestFolder _folder = new();
    private readonly StorageHost _host;

    public UpgradeBackupTests() => _host = new(_folder.File("data"));

    private string Backups => _folder.File("backups");

    public void Dispose() => _folder.Dispose();

    [Fact]
    public void A_start_without_a_migration_takes_no_backup()
    {
        _host.Start();
        _host.Start();

        Assert.False(Directory.Exists(Backups));
    }

    [Theory]
    [InlineData(0)]
    [InlineData(2)]
    public async Task The_previous_release_can_restore_the_backup_even_if_the_upgrade_was_interrupted(int migrated)
    {
        _host.Start();
        _host.Version = 2;
        _host.CreateGuard().BeforeOpen("safety.db");
        _host.Start(migrated);

        _host.Start();

        Assert.All(StorageHost.StartOrder, name => Assert.Equal(2, _host.ReadVersion(name)));
        var archive = Assert.Single(Directory.GetFiles(Backups));
        Schema[] previous = [new("safety", ""), new("jarvis", ""), new("events", ""), new("history", "")];
        await new DataFolderRestore(_host.Folder, previous, _host.Time).RunAsync(
            archive,
            replace: true,
            TestContext.Current.CancellationToken
        );
        _host.Version = 1;
        _host.Start();
        Assert.All(StorageHost.StartOrder, name => Assert.Equal(1, _host.ReadVersion(name)));
    }

    [Fact]
    public void Nothing_is_migrated_until_the_backup_succeeds()
    {
        _host.Start();
        File.WriteAllText(Backups, "not a folder");
        _host.Version = 2;
        var guard = _host.CreateGuard();

        foreach (var name in StorageHost.StartOrder)
        {
            var error = Assert.Throws<IOException>(() => _host.Open(guard, name));
            Assert.Contains("pre-upgrade backup failed", error.Message, StringComparison.Ordinal);
            Assert.Equal(1, _host.ReadVersion(name));
        }

        File.Delete(Backups);
        _host.Time.Advance(TimeSpan.FromMinutes(1));
        _host.Open(guard, "jarvis.db");
        Assert.Equal(2, _host.ReadVersion("jarvis.db"));
        Assert.Single(Directory.GetFiles(Backups));
    }

    [Fact]
    public void Retention_deletes_only_the_oldest_pre_upgrade_backups()
    {
        _host.Settings.BackupFolder = _folder.File("elsewhere");
        _host.Settings.KeepUpgradeBackups = 2;
        Directory.CreateDirectory(_folder.File("elsewhere"));
        string[] earlier =
        [
            "jarvis-19970101-000000.tar.gz",
            "jarvis-pre-upgrade-19980101-000000.tar.gz",
            "jarvis-pre-upgrade-19990101-000000.tar.gz",
        ];
        foreach (var name in earlier)
        {
            File.WriteAllText(_folder.File($"elsewhere/{name}"), "");
        }

        _host.Start();
        _host.Version = 2;
        _host.Start();

        string[] expected = [earlier[0], earlier[2], "jarvis-pre-upgrade-20000101-000000.tar.gz"];
        Assert.Equal(
            expected,
            new DirectoryInfo(_folder.File("elsewhere")).GetFiles().Select(f => f.Name).Order(StringComparer.Ordinal)
        );
    }

    [Fact]
    public void The_end_of_an_upgrade_deletes_the_leftovers_of_a_killed_backup()
    {
        var partial = Path.Combine(Backups, $"jarvis-pre-upgrade-19990101-000000.tar.gz.{Guid.Empty:N}");
        Directory.CreateDirectory($"{partial}.d");
        string[] files = [partial, $"{partial}.secrets", $"{partial}.d/jarvis.db"];
        Array.ForEach(files, file => File.WriteAllText(file, ""));
        _host.Start();
        _host.Version = 2;

        _host.Start();

        var remaining = Assert.Single(Directory.GetFileSystemEntries(Backups));
        Assert.Equal("jarvis-pre-upgrade-20000101-000000.tar.gz", Path.GetFileName(remaining));
    }

    [Fact]
    public async Task Another_layout_keeps_the_backup_inside_the_data_folder_and_out_of_later_backups()
    {
        var host = new StorageHost(_folder.File("state"));
        host.Start();
        host.Version = 2;
        host.Start();

        Assert.Single(Directory.GetFiles(host.Folder.File("upgrade-backups")));
        var (_, manifest, _) = await new DataFolderBackup(host.Folder, host.Time).CreateAsync(
            _folder.Path,
            "test",
            TestContext.Current.CancellationToken
        );
        Assert.DoesNotContain(manifest.Files, file => file.Path.StartsWith("upgrade-", StringComparison.Ordinal));
    }

    [Fact]
    public async Task A_mount_point_and_a_damaged_history_do_not_block_the_upgrade()
    {
        _host.Start();
        Directory.CreateDirectory(_host.Folder.File("lost+found"));
        File.WriteAllText(_host.Folder.File("lost+found/#12"), "recovered by fsck");
        var history = File.ReadAllBytes(_host.Folder.File("history.db"));
        history.AsSpan(100).Fill(0xFF);
        File.WriteAllBytes(_host.Folder.File("history.db"), history);
        _host.Version = 2;

        _host.Open(_host.CreateGuard(), "jarvis.db");

        Assert.Equal(2, _host.ReadVersion("jarvis.db"));
        await using var archive = File.OpenRead(Assert.Single(Directory.GetFiles(Backups)));
        await using var reader = new TarReader(new GZipStream(archive, CompressionMode.Decompress));
        var names = new List<string>();
        while (await reader.GetNextEntryAsync(cancellationToken: TestContext.Current.CancellationToken) is { } entry)
        {
            names.Add(entry.Name);
        }

        Assert.Contains("data/jarvis.db", names);
        Assert.DoesNotContain("data/history.db", names);
        Assert.DoesNotContain("data/lost+found/#12", names);
    }

    [Fact]
    public void The_backup_can_be_turned_off()
    {
        _host.Start();
        _host.Settings.BackupBeforeMigration = false;
        _host.Version = 2;
        _host.Start();

        Assert.Equal(2, _host.ReadVersion("jarvis.db"));
        Assert.False(Directory.Exists(Backups));
    }
}
