using System.Text.Json;
using Jarvis.Integrations.LanguageModels;

namespace Jarvis.Assistant.Investigation;

/// <summary>Converts tool results to plain lines, so that JSON escaping cannot make a true quotation differ.</summary>
internal static class SourceText
{
    private const string Omitted = "\n(middle part omitted)\n";

    /// <summary>Writes an object's simple fields on one line, and each array item on a line of its own.</summary>
    public static string FromJson(JsonElement value) => string.Join('\n', GetLines(value));

    /// <summary>A result that has to be cut starts with its problems, so that the cut cannot hide one.</summary>
    public static string FromJson(JsonElement value, int maxLength)
    {
        var text = FromJson(value);
        if (text.Length <= maxLength || ProblemFinder.Summarize(value) is not { Count: > 0 } summary)
        {
            return Truncate(text, maxLength);
        }

        var problems = Truncate(string.Join('\n', summary), maxLength * 3 / 4);
        return $"{problems}\n{Truncate(text, maxLength - problems.Length)}";
    }

    /// <summary>Keeps the start and the end, because lists put the newest entry first and logs put it last.</summary>
    public static string Truncate(string text, int maxLength)
    {
        if (text.Length <= maxLength)
        {
            return text;
        }

        var head = text[..(maxLength / 3)];
        var tail = text[^(maxLength - head.Length)..];
        return string.Concat(
            char.IsHighSurrogate(head[^1]) ? head[..^1] : head,
            Omitted,
            char.IsLowSurrogate(tail[0]) ? tail[1..] : tail
        );
    }

    private static IEnumerable<string> GetLines(JsonElement value) =>
        value.ValueKind switch
        {
            JsonValueKind.Array => value.EnumerateArray().SelectMany(GetLines),
            JsonValueKind.Object => GetObjectLines(value),
            _ => [FormatScalar(value)],
        };

    private static List<string> GetObjectLines(JsonElement value)
    {
        var fields = value
            .EnumerateObject()
            .Where(field => field.Value.ValueKind is not JsonValueKind.Null)
            .ToLookup(field => field.Value.ValueKind is JsonValueKind.Array or JsonValueKind.Object);
        List<string> lines = [];
        if (fields.Contains(false))
        {
            lines.Add(string.Join(", ", fields[false].Select(field => $"{field.Name}: {FormatScalar(field.Value)}")));
        }

        foreach (var field in fields[true])
        {
            var nested = GetLines(field.Value).Select(line => $"  {line}").ToList();
            lines.Add(nested.Count == 0 ? $"{field.Name}: none" : $"{field.Name}:");
            lines.AddRange(nested);
        }

        return lines;
    }

    private static string FormatScalar(JsonElement value) =>
        value.ValueKind is JsonValueKind.String ? value.GetString()! : value.GetRawText();
}
