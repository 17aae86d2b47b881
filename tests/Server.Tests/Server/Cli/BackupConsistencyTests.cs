using System.Net;
using Dapper;
using Jarvis.Integrations.Clusters;
using Jarvis.Platform.Core;
using Jarvis.Server.Tests.Integrations.Clusters;
using Microsoft.Data.Sqlite;
using Microsoft.Extensions.DependencyInjection;

namespace Jarvis.Server.Tests.Server.Cli;

/// <summary>A backup never contains half of a change.</summary>
[WithWorkers(WorkerGroups.All)]
public sealed class BackupConsistencyTests : IDisposable
{
    private readonly TestFolder _folder = new();

    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    private string Data => _folder.File("data");

    public void Dispose() => _folder.Dispose();

    [Fact]
    public async Task A_cluster_that_is_being_added_is_backed_up_with_its_token()
    {
        await using var server = await TestServer.StartAsync(data: Data);
        var backupStarted = new TaskCompletionSource<string>(TaskCreationOptions.RunContinuationsAsynchronously);
        using var watcher = new FileSystemWatcher(_folder.Path, "copy.tar.gz.*.d")
        {
            NotifyFilter = NotifyFilters.DirectoryName,
        };
        watcher.Created += (_, e) => backupStarted.TrySetResult(e.FullPath);
        watcher.EnableRaisingEvents = true;
        Task<CliRun> backup;
        using (await server.Services.GetRequiredService<DataFolder>().LockForChangeAsync(Cancellation))
        {
            backup = Task.Run(
                () => CliRun.ExecuteAsync("backup", _folder.File("copy.tar.gz"), "--data", Data),
                Cancellation
            );
            Assert.Empty(
                Directory.EnumerateFileSystemEntries(await backupStarted.Task.WaitAsync(TestTimeout.Hang, Cancellation))
            );
            await server
                .Services.GetRequiredService<ClusterStore>()
                .SaveAsync(
                    new()
                    {
                        Key = "lab",
                        Name = "lab",
                        Address = new("https://127.0.0.1:1/"),
                        Token = new("root@pam!lab=secret", 0),
                    },
                    Cancellation
                );
            Assert.False(backup.IsCompleted);
        }

        Assert.Equal((0, ""), ((await backup).Code, (await backup).Error));
        Assert.Equal(["lab"], await RestoreClusterKeysAsync("copy.tar.gz"));
    }

    [Fact]
    public async Task Backups_taken_while_clusters_change_have_exactly_one_token_per_cluster()
    {
        await using var rig = await ClusterRig.StartAsync();
        var host = await rig.SimulateAsync(1);
        var data = rig.Server.Services.GetRequiredService<DataFolder>().Path;
        var changes = AddAndRemoveClustersAsync();
        var backupCount = 0;
        for (; !changes.IsCompleted || backupCount == 0; backupCount++)
        {
            Assert.Equal(
                0,
                (await CliRun.ExecuteAsync("backup", _folder.File($"{backupCount}.tar.gz"), "--data", data)).Code
            );
        }

        await changes;

        for (var i = 0; i < backupCount; i++)
        {
            await RestoreClusterKeysAsync($"{i}.tar.gz");
        }

        // Stays below the rate limit for connection tests.
        async Task AddAndRemoveClustersAsync()
        {
            for (var i = 0; i < 10; i++)
            {
                using var added = await rig.RequestAsync(
                    HttpMethod.Post,
                    "/api/clusters",
                    new
                    {
                        key = "lab",
                        address = ClusterRig.GetAddress(host),
                        fingerprint = ClusterRig.GetFingerprint(host),
                        token = host.Token,
                    }
                );
                Assert.Equal(HttpStatusCode.Created, added.StatusCode);
                using var removed = await rig.RequestAsync(HttpMethod.Delete, "/api/clusters/lab");
                Assert.Equal(HttpStatusCode.NoContent, removed.StatusCode);
            }
        }
    }

    [Fact]
    public async Task Symbolic_links_are_skipped_and_reported()
    {
        if (OperatingSystem.IsWindows())
        {
            return;
        }

        await using (await TestServer.StartAsync(data: Data)) { }

        await File.WriteAllTextAsync(_folder.File("elsewhere"), "not of this folder", Cancellation);
        File.CreateSymbolicLink(Path.Combine(Data, "file"), _folder.File("elsewhere"));
        Directory.CreateSymbolicLink(Path.Combine(Data, "loop"), Data);

        var run = await CliRun.ExecuteAsync("backup", _folder.File("copy.tar.gz"), "--data", Data);

        Assert.Equal(0, run.Code);
        Assert.Contains(
            $"Not included (symbolic link): {Path.Combine(Data, "file")} → {_folder.File("elsewhere")}\n",
            run.Output,
            StringComparison.Ordinal
        );
        Assert.Contains(
            $"Not included (symbolic link): {Path.Combine(Data, "loop")} → {Data}\n",
            run.Output,
            StringComparison.Ordinal
        );
        Assert.Equal(
            0,
            (
                await CliRun.ExecuteWithInputAsync(
                    RecoveryKey.Find(new(Data))!.Text,
                    "restore",
                    _folder.File("copy.tar.gz"),
                    "--data",
                    _folder.File("back")
                )
            ).Code
        );
        Assert.DoesNotContain(Directory.EnumerateFileSystemEntries(_folder.File("back")), e =>
            Path.GetFileName(e) is "file" or "loop"
        );
    }

    /// <summary>Returns the clusters in a backup, and asserts that each has its token.</summary>
    private async Task<IReadOnlyList<string>> RestoreClusterKeysAsync(string archive)
    {
        var folder = _folder.File($"{archive}.restored");
        Assert.Equal(
            0,
            (await CliRun.ExecuteWithInputAsync("\n", "restore", _folder.File(archive), "--data", folder)).Code
        );
        using var connection = new SqliteConnection(
            $"Data Source={Path.Combine(folder, "jarvis.db")};Mode=ReadOnly;Pooling=False"
        );
        connection.Open();
        var keys = connection.Query<string>("SELECT id FROM documents WHERE kind = 'cluster' ORDER BY id").ToList();
        Assert.Equal(keys, connection.Query<string>("SELECT id FROM secrets WHERE kind = 'cluster' ORDER BY id"));
        return keys;
    }
}
