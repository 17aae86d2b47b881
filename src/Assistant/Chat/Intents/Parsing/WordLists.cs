using System.Collections.Frozen;

namespace Jarvis.Assistant.Chat;

/// <summary>The named word and phrase lists in <c>word-lists.txt</c>.</summary>
internal static class WordLists
{
    private static readonly FrozenDictionary<string, string[]> Lists = ReadEmbedded();

    /// <summary>Returns the entries in the order of the file.</summary>
    /// <exception cref="KeyNotFoundException">The file has no list with this name.</exception>
    public static string[] Get(string name) => [.. Lists[name]];

    /// <exception cref="KeyNotFoundException">The file has no list with this name.</exception>
    public static FrozenSet<string> GetSet(string name) => Lists[name].ToFrozenSet(StringComparer.Ordinal);

    /// <summary>Returns a list whose entries have the form "key = value".</summary>
    public static FrozenDictionary<string, string> GetMap(string name) =>
        Lists[name].Select(entry => entry.Split(" = ")).ToFrozenDictionary(pair => pair[0], pair => pair[1]);

    private static FrozenDictionary<string, string[]> ReadEmbedded()
    {
        const StringSplitOptions Options = StringSplitOptions.RemoveEmptyEntries | StringSplitOptions.TrimEntries;
        using var reader = new StreamReader(typeof(WordLists).Assembly.GetManifestResourceStream("word-lists.txt")!);
        var lists = new Dictionary<string, List<string>>(StringComparer.Ordinal);
        List<string> entries = [];
        foreach (var line in reader.ReadToEnd().Split('\n', Options))
        {
            if (line.StartsWith('['))
            {
                entries = [];
                lists.Add(line.Trim('[', ']'), entries);
            }
            else if (!line.StartsWith('#'))
            {
                entries.AddRange(line.Split(',', Options));
            }
        }

        return lists.ToFrozenDictionary(list => list.Key, list => list.Value.ToArray(), StringComparer.Ordinal);
    }
}
