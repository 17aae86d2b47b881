using System.Text;
using System.Text.Json;
using Jarvis.Assistant.Chat;
using Jarvis.Integrations.LanguageModels;
using Jarvis.Platform.Search;
using Jarvis.Safety;
using Jarvis.Server.Tests.Platform.Search;
using Microsoft.Extensions.AI;

namespace Jarvis.Server.Tests.Assistant.Chat;

public sealed class ToolDiscoveryTests(WordIndexFixture fixture) : IClassFixture<WordIndexFixture>
{
    private static ToolCatalogue Catalogue => ProductCatalogue.Instance;

    private static IEnumerable<Tool> Offered =>
        Catalogue.Tools.Where(tool =>
            tool is { Tier: < Tier.Black, UserOnly: false, PowerPlanOnly: false }
            && tool.Name
                is not ("delete_expired_restore_points" or "get_alerts" or "get_incidents" or "open_guest_file")
        );

    private static IReadOnlyList<AITool> Declarations => ToolDeclarations.Create(Catalogue, new());

    /// <summary>The estimate is higher than a real tokenizer's count, which <c>LlamaCppTests</c> measures.</summary>
    [Fact]
    public void The_first_request_is_estimated_at_no_more_than_5500_tokens()
    {
        const int ClusterSummaryAndQuestion = 1_000;
        var rules = SystemPromptBuilder.Build([], DateTimeOffset.UnixEpoch, null, null).Tokens;

        Assert.InRange(ContextBudget.EstimateTokens(Declarations) + rules + ClusterSummaryAndQuestion, 1, 5_500);
    }

    [Fact]
    public void The_standard_profile_takes_at_most_a_third_of_the_smallest_context_that_gets_it() =>
        Assert.InRange(ContextBudget.EstimateTokens(Declarations), 1, ToolDeclarations.MinStandardContext / 3);

    [Fact]
    public void Every_tool_that_the_rules_name_is_declared_or_listed_with_its_arguments()
    {
        var rules = SystemPromptBuilder.Build([], DateTimeOffset.UnixEpoch, null, null).Rules;
        var named = rules.Split('`').Where((part, i) => i % 2 == 1 && !part.StartsWith('<')).ToHashSet();

        Assert.Superset(named, ListKnownWithArguments(Declarations).ToHashSet());
        Assert.Contains("investigate", named);
    }

    [Theory]
    [InlineData("create_snapshot", "create_snapshot(guest*, name*, description, with_memory)")]
    [InlineData("remember", "remember(text*, tier=semantic|episodic)")]
    [InlineData("install_package", "install_package(node*, packages*[])")]
    public void A_listed_tool_shows_the_shapes_of_its_arguments(string tool, string expected) =>
        Assert.Equal(expected, ToolSignatures.ListShapes(Catalogue.Find(tool)!));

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
        var text = SmallToolProfile.DescribeTools(Catalogue, new());
        var listed = Offered.Where(tool => text.Contains($" {tool.Name}(", StringComparison.Ordinal)).ToList();

        Assert.Matches(@"Reads: .* get_problems\(resolved, quotes\); .*Changes: ", text);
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

    [Fact]
    public void Every_tool_is_declared_or_listed_once() =>
        Assert.Equal(
            Offered
                .Select(tool => tool.Name)
                .Concat(["call_tool", "find_tools", "read_more", "search_manual", "withdraw_request"])
                .Order(),
            ListKnown(Declarations).Order()
        );

    [Fact]
    public void The_tools_of_a_missing_integration_are_not_listed_and_the_search_says_why()
    {
        var missing = new MissingIntegrations(Integration.Home);

        var text = new ToolFinder(fixture.Index, Catalogue, missing, []).Find("get_lock_status");

        Assert.DoesNotContain("get_lock_status", ListKnown(ToolDeclarations.Create(Catalogue, missing)));
        Assert.Equal("get_lock_status: Unavailable, because this is not set up: smart home.", text);
    }

    [Fact]
    public void A_tool_that_lacks_its_integration_is_named_beside_a_similar_one() =>
        Assert.Contains(
            "get_node_folders: Unavailable, because this is not set up: SSH.",
            new ToolFinder(fixture.Index, Catalogue, new(Integration.Ssh), []).Find("largest folders"),
            StringComparison.Ordinal
        );

