using System.Formats.Tar;
using System.IO.Compression;
using System.Net;
using System.Net.Http.Json;
using System.Text;
using System.Text.Json;
using Jarvis.Integrations.Clusters;
using Jarvis.Platform.Auth;
using Jarvis.Platform.Core;
using Jarvis.Server.Tests.Compatibility.Data;
using Jarvis.Server.Tests.Integrations.Clusters;
using Jarvis.Server.Tests.Server.Cli;
using Microsoft.Extensions.DependencyInjection;

namespace Jarvis.Server.Tests.Maintenance.Backups;

[WithWorkers(WorkerGroups.All)]
public sealed class RecoveryKeyTests : IDisposable
{
    private const string Api = "/api/recovery-key";
    private readonly TestFolder _folder = new();

    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    private string Archive => _folder.File("copy.tar.gz");
    private string Data => _folder.File("data");
    private string NewMachine => _folder.File("new");

    public void Dispose() => _folder.Dispose();

    [Fact]
    public async Task With_only_the_archive_and_the_recovery_key_a_restored_server_reaches_its_cluster()
    {
        await using var rig = await ClusterRig.StartAsync();
        await rig.AddAsync("lab", await rig.SimulateAsync(1));
        var key = (await PostAsync(rig.Server, $"{Api}/reveal", new { })).GetProperty("key").GetString()!;
        var backup = await CliRun.ExecuteAsync("backup", Archive, "--data", rig.Folder.File("data"));
        await rig.Server.DisposeAsync();
        Directory.Delete(rig.Folder.File("data"), recursive: true);

        var typed = key.ToLowerInvariant().Replace('-', ' ');
        var restore = await CliRun.ExecuteWithInputAsync(typed, "restore", Archive, "--data", NewMachine);

        Assert.Equal((0, 0, ""), (backup.Code, restore.Code, restore.Error));
        Assert.DoesNotContain(key, backup.Output, StringComparison.Ordinal);
        await using var restored = await TestServer.StartAsync(data: NewMachine, time: rig.Server.Time);
        await AssertReachesClusterAsync(restored);
        Assert.Equal(key, RecoveryKey.Find(new(NewMachine))?.Text);
    }

    [Fact]
    public async Task A_cluster_from_the_configuration_file_is_restored_with_its_token()
    {
        await using var rig = await ClusterRig.StartAsync();
        var host = await rig.SimulateAsync(1);
        var etc = Directory.CreateDirectory(_folder.File("etc")).FullName;
        var config = Path.Combine(etc, "jarvis.json");
        var cluster = new
        {
            Key = "lab",
            TokenFile = Path.Combine(etc, "token"),
            host.Endpoints,
            Fingerprints = host.Fingerprints.Values,
        };
        await File.WriteAllTextAsync(cluster.TokenFile, host.Token, Cancellation);
        await File.WriteAllTextAsync(
            config,
            JsonSerializer.Serialize(new { Clusters = new[] { cluster } }),
            Cancellation
        );
        await CliRun.ExecuteAsync("--config", config, "backup", Archive, "--data", rig.Folder.File("data"));
        await rig.Server.DisposeAsync();
        Directory.Delete(etc, recursive: true);

        var keyFile = rig.Folder.File("data/recovery.key");
        var restore = await CliRun.ExecuteAsync(
            "restore",
            Archive,
            "--data",
            NewMachine,
            "--recovery-key-file",
            keyFile
        );
        var commands = restore
            .Output.Split('\n')
            .Where(line => line.StartsWith("  install ", StringComparison.Ordinal));
        using var shell = System.Diagnostics.Process.Start("sh", ["-ec", string.Join('\n', commands)]);
        await shell.WaitForExitAsync(Cancellation);

        AssertHidden(Archive, Encoding.UTF8.GetBytes(host.Token!));
        await using var restored = await TestServer.StartAsync([("config", config)], NewMachine, time: rig.Server.Time);
        await AssertReachesClusterAsync(restored);
    }

