using System.Text.RegularExpressions;

namespace Jarvis.Maintenance.Apps;

/// <summary>What a registry's tags say about a fixed version.</summary>
/// <param name="Newer">The highest tag of the same shape, if it is higher than the image's.</param>
/// <param name="IsNewest">Whether all tags were read, and none suggests a later version.</param>
/// <param name="IsComplete">Whether all tags were read.</param>
internal readonly record struct VersionComparison(string? Newer, bool IsNewest, bool IsComplete);

/// <summary>
/// Compares tags that name a version. Only tags of one shape have an order, that is, tags that differ only in their numbers:
/// <c>1.27.0-alpine</c> follows <c>1.26.2-alpine</c>, but <c>1.27</c> and <c>1.28.0-rc1</c> do not.
/// </summary>
internal static partial class ImageVersion
{
    [GeneratedRegex("[0-9]+")]
    private static partial Regex Number { get; }

    [GeneratedRegex(@"(?:\A|[-_.])(?:latest|stable|nightly|edge|develop|main|master)(?:\z|[-_.])")]
    private static partial Regex Channel { get; }

    [GeneratedRegex(@"(?:\A|[-_.])g?(?=[0-9]*[a-f])[0-9a-f]{7,}(?:\z|[-_.])")]
    private static partial Regex CommitHash { get; }

    [GeneratedRegex(@"\Av?(?<release>[0-9]+(?:\.[0-9]+)*)(?<variant>.*)\z")]
    private static partial Regex Release { get; }

    [GeneratedRegex(@"\Av?[0-9]{1,2}(?:-[a-z]+)*\z")]
    private static partial Regex MajorOnly { get; }

    /// <summary>Whether the tag moves with every release of one major version, as <c>16-alpine</c> does.</summary>
    public static bool IsMajorOnly(string tag) => MajorOnly.IsMatch(tag);

    /// <summary>Whether the tag stays with one version or one series of versions, unlike <c>latest</c>.</summary>
    public static bool IsFixed(string tag) => Number.IsMatch(tag) && !Channel.IsMatch(tag);

    /// <summary>Whether other tags can tell anything about this one.</summary>
    public static bool IsComparable(string tag) => IsFixed(tag) && !CommitHash.IsMatch(tag);

    public static VersionComparison Compare(string tag, IReadOnlyList<string> tags, bool isComplete)
    {
        var shape = GetShape(tag);
        var newer = tags.Where(other => GetShape(other) == shape && Follows(other, tag))
            .Aggregate((string?)null, (best, other) => best is null || CompareNumbers(other, best) > 0 ? other : best);
        return new(newer, newer is null && isComplete && tags.Contains(tag) && IsLastRelease(tag, tags), isComplete);
    }

    /// <summary>A project can rename a variant or change its scheme, and a release candidate ends its own series.</summary>
    private static bool IsLastRelease(string tag, IReadOnlyList<string> tags)
    {
        var own = Release.Match(tag);
        return own.Success
            && !Number.IsMatch(own.Groups["variant"].Value)
            && !tags.Select(other => Release.Match(other))
                .Any(other =>
                    other is { Success: true } && other.Groups["variant"].Length == 0 && Follows(other.Value, tag)
                );
    }

    /// <summary>A date or a build number, such as 20240101, is no successor of version 8.</summary>
    private static bool Follows(string other, string tag) =>
        CompareNumbers(other, tag) > 0 && Number.Match(other).Length <= Number.Match(tag).Length + 1;

    /// <summary>Compares the numbers that both tags have, so that 8.2 does not follow 8.</summary>
    private static int CompareNumbers(string first, string second) =>
        ListNumbers(first)
            .Zip(ListNumbers(second), (a, b) =>
                a.Length == b.Length ? string.CompareOrdinal(a, b) : a.Length - b.Length
            )
            .FirstOrDefault(order => order != 0);

    private static IEnumerable<string> ListNumbers(string tag) =>
        Number.Matches(tag).Select(number => number.Value.TrimStart('0'));

    private static string GetShape(string tag) => Number.Replace(tag, "#");
}
