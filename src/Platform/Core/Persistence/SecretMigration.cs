using System.Data.Common;
using Microsoft.Extensions.Options;

namespace Jarvis.Platform.Core;

/// <summary>
/// Brings the stored secrets up to date before the server starts: encrypts plain-text files, applies a new external key
/// and finishes a rotation. Each step is one atomic write after which every secret is readable, so the next start
/// resumes an interrupted run.
/// </summary>
internal sealed partial class SecretMigration(
    SecretProtector protector,
    ConfiguredFiles configuredFiles,
    UpgradeBackup upgradeBackup,
    ILogger<SecretMigration> log
)
{
    private readonly DataFolder _folder = new(protector.Folder);

    /// <summary>Called after each write. Tests use it to interrupt the run.</summary>
    public Action? AfterWrite { get; init; }

    /// <summary>A failure is logged and does not prevent the start, because every secret is still readable.</summary>
    public async Task RunAsync(CancellationToken cancellationToken)
    {
        try
        {
            if (!HasWork())
            {
                return;
            }

            using var folderLock = _folder.AcquireLock();
            var plainText = FindPlainText(_folder, configuredFiles);
            if (plainText.Count > 0 && !TryBackUp())
            {
                plainText.Clear();
            }

            using var changeLock = await _folder.LockForChangeAsync(cancellationToken);
            SecretFileScanner.FindTemporaryFiles(_folder.Path).ForEach(File.Delete);
            if (protector.HasNewExternalKey())
            {
                // Earlier backups hold the old keyring, so the secrets get a new key as well.
                protector.AddKey();
                AfterWrite?.Invoke();
                LogExternalKey(protector.ExternalKey!.Source);
            }

            Encrypt(plainText);
            SecretRotation.Reencrypt(protector, AfterWrite);
        }
        catch (Exception e)
            when (e is IOException or UnauthorizedAccessException or DbException or OptionsValidationException)
        {
            LogFailed(e.Message);
        }
    }

    /// <summary>The secret files that are not encrypted yet. Links and files that a setting names are the operator's.</summary>
    public static List<SecretFile> FindPlainText(DataFolder folder, ConfiguredFiles configuredFiles) =>
        SecretFileScanner
            .Scan(folder.Path)
            .FindAll(file => !file.IsEncrypted && !file.IsLink && !configuredFiles.Contains(file.Path));

    private bool HasWork() =>
        FindPlainText(_folder, configuredFiles).Count > 0
        || SecretFileScanner.FindTemporaryFiles(_folder.Path).Count > 0
        || protector.HasNewExternalKey()
        || SecretRotation.FindOutdated(protector).Count > 0;

    private bool TryBackUp()
    {
        try
        {
            upgradeBackup.BeforeEncryption();
            return true;
        }
        catch (IOException e)
        {
            LogFailed(e.Message);
            return false;
        }
    }

    private void Encrypt(List<SecretFile> files)
    {
        foreach (var file in files)
        {
            protector.WriteFile(file.Path, file.Content);
            AfterWrite?.Invoke();
        }

        if (files.Count > 0)
        {
            LogEncrypted(files.Count);
        }
    }

    [LoggerMessage(
        Level = LogLevel.Warning,
        Message = "Encrypted {Count} stored secrets. Copies of earlier backups still contain them in plain text; "
            + "delete those once you no longer need them"
    )]
    private partial void LogEncrypted(int count);

    [LoggerMessage(
        Level = LogLevel.Warning,
        Message = "The stored secrets now need the key from {Source}. Keep a copy of it apart from the backups"
    )]
    private partial void LogExternalKey(string source);

    [LoggerMessage(
        Level = LogLevel.Error,
        Message = "Cannot finish encrypting the stored secrets; the next start tries again. Cause: {Reason}"
    )]
    private partial void LogFailed(string reason);
}
