using System.Text.Json;

namespace Jarvis.Simulator.Api;

/// <summary>
/// Helpers for common Proxmox JSON patterns, such as 0/1 flags and properties that are omitted when empty.
/// </summary>
internal static class Utf8JsonWriterExtensions
{
    public static void WriteFlag(this Utf8JsonWriter json, ReadOnlySpan<byte> name, bool value) =>
        json.WriteNumber(name, value ? 1 : 0);

    public static void WriteOptionalString(this Utf8JsonWriter json, ReadOnlySpan<byte> name, string? value)
    {
        if (!string.IsNullOrEmpty(value))
        {
            json.WriteString(name, value);
        }
    }

    public static void WriteRounded(this Utf8JsonWriter json, ReadOnlySpan<byte> name, double value) =>
        json.WriteNumber(name, Math.Round(value, 9));

    public static void WriteObjectArray<T>(this Utf8JsonWriter json, IEnumerable<T> items, Action<T> write)
    {
        json.WriteStartArray();
        foreach (var item in items)
        {
            json.WriteStartObject();
            write(item);
            json.WriteEndObject();
        }

        json.WriteEndArray();
    }

    public static void WriteStringArray(this Utf8JsonWriter json, ReadOnlySpan<byte> name, IEnumerable<string> values)
    {
        json.WriteStartArray(name);
        foreach (var value in values)
        {
            json.WriteStringValue(value);
        }

        json.WriteEndArray();
    }
}
