using System.Formats.Tar;
using System.IO.Compression;
using System.Net;
using System.Security.Cryptography;
using System.Text;
using Jarvis.Integrations.Clusters;
using Jarvis.Platform.Auth;
using Jarvis.Platform.Core;
using Jarvis.Platform.Events;
using Jarvis.Server.Tests.Platform.Events;
using Microsoft.Data.Sqlite;
using Microsoft.Extensions.DependencyInjection;

namespace Jarvis.Server.Tests.Server.Cli;

[WithWorkers(WorkerGroups.All)]
public sealed class BackupTests : IDisposable
{
    private readonly TestFolder _folder = new();

    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    private string Data => _folder.File("data");
    private string Archive => _folder.File("copy.tar.gz");

    private string KeyOption => $"--recovery-key-file={Path.Combine(Data, RecoveryKey.FileName)}";

    public void Dispose() => _folder.Dispose();

    [Fact]
    public async Task A_backup_taken_during_writes_restores_a_consistent_server()
    {
        SignedInUser session;
        long before,
            after;
        await using (
            var server = await TestServer.StartAsync(
                [("Server:Address", "0.0.0.0"), ("Tls:Names:0", "jarvis.test")],
                Data
            )
        )
        {
            await FillAsync(server);
        }

        await using (var server = await TestServer.StartAsync(data: Data))
        {
            await server.AddAccountAsync("vera", AccountRole.Viewer, "her own password");
            session = await server.SignInAsync();
            var events = server.Services.GetRequiredService<EventLog>();
            before = await events.AppendAsync(EventLogFixture.CreateEvent("before"), Cancellation);
            using var writing = CancellationTokenSource.CreateLinkedTokenSource(Cancellation);
            var writer = WriteContinuouslyAsync(server, writing.Token);

            var run = await CliRun.ExecuteAsync("backup", Archive, "--data", Data);

            await writing.CancelAsync();
            await writer;
            after = await events.AppendAsync(EventLogFixture.CreateEvent("after"), Cancellation);
            Assert.Equal((0, ""), (run.Code, run.Error));
            Assert.Contains("encrypted with the recovery key", run.Output, StringComparison.Ordinal);
        }

        if (!OperatingSystem.IsWindows())
        {
            Assert.Equal(UnixFileMode.UserRead | UnixFileMode.UserWrite, File.GetUnixFileMode(Archive));
        }

        Assert.Equal(
            ["copy.tar.gz", "data"],
            Directory.EnumerateFileSystemEntries(_folder.Path).Select(Path.GetFileName).Order(StringComparer.Ordinal)
        );
        var restoreFolder = _folder.File("elsewhere");
        Assert.Equal(0, (await CliRun.ExecuteAsync("restore", Archive, "--data", restoreFolder, KeyOption)).Code);
        var restoredRows = QueryRows(
            Path.Combine(restoreFolder, "events.db"),
            "SELECT id, hex(hash) FROM events ORDER BY id"
        );
        var originalRows = QueryRows(Path.Combine(Data, "events.db"), "SELECT id, hex(hash) FROM events ORDER BY id");
        Assert.InRange(restoredRows.Count, before, after);
        Assert.Equal(originalRows.Take(restoredRows.Count), restoredRows);

        await using var restored = await TestServer.StartAsync(data: restoreFolder, password: null);
        using var renewed = await restored.SendAsync(
            HttpMethod.Post,
            "/api/auth/refresh",
            cookie: session.RefreshCookie
        );
        Assert.Equal(HttpStatusCode.OK, renewed.StatusCode);
        Assert.Equal(
            "vera",
            (await restored.SignInAsync("vera", "her own password")).Body.GetProperty("user").GetString()
        );
        var log = restored.Services.GetRequiredService<EventLog>();
        var verified = await log.VerifyAsync(Cancellation);
        Assert.True(verified.Ok, verified.Reason);
    }

    [Fact]
    public async Task Cache_files_are_not_backed_up()
    {
        await (await TestServer.StartAsync(data: Data)).DisposeAsync();
        await File.WriteAllTextAsync(Path.Combine(Data, "piece-meanings.cache"), "numbers", Cancellation);

        Assert.Equal(0, (await CliRun.ExecuteAsync("backup", Archive, "--data", Data)).Code);

        Assert.Equal(
            0,
            (
                await CliRun.ExecuteWithInputAsync(
                    RecoveryKey.Find(new(Data))!.Text,
                    "restore",
                    Archive,
                    "--data",
                    _folder.File("elsewhere")
                )
            ).Code
        );
        Assert.Empty(Directory.GetFiles(_folder.File("elsewhere"), "*.cache"));
    }

