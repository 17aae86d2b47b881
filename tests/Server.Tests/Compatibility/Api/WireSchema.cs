using System.ComponentModel.DataAnnotations;
using System.Reflection;
using System.Text.Json;
using System.Text.Json.Nodes;
using System.Text.Json.Schema;
using System.Text.Json.Serialization.Metadata;

namespace Jarvis.Server.Tests.Compatibility.Api;

/// <summary>
/// Describes a .NET type as the server's serializer writes and reads it. The OpenAPI document is not used for this:
/// it keys schemas by short type name, so two types with the same name hide each other.
/// </summary>
internal sealed class WireSchema(JsonSerializerOptions serverOptions)
{
    private readonly JsonSerializerOptions _options = new(serverOptions)
    {
        TypeInfoResolver = JsonTypeInfoResolver.Combine(
            serverOptions.TypeInfoResolver,
            new DefaultJsonTypeInfoResolver()
        ),
    };

    public IReadOnlyList<SurfaceEntry> Describe(string path, Type type, Direction direction, bool required = false)
    {
        if (type.IsAssignableTo(typeof(Stream)))
        {
            return [new SurfaceEntry(path).With(Trait.Is, "binary").RequiredIf(required)];
        }

        var schema = _options.GetJsonSchemaAsNode(
            type,
            new() { TreatNullObliviousAsNonNullable = true, TransformSchemaNode = AddValidationRules }
        );
        return JsonSurface.FromSchema(path, schema, direction, required);
    }

    public static (object? Min, object? Max) GetLimits(IEnumerable<object> attributes) =>
        attributes
            .Select<object, (object? Min, object? Max)>(attribute =>
                attribute switch
                {
                    RangeAttribute { Minimum: not string } range => (range.Minimum, range.Maximum),
                    StringLengthAttribute length => (length.MinimumLength, length.MaximumLength),
                    LengthAttribute length => (length.MinimumLength, length.MaximumLength),
                    MaxLengthAttribute length => (null, length.Length),
                    _ => (null, null),
                }
            )
            .FirstOrDefault(limits => limits.Max is not null);

    private static JsonNode AddValidationRules(JsonSchemaExporterContext context, JsonNode node)
    {
        if (node is not JsonObject schema)
        {
            return node;
        }

        if (context.PropertyInfo is { } property && GetLimits(GetAttributes(property)) is (var min, { } max))
        {
            schema["minimum"] = JsonSerializer.SerializeToNode(min);
            schema["maximum"] = JsonSerializer.SerializeToNode(max);
        }

        // The exporter marks every constructor parameter as required, although the server accepts most as missing.
        if (schema.ContainsKey("properties"))
        {
            schema["required"] = new JsonArray([
                .. context.TypeInfo.Properties.Where(IsRequired).Select(p => JsonValue.Create(p.Name)),
            ]);
        }

        return schema;
    }

    private static bool IsRequired(JsonPropertyInfo property) =>
        property.IsRequired
        || GetAttributes(property).OfType<RequiredAttribute>().Any()
        || property.AssociatedParameter
            is {
                IsMemberInitializer: false,
                HasDefaultValue: false,
                IsNullable: false,
                ParameterType.IsValueType: false
            };

    private static IEnumerable<object> GetAttributes(JsonPropertyInfo property) =>
        new[] { property.AttributeProvider, property.AssociatedParameter?.AttributeProvider }
            .OfType<ICustomAttributeProvider>()
            .SelectMany(provider => provider.GetCustomAttributes(inherit: true));
}
