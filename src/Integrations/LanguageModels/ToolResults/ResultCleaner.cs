using System.Buffers;
using System.Text.Encodings.Web;
using System.Text.Json;
using System.Text.RegularExpressions;
using Jarvis.Platform.Core;

namespace Jarvis.Integrations.LanguageModels;

/// <summary>
/// Prepares a result for <see cref="ResultShaper"/>. It removes progress lines and the log of a successful task, and adds
/// the unit to the name of each size, by which the shaper recognizes it.
/// </summary>
internal sealed partial class ResultCleaner(IReadOnlyDictionary<string, UnitKind> units)
{
    private const string TaskLogField = "lastLogLines";

    public JsonElement Clean(JsonElement result)
    {
        var buffer = new ArrayBufferWriter<byte>();
        var options = new JsonWriterOptions { Encoder = JavaScriptEncoder.UnsafeRelaxedJsonEscaping };
        using (var writer = new Utf8JsonWriter(buffer, options))
        {
            Write(writer, "", result);
        }

        return JsonElement.Parse(buffer.WrittenSpan);
    }

    private void Write(Utf8JsonWriter writer, string name, JsonElement value)
    {
        switch (value.ValueKind)
        {
            case JsonValueKind.Object:
                WriteObject(writer, value);
                break;
            case JsonValueKind.Array:
                writer.WriteStartArray();
                List<JsonElement> items = [.. value.EnumerateArray()];
                foreach (var item in ResultFields.IsLog(name) ? WithoutProgress(items) : items)
                {
                    Write(writer, name, item);
                }

                writer.WriteEndArray();
                break;
            default:
                value.WriteTo(writer);
                break;
        }
    }

    private void WriteObject(Utf8JsonWriter writer, JsonElement value)
    {
        var isSuccessfulTask = value.ReadString("exitStatus") is "OK";
        writer.WriteStartObject();
        foreach (var field in value.EnumerateObject().Where(field => !isSuccessfulTask || field.Name != TaskLogField))
        {
            var suffix = field.Value.ValueKind is JsonValueKind.Number ? GetSizeSuffix(field.Name, value) : "";
            writer.WritePropertyName(field.Name + suffix);
            Write(writer, field.Name, field.Value);
        }

        writer.WriteEndObject();
    }

    private string GetSizeSuffix(string name, JsonElement parent)
    {
        if (ResultValues.IsSize(name) || !units.TryGetValue(name, out var unit))
        {
            return "";
        }

        var statedUnit = unit is UnitKind.StatedInResult ? parent.ReadString("unit") : null;
        return (unit, statedUnit) switch
        {
            (UnitKind.Bytes, _) or (_, "bytes") => "Bytes",
            (UnitKind.BytesPerSecond, _) or (_, "bytes per second") => "BytesPerSecond",
            _ => "",
        };
    }

    /// <summary>Keeps the last of consecutive progress lines, which says how far a task got.</summary>
    private static List<JsonElement> WithoutProgress(List<JsonElement> lines) =>
        [.. lines.Where((line, i) => i == lines.Count - 1 || !IsProgress(line) || !IsProgress(lines[i + 1]))];

    private static bool IsProgress(JsonElement line) =>
        line.ValueKind is JsonValueKind.String && ProgressLine().IsMatch(line.GetString()!);

    // The lines of disk copies and migrations, backups, restores, zfs send, wget and dd.
    [GeneratedRegex(
        @"\btransferred [0-9.]+ \w+ of [0-9.]|\bxbzrle: send updates to |\AINFO: +[0-9]+% \(|\Aprogress [0-9]+% "
            + @"|[0-9]{2}:[0-9]{2}:[0-9]{2} +[0-9.]+[BKMGT] +\S+@|\A *[0-9]+K \.{8}|\b[0-9]+ bytes \([^)]+\) copied, "
    )]
    private static partial Regex ProgressLine();
}
