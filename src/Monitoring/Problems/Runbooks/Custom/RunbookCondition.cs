using System.Globalization;

namespace Jarvis.Monitoring.Problems;

/// <summary>Compares one of the <see cref="ConditionFields"/> with a value. An unknown value meets no condition.</summary>
internal sealed record RunbookCondition(string Field, string? Is, string? IsNot, double? Above, double? Below)
{
    public bool IsMet(RunbookContext context) => IsMetBy(ConditionFields.All[Field].Read(context));

    public bool IsMetBy(object? value) =>
        value switch
        {
            string text and not "unknown" => (Is is null || text == Is) && text != IsNot,
            double number => (Above is null || number > Above) && (Below is null || number < Below),
            _ => false,
        };

    public string Describe()
    {
        string?[] comparisons =
        [
            Is,
            IsNot is null ? null : $"not {IsNot}",
            Above is null ? null : string.Create(CultureInfo.InvariantCulture, $"above {Above}"),
            Below is null ? null : string.Create(CultureInfo.InvariantCulture, $"below {Below}"),
        ];
        return $"{Field} is {string.Join(" and ", comparisons.OfType<string>())}";
    }
}