    [Fact]
    public async Task A_named_pipe_left_by_the_demo_does_not_block_the_backup()
    {
        await using (await TestServer.StartAsync(data: Data)) { }

        var pipes = Directory.CreateDirectory(Path.Combine(Data, "demo", "ssh"));
        using (var mkfifo = System.Diagnostics.Process.Start("mkfifo", [Path.Combine(pipes.FullName, "life")]))
        {
            await mkfifo.WaitForExitAsync(Cancellation);
        }

        Assert.Equal(
            0,
            (
                await CliRun.ExecuteAsync("backup", Archive, "--data", Data).WaitAsync(TestTimeout.Hang, Cancellation)
            ).Code
        );
    }

    [Fact]
    public async Task Restore_preserves_every_row_file_and_file_mode()
    {
        await using (
            var server = await TestServer.StartAsync(
                [("Server:Address", "0.0.0.0"), ("Demo:Scenario", "homelab")],
                Data
            )
        )
        {
            await FillAsync(server);
        }

        Directory.CreateDirectory(Path.Combine(Data, "secrets"));
        await File.WriteAllTextAsync(Path.Combine(Data, "secrets", "token-lab"), "jarvis@pve!watch=0", Cancellation);
        if (!OperatingSystem.IsWindows())
        {
            File.SetUnixFileMode(Path.Combine(Data, "secrets", "token-lab"), UnixFileMode.UserRead);
        }

        _ = RecoveryKey.LoadOrCreate(new(Data));
        var before = DescribeFolder(Data);
        Assert.Superset(
            new HashSet<string>
            {
                "events.db",
                "history.db",
                "jarvis.db",
                "safety.db",
                "safety.key",
                "events.key",
                "signing.key",
                "tls/ca.pem",
                "tls/ca.key",
                "demo/token",
                "secrets/token-lab",
            },
            before.Keys.ToHashSet()
        );

        Assert.Equal(0, (await CliRun.ExecuteAsync("backup", Archive, "--data", Data)).Code);
        var restoreFolder = _folder.File("a/b/elsewhere");
        Directory.CreateDirectory(_folder.File("a/b"));
        Assert.Equal(0, (await CliRun.ExecuteAsync("restore", Archive, "--data", restoreFolder + "/", KeyOption)).Code);
        Assert.Equal(before, DescribeFolder(restoreFolder));
        foreach (
            var folder in Directory
                .EnumerateDirectories(restoreFolder, "*", SearchOption.AllDirectories)
                .Append(restoreFolder)
        )
        {
            if (!OperatingSystem.IsWindows())
            {
                Assert.Equal(
                    UnixFileMode.UserRead | UnixFileMode.UserWrite | UnixFileMode.UserExecute,
                    File.GetUnixFileMode(folder)
                );
            }
        }
    }

    [Fact]
    public async Task A_non_empty_folder_is_moved_aside_only_with_replace()
    {
        await CreateBackupAsync();
        var rejected = await CliRun.ExecuteAsync("restore", Archive, "--data", Data);
        Assert.Equal(1, rejected.Code);
        Assert.Contains("is not empty. Use --replace to move it aside", rejected.Error, StringComparison.Ordinal);

        await File.WriteAllTextAsync(Path.Combine(Data, "signing.key"), "changed since", Cancellation);
        var replaced = await CliRun.ExecuteAsync("restore", Archive, "--data", Data, "--replace");
        Assert.Equal(0, replaced.Code);
        var previousFolder = Assert.Single(Directory.EnumerateDirectories(_folder.Path, "data.before-*"));
        Assert.Contains(previousFolder, replaced.Output, StringComparison.Ordinal);
        Assert.Equal(
            "changed since",
            await File.ReadAllTextAsync(Path.Combine(previousFolder, "signing.key"), Cancellation)
        );
        Assert.Equal(32, new SecretProtector(Data).ReadFile(Path.Combine(Data, "signing.key")).Length);
    }

    [Fact]
    public async Task A_folder_with_only_lost_and_found_needs_no_replace_and_its_files_are_kept()
    {
        await CreateBackupAsync();
        var target = _folder.File("volume");
        Directory.CreateDirectory(Path.Combine(target, "lost+found"));
        await File.WriteAllTextAsync(Path.Combine(target, "lost+found", "#12"), "recovered", Cancellation);

        var run = await CliRun.ExecuteWithInputAsync(
            RecoveryKey.Find(new(Data))!.Text,
            "restore",
            Archive,
            "--data",
            target
        );

        Assert.Equal(0, run.Code);
        Assert.True(File.Exists(Path.Combine(target, "jarvis.db")));
        var previousFolder = Assert.Single(Directory.EnumerateDirectories(_folder.Path, "volume.before-*"));
        Assert.True(File.Exists(Path.Combine(previousFolder, "lost+found", "#12")));
    }

