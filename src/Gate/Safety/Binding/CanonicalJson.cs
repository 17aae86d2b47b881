using System.Buffers;
using System.Text.Json;

namespace Jarvis.Safety;

/// <summary>
/// Writes arguments in canonical form: properties in ordinal order, defaults filled in, nulls omitted.
/// </summary>
internal static class CanonicalJson
{
    public static byte[] Serialize(ParameterType type, object value)
    {
        var buffer = new ArrayBufferWriter<byte>(256);
        using (var writer = new Utf8JsonWriter(buffer))
        {
            type.Write(writer, value);
        }

        return buffer.WrittenSpan.ToArray();
    }
}
