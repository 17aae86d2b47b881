using System.Reflection;
using System.Text.Json;
using Jarvis.Platform.Core;
using Jarvis.Safety;

namespace Jarvis.Platform.Search;

/// <summary>Collects the entries of the index from where they are declared.</summary>
internal static class CapabilitySource
{
    public static IReadOnlyList<Capability> Read(ToolCatalogue catalog, IEnumerable<ManualPage> manual) =>
        [.. catalog.Tools.Select(FromTool), .. ReadPages(), .. manual.SelectMany(FromManualPage)];

    public static Role GetMinRole(Tool tool) =>
        tool.Tier > Tier.Green && tool.MinRole < Role.Operator ? Role.Operator : tool.MinRole;

    public static Integration? GetIntegration(Tool tool) =>
        tool.Toolset.GetCustomAttribute<RequiresIntegrationAttribute>()?.Integration;

    private static Capability FromTool(Tool tool)
    {
        var arguments = tool.Schema.GetProperty("properties").EnumerateObject().Select(property => property.Name);
        var title = ToolTitles.Format(tool.Name);
        // A read is also found by what its result shows. The columns are labels and the names of fields.
        var columns = ToolFacts.Get(tool.Name).Sections.SelectMany(section => section.Templates);
        var labels = columns.Select(JsonNamingPolicy.KebabCaseLower.ConvertName).SelectMany(Terms.SplitWords);
        return new(
            CapabilityKind.Tool,
            tool.Name,
            title,
            tool.Description,
            DashboardLinks.Tool(tool.Name),
            tool.Examples
        )
        {
            Text = $"{tool.Description} {string.Join(' ', arguments.Union(labels))}",
            MinRole = GetMinRole(tool),
            Scope = tool.Scope,
            Requires = GetIntegration(tool),
            IsRead = tool.Tier is Tier.Green && !tool.Sends && tool.Examples.Any(RequestClassifier.IsQuestion),
            IsForbidden = tool.Tier is Tier.Black,
        };
    }

    /// <summary>Reads the pages and settings sections, which <c>make gen</c> exports from the web UI.</summary>
    private static IEnumerable<Capability> ReadPages()
    {
        using var stream = typeof(CapabilitySource).Assembly.GetManifestResourceStream("pages.gen.json")!;
        return JsonSerializer.Deserialize(stream, SearchJson.Default.PageDeclarationArray)!.Select(FromPage);
    }

    private static Capability FromPage(PageDeclaration page) =>
        new(page.Kind, page.Link, page.Title, string.Join(", ", page.Settings), page.Link, page.Examples)
        {
            Aliases = page.Settings,
            Text = page.Keywords,
            MinRole = page.Role,
            Scope = page.Scope,
            Requires = page.Requires,
        };

    private static IEnumerable<Capability> FromManualPage(ManualPage page) =>
        from section in page.Sections
        where page.IsIndexed && section.Passage.Length > 0
        let isIntroduction = section.Anchor.Length == 0
        let link = DashboardLinks.Manual(page.Id) + (isIntroduction ? "" : $"#{section.Anchor}")
        let title = isIntroduction ? page.Title : $"{page.Title}: {section.Heading}"
        select new Capability(CapabilityKind.Manual, link, title, section.Passage, link, section.Examples)
        {
            Heading = isIntroduction ? null : section.Heading,
            Text = section.Text,
        };
}

/// <summary>An entry of <c>pages.gen.json</c>.</summary>
internal sealed record PageDeclaration(
    CapabilityKind Kind,
    string Link,
    string Title,
    string Keywords,
    IReadOnlyList<string> Settings,
    IReadOnlyList<string> Examples,
    Role Role,
    ScopeAccess Scope,
    Integration? Requires
);
