using System.Buffers;
using System.Globalization;
using System.Text;
using Jarvis.Safety;
using Renci.SshNet.Common;

namespace Jarvis.Server.Ssh;

/// <summary>What lies in a folder. <see cref="More"/> says that there is more than was looked at, <see cref="Unread"/> what could not be looked into.</summary>
internal sealed record Listing(RealFile Folder, IReadOnlyList<Listed> Entries, bool More, string? Unread);

/// <summary>A name within a folder; bytes of it that are no text are written as <c>\xNN</c>.</summary>
internal sealed record Listed(string Name, char Kind, long Size, DateTimeOffset ChangedAt);

/// <summary>A part of a file as it is on the host.</summary>
internal sealed record FilePart(RealFile File, ReadOnlyMemory<byte> Bytes);

/// <summary>The files of hosts. Every path is held against the policy there, before it is used and after.</summary>
internal sealed class RemoteFiles(SshPool pool, SshCommands commands, PathPolicy policy)
{
    private const int MostListed = 5_000;
    private const int MostBytes = 1_000_000;
    private static readonly TimeSpan Patience = TimeSpan.FromSeconds(30);

    // In an encoding that every byte of a name survives.
    private static readonly string Find = string.Create(
        CultureInfo.InvariantCulture,
        $$"""
        find "$1" -mindepth 1 -maxdepth "$2" -xdev -name "$3" -printf '%y/%s/%T@/%P\0' | head -zn {{MostListed
            + 1}} | head -c {{MostBytes}} | base64 -w0
        """
    );

    /// <exception cref="PathRefusedException">It is not there, or not read.</exception>
    /// <exception cref="SshFailedException">There is no connection.</exception>
    public async Task<RealFile> FindAsync(SshHost host, string path, CancellationToken cancellationToken) =>
        (await RealFiles.FindAsync(policy, [path], look => LookAsync(host, look, cancellationToken)))[0];

    /// <summary>What lies in a folder under names that fit a pattern, down to some depth and not on other file systems. What lies in
    /// folders of secrets is left out.</summary>
    /// <exception cref="WrongStateException">It is no folder, or cannot be read.</exception>
    public Task<Listing> ListAsync(
        SshHost host,
        string path,
        string pattern,
        int depth,
        CancellationToken cancellationToken
    ) =>
        SteadyAsync(
            host,
            path,
            async folder =>
            {
                if (!folder.IsFolder)
                {
                    throw new WrongStateException($"{folder.Path} on {host.Node} is no folder but a {folder.Kind}.");
                }

                var found = await RunAsync(
                    host,
                    new("sh", "-c", Find, "sh", folder.Path, depth.ToString(CultureInfo.InvariantCulture), pattern)
                    {
                        Timeout = Patience,
                        MostBytes = 2 * MostBytes,
                        Purpose = SshPurpose.Lookups,
                    },
                    cancellationToken
                );
                var output = Convert.FromBase64String(found.Output);
                var names = Names(output);
                var unread = found.Errors.Trim() is { Length: > 0 } errors
                    ? errors[..Math.Min(errors.Length, 500)]
                    : null;
                if (names.Count == 0 && unread is not null)
                {
                    throw new WrongStateException(
                        $"{folder.Path} on {host.Node} cannot be read by {host.User}: {unread}"
                    );
                }

                var listed = names
                    .Take(MostListed)
                    .Select(Listed)
                    .OfType<Listed>()
                    .Where(l =>
                        !l.Name.Contains('/', StringComparison.Ordinal)
                        || $"{folder.Path}/{l.Name[..l.Name.LastIndexOf('/')]}" is var at
                            && !PathPolicy.IsSecret(at)
                            && !policy.IsClosed(at)
                    )
                    .OrderBy(l => l.Name, StringComparer.Ordinal);
                return new Listing(folder, [.. listed], names.Count > MostListed || output.Length >= MostBytes, unread);
            },
            cancellationToken
        );

    /// <summary>Reads a part of a file.</summary>
    /// <exception cref="WrongStateException">It is no file, is shorter, or cannot be read.</exception>
    public Task<FilePart> ReadAsync(
        SshHost host,
        string path,
        long from,
        int most,
        CancellationToken cancellationToken
    ) =>
        SteadyAsync(
            host,
            path,
            async file =>
            {
                if (!file.IsFile)
                {
                    throw new WrongStateException($"{file.Path} on {host.Node} is no file but a {file.Kind}.");
                }

                if (from > file.Size)
                {
                    throw new WrongStateException(
                        string.Create(
                            CultureInfo.InvariantCulture,
                            $"{file.Path} on {host.Node} has only {file.Size} bytes."
                        )
                    );
                }

                using var channel = await pool.EnterAsync(host, SshPurpose.Files, cancellationToken);
                return await AskAsync(host, $"read {file.Path}", async () =>
                {
                    await using var stream = await channel.Files.OpenAsync(
                        file.Path,
                        FileMode.Open,
                        FileAccess.Read,
                        cancellationToken
                    );
                    stream.Seek(from, SeekOrigin.Begin);
                    var bytes = new byte[most];
                    return new FilePart(
                        file,
                        bytes.AsMemory(
                            0,
                            await stream.ReadAtLeastAsync(bytes, most, throwOnEndOfStream: false, cancellationToken)
                        )
                    );
                });
            },
            cancellationToken
        );

