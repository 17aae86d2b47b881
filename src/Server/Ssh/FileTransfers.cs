using System.Globalization;
using System.Security.Cryptography;
using System.Text;
using Jarvis.Safety;
using Renci.SshNet;

namespace Jarvis.Server.Ssh;

/// <summary>Where a file is to be written: the folder as it is there, and what has the name now.</summary>
internal sealed record Place(string Folder, string Path, RealFile? Now);

/// <summary>A file that comes from elsewhere.</summary>
/// <param name="Content">Read once.</param>
/// <param name="Size">Null when it is not known before its end.</param>
/// <param name="Most">The bytes that are taken; with more it is refused.</param>
/// <param name="Sha256">The hash that it must have; null for any.</param>
internal sealed record Arrival(Stream Content, long? Size, long Most, string? Sha256);

/// <summary>A file that has arrived: its hash is that of what lies on the host.</summary>
internal sealed record Written(string Path, long Size, string Sha256);

/// <summary>Writes files of hosts: under another name first, checked there, and then whole or not at all.</summary>
internal sealed class FileTransfers(RemoteFiles files, SshPool pool, PathPolicy policy, TimeProvider time)
{
    /// <summary>So much stays free on every file system: a host whose root is full is ill.</summary>
    private const long Reserve = 128L << 20;
    private const int MostOfAName = 20;
    private static readonly TimeSpan Longest = TimeSpan.FromHours(1);
    private static readonly TimeSpan Look = TimeSpan.FromSeconds(1);
    private static readonly TimeSpan LongestPause = TimeSpan.FromSeconds(16);

    /// <summary>The place of a new file, or of one that is changed.</summary>
    /// <exception cref="PathRefusedException">It is not written, or its folder is not there.</exception>
    public async Task<Place> PlaceAsync(SshHost host, string path, bool changes, CancellationToken cancellationToken)
    {
        var plain = Judged(path, changes);
        var cut = plain.LastIndexOf('/');
        var folder = await files.FindAsync(host, plain[..cut], cancellationToken);
        if (!folder.IsFolder)
        {
            throw new PathRefusedException($"{folder.Path} on {host.Node} is no folder.");
        }

        var above = await RealFiles.AboveAsync(folder.Path, look => files.LookAsync(host, look, cancellationToken));
        if (above.FirstOrDefault(f => !f.IsSafeFor(host.User)) is { } open)
        {
            throw new PathRefusedException(
                $"{host.User} does not write below {open.Path} on {host.Node}: other accounts may change what lies there ({open.Owner}, {open.Mode}), and could lead what is written elsewhere."
            );
        }

        var real = Judged(folder.Path + plain[cut..], changes);
        return new(
            folder.Path,
            real,
            await RealFiles.NamedAsync(real, look => files.LookAsync(host, look, cancellationToken))
        );
    }

    /// <summary>Both ends of a copy, as they have to be.</summary>
    /// <exception cref="WrongStateException">There is something already, too little room, or nothing that can be copied.</exception>
    public async Task<(RealFile Source, Place Place)> CheckAsync(
        SshHost from,
        string path,
        SshHost to,
        string target,
        CancellationToken cancellationToken
    )
    {
        var source = await files.FindAsync(from, path, cancellationToken);
        if (!source.IsFile)
        {
            throw new WrongStateException(
                $"{source.Path} on {from.Node} is no file but a {source.Kind}; folders are not copied."
            );
        }

        var place = await PlaceAsync(to, target, changes: false, cancellationToken);
        if (place.Now is not null)
        {
            throw new WrongStateException(
                $"{place.Path} is there on {to.Node} already, and is not overwritten; give another name."
            );
        }

        using var channel = await pool.EnterAsync(to, SshPurpose.Transfers, cancellationToken);
        await RoomAsync(to, channel.Files, place, source.Size, cancellationToken);
        return (source, place);
    }

