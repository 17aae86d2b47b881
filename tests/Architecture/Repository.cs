using System.Runtime.CompilerServices;
using Jarvis.Platform.Core;

namespace Jarvis.Architecture;

/// <summary>Reads files from the repository checkout.</summary>
internal static class Repository
{
    private static readonly string[] ExcludedFolders =
    [
        "artifacts",
        "node_modules",
        "dist",
        "bin",
        "obj",
        "data",
        "test-results",
        "playwright-report",
    ];

    public static string Root { get; } = Path.GetFullPath(Path.Combine(GetSourceFolder(), "..", ".."));

    /// <summary>The folders of the server's projects. Each project references only those before it.</summary>
    public static string[] ServerFolders { get; } =
    [
        .. ServerAssemblies.All.Select(assembly =>
            $"src/{assembly.GetName().Name!["Jarvis.".Length..].Replace('.', '/')}"
        ),
    ];

    public static string FullPath(string path) => Path.Combine(Root, path);

    public static string RelativePath(string path) => Path.GetRelativePath(Root, path).Replace('\\', '/');

    /// <summary>Returns the source files below a folder, excluding build output and dot folders.</summary>
    public static IEnumerable<string> Files(string folder, params string[] suffixes) =>
        from file in Directory.EnumerateFiles(FullPath(folder), "*", SearchOption.AllDirectories)
        let path = RelativePath(file)
        where !path.Split('/').SkipLast(1).Any(part => part.StartsWith('.') || ExcludedFolders.Contains(part))
        where suffixes.Any(suffix => path.EndsWith(suffix, StringComparison.Ordinal))
        orderby path
        select path;

    public static IEnumerable<string> CSharp(params string[] folders) =>
        from folder in folders
        from file in Files(folder, ".cs")
        where !file.Contains("/Migrations/", StringComparison.Ordinal)
        select file;

    public static IEnumerable<string> ServerCode() => CSharp(ServerFolders);

    /// <summary>Returns the first two folders below <c>src</c>, such as <c>Platform/Auth</c>, or null if there are fewer.</summary>
    public static string? GetFeature(string file) =>
        file.Split('/') is ["src", var project, var feature, _, ..] ? $"{project}/{feature}" : null;

    public static string[] Lines(string path) => File.ReadAllLines(FullPath(path));

    /// <summary>Returns the cells of a tab-separated file, without its header.</summary>
    public static IEnumerable<string[]> Table(string path) => Lines(path).Skip(1).Select(line => line.Split('\t'));

    public static string Text(string path) => File.ReadAllText(FullPath(path));

    private static string GetSourceFolder([CallerFilePath] string file = "") => Path.GetDirectoryName(file)!;
}
