using System.Globalization;
using System.Text;
using Jarvis.Integrations.Clusters;
using Jarvis.Safety;

namespace Jarvis.Integrations.Hosts;

/// <summary>A path in a guest.</summary>
/// <param name="Path">The real path, without links. For a file, the guest reports it after opening the file.</param>
/// <param name="Info">Null if nothing exists at the path.</param>
/// <param name="Bytes">The requested range of a regular file. It is not redacted.</param>
internal sealed record GuestFile(string Path, RemoteFileInfo? Info, byte[] Bytes)
{
    /// <summary>Whether the requested path leads through a link that root does not own.</summary>
    public bool HasForeignLink { get; init; }
}

/// <summary>Reads files in Linux guests. A policy judges the requested path and the real path before anything is returned.</summary>
internal sealed class GuestFileReader(GuestScriptRunner scripts, GuestPathPolicies policies)
{
    private const int MaxHeaderBytes = 8 * 1024;

    private static readonly string Script =
        $"secrets='{string.Join(' ', PathPolicy.Secrets)}'\n{GuestScript.ReadResource("guest-files.sh")}";

    /// <summary>Reads the start of a file, or only describes a folder or a path that does not exist.</summary>
    /// <param name="handle">The guest.</param>
    /// <param name="path">The requested path.</param>
    /// <param name="maxBytes">How much is read. Zero reads only the status.</param>
    /// <param name="checkPath">Returns the normalized path, or throws, as <see cref="PathPolicy.ToReadInGuest"/> does.</param>
    /// <param name="cancellationToken">Cancels the wait.</param>
    /// <exception cref="PathRefusedException">The path is denied, or is a special file or one with several hard links.</exception>
    /// <exception cref="WrongStateException">The guest cannot be read. The message says what to do.</exception>
    public Task<GuestFile> ReadAsync(
        GuestHandle handle,
        string path,
        int maxBytes,
        Func<string, string> checkPath,
        CancellationToken cancellationToken
    ) => ReadCoreAsync(handle, path, 0, maxBytes, checkPath, cancellationToken);

    /// <summary>Reads a byte range of an existing path that the read policy allows. A folder has no bytes.</summary>
    public async Task<FilePart> ReadPartAsync(
        GuestHandle handle,
        string path,
        long offset,
        int maxBytes,
        CancellationToken cancellationToken
    )
    {
        var policy = await policies.GetAsync(handle, path, cancellationToken);
        var file = await ReadCoreAsync(handle, path, offset, maxBytes, policy.ToReadInGuest, cancellationToken);
        return new(RequireExisting(handle, file), file.Bytes);
    }

    /// <summary>Reads the start of one or more files with one command, and leaves out those that the read policy refuses.</summary>
    public async Task<IReadOnlyList<FilePart>> ReadManyAsync(
        GuestHandle handle,
        IReadOnlyList<string> paths,
        int maxBytes,
        int maxTotalBytes,
        CancellationToken cancellationToken
    )
    {
        var policy = await policies.GetAsync(handle, paths[0], cancellationToken);
        var script = CreateReadScript(paths, 0, maxBytes) with
        {
            MaxOutputBytes = 2 * (maxTotalBytes + GuestScript.MaxDataBytes + MaxHeaderBytes),
        };
        List<FilePart> parts = [];
        foreach (var (path, record) in paths.Zip(await QueryAsync(handle, script, cancellationToken)))
        {
            try
            {
                if (Parse(handle, path, record, policy.ToReadInGuest) is { Info.IsFile: true } file)
                {
                    parts.Add(new(file.Info, file.Bytes));
                }
            }
            catch (PathRefusedException)
            {
                // The caller counts the files that are missing from the result.
            }
        }

        return parts;
    }

