using System.Formats.Tar;
using System.IO.Compression;
using System.IO.Pipelines;
using System.Security.Cryptography;
using Microsoft.Extensions.Options;

namespace Jarvis.Platform.Core;

/// <summary>Replaces the data folder with the contents of a backup, atomically.</summary>
/// <param name="folder">The data folder to restore.</param>
/// <param name="supportedSchemas">The schemas of this release, used to reject a backup from a newer one.</param>
/// <param name="time">Provides the timestamp in the name of the previous folder.</param>
public sealed class DataFolderRestore(DataFolder folder, IReadOnlyList<Schema> supportedSchemas, TimeProvider time)
{
    private const string ReplacedInfix = ".before-";

    /// <summary>Provides the passphrase. Called only for an encrypted archive.</summary>
    internal Func<CancellationToken, Task<string>>? GetPassphrase { get; init; }

    /// <summary>
    /// Provides the recovery key of a backup, or null to restore without the secret files. Called only if the data folder
    /// does not have that key.
    /// </summary>
    internal Func<BackupManifest, CancellationToken, Task<RecoveryKey?>>? GetRecoveryKey { get; init; }

    /// <summary>Can change the unpacked backup, given its time. Called only if it replaces data, which is still in place.</summary>
    internal Action<DataFolder, DateTimeOffset>? BeforeReplace { get; init; }

    /// <summary>Lists the folders that restores have moved aside since that time, oldest first.</summary>
    internal static IEnumerable<DataFolder> ListReplacedSince(DataFolder data, DateTimeOffset since) =>
        Directory
            .GetDirectories(Path.GetDirectoryName(data.Path)!, $"{Path.GetFileName(data.Path)}{ReplacedInfix}*")
            .Where(path => string.CompareOrdinal(path, GetReplacedPath(data, since)) >= 0)
            .Order(StringComparer.Ordinal)
            .Select(path => new DataFolder(path));

    /// <param name="archive">The backup archive.</param>
    /// <param name="replace">Whether a non-empty folder is moved aside. Otherwise the restore fails.</param>
    /// <param name="cancellationToken">Cancels the restore and leaves the folder unchanged.</param>
    /// <returns>
    /// The manifest of the restored files, which names a recovery key only if that was missing, and the new path of the
    /// previous data folder if there was one.
    /// </returns>
    /// <exception cref="BackupException">The archive is unusable, or a server is using the folder.</exception>
    public async Task<(BackupManifest Manifest, string? Aside)> RunAsync(
        string archive,
        bool replace,
        CancellationToken cancellationToken
    )
    {
        var stagingFolder = $"{folder.Path}.restoring-{Guid.NewGuid():N}";
        var createdFolder = !Directory.Exists(folder.Path);
        // Files that root creates would be unreadable for the service user.
        var owner = Environment.IsPrivilegedProcess ? FileOwner.Find(folder.Path) : null;
        try
        {
            // Creates the folder if necessary, so that no server can start in it meanwhile.
            using var folderLock = AcquireLock();
            var empty = IsEmpty();
            if (!empty && !replace)
            {
                throw new BackupException(
                    $"{folder.Path} is not empty. Use --replace to move it aside and restore; nothing in it is deleted."
                );
            }

            DataFolderBackup.CreatePrivateFolder(stagingFolder);
            var (manifest, usedKey) = await UnpackAsync(archive, stagingFolder, cancellationToken);
            // Later backups keep using the key that the administrator has stored.
            var restored = new DataFolder(stagingFolder);
            if (!File.Exists(restored.File(RecoveryKey.FileName)))
            {
                (usedKey ?? RecoveryKey.Find(folder))?.Save(restored);
            }

            if (!empty)
            {
                BeforeReplace?.Invoke(restored, manifest.CreatedAt);
            }

            if (owner is { User: not 0 })
            {
                owner.AssignTo(stagingFolder);
            }

            return (manifest, SwapIn(stagingFolder, empty && IsEmpty()));
        }
        catch (InvalidDataException)
        {
            throw new BackupException($"{archive} is not a Jarvis backup, or it is truncated or modified.");
        }
        catch (Exception e) when (e is IOException or UnauthorizedAccessException)
        {
            throw new BackupException(e.Message);
        }
        finally
        {
            if (Directory.Exists(stagingFolder))
            {
                Directory.Delete(stagingFolder, recursive: true);
            }

            if (createdFolder && Directory.Exists(folder.Path) && IsEmpty())
            {
                Directory.Delete(folder.Path, recursive: true);
            }
        }
    }

