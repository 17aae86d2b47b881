using System.Globalization;
using System.Reflection;
using System.Text.RegularExpressions;
using Jarvis.Platform.Core;
using Jarvis.Safety;

namespace Jarvis.Architecture.Manual;

/// <summary>Generates the limits from <see cref="LimitAttribute"/>. <c>other-limits.tsv</c> has those without a constant.</summary>
internal static class LimitsPage
{
    private const BindingFlags AllMembers =
        BindingFlags.Public
        | BindingFlags.NonPublic
        | BindingFlags.Static
        | BindingFlags.Instance
        | BindingFlags.DeclaredOnly;

    private const string Introduction = """
        # Limits
        <!-- examples: list of all limits, timeouts and retention periods -->

        These are the fixed limits, timeouts and retention periods of each feature. A count or a size is a maximum, unless its row says
        otherwise. [Configuration](configuration.md) has the limits that you can change, and [Tools](tools.md) those of arguments.

        Generated from the code by `make gen`. Do not edit.

        """;

    /// <summary>The unit of a number, by a part of its name. Any other number is a count.</summary>
    private static readonly (string NamePattern, Func<double, string> Format)[] Units =
    [
        ("Seconds$|^Day$|^TwelveHours$", value => FormatDuration(TimeSpan.FromSeconds(value))),
        ("Minutes$", value => FormatDuration(TimeSpan.FromMinutes(value))),
        ("Hours$", value => FormatDuration(TimeSpan.FromHours(value))),
        ("Days$|^MaxDays", value => FormatDuration(TimeSpan.FromDays(value))),
        ("Bytes$|^MaxSize$|^MaxReserve$|Saving$", value => Sizes.Format(value)),
        ("Mib$", value => Sizes.Format(value * (1 << 20))),
        ("Percent$", value => $"{FormatNumber(value)} %"),
    ];

    public static string Render()
    {
        var declared =
            from type in Assemblies.Types.OrderBy(type => type.FullName, StringComparer.Ordinal)
            from member in type.GetMembers(AllMembers).OrderBy(member => member.MetadataToken)
            let limit = member.GetCustomAttribute<LimitAttribute>()
            where limit is not null
            select (Features.GetHeading(type), new[] { limit.Description, Format(member.Name, ReadValue(member)) });
        var others = Repository.Table("tests/Architecture/Manual/other-limits.tsv").Select(row => (row[0], row[1..]));
        return Introduction + Markdown.Sections("Limit | Value", declared.Concat(others));
    }

    /// <summary>Uses the largest unit that needs no rounding.</summary>
    public static string FormatDuration(TimeSpan duration)
    {
        (double Count, string Unit)[] candidates =
        [
            (duration.TotalDays, "day"),
            (duration.TotalHours, "hour"),
            (duration.TotalMinutes, "minute"),
            (duration.TotalSeconds, "second"),
            (duration.TotalMilliseconds, "millisecond"),
        ];
        var (count, unit) = candidates.First(candidate => double.IsInteger(candidate.Count));
        return Plural.Format(count, unit);
    }

    public static string FormatNumber(double value) => value.ToString("#,0.##", CultureInfo.InvariantCulture);

    /// <summary>The value of an instance property is its default.</summary>
    private static object? ReadValue(MemberInfo member) =>
        member switch
        {
            FieldInfo field => field.GetValue(null),
            PropertyInfo { GetMethod.IsStatic: true } property => property.GetValue(null),
            _ => ((PropertyInfo)member).GetValue(Activator.CreateInstance(member.DeclaringType!)),
        };

    private static string Format(string name, object? value)
    {
        if (value is TimeSpan duration)
        {
            return FormatDuration(duration);
        }

        var number = Convert.ToDouble(value, CultureInfo.InvariantCulture);
        if (number is > 0 and < 1)
        {
            return $"{FormatNumber(number * 100)} %";
        }

        var format = Array.Find(Units, unit => Regex.IsMatch(name, unit.NamePattern)).Format ?? FormatNumber;
        return format(number);
    }
}
