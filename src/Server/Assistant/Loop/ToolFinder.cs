using System.Text.Json;
using System.Text.RegularExpressions;
using Jarvis.Safety;
using Jarvis.Server.Assistant.Prompting;
using Microsoft.Extensions.AI;

namespace Jarvis.Server.Assistant.Loop;

/// <summary>Implements <c>find_tools</c>. It only reads the catalog, so it bypasses the gate and does not taint the turn.</summary>
internal static partial class ToolFinder
{
    public const string Name = "find_tools";

    private const int MaxResults = 5;
    private const int MaxQueryLength = 500;
    private const int NameWeight = 3;

    /// <summary>Shorter words must match exactly, or "ha" would find every "has".</summary>
    private const int MinPrefixLength = 4;

    public static AITool Declare(string usage) =>
        AIFunctionFactory.CreateDeclaration(
            Name,
            $"[GREEN] Returns the descriptions and arguments of other tools. "
                + $"Use it before you say that something cannot be done. {usage}",
            JsonElement.Parse(
                """{"type":"object","properties":{"query":"""
                    + """{"type":"string","description":"Tool names or keywords."}},"required":["query"],"additionalProperties":false}"""
            )
        );

    /// <summary>Answers a <c>find_tools</c> call.</summary>
    /// <param name="catalog">The tools to search.</param>
    /// <param name="arguments">A valid JSON object.</param>
    public static ToolAnswer Run(ToolCatalogue catalog, ReadOnlyMemory<byte> arguments)
    {
        if (ReadQuery(arguments) is not { Length: > 0 and <= MaxQueryLength } query)
        {
            return CreateAnswer(
                ToolStatus.Failed,
                $"query must be 1 to {MaxQueryLength} characters of tool names or keywords."
            );
        }

        var found = Search(catalog, query);
        if (found.Count == 0)
        {
            var names = catalog.Tools.Where(ToolDeclarations.IsOffered).Select(tool => tool.Name);
            return CreateAnswer(ToolStatus.Completed, $"No tool matches. The tools are: {string.Join(", ", names)}.");
        }

        var entries = found
            .Select(ToolDeclarations.Declare)
            .Select(tool => $"{tool.Name}: {tool.Description}\nArguments: {tool.JsonSchema.GetRawText()}");
        return CreateAnswer(ToolStatus.Completed, string.Join("\n\n", entries));
    }

    /// <summary>Tools that the query names come first, followed by the best matches for its other words.</summary>
    internal static IReadOnlyList<Tool> Search(ToolCatalogue catalog, string query)
    {
        var tools = catalog.Tools.Where(ToolDeclarations.IsOffered).ToList();
        var terms = Identifier.Matches(query.ToLowerInvariant()).Select(match => match.Value).ToList();
        var named = terms.Select(catalog.Find).Where(ToolDeclarations.IsOffered).OfType<Tool>().ToList();
        var keywords = terms.Except(named.Select(tool => tool.Name)).SelectMany(SplitWords).Distinct();
        return [.. named.Concat(Rank(tools, keywords)).Distinct().Take(MaxResults)];
    }

    private static IEnumerable<Tool> Rank(List<Tool> tools, IEnumerable<string> keywords)
    {
        var documents = tools
            .Select(tool => (Tool: tool, Name: SplitWords(tool.Name), Text: SplitWords(GetSearchText(tool))))
            .ToList();
        var scores = new Dictionary<Tool, double>();
        foreach (var keyword in keywords)
        {
            var matches = documents
                .Where(document => HasMatch(document.Name, keyword) || HasMatch(document.Text, keyword))
                .ToList();
            foreach (var match in matches)
            {
                // Inverse document frequency: "ceph" counts for more than "node".
                var rarity = Math.Log(1 + (double)tools.Count / matches.Count);
                var weight = HasMatch(match.Name, keyword) ? NameWeight : 1;
                scores[match.Tool] = scores.GetValueOrDefault(match.Tool) + weight * rarity;
            }
        }

        return scores
            .OrderByDescending(score => score.Value)
            .ThenBy(score => score.Key.Name, StringComparer.Ordinal)
            .Select(score => score.Key);
    }

    private static string GetSearchText(Tool tool)
    {
        var argumentNames = tool.Schema.GetProperty("properties").EnumerateObject().Select(property => property.Name);
        return $"{tool.Description} {string.Join(' ', argumentNames)}";
    }

    private static bool HasMatch(string[] words, string keyword) => words.Any(word => IsMatch(word, keyword));

    private static bool IsMatch(string word, string keyword)
    {
        var length = Math.Min(word.Length, keyword.Length);
        return length < MinPrefixLength ? word == keyword : string.CompareOrdinal(word, 0, keyword, 0, length) == 0;
    }

    private static string[] SplitWords(string text) =>
        [.. Word.Matches(text.ToLowerInvariant()).Select(match => match.Value)];

    private static string? ReadQuery(ReadOnlyMemory<byte> arguments)
    {
        try
        {
            using var document = JsonDocument.Parse(arguments);
            return document.RootElement.TryGetProperty("query", out var query) ? query.GetString()?.Trim() : null;
        }
        catch (InvalidOperationException)
        {
            // The value is not a string, or not valid Unicode.
            return null;
        }
    }

    private static ToolAnswer CreateAnswer(ToolStatus status, string text) =>
        new()
        {
            Tool = Name,
            Status = status,
            Verdict = "ALLOW",
            AuditId = "",
            Tier = Tier.Green,
            Text = text,
        };

    [GeneratedRegex("[a-z0-9_]+")]
    private static partial Regex Identifier { get; }

    [GeneratedRegex("[a-z0-9]+")]
    private static partial Regex Word { get; }
}
