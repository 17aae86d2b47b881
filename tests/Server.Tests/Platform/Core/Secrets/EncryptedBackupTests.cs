using System.IO.Pipelines;
using System.Security.Cryptography;
using Jarvis.Platform.Core;
using Jarvis.Server.Tests.Server.Cli;

namespace Jarvis.Server.Tests.Platform.Core;

public sealed class EncryptedBackupTests : IDisposable
{
    private const string Passphrase = "a passphrase for tests";
    private readonly SecretRig _rig = new();

    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    private string NewMachine => _rig.Root.File("restored");

    public void Dispose() => _rig.Dispose();

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task A_plain_backup_restores_on_a_new_machine_or_names_the_key_that_it_needs(bool externalKey)
    {
        if (externalKey)
        {
            _rig.Settings["Secrets:KeyFile"] = _rig.CreateKeyFile("key");
        }

        await _rig.MigrateAsync();
        var archive = _rig.Root.File("plain.tar.gz");

        var backup = await _rig.RunAsync("backup", archive);
        // With an external key, the stored secrets need no recovery key.
        var key = externalKey ? "" : RecoveryKey.Find(_rig.Data)!.Text;
        var restore = await CliRun.ExecuteWithInputAsync(key, "restore", archive, "--data", NewMachine);

        Assert.Equal((0, 0), (backup.Code, restore.Code));
        Assert.Equal(externalKey, backup.Output.Contains("external key", StringComparison.Ordinal));
        Assert.Equal(externalKey, restore.Output.Contains("needs an external key", StringComparison.Ordinal));
        SecretRig.AssertReadable(new(NewMachine, new() { KeyFile = externalKey ? _rig.Root.File("key") : null }));
    }

    [Fact]
    public async Task An_encrypted_backup_needs_its_passphrase_and_no_external_key()
    {
        _rig.Settings["Secrets:KeyFile"] = _rig.CreateKeyFile("key");
        await _rig.MigrateAsync();
        await File.WriteAllTextAsync(_rig.Root.File("passphrase"), Passphrase + "\r\n", Cancellation);
        var archive = _rig.Root.File("copy.tar.gz.enc");
        var before = _rig.Describe();

        var backup = await _rig.RunAsync("backup", archive, "--passphrase-file", _rig.Root.File("passphrase"));
        var wrong = await CliRun.ExecuteWithInputAsync("another passphrase", "restore", archive, "--data", NewMachine);

        Assert.Equal((0, 1), (backup.Code, wrong.Code));
        Assert.Equal(before, _rig.Describe());
        Assert.False(SecretRig.ContainsSecret(await File.ReadAllBytesAsync(archive, Cancellation)));
        Assert.Contains("the passphrase is wrong", wrong.Error, StringComparison.Ordinal);
        Assert.False(Directory.Exists(NewMachine));

        var restore = await CliRun.ExecuteWithInputAsync(Passphrase, "restore", archive, "--data", NewMachine);

        Assert.Equal((0, ""), (restore.Code, restore.Error));
        SecretRig.AssertReadable(new(NewMachine));
    }

    [Fact]
    public async Task A_plain_text_secret_is_hidden_by_the_recovery_key_and_by_a_passphrase()
    {
        // Without a migration the secrets are in plain text, so only the archive's encryption can hide them.
        await File.WriteAllTextAsync(_rig.Root.File("passphrase"), Passphrase, Cancellation);
        var plainArchive = _rig.Root.File("plain.tar.gz");
        var encryptedArchive = _rig.Root.File("copy.tar.gz.enc");

        var plain = await _rig.RunAsync("backup", plainArchive);
        var encrypted = await _rig.RunAsync(
            "backup",
            encryptedArchive,
            "--passphrase-file",
            _rig.Root.File("passphrase")
        );

        Assert.Equal((0, 0), (plain.Code, encrypted.Code));
        Assert.False(SecretRig.ContainsSecret(await File.ReadAllBytesAsync(plainArchive, Cancellation)));
        var bytes = await File.ReadAllBytesAsync(encryptedArchive, Cancellation);
        Assert.False(SecretRig.ContainsSecret(bytes));
        Assert.True(SecretRig.ContainsSecret(Decrypt(bytes)));
    }

    [Theory]
    [InlineData("", "needs a passphrase")]
    [InlineData("too short", "has 9 characters")]
    public async Task A_weak_passphrase_writes_no_backup(string passphrase, string expected)
    {
        var archive = _rig.Root.File("copy.tar.gz.enc");

        var run = await CliRun.ExecuteWithInputAsync(
            passphrase,
            "backup",
            archive,
            "--encrypt",
            "--data",
            _rig.Data.Path
        );

        Assert.Equal(1, run.Code);
        Assert.Contains(expected, run.Error, StringComparison.Ordinal);
        Assert.False(File.Exists(archive));
    }

    [Theory]
    [InlineData("jarvis-backup:1\nrest", true)]
    [InlineData("some other kind of file", false)]
    [InlineData("short", false)]
    public async Task Encryption_is_detected_in_a_pipe_without_consuming_it(string content, bool expected)
    {
        var pipe = new Pipe();
        await pipe.Writer.WriteAsync(System.Text.Encoding.UTF8.GetBytes(content), Cancellation);
        await pipe.Writer.CompleteAsync();

        Assert.Equal(expected, await BackupCipherStream.IsEncryptedAsync(pipe.Reader, Cancellation));

        using var reader = new StreamReader(pipe.Reader.AsStream());
        Assert.Equal(content, await reader.ReadToEndAsync(Cancellation));
    }

    [Fact]
    public void Dropped_reordered_and_appended_data_is_detected()
    {
        const int Header = BackupCipherStream.HeaderLength;
        const int Second = Header + BackupCipherStream.ChunkLength + BackupCipherStream.TagLength;
        var content = RandomNumberGenerator.GetBytes(2 * BackupCipherStream.ChunkLength);
        using var target = new MemoryStream();
        using (var writer = BackupCipherStream.CreateWriter(target, Passphrase))
        {
            writer.Write(content);
            writer.Complete();
        }

        var bytes = target.ToArray();
        var last = bytes.Length - BackupCipherStream.TagLength;

        Assert.Equal(content, Decrypt(bytes));
        Assert.Equal(-1, bytes.AsSpan().IndexOf(content.AsSpan(0, 16)));
        Assert.Throws<BackupException>(() => Decrypt(bytes[..last]));
        Assert.Throws<BackupException>(() => Decrypt([.. bytes, 0]));
        Assert.Throws<BackupException>(() =>
            Decrypt([.. bytes[..Header], .. bytes[Second..last], .. bytes[Header..Second], .. bytes[last..]])
        );
    }

    private static byte[] Decrypt(byte[] bytes)
    {
        using var source = new MemoryStream(bytes);
        using var reader = BackupCipherStream.CreateReader(source, Passphrase);
        using var content = new MemoryStream();
        reader.CopyTo(content);
        return content.ToArray();
    }
}