    [Fact]
    public async Task Nothing_is_restored_while_a_server_uses_the_folder()
    {
        await CreateBackupAsync();
        await using var server = await TestServer.StartAsync(data: Data);
        var run = await CliRun.ExecuteAsync("restore", Archive, "--data", Data, "--replace");
        Assert.Equal(1, run.Code);
        Assert.Contains("a server is using", run.Error, StringComparison.Ordinal);
        Assert.Equal(
            ["copy.tar.gz", "data"],
            Directory.EnumerateFileSystemEntries(_folder.Path).Select(Path.GetFileName).Order(StringComparer.Ordinal)
        );
    }

    [Theory]
    [InlineData("cut")]
    [InlineData("changed")]
    [InlineData("added")]
    [InlineData("missing")]
    [InlineData("climbing")]
    [InlineData("newer", "\"auth\": ")]
    [InlineData("newer", "\"safety\": ")]
    [InlineData("other")]
    public async Task A_corrupt_archive_restores_nothing(string corruption, string schemaKey = "")
    {
        await CreateBackupAsync();
        if (corruption == "cut")
        {
            await using var file = new FileStream(Archive, FileMode.Open);
            file.SetLength(file.Length * 2 / 3);
        }
        else if (corruption == "other")
        {
            await File.WriteAllTextAsync(Archive, "no archive at all", Cancellation);
        }
        else
        {
            await CorruptArchiveAsync(corruption, schemaKey);
        }

        var before = DescribeFolder(Data);
        var run = await CliRun.ExecuteAsync("restore", Archive, "--data", Data, "--replace");
        Assert.Equal(1, run.Code);
        Assert.StartsWith("jarvis: nothing was restored: ", run.Error, StringComparison.Ordinal);
        Assert.Equal(before, DescribeFolder(Data));
        Assert.Equal(
            ["copy.tar.gz", "data"],
            Directory.EnumerateFileSystemEntries(_folder.Path).Select(Path.GetFileName).Order(StringComparer.Ordinal)
        );
    }

    [Fact]
    public async Task A_backup_never_overwrites_a_file_and_generates_a_name_in_a_folder()
    {
        await CreateBackupAsync();
        var again = await CliRun.ExecuteAsync("backup", Archive, "--data", Data);
        Assert.Contains("already exists", again.Error, StringComparison.Ordinal);
        Assert.Equal(0, (await CliRun.ExecuteAsync("backup", _folder.Path, "--data", Data)).Code);
        Assert.Single(Directory.EnumerateFiles(_folder.Path, "jarvis-????????-??????.tar.gz"));
        Assert.Contains(
            "is inside the data folder",
            (await CliRun.ExecuteAsync("backup", Path.Combine(Data, "x.tar.gz"), "--data", Data)).Error,
            StringComparison.Ordinal
        );
        Assert.Contains(
            "does not exist. Create it",
            (await CliRun.ExecuteAsync("backup", _folder.File("none/x.tar.gz"), "--data", Data)).Error,
            StringComparison.Ordinal
        );
        Assert.Contains(
            "does not exist. Specify it with --data DIR",
            (await CliRun.ExecuteAsync("backup", _folder.Path, "--data", _folder.File("none"))).Error,
            StringComparison.Ordinal
        );
    }

    private async Task CreateBackupAsync()
    {
        await using (var server = await TestServer.StartAsync(data: Data))
        {
            await FillAsync(server);
        }

        Assert.Equal(0, (await CliRun.ExecuteAsync("backup", Archive, "--data", Data)).Code);
    }

    private static async Task FillAsync(TestServer server)
    {
        var events = server.Services.GetRequiredService<EventLog>();
        for (var i = 0; i < 50; i++)
        {
            await events.AppendAsync(EventLogFixture.CreateEvent($"Event {i}", target: $"guest/{i}"), Cancellation);
        }

        var history = server.Services.GetRequiredService<MetricHistory>();
        for (var i = 0; i < 30; i++)
        {
            history.Record(new("lab", server.Time.GetUtcNow(), [new HistoryPoint("guest/100", Cpu: 0.5, Memory: i)]));
            server.Time.Advance(TimeSpan.FromSeconds(10));
        }

        await history.FlushAsync(Cancellation);
    }

