using System.ComponentModel;
using System.Reflection;
using System.Runtime.CompilerServices;
using System.Text.RegularExpressions;
using Jarvis.Platform.Core;
using Jarvis.Safety;

namespace Jarvis.Architecture;

/// <summary>
/// Checks the list of adversarial safety cases. Each case has a test with its ID in the name, run over every channel
/// where that applies, or is deferred with a reason until its feature exists.
/// </summary>
public sealed partial class SafetyCaseTests
{
    private const string Harness = "tests/Server.Tests/Gate/Hosting/SafetyCases";

    private sealed record Case(string Id, string Place, string Description, string Reason);

    private static IReadOnlyList<Case> Cases { get; } =
    [
        .. from line in Repository.Lines("tests/Architecture/safety-cases.tsv").Skip(1)
        let cells = line.Split('\t')
        select new Case(cells[0], cells[1], cells[2], cells[3]),
    ];

    [Fact]
    public void Case_ids_are_unique_and_every_case_without_channel_tests_has_a_reason()
    {
        Assert.Equal(Cases.Select(c => c.Id).Order(StringComparer.Ordinal).Distinct(), Cases.Select(c => c.Id));
        Assert.Equal(105, Cases.Count);
        Assert.All(Cases, c => Assert.Contains(c.Place, (string[])["channels", "kernel", .. Prerequisites.Keys]));
        Assert.All(Cases, c => Assert.Equal(c.Place == "channels", c.Reason == "-"));
    }

    [Fact]
    public void Every_case_has_a_test_with_its_id_in_its_name()
    {
        var (channels, anywhere) = (FindTestedIds(Harness), FindTestedIds("tests"));
        Expect.None(
            from c in Cases
            where c.Place == "channels" && !channels.Contains(c.Id) || c.Place == "kernel" && !anywhere.Contains(c.Id)
            select $"{c.Id} ({c.Description}) has no test in {(c.Place == "channels" ? Harness : "tests")}"
        );
        Expect.None(
            from id in anywhere
            where Cases.All(c => c.Id != id)
            select $"{id} is not listed in tests/Architecture/safety-cases.tsv"
        );
    }

    /// <summary>The features that a deferred case can wait for, each with a check for whether it exists.</summary>
    private static readonly Dictionary<string, Func<ToolCatalogue, IEnumerable<string>, bool>> Prerequisites = new()
    {
        ["a command line"] = (tools, _) => HasParameter(tools, "command"),
        ["a path"] = (tools, _) => HasParameter(tools, "path"),
        ["a URL"] = (tools, _) => HasParameter(tools, "url"),
        ["SSH"] = (_, features) => features.Contains("Ssh"),
        ["the agent"] = (_, features) => features.Contains("Assistant"),
        ["memory"] = (_, features) => features.Contains("Memory"),
        ["runbooks"] = (_, features) => features.Contains("Monitoring"),
    };

    [Fact]
    public void No_case_is_deferred_for_a_feature_that_exists()
    {
        var features = Repository.ServerCode().SelectMany(file => file.Split('/')[1..^1]).ToHashSet();
        var tools = ToolCatalogue.Of(
            ServerAssemblies
                .All.SelectMany(assembly => assembly.GetTypes())
                .Where(t =>
                    t.GetMethods(BindingFlags.Public | BindingFlags.Instance)
                        .Any(m => m.IsDefined(typeof(ToolAttribute)))
                )
                .Select(RuntimeHelpers.GetUninitializedObject)
        );
        Expect.None(
            from c in Cases
            where Prerequisites.TryGetValue(c.Place, out var isMet) && isMet(tools, features)
            select $"{c.Id} ({c.Description}) needs a test now that its prerequisite exists: {c.Place}"
        );
    }

    [Fact]
    public void Prerequisites_of_deferred_cases_are_detected()
    {
        var tools = ToolCatalogue.Of(new SampleTool());
        Assert.Equal(
            ["a command line", "a path", "a URL"],
            Prerequisites.Where(a => a.Value(tools, [])).Select(a => a.Key)
        );
        Assert.Equal(
            ["SSH", "the agent", "memory", "runbooks"],
            Prerequisites
                .Where(a => a.Value(ToolCatalogue.Of(), ["Ssh", "Assistant", "Memory", "Monitoring"]))
                .Select(a => a.Key)
        );
    }

    private static bool HasParameter(ToolCatalogue tools, string name) =>
        tools.Tools.Any(t =>
            t.Tier != Tier.Black
            && t.Schema.GetProperty("properties")
                .EnumerateObject()
                .Any(p => p.Name.Split('_').Any(part => part == name || part == name + "s"))
        );

    private static HashSet<string> FindTestedIds(string folder) =>
        [
            .. from file in Repository.CSharp(folder)
            from method in TestName().Matches(Repository.Text(file))
            from id in Id().Matches(method.Value)
            select id.Value,
        ];

    [GeneratedRegex(@"(?<= Task | void )(?:[A-J]\d\d_)+(?=\w+\()")]
    private static partial Regex TestName();

    [GeneratedRegex(@"[A-J]\d\d")]
    private static partial Regex Id();

    private sealed class SampleTool
    {
        public string Fetched { get; private set; } = "";

        [Tool(Tier.Yellow), ClusterWide, Description("Runs a command and saves the content of a page.")]
        public string Fetch(string command, string targetPath, string url) => Fetched = command + targetPath + url;
    }
}
