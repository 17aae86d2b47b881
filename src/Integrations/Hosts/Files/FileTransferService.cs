using System.Globalization;
using System.Security.Cryptography;
using System.Text;
using Jarvis.Safety;
using Renci.SshNet;

namespace Jarvis.Integrations.Hosts;

/// <summary>
/// The destination of a write: the resolved folder, the full path, and the file that is already there, if any.
/// </summary>
internal sealed record FileDestination(string Folder, string Path, RemoteFileInfo? Existing);

/// <summary>A validated copy of a file. Both hosts can be the same.</summary>
internal sealed record FileCopy(SshHost From, RemoteFileInfo Source, SshHost To, FileDestination Destination);

/// <summary>The content of an upload or download.</summary>
/// <param name="Content">Can be read only once.</param>
/// <param name="Size">Null if the size is not known in advance.</param>
/// <param name="MaxBytes">The size limit in bytes. Larger content is rejected.</param>
/// <param name="Sha256">The expected hash; null to accept any.</param>
internal sealed record IncomingFile(Stream Content, long? Size, long MaxBytes, string? Sha256);

/// <summary>A file that was written. The hash was verified on the host.</summary>
internal sealed record WrittenFile(string Path, long Size, string Sha256);

/// <summary>
/// Writes files on hosts atomically: to a temporary file, which is verified on the host and then renamed.
/// </summary>
internal sealed class FileTransferService(
    RemoteFileReader files,
    SshConnectionPool pool,
    PathPolicy policy,
    TimeProvider time
)
{
    /// <summary>Space that is left free on every file system, because a full root file system breaks a host.</summary>
    private const long ReservedBytes = 128L << 20;
    private const int MaxNameSuffix = 20;
    private const string Root = "root";

    /// <summary>A larger file is hashed only once, before it is renamed into place.</summary>
    [Limit("Size up to which a transferred file is hashed at its final path")]
    private const long MaxRehashBytes = 16L << 20;

    /// <summary>
    /// Prints one line per file that starts with its SHA-256. OpenSSL is preferred, because Debian 12's sha256sum does
    /// not use the CPU's SHA instructions and takes as long as the upload.
    /// </summary>
    internal const string HashScript =
        "for file; do if command -v openssl >/dev/null; then openssl dgst -sha256 -r; else sha256sum; fi "
        + "<\"$file\" || exit; done";
    private static readonly TimeSpan CommandTimeout = TimeSpan.FromHours(1);
    private static readonly TimeSpan ProgressInterval = TimeSpan.FromSeconds(1);
    private static readonly TimeSpan MaxRetryDelay = TimeSpan.FromSeconds(16);

    /// <summary>Resolves the destination of a new or changed file.</summary>
    /// <exception cref="PathRefusedException">The policy forbids the write, or the folder is missing or read-only.</exception>
    public async Task<FileDestination> ResolveDestinationAsync(
        SshHost host,
        string path,
        bool allowExisting,
        CancellationToken cancellationToken
    )
    {
        var normalized = CheckPolicy(path, allowExisting);
        var lastSlash = normalized.LastIndexOf('/');
        var folder = await files.ResolveAsync(host, normalized[..lastSlash], cancellationToken);
        if (!folder.IsFolder)
        {
            throw new PathRefusedException($"{folder.Path} on {host.Node} is not a folder.");
        }

        var ancestors = await RemotePathResolver.GetAncestorsAsync(folder.Path, arguments =>
            files.RunLookupAsync(host, arguments, cancellationToken)
        );
        if (ancestors.FirstOrDefault(f => !f.IsSafeFor(host.User)) is { } unsafeFolder)
        {
            throw new PathRefusedException(
                $"{host.User} will not write below {unsafeFolder.Path} on {host.Node}: "
                    + $"other accounts can modify that folder ({unsafeFolder.Owner}, {unsafeFolder.Mode}) and could redirect the write."
            );
        }

        var realPath = CheckPolicy(folder.Path + normalized[lastSlash..], allowExisting);
        // Every write creates or removes an entry of the folder.
        var access = await files.RunLookupAsync(host, ["env", "test", "-w", folder.Path], cancellationToken);
        if (access.ExitCode == 1)
        {
            throw new PathRefusedException(
                $"{host.User} cannot write in {folder.Path} on {host.Node} ({folder.Owner}, {folder.Mode})."
                    + (host.User is Root ? " Its file system may be read-only." : RemotePathResolver.PermissionHint)
            );
        }

        return new(
            folder.Path,
            realPath,
            await RemotePathResolver.StatNoFollowAsync(realPath, arguments =>
                files.RunLookupAsync(host, arguments, cancellationToken)
            )
        );
    }

    /// <summary>Validates the source and destination of a copy.</summary>
    /// <exception cref="WrongStateException">
    /// The destination exists, there is not enough space, or the source is not a file.
    /// </exception>
    public async Task<FileCopy> ValidateCopyAsync(
        SshHost from,
        string path,
        SshHost to,
        string target,
        CancellationToken cancellationToken
    )
    {
        var source = await files.ResolveAsync(from, path, cancellationToken);
        if (!source.IsFile)
        {
            throw new WrongStateException(
                $"{source.Path} on {from.Node} is a {source.Kind}, not a file. Folders cannot be copied."
            );
        }

        var destination = await ResolveDestinationAsync(to, target, allowExisting: false, cancellationToken);
        if (destination.Existing is not null)
        {
            throw new WrongStateException(
                $"{destination.Path} already exists on {to.Node} and will not be overwritten. Choose another name."
            );
        }

        using var channel = await pool.AcquireAsync(to, SshPurpose.Transfers, cancellationToken);
        await EnsureFreeSpaceAsync(to, channel.Sftp, destination, source.Size, cancellationToken);
        return new(from, source, to, destination);
    }

    /// <summary>
    /// Copies a file. A copy within one host runs on that host; a copy between hosts is streamed through this server.
    /// </summary>
    /// <param name="copy">The result of <see cref="ValidateCopyAsync"/>.</param>
    /// <param name="progress">Receives the fraction copied.</param>
    /// <param name="cancellationToken">Cancels the copy and removes the partial file.</param>
    /// <exception cref="WrongStateException">The source has changed since it was validated.</exception>
    public async Task<WrittenFile> CopyAsync(
        FileCopy copy,
        Action<double> progress,
        CancellationToken cancellationToken
    )
    {
        var (from, source, to, destination) = copy;
        return await WriteViaTempFileAsync(to, destination, async tempPath =>
        {
            var hash =
                from == to
                    ? await CopyOnHostAsync(to, source, tempPath, progress, cancellationToken)
                    : await CopyBetweenHostsAsync(from, source, to, tempPath, progress, cancellationToken);
            if (await files.ResolveAsync(from, source.Path, cancellationToken) != source)
            {
                throw new WrongStateException(
                    $"{source.Path} on {from.Node} changed during the copy. Nothing was written."
                );
            }

            await RunCheckedAsync(to, ["chmod", source.Mode.PadLeft(3, '0')[^3..], "--", tempPath], cancellationToken);
            using var channel = await pool.AcquireAsync(to, SshPurpose.Transfers, cancellationToken);
            await RenameIntoPlaceAsync(to, channel.Sftp, tempPath, destination, cancellationToken);
            return new WrittenFile(destination.Path, source.Size, hash);
        });
    }

    /// <summary>Resolves a destination with an unused name: <c>name (1).iso</c> if <c>name.iso</c> exists.</summary>
    /// <exception cref="PathRefusedException">The policy forbids the write, or the folder does not exist.</exception>
    /// <exception cref="WrongStateException">All numbered names are taken.</exception>
    public async Task<FileDestination> FindUnusedDestinationAsync(
        SshHost host,
        string path,
        CancellationToken cancellationToken
    )
    {
        var stem = path[..^Path.GetExtension(path).Length];
        var extension = Path.GetExtension(path);
        for (var number = 0; number <= MaxNameSuffix; number++)
        {
            var destination = await ResolveDestinationAsync(
                host,
                number == 0 ? path : string.Create(CultureInfo.InvariantCulture, $"{stem} ({number}){extension}"),
                allowExisting: false,
                cancellationToken
            );
            if (destination.Existing is null)
            {
                return destination;
            }

            if (destination.Existing.IsFolder)
            {
                throw new WrongStateException(
                    $"{destination.Path} on {host.Node} is a folder. Include a file name, such as {destination.Path}/file."
                );
            }
        }

        throw new WrongStateException(
            $"{path} already exists on {host.Node} and will not be overwritten. Choose another name."
        );
    }

    /// <summary>Writes incoming content to a new file.</summary>
    /// <exception cref="WrongStateException">
    /// There is not enough space, or the size or hash is not the expected one.
    /// </exception>
    public async Task<WrittenFile> ReceiveAsync(
        SshHost host,
        string path,
        IncomingFile incoming,
        Action<double> progress,
        CancellationToken cancellationToken
    )
    {
        var destination = await FindUnusedDestinationAsync(host, path, cancellationToken);
        using var channel = await pool.AcquireAsync(host, SshPurpose.Transfers, cancellationToken);
        var availableBytes = await EnsureFreeSpaceAsync(
            host,
            channel.Sftp,
            destination,
            incoming.Size ?? 0,
            cancellationToken
        );
        return await WriteViaTempFileAsync(host, destination, async tempPath =>
        {
            await using var counted = new SizeLimitedStream(
                incoming.Content,
                Math.Min(incoming.MaxBytes, availableBytes)
            );
            var hash = await UploadAsync(
                host,
                channel.Sftp,
                counted,
                tempPath,
                incoming.Size ?? 0,
                progress,
                cancellationToken
            );
            if (incoming.Size is { } size && size != counted.Position)
            {
                throw new WrongStateException(
                    string.Create(
                        CultureInfo.InvariantCulture,
                        $"Received {counted.Position} bytes instead of {size}. Nothing was written."
                    )
                );
            }

            if (incoming.Sha256 is { } expectedHash && expectedHash != hash)
            {
                throw new WrongStateException(
                    $"The received file has SHA-256 {hash} instead of {expectedHash}. Nothing was written."
                );
            }

            await RunCheckedAsync(host, ["chmod", "644", "--", tempPath], cancellationToken);
            await RenameIntoPlaceAsync(host, channel.Sftp, tempPath, destination, cancellationToken);
            return new WrittenFile(destination.Path, counted.Position, hash);
        });
    }

    /// <summary>
    /// Writes text as the whole content of a file. An existing file keeps its owner and permissions, and its old
    /// version is saved as <c>.bak</c>.
    /// </summary>
    /// <exception cref="WrongStateException">
    /// The existing file cannot be replaced or has changed, or there is not enough space.
    /// </exception>
    public async Task<WrittenFile> WriteAsync(
        SshHost host,
        FileDestination destination,
        string text,
        CancellationToken cancellationToken
    )
    {
        var bytes = Encoding.UTF8.GetBytes(text);
        EnsureReplaceable(host, destination);
        using var channel = await pool.AcquireAsync(host, SshPurpose.Files, cancellationToken);
        await EnsureFreeSpaceAsync(host, channel.Sftp, destination, bytes.Length, cancellationToken);
        return await WriteViaTempFileAsync(host, destination, async tempPath =>
        {
            using var content = new MemoryStream(bytes);
            var hash = await UploadAsync(
                host,
                channel.Sftp,
                content,
                tempPath,
                bytes.Length,
                _ => { },
                cancellationToken
            );
            if (destination.Existing is null)
            {
                await RunCheckedAsync(host, ["chmod", "644", "--", tempPath], cancellationToken);
                await RenameIntoPlaceAsync(host, channel.Sftp, tempPath, destination, cancellationToken);
            }
            else
            {
                var current = await ResolveDestinationAsync(
                    host,
                    destination.Path,
                    allowExisting: true,
                    cancellationToken
                );
                if (current.Existing != destination.Existing)
                {
                    throw new WrongStateException(
                        $"{destination.Path} on {host.Node} changed in the meantime. Nothing was written."
                    );
                }

                await RunCheckedAsync(
                    host,
                    [
                        "sh",
                        "-c",
                        "chown --reference=\"$1\" -- \"$2\" && chmod --reference=\"$1\" -- \"$2\" && ln -fT -- \"$1\" "
                            + "\"$1.bak\" && mv -fT -- \"$2\" \"$1\"",
                        "sh",
                        destination.Path,
                        tempPath,
                    ],
                    cancellationToken
                );
            }

            return new WrittenFile(destination.Path, bytes.Length, hash);
        });
    }

    /// <exception cref="WrongStateException">The existing entry is not a regular file of the account, or has hard links.</exception>
    public static void EnsureReplaceable(SshHost host, FileDestination destination)
    {
        if (destination.Existing is { IsFile: false } other)
        {
            throw new WrongStateException(
                $"{destination.Path} on {host.Node} is a {other.Kind}, not a file, and will not be replaced."
            );
        }

        if (destination.Existing is { Links: > 1 })
        {
            throw new WrongStateException(
                $"{destination.Path} on {host.Node} has hard links and will not be replaced."
            );
        }

        // The new file keeps the owner, and only root can give a file away.
        if (destination.Existing?.Owner.Split(':')[0] is { } owner && host.User is not Root && owner != host.User)
        {
            throw new WrongStateException(
                $"{host.User} cannot replace {destination.Path} on {host.Node}, because it belongs to {owner}. "
                    + "File tools have only the permissions of the SSH account."
            );
        }
    }

    /// <summary>Deletes a file, a link or an empty folder.</summary>
    /// <exception cref="WrongStateException">The folder is not empty.</exception>
    public Task DeleteAsync(SshHost host, FileDestination destination, CancellationToken cancellationToken) =>
        RunCheckedAsync(
            host,
            destination.Existing is { IsFolder: true }
                ? ["rmdir", "--", destination.Path]
                : ["rm", "-f", "--", destination.Path],
            cancellationToken
        );

    /// <summary>Compares the file at its final path with what was written.</summary>
    public async Task<Verification> ReadBackAsync(
        SshHost host,
        WrittenFile written,
        CancellationToken cancellationToken
    )
    {
        if (await StatAsync(host, written.Path, cancellationToken) is not { IsFile: true } file)
        {
            return Verification.Contradicted($"{host.Node} has no file {written.Path}");
        }

        var matches =
            file.Size == written.Size
            && (
                file.Size > MaxRehashBytes
                || (await GetHashesAsync(host, [file.Path], cancellationToken))[0] == written.Sha256
            );
        return matches
            ? Verification.Verified($"the file on {host.Node} has the expected size and hash")
            : Verification.Contradicted($"{written.Path} on {host.Node} has other content");
    }

    /// <summary>Returns the entry at exactly this path, or null.</summary>
    public Task<RemoteFileInfo?> StatAsync(SshHost host, string path, CancellationToken cancellationToken) =>
        RemotePathResolver.StatNoFollowAsync(path, arguments =>
            files.RunLookupAsync(host, arguments, cancellationToken)
        );

    private string CheckPolicy(string path, bool allowExisting) =>
        allowExisting ? policy.ToChange(path) : policy.ToWrite(path);

    /// <summary>Creates a temporary file for the write, and removes it if the write fails.</summary>
    private async Task<WrittenFile> WriteViaTempFileAsync(
        SshHost host,
        FileDestination destination,
        Func<string, Task<WrittenFile>> write
    )
    {
        var tempPath = $"{destination.Folder}/.jarvis-{Guid.NewGuid():N}.part";
        try
        {
            // Only the owner can read the temporary file, and it is never created through a symlink.
            await RunCheckedAsync(
                host,
                ["sh", "-c", "umask 077; set -C; : > \"$1\"", "sh", tempPath],
                CancellationToken.None
            );
            return await write(tempPath);
        }
        catch (Exception e)
        {
            if (await TryRemoveAsync(host, tempPath) is { } reason)
            {
                throw new SshFailedException(
                    SshErrorKind.Lost,
                    $"{e.Message} The partial file {tempPath} could not be removed from {host.Node}: {reason}"
                );
            }

            throw;
        }
    }

    /// <summary>Removes a file, retrying for about half a minute. Returns null on success, or else the error.</summary>
    private async Task<string?> TryRemoveAsync(SshHost host, string tempPath)
    {
        for (var delay = TimeSpan.FromSeconds(1); ; delay *= 2)
        {
            try
            {
                await RunCheckedAsync(host, ["rm", "-f", "--", tempPath], CancellationToken.None);
                return null;
            }
            catch (Exception e) when (e is SshFailedException or WrongStateException)
            {
                if (delay > MaxRetryDelay)
                {
                    return e.Message;
                }
            }

            await Task.Delay(delay, time, CancellationToken.None);
            pool.Find(host, SshPurpose.Changes)?.Reset();
        }
    }

    private async Task<string> CopyOnHostAsync(
        SshHost host,
        RemoteFileInfo source,
        string tempPath,
        Action<double> progress,
        CancellationToken cancellationToken
    )
    {
        var copying = RunCheckedAsync(host, ["cp", "--reflink=auto", "--", source.Path, tempPath], cancellationToken);
        while (
            await Task.WhenAny(copying, Task.Delay(ProgressInterval, time, cancellationToken)) != copying
            && !cancellationToken.IsCancellationRequested
        )
        {
            var partial = await RemotePathResolver.StatNoFollowAsync(tempPath, arguments =>
                files.RunLookupAsync(host, arguments, cancellationToken)
            );
            progress(Math.Min(1, (partial?.Size ?? 0) / Math.Max(1.0, source.Size)));
        }

        await copying;
        var hashes = await GetHashesAsync(host, [source.Path, tempPath], cancellationToken);
        return hashes[0] == hashes[1]
            ? hashes[0]
            : throw new WrongStateException(
                $"The copy of {source.Path} on {host.Node} does not match the original. Nothing was written."
            );
    }

    private async Task<string> CopyBetweenHostsAsync(
        SshHost from,
        RemoteFileInfo source,
        SshHost to,
        string tempPath,
        Action<double> progress,
        CancellationToken cancellationToken
    )
    {
        // Acquire the channels in a fixed order, or two copies in opposite directions could deadlock.
        var reversed = string.CompareOrdinal(from.Node, to.Node) > 0;
        using var first = await pool.AcquireAsync(reversed ? to : from, SshPurpose.Transfers, cancellationToken);
        using var second = await pool.AcquireAsync(reversed ? from : to, SshPurpose.Transfers, cancellationToken);
        var (reader, writer) = reversed ? (second, first) : (first, second);
        return await RemoteFileReader.RunSftpAsync(from, $"read {source.Path}", async () =>
        {
            await using var stream = await reader.Sftp.OpenAsync(
                source.Path,
                FileMode.Open,
                FileAccess.Read,
                cancellationToken
            );
            return await UploadAsync(to, writer.Sftp, stream, tempPath, source.Size, progress, cancellationToken);
        });
    }

    /// <summary>Uploads a stream and verifies its hash on the host.</summary>
    private async Task<string> UploadAsync(
        SshHost host,
        SftpClient client,
        Stream content,
        string tempPath,
        long size,
        Action<double> progress,
        CancellationToken cancellationToken
    )
    {
        using var sha = SHA256.Create();
        await using var hashed = new CryptoStream(content, sha, CryptoStreamMode.Read, leaveOpen: true);
        await RemoteFileReader.RunSftpAsync(host, $"write {tempPath}", async () =>
        {
            await client.UploadFileAsync(
                hashed,
                tempPath,
                canOverride: true,
                new UploadProgress(size, progress),
                cancellationToken
            );
            return true;
        });
        var sent = Convert.ToHexStringLower(sha.Hash!);
        var received = (await GetHashesAsync(host, [tempPath], cancellationToken))[0];
        return sent == received
            ? sent
            : throw new WrongStateException(
                $"The data that arrived on {host.Node} does not match the data sent. Nothing was written."
            );
    }

    private async Task<string[]> GetHashesAsync(SshHost host, string[] paths, CancellationToken cancellationToken) =>
        [
            .. (await RunCheckedAsync(host, ["sh", "-c", HashScript, "sh", .. paths], cancellationToken))
                .Output.Split('\n', StringSplitOptions.RemoveEmptyEntries)
                .Select(line => line.Split(' ')[0]),
        ];

    /// <summary>Renames the temporary file. The host atomically refuses if the destination exists.</summary>
    /// <exception cref="OutcomeUnknownException">The connection was lost during the rename.</exception>
    private static async Task RenameIntoPlaceAsync(
        SshHost host,
        SftpClient client,
        string tempPath,
        FileDestination destination,
        CancellationToken cancellationToken
    )
    {
        try
        {
            await RemoteFileReader.RunSftpAsync(
                host,
                $"create the file {destination.Path} (it may already exist)",
                async () =>
                {
                    await client.RenameFileAsync(tempPath, destination.Path, cancellationToken);
                    return true;
                }
            );
        }
        catch (SshFailedException e)
        {
            throw new OutcomeUnknownException(
                $"{e.Message} {destination.Path} is either complete or does not exist.",
                e
            );
        }
    }

    /// <returns>The number of bytes that may be written.</returns>
    private static async Task<long> EnsureFreeSpaceAsync(
        SshHost host,
        SftpClient client,
        FileDestination destination,
        long size,
        CancellationToken cancellationToken
    )
    {
        var disk = await RemoteFileReader.RunSftpAsync(host, $"check the free space in {destination.Folder}", () =>
            client.GetStatusAsync(destination.Folder, cancellationToken)
        );
        var free = (long)(disk.AvailableBlocks * disk.BlockSize);
        return free - size >= ReservedBytes
            ? free - ReservedBytes
            : throw new WrongStateException(
                string.Create(
                    CultureInfo.InvariantCulture,
                    $"{destination.Folder} on {host.Node} has {free >> 20} MiB free. "
                        + $"The file needs {size >> 20} MiB, and {ReservedBytes >> 20} MiB must stay free."
                )
            );
    }

    /// <exception cref="WrongStateException">The command failed. The message contains its error output.</exception>
    private async Task<CommandResult> RunCheckedAsync(
        SshHost host,
        string[] command,
        CancellationToken cancellationToken
    )
    {
        var result = await files.RunAsync(
            host,
            new(command) { Timeout = CommandTimeout, Purpose = SshPurpose.Changes },
            cancellationToken
        );
        var errors = result.Errors.Trim();
        var hint = RemotePathResolver.GetHint(errors);
        return result.ExitCode == 0
            ? result
            : throw new WrongStateException(
                hint.Length > 0 ? $"{host.Node}: {errors}.{hint}" : $"{host.Node}: {errors}"
            );
    }

    private sealed class UploadProgress(long size, Action<double> progress) : IProgress<UploadFileProgressReport>
    {
        private int _percent;

        public void Report(UploadFileProgressReport value)
        {
            var percent = size == 0 ? 100 : (int)(100 * (double)value.TotalBytesUploaded / size);
            if (percent <= _percent)
            {
                return;
            }

            _percent = percent;
            progress(percent / 100.0);
        }
    }
}
