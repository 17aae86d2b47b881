using System.Globalization;
using Jarvis.Platform.Core;
using Jarvis.Safety;
using Renci.SshNet.Common;

namespace Jarvis.Integrations.Hosts;

/// <summary>A byte range of a file on a host.</summary>
internal sealed record FilePart(RemoteFileInfo File, ReadOnlyMemory<byte> Bytes);

/// <summary>
/// Reads files on hosts. Every path is resolved on the host and checked against the path policy before and after use.
/// </summary>
internal sealed class RemoteFileReader(SshConnectionPool pool, SshCommandRunner commands, PathPolicy policy)
{
    private static readonly TimeSpan ListTimeout = TimeSpan.FromSeconds(30);

    // The output is Base64-encoded, so that every byte of a file name is preserved.
    private static readonly string FindScript = string.Create(
        CultureInfo.InvariantCulture,
        $$"""
        find "$1" -mindepth 1 -maxdepth "$2" -xdev -name "$3" -printf '%y/%s/%T@/%P\0' | head -zn {{RemoteFolderListing.MaxEntries
            + 1}} | head -c {{RemoteFolderListing.MaxBytes}} | base64 -w0
        """
    );

    /// <exception cref="PathRefusedException">The path does not exist or may not be read.</exception>
    /// <exception cref="SshFailedException">The connection failed.</exception>
    public async Task<RemoteFileInfo> ResolveAsync(SshHost host, string path, CancellationToken cancellationToken) =>
        (
            await RemotePathResolver.ResolveAsync(policy, [path], arguments =>
                RunLookupAsync(host, arguments, cancellationToken)
            )
        )[0];

    /// <summary>
    /// Lists the entries that match a pattern, down to a given depth and within one file system. The content of secret
    /// folders is omitted.
    /// </summary>
    /// <exception cref="WrongStateException">The path is not a folder or cannot be read.</exception>
    public Task<RemoteFolderListing> ListAsync(
        SshHost host,
        string path,
        string pattern,
        int depth,
        CancellationToken cancellationToken
    ) =>
        ReadVerifiedAsync(
            host,
            path,
            async folder =>
            {
                if (!folder.IsFolder)
                {
                    throw new WrongStateException($"{folder.Path} on {host.Node} is a {folder.Kind}, not a folder.");
                }

                var found = await RunAsync(
                    host,
                    new(
                        "sh",
                        "-c",
                        FindScript,
                        "sh",
                        folder.Path,
                        depth.ToString(CultureInfo.InvariantCulture),
                        pattern
                    )
                    {
                        Timeout = ListTimeout,
                        MaxOutputBytes = 2 * RemoteFolderListing.MaxBytes,
                        Purpose = SshPurpose.Lookups,
                    },
                    cancellationToken
                );
                var output = Convert.FromBase64String(found.Output);
                var errorText = found.Errors.Trim() is { Length: > 0 } errors ? ShortText.Cut(errors, 500) : null;
                if (output.Length == 0 && errorText is not null)
                {
                    throw new WrongStateException(
                        $"{folder.Path} on {host.Node} cannot be read by {host.User}: {errorText.TrimEnd('.')}."
                            + RemotePathResolver.GetHint(errorText)
                    );
                }

                return RemoteFolderListing.Parse(folder, output, "\0"u8, policy) with
                {
                    Errors = errorText,
                };
            },
            cancellationToken
        );

    /// <summary>Reads a byte range of a file.</summary>
    /// <exception cref="WrongStateException">
    /// The path is not a file, the offset is past its end, or it cannot be read.
    /// </exception>
    public Task<FilePart> ReadAsync(
        SshHost host,
        string path,
        long offset,
        int maxBytes,
        CancellationToken cancellationToken
    ) =>
        ReadVerifiedAsync(
            host,
            path,
            async file =>
            {
                if (!file.IsFile)
                {
                    throw new WrongStateException($"{file.Path} on {host.Node} is a {file.Kind}, not a file.");
                }

                if (offset > file.Size)
                {
                    throw new WrongStateException(
                        string.Create(
                            CultureInfo.InvariantCulture,
                            $"{file.Path} on {host.Node} has only {file.Size} bytes."
                        )
                    );
                }

                using var channel = await pool.AcquireAsync(host, SshPurpose.Files, cancellationToken);
                return await RunSftpAsync(host, $"read {file.Path}", async () =>
                {
                    await using var stream = await channel.Sftp.OpenAsync(
                        file.Path,
                        FileMode.Open,
                        FileAccess.Read,
                        cancellationToken
                    );
                    stream.Seek(offset, SeekOrigin.Begin);
                    var bytes = new byte[maxBytes];
                    return new FilePart(
                        file,
                        bytes.AsMemory(
                            0,
                            await stream.ReadAtLeastAsync(bytes, maxBytes, throwOnEndOfStream: false, cancellationToken)
                        )
                    );
                });
            },
            cancellationToken
        );

