using System.Globalization;

namespace Jarvis.Platform.Core;

/// <summary>Formats numbers and lists for display.</summary>
internal static class DisplayFormat
{
    public const int MaxListed = 12;
    public const int MaxListedProblems = 5;

    public static string Percent(double? fraction) =>
        fraction is { } value && double.IsFinite(value)
            ? string.Create(CultureInfo.InvariantCulture, $"{value * 100:0}%")
            : "an unknown percentage";

    public static string Usage(double? used, double? total) =>
        used is { } usedBytes && total is > 0 and var totalBytes
            ? $"{Sizes.Format(usedBytes)} of {Sizes.Format(totalBytes)} ({Percent(usedBytes / totalBytes)})"
            : Sizes.Format(used);

    /// <summary>
    /// Formats a list as "a, b and c". Items over the limit are counted, including the <c>notShown</c> rows that a tool
    /// omitted.
    /// </summary>
    public static string List(IEnumerable<string> names, int maxItems = MaxListed, int notShown = 0)
    {
        var all = names.ToList();
        if (notShown > 0 && all.Count > 0)
        {
            return $"{string.Join(", ", all.Take(maxItems))} and {Math.Max(0, all.Count - maxItems) + notShown} more";
        }

        if (all.Count == 0)
        {
            return "none";
        }

        if (all.Count == 1)
        {
            return all[0];
        }

        return all.Count <= maxItems
            ? $"{string.Join(", ", all.SkipLast(1))} and {all[^1]}"
            : $"{string.Join(", ", all.Take(maxItems))} and {all.Count - maxItems} more";
    }

    public static string Pluralize(int count, string singular, string? plural = null) =>
        count == 1
            ? $"1 {singular}"
            : string.Create(
                CultureInfo.InvariantCulture,
                $"{(count == 0 ? "no" : count.ToString("N0", CultureInfo.InvariantCulture))} {plural ?? singular + "s"}"
            );

    public static string Capitalize(string text) =>
        text.Length == 0 ? text : char.ToUpperInvariant(text[0]) + text[1..];
}
