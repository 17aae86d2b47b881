using System.Globalization;
using Jarvis.Safety;

namespace Jarvis.Integrations.Hosts;

/// <summary>A file or folder on a host, with all symlinks resolved.</summary>
/// <param name="Path">The resolved path.</param>
/// <param name="Id">The device and inode, which are the same for all hard links.</param>
/// <param name="Kind">The file type as <c>stat</c> reports it.</param>
/// <param name="Size">The size in bytes.</param>
/// <param name="Links">The number of hard links.</param>
/// <param name="Mode">The permissions, in octal.</param>
/// <param name="Owner">The user and group.</param>
/// <param name="ChangedAt">The modification time.</param>
internal sealed record RemoteFileInfo(
    string Path,
    string Id,
    string Kind,
    long Size,
    int Links,
    string Mode,
    string Owner,
    DateTimeOffset ChangedAt
)
{
    public bool IsFile => Kind is "regular file" or "regular empty file";

    public bool IsFolder => Kind == "directory";

    /// <summary>Parses the output of <c>stat</c> in the format <c>%d:%i/%h/%s/%a/%Y/%U:%G/%F/%n</c>, or returns null.</summary>
    public static RemoteFileInfo? Parse(string line) =>
        line.Split('/', 8) is [var id, var links, var size, var mode, var changed, var owner, var kind, var path]
            ? new(
                path,
                id,
                kind,
                long.Parse(size, CultureInfo.InvariantCulture),
                int.Parse(links, CultureInfo.InvariantCulture),
                mode,
                owner,
                DateTimeOffset.FromUnixTimeSeconds(long.Parse(changed, CultureInfo.InvariantCulture))
            )
            : null;

    /// <summary>
    /// Whether only root and the given account can replace that account's files in this folder with a symlink. The
    /// sticky bit prevents others from doing so.
    /// </summary>
    public bool IsSafeFor(string account) =>
        Owner.Split(':')[0] is var owner
        && (owner == "root" || owner == account)
        && Convert.ToInt32(Mode, 8) is var mode
        && ((mode & 0b000_010_010) == 0 || (mode & 0b001_000_000_000) != 0);

    /// <summary>Whether both have the same path and inode. The content may differ.</summary>
    public bool IsSameFile(RemoteFileInfo other) => (Path, Id) == (other.Path, other.Id);
}

/// <summary>
/// Resolves paths on the host and checks the results against the path policy, because only the host knows where a
/// symlink leads.
/// </summary>
internal static class RemotePathResolver
{
    public const string PermissionHint =
        " File tools have only the permissions of the SSH account. Use a folder that the account may access, or grant "
        + "it access on the node.";

    // The file type and owner contain no slash. The name may, so it comes last.
    private const string StatFormat = "--printf=%d:%i/%h/%s/%a/%Y/%U:%G/%F/%n\\0";

    /// <param name="policy">Decides which paths may be read.</param>
    /// <param name="paths">The files and folders to read.</param>
    /// <param name="run">Runs a command on the host.</param>
    /// <exception cref="PathRefusedException">
    /// A path does not exist, resolves to a blocked path, or is a hard link or bind mount of a secret file.
    /// </exception>
    public static async Task<IReadOnlyList<RemoteFileInfo>> ResolveAsync(
        PathPolicy policy,
        IReadOnlyList<string> paths,
        Func<string[], Task<CommandResult>> run
    )
    {
        if (paths.Count == 0)
        {
            return [];
        }

        var realpath = await run(["realpath", "-ez", "--", .. paths.Select(policy.ToRead)]);
        if (paths is [var only] && realpath.Errors.Contains("No such file", StringComparison.Ordinal))
        {
            throw new PathRefusedException($"No such file or folder: {only} does not exist.");
        }

        if (realpath.ExitCode != 0)
        {
            throw new PathRefusedException(
                $"{string.Join(", ", paths)}: "
                    + $"{(realpath.Errors.Trim().TrimEnd('.') is { Length: > 0 } reason ? reason : "cannot resolve the path")}."
                    + GetHint(realpath.Errors)
            );
        }

        var realPaths = SplitOnNul(realpath.Output);
        foreach (var path in realPaths)
        {
            policy.ToRead(path);
        }

        var stat = await run(["stat", "-L", StatFormat, "--", .. realPaths, .. PathPolicy.Secrets]);
        var files = ParseStatOutput(stat.Output);
        var secrets = PathPolicy
            .Secrets.Where(files.ContainsKey)
            .Select(path => files[path].Id)
            .ToHashSet(StringComparer.Ordinal);
        return [.. realPaths.Select(path => EnsureReadable(path, files.GetValueOrDefault(path), secrets, stat.Errors))];
    }

    /// <summary>Returns a folder and its ancestors, to check who can modify them. Their content is not read.</summary>
    /// <exception cref="PathRefusedException">A folder cannot be inspected.</exception>
    public static async Task<IReadOnlyList<RemoteFileInfo>> GetAncestorsAsync(
        string folder,
        Func<string[], Task<CommandResult>> run
    )
    {
        List<string> ancestors = [];
        for (var current = folder; current.Length > 1; current = current[..Math.Max(1, current.LastIndexOf('/'))])
        {
            ancestors.Add(current);
        }

        var stat = await run(["stat", StatFormat, "--", .. ancestors]);
        var files = ParseStatOutput(stat.Output);
        return
        [
            .. ancestors.Select(path =>
                files.GetValueOrDefault(path)
                ?? throw new PathRefusedException($"{path}: cannot read the file status. {stat.Errors.Trim()}")
            ),
        ];
    }

    /// <summary>Returns the entry at exactly this path without following a symlink; null if there is none.</summary>
    /// <exception cref="PathRefusedException">The path cannot be inspected.</exception>
    public static async Task<RemoteFileInfo?> StatNoFollowAsync(string path, Func<string[], Task<CommandResult>> run)
    {
        var stat = await run(["stat", StatFormat, "--", path]);
        if (stat.ExitCode == 0 && ParseStatOutput(stat.Output).GetValueOrDefault(path) is { } file)
        {
            return file;
        }

        return stat.Errors.Contains("No such file", StringComparison.Ordinal)
            ? null
            : throw new PathRefusedException($"{path}: {stat.Errors.Trim()}.{GetHint(stat.Errors)}");
    }

    /// <summary>Returns <see cref="PermissionHint"/> if a command's errors call for it, and otherwise no text.</summary>
    public static string GetHint(string errors) =>
        errors.Contains("Permission denied", StringComparison.Ordinal) ? PermissionHint : "";

    private static RemoteFileInfo EnsureReadable(
        string path,
        RemoteFileInfo? file,
        HashSet<string> secrets,
        string errors
    )
    {
        if (file is null)
        {
            throw new PathRefusedException($"{path}: cannot read the file status. {errors.Trim()}");
        }

        if (secrets.Contains(file.Id))
        {
            throw new PathRefusedException($"Cannot read {path}: it is another name of a file that contains secrets.");
        }

        if (!file.IsFile && !file.IsFolder)
        {
            throw new PathRefusedException($"Cannot read {path}: it is a {file.Kind}, not a file.");
        }

        return file;
    }

    private static Dictionary<string, RemoteFileInfo> ParseStatOutput(string output)
    {
        var files = new Dictionary<string, RemoteFileInfo>(StringComparer.Ordinal);
        foreach (var line in SplitOnNul(output))
        {
            if (RemoteFileInfo.Parse(line) is { } file)
            {
                files[file.Path] = file;
            }
        }

        return files;
    }

    private static string[] SplitOnNul(string text) => text.Split('\0', StringSplitOptions.RemoveEmptyEntries);
}