    [Fact]
    public void Every_tool_is_found_by_its_name_with_its_arguments() => Assert.All(Offered, tool =>
        {
            var text = Find(tool.Name);
            Assert.StartsWith($"{tool.Name} [", text, StringComparison.Ordinal);
            Assert.All(tool.Schema.GetProperty("properties").EnumerateObject(), argument =>
                Assert.Contains($"\n- {argument.Name}", text, StringComparison.Ordinal)
            );
        });

    [Fact]
    public void A_description_has_types_and_defaults_but_no_spelling_rules()
    {
        var text = Find("backup_guest");

        Assert.Contains("\n- storage: backup storage; default: chosen automatically\n", text, StringComparison.Ordinal);
        Assert.Contains("\n- mode (snapshot|suspend|stop, default \"snapshot\")\n", text, StringComparison.Ordinal);
    }

    [Fact]
    public void The_schema_of_a_declared_tool_is_not_repeated() =>
        Assert.Equal(
            "run_job: Already declared.",
            new ToolFinder(fixture.Index, Catalogue, new(), Declarations).Find("run_job")
        );

    [Fact]
    public void A_tool_for_read_only_commands_comes_with_the_allowed_ones() =>
        Assert.Contains("docker images, docker logs", Find("inspect_guest"), StringComparison.Ordinal);

    [Fact]
    public void The_manual_is_quoted_with_its_link()
    {
        var text = ManualFinder.Find(fixture.Index, "how do I limit what the AI costs", _ => true);

        Assert.StartsWith("## [Assistant: Spending caps](", text, StringComparison.Ordinal);
        Assert.Contains("2 USD a day", text, StringComparison.Ordinal);
    }

    [Fact]
    public void Every_tool_is_found_by_the_words_of_its_name() =>
        Assert.All(Offered, tool => Assert.Contains(tool, Search(tool.Name.Replace('_', ' '))));

    [Theory]
    [InlineData("is the ZFS pool healthy?", "get_zfs_pools")]
    [InlineData("SMART", "get_disks")]
    [InlineData("change guest memory", "update_guest")]
    [InlineData("Reminders", "set_reminder")]
    [InlineData("get_disks, get_ceph_status", "get_ceph_status")]
    public void Keywords_find_the_tool(string query, string expected) =>
        Assert.Contains(expected, Search(query).Select(tool => tool.Name));

    [Fact]
    public void Black_tools_are_not_found() =>
        Assert.All(Catalogue.Tools.Except(Offered), tool => Assert.DoesNotContain(tool, Search(tool.Name)));

    [Fact]
    public void A_query_without_a_match_says_so() =>
        Assert.StartsWith("No tool matches.", Find("xylophone"), StringComparison.Ordinal);

    [Fact]
    public void Similar_tools_come_with_the_notice_that_there_is_no_other() =>
        Assert.EndsWith("there is none. Tell the user so.", Find("add NFS storage"), StringComparison.Ordinal);

    [Theory]
    [InlineData("{}")]
    [InlineData("""{"query":" "}""")]
    [InlineData("""{"query":null}""")]
    [InlineData("""{"query":["zfs"]}""")]
    [InlineData("""{"query":"\ud800"}""")]
    public void An_invalid_query_is_not_read(string arguments) =>
        Assert.Null(LocalTools.ReadQuery(Encoding.UTF8.GetBytes(arguments)));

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

    private static IEnumerable<string> GetListLines(IReadOnlyList<AITool> declarations, string tool) =>
        declarations.Single(declaration => declaration.Name == tool).Description.Split('\n').Skip(1);

    private static IEnumerable<string> ListKnownWithArguments(IReadOnlyList<AITool> declarations) =>
        declarations
            .Select(tool => tool.Name)
            .Concat(GetListLines(declarations, "call_tool").Select(line => line.Split('(')[0]));

    private static IEnumerable<string> ListKnown(IReadOnlyList<AITool> declarations) =>
        ListKnownWithArguments(declarations)
            .Concat(GetListLines(declarations, "find_tools").SelectMany(line => line.Split(": ")[1].Split(' ')));

    private string Find(string query) => new ToolFinder(fixture.Index, Catalogue, new(), []).Find(query);

    private IReadOnlyList<Tool> Search(string query) =>
        fixture.Index.FindTools(Catalogue, query, ToolDeclarations.IsOffered, 5);

    private static FunctionCallContent Resolve(string envelope) =>
        ToolCallResolver.Resolve(Catalogue, RawArguments.CreateCall("c1", "call_tool", envelope));
}
