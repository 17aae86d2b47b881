using System.Text.RegularExpressions;
using Jarvis.Platform.Search;
using Jarvis.Safety;

namespace Jarvis.Server.Tests.Platform.Search;

/// <summary>The product's entries, searched by words only.</summary>
public sealed partial class CapabilityIndexTests(WordIndexFixture fixture) : IClassFixture<WordIndexFixture>
{
    [Fact]
    public void Every_tool_has_enough_examples_with_known_placeholders() =>
        Assert.All(ProductCatalogue.Instance.Tools, tool =>
        {
            // Only the examples choose a read, so a read that answers many questions needs many.
            var max = tool.Tier is Tier.Green ? 100 : 12;
            var count = tool.Examples.Distinct().Count();
            Assert.True(count >= 4 && count <= max, $"Give {tool.Name} 4 to {max} [Examples].");
            Assert.All(tool.Examples, example => Assert.DoesNotMatch(UnknownPlaceholder, example));
        });

    [Fact]
    public void Every_indexed_page_of_the_manual_has_examples_unless_it_is_generated()
    {
        var pages = ManualReader.ReadAll().Where(page => page.IsIndexed).ToList();

        Assert.Contains(pages, page => page.Id == "guide--notifications");
        Assert.Empty(
            from page in pages
            where page.Sections.All(section => section.Examples.Count == 0)
            where !page.Sections[0].Text.Contains("`make gen`", StringComparison.Ordinal)
            select page.Id
        );
        // A heading without text is not indexed, so its examples would find nothing.
        Assert.Empty(
            pages.SelectMany(page => page.Sections).Where(s => s.Passage.Length == 0).SelectMany(s => s.Examples)
        );
    }

    [Fact]
    public void Every_example_finds_its_entry_among_the_first_three_of_its_kind() =>
        Assert.All(fixture.Index.Capabilities, entry =>
        {
            foreach (var example in entry.Examples)
            {
                var found = Search(example, other => other.Kind == entry.Kind);
                Assert.True(found.Any(match => match.Capability == entry), $"'{example}' does not find {entry.Id}.");
            }
        });

    [Theory]
    [InlineData("smtp", "/settings/notifications")]
    [InlineData("quiet hours", "/settings/notifications")]
    [InlineData("dark mode", "/settings/appearance")]
    [InlineData("open the audit log", "/audit")]
    [InlineData("How do I set up SMTP?", "/manual/guide--notifications#add-a-channel")]
    [InlineData("how can I put this behind nginx", "/manual/guide--network#use-a-reverse-proxy")]
    [InlineData("is the front door locked?", "get_lock_status")]
    [InlineData("could you lock the front door", "lock_door")]
    public void The_best_match_is(string text, string expected) =>
        Assert.Equal(expected, Search(text)[0].Capability.Id);

    [Theory]
    [InlineData("is ceph healthy?", true)]
    [InlineData("fire up {guest}", true)]
    [InlineData("backup", false)]
    [InlineData("is the pizza healthy", false)]
    public void Only_a_clear_best_match_is_confident(string text, bool expected)
    {
        var found = Search(text, entry => entry.Kind is CapabilityKind.Tool);

        Assert.Equal(expected, found[0].IsConfident);
        Assert.DoesNotContain(found.Skip(1), match => match.IsConfident);
    }

    [Theory]
    [InlineData("")]
    [InlineData("the of ?")]
    [InlineData("xylophone \uFFFF {")]
    public void A_text_without_known_words_finds_nothing(string text) => Assert.Empty(Search(text));

    [Fact]
    public void Suggestions_complete_an_unfinished_word() =>
        Assert.Equal(
            "/settings/notifications",
            Assert.Single(fixture.Index.Suggest("gotif", _ => true, 1)).Capability.Id
        );

    private IReadOnlyList<CapabilityMatch> Search(string text, Func<Capability, bool>? filter = null) =>
        fixture.Index.Search(text, filter ?? (_ => true), 3);

    [GeneratedRegex(@"\{(?!(guest|node|storage|app|camera|device|name|number|clock|address)\})")]
    private static partial Regex UnknownPlaceholder { get; }
}
