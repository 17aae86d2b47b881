using System.Text;
using System.Text.Json;
using Jarvis.Safety;
using Jarvis.Server.Assistant.Loop;
using Jarvis.Server.Assistant.Prompting;
using Jarvis.Server.LanguageModels.Providers;
using Jarvis.Server.LanguageModels.Requests;
using Jarvis.Server.Platform.Tools;
using Jarvis.Server.Search;
using Jarvis.Server.Tests.Search;
using Microsoft.Extensions.AI;

namespace Jarvis.Server.Tests.Assistant.Prompting;

public sealed class ToolDiscoveryTests(WordIndexFixture fixture) : IClassFixture<WordIndexFixture>
{
    private static ToolCatalogue Catalogue => ProductCatalogue.Instance;

    private static IEnumerable<Tool> Offered =>
        Catalogue.Tools.Where(tool =>
            tool
                is {
                    Tier: < Tier.Black,
                    UserOnly: false,
                    PowerPlanOnly: false,
                    Name: not ("get_alerts" or "get_incidents")
                }
        );

    /// <summary>The estimate is higher than a real tokenizer's count, which <c>LlamaCppTests</c> measures.</summary>
    [Fact]
    public void The_first_request_is_estimated_at_no_more_than_8000_tokens()
    {
        const int ClusterSummaryAndQuestion = 1_000;
        var rules = SystemPromptBuilder.Build([], DateTimeOffset.UnixEpoch, null, null).Tokens;

        var tokens =
            ContextBudget.EstimateTokens(ToolDeclarations.Create(Catalogue)) + rules + ClusterSummaryAndQuestion;

        Assert.InRange(tokens, 1, 8_000);
    }

    /// <summary>The standard profile may take 35 % of a context. 16,384 is a common size for local models.</summary>
    [Fact]
    public void The_standard_profile_fits_a_context_of_16384_tokens() =>
        Assert.InRange(ContextBudget.EstimateTokens(ToolDeclarations.Create(Catalogue)), 1, 16_384 * 35 / 100);

    /// <summary>A real tokenizer counts about a tenth less, so the first request stays below 8,000 tokens.</summary>
    [Fact]
    public void The_extended_profile_fits_a_context_of_22000_tokens() =>
        Assert.InRange(
            ContextBudget.EstimateTokens(ToolDeclarations.Create(Catalogue, withJobTools: true)),
            1,
            22_000 * 35 / 100
        );

    [Fact]
    public void Every_tool_that_the_rules_name_is_declared()
    {
        var rules = SystemPromptBuilder.Build([], DateTimeOffset.UnixEpoch, null, null).Rules;
        var named = Offered
            .Select(tool => tool.Name)
            .Where(name => rules.Contains($"`{name}`", StringComparison.Ordinal));

        Assert.Superset(named.ToHashSet(), ToolDeclarations.Create(Catalogue).Select(tool => tool.Name).ToHashSet());
        Assert.Contains("investigate", named);
    }

    [Fact]
    public void A_declared_schema_keeps_its_arguments_without_spelling_rules() =>
        Assert.Equal(
            """{"type":"object","properties":{"guest":{"description":"VMID or exact guest name","type":"string"},"cluster":"""
                + """{"type":"string"}},"required":["guest"],"additionalProperties":false}""",
            CompactSchema.Create(Catalogue.Find("start_vm")!.Schema).GetRawText()
        );