    private static string GetReplacedPath(DataFolder data, DateTimeOffset replacedAt) =>
        $"{data.Path}{ReplacedInfix}{Timestamps.FormatForName(replacedAt)}";

    private bool IsEmpty() =>
        Directory
            .EnumerateFileSystemEntries(folder.Path)
            .Select(e => Path.GetFileName(e))
            .All(name => name is DataFiles.LostAndFound || DataFolder.IsLockFile(name));

    private IDisposable AcquireLock()
    {
        try
        {
            return folder.AcquireLock();
        }
        catch (OptionsValidationException)
        {
            throw new BackupException($"a server is using {folder.Path}; stop it first.");
        }
    }

    /// <summary>Verifies and unpacks an archive. Also returns the recovery key that opened its secret files.</summary>
    internal async Task<(BackupManifest Manifest, RecoveryKey? Key)> UnpackAsync(
        string archive,
        string stagingFolder,
        CancellationToken cancellationToken
    )
    {
        var manifest = await UnpackFilesAsync(archive, archive, stagingFolder, null, cancellationToken);
        if (manifest.RecoveryKeyId is null)
        {
            return (manifest, null);
        }

        var secretsFile = Path.Combine(stagingFolder, BackupManifest.SecretsName);
        manifest = manifest with { Files = [.. manifest.Files.Where(file => file.Path != BackupManifest.SecretsName)] };
        var key = await FindRecoveryKeyAsync(manifest, cancellationToken);
        if (key is not null)
        {
            var secrets = await UnpackFilesAsync(secretsFile, archive, stagingFolder, key, cancellationToken);
            if (secrets.OtherFilesSha256 != BackupManifest.Hash(manifest.Files))
            {
                throw new BackupException($"{archive} was modified after it was created.");
            }

            manifest = manifest with { Files = [.. manifest.Files, .. secrets.Files], RecoveryKeyId = null };
        }

        File.Delete(secretsFile);
        return (manifest, key);
    }

    private async Task<RecoveryKey?> FindRecoveryKeyAsync(BackupManifest manifest, CancellationToken cancellationToken)
    {
        var id = manifest.RecoveryKeyId;
        if (RecoveryKey.Find(folder) is { } own && own.Id == id)
        {
            return own;
        }

        var key = GetRecoveryKey is null ? null : await GetRecoveryKey(manifest, cancellationToken);
        return key is null || key.Id == id
            ? key
            : throw new BackupException(
                $"the backup needs the recovery key with the ID {id}. The one entered is mistyped or another key."
            );
    }

    private async Task<BackupManifest> UnpackFilesAsync(
        string path,
        string archive,
        string stagingFolder,
        RecoveryKey? key,
        CancellationToken cancellationToken
    )
    {
        await using var file = new FileStream(path, FileMode.Open, FileAccess.Read);
        var reader = PipeReader.Create(file, new(bufferSize: BackupCipherStream.ChunkLength, leaveOpen: true));
        await using var source = reader.AsStream();
        var isEncrypted = key is not null || await BackupCipherStream.IsEncryptedAsync(reader, cancellationToken);
        await using var cipher = isEncrypted
            ? BackupCipherStream.CreateReader(source, key?.Text ?? await GetPassphraseAsync(archive, cancellationToken))
            : null;
        await using var gzip = new GZipStream(cipher ?? source, CompressionMode.Decompress);
        await using var tar = new TarReader(gzip);
        var manifest = await ReadManifestAsync(tar, archive, cancellationToken);
        foreach (var backupFile in manifest.Files)
        {
            if (
                await tar.GetNextEntryAsync(copyData: false, cancellationToken)
                    is not { EntryType: TarEntryType.RegularFile } entry
                || entry.Name != $"data/{backupFile.Path}"
                || entry.Length != backupFile.Bytes
            )
            {
                throw new BackupException(
                    $"{archive} does not contain {backupFile.Path} as listed in its manifest; "
                        + $"it is truncated or modified. Nothing was restored."
                );
            }

            await UnpackAsync(
                entry,
                backupFile,
                Path.Combine(stagingFolder, backupFile.Path),
                archive,
                cancellationToken
            );
        }

        if (await tar.GetNextEntryAsync(copyData: false, cancellationToken) is { } unexpected)
        {
            throw new BackupException(
                $"{archive} contains {unexpected.Name}, which is not in its manifest. Nothing was restored."
            );
        }

        if (cipher is not null)
        {
            // The archive is authentic only once its last chunk has been read.
            await cipher.CopyToAsync(Stream.Null, cancellationToken);
        }

        return manifest;
    }