    private static async Task WriteContinuouslyAsync(TestServer server, CancellationToken cancellationToken)
    {
        var events = server.Services.GetRequiredService<EventLog>();
        for (var i = 0; !cancellationToken.IsCancellationRequested; i++)
        {
            await events.AppendAsync(EventLogFixture.CreateEvent($"Meanwhile {i}"), Cancellation);
            if (i % 50 == 0)
            {
                await server.AddAccountAsync($"user{i}", AccountRole.Viewer, "a password of some length");
            }
        }
    }

    private async Task CorruptArchiveAsync(string corruption, string schemaKey)
    {
        var changed = _folder.File("changed");
        await using (var from = new TarReader(new GZipStream(File.OpenRead(Archive), CompressionMode.Decompress)))
        await using (
            var to = new TarWriter(new GZipStream(File.Create(changed), CompressionLevel.Fastest), TarEntryFormat.Pax)
        )
        {
            while (await from.GetNextEntryAsync(copyData: true, Cancellation) is { } entry)
            {
                if (corruption == "missing" && entry.Name == "data/signing.key")
                {
                    continue;
                }

                var bytes = new MemoryStream();
                if (entry.DataStream is { } data)
                {
                    await data.CopyToAsync(bytes, Cancellation);
                }

                if (corruption == "changed" && entry.Name == "data/signing.key")
                {
                    bytes.GetBuffer()[0] ^= 1;
                }

                if (entry.Name == BackupManifest.Name)
                {
                    var text = Encoding.UTF8.GetString(bytes.ToArray());
                    if (corruption == "climbing")
                    {
                        text = text.Replace("\"signing.key\"", "\"../signing.key\"", StringComparison.Ordinal);
                    }

                    if (corruption == "newer")
                    {
                        text = System.Text.RegularExpressions.Regex.Replace(
                            text,
                            schemaKey + "\\d+",
                            schemaKey + "1000"
                        );
                    }

                    bytes = new(Encoding.UTF8.GetBytes(text));
                }

                bytes.Position = 0;
                await to.WriteEntryAsync(
                    new PaxTarEntry(TarEntryType.RegularFile, entry.Name) { DataStream = bytes },
                    Cancellation
                );
            }

            if (corruption == "added")
            {
                await to.WriteEntryAsync(
                    new PaxTarEntry(TarEntryType.RegularFile, "data/extra") { DataStream = new MemoryStream([1]) },
                    Cancellation
                );
            }
        }

        File.Move(changed, Archive, overwrite: true);
    }

    /// <summary>
    /// Maps each file's path to its mode and content. For a database, the content is every row of every table.
    /// </summary>
    private static SortedDictionary<string, string> DescribeFolder(string folder)
    {
        var description = new SortedDictionary<string, string>(StringComparer.Ordinal);
        foreach (var file in Directory.EnumerateFiles(folder, "*", SearchOption.AllDirectories))
        {
            var path = Path.GetRelativePath(folder, file);
            if (
                path is "in-use" or "changing"
                || path.EndsWith("-wal", StringComparison.Ordinal)
                || path.EndsWith("-shm", StringComparison.Ordinal)
            )
            {
                continue;
            }

            var mode = OperatingSystem.IsWindows() ? "" : File.GetUnixFileMode(file).ToString();
            description[path] =
                mode
                + " "
                + (
                    DatabaseInspector.IsDatabase(file)
                        ? string.Join(
                            '\n',
                            QueryRows(file, "SELECT name FROM sqlite_master WHERE type = 'table' ORDER BY name")
                                .SelectMany(t => QueryRows(file, $"SELECT * FROM {t}").Prepend(t))
                        )
                        : Convert.ToHexString(SHA256.HashData(File.ReadAllBytes(file)))
                );
        }

        return description;
    }

    private static List<string> QueryRows(string file, string sql)
    {
        using var connection = new SqliteConnection($"Data Source={file};Mode=ReadOnly;Pooling=False");
        connection.Open();
        using var command = connection.CreateCommand();
        command.CommandText = sql;
        using var reader = command.ExecuteReader();
        var rows = new List<string>();
        while (reader.Read())
        {
            rows.Add(
                string.Join(
                    '|',
                    Enumerable
                        .Range(0, reader.FieldCount)
                        .Select(i =>
                            reader.GetValue(i) is byte[] bytes
                                ? Convert.ToHexString(bytes)
                                : reader.GetValue(i).ToString()
                        )
                )
            );
        }

        return rows;
    }
}
