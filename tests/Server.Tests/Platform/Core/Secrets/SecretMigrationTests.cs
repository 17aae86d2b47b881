using Jarvis.Platform.Core;
using Jarvis.Server.Cli;

namespace Jarvis.Server.Tests.Platform.Core;

public sealed class SecretMigrationTests : IDisposable
{
    private readonly SecretRig _rig = new();

    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    public void Dispose() => _rig.Dispose();

    [Theory]
    [InlineData(1, 1)]
    [InlineData(1, 2)]
    [InlineData(2, 2)]
    [InlineData(3, 2)]
    public async Task A_killed_migration_resumes_and_keeps_the_backup_for_the_previous_release(int writes, int version)
    {
        _rig.Host.Version = version;
        Assert.False(await _rig.MigrateAsync(killAfter: writes));
        SecretRig.AssertReadable(_rig.CreateProtector());
        await File.WriteAllTextAsync(
            _rig.Data.File($"clusters/lab.token.{Guid.NewGuid():N}.new"),
            "throwaway-leftover",
            Cancellation
        );

        Assert.True(await _rig.MigrateAsync());

        SecretRig.AssertReadable(_rig.CreateProtector());
        SecretRig.AssertNoPlainText(_rig.Data.Path);
        var archive = Assert.Single(_rig.UpgradeArchives);
        Assert.False(SecretRig.ContainsSecret(await File.ReadAllBytesAsync(archive, Cancellation)));
        await new DataFolderRestore(_rig.Data, [], _rig.Host.Time).RunAsync(archive, replace: true, Cancellation);
        Assert.All(SecretRig.Secrets, secret =>
            Assert.Equal(secret.Value, File.ReadAllText(_rig.Data.File(secret.Key)))
        );
    }

