using System.Text.Json;
using System.Text.Json.Serialization.Metadata;
using Jarvis.Safety;

namespace Jarvis.Platform.Core;

/// <summary>Compares the fields of a JSON body with those of its type, at any depth.</summary>
internal static class BodyFields
{
    private const int MaxPathLength = 200;

    /// <summary>Returns the error for the first field that would be ignored or misread, or null.</summary>
    /// <param name="value">The body, or a part of it.</param>
    /// <param name="type">The type that it is read as.</param>
    /// <param name="readType">The type of the response that it came from, whose fields are accepted too.</param>
    /// <param name="path">The place of the value in the body.</param>
    public static ApiError? FindError(JsonElement value, JsonTypeInfo type, JsonTypeInfo? readType, string path = "")
    {
        var errors = (value.ValueKind, type.Kind) switch
        {
            (JsonValueKind.Object, JsonTypeInfoKind.Object or JsonTypeInfoKind.Dictionary) => value
                .EnumerateObject()
                .Select(field => FindMemberError(field.Value, field.Name, $"{path}.{field.Name}")),
            (JsonValueKind.Array, JsonTypeInfoKind.Enumerable) => value
                .EnumerateArray()
                .Select((item, index) => FindMemberError(item, "", $"{path}[{index}]")),
            // The serializer combines the values bit by bit, so it reads "tcp, dns" as "ping".
            (JsonValueKind.String, _)
                when type.Type.IsEnum && value.ToString().Contains(',', StringComparison.Ordinal) =>
            [
                ApiError.BadRequest(
                    "BAD_JSON",
                    $"{FormatPath(path)} must be {InvalidValues.DescribeType(type.Type, type.Options)}."
                ),
            ],
            _ => [],
        };
        return errors.FirstOrDefault(error => error is not null);

        ApiError? FindMemberError(JsonElement member, string name, string memberPath)
        {
            var readMember = readType is null ? null : FindMember(readType, name);
            if (FindMember(type, name) is { } memberType)
            {
                return FindError(member, memberType, readMember, memberPath);
            }

            return readMember is null ? ApiError.BadRequest("UNKNOWN_FIELD", DescribeUnknown(memberPath)) : null;
        }
    }

    public static string DescribeUnknown(string path) =>
        $"Unknown field '{FormatPath(path)}'. Nothing was changed. Correct its spelling or remove it.";

    /// <summary>Returns the type of a field, or of the items of a list or dictionary. Null for an unknown field.</summary>
    public static JsonTypeInfo? FindMember(JsonTypeInfo parent, string name)
    {
        var type =
            parent.Kind is JsonTypeInfoKind.Object
                ? ListFields(parent)
                    .FirstOrDefault(p => p.Name.Equals(name, StringComparison.OrdinalIgnoreCase))
                    ?.PropertyType
                : parent.ElementType;
        return type is null ? null : parent.Options.GetTypeInfo(Nullable.GetUnderlyingType(type) ?? type);
    }

    /// <summary>Returns the properties without those that have <c>[JsonIgnore]</c>.</summary>
    public static IEnumerable<JsonPropertyInfo> ListFields(JsonTypeInfo type) =>
        type.Properties.Where(property => property.Get is not null || property.Set is not null);

    private static string FormatPath(string path) => PlainText.Shown(path.TrimStart('.'), MaxPathLength);
}
