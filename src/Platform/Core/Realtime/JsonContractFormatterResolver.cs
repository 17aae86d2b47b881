using System.Collections.Concurrent;
using System.Runtime.CompilerServices;
using System.Text.Json;
using MessagePack;
using MessagePack.Formatters;
using MessagePack.Resolvers;

namespace Jarvis.Platform.Core;

/// <summary>
/// Converts hub messages between MessagePack and their JSON, so that both protocols have one contract. The built-in
/// resolvers know nothing of its names, enums, times and polymorphic types.
/// </summary>
internal sealed class JsonContractFormatterResolver(JsonSerializerOptions json) : IFormatterResolver
{
    private readonly ConcurrentDictionary<Type, object> _formatters = new();

    public IMessagePackFormatter<T>? GetFormatter<T>() =>
        typeof(T).IsPrimitive || typeof(T) == typeof(string) || typeof(T) == typeof(byte[])
            ? BuiltinResolver.Instance.GetFormatter<T>()
            : (IMessagePackFormatter<T>)
                _formatters.GetOrAdd(typeof(T), static (_, options) => new Formatter<T>(options), json);

    private sealed class Formatter<T>(JsonSerializerOptions json) : IMessagePackFormatter<T?>
    {
        private readonly bool _isShared = typeof(T).IsDefined(typeof(SerializeOnceAttribute), inherit: false);
        private readonly ConditionalWeakTable<object, byte[]> _encoded = [];

        public void Serialize(ref MessagePackWriter writer, T? value, MessagePackSerializerOptions options) =>
            writer.WriteRaw(
                _isShared && value is not null
                    ? _encoded.GetValue(value, _ => Encode(value, options))
                    : Encode(value, options)
            );

        public T? Deserialize(ref MessagePackReader reader, MessagePackSerializerOptions options)
        {
            using var text = new StringWriter();
            MessagePackSerializer.ConvertToJson(ref reader, text, options);
            return JsonSerializer.Deserialize<T>(text.ToString(), json);
        }

        private byte[] Encode(T? value, MessagePackSerializerOptions options) =>
            MessagePackSerializer.ConvertFromJson(JsonSerializer.Serialize(value, json), options);
    }
}
