using System.Globalization;
using System.Text.Json;
using System.Text.RegularExpressions;
using Jarvis.Platform.Core;
using Jarvis.Safety;

namespace Jarvis.Integrations.LanguageModels;

/// <summary>Writes the values of a tool result as short, single-line text.</summary>
internal static partial class ResultValues
{
    private const int MaxLabelLength = 200;
    private const long Mib = 1L << 20;
    private const long MaxExactSize = 64L << 30;

    public static bool IsEmpty(JsonElement value) =>
        value.ValueKind switch
        {
            JsonValueKind.Null => true,
            JsonValueKind.String => value.ValueEquals(""),
            JsonValueKind.Array => value.GetArrayLength() == 0,
            JsonValueKind.Object => !GetFields(value).Any(),
            _ => false,
        };

    public static bool IsNested(JsonElement value) => value.ValueKind is JsonValueKind.Array or JsonValueKind.Object;

    /// <summary>Whether a number with this field name counts bytes.</summary>
    public static bool IsSize(string name) => name.Contains("bytes", StringComparison.OrdinalIgnoreCase);

    /// <summary>Returns the fields that say something. Zero and false do, except in a count of omitted rows.</summary>
    public static IEnumerable<JsonProperty> GetFields(JsonElement value) =>
        value.EnumerateObject().Where(field => !IsEmpty(field.Value) && !IsZeroOmitted(field));

    public static string Format(string name, JsonElement value) =>
        value.ValueKind switch
        {
            JsonValueKind.String => FormatText(value.GetString()!),
            JsonValueKind.Number => FormatNumber(name, value),
            JsonValueKind.Array => $"[{string.Join(", ", value.EnumerateArray().Select(item => Format(name, item)))}]",
            JsonValueKind.Object => $"{{{string.Join("; ", GetFields(value).Select(Format))}}}",
            _ => value.GetRawText(),
        };

    public static string Format(JsonProperty field) => $"{FormatText(field.Name)}: {Format(field.Name, field.Value)}";

    /// <summary>Names a row, such as "immich (111)" or "local-zfs on atlas".</summary>
    public static string GetLabel(JsonElement row)
    {
        var title =
            row.ValueKind is JsonValueKind.Object
                ? ResultFields.Titles.FirstOrDefault(name => row.ReadString(name) is { Length: > 0 })
                : null;
        if (title is null)
        {
            return Shorten(Format("", row));
        }

        var label = row.ReadString(title)!;
        if (row.ReadString("vmid") is { } vmid)
        {
            label += label.Contains($"({vmid})", StringComparison.Ordinal) ? "" : $" ({vmid})";
        }
        else if (row.ReadString("node") is { } node && !label.Contains(node, StringComparison.Ordinal))
        {
            label += $" on {node}";
        }

        // A source that could not be read says nothing without its reason. Other rows have theirs in the table.
        return Shorten(title is "source" && row.ReadString("reason") is { } reason ? $"{label}: {reason}" : label);
    }

    public static string Shorten(string text) => PlainText.Shown(text, MaxLabelLength);

    private static bool IsZeroOmitted(JsonProperty field) =>
        field.Name.EndsWith("notShown", StringComparison.OrdinalIgnoreCase) && field.Value.GetRawText() is "0";

    private static string FormatText(string text) =>
        Timestamp().Match(text) is { Success: true } time
            ? time.Groups["time"].Value + time.Groups["zone"].Value.Replace("+00:00", "Z", StringComparison.Ordinal)
            : text.ReplaceLineEndings("\\n");

    private static string FormatNumber(string name, JsonElement value)
    {
        if (!value.TryGetInt64(out var integer))
        {
            var number = value.GetDouble();
            if (number >= Mib && IsSize(name))
            {
                return Sizes.Format(number);
            }

            return number.ToString(Math.Abs(number) < 1 ? "G3" : "0.##", CultureInfo.InvariantCulture);
        }

        if (integer < Mib || !IsSize(name))
        {
            return value.GetRawText();
        }

        // A configured size, such as 2500 MiB of memory, must stay exact, because changes are computed from it.
        return integer < MaxExactSize && integer % Mib == 0 && integer % (512 * Mib) != 0
            ? string.Create(CultureInfo.InvariantCulture, $"{integer / Mib} MiB")
            : Sizes.Format(integer);
    }

    [GeneratedRegex(@"\A(?<time>[0-9]{4}-[0-9]{2}-[0-9]{2}T[0-9:]{8})(?:\.[0-9]+)?(?<zone>Z|[+-][0-9:]{5})\z")]
    private static partial Regex Timestamp();
}
