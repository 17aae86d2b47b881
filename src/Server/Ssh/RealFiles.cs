using System.Globalization;
using Jarvis.Safety;

namespace Jarvis.Server.Ssh;

/// <summary>A file or folder as it is on a host, behind all links.</summary>
/// <param name="Path">Without links.</param>
/// <param name="Id">Device and inode: the same under every name.</param>
/// <param name="Kind">As <c>stat</c> calls it.</param>
/// <param name="Size">In bytes.</param>
/// <param name="Links">How many names it has.</param>
/// <param name="Mode">Octal.</param>
/// <param name="Owner">Account and group.</param>
/// <param name="ChangedAt">When its content was changed last.</param>
internal sealed record RealFile(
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

    /// <summary>Whether nobody but root and this account can put a link in the place of what that account writes in this folder. Where the
    /// sticky bit is set, others cannot.</summary>
    public bool IsSafeFor(string account) =>
        Owner.Split(':')[0] is var owner
        && (owner == "root" || owner == account)
        && Convert.ToInt32(Mode, 8) is var mode
        && ((mode & 0b000_010_010) == 0 || (mode & 0b001_000_000_000) != 0);

    /// <summary>Its content may have grown; it is in the same place and the same one.</summary>
    public bool IsStill(RealFile other) => (Path, Id) == (other.Path, other.Id);
}

/// <summary>Holds files against the policy where they are: what a path leads to is known there alone.</summary>
internal static class RealFiles
{
    // A kind and an owner hold no slash; the name comes last.
    private const string Form = "--printf=%d:%i/%h/%s/%a/%Y/%U:%G/%F/%n\\0";

    /// <param name="policy">Which may be read.</param>
    /// <param name="paths">Of files and folders that are to be read.</param>
    /// <param name="run">Runs a command there.</param>
    /// <exception cref="PathRefusedException">One of them is not there, leads to what is not read, or is a secret file under another name.</exception>
    public static async Task<IReadOnlyList<RealFile>> FindAsync(
        PathPolicy policy,
        IReadOnlyList<string> paths,
        Func<string[], Task<CommandResult>> run
    )
    {
        if (paths.Count == 0)
        {
            return [];
        }

        var found = await run(["realpath", "-ez", "--", .. paths]);
        if (found.ExitCode != 0)
        {
            throw new PathRefusedException(
                $"{string.Join(", ", paths)}: {(found.Errors.Trim().TrimEnd('.') is { Length: > 0 } why ? why : "it cannot be looked up there")}."
            );
        }

        var real = Parts(found.Output);
        foreach (var path in real)
        {
            policy.ToRead(path);
        }

        var looked = await run(["stat", "-L", Form, "--", .. real, .. PathPolicy.Secrets]);
        var files = Read(looked.Output);
        var secrets = PathPolicy
            .Secrets.Where(files.ContainsKey)
            .Select(path => files[path].Id)
            .ToHashSet(StringComparer.Ordinal);
        return [.. real.Select(path => Checked(path, files.GetValueOrDefault(path), secrets, looked.Errors))];
    }

    /// <summary>A folder as it is there, and all that it lies in. That is looked at for who may change it, and not read.</summary>
    /// <exception cref="PathRefusedException">That cannot be seen.</exception>
    public static async Task<IReadOnlyList<RealFile>> AboveAsync(string folder, Func<string[], Task<CommandResult>> run)
    {
        List<string> above = [];
        for (var at = folder; at.Length > 1; at = at[..Math.Max(1, at.LastIndexOf('/'))])
        {
            above.Add(at);
        }

        var looked = await run(["stat", Form, "--", .. above]);
        var files = Read(looked.Output);
        return
        [
            .. above.Select(path =>
                files.GetValueOrDefault(path)
                ?? throw new PathRefusedException($"{path}: it cannot be looked at there. {looked.Errors.Trim()}")
            ),
        ];
    }

    /// <summary>What stands under this very name, a link itself and not what it leads to; null when nothing does.</summary>
    /// <exception cref="PathRefusedException">That cannot be seen.</exception>
    public static async Task<RealFile?> NamedAsync(string path, Func<string[], Task<CommandResult>> run)
    {
        var looked = await run(["stat", Form, "--", path]);
        return looked.ExitCode == 0 && Read(looked.Output).GetValueOrDefault(path) is { } file ? file
            : looked.Errors.Contains("No such file", StringComparison.Ordinal) ? null
            : throw new PathRefusedException($"{path}: {looked.Errors.Trim()}.");
    }

    private static RealFile Checked(string path, RealFile? file, HashSet<string> secrets, string errors) =>
        file is null ? throw new PathRefusedException($"{path}: it cannot be looked at there. {errors.Trim()}")
        : secrets.Contains(file.Id)
            ? throw new PathRefusedException($"{path} is not read: it is another name of a file with secrets.")
        : file.IsFile || file.IsFolder ? file
        : throw new PathRefusedException($"{path} is not read: it is no file but a {file.Kind}.");

    private static Dictionary<string, RealFile> Read(string output)
    {
        var files = new Dictionary<string, RealFile>(StringComparer.Ordinal);
        foreach (var line in Parts(output))
        {
            if (
                line.Split('/', 8)
                is not [var id, var links, var size, var mode, var changed, var owner, var kind, var path]
            )
            {
                continue;
            }

            files[path] = new(
                path,
                id,
                kind,
                long.Parse(size, CultureInfo.InvariantCulture),
                int.Parse(links, CultureInfo.InvariantCulture),
                mode,
                owner,
                DateTimeOffset.FromUnixTimeSeconds(long.Parse(changed, CultureInfo.InvariantCulture))
            );
        }

        return files;
    }

    private static string[] Parts(string text) => text.Split('\0', StringSplitOptions.RemoveEmptyEntries);
}
