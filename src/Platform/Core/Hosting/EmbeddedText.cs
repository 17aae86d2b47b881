namespace Jarvis.Platform.Core;

/// <summary>Reads the scripts and tables that are embedded in the server.</summary>
internal static class EmbeddedText
{
    /// <param name="owner">A type of the project that embeds the file.</param>
    /// <param name="name">The file's name.</param>
    public static string Read(Type owner, string name)
    {
        using var reader = new StreamReader(owner.Assembly.GetManifestResourceStream(name)!);
        return reader.ReadToEnd();
    }

    /// <summary>Returns the rows of a tab-separated file, without its header.</summary>
    public static IEnumerable<string[]> ReadTable(Type owner, string name) =>
        Read(owner, name)
            .Split('\n', StringSplitOptions.RemoveEmptyEntries | StringSplitOptions.TrimEntries)
            .Skip(1)
            .Select(line => line.Split('\t'));
}