    /// <summary>Copies a file: on one host by that host, and from one to another through this server, which never holds it whole.</summary>
    /// <param name="from">Where it lies.</param>
    /// <param name="path">What is copied.</param>
    /// <param name="to">Where it goes; the same host, too.</param>
    /// <param name="target">Its whole new path.</param>
    /// <param name="progress">Told the share that has arrived.</param>
    /// <param name="cancellationToken">Leaves nothing behind.</param>
    /// <exception cref="WrongStateException">As above, or it changed meanwhile.</exception>
    public async Task<Written> CopyAsync(
        SshHost from,
        string path,
        SshHost to,
        string target,
        Action<double> progress,
        CancellationToken cancellationToken
    )
    {
        var (source, place) = await CheckAsync(from, path, to, target, cancellationToken);
        return await WholeAsync(to, place, async part =>
        {
            var hash =
                from == to
                    ? await CloneAsync(to, source, part, progress, cancellationToken)
                    : await PassAsync(from, source, to, part, progress, cancellationToken);
            if (await files.FindAsync(from, path, cancellationToken) != source)
            {
                throw new WrongStateException(
                    $"{source.Path} changed on {from.Node} while it was copied; nothing was written."
                );
            }

            await DoAsync(to, ["chmod", source.Mode.PadLeft(3, '0')[^3..], "--", part], cancellationToken);
            using var channel = await pool.EnterAsync(to, SshPurpose.Transfers, cancellationToken);
            await NameAsync(to, channel.Files, part, place, cancellationToken);
            return new Written(place.Path, source.Size, hash);
        });
    }

    /// <summary>The place of a new file under a name that is free: <c>name (1).iso</c> where there is a <c>name.iso</c>.</summary>
    /// <exception cref="PathRefusedException">It is not written, or its folder is not there.</exception>
    /// <exception cref="WrongStateException">Many have that name.</exception>
    public async Task<Place> FreePlaceAsync(SshHost host, string path, CancellationToken cancellationToken)
    {
        var (stem, ending) = (path[..^Path.GetExtension(path).Length], Path.GetExtension(path));
        for (var number = 0; number <= MostOfAName; number++)
        {
            var place = await PlaceAsync(
                host,
                number == 0 ? path : string.Create(CultureInfo.InvariantCulture, $"{stem} ({number}){ending}"),
                changes: false,
                cancellationToken
            );
            if (place.Now is null)
            {
                return place;
            }

            if (place.Now.IsFolder)
            {
                throw new WrongStateException(
                    $"{place.Path} on {host.Node} is a folder; name the file in it, as {place.Path}/file."
                );
            }
        }

        throw new WrongStateException(
            $"{path} is there on {host.Node} already, and is not overwritten; give another name."
        );
    }

    /// <summary>Writes what comes from elsewhere as a new file.</summary>
    /// <exception cref="WrongStateException">There is too little room, or what came is not what was to come.</exception>
    public async Task<Written> ReceiveAsync(
        SshHost host,
        string path,
        Arrival arrival,
        Action<double> progress,
        CancellationToken cancellationToken
    )
    {
        var place = await FreePlaceAsync(host, path, cancellationToken);
        using var channel = await pool.EnterAsync(host, SshPurpose.Transfers, cancellationToken);
        var room = await RoomAsync(host, channel.Files, place, arrival.Size ?? 0, cancellationToken);
        return await WholeAsync(host, place, async part =>
        {
            await using var counted = new CountedStream(arrival.Content, Math.Min(arrival.Most, room));
            var hash = await SendAsync(
                host,
                channel.Files,
                counted,
                part,
                arrival.Size ?? 0,
                progress,
                cancellationToken
            );
            if (arrival.Size is { } size && size != counted.Position)
            {
                throw new WrongStateException(
                    string.Create(
                        CultureInfo.InvariantCulture,
                        $"{counted.Position} bytes came instead of {size}; nothing was written."
                    )
                );
            }

            if (arrival.Sha256 is { } due && due != hash)
            {
                throw new WrongStateException($"What came has the SHA-256 {hash} and not {due}; nothing was written.");
            }

            await DoAsync(host, ["chmod", "644", "--", part], cancellationToken);
            await NameAsync(host, channel.Files, part, place, cancellationToken);
            return new Written(place.Path, counted.Position, hash);
        });
    }

    /// <summary>Writes a text as a whole file. One that was there keeps its rights, and lies beside it as <c>.bak</c>.</summary>
    /// <exception cref="WrongStateException">What has the name is not to be replaced, or there is too little room.</exception>
    public async Task<Written> WriteAsync(SshHost host, string path, string text, CancellationToken cancellationToken)
    {
        var (place, bytes) = (
            await PlaceAsync(host, path, changes: true, cancellationToken),
            Encoding.UTF8.GetBytes(text)
        );
        Replaceable(host, place);
        using var channel = await pool.EnterAsync(host, SshPurpose.Files, cancellationToken);
        await RoomAsync(host, channel.Files, place, bytes.Length, cancellationToken);
        return await WholeAsync(host, place, async part =>
        {
            using var content = new MemoryStream(bytes);
            var hash = await SendAsync(host, channel.Files, content, part, bytes.Length, _ => { }, cancellationToken);
            if (place.Now is null)
            {
                await DoAsync(host, ["chmod", "644", "--", part], cancellationToken);
                await NameAsync(host, channel.Files, part, place, cancellationToken);
            }
            else
            {
                if ((await PlaceAsync(host, path, changes: true, cancellationToken)).Now != place.Now)
                {
                    throw new WrongStateException(
                        $"{place.Path} changed on {host.Node} meanwhile; nothing was written."
                    );
                }

                await DoAsync(
                    host,
                    [
                        "sh",
                        "-c",
                        "chown --reference=\"$1\" -- \"$2\" && chmod --reference=\"$1\" -- \"$2\" && ln -fT -- \"$1\" \"$1.bak\" && mv -fT -- \"$2\" \"$1\"",
                        "sh",
                        place.Path,
                        part,
                    ],
                    cancellationToken
                );
            }

            return new Written(place.Path, bytes.Length, hash);
        });
    }

