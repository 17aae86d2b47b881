using System.Reflection;
using System.Text.Json;
using System.Text.Json.Serialization.Metadata;

namespace Jarvis.Platform.Core;

/// <summary>What a tool's result type declares about one of its fields, or about the result itself.</summary>
/// <param name="Name">The name in JSON.</param>
/// <param name="Type">Null if it is unknown, as for an argument.</param>
/// <param name="Unit">Null if the field declares none.</param>
internal sealed record ResultMember(string Name, Type? Type = null, UnitKind? Unit = null)
{
    public bool IsList => GetInfo(Type)?.Kind is JsonTypeInfoKind.Enumerable;

    public bool IsDictionary => GetInfo(Type)?.Kind is JsonTypeInfoKind.Dictionary;

    /// <summary>The type without the list, dictionary or nullable value around it.</summary>
    public Type? ItemType => GetItemInfo(Type)?.Type;

    /// <summary>The fields of the value, or of each of its items.</summary>
    public IEnumerable<ResultMember> Members => Properties.Select(Create);

    private IEnumerable<JsonPropertyInfo> Properties =>
        GetItemInfo(Type)?.Properties.Where(property => property.Get is not null) ?? [];

    /// <summary>A result that is a list is described like <see cref="Rows{T}"/>, so that every list is <c>items</c>.</summary>
    public static ResultMember ForResult(Type? type) =>
        GetInfo(type) is { Kind: JsonTypeInfoKind.Enumerable, ElementType: { } itemType }
            ? new("", typeof(Rows<>).MakeGenericType(itemType))
            : new("", type);

    /// <summary>Returns null if the type has no such field. A dictionary has every field.</summary>
    public ResultMember? Find(string name) =>
        IsDictionary
            ? new(name, ItemType, Unit)
            : Properties.Where(property => property.Name == name).Select(Create).FirstOrDefault();

    private static ResultMember Create(JsonPropertyInfo property) =>
        new(
            property.Name,
            property.PropertyType,
            FindUnit(property.AttributeProvider) ?? FindUnit(property.AssociatedParameter?.AttributeProvider)
        );

    private static JsonTypeInfo? GetInfo(Type? type) =>
        type is null ? null : JsonSerializerOptions.Web.GetTypeInfo(Nullable.GetUnderlyingType(type) ?? type);

    private static JsonTypeInfo? GetItemInfo(Type? type)
    {
        var info = GetInfo(type);
        return info?.ElementType is { } elementType ? GetItemInfo(elementType) : info;
    }

    private static UnitKind? FindUnit(ICustomAttributeProvider? member) =>
        member?.GetCustomAttributes(typeof(UnitAttribute), false).Cast<UnitAttribute>().FirstOrDefault()?.Kind;
}
