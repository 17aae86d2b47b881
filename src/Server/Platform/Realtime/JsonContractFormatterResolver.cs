using System.Collections.Concurrent;
using System.Globalization;
using System.Reflection;
using System.Runtime.CompilerServices;
using System.Text.Json;
using System.Text.Json.Serialization.Metadata;
using MessagePack;
using MessagePack.Formatters;
using MessagePack.Resolvers;

namespace Jarvis.Server.Platform.Realtime;

/// <summary>
/// A MessagePack resolver that matches the JSON contract: camelCase maps, enums as strings, times as ISO strings, and
/// <c>$type</c> first for polymorphic types. The built-in resolvers do none of this and silently bind such maps to
/// default values.
/// </summary>
internal sealed class JsonContractFormatterResolver(JsonSerializerOptions json) : IFormatterResolver
{
    private readonly ConcurrentDictionary<Type, object?> _formatters = new();

    public IMessagePackFormatter<T>? GetFormatter<T>() =>
        (IMessagePackFormatter<T>?)
            _formatters.GetOrAdd(typeof(T), static (type, self) => self.CreateFormatter<T>(type), this);

    private object? CreateFormatter<T>(Type type)
    {
        if (type == typeof(DateTimeOffset))
        {
            return new DateTimeOffsetFormatter();
        }

        if (type == typeof(DateTimeOffset?))
        {
            return new NullableFormatter<DateTimeOffset>();
        }

        if (type == typeof(JsonElement))
        {
            return new JsonElementFormatter();
        }

        // The result of a void method is sent as a null object.
        if (type == typeof(object))
        {
            return PrimitiveObjectFormatter.Instance;
        }

        if (BuiltinResolver.Instance.GetFormatter<T>() is { } builtin)
        {
            return builtin;
        }

        if (type.IsSZArray)
        {
            return CreateGeneric(typeof(ArrayFormatter<>), type.GetElementType()!);
        }

        if (type.IsEnum)
        {
            return CreateGeneric(typeof(EnumNameFormatter<>), type);
        }

        if (Nullable.GetUnderlyingType(type) is { } inner)
        {
            return CreateGeneric(typeof(NullableFormatter<>), inner);
        }

        if (type.IsGenericType && type.GetGenericTypeDefinition() == typeof(IReadOnlyList<>))
        {
            return CreateGeneric(typeof(ListFormatter<>), type.GetGenericArguments()[0]);
        }

        return json.TryGetTypeInfo(type, out var info) && info.Kind == JsonTypeInfoKind.Object
            ? new MapFormatter<T>(info, json)
            : null;
    }

    private static object CreateGeneric(Type formatter, Type argument) =>
        Activator.CreateInstance(formatter.MakeGenericType(argument))!;

    /// <summary>
    /// Serializes a record as a map of its properties. Messages that go to many clients are encoded only once.
    /// </summary>
    private sealed class MapFormatter<T> : IMessagePackFormatter<T?>
    {
        private readonly ConditionalWeakTable<object, byte[]>? _encoded = typeof(T).IsDefined(
            typeof(SerializeOnceAttribute),
            false
        )
            ? new()
            : null;
        private readonly JsonSerializerOptions _json;
        private readonly Field[] _fields;
        private readonly JsonPolymorphismOptions? _polymorphism;

        public MapFormatter(JsonTypeInfo info, JsonSerializerOptions json)
        {
            _json = json;
            _polymorphism = info.PolymorphismOptions;
            _fields = [.. info.Properties.Where(p => p.Get is not null).Select(p => Field.Create<T>(p))];
        }

        public void Serialize(ref MessagePackWriter writer, T? value, MessagePackSerializerOptions options)
        {
            if (value is null)
            {
                writer.WriteNil();
                return;
            }

            if (_encoded is null)
            {
                Write(ref writer, value, options);
                return;
            }

            if (!_encoded.TryGetValue(value, out var bytes))
            {
                var buffer = new System.Buffers.ArrayBufferWriter<byte>(1024);
                var inner = new MessagePackWriter(buffer);
                Write(ref inner, value, options);
                inner.Flush();
                _encoded.AddOrUpdate(value, bytes = buffer.WrittenSpan.ToArray());
            }

            writer.WriteRaw(bytes);
        }

        private void Write(ref MessagePackWriter writer, T value, MessagePackSerializerOptions options)
        {
            var fields = _fields;
            string? discriminator = null;
            if (
                _polymorphism?.DerivedTypes.FirstOrDefault(d => d.DerivedType == value!.GetType()) is
                { DerivedType: not null } derived
            )
            {
                discriminator = $"{derived.TypeDiscriminator}";
                fields =
                [
                    .. _json
                        .GetTypeInfo(derived.DerivedType)
                        .Properties.Where(p => p.Get is not null)
                        .Select(p => Field.Create<T>(p)),
                ];
            }

            writer.WriteMapHeader(fields.Length + (discriminator is null ? 0 : 1));
            if (discriminator is not null)
            {
                writer.Write("$type");
                writer.Write(discriminator);
            }

            foreach (var field in fields)
            {
                writer.WriteRaw(field.Name);
                field.Write(ref writer, value!, options);
            }
        }