    /// <exception cref="WrongStateException">What has the name is no plain file of one name.</exception>
    public static void Replaceable(SshHost host, Place place)
    {
        if (place.Now is { IsFile: false } other)
        {
            throw new WrongStateException(
                $"{place.Path} on {host.Node} is no file but a {other.Kind}, and is not replaced."
            );
        }

        if (place.Now is { Links: > 1 })
        {
            throw new WrongStateException(
                $"{place.Path} on {host.Node} has other names, too (hard links), and is not replaced."
            );
        }
    }

    /// <summary>Deletes a file, a link or an empty folder.</summary>
    /// <exception cref="WrongStateException">There is none, or the folder is not empty.</exception>
    public async Task<Place> DeleteAsync(SshHost host, string path, CancellationToken cancellationToken)
    {
        var place = await PlaceAsync(host, path, changes: true, cancellationToken);
        if (place.Now is null)
        {
            throw new WrongStateException($"There is no {place.Path} on {host.Node}.");
        }

        await DoAsync(
            host,
            place.Now.IsFolder ? ["rmdir", "--", place.Path] : ["rm", "-f", "--", place.Path],
            cancellationToken
        );
        return place;
    }

    private string Judged(string path, bool changes) => changes ? policy.ToChange(path) : policy.ToWrite(path);

    /// <summary>Gives a name to write under, and removes what is left of it when that fails.</summary>
    private async Task<Written> WholeAsync(SshHost host, Place place, Func<string, Task<Written>> write)
    {
        var part = $"{place.Folder}/.jarvis-{Guid.NewGuid():N}.part";
        try
        {
            // Read by nobody else while it arrives, and never through a link.
            await DoAsync(host, ["sh", "-c", "umask 077; set -C; : > \"$1\"", "sh", part], CancellationToken.None);
            return await write(part);
        }
        catch (Exception e)
        {
            if (await RemoveAsync(host, part) is { } why)
            {
                throw new SshFailedException(
                    SshTrouble.Lost,
                    $"{e.Message} What had arrived is left as {part} on {host.Node}: {why}"
                );
            }

            throw;
        }
    }

    /// <summary>As soon as the host answers again, if that is within half a minute; then null, and else why it could not be.</summary>
    private async Task<string?> RemoveAsync(SshHost host, string part)
    {
        for (var pause = TimeSpan.FromSeconds(1); ; pause *= 2)
        {
            try
            {
                await DoAsync(host, ["rm", "-f", "--", part], CancellationToken.None);
                return null;
            }
            catch (Exception e) when (e is SshFailedException or WrongStateException)
            {
                if (pause > LongestPause)
                {
                    return e.Message;
                }
            }

            await Task.Delay(pause, time, CancellationToken.None);
            pool.Find(host, SshPurpose.Changes)?.Renew();
        }
    }

    private async Task<string> CloneAsync(
        SshHost host,
        RealFile source,
        string part,
        Action<double> progress,
        CancellationToken cancellationToken
    )
    {
        var copying = DoAsync(host, ["cp", "--reflink=auto", "--", source.Path, part], cancellationToken);
        while (
            await Task.WhenAny(copying, Task.Delay(Look, time, cancellationToken)) != copying
            && !cancellationToken.IsCancellationRequested
        )
        {
            var now = await RealFiles.NamedAsync(part, look => files.LookAsync(host, look, cancellationToken));
            progress(Math.Min(1, (now?.Size ?? 0) / Math.Max(1.0, source.Size)));
        }

        await copying;
        var hashes = await HashesAsync(host, [source.Path, part], cancellationToken);
        return hashes[0] == hashes[1]
            ? hashes[0]
            : throw new WrongStateException(
                $"The copy of {source.Path} on {host.Node} is not the same file; nothing was written."
            );
    }