    /// <summary>Sends a whole file, as long as it was when that began.</summary>
    /// <param name="host">Where it lies.</param>
    /// <param name="path">Which it is.</param>
    /// <param name="begin">Told which it is in truth, says where it is written; not before it is sure that it may be read.</param>
    /// <param name="progress">Told the share that has gone.</param>
    /// <param name="cancellationToken">Ends it.</param>
    /// <exception cref="WrongStateException">It is no file, or cannot be read to its end.</exception>
    public async Task<RealFile> SendAsync(
        SshHost host,
        string path,
        Func<RealFile, Stream> begin,
        Action<double> progress,
        CancellationToken cancellationToken
    )
    {
        var file = await FindAsync(host, path, cancellationToken);
        if (!file.IsFile)
        {
            throw new WrongStateException($"{file.Path} on {host.Node} is no file but a {file.Kind}.");
        }

        using var channel = await pool.EnterAsync(host, SshPurpose.Transfers, cancellationToken);
        return await AskAsync(host, $"read {file.Path}", async () =>
        {
            await using var content = await channel.Files.OpenAsync(
                file.Path,
                FileMode.Open,
                FileAccess.Read,
                cancellationToken
            );
            // What is open now was the file that may be read before and is it still.
            if (!file.IsStill(await FindAsync(host, path, cancellationToken)))
            {
                throw Replaced(host, path);
            }

            var target = begin(file);
            var (buffer, told) = (new byte[256 * 1024], 0L);
            for (long sent = 0; sent < file.Size; )
            {
                var read = await content.ReadAsync(
                    buffer.AsMemory(0, (int)Math.Min(buffer.Length, file.Size - sent)),
                    cancellationToken
                );
                if (read == 0)
                {
                    throw new WrongStateException($"{file.Path} on {host.Node} became shorter while it was read.");
                }

                await target.WriteAsync(buffer.AsMemory(0, read), cancellationToken);
                sent += read;
                if (100 * sent / file.Size is var percent && percent > told)
                {
                    progress((told = percent) / 100.0);
                }
            }

            return file;
        });
    }

    /// <summary>Runs a command that looks at files.</summary>
    internal Task<CommandResult> LookAsync(SshHost host, string[] look, CancellationToken cancellationToken) =>
        RunAsync(host, new(look) { Purpose = SshPurpose.Lookups }, cancellationToken);

    /// <summary>Runs a command there that has to come to an end.</summary>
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
                    $"{host.Node} took longer than {command.Timeout.TotalSeconds:0} s; ask for less, as a folder further down."
                )
            );
    }

    /// <summary>Asks for something by SFTP, and says in words why it was not done.</summary>
    /// <exception cref="WrongStateException">The host refused.</exception>
    /// <exception cref="SshFailedException">The connection broke.</exception>
    internal static async Task<T> AskAsync<T>(SshHost host, string what, Func<Task<T>> ask)
    {
        try
        {
            return await ask();
        }
        catch (SftpPermissionDeniedException)
        {
            throw new WrongStateException($"{host.User} may not {what} on {host.Node}.");
        }
        catch (Exception e) when (e is SftpException or SftpPathNotFoundException)
        {
            throw new WrongStateException($"{host.Node} did not {what}: {e.Message}");
        }
        catch (Exception e) when (SshClients.IsBreak(e))
        {
            throw new SshFailedException(
                SshTrouble.Lost,
                $"The connection to {host.Node} broke: it did not {what} to the end. {e.Message}"
            );
        }
    }

    /// <summary>Gives what was read only if the path leads to the same file after it, too.</summary>
    private async Task<T> SteadyAsync<T>(
        SshHost host,
        string path,
        Func<RealFile, Task<T>> read,
        CancellationToken cancellationToken
    )
    {
        var before = await FindAsync(host, path, cancellationToken);
        var given = await read(before);
        return before.IsStill(await FindAsync(host, path, cancellationToken)) ? given : throw Replaced(host, path);
    }

    private static PathRefusedException Replaced(SshHost host, string path) =>
        new($"{path} on {host.Node} was replaced by another file while it was read; nothing of it is given.");

    private static List<byte[]> Names(ReadOnlySpan<byte> output)
    {
        var names = new List<byte[]>();
        while (output.IndexOf((byte)0) is var end and >= 0)
        {
            names.Add(output[..end].ToArray());
            output = output[(end + 1)..];
        }

        return names;
    }

    private static Listed? Listed(byte[] line) =>
        Text(line).Split('/', 4) is [[var kind], var size, var changed, var name]
            ? new(
                name,
                kind,
                long.Parse(size, CultureInfo.InvariantCulture),
                DateTimeOffset.FromUnixTimeSeconds((long)double.Parse(changed, CultureInfo.InvariantCulture))
            )
            : null;

    private static string Text(ReadOnlySpan<byte> bytes)
    {
        var text = new StringBuilder(bytes.Length);
        while (!bytes.IsEmpty)
        {
            if (Rune.DecodeFromUtf8(bytes, out var letter, out var used) is OperationStatus.Done)
            {
                text.Append(letter.ToString());
            }
            else
            {
                foreach (var lost in bytes[..used])
                {
                    text.Append(CultureInfo.InvariantCulture, $"\\x{lost:x2}");
                }
            }

            bytes = bytes[used..];
        }

        return PlainText.Shown(text.ToString(), int.MaxValue);
    }
}