    private Task<string> GetPassphraseAsync(string archive, CancellationToken cancellationToken) =>
        GetPassphrase?.Invoke(cancellationToken)
        ?? throw new BackupException($"{archive} is encrypted and needs its passphrase.");

    private async Task<BackupManifest> ReadManifestAsync(
        TarReader tar,
        string archive,
        CancellationToken cancellationToken
    )
    {
        var manifest = await BackupManifest.ReadAsync(tar, archive, cancellationToken);
        var versions = supportedSchemas.ToDictionary(s => s.Owner, s => s.Steps.Count, StringComparer.Ordinal);
        foreach (var (database, tables) in manifest.Tables)
        {
            foreach (var (owner, version) in tables)
            {
                if (version > versions.GetValueOrDefault(owner, int.MaxValue))
                {
                    throw new BackupException(
                        $"{archive} was created by a newer version ({manifest.Product}): "
                            + $"schema '{owner}' in {database} is at version {version}, but this release supports only up to "
                            + $"{versions[owner]}."
                    );
                }
            }
        }

        return manifest;
    }

    private static async Task UnpackAsync(
        TarEntry entry,
        BackupManifestEntry expected,
        string file,
        string archive,
        CancellationToken cancellationToken
    )
    {
        DataFolderBackup.CreatePrivateFolder(Path.GetDirectoryName(file)!);
        var options = new FileStreamOptions { Mode = FileMode.CreateNew, Access = FileAccess.ReadWrite };
        if (!OperatingSystem.IsWindows())
        {
            options.UnixCreateMode = UnixFileMode.UserRead | UnixFileMode.UserWrite;
        }

        await using (var target = new FileStream(file, options))
        {
            if (entry.DataStream is { } data)
            {
                await data.CopyToAsync(target, cancellationToken);
            }

            target.Flush(flushToDisk: true);
            target.Position = 0;
            var hash = Convert.ToHexStringLower(await SHA256.HashDataAsync(target, cancellationToken));
            if (hash != expected.Sha256)
            {
                throw new BackupException(
                    $"{archive}: {expected.Path} does not match its checksum in the manifest; "
                        + $"it was modified or damaged. Nothing was restored."
                );
            }
        }

        if (!OperatingSystem.IsWindows())
        {
            File.SetUnixFileMode(file, expected.Permissions);
        }
    }

    private string? SwapIn(string stagingFolder, bool empty)
    {
        var replacedAt = time.GetUtcNow();
        while (Path.Exists(GetReplacedPath(folder, replacedAt)))
        {
            replacedAt = replacedAt.AddSeconds(1);
        }

        var previousFolder = GetReplacedPath(folder, replacedAt);
        Directory.Move(folder.Path, previousFolder);
        try
        {
            Directory.Move(stagingFolder, folder.Path);
        }
        catch
        {
            Directory.Move(previousFolder, folder.Path);
            throw;
        }

        // lost+found can hold recovered files, so it is never deleted.
        if (!empty || Path.Exists(Path.Combine(previousFolder, DataFiles.LostAndFound)))
        {
            return previousFolder;
        }

        Directory.Delete(previousFolder, recursive: true);
        return null;
    }
}