    [Fact]
    public async Task The_migration_logs_neither_a_secret_nor_the_key()
    {
        var keyFile = _rig.CreateKeyFile("key");
        _rig.Settings["Secrets:KeyFile"] = keyFile;
        var key = (await File.ReadAllTextAsync(keyFile, Cancellation)).Trim();

        await _rig.MigrateAsync();

        var log = string.Join('\n', _rig.Log.All);
        Assert.Contains("Encrypted 3 stored secrets", log, StringComparison.Ordinal);
        Assert.False(SecretRig.ContainsSecret(System.Text.Encoding.UTF8.GetBytes(log)), log);
        Assert.DoesNotContain(key, log, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Nothing_is_encrypted_while_the_pre_upgrade_backup_fails()
    {
        _rig.Host.Settings.BackupFolder = _rig.CreateKeyFile("not-a-folder");
        var before = _rig.Describe();

        await _rig.MigrateAsync();

        Assert.Equal(before, _rig.Describe());
        Assert.Contains(RunDoctor(), check => check.Text.Contains("not encrypted", StringComparison.Ordinal));
    }

    [Fact]
    public async Task A_token_that_an_operator_wrote_is_encrypted_without_another_backup()
    {
        await _rig.MigrateAsync();
        File.Delete(Assert.Single(_rig.UpgradeArchives));
        await File.WriteAllTextAsync(_rig.Data.File("clusters/lab.token"), "throwaway-new", Cancellation);

        await _rig.MigrateAsync();

        Assert.Equal("throwaway-new", _rig.CreateProtector().ReadText(_rig.Data.File("clusters/lab.token")));
        SecretRig.AssertNoPlainText(_rig.Data.Path);
        Assert.Empty(_rig.UpgradeArchives);
        Assert.Equal(CheckStatus.Ok, Assert.Single(RunDoctor()).Status);
    }

    [Fact]
    public async Task Links_and_files_that_a_setting_names_stay_untouched()
    {
        var outside = _rig.CreateKeyFile("outside");
        File.CreateSymbolicLink(_rig.Data.File("clusters/linked.token"), outside);
        Directory.CreateSymbolicLink(_rig.Root.File("alias"), _rig.Data.Path);
        _rig.Settings["Clusters:0:TokenFile"] = _rig.Root.File("alias/clusters/lab.token");

        await _rig.MigrateAsync();

        var encrypted = SecretFileScanner
            .Scan(_rig.Data.Path)
            .Where(file => file.IsEncrypted)
            .Select(file => file.Name);
        Assert.Equal(["models/Local.key", "signing.key"], encrypted);
        Assert.Equal(outside, new FileInfo(_rig.Data.File("clusters/linked.token")).LinkTarget);
    }

    [Theory]
    [InlineData(1)]
    [InlineData(2)]
    [InlineData(3)]
    [InlineData(5)]
    public async Task A_killed_key_change_resumes_and_reaches_files_and_columns(int writes)
    {
        _rig.Settings["Secrets:KeyFile"] = _rig.CreateKeyFile("old");
        await _rig.MigrateAsync();
        Query(
            $"CREATE TABLE seeds (seed TEXT); INSERT INTO seeds VALUES ('{_rig.CreateProtector().Protect("totp", "seed")}')"
        );
        _rig.Settings["Secrets:PreviousKeyFile"] = _rig.Root.File("old");
        _rig.Settings["Secrets:KeyFile"] = _rig.CreateKeyFile("new");

        Assert.False(await _rig.MigrateAsync(killAfter: writes));
        _rig.Settings.Remove("Secrets:PreviousKeyFile");
        SecretRig.AssertReadable(_rig.CreateProtector());
        Assert.True(await _rig.MigrateAsync());

        var protector = _rig.CreateProtector();
        var seed = Query("SELECT seed FROM seeds");
        SecretRig.AssertReadable(protector);
        Assert.Equal("seed", protector.Unprotect("totp", seed));
        var keyring = protector.LoadKeyring()!;
        Assert.Equal(2, keyring.Keys.Count);
        Assert.All(SecretFileScanner.Scan(_rig.Data.Path).Select(file => file.Text).Append(seed), value =>
            Assert.Equal(keyring.Current.Id, SecretKey.Parse(value)!.KeyId)
        );
    }

    [Fact]
    public async Task The_key_moves_out_of_the_data_folder_and_back_only_on_request()
    {
        await _rig.MigrateAsync();
        _rig.Settings["Secrets:KeyFile"] = _rig.CreateKeyFile("key");
        await _rig.MigrateAsync();
        Assert.NotNull(new SecretProtector(_rig.Data.Path).FindKeyProblem());

        _rig.Settings.Clear();
        _rig.Settings["Secrets:PreviousKeyFile"] = _rig.Root.File("key");
        await _rig.MigrateAsync();
        Assert.Equal(1, (await _rig.RunAsync("secrets", "rotate")).Code);
        Assert.NotNull(new SecretProtector(_rig.Data.Path).FindKeyProblem());

        var run = await _rig.RunAsync("secrets", "rotate", "--store-in-data-folder");

        Assert.Equal((0, ""), (run.Code, run.Error));
        SecretRig.AssertReadable(new(_rig.Data.Path));
    }

    [Theory]
    [InlineData("unset", "no such key is configured")]
    [InlineData("wrong", "Secrets:KeyFile has the key")]
    [InlineData("deleted", "secrets.key is missing")]
    [InlineData("damaged", "secrets.key is damaged")]
    [InlineData("foreign", "is not the key that the stored secrets were encrypted with")]
    public async Task A_missing_or_wrong_key_stops_the_start_and_changes_nothing(string fault, string expected)
    {
        _rig.Settings["Secrets:KeyFile"] = _rig.CreateKeyFile("key");
        await _rig.MigrateAsync();
        Break(fault);
        var before = _rig.Describe();

        var serve = await _rig.RunAsync("serve", "--port", "0");

        Assert.Equal(78, serve.Code);
        Assert.Contains(expected, serve.Error, StringComparison.Ordinal);
        Assert.Equal(1, (await _rig.RunAsync("secrets", "rotate")).Code);
        Assert.Equal(CheckStatus.Fail, Assert.Single(RunDoctor()).Status);
        Assert.Equal(before, _rig.Describe());
    }

    [Fact]
    public async Task Accepting_the_loss_of_the_key_keeps_the_encrypted_files_in_the_quarantine()
    {
        _rig.Settings["Secrets:KeyFile"] = _rig.CreateKeyFile("key");
        await _rig.MigrateAsync();
        Assert.Equal(1, (await _rig.RunAsync("accept-loss", "secrets.key")).Code);
        _rig.Settings.Clear();

        Assert.Equal(0, (await _rig.RunAsync("accept-loss", "secrets.key")).Code);

        Assert.Null(_rig.CreateProtector().FindKeyProblem());
        var quarantine = Assert.Single(Directory.GetDirectories(_rig.Data.File("quarantine")));
        SecretRig.AssertReadable(new(quarantine, new() { KeyFile = _rig.Root.File("key") }));
    }

    private void Break(string fault)
    {
        var keyring = _rig.Data.File("secrets.key");
        switch (fault)
        {
            case "unset":
                _rig.Settings.Clear();
                break;
            case "wrong":
                _rig.CreateKeyFile("key");
                break;
            case "deleted":
                File.Delete(keyring);
                break;
            case "damaged":
                File.WriteAllText(keyring, "");
                break;
            default:
                new SecretProtector(_rig.Root.File("other")).AddKey();
                File.Copy(_rig.Root.File("other/secrets.key"), keyring, overwrite: true);
                break;
        }
    }

    private List<CheckResult> RunDoctor() =>
        [.. SecretChecks.Run(_rig.CreateConfiguration(), _rig.Data, running: false)];

    private string Query(string sql)
    {
        using var connection = new SqliteFile(_rig.Data.File("jarvis.db"), _rig.Host.Time).OpenWriter();
        using var command = connection.CreateCommand();
        command.CommandText = sql;
        return $"{command.ExecuteScalar()}";
    }
}
