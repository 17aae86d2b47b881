using Jarvis.Safety;
using Jarvis.Server.Messaging;

namespace Jarvis.Server.Tests.Server.Messaging;

public sealed class MessengerTextTests
{
    [Theory]
    [InlineData("**db (102)** runs `postgres`.", "db (102) runs postgres.")]
    [InlineData("[the manual](https://evil.example/x)", "the manual (https://evil.example/x)")]
    [InlineData("| Name | CPU |\n|---|--:|\n| db | 4 |", "Name · CPU\ndb · 4")]
    [InlineData("```sh\nls **a**\n```", "ls **a**")]
    [InlineData("a\u202eb\n|", "ab\n|")]
    [InlineData("Two:\n\n1. one\n   - nested\n2. two\n\nEnd", "Two:\n\n1. one\n  - nested\n2. two\n\nEnd")]
    [InlineData("<none> __init__.py 2*3*4 a | b [x] &#x202e;", "<none> __init__.py 2*3*4 a | b [x] &#x202e;")]
    [InlineData("+ memory: 4096", "+ memory: 4096")]
    [InlineData(@"Open \\nas\backup", @"Open \\nas\backup")]
    [InlineData("> 90% used", "> 90% used")]
    [InlineData("[ERROR]: timeout", "[ERROR]: timeout")]
    [InlineData("[a](https://b.example/c_(d)&#x202e;)", "a (https://b.example/c_(d))")]
    public void Markdown_becomes_plain_text_that_hides_nothing(string markdown, string expected) =>
        Assert.Equal(expected, MessengerText.FromMarkdown(markdown, dashboard: null));

    [Fact]
    public void Text_that_is_nested_too_deeply_is_sent_as_it_is()
    {
        var text = new string('>', 20_000) + " text";

        Assert.Equal(text, MessengerText.FromMarkdown(text, dashboard: null));
    }

    [Fact]
    public void A_link_to_a_dashboard_page_gets_the_address_or_is_left_out()
    {
        const string markdown = "Open [Backups](/backups).";

        Assert.Equal(
            "Open Backups (https://jarvis.example:5443/backups).",
            MessengerText.FromMarkdown(markdown, new("https://jarvis.example:5443"))
        );
        Assert.Equal("Open Backups.", MessengerText.FromMarkdown(markdown, dashboard: null));
    }

    [Theory]
    [InlineData("get_journal", "pve1", "Get journal (node pve1 of lab)")]
    [InlineData("web_search", null, "Web search")]
    [InlineData(null, null, "the conversation so far")]
    public void A_plan_names_its_untrusted_sources_without_tool_names(string? tool, string? node, string expected)
    {
        NamedTarget[] targets = node is null ? [] : [new("lab", Kind.Node, node, null)];

        Assert.Equal(expected, ApprovalMessageText.DescribeSource(new("the conversation so far", tool, targets)));
    }

    [Theory]
    [InlineData("one two\nthree", new[] { "one two", "three" })]
    [InlineData("0123456789abc", new[] { "0123456789", "abc" })]
    [InlineData("012345678😀b", new[] { "012345678", "😀b" })]
    [InlineData(" \n", new string[0])]
    public void Long_text_is_split_at_line_breaks_and_never_inside_a_character(string text, string[] expected) =>
        Assert.Equal(expected, MessengerText.Split(text, 10));
}
