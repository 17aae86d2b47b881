using System.Text.Json;

namespace Jarvis.Proxmox;

/// <summary>Converts a job's setting from the form that Proxmox returns to the form that it accepts.</summary>
public static class JobParameter
{
    /// <summary>Returns one value per element of a list, and a property string for an object. Omits empty values.</summary>
    public static IEnumerable<string> GetValues(JsonElement setting) =>
        (setting.ValueKind is JsonValueKind.Array ? setting.EnumerateArray().Select(Format) : [Format(setting)]).Where(
            value => value.Length > 0
        );

    private static string Format(JsonElement value) =>
        value.ValueKind switch
        {
            JsonValueKind.Object => string.Join(
                ',',
                value
                    .EnumerateObject()
                    .OrderBy(part => part.Name, StringComparer.Ordinal)
                    .Select(part => $"{part.Name}={Format(part.Value)}")
            ),
            JsonValueKind.True => "1",
            JsonValueKind.False => "0",
            _ => value.ToString(),
        };
}
