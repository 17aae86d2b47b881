namespace Jarvis.Platform.Search;

/// <summary>Reads the manual, which the build copies from <c>docs</c> to the folder <c>manual</c> next to the program.</summary>
internal static class ManualReader
{
    private static readonly string Folder = Path.Combine(AppContext.BaseDirectory, "manual");

    /// <summary>Returns the pages in the order of their paths, or none if the manual is not installed.</summary>
    public static IEnumerable<ManualPage> ReadAll() => ListPaths().Select(Read).OfType<ManualPage>();

    public static ManualPage? Find(string id) =>
        ListPaths().FirstOrDefault(path => ManualParser.GetId(path) == id) is { } found ? Read(found) : null;

    private static IEnumerable<string> ListPaths() =>
        (Directory.Exists(Folder) ? Directory.GetFiles(Folder, "*.md", SearchOption.AllDirectories) : [])
            .Select(file => Path.GetRelativePath(Folder, file).Replace(Path.DirectorySeparatorChar, '/'))
            .Order(StringComparer.Ordinal);

    /// <summary>Returns null for an unreadable file, which must not keep the search from finding tools.</summary>
    private static ManualPage? Read(string path)
    {
        try
        {
            return ManualParser.Parse(path, File.ReadAllText(Path.Combine(Folder, path)));
        }
        catch (Exception e) when (e is IOException or UnauthorizedAccessException)
        {
            return null;
        }
    }
}
