using System.Text;

namespace Jarvis.Platform.Core;

/// <summary>Finds the secret files in a data folder.</summary>
internal static class SecretFileScanner
{
    /// <summary>The files that earlier releases wrote in plain text. Only these are ever migrated.</summary>
    private static readonly (string Subfolder, string Pattern)[] PlainTextLocations =
    [
        ("", "signing.key"),
        ("tls", "ca.key"),
        ("tls", "server.key"),
        ("clusters", "*.token"),
        ("models", "*.key"),
        ("notifications", "*.secret"),
        ("home", "*.token"),
        ("cameras", "*.secret"),
    ];

    /// <summary>Subfolders without secrets, which may hold many files or named pipes.</summary>
    private static readonly string[] SkippedFolders = ["demo", "phrases", "terminals", "quarantine", "lost+found"];

    private static readonly EnumerationOptions Readable = new() { AttributesToSkip = 0 };

    /// <summary>Returns the encrypted files, and the files that should be encrypted but are not.</summary>
    public static List<SecretFile> Scan(string folder)
    {
        if (!Directory.Exists(folder))
        {
            return [];
        }

        var known = PlainTextLocations
            .SelectMany(location => List(Path.Combine(folder, location.Subfolder), location.Pattern))
            .ToHashSet(StringComparer.Ordinal);
        var others = Directory
            .GetDirectories(folder, "*", Readable)
            .Where(subfolder => !SkippedFolders.Contains(Path.GetFileName(subfolder)))
            .Where(subfolder => !subfolder.EndsWith(".new", StringComparison.Ordinal))
            .SelectMany(subfolder => List(subfolder, "*"))
            .Where(file => !file.EndsWith(".new", StringComparison.Ordinal));
        var found = new List<SecretFile>();
        foreach (var file in known.Union(others, StringComparer.Ordinal).Order(StringComparer.Ordinal))
        {
            if (TryRead(file) is { } content && (SecretKey.IsEncrypted(content) || known.Contains(file)))
            {
                var name = GetName(folder, file);
                var isLink = ResolveLinks(file) != Path.Combine(ResolveLinks(folder), name);
                found.Add(new(file, name, content, isLink));
            }
        }

        return found;
    }

    /// <summary>Returns the copies that an interrupted write left behind. Those of earlier releases are plain text.</summary>
    public static List<string> FindTemporaryFiles(string folder) =>
        [
            .. PlainTextLocations
                .Append((Subfolder: "", Pattern: Keyring.FileName))
                .SelectMany(location => List(Path.Combine(folder, location.Subfolder), $"{location.Pattern}.*"))
                .Where(IsTemporary),
        ];

    /// <summary>The path relative to the data folder, with forward slashes. It is the purpose of the file's secret.</summary>
    public static string GetName(string folder, string file) =>
        Path.GetRelativePath(folder, file).Replace(Path.DirectorySeparatorChar, '/');

    /// <summary>The absolute path of an existing file or folder, without symbolic links in any part.</summary>
    public static string ResolveLinks(string path)
    {
        path = Path.TrimEndingDirectorySeparator(Path.GetFullPath(path));
        if (Path.GetDirectoryName(path) is not { } parent)
        {
            return path;
        }

        var entry = new FileInfo(Path.Combine(ResolveLinks(parent), Path.GetFileName(path)));
        return entry.LinkTarget is null
            ? entry.FullName
            : ResolveLinks(entry.ResolveLinkTarget(returnFinalTarget: true)!.FullName);
    }

    private static bool IsTemporary(string file)
    {
        var name = file.EndsWith(".new", StringComparison.Ordinal) ? file[..^".new".Length] : file;
        return Path.GetFileName(file) is "ca.key.new" or "server.key.new"
            || Guid.TryParseExact(Path.GetExtension(name).TrimStart('.'), "N", out _);
    }

    private static string[] List(string folder, string pattern) =>
        Directory.Exists(folder) ? Directory.GetFiles(folder, pattern, Readable) : [];

    // An unreadable file is reported by the feature that uses it. Pipes and devices have no length and are not opened.
    private static byte[]? TryRead(string file)
    {
        try
        {
            var target = File.ResolveLinkTarget(file, returnFinalTarget: true) as FileInfo ?? new FileInfo(file);
            return target.Length is > 0 and <= TextFile.MaxBytes ? TextFile.ReadBytes(file) : null;
        }
        catch (Exception e) when (e is IOException or UnauthorizedAccessException)
        {
            return null;
        }
    }
}

/// <summary>A secret file as it is stored.</summary>
/// <param name="Path">The absolute path.</param>
/// <param name="Name">The path relative to the data folder.</param>
/// <param name="Content">The stored bytes.</param>
/// <param name="IsLink">Whether the file or its subfolder is a symbolic link, which backups leave out.</param>
internal sealed record SecretFile(string Path, string Name, byte[] Content, bool IsLink)
{
    public bool IsEncrypted => SecretKey.IsEncrypted(Content);

    public string Text => Encoding.ASCII.GetString(Content);
}
