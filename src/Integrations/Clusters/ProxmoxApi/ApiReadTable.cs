using Jarvis.Platform.Core;
using Jarvis.Safety;

namespace Jarvis.Integrations.Clusters;

/// <summary>The reviewed reads of the Proxmox API. Whatever it does not list is refused.</summary>
internal static class ApiReadTable
{
    private const int MaxNearPaths = 3;

    public static IReadOnlyList<ApiReadRule> Rules { get; } =
    [.. EmbeddedText.ReadTable(typeof(ApiReadTable), "api-reads.tsv").Select(ApiReadRule.Parse)];

    /// <exception cref="WrongStateException">The path is not listed.</exception>
    public static (ApiReadRule Rule, PathMatch Match) Match(string path)
    {
        var matches =
            from rule in Rules
            let match = rule.Path.Match(path, allowWildcards: true)
            where match is not null
            orderby rule.Path.FixedParts descending
            select (rule, match);
        return matches.ToList() is [var best, ..]
            ? best
            : throw new WrongStateException(DescribeUnlisted(path), "path");
    }

    private static string DescribeUnlisted(string path)
    {
        var problem = $"“{PlainText.Shown(path, 120)}” is not a path that Jarvis reads.";
        if (path.Contains('?', StringComparison.Ordinal))
        {
            return $"{problem} Pass the query in params.";
        }

        var parts = path.Split('/', StringSplitOptions.RemoveEmptyEntries);
        var near = Rules
            .Where(rule => rule.MinRole is not null)
            .Select(rule => rule.Path.Text)
            .OrderByDescending(template => GetSimilarity(template, parts))
            .Take(MaxNearPaths);
        return $"{problem} Similar paths: {string.Join(", ", near)}. Write the values unencoded, with the VMID as a "
            + "number; * can stand for {node} and {vmid}. search_proxmox_api finds other paths.";
    }

    /// <summary>Counts the shared words, less the words that only the template has.</summary>
    private static int GetSimilarity(string template, string[] parts)
    {
        var words = template.Split('/', StringSplitOptions.RemoveEmptyEntries);
        var shared = words.Count(word => parts.Any(part => EditDistance.WithTranspositions(part, word, 1) <= 1));
        var fixedWords = words.Count(word => !word.StartsWith('{'));
        return (6 * shared) - (2 * fixedWords) - Math.Abs(words.Length - parts.Length);
    }
}
