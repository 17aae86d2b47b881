using System.Globalization;

namespace Jarvis.Safety;

/// <summary>Visits every argument value that identifies a target, at any depth, and allows it to be replaced.</summary>
internal static class TargetVisitor
{
    public static async ValueTask<object?[]> ReplaceAsync(
        ObjectType objectType,
        object?[] values,
        Func<Parameter, object, ValueTask<object>> visit
    )
    {
        var replaced = new object?[values.Length];
        for (var i = 0; i < values.Length; i++)
        {
            replaced[i] = values[i] is { } value
                ? await ReplaceAsync(objectType.Members[i], objectType.Members[i].ParameterType, value, visit)
                : null;
        }

        return replaced;
    }

    public static string ToText(object value) =>
        value switch
        {
            GuestRef { Resolved: true } guest => guest.Id.ToString(),
            _ => Convert.ToString(value, CultureInfo.InvariantCulture)!,
        };

    private static async ValueTask<object> ReplaceAsync(
        Parameter member,
        ParameterType type,
        object value,
        Func<Parameter, object, ValueTask<object>> visit
    )
    {
        switch (type)
        {
            case ArrayType arrayType:
                var items = new List<object>();
                foreach (var item in (Array)value)
                {
                    items.Add(await ReplaceAsync(member, arrayType.Element, item!, visit));
                }
                return arrayType.ToArray(items);
            case RecordType recordType:
                return recordType.Create(await ReplaceAsync(recordType.Fields, recordType.GetValues(value), visit));
            default:
                return member.Target is null || value is ReadSelector ? value : await visit(member, value);
        }
    }
}
