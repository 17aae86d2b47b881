using Jarvis.Integrations.LanguageModels;
using Jarvis.Platform.Search;

namespace Jarvis.Assistant.Chat;

/// <summary>Implements <c>search_manual</c>. The manual is installed with Jarvis, so it does not taint the turn.</summary>
internal static class ManualFinder
{
    public const string Name = "search_manual";
    public const string Signature = $"{Name}(query*)";

    private const int MaxSections = 3;
    private const int MaxPages = 3;
    private const int MaxSectionLength = 1_200;

    /// <param name="index">Ranks the sections and pages.</param>
    /// <param name="query">A question or keywords.</param>
    /// <param name="isUsable">Selects the pages that the user can open.</param>
    public static string Find(CapabilityIndex index, string query, Func<Capability, bool> isUsable)
    {
        var sections = index.Suggest(query, entry => entry.Kind is CapabilityKind.Manual, MaxSections);
        var pages = index.Suggest(
            query,
            entry => entry.Kind is CapabilityKind.Page or CapabilityKind.Setting && isUsable(entry),
            MaxPages
        );
        List<string> parts = [.. sections.Select(match => Quote(match.Capability))];
        var links = pages.Where(match => match.IsRelevant).Select(match => FormatLink(match.Capability)).ToList();
        if (links.Count > 0)
        {
            parts.Add($"In the dashboard: {string.Join(", ", links)}");
        }

        return parts.Count == 0 ? "The manual has nothing about this." : string.Join("\n\n", parts);
    }

    private static string Quote(Capability section)
    {
        var text = new ResultText(section.Text).GetHead(MaxSectionLength);
        var notice = text.Length < section.Text.Length ? "\n(continues at the link)" : "";
        return $"## {FormatLink(section)}\n{text}{notice}";
    }

    private static string FormatLink(Capability entry) => $"[{entry.Title}]({entry.Link})";
}