    private async Task<string> PassAsync(
        SshHost from,
        RealFile source,
        SshHost to,
        string part,
        Action<double> progress,
        CancellationToken cancellationToken
    )
    {
        // In one order for all: two copies in opposite directions would wait for each other.
        var turned = string.CompareOrdinal(from.Node, to.Node) > 0;
        using var first = await pool.EnterAsync(turned ? to : from, SshPurpose.Transfers, cancellationToken);
        using var second = await pool.EnterAsync(turned ? from : to, SshPurpose.Transfers, cancellationToken);
        var (reader, writer) = turned ? (second, first) : (first, second);
        return await RemoteFiles.AskAsync(from, $"read {source.Path}", async () =>
        {
            await using var stream = await reader.Files.OpenAsync(
                source.Path,
                FileMode.Open,
                FileAccess.Read,
                cancellationToken
            );
            return await SendAsync(to, writer.Files, stream, part, source.Size, progress, cancellationToken);
        });
    }

    /// <summary>Sends a stream and has the host say what it has got.</summary>
    private async Task<string> SendAsync(
        SshHost host,
        SftpClient client,
        Stream content,
        string part,
        long size,
        Action<double> progress,
        CancellationToken cancellationToken
    )
    {
        using var sha = SHA256.Create();
        await using var hashed = new CryptoStream(content, sha, CryptoStreamMode.Read, leaveOpen: true);
        await RemoteFiles.AskAsync(host, $"write {part}", async () =>
        {
            await client.UploadFileAsync(hashed, part, canOverride: true, new Share(size, progress), cancellationToken);
            return true;
        });
        var (sent, got) = (
            Convert.ToHexStringLower(sha.Hash!),
            (await HashesAsync(host, [part], cancellationToken))[0]
        );
        return sent == got
            ? sent
            : throw new WrongStateException($"What arrived on {host.Node} is not what was sent; nothing was written.");
    }

    // Before the hash of a name with a backslash stands one.
    private async Task<string[]> HashesAsync(SshHost host, string[] paths, CancellationToken cancellationToken) =>
        [
            .. (await DoAsync(host, ["sha256sum", "--", .. paths], cancellationToken))
                .Output.Split('\n', StringSplitOptions.RemoveEmptyEntries)
                .Select(line => line.TrimStart('\\').Split(' ')[0]),
        ];

    /// <summary>Gives a file its name, unless something has it: the host does both at once.</summary>
    /// <exception cref="OutcomeUnknownException">The connection broke in that moment.</exception>
    private static async Task NameAsync(
        SshHost host,
        SftpClient client,
        string part,
        Place place,
        CancellationToken cancellationToken
    )
    {
        try
        {
            await RemoteFiles.AskAsync(host, $"name the file {place.Path}, which may be there by now,", async () =>
            {
                await client.RenameFileAsync(part, place.Path, cancellationToken);
                return true;
            });
        }
        catch (SshFailedException e)
        {
            throw new OutcomeUnknownException(
                $"{e.Message} Either {place.Path} is there and whole, or it is not there.",
                e
            );
        }
    }

    /// <returns>The bytes that may be written there.</returns>
    private static async Task<long> RoomAsync(
        SshHost host,
        SftpClient client,
        Place place,
        long size,
        CancellationToken cancellationToken
    )
    {
        var disk = await RemoteFiles.AskAsync(host, $"say how much room there is in {place.Folder}", () =>
            client.GetStatusAsync(place.Folder, cancellationToken)
        );
        var free = (long)(disk.AvailableBlocks * disk.BlockSize);
        return free - size >= Reserve
            ? free - Reserve
            : throw new WrongStateException(
                string.Create(
                    CultureInfo.InvariantCulture,
                    $"{place.Folder} on {host.Node} has {free >> 20} MiB free; the file has {size >> 20} MiB, and {Reserve >> 20} MiB are to stay free."
                )
            );
    }

    /// <exception cref="WrongStateException">It failed; the message has its own words.</exception>
    private async Task<CommandResult> DoAsync(SshHost host, string[] command, CancellationToken cancellationToken)
    {
        var result = await files.RunAsync(
            host,
            new(command) { Timeout = Longest, Purpose = SshPurpose.Changes },
            cancellationToken
        );
        return result.ExitCode == 0 ? result : throw new WrongStateException($"{host.Node}: {result.Errors.Trim()}");
    }

    private sealed class Share(long size, Action<double> progress) : IProgress<UploadFileProgressReport>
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
