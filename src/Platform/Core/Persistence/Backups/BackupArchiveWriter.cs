using System.Formats.Tar;
using System.IO.Compression;

namespace Jarvis.Platform.Core;

/// <summary>Writes an archive: the manifest, then the files that it lists.</summary>
/// <param name="open">Opens a file by its path in the manifest.</param>
internal sealed class BackupArchiveWriter(Func<string, Stream> open)
{
    private const UnixFileMode OwnerReadWrite = UnixFileMode.UserRead | UnixFileMode.UserWrite;

    /// <summary>Encrypts the whole archive.</summary>
    public Task WriteAsync(
        string file,
        BackupManifest manifest,
        string passphrase,
        CancellationToken cancellationToken
    ) => WriteAsync(file, manifest, target => BackupCipherStream.CreateWriter(target, passphrase), cancellationToken);

    /// <summary>Puts the secret files into an encrypted archive, which becomes one file of a readable archive.</summary>
    public async Task WriteAsync(
        string file,
        BackupManifest manifest,
        RecoveryKey key,
        IReadOnlySet<string> secretPaths,
        CancellationToken cancellationToken
    )
    {
        var files = manifest.Files.ToLookup(entry => secretPaths.Contains(entry.Path));
        var secrets = manifest with { Files = [.. files[true]], OtherFilesSha256 = BackupManifest.Hash(files[false]) };
        var secretsFile = $"{file}.secrets";
        try
        {
            // A random key needs no stretching.
            await WriteAsync(
                secretsFile,
                secrets,
                target => BackupCipherStream.CreateWriter(target, key.Text, iterations: 1),
                cancellationToken
            );
            var readable = manifest with
            {
                Format = BackupManifest.RecoveryKeyFormat,
                RecoveryKeyId = key.Id,
                Files =
                [
                    .. files[false],
                    BackupManifestEntry.Create(BackupManifest.SecretsName, secretsFile, OwnerReadWrite),
                ],
            };
            var writer = new BackupArchiveWriter(path =>
                path == BackupManifest.SecretsName ? File.OpenRead(secretsFile) : open(path)
            );
            await writer.WriteAsync(file, readable, createCipher: null, cancellationToken);
        }
        finally
        {
            File.Delete(secretsFile);
        }
    }

    private async Task WriteAsync(
        string path,
        BackupManifest manifest,
        Func<Stream, BackupCipherStream>? createCipher,
        CancellationToken cancellationToken
    )
    {
        var options = new FileStreamOptions { Mode = FileMode.CreateNew, Access = FileAccess.Write };
        if (!OperatingSystem.IsWindows())
        {
            options.UnixCreateMode = OwnerReadWrite;
        }

        await using var file = new FileStream(path, options);
        await using var cipher = createCipher?.Invoke(file);
        await using (var gzip = new GZipStream(cipher ?? (Stream)file, CompressionLevel.Optimal, leaveOpen: true))
        await using (var tar = new TarWriter(gzip, TarEntryFormat.Pax))
        {
            using var manifestStream = new MemoryStream(manifest.ToBytes());
            await tar.WriteEntryAsync(
                new PaxTarEntry(TarEntryType.RegularFile, BackupManifest.Name)
                {
                    DataStream = manifestStream,
                    Mode = OwnerReadWrite,
                    ModificationTime = manifest.CreatedAt,
                },
                cancellationToken
            );
            foreach (var backupFile in manifest.Files)
            {
                await using var data = open(backupFile.Path);
                await tar.WriteEntryAsync(
                    new PaxTarEntry(TarEntryType.RegularFile, $"data/{backupFile.Path}")
                    {
                        DataStream = data,
                        Mode = backupFile.Permissions,
                        ModificationTime = manifest.CreatedAt,
                    },
                    cancellationToken
                );
            }
        }

        cipher?.Complete();
        file.Flush(flushToDisk: true);
    }
}