    [Fact]
    public async Task The_archive_alone_holds_no_secret_and_restores_the_accounts_after_the_loss_is_accepted()
    {
        await using var rig = await ClusterRig.StartAsync();
        var host = await rig.SimulateAsync(1);
        await rig.AddAsync("lab", host);
        await rig.Server.AddAccountAsync("vera", AccountRole.Viewer, "her own password");
        var data = new DataFolder(rig.Folder.File("data"));
        string[] plainFiles = ["admin-password", "terminals/session.cast", "own/token", "models/Unmigrated.key"];
        foreach (var name in plainFiles)
        {
            DurableFile.Write(data.File(name), Encoding.UTF8.GetBytes($"the secret in {name}"), overwrite: true);
        }

        await CliRun.ExecuteAsync("backup", Archive, "--data", data.Path);
        await rig.Server.DisposeAsync();
        var withoutInput = await CliRun.ExecuteAsync("restore", Archive, "--data", NewMachine);
        Assert.Equal(1, withoutInput.Code);
        Assert.Contains("needs the recovery key", withoutInput.Error, StringComparison.Ordinal);
        var restore = await CliRun.ExecuteWithInputAsync("\n", "restore", Archive, "--data", NewMachine);

        var protector = new SecretProtector(data.Path);
        AssertHidden(
            Archive,
            [
                Encoding.UTF8.GetBytes(host.Token!),
                protector.LoadKeyring()!.Current.Material,
                protector.ReadFile(data.File("signing.key")),
                .. plainFiles
                    .Concat([Keyring.FileName, RecoveryKey.FileName])
                    .Select(name => File.ReadAllBytes(data.File(name))),
            ]
        );
        Assert.Contains("jarvis accept-loss secrets.key", restore.Error, StringComparison.Ordinal);
        var (added, _) = ClusterStore.ReadFrom(new(NewMachine), new(NewMachine));
        Assert.Null(added.Single(cluster => cluster.Key == "lab").Token!.Value);
        Assert.Equal(0, (await CliRun.ExecuteAsync("accept-loss", "secrets.key", "--data", NewMachine)).Code);
        await using var restored = await TestServer.StartAsync(data: NewMachine, time: rig.Server.Time);
        var vera = await restored.SignInAsync("vera", "her own password");
        Assert.Equal("vera", vera.Body.GetProperty("user").GetString());
        Assert.Contains(
            "Enter the API token of the cluster lab again",
            $"{await GetAsync(restored, "/api/configuration/warnings")}",
            StringComparison.Ordinal
        );
    }

    [Theory]
    [InlineData("0123-4567-89AB-CDEF-GHJK-MNPQ-RSTV-WXYZ", "is mistyped or another key")]
    [InlineData("my password", "this is not a recovery key")]
    public async Task A_wrong_key_restores_nothing(string key, string error)
    {
        await CreateBackupAsync();

        var run = await CliRun.ExecuteWithInputAsync(key, "restore", Archive, "--data", NewMachine);

        Assert.Equal(1, run.Code);
        Assert.Contains(error, run.Error, StringComparison.Ordinal);
        Assert.False(Directory.Exists(NewMachine));
    }

