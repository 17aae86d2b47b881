using System.Formats.Tar;
using System.IO.Compression;
using System.IO.Pipelines;
using System.Security.Cryptography;
using Jarvis.Server.Platform.Formatting;
using Microsoft.Extensions.Options;

namespace Jarvis.Server.Platform.Persistence.Backups;

/// <summary>Replaces the data folder with the contents of a backup, atomically.</summary>
/// <param name="folder">The data folder to restore.</param>
/// <param name="supportedSchemas">The schemas of this release, used to reject a backup from a newer one.</param>
/// <param name="time">Provides the timestamp in the name of the previous folder.</param>
public sealed class DataFolderRestore(DataFolder folder, IReadOnlyList<Schema> supportedSchemas, TimeProvider time)
{
    private const int MaxManifestBytes = 64 * 1024 * 1024;

    /// <summary>Provides the passphrase. Called only for an encrypted archive.</summary>
    internal Func<CancellationToken, Task<string>>? GetPassphrase { get; init; }

    /// <param name="archive">The backup archive.</param>
    /// <param name="replace">Whether a non-empty folder is moved aside. Otherwise the restore fails.</param>
    /// <param name="cancellationToken">Cancels the restore and leaves the folder unchanged.</param>
    /// <returns>The manifest, and the new path of the previous data folder if there was one.</returns>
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
            var manifest = await UnpackAsync(archive, stagingFolder, cancellationToken);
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

    private async Task<BackupManifest> UnpackAsync(
        string archive,
        string stagingFolder,
        CancellationToken cancellationToken
    )
    {
        await using var file = new FileStream(archive, FileMode.Open, FileAccess.Read);
        var reader = PipeReader.Create(file, new(bufferSize: BackupCipherStream.ChunkLength, leaveOpen: true));
        await using var source = reader.AsStream();
        await using var cipher = await BackupCipherStream.IsEncryptedAsync(reader, cancellationToken)
            ? await OpenCipherAsync(source, archive, cancellationToken)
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

    private async Task<BackupCipherStream> OpenCipherAsync(
        Stream source,
        string archive,
        CancellationToken cancellationToken
    )
    {
        return GetPassphrase is null
            ? throw new BackupException($"{archive} is encrypted and needs its passphrase.")
            : BackupCipherStream.CreateReader(source, await GetPassphrase(cancellationToken));
    }

    private async Task<BackupManifest> ReadManifestAsync(
        TarReader tar,
        string archive,
        CancellationToken cancellationToken
    )
    {
        if (
            await tar.GetNextEntryAsync(copyData: false, cancellationToken)
            is not { Name: BackupManifest.Name, EntryType: TarEntryType.RegularFile, Length: <= MaxManifestBytes } entry
        )
        {
            throw new BackupException(
                $"{archive} is not a Jarvis backup: its first entry is not {BackupManifest.Name}."
            );
        }

        using var bytes = new MemoryStream();
        if (entry.DataStream is { } stream)
        {
            await stream.CopyToAsync(bytes, cancellationToken);
        }

        var manifest = BackupManifest.Parse(bytes.ToArray());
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
        var previousFolder = $"{folder.Path}.before-{Timestamps.FormatForName(time.GetUtcNow())}";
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
