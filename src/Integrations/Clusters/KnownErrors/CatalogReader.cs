using System.Text.Json.Nodes;
using System.Text.RegularExpressions;
using Jarvis.Platform.Core;

namespace Jarvis.Integrations.Clusters;

/// <summary>Reads a catalog file. An error costs only the entry that has it.</summary>
internal sealed partial class CatalogReader
{
    [Limit("Entries in your file of known errors")]
    public const int MaxCustomEntries = 500;

    private readonly string _file;
    private readonly bool _isCustom;
    private readonly List<CatalogEntry> _entries = [];
    private readonly List<CatalogError> _errors = [];
    private readonly PatternMatcher _matcher = new();

    private CatalogReader(string file, bool isCustom) => (_file, _isCustom) = (file, isCustom);

    private bool IsFull => _isCustom && _entries.Count + _errors.Count >= MaxCustomEntries;

    /// <summary>The patterns of built-in entries are not built here. A test verifies them.</summary>
    public static CatalogContent Read(string file, string text, bool isCustom)
    {
        var reader = new CatalogReader(file, isCustom);
        reader.ReadFile(text);
        return new(reader._entries, reader._errors);
    }

    /// <summary>Repairs what editors and pasting add: tabs and no-break spaces in the indentation, and a Markdown fence.</summary>
    private static string NormalizeLine(string line) =>
        line.StartsWith("```", StringComparison.Ordinal)
            ? ""
            : Indentation()
                .Replace(line, match => match.Value.Replace("-\t", "- ").Replace("\t", "  ").Replace('\u00A0', ' '));

    private static bool HasContent(string line) => line.Trim() is not ("" or "---" or "..." or ['#', ..]);

    // Each item of the list is parsed on its own, so that a syntax error does not affect the others.
    private void ReadFile(string text)
    {
        var lines = Array.ConvertAll(text.ReplaceLineEndings("\n").Split('\n'), NormalizeLine);
        var start = Array.FindIndex(lines, HasContent);
        if (start < 0)
        {
            return;
        }

        var indentation = lines[start][..^lines[start].TrimStart().Length];
        for (var end = start + 1; end <= lines.Length; end++)
        {
            if (end < lines.Length && !$"{lines[end]} ".StartsWith($"{indentation}- ", StringComparison.Ordinal))
            {
                continue;
            }

            var item = string.Join('\n', lines[start..end].Select(line => line is "---" ? "" : line));
            if (!ReadItems(YamlText.Parse(item, "file", TextFile.MaxBytes), start))
            {
                return;
            }

            start = end;
        }
    }

    /// <summary>Returns false if the rest of the file is to be skipped.</summary>
    private bool ReadItems(YamlText yaml, int lineOffset)
    {
        var items = yaml.Root as JsonArray;
        if (items is null && !IsFull)
        {
            var error = yaml.Error ?? new(1, "expected a list of entries, each starting with \"- id:\".");
            var hint = error.Message.Contains("escape", StringComparison.Ordinal)
                ? " Put patterns in single quotes."
                : "";
            _errors.Add(new(_file, lineOffset + error.Line, error.Message + hint));
            return true;
        }

        for (var index = 0; index < (items?.Count ?? 1); index++)
        {
            var path = $"[{index}]";
            if (IsFull || _matcher.IsExhausted)
            {
                var reason = IsFull ? $"the limit is {MaxCustomEntries} entries" : "earlier patterns took too long";
                _errors.Add(new(_file, lineOffset + yaml.GetLine(path), $"the rest of the file is skipped: {reason}."));
                return false;
            }

            Add(new EntryParser(items![index], _file, _isCustom, key => lineOffset + yaml.GetLine($"{path}.{key}")));
        }

        return true;
    }

    private void Add(EntryParser parser)
    {
        var entry = parser.Parse();
        if (parser.Error is null && _entries.Find(other => other.Id == entry.Id) is { } duplicate)
        {
            parser.Fail("id", $"the entry near line {duplicate.Line} has the same id.");
        }

        if (parser.Error is null && _isCustom && EntryVerifier.FindError(entry, _matcher) is var (key, message))
        {
            parser.Fail(key, message);
        }

        if (parser.Error is { } error)
        {
            _errors.Add(error);
        }
        else
        {
            _entries.Add(entry);
        }
    }

    [GeneratedRegex(@"\A[ \t\u00A0]*(?:-[ \t\u00A0])?(?:\w+:\u00A0)?")]
    private static partial Regex Indentation();
}
