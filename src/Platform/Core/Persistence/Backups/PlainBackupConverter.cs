using System.Formats.Tar;
using System.IO.Compression;

namespace Jarvis.Platform.Core;

/// <summary>The result for one archive.</summary>
/// <param name="Archive">The archive's path.</param>
/// <param name="Error">Why the archive is unchanged, or null if it now needs the recovery key.</param>
internal sealed record BackupConversion(string Archive, string? Error);

/// <summary>Encrypts the secrets in the archives of releases that had no recovery key.</summary>
internal sealed class PlainBackupConverter(DataFolder folder)
{
    /// <summary>
    /// Replaces each plain archive of this installation atomically. The archives of another installation are left alone,
    /// because its administrator does not have this recovery key. Does nothing until the key is confirmed as stored,
    /// because an archive that outlasts the machine would then lose its secrets.
    /// </summary>
    /// <exception cref="IOException">The directory cannot be listed.</exception>
    /// <exception cref="UnauthorizedAccessException">The directory cannot be listed.</exception>
    public async Task<List<BackupConversion>> ConvertAsync(string directory, CancellationToken cancellationToken)
    {
        if (RecoveryKey.Find(folder) is not { } key || !key.IsConfirmed(folder))
        {
            return [];
        }

        var options = new EnumerationOptions { AttributesToSkip = FileAttributes.ReparsePoint };
        List<BackupConversion> results = [];
        foreach (var archive in Directory.GetFiles(directory, "*.tar.gz", options).Order(StringComparer.Ordinal))
        {
            if (await IsOwnPlainArchiveAsync(archive, cancellationToken))
            {
                results.Add(new(archive, await TryConvertAsync(archive, key, cancellationToken)));
            }
        }

        return results;
    }

    private static bool IsArchiveError(Exception e) =>
        e is BackupException or IOException or UnauthorizedAccessException or InvalidDataException;

    private async Task<bool> IsOwnPlainArchiveAsync(string archive, CancellationToken cancellationToken)
    {
        try
        {
            await using var gzip = new GZipStream(File.OpenRead(archive), CompressionMode.Decompress);
            await using var tar = new TarReader(gzip);
            var manifest = await BackupManifest.ReadAsync(tar, archive, cancellationToken);
            return manifest.RecoveryKeyId is null && manifest.Files.Any(IsOwnLogKey);
        }
        catch (Exception e) when (IsArchiveError(e))
        {
            return false;
        }
    }

    // These keys are random and never change, so they identify an installation.
    private bool IsOwnLogKey(BackupManifestEntry entry) =>
        entry.Path is DataFiles.SafetyKey or DataFiles.EventsKey
        && File.Exists(folder.File(entry.Path))
        && BackupManifestEntry.Create(entry.Path, folder.File(entry.Path), entry.Permissions) == entry;

    private async Task<string?> TryConvertAsync(string archive, RecoveryKey key, CancellationToken cancellationToken)
    {
        var tempFile = $"{archive}.{Guid.NewGuid():N}";
        var staging = DataFolderBackup.CreateLocalStagingFolder(folder);
        try
        {
            // Unpacking verifies every file. It also opens an archive that another process has just converted.
            var (manifest, _) = await new DataFolderRestore(folder, [], TimeProvider.System).UnpackAsync(
                archive,
                staging,
                cancellationToken
            );
            if (manifest.Format == BackupManifest.RecoveryKeyFormat)
            {
                return null;
            }

            var secretPaths = manifest
                .Files.Select(file => file.Path)
                .Where(path => BackupContents.NeedsRecoveryKey(staging, path))
                .ToHashSet(StringComparer.Ordinal);
            var writer = new BackupArchiveWriter(path => File.OpenRead(Path.Combine(staging, path)));
            await writer.WriteAsync(tempFile, manifest, key, secretPaths, cancellationToken);
            if (Environment.IsPrivilegedProcess && FileOwner.Find(archive) is { User: not 0 } owner)
            {
                owner.AssignToEntry(tempFile);
            }

            File.Move(tempFile, archive, overwrite: true);
            return null;
        }
        catch (Exception e) when (IsArchiveError(e))
        {
            return e.Message;
        }
        finally
        {
            Directory.Delete(staging, recursive: true);
            if (File.Exists(tempFile))
            {
                File.Delete(tempFile);
            }
        }
    }
}