    [Fact]
    public async Task The_key_detects_a_change_to_the_readable_files_and_their_manifest()
    {
        await CreateBackupAsync();
        var entries = ReadEntries(Archive);
        var manifest = BackupManifest.Parse(entries[BackupManifest.Name]);
        entries.Remove("data/inventory");
        entries[BackupManifest.Name] = (
            manifest with
            {
                Files = [.. manifest.Files.Where(file => file.Path != "inventory")],
            }
        ).ToBytes();
        await using (var tar = new TarWriter(new GZipStream(File.Create(Archive), CompressionLevel.Fastest)))
        {
            foreach (var (name, content) in entries)
            {
                var entry = new PaxTarEntry(TarEntryType.RegularFile, name) { DataStream = new MemoryStream(content) };
                await tar.WriteEntryAsync(entry, Cancellation);
            }
        }

        var run = await CliRun.ExecuteAsync("restore", Archive, "--data", Data, "--replace");

        Assert.Equal(1, run.Code);
        Assert.Contains("was modified after it was created", run.Error, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("bfa64d9", "signing.key", true)]
    [InlineData("1e896eb7", "secrets.key", false)]
    public async Task The_plain_archives_of_an_earlier_release_are_encrypted_and_still_restore(
        string release,
        string secret,
        bool byTimer
    )
    {
        var daily = Directory.CreateDirectory(_folder.File("backups/daily")).FullName;
        var own = Path.Combine(daily, "jarvis-20260101-033000.tar.gz");
        var foreign = Path.Combine(daily, "another-jarvis.tar.gz");
        File.Copy(new ReleasedData(release).BackupArchive, own);
        File.Copy(new ReleasedData("73268ed3").BackupArchive, foreign);
        var original = ReadEntries(own);
        await CliRun.ExecuteAsync("restore", own, "--data", Data);

        if (byTimer)
        {
            var folder = new DataFolder(Data);
            RecoveryKey.LoadOrCreate(folder).Confirm(folder);
            Assert.Equal("", (await CliRun.ExecuteAsync("backup", daily, "--keep", "14", "--data", Data)).Error);
        }
        else
        {
            // Only the log keys identify the installation, so the server needs none of the fixture's connections.
            File.Move(Path.Combine(Data, "safety.key"), _folder.File("safety.key"));
            Directory.Delete(Data, recursive: true);
            Directory.CreateDirectory(Data);
            File.Move(_folder.File("safety.key"), Path.Combine(Data, "safety.key"));
            await using var server = await TestServer.StartAsync(data: Data);
            await server.Time.RunForAsync(TimeSpan.FromMinutes(2), TimeSpan.FromSeconds(30));

            // Until the key is stored elsewhere, encrypting would lose the secrets with the machine.
            Assert.Equal(File.ReadAllBytes(new ReleasedData(release).BackupArchive), File.ReadAllBytes(own));
            var shown = await PostAsync(server, $"{Api}/reveal", new { });
            await PostAsync(server, $"{Api}/confirm", new { id = shown.GetProperty("id") });
            await server.Time.RunForAsync(TimeSpan.FromMinutes(2), TimeSpan.FromSeconds(30));
        }

        AssertHidden(own, original[$"data/{secret}"]);
        Assert.Equal(File.ReadAllBytes(new ReleasedData("73268ed3").BackupArchive), File.ReadAllBytes(foreign));
        var keyFile = Path.Combine(Data, RecoveryKey.FileName);
        await CliRun.ExecuteAsync("restore", own, "--data", NewMachine, "--recovery-key-file", keyFile);
        Assert.All(original.Skip(1), entry =>
            Assert.Equal(entry.Value, File.ReadAllBytes(Path.Combine(NewMachine, entry.Key["data/".Length..])))
        );
    }

    [Fact]
    public async Task Administrators_are_reminded_until_they_confirm_the_current_key()
    {
        await using var server = await TestServer.StartAsync(data: Data);
        var admin = await server.SignInAsync();
        (await server.SendAsync(HttpMethod.Post, "/api/setup/finish", admin.Access)).Dispose();
        Assert.True(await NeedsReminderAsync());

        var shown = await PostAsync(server, $"{Api}/reveal", new { });
        using var stale = await server.SendAsync(HttpMethod.Post, $"{Api}/confirm", new { id = "0" }, admin.Access);
        Assert.Equal(HttpStatusCode.Conflict, stale.StatusCode);
        Assert.True(await NeedsReminderAsync());

        await PostAsync(server, $"{Api}/confirm", new { id = shown.GetProperty("id").GetString() });
        Assert.False(await NeedsReminderAsync());
        var key = shown.GetProperty("key").GetString()!;
        Assert.DoesNotContain(server.Log.All, line => line.Contains(key, StringComparison.Ordinal));

        File.Delete(Path.Combine(Data, RecoveryKey.FileName));
        await CliRun.ExecuteAsync("backup", Archive, "--data", Data);
        Assert.True(await NeedsReminderAsync());

        async Task<bool> NeedsReminderAsync() =>
            (await GetAsync(server, Api)).GetProperty("needsReminder").GetBoolean();
    }

    [Fact]
    public async Task Only_an_administrator_who_has_just_signed_in_sees_the_key()
    {
        await using var server = await TestServer.StartAsync();
        await server.AddAccountAsync("otto", AccountRole.Operator, "his own password");
        var otto = await server.SignInAsync("otto", "his own password");
        var admin = await server.SignInAsync();

        using var byOperator = await server.SendAsync(HttpMethod.Post, $"{Api}/reveal", otto.Access);
        server.Time.Advance(TimeSpan.FromMinutes(11));
        using var later = await server.SendAsync(HttpMethod.Post, $"{Api}/reveal", admin.Access);

        Assert.Equal(HttpStatusCode.Forbidden, byOperator.StatusCode);
        await ProblemResponse.AssertAsync(HttpStatusCode.Forbidden, "PASSWORD_NEEDED", later);
    }

    private static Task AssertReachesClusterAsync(TestServer server)
    {
        var clusters = server.Services.GetRequiredService<LiveClusters>();
        return server.Time.RunUntilAsync(
            () =>
                clusters.All.Any(cluster => cluster.Key == "lab" && cluster.Current.View.Header.ObservedAt is not null),
            TimeSpan.FromSeconds(1),
            () => "The restored server did not reach its cluster."
        );
    }

    private static void AssertHidden(string archive, params byte[][] secrets)
    {
        var entries = ReadEntries(archive);
        Assert.Contains("data/jarvis.db", entries.Keys);
        Assert.Empty(
            from entry in entries
            where secrets.Any(secret => entry.Value.AsSpan().IndexOf(secret) >= 0)
            select entry.Key
        );
        Assert.True(entries[$"data/{BackupManifest.SecretsName}"].AsSpan().StartsWith("jarvis-backup:1\n"u8));
    }

    private static OrderedDictionary<string, byte[]> ReadEntries(string archive)
    {
        OrderedDictionary<string, byte[]> entries = [];
        using var tar = new TarReader(new GZipStream(File.OpenRead(archive), CompressionMode.Decompress));
        while (tar.GetNextEntry() is { } entry)
        {
            using var content = new MemoryStream();
            entry.DataStream?.CopyTo(content);
            entries[entry.Name] = content.ToArray();
        }

        return entries;
    }

    private static async Task<JsonElement> GetAsync(TestServer server, string path)
    {
        using var response = await server.SendAsync(HttpMethod.Get, path, (await server.SignInAsync()).Access);
        return await response.EnsureSuccessStatusCode().Content.ReadFromJsonAsync<JsonElement>(Cancellation);
    }

    private static async Task<JsonElement> PostAsync(TestServer server, string path, object body)
    {
        using var response = await server.SendAsync(HttpMethod.Post, path, body, (await server.SignInAsync()).Access);
        return await response.EnsureSuccessStatusCode().Content.ReadFromJsonAsync<JsonElement>(Cancellation);
    }

    private async Task CreateBackupAsync()
    {
        await (await TestServer.StartAsync(data: Data)).DisposeAsync();
        Assert.Equal(0, (await CliRun.ExecuteAsync("backup", Archive, "--data", Data)).Code);
    }
}