        public T? Deserialize(ref MessagePackReader reader, MessagePackSerializerOptions options)
        {
            if (reader.TryReadNil())
            {
                return default;
            }

            options.Security.DepthStep(ref reader);
            var raw = reader.ReadRaw();
            reader.Depth--;
            return JsonSerializer.Deserialize<T>(MessagePackSerializer.ConvertToJson(raw, options), _json);
        }
    }

    private abstract class Field(byte[] name)
    {
        public byte[] Name { get; } = name;

        public abstract void Write(ref MessagePackWriter writer, object owner, MessagePackSerializerOptions options);

        public static Field Create<T>(JsonPropertyInfo property)
        {
            var buffer = new System.Buffers.ArrayBufferWriter<byte>();
            var writer = new MessagePackWriter(buffer);
            writer.Write(property.Name);
            writer.Flush();
            var getter = ((PropertyInfo)property.AttributeProvider!).GetMethod!;
            var typed = typeof(Field<,>).MakeGenericType(getter.DeclaringType!, property.PropertyType);
            return (Field)Activator.CreateInstance(typed, buffer.WrittenSpan.ToArray(), getter)!;
        }
    }

    private sealed class Field<TOwner, TValue>(byte[] name, MethodInfo getter) : Field(name)
        where TOwner : class
    {
        private readonly Func<TOwner, TValue> _get = getter.CreateDelegate<Func<TOwner, TValue>>();

        public override void Write(ref MessagePackWriter writer, object owner, MessagePackSerializerOptions options) =>
            options
                .Resolver.GetFormatterWithVerify<TValue>()
                .Serialize(ref writer, _get(Unsafe.As<TOwner>(owner)), options);
    }

    private sealed class ListFormatter<T> : IMessagePackFormatter<IReadOnlyList<T>?>
    {
        public void Serialize(
            ref MessagePackWriter writer,
            IReadOnlyList<T>? value,
            MessagePackSerializerOptions options
        )
        {
            if (value is null)
            {
                writer.WriteNil();
                return;
            }

            writer.WriteArrayHeader(value.Count);
            var formatter = options.Resolver.GetFormatterWithVerify<T>();
            for (var i = 0; i < value.Count; i++)
            {
                formatter.Serialize(ref writer, value[i], options);
            }
        }

        public IReadOnlyList<T>? Deserialize(ref MessagePackReader reader, MessagePackSerializerOptions options)
        {
            if (reader.TryReadNil())
            {
                return null;
            }

            var list = new T[reader.ReadArrayHeader()];
            var formatter = options.Resolver.GetFormatterWithVerify<T>();
            for (var i = 0; i < list.Length; i++)
            {
                list[i] = formatter.Deserialize(ref reader, options);
            }

            return list;
        }
    }

    private sealed class EnumNameFormatter<T> : IMessagePackFormatter<T>
        where T : struct, Enum
    {
        private readonly Dictionary<T, string> _names = Enum.GetValues<T>()
            .ToDictionary(v => v, v => JsonNamingPolicy.CamelCase.ConvertName(v.ToString()));

        public void Serialize(ref MessagePackWriter writer, T value, MessagePackSerializerOptions options) =>
            writer.Write(_names[value]);

        public T Deserialize(ref MessagePackReader reader, MessagePackSerializerOptions options)
        {
            var text = reader.ReadString();
            foreach (var (value, name) in _names)
            {
                if (name == text)
                {
                    return value;
                }
            }

            throw new MessagePackSerializationException($"'{text}' is not one of {string.Join(", ", _names.Values)}.");
        }
    }

    private sealed class NullableFormatter<T> : IMessagePackFormatter<T?>
        where T : struct
    {
        public void Serialize(ref MessagePackWriter writer, T? value, MessagePackSerializerOptions options)
        {
            if (value is { } present)
            {
                options.Resolver.GetFormatterWithVerify<T>().Serialize(ref writer, present, options);
            }
            else
            {
                writer.WriteNil();
            }
        }

        public T? Deserialize(ref MessagePackReader reader, MessagePackSerializerOptions options) =>
            reader.TryReadNil() ? null : options.Resolver.GetFormatterWithVerify<T>().Deserialize(ref reader, options);
    }

    private sealed class DateTimeOffsetFormatter : IMessagePackFormatter<DateTimeOffset>
    {
        public void Serialize(
            ref MessagePackWriter writer,
            DateTimeOffset value,
            MessagePackSerializerOptions options
        ) => writer.Write(value.ToString("yyyy-MM-ddTHH:mm:ss.FFFFFFFK", CultureInfo.InvariantCulture));

        public DateTimeOffset Deserialize(ref MessagePackReader reader, MessagePackSerializerOptions options) =>
            DateTimeOffset.Parse(reader.ReadString() ?? "", CultureInfo.InvariantCulture);
    }

    private sealed class JsonElementFormatter : IMessagePackFormatter<JsonElement>
    {
        public void Serialize(ref MessagePackWriter writer, JsonElement value, MessagePackSerializerOptions options) =>
            writer.WriteRaw(MessagePackSerializer.ConvertFromJson(value.GetRawText(), options));

        public JsonElement Deserialize(ref MessagePackReader reader, MessagePackSerializerOptions options)
        {
            using var document = JsonDocument.Parse(MessagePackSerializer.ConvertToJson(reader.ReadRaw(), options));
            return document.RootElement.Clone();
        }
    }
}