    /// <inheritdoc cref="RemoteFileReader.ListAsync"/>
    public async Task<RemoteFolderListing> ListAsync(
        GuestHandle handle,
        string path,
        string pattern,
        int depth,
        CancellationToken cancellationToken
    )
    {
        var policy = await policies.GetAsync(handle, path, cancellationToken);
        var script = new GuestScript(
            Script,
            "list",
            policy.ToReadInGuest(path),
            Format(depth),
            pattern,
            Format(RemoteFolderListing.MaxBytes)
        )
        {
            MaxOutputBytes = 2 * RemoteFolderListing.MaxBytes,
        };
        var listed = Parse(
            handle,
            path,
            (await QueryAsync(handle, script, cancellationToken))[0],
            policy.ToReadInGuest
        );
        var folder = RequireExisting(handle, listed);
        if (!folder.IsFolder)
        {
            throw new WrongStateException(
                $"{folder.Path} in {handle.Guest.DisplayName} is a {folder.Kind}, not a folder."
            );
        }

        var listing = RemoteFolderListing.Parse(folder, listed.Bytes, "//\n"u8, policy);
        return listed.Bytes is [] or [.., (byte)'\n'] ? listing : listing with { IsTruncated = true };
    }

    private async Task<GuestFile> ReadCoreAsync(
        GuestHandle handle,
        string path,
        long offset,
        int maxBytes,
        Func<string, string> checkPath,
        CancellationToken cancellationToken
    )
    {
        var script = CreateReadScript([checkPath(path)], offset, maxBytes) with
        {
            MaxOutputBytes = 2 * (maxBytes + MaxHeaderBytes),
        };
        return Parse(handle, path, (await QueryAsync(handle, script, cancellationToken))[0], checkPath);
    }

    private static GuestScript CreateReadScript(IEnumerable<string> paths, long offset, int maxBytes) =>
        new(Script, "read", Format(offset), Format(maxBytes))
        {
            Data = Encoding.UTF8.GetBytes(string.Concat(paths.Select(path => $"{path}\n"))),
        };

    private async Task<string[]> QueryAsync(
        GuestHandle handle,
        GuestScript script,
        CancellationToken cancellationToken
    ) =>
        (await scripts.QueryAsync(handle, script, cancellationToken)).Split('|')
            is [_, .. { Length: > 0 } records, "end"]
            ? records
            : throw CreateMalformedError(handle);

    private static GuestFile Parse(GuestHandle handle, string requested, string record, Func<string, string> checkPath)
    {
        if (record.Split(',') is not [var state, var foreign, var header, var content])
        {
            throw CreateMalformedError(handle);
        }

        var subject = $"{PlainText.Shown(requested, 200)} in {handle.Guest.DisplayName}";
        if (state is not ("found" or "missing"))
        {
            var reason = state switch
            {
                "secret" => "it is another name of a file that contains secrets",
                "data" => "it is in the data folder of Jarvis",
                _ => "root cannot open it, or its links form a loop",
            };
            throw new PathRefusedException($"Cannot read {subject}: {reason}.");
        }

        GuestFile file;
        try
        {
            var line = Encoding.UTF8.GetString(Convert.FromBase64String(header));
            line = line.EndsWith('\n') ? line[..^1] : throw CreateMalformedError(handle);
            var info = state is "found" ? RemoteFileInfo.Parse(line) ?? throw CreateMalformedError(handle) : null;
            file = new(info?.Path ?? line, info, Convert.FromBase64String(content))
            {
                HasForeignLink = foreign is not "0",
            };
        }
        catch (Exception e) when (e is FormatException or OverflowException or ArgumentOutOfRangeException)
        {
            throw CreateMalformedError(handle);
        }

        checkPath(file.Path);
        return file.Info switch
        {
            null or { IsFolder: true } or { IsFile: true, Links: 1 } => file,
            { IsFile: true } => throw new PathRefusedException(
                $"Cannot read {subject}: it has several hard links, so it may be another name of a blocked file."
            ),
            var other => throw new PathRefusedException($"Cannot read {subject}: it is a {other.Kind}, not a file."),
        };
    }

    private static RemoteFileInfo RequireExisting(GuestHandle handle, GuestFile file) =>
        file.Info ?? throw new WrongStateException($"{file.Path} does not exist in {handle.Guest.DisplayName}.");

    private static WrongStateException CreateMalformedError(GuestHandle handle) =>
        GuestScriptRunner.CreateError(
            handle,
            "Its answer is incomplete. Check that it has /proc, base64, stat and readlink."
        );

    private static string Format(long number) => number.ToString(CultureInfo.InvariantCulture);
}