    [Fact]
    public void The_small_profile_lists_reads_first_and_every_required_argument()
    {
        var text = SmallToolProfile.DescribeTools(Catalogue);
        var listed = Offered.Where(tool => text.Contains($" {tool.Name}(", StringComparison.Ordinal)).ToList();

        Assert.Matches(@"Reads: .* get_problems\(resolved\); .*Changes: ", text);
        Assert.Contains(" get_apps(app, guest", text, StringComparison.Ordinal);
        Assert.Contains(" install_package(node*, packages*)", text, StringComparison.Ordinal);
        Assert.All(listed, tool =>
        {
            var arguments = text.Split($" {tool.Name}(")[1].Split(')')[0].Split(", ");
            Assert.All(tool.Schema.GetProperty("required").EnumerateArray(), name =>
                Assert.Contains($"{name}*", arguments)
            );
        });
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public void Every_tool_is_either_declared_or_listed_by_name(bool withJobTools)
    {
        var declarations = ToolDeclarations.Create(Catalogue, withJobTools);
        var listed = declarations.Single(tool => tool.Name == "find_tools").Description.Split(": ")[^1];

        var known = declarations.Select(tool => tool.Name).Concat(listed.TrimEnd('.').Split(' '));

        Assert.Equal(
            Offered.Select(tool => tool.Name).Concat(["call_tool", "find_tools", "read_more"]).Order(),
            known.Order()
        );
    }

    [Fact]
    public Task Every_tool_is_found_by_its_name_with_its_schema() => Assert.AllAsync(Offered, async tool =>
        {
            var text = (await FindAsync($$"""{"query":"{{tool.Name}}"}""")).Text;
            Assert.StartsWith($"{tool.Name}: ", text, StringComparison.Ordinal);
            Assert.EndsWith(PublishedSchema.Create(tool.Schema).GetRawText(), text, StringComparison.Ordinal);
        });

    [Fact]
    public Task Every_tool_is_found_by_the_words_of_its_name() =>
        Assert.AllAsync(Offered, async tool => Assert.Contains(tool, await SearchAsync(tool.Name.Replace('_', ' '))));

    [Theory]
    [InlineData("is the ZFS pool healthy?", "get_zfs_pools")]
    [InlineData("SMART", "get_disks")]
    [InlineData("change guest memory", "update_guest")]
    [InlineData("Reminders", "set_reminder")]
    [InlineData("get_disks, get_ceph_status", "get_ceph_status")]
    public async Task Keywords_find_the_tool(string query, string expected) =>
        Assert.Contains(expected, (await SearchAsync(query)).Select(tool => tool.Name));

    [Fact]
    public Task Black_tools_are_not_found() =>
        Assert.AllAsync(Catalogue.Tools.Except(Offered), async tool =>
            Assert.DoesNotContain(tool, await SearchAsync(tool.Name))
        );

    [Fact]
    public async Task A_query_without_a_match_lists_the_tool_names()
    {
        var text = (await FindAsync("""{"query":"xylophone"}""")).Text;

        Assert.All(Offered, tool => Assert.Contains(tool.Name, text, StringComparison.Ordinal));
    }

    [Theory]
    [InlineData("{}")]
    [InlineData("""{"query":" "}""")]
    [InlineData("""{"query":null}""")]
    [InlineData("""{"query":["zfs"]}""")]
    [InlineData("""{"query":"\ud800"}""")]
    public async Task An_invalid_query_is_an_error(string arguments)
    {
        var answer = await FindAsync(arguments);

        Assert.Equal(ToolStatus.Failed, answer.Status);
        Assert.StartsWith("query must be", answer.Text, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("""{"tool":"get_disks","arguments":{ "node":"a", "node":"b" }}""", """{ "node":"a", "node":"b" }""")]
    [InlineData("""{"tool":"get_disks"}""", "{}")]
    public void Call_tool_passes_on_the_raw_arguments(string envelope, string expected)
    {
        var call = Resolve(envelope);

        Assert.Equal(("c1", "get_disks"), (call.CallId, call.Name));
        Assert.Equal(expected, Encoding.UTF8.GetString(RawArguments.GetBytes(call)!.Value.Span));
    }

    [Theory]
    [InlineData("{}", "takes only 'tool'")]
    [InlineData("""{"tool":7}""", "takes only 'tool'")]
    [InlineData("""{"tool":"get_disks","node":"pve1"}""", "takes only 'tool'")]
    [InlineData("""{"tool":"get_disks","arguments":"{}"}""", "takes only 'tool'")]
    [InlineData("""{"tool":"get_disks","arguments":{},"arguments":{}}""", "each once")]
    [InlineData("""{"tool":"Get_Disks"}""", "There is no tool 'Get_Disks'")]
    [InlineData("""{"tool":"call_tool"}""", "There is no tool 'call_tool'")]
    [InlineData("""{"tool":"\ud800"}""", "There is no tool")]
    [InlineData("""{"tool":"get_disks","arguments":{"\ud800":1}}""", "not valid Unicode")]
    public void An_invalid_call_tool_request_is_refused_with_the_reason(string envelope, string reason)
    {
        var call = Resolve(envelope);

        Assert.Null(RawArguments.GetBytes(call));
        Assert.Contains(reason, RawArguments.GetError(call), StringComparison.Ordinal);
    }

    [Fact]
    public void A_receipt_from_an_earlier_turn_names_the_real_tool()
    {
        var receipt = Receipt.FromCall(
            "call_tool",
            JsonElement.Parse("""{"tool":"resume_vm","arguments":{"guest":104}}""")
        );

        Assert.True(receipt.MatchesAction(["resume"]) && receipt.Targets("104"));
        Assert.False(receipt.MatchesAction(["stop"]));
    }

    private Task<ToolAnswer> FindAsync(string arguments) =>
        ToolFinder.RunAsync(fixture.Index, Catalogue, Encoding.UTF8.GetBytes(arguments));

    private Task<IReadOnlyList<Tool>> SearchAsync(string query) =>
        fixture.Index.FindToolsAsync(Catalogue, query, ToolDeclarations.IsOffered, 5);

    private static FunctionCallContent Resolve(string envelope) =>
        ToolCallResolver.Resolve(Catalogue, RawArguments.CreateCall("c1", "call_tool", envelope));
}
