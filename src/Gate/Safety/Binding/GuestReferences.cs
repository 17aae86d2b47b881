namespace Jarvis.Safety;

/// <summary>Finds the guests in a call's arguments at any depth, also those that are not declared as targets.</summary>
internal static class GuestReferences
{
    public static IEnumerable<GuestRef> Find(PreparedToolCall call) => Find(call.Tool.Parameters, call.Values);

    /// <summary>Whether the tool's arguments can name a guest.</summary>
    public static bool Accepts(Tool tool) =>
        ToolCatalogue
            .FlattenParameters(tool.Parameters)
            .Any(member =>
                member.ParameterType is GuestRefType or GuestOrSelectorType or ArrayType { Element: GuestRefType }
            );

    private static IEnumerable<GuestRef> Find(ParameterType type, object? value) =>
        (type, value) switch
        {
            (_, GuestRef guest) => [guest],
            (ObjectType fields, object?[] values) => fields.Members.SelectMany(
                (member, index) => Find(member.ParameterType, values[index])
            ),
            (RecordType recordType, not null) => Find(recordType.Fields, recordType.GetValues(value)),
            (ArrayType arrayType, Array items) => items
                .Cast<object>()
                .SelectMany(item => Find(arrayType.Element, item)),
            _ => [],
        };
}
