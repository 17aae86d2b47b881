using System.Globalization;
using System.Text.Json;
using Jarvis.Proxmox;

namespace Jarvis.Monitoring.Problems;

/// <summary>
/// A part of a Proxmox response. Proxmox sends numbers and flags in several JSON types, so every accessor converts, and
/// an absent value reads as empty.
/// </summary>
internal readonly struct ApiValue(JsonElement json)
{
    public JsonElement Json => json;

    /// <summary>A string, a number, or a flag as 1 or 0. Empty for anything else.</summary>
    public string Text =>
        json.ValueKind switch
        {
            JsonValueKind.String => json.GetString()!,
            JsonValueKind.Number => json.GetRawText(),
            JsonValueKind.True => "1",
            JsonValueKind.False => "0",
            _ => "",
        };

    public bool Exists => json.ValueKind is not (JsonValueKind.Undefined or JsonValueKind.Null);

    public bool IsOn => IsTrue(Text);

    /// <summary>False for an absent flag, whose default may be on.</summary>
    public bool IsOff => IsFalse(Text);

    public double? Number =>
        double.TryParse(Text, NumberStyles.Float, CultureInfo.InvariantCulture, out var number) ? number : null;

    /// <summary>The entries of a list that is separated by commas, semicolons or spaces.</summary>
    public IReadOnlyList<string> Words => Text.Split([',', ';', ' '], StringSplitOptions.RemoveEmptyEntries);

    public IReadOnlyList<ApiValue> Items =>
        json.ValueKind is JsonValueKind.Array ? [.. json.EnumerateArray().Select(item => new ApiValue(item))] : [];

    /// <summary>Sorted by name, because Proxmox returns them in random order.</summary>
    public IReadOnlyList<(string Key, ApiValue Value)> Properties =>
        json.ValueKind is JsonValueKind.Object
            ?
            [
                .. json.EnumerateObject()
                    .OrderBy(property => property.Name, StringComparer.Ordinal)
                    .Select(property => (property.Name, new ApiValue(property.Value))),
            ]
            : [];

    public ApiValue this[string name] =>
        json.ValueKind is JsonValueKind.Object && json.TryGetProperty(name, out var value) ? new(value) : default;

    public static bool IsTrue(string text) => text is "1" or "on" or "yes" or "true";

    public static bool IsFalse(string text) => text is "0" or "off" or "no" or "false";

    /// <summary>Reads an option of a property string, or of the object into which Proxmox has parsed it.</summary>
    /// <param name="key">The option's name.</param>
    /// <param name="isDefaultKey">Whether this option may be written without its name.</param>
    public string GetOption(string key, bool isDefaultKey = false) =>
        json.ValueKind is JsonValueKind.Object
            ? this[key].Text
            : PropertyString.Parse(Text, isDefaultKey ? key : "")[key] ?? "";
}
