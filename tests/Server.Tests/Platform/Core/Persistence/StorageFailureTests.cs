using Jarvis.Integrations.Clusters;
using Jarvis.Platform.Auth;
using Jarvis.Platform.Core;
using Jarvis.Server.Cli;
using Jarvis.Server.Tests.Server.Cli;
using Microsoft.Data.Sqlite;
using Microsoft.Extensions.Logging.Abstractions;
using Microsoft.Extensions.Time.Testing;

namespace Jarvis.Server.Tests.Platform.Core;

public sealed class StorageFailureTests : IDisposable
{
    private readonly TestFolder _folder = new();

    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    public void Dispose() => _folder.Dispose();

    [Theory]
    [InlineData(13, "full")]
    [InlineData(8, "read-only")]
    [InlineData(26, "damaged")]
    public void A_wrapped_storage_error_is_described(int code, string cause)
    {
        var error = new InvalidOperationException("outer", new SqliteException("inner", code));

        Assert.Contains(cause, StorageFailure.Describe(error), StringComparison.Ordinal);
    }

    [Fact]
    public void A_programming_error_is_not_a_storage_failure()
    {
        Assert.Null(StorageFailure.Describe(new SqliteException("no such column", 1)));
        Assert.Null(StorageFailure.Describe(new SqliteException("constraint failed", 19)));
    }

    [Theory]
    [InlineData(30, "remount")]
    [InlineData(28, "free up space")]
    [InlineData(13, "chown")]
    public void Doctor_gives_advice_for_the_cause_of_a_failed_write(int errno, string advice) =>
        Assert.Contains(
            advice,
            FileChecks.WriteAdvice(new(_folder.Path), new IOException("failed", errno)),
            StringComparison.Ordinal
        );

    [Fact]
    public async Task An_empty_signing_key_is_refused_by_serve_and_doctor()
    {
        await File.WriteAllBytesAsync(_folder.File("signing.key"), [], Cancellation);

        var serve = await CliRun.ExecuteAsync("serve", "--data", _folder.Path, "--port", "0");

        Assert.Equal(78, serve.Code);
        Assert.Contains("signing.key holds 0 bytes", serve.Error, StringComparison.Ordinal);
        Assert.Equal(CheckStatus.Fail, Assert.Single(FileChecks.CheckDatabases(new(_folder.Path), [])).Status);
    }

    [Fact]
    public void The_signing_key_creates_a_private_data_folder()
    {
        Assert.Null(SigningKey.LoadOrCreate(_folder.File("data/signing.key"), new(_folder.File("data"))).StorageError);

        if (!OperatingSystem.IsWindows())
        {
            Assert.Equal(
                UnixFileMode.UserRead | UnixFileMode.UserWrite | UnixFileMode.UserExecute,
                File.GetUnixFileMode(_folder.File("data"))
            );
        }
    }

    [Fact]
    public async Task The_database_file_alone_is_complete_after_a_stop()
    {
        using (var db = new AppDb(new(_folder.Path), new FakeTimeProvider(), NullLogger<AppDb>.Instance))
        {
            await db.StartingAsync(Cancellation);
            await db.WriteAsync(connection => connection.Run("CREATE TABLE notes AS SELECT 7 AS id"), Cancellation);
            Assert.Equal(7, await db.ReadAsync(ReadNote, Cancellation));
        }

        File.Copy(_folder.File("jarvis.db"), _folder.File("copy.db"));

        Assert.Equal(7, DatabaseInspector.Read(_folder.File("copy.db"), ReadNote));
    }

    [Fact]
    public async Task History_retries_a_file_that_could_not_be_opened_at_the_start()
    {
        var time = new FakeTimeProvider();
        await File.WriteAllTextAsync(_folder.File("history.db"), new string('x', 8192), Cancellation);
        using var history = new MetricHistory(
            new(_folder.Path),
            time,
            NullLogger<MetricHistory>.Instance,
            new(time, NullLogger<WorkerSupervisor>.Instance)
        );
        await history.StartAsync(Cancellation);
        await history.FlushAsync(Cancellation);
        Assert.False(history.Health.Available);

        File.Delete(_folder.File("history.db"));
        await Polling.UntilAsync("history to open", () =>
        {
            time.Advance(TimeSpan.FromSeconds(30));
            history.Record(new("lab", time.GetUtcNow(), []));
            return history.Health.Available;
        });

        Assert.Null(history.Health.Error);
        await history.StopAsync(Cancellation);
    }

    [Fact]
    public async Task A_restore_by_root_keeps_the_owner_of_the_data_folder()
    {
        Assert.SkipUnless(
            OperatingSystem.IsLinux() && Environment.IsPrivilegedProcess,
            "Changing an owner needs root."
        );
        var host = new StorageHost(_folder.File("data"));
        host.Start();
        var (archive, _, _) = await new DataFolderBackup(host.Folder, host.Time).CreateAsync(
            _folder.Path,
            "test",
            Cancellation
        );
        var owner = new FileOwner(4321, 4322);
        owner.AssignTo(host.Folder.Path);

        await new DataFolderRestore(host.Folder, [], host.Time).RunAsync(archive, replace: true, Cancellation);

        Assert.All(Directory.GetFiles(host.Folder.Path).Append(host.Folder.Path), path =>
            Assert.Equal(owner, FileOwner.Find(path))
        );
    }

    private static long ReadNote(SqliteConnection connection)
    {
        using var command = connection.Command("SELECT id FROM notes");
        return (long)command.ExecuteScalar()!;
    }
}
