using System.Globalization;
using System.Text.Json;

namespace Jarvis.Integrations.Clusters;

/// <summary>Reads the schema leniently: Perl writes numbers as texts, and a value of another kind counts as absent.</summary>
internal static class SchemaJson
{
    public static JsonElement GetMember(this JsonElement parent, string name) =>
        parent.ValueKind is JsonValueKind.Object && parent.TryGetProperty(name, out var value) ? value : default;

    public static string? GetMemberText(this JsonElement parent, string name) =>
        RequestParameters.ToText(parent.GetMember(name));

    public static bool GetFlag(this JsonElement parent, string name) =>
        parent.GetMemberText(name) is not (null or "" or "0");

    public static double? GetNumber(this JsonElement parent, string name) =>
        double.TryParse(parent.GetMemberText(name), CultureInfo.InvariantCulture, out var number) ? number : null;

    public static IEnumerable<JsonElement> GetItems(this JsonElement value) =>
        value.ValueKind is JsonValueKind.Array ? value.EnumerateArray() : [];

    public static IEnumerable<JsonProperty> GetMembers(this JsonElement value) =>
        value.ValueKind is JsonValueKind.Object ? value.EnumerateObject() : [];
}
