using System.Runtime.Versioning;

namespace Jarvis.Server.Tests.Server.Cli;

[UnsupportedOSPlatform("windows")]
[WithWorkers(WorkerGroups.All)]
public sealed class BackupFolderTests : IDisposable
{
    private const UnixFileMode ReadOnly = UnixFileMode.UserRead | UnixFileMode.UserExecute;
    private readonly TestFolder _folder = new();

    public BackupFolderTests()
    {
        Directory.CreateDirectory(Data);
        Directory.CreateDirectory(Backups);
        File.WriteAllText(Path.Combine(Data, "note"), "content");
    }

    private string Data => _folder.File("data");
    private string Backups => _folder.File("home/backups");

    public void Dispose() => _folder.Dispose();

    [Fact]
    public async Task Retention_deletes_only_the_oldest_timestamped_backups()
    {
        string[] expired = ["jarvis-20200101-000000.tar.gz", "jarvis-20200102-000000.tar.gz.enc"];
        string[] kept = ["jarvis-20200103-000000.tar.gz", "jarvis-pre-upgrade-20190101-000000.tar.gz", "manual.tar.gz"];
        CreateBackups([.. expired, .. kept]);

        var run = await CliRun.ExecuteAsync("backup", Backups, "--keep", "2", "--data", Data);

        Assert.Equal((0, ""), (run.Code, run.Error));
        var created = Assert.Single(ListBackups().Except(kept));
        Assert.Contains($"Created {Path.Combine(Backups, created)}", run.Output, StringComparison.Ordinal);
        Assert.Empty(kept.Except(ListBackups()));
    }

    [Fact]
    public async Task Retention_keeps_the_new_backup_even_if_others_have_a_later_time()
    {
        CreateBackups("jarvis-29990101-000000.tar.gz");

        var run = await CliRun.ExecuteAsync("backup", Backups, "--keep=1", "--data", Data);

        Assert.Contains(
            $"Created {Path.Combine(Backups, Assert.Single(ListBackups()))}",
            run.Output,
            StringComparison.Ordinal
        );
    }

    [Fact]
    public async Task An_incomplete_backup_deletes_no_older_one()
    {
        await (await TestServer.StartAsync(data: Data)).DisposeAsync();
        File.Delete(Path.Combine(Data, "safety.db"));
        CreateBackups("jarvis-20200101-000000.tar.gz");

        var run = await CliRun.ExecuteAsync("backup", Backups, "--keep=1", "--data", Data);

        Assert.Contains("this backup is incomplete", run.Error, StringComparison.Ordinal);
        Assert.Equal(2, ListBackups().Length);
    }

    [Theory]
    [InlineData("", "0", "--keep must be a whole number of at least 1, not '0'")]
    [InlineData("", "all", "--keep must be a whole number of at least 1, not 'all'")]
    [InlineData("copy.tar.gz", "3", "--keep needs an existing folder")]
    public async Task An_invalid_retention_is_refused_before_the_backup(string name, string keep, string error)
    {
        var run = await CliRun.ExecuteAsync("backup", Path.Combine(Backups, name), "--keep", keep, "--data", Data);

        Assert.Equal(1, run.Code);
        Assert.Contains(error, run.Error, StringComparison.Ordinal);
        Assert.Empty(ListBackups());
    }

    [Theory]
    [InlineData("home", UnixFileMode.None, "permission denied for user")]
    [InlineData("home/backups", ReadOnly, "permission denied for user")]
    [InlineData("data", UnixFileMode.None, "Access to the data folder")]
    public async Task A_missing_permission_is_named_as_the_cause(string folder, UnixFileMode mode, string error)
    {
        File.SetUnixFileMode(_folder.File(folder), mode);
        using var backup = new JarvisProcess(["backup", Backups, "--data", Data]);

        var run = await backup.WaitForExitAsync();

        File.SetUnixFileMode(_folder.File(folder), ReadOnly | UnixFileMode.UserWrite);
        Assert.Equal(1, run.Code);
        Assert.Contains(error, run.Error, StringComparison.Ordinal);
    }

    private void CreateBackups(params string[] names)
    {
        foreach (var name in names)
        {
            File.WriteAllText(Path.Combine(Backups, name), "");
        }
    }

    private string[] ListBackups() =>
        [.. new DirectoryInfo(Backups).EnumerateFileSystemInfos().Select(entry => entry.Name)];
}
