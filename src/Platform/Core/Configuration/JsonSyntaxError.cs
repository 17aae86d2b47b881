using System.Text;
using System.Text.Json;

namespace Jarvis.Platform.Core;

/// <summary>Describes a syntax error. The parser's own message can quote the rest of the file, which may hold a secret.</summary>
internal static class JsonSyntaxError
{
    /// <summary>Returns the line, the cause and the column.</summary>
    public static string Describe(string json, JsonException error)
    {
        if (string.IsNullOrWhiteSpace(json))
        {
            return "line 1: the file is empty. Write {} for no settings.";
        }

        var lineIndex = (int)(error.LineNumber ?? 0);
        var line = json.Split('\n').ElementAtOrDefault(lineIndex) ?? "";
        var before = Encoding.UTF8.GetString([
            .. Encoding.UTF8.GetBytes(line).Take((int)(error.BytePositionInLine ?? 0)),
        ]);
        var cause = line.ElementAtOrDefault(before.Length) switch
        {
            _ when line.AsSpan().ContainsAny("\u201C\u201D\u201E\u2018\u2019") =>
                "typographic quotes are not valid JSON. Use straight double quotes (\")",
            '\'' => "single quotes are not valid JSON. Use double quotes (\")",
            '#' => "a comment must start with //",
            '\u00A0' => "a non-breaking space is not valid JSON. Use an ordinary space",
            _ when !json.Contains('{', StringComparison.Ordinal) => "the settings must be a JSON object: { … }",
            '\0' => "a closing quote, bracket or brace is missing",
            _ when before.EndsWith('\\') => "a backslash in a text must be written twice",
            '"' or '{' or '[' or (>= '0' and <= '9') =>
                "a comma is missing before this entry, or a colon before this value",
            _ when before.TrimEnd().EndsWith(':') =>
                "the value is not valid JSON. Write a number, true, false, or text in double quotes",
            _ => "unexpected character. Check the commas, colons, quotes and brackets",
        };
        return $"line {lineIndex + 1}: {cause} (column {before.Length + 1}).";
    }
}
