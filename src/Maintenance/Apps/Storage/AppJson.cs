using System.Text.Json;
using System.Text.Json.Serialization;

namespace Jarvis.Maintenance.Apps;

/// <summary>The format of the stored apps, and of the settings in events.</summary>
internal static class AppJson
{
    private static readonly JsonSerializerOptions Options = new(JsonSerializerDefaults.Web)
    {
        Converters = { new JsonStringEnumConverter(JsonNamingPolicy.CamelCase) },
        DefaultIgnoreCondition = JsonIgnoreCondition.WhenWritingNull,
    };

    public static string Serialize<T>(T value) => JsonSerializer.Serialize(value, Options);

    /// <summary>Returns null for a damaged row, which must not stop the discovery of other guests.</summary>
    public static T? Deserialize<T>(string json)
        where T : class
    {
        try
        {
            return JsonSerializer.Deserialize<T>(json, Options);
        }
        catch (JsonException)
        {
            return null;
        }
    }
}
