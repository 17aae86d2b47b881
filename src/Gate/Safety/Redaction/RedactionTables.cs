using System.Collections.Frozen;

namespace Jarvis.Safety;

/// <summary>Reads the embedded tables of the file redactor.</summary>
internal static class RedactionTables
{
    private static readonly ILookup<string, string> Words = (
        from row in ReadRows("secret-words.tsv")
        from word in row[1].Split(' ')
        select (List: row[0], Word: word)
    ).ToLookup(entry => entry.List, entry => entry.Word, StringComparer.Ordinal);

    public static FrozenSet<string> GetWords(string list) =>
        Words.Contains(list)
            ? Words[list].ToFrozenSet(StringComparer.OrdinalIgnoreCase)
            : throw new ArgumentException($"secret-words.tsv has no list '{list}'.", nameof(list));

    public static List<string[]> ReadRows(string name)
    {
        using var reader = new StreamReader(typeof(RedactionTables).Assembly.GetManifestResourceStream(name)!);
        return
        [
            .. reader
                .ReadToEnd()
                .Split('\n', StringSplitOptions.RemoveEmptyEntries)
                .Where(line => line[0] != '#')
                .Select(line => line.Split('\t')),
        ];
    }
}
