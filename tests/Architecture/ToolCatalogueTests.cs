using System.Globalization;
using System.Reflection;
using System.Runtime.CompilerServices;
using System.Text;
using Jarvis.Architecture.Manual;
using Jarvis.Platform.Core;
using Jarvis.Safety;

namespace Jarvis.Architecture;

/// <summary>Compares each tool's tier and parameters with the reviewed golden file and the docs.</summary>
public sealed class ToolCatalogueTests
{
    [Fact]
    public void The_catalogue_matches_the_golden_file() =>
        Golden.Matches("tools.golden.txt", RenderGolden(Catalogue()));

    [Fact]
    public void The_tools_page_matches_the_catalogue() =>
        Golden.Matches("../../docs/reference/tools.md", ToolsPage.Render(Catalogue()));

    [Fact]
    public void The_web_UI_has_the_titles_of_the_server() =>
        Golden.Matches(
            "../../web/src/contract/toolTitles.gen.ts",
            "// Generated from the [Title] attributes by `make gen`. Do not edit.\n"
                + "export const toolTitles: Readonly<Record<string, string>> = {\n"
                + string.Concat(
                    ToolFacts
                        .All.Where(tool => tool.Value.Title is not null)
                        .OrderBy(tool => tool.Key, StringComparer.Ordinal)
                        .Select(tool => $"  {tool.Key}: \"{tool.Value.Title}\",\n")
                )
                + "};\n"
        );

    [Fact]
    public void A_tool_cannot_be_declared_without_a_tier() =>
        Assert.Equal(
            [typeof(Tier)],
            Assert
                .Single(
                    typeof(ToolAttribute).GetConstructors(
                        BindingFlags.Public | BindingFlags.NonPublic | BindingFlags.Instance
                    )
                )
                .GetParameters()
                .Select(p => p.ParameterType)
        );

    [Fact]
    public void Every_write_tool_has_a_plan() =>
        Expect.None(
            from tool in Catalogue().Tools
            where tool.Tier is > Tier.Green and < Tier.Black && !tool.HasPlan
            select $"{tool.Name} has no plan"
        );

    [Fact]
    public void The_declarations_have_the_names_of_the_catalogue() =>
        Assert.Equal(Catalogue().Tools.Select(tool => tool.Name), ToolFacts.All.Keys.Order(StringComparer.Ordinal));

    [Fact]
    public void The_server_discovers_every_tool_class() => Assert.Equal(FindToolClasses(), ToolDiscovery.ToolClasses);

    /// <summary>Builds the catalog from uninitialized tool objects, so the tools cannot run.</summary>
    internal static ToolCatalogue Catalogue() =>
        ToolCatalogue.Of(FindToolClasses().Select(RuntimeHelpers.GetUninitializedObject));

    /// <summary>Searches the whole assembly, whereas the server searches only the tool folders.</summary>
    private static IEnumerable<Type> FindToolClasses() =>
        ServerAssemblies
            .All.SelectMany(assembly => assembly.GetTypes())
            .Where(type =>
                type.GetMethods(BindingFlags.Public | BindingFlags.Instance)
                    .Any(m => m.IsDefined(typeof(ToolAttribute)))
            )
            .OrderBy(type => type.FullName, StringComparer.Ordinal);

    private static string RenderGolden(ToolCatalogue catalogue)
    {
        var page = new StringBuilder();
        foreach (var tool in catalogue.Tools)
        {
            string[] flags =
            [
                .. new[]
                {
                    (tool.Outside, "outside"),
                    (tool.Sends, "sends"),
                    (tool.SnapshotFirst, "snapshot first"),
                    (tool.CanBeRaised, "raised"),
                    (tool.HasPlan, "plan"),
                    (tool.Unrecorded, "unrecorded"),
                }
                    .Where(m => m.Item1)
                    .Select(m => m.Item2),
            ];
            page.Append(
                CultureInfo.InvariantCulture,
                $"{tool.Name} {tool.Tier}{string.Concat(flags.Select(m => $" · {m}"))} · {tool.Timeout.TotalSeconds} s\n  {tool.Description}\n  {tool.Schema.GetRawText()}\n"
            );
        }

        return page.ToString();
    }
}
