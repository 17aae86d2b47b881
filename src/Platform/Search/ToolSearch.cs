using System.Text.RegularExpressions;
using Jarvis.Safety;

namespace Jarvis.Platform.Search;

/// <summary>The tool search of models and MCP clients, whose queries mix tool names and keywords.</summary>
internal static partial class ToolSearch
{
    /// <summary>Tools that the query names come first, followed by the best matches for its other words.</summary>
    public static IReadOnlyList<Tool> FindTools(
        this CapabilityIndex index,
        ToolCatalogue catalog,
        string query,
        Func<Tool, bool> isVisible,
        int limit
    )
    {
        var (named, matches) = index.MatchTools(catalog, query, isVisible, limit);
        return [.. named.Union(matches.Select(match => catalog.Find(match.Capability.Id)!)).Take(limit)];
    }

    /// <summary>Returns the tools that the query names, and the best matches for its other words.</summary>
    public static (IReadOnlyList<Tool> Named, IReadOnlyList<CapabilityMatch> Matches) MatchTools(
        this CapabilityIndex index,
        ToolCatalogue catalog,
        string query,
        Func<Tool, bool> isVisible,
        int limit
    )
    {
        var named = new List<Tool>();
        var keywords = Identifier.Replace(query.ToLowerInvariant(), word =>
        {
            if (catalog.Find(word.Value) is not { } tool || !isVisible(tool))
            {
                return word.Value;
            }

            named.Add(tool);
            return "";
        });
        var matches = index.Suggest(
            keywords,
            entry => entry.Kind is CapabilityKind.Tool && isVisible(catalog.Find(entry.Id)!),
            limit
        );
        return (named, matches);
    }

    [GeneratedRegex("[a-z0-9_]+")]
    private static partial Regex Identifier { get; }
}
