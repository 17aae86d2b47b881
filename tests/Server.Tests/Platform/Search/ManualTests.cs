using System.Text.RegularExpressions;
using Jarvis.Integrations.Clusters;
using Jarvis.Monitoring.Problems;
using Jarvis.Platform.Search;

namespace Jarvis.Server.Tests.Platform.Search;

public sealed partial class ManualTests
{
    [Fact]
    public void A_page_is_split_into_sections_with_their_examples_and_links()
    {
        var page = ManualParser.Parse(
            "setup/mail.md",
            """
            # Mail

            See [TLS](../network.md#tls), [below](#add-a-server), the [license](../../LICENSE) and [RFC](https://example.com/a.md).

            ## Add a `server`
            <!-- examples: how do I send mail | smtp -->

            ![The form](../images/mail.png)

            Run:

            ```sh
            # not a heading

            mail [a](b.md)
            ```
            """
        );

        Assert.Equal(("setup--mail", "Mail", true), (page.Id, page.Title, page.IsIndexed));
        Assert.Equal(["", "add-a-server"], page.Sections.Select(section => section.Anchor));
        Assert.Equal(
            "See [TLS](/manual/network#tls), [below](/manual/setup--mail#add-a-server), the license and [RFC](https://example.com/a.md).",
            page.Sections[0].Passage
        );
        Assert.Equal(["how do I send mail", "smtp"], page.Sections[1].Examples);
        Assert.Equal("Run:\n\n```sh\n# not a heading\n\nmail [a](b.md)\n```", page.Sections[1].Passage);
        Assert.DoesNotContain("<!--", page.Markdown, StringComparison.Ordinal);
    }

    [Fact]
    public void A_long_table_is_cut_after_a_whole_row()
    {
        var rows = string.Concat(Enumerable.Repeat("| one | two |\n", 200));

        var passage = ManualParser.Parse("a.md", $"# A\n\n{rows}").Sections[0].Passage;

        Assert.InRange(passage.Length, 100, 1_000);
        Assert.EndsWith("| one | two |\n\n…", passage, StringComparison.Ordinal);
    }

    [Fact]
    public void A_long_list_of_steps_is_cut_after_a_whole_step()
    {
        const string step = "1. Run:\n\n   ```sh\n   ls\n   ```";
        var steps = string.Join("\n\n", Enumerable.Repeat(step, 100));

        var passage = ManualParser.Parse("a.md", $"# A\n\n{steps}").Sections[0].Passage;

        Assert.InRange(passage.Length, 100, 1_000);
        Assert.EndsWith(step, passage, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("a.md", "# A\n<!-- not indexed -->\nText.")]
    [InlineData("development/decisions/a.md", "# A\nText.")]
    public void Pages_for_developers_are_not_indexed(string path, string content) =>
        Assert.False(ManualParser.Parse(path, content).IsIndexed);

    [Fact]
    public void Every_link_in_the_installed_manual_leads_to_a_section()
    {
        var pages = ManualReader.ReadAll().ToList();
        var targets = pages
            .SelectMany(page => page.Sections, (page, section) => $"{page.Id}#{section.Anchor}".TrimEnd('#'))
            .ToHashSet();
        var links = pages.SelectMany(page => Link.Matches(page.Markdown)).Select(link => link.Groups[1].Value).ToList();

        Assert.NotEmpty(links);
        Assert.Empty(links.Except(targets));
    }

    [Fact]
    public void The_example_of_a_runbook_is_valid()
    {
        var parser = new RunbookParser(ProductCatalogue.Instance, [], writesPerIncident: 3);

        Assert.Empty(parser.Parse(ReadYamlExample("guide--automation")).Errors);
    }

    [Fact]
    public void The_examples_of_known_errors_are_valid()
    {
        var examples = YamlBlock.Matches(ManualReader.Find("guide--diagnosis")?.Markdown ?? "");

        Assert.NotEmpty(examples);
        Assert.All(examples, example =>
        {
            var content = CatalogReader.Read("example.yaml", example.Groups[1].Value, isCustom: true);
            Assert.Empty(content.Errors);
            Assert.NotEmpty(content.Entries);
        });
    }

    private static string ReadYamlExample(string pageId) =>
        Assert.Single(YamlBlock.Matches(ManualReader.Find(pageId)?.Markdown ?? "")).Groups[1].Value;

    [GeneratedRegex(@"```yaml\n(.+?)```", RegexOptions.Singleline)]
    private static partial Regex YamlBlock { get; }

    [GeneratedRegex(@"\]\(/manual/([^)]+)\)")]
    private static partial Regex Link { get; }
}
