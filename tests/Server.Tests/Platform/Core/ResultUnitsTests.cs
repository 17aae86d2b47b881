using System.Runtime.CompilerServices;
using Jarvis.Platform.Core;
using Jarvis.Safety;

namespace Jarvis.Server.Tests.Platform.Core;

public sealed class ResultUnitsTests
{
    private static readonly List<(string Tool, NumberField Field)> Numbers =
    [
        .. from tool in ToolCatalogue.Of(ToolDiscovery.ToolClasses.Select(RuntimeHelpers.GetUninitializedObject)).Tools
        where tool.ResultSchema is not null
        from number in ResultUnits.ListNumbers(tool.ResultType)
        select (tool.Name, number),
    ];

    [Fact]
    public void Every_number_in_a_tool_result_declares_its_unit()
    {
        var undeclared = Numbers
            .Where(number => number.Field.Unit is null)
            .Select(number => $"{number.Field.DeclaringType.Name}.{number.Field.Name}")
            .Distinct()
            .ToList();

        Assert.NotEmpty(Numbers);
        Assert.True(undeclared.Count == 0, $"Add [Unit] to: {string.Join(", ", undeclared)}");
    }

    [Fact]
    public void A_field_name_has_one_unit_within_a_result() =>
        Assert.Empty(
            Numbers
                .GroupBy(number => (number.Tool, number.Field.Name), number => number.Field.Unit)
                .Where(units => units.Distinct().Count() > 1)
                .Select(units => units.Key)
        );

    // A model's copy of a result shows such a field as a size.
    [Fact]
    public void A_field_that_is_named_after_bytes_holds_bytes() =>
        Assert.DoesNotContain(Numbers, number =>
            number.Field.Name.Contains("bytes", StringComparison.OrdinalIgnoreCase)
            && number.Field.Unit is not (UnitKind.Bytes or UnitKind.BytesPerSecond)
        );

    [Fact]
    public void A_number_without_a_unit_is_found_in_a_nested_list() =>
        Assert.Equal(
            [new("size", typeof(Volume), UnitKind.Bytes), new("ages", typeof(Volume), null)],
            ResultUnits.ListNumbers(typeof(IReadOnlyDictionary<string, Volume[]>))
        );

    internal sealed record Volume([Unit(UnitKind.Bytes)] long Size, IReadOnlyList<double?> Ages);
}
