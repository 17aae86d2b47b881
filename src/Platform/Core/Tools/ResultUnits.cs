using System.Collections.Frozen;

namespace Jarvis.Platform.Core;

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
    public static IEnumerable<NumberField> ListNumbers(Type resultType) => ListNumbers(new("", resultType), []);

    private static FrozenDictionary<string, UnitKind> Read(Type resultType) =>
        ListNumbers(resultType)
            .Where(field => field.Unit is not null)
            .DistinctBy(field => field.Name)
            .ToFrozenDictionary(field => field.Name, field => field.Unit!.Value, StringComparer.Ordinal);

    private static List<NumberField> ListNumbers(ResultMember parent, HashSet<Type> visited)
    {
        List<NumberField> numbers = [];
        if (parent.ItemType is not { } type || !visited.Add(type))
        {
            return numbers;
        }

        foreach (var member in parent.Members)
        {
            if (IsNumber(member.ItemType!))
            {
                numbers.Add(new(member.Name, type, member.Unit));
            }
            else
            {
                numbers.AddRange(ListNumbers(member, visited));
            }
        }

        return numbers;
    }

    private static bool IsNumber(Type type) =>
        !type.IsEnum && Type.GetTypeCode(type) is >= TypeCode.SByte and <= TypeCode.Decimal;
}
