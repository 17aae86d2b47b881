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
    private const string Items = "items";

    public bool IsList => GetInfo(DescribedType)?.Kind is JsonTypeInfoKind.Enumerable;

    public bool IsDictionary => GetInfo(DescribedType)?.Kind is JsonTypeInfoKind.Dictionary;

    /// <summary>The type without the list, dictionary or nullable value around it.</summary>
    public Type? ItemType => GetItemInfo(DescribedType)?.Type;

    /// <summary>The fields of the value, or of each of its items.</summary>
    public IEnumerable<ResultMember> Members => Properties.Select(Create);

    /// <summary>Whether <see cref="Type"/> is a list that is described as the items of a <see cref="Rows{T}"/>.</summary>
    private bool IsWrappedInRows { get; init; }

    private Type? DescribedType => IsWrappedInRows ? typeof(Rows<object>) : Type;

    private IEnumerable<JsonPropertyInfo> Properties =>
        GetItemInfo(DescribedType)?.Properties.Where(property => property.Get is not null) ?? [];

    /// <summary>A result that is a list is described like <see cref="Rows{T}"/>, so that every list is <c>items</c>.</summary>
    public static ResultMember ForResult(Type? type) =>
        new("", type) { IsWrappedInRows = GetInfo(type)?.Kind is JsonTypeInfoKind.Enumerable };

    /// <summary>Returns null if the type has no such field. A dictionary has every field.</summary>
    public ResultMember? Find(string name) =>
        IsDictionary
            ? new(name, ItemType, Unit)
            : Properties.Where(property => property.Name == name).Select(Create).FirstOrDefault();

    private ResultMember Create(JsonPropertyInfo property) =>
        new(
            property.Name,
            IsWrappedInRows && property.Name is Items ? Type : property.PropertyType,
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
