using System.Globalization;
using Jarvis.Platform.Core;
using static System.FormattableString;

namespace Jarvis.Assistant.Chat;

/// <summary>Formats a number of a tool result in the unit that its field declares.</summary>
internal static class ResultNumbers
{
    private const double DaysPerYear = 365;

    /// <summary>Returns null for a capacity of zero, which a storage reports if it has no size.</summary>
    public static ResultCell? Format(ResultNode node)
    {
        var number = node.Json.GetDouble();
        var text = Format(node, number);
        return node.Total switch
        {
            > 0 and var total => new($"{text} of {Format(node, total)} ({DisplayFormat.Percent(node.Number)})")
            {
                Usage = node.Number,
            },
            0 when number == 0 => null,
            _ => new(text) { Usage = IsUsage(node.Member) ? number : null },
        };
    }

    /// <summary>A usage bar warns about a high value, so a share such as an availability gets none.</summary>
    private static bool IsUsage(ResultMember member) =>
        member.Unit is UnitKind.Fraction
        && (member.Name is "usage" || member.Name.EndsWith("Fraction", StringComparison.Ordinal));

    private static string Format(ResultNode node, double number) =>
        node.FindNearest("unit") switch
        {
            _ when node.Member.Unit is not UnitKind.StatedInResult => Format(node.Member.Unit, number),
            "fraction of all cores" => Format(UnitKind.Fraction, number),
            "bytes" => Format(UnitKind.Bytes, number),
            "bytes per second" => Format(UnitKind.BytesPerSecond, number),
            var unit => Invariant($"{number:0.#} {unit}").TrimEnd(),
        };

    private static string Format(UnitKind? unit, double number) =>
        unit switch
        {
            not (null or UnitKind.Identifier) when number < 0 => Negate(Format(unit, -number), Format(unit, 0)),
            UnitKind.Bytes => FormatSize(number),
            UnitKind.BytesPerSecond => $"{FormatSize(number)}/s",
            UnitKind.Seconds => Durations.Format(TimeSpan.FromSeconds(number)),
            UnitKind.Days when number >= 2 * DaysPerYear => Plural.Format(number / DaysPerYear, "year"),
            UnitKind.Days => Durations.FormatAge(TimeSpan.FromDays(number < 1 ? number : Math.Round(number))),
            UnitKind.Fraction => FormatPercent(number * 100),
            UnitKind.Percent => FormatPercent(number),
            // A question to a model often costs less than a cent.
            UnitKind.Dollars when number is > 0 and < 0.01 => Invariant($"{number:0.####} USD"),
            UnitKind.Dollars => Invariant($"{number:N2} USD"),
            UnitKind.Microdollars => Format(UnitKind.Dollars, number / 1_000_000),
            UnitKind.Celsius => Invariant($"{number:0} °C"),
            UnitKind.Watts => Invariant($"{number:N0} W"),
            UnitKind.Volts => Invariant($"{number:0} V"),
            UnitKind.Rpm => Invariant($"{number:N0} RPM"),
            UnitKind.Count => number.ToString("#,0.#", CultureInfo.InvariantCulture),
            _ => number.ToString("0.##", CultureInfo.InvariantCulture),
        };

    private static string Negate(string amount, string zero) => amount == zero ? zero : $"-{amount}";

    private static string FormatSize(double bytes) => bytes < 1024 ? Invariant($"{bytes:0} B") : Sizes.Format(bytes);

    // An availability of 99.8% must not read as 100%.
    private static string FormatPercent(double percent) =>
        percent is > 99 and < 100 ? Invariant($"{Math.Min(percent, 99.99):0.##}%") : Invariant($"{percent:N0}%");
}