    /// <summary>Streams a file, up to the size it had when the transfer started.</summary>
    /// <param name="host">The host.</param>
    /// <param name="path">The file's path.</param>
    /// <param name="openTarget">
    /// Receives the resolved file and returns the stream to write to. Called only after the policy check has passed.
    /// </param>
    /// <param name="progress">Receives the fraction sent.</param>
    /// <param name="cancellationToken">Cancels the transfer.</param>
    /// <exception cref="WrongStateException">The path is not a file or cannot be read completely.</exception>
    public async Task<RemoteFileInfo> DownloadAsync(
        SshHost host,
        string path,
        Func<RemoteFileInfo, Stream> openTarget,
        Action<double> progress,
        CancellationToken cancellationToken
    )
    {
        var file = await ResolveAsync(host, path, cancellationToken);
        if (!file.IsFile)
        {
            throw new WrongStateException($"{file.Path} on {host.Node} is a {file.Kind}, not a file.");
        }

        using var channel = await pool.AcquireAsync(host, SshPurpose.Transfers, cancellationToken);
        return await RunSftpAsync(host, $"read {file.Path}", async () =>
        {
            await using var content = await channel.Sftp.OpenAsync(
                file.Path,
                FileMode.Open,
                FileAccess.Read,
                cancellationToken
            );
            // Check again after opening, in case the path was replaced in between.
            if (!file.IsSameFile(await ResolveAsync(host, path, cancellationToken)))
            {
                throw CreateReplacedError(host, path);
            }

            var target = openTarget(file);
            var buffer = new byte[256 * 1024];
            var reportedPercent = 0L;
            for (long sent = 0; sent < file.Size; )
            {
                var read = await content.ReadAsync(
                    buffer.AsMemory(0, (int)Math.Min(buffer.Length, file.Size - sent)),
                    cancellationToken
                );
                if (read == 0)
                {
                    throw new WrongStateException($"{file.Path} on {host.Node} was truncated while it was being read.");
                }

                await target.WriteAsync(buffer.AsMemory(0, read), cancellationToken);
                sent += read;
                if (100 * sent / file.Size is var percent && percent > reportedPercent)
                {
                    progress((reportedPercent = percent) / 100.0);
                }
            }

            return file;
        });
    }

    /// <summary>Runs a command that inspects files.</summary>
    internal Task<CommandResult> RunLookupAsync(
        SshHost host,
        string[] arguments,
        CancellationToken cancellationToken
    ) => RunAsync(host, new(arguments) { Purpose = SshPurpose.Lookups }, cancellationToken);

    /// <summary>Runs a command and throws if it times out.</summary>
    internal async Task<CommandResult> RunAsync(
        SshHost host,
        RemoteCommand command,
        CancellationToken cancellationToken
    )
    {
        var result = await commands.RunAsync(host, command, cancellationToken);
        return !result.TimedOut
            ? result
            : throw new WrongStateException(
                string.Create(
                    CultureInfo.InvariantCulture,
                    $"The command on {host.Node} timed out after {Durations.FormatSeconds(command.Timeout)}. "
                        + $"Narrow the request, for example to a subfolder."
                )
            );
    }

    /// <summary>Runs an SFTP operation and translates failures into readable errors.</summary>
    /// <exception cref="WrongStateException">The host refused the operation.</exception>
    /// <exception cref="SshFailedException">The connection was lost.</exception>
    internal static async Task<T> RunSftpAsync<T>(SshHost host, string operation, Func<Task<T>> action)
    {
        try
        {
            return await action();
        }
        catch (SftpPermissionDeniedException)
        {
            throw new WrongStateException(
                $"{host.User} lacks permission to {operation} on {host.Node}.{RemotePathResolver.PermissionHint}"
            );
        }
        catch (Exception e) when (e is SftpException or SftpPathNotFoundException)
        {
            throw new WrongStateException($"Could not {operation} on {host.Node}: {e.Message}");
        }
        catch (Exception e) when (SshClientFactory.IsConnectionError(e))
        {
            throw new SshFailedException(
                SshErrorKind.Lost,
                $"Lost the connection to {host.Node} while trying to {operation}. {e.Message}"
            );
        }
    }

    /// <summary>Returns the result only if the path still resolves to the same file after the read.</summary>
    private async Task<T> ReadVerifiedAsync<T>(
        SshHost host,
        string path,
        Func<RemoteFileInfo, Task<T>> read,
        CancellationToken cancellationToken
    )
    {
        var before = await ResolveAsync(host, path, cancellationToken);
        var result = await read(before);
        return before.IsSameFile(await ResolveAsync(host, path, cancellationToken))
            ? result
            : throw CreateReplacedError(host, path);
    }

    private static PathRefusedException CreateReplacedError(SshHost host, string path) =>
        new($"{path} on {host.Node} was replaced by another file while it was being read. No content is returned.");
}
