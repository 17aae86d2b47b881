using System.Collections.Frozen;
using System.Reflection;
using System.Text.Json;
using System.Text.Json.Serialization.Metadata;

namespace Jarvis.Server.Platform.Tools;

/// <summary>A number in a tool result.</summary>
/// <param name="Name">The name of its field in JSON.</param>
/// <param name="DeclaringType">The type that has the field.</param>
/// <param name="Unit">Null if the field declares none.</param>
internal sealed record NumberField(string Name, Type DeclaringType, UnitKind? Unit);

/// <summary>Reads the units that a tool's result type declares with <see cref="UnitAttribute"/>.</summary>
internal static class ResultUnits
{
    /// <summary>Returns the units by field name. Within one result, a name has one unit.</summary>
    public static IReadOnlyDictionary<string, UnitKind> Get(Type? resultType) =>
        resultType is null ? FrozenDictionary<string, UnitKind>.Empty : Read(resultType);

    /// <summary>Lists the numbers of a result type, including those of its nested types and lists.</summary>
    public static IEnumerable<NumberField> ListNumbers(Type resultType) => ListNumbers(GetItemType(resultType), []);

    private static FrozenDictionary<string, UnitKind> Read(Type resultType) =>
        ListNumbers(resultType)
            .Where(field => field.Unit is not null)
            .DistinctBy(field => field.Name)
            .ToFrozenDictionary(field => field.Name, field => field.Unit!.Value, StringComparer.Ordinal);

    private static List<NumberField> ListNumbers(JsonTypeInfo type, HashSet<Type> visited)
    {
        List<NumberField> numbers = [];
        if (!visited.Add(type.Type))
        {
            return numbers;
        }

        foreach (var property in type.Properties.Where(property => property.Get is not null))
        {
            var itemType = GetItemType(property.PropertyType);
            if (IsNumber(itemType.Type))
            {
                var unit = FindUnit(property.AttributeProvider)
                    ?? FindUnit(property.AssociatedParameter?.AttributeProvider);
                numbers.Add(new(property.Name, type.Type, unit));
            }
            else
            {
                numbers.AddRange(ListNumbers(itemType, visited));
            }
        }

        return numbers;
    }

    /// <summary>Unwraps nullable values, lists and dictionaries.</summary>
    private static JsonTypeInfo GetItemType(Type type)
    {
        var info = JsonSerializerOptions.Web.GetTypeInfo(Nullable.GetUnderlyingType(type) ?? type);
        return info.ElementType is { } elementType ? GetItemType(elementType) : info;
    }

    private static bool IsNumber(Type type) =>
        !type.IsEnum && Type.GetTypeCode(type) is >= TypeCode.SByte and <= TypeCode.Decimal;

    private static UnitKind? FindUnit(ICustomAttributeProvider? member) =>
        member?.GetCustomAttributes(typeof(UnitAttribute), false).Cast<UnitAttribute>().FirstOrDefault()?.Kind;
}
