using System.ComponentModel;
using System.ComponentModel.DataAnnotations;
using System.Text;
using Microsoft.Extensions.Time.Testing;

namespace Jarvis.Safety.Tests.Catalog;

/// <summary>Which signatures a tool can have, and which parts of a declaration the catalog version covers.</summary>
public sealed class DeclarationTests
{
    private abstract class ToolsetBase
    {
        private int _runs;

        protected string Run(params object?[] arguments) => $"{++_runs}{string.Concat(arguments)}";
    }

    public sealed record Part(string Code);

    public readonly record struct Pair(int Left);

    public sealed class Odd(int left)
    {
        public override string ToString() => $"{left}";
    }

    private sealed class SampleTools : ToolsetBase
    {
        [Tool(Tier.Green, Outside = false), Description("x")]
        public string Take(
            [Range(-5, 5)] long wide = 0,
            string text = "",
            [MaxLength(2)] string word = "",
            NodeName? node = null,
            GuestRef? guest = null,
            [MaxLength(2)] PackageName[]? packages = null,
            BackupMode mode = BackupMode.Stop
        ) => Run(wide, text, word, node, guest, packages, mode);

        [Tool(Tier.Green, Outside = false), Description("x")]
        public string Nothing() => Run();
    }

    private static object?[] Bind(string json, string tool = "take") =>
        ArgumentBinder.Bind(ToolCatalogue.Of(new SampleTools()).Find(tool)!.Parameters, Encoding.UTF8.GetBytes(json));

    private static string GetBindingError(string json, string tool = "take") =>
        Assert.Throws<InvalidArgumentsException>(() => Bind(json, tool)).Message;

    [Fact]
    public void Long_parameter_binds_as_long_and_rejects_negative_zero()
    {
        Assert.Equal(5L, Assert.IsType<long>(Bind("""{"wide":5}""")[0]));
        Assert.Equal(0L, Bind("""{"wide":0}""")[0]);
        Assert.Equal(
            "wide must be an integer from -5 to 5; it is a different number.",
            GetBindingError("""{"wide":-0}""")
        );
    }

    [Theory]
    [InlineData("""{"text":null}""", "text must be text of at most 10000 characters; it is null.")]
    [InlineData("""{"wide":null}""", "wide must be an integer from -5 to 5; it is null.")]
    [InlineData("""{"word":"123456789012"}""", "word must be text of at most 2 characters; it is 12 characters long.")]
    [InlineData("""{"word":"1234567890123"}""", "word must be text of at most 2 characters; it is longer.")]
    [InlineData(
        """{"packages":["nginx","curl","vim"]}""",
        "packages must be a list of at most 2 items, each a Debian package: lowercase letters, digits and + - ., 2 to 128 characters; it is longer."
    )]
    public void Errors_state_the_expected_format(string json, string reason) =>
        Assert.Equal(reason, GetBindingError(json));

    [Fact]
    public void Tool_without_parameters_refuses_arguments() =>
        Assert.Equal(
            "This tool has no parameter x; expected an empty object. Names must match exactly.",
            GetBindingError("""{"x":1}""", "nothing")
        );

    [Fact]
    public void Overlong_names_are_refused_without_being_parsed()
    {
        Assert.EndsWith(".", GetBindingError($$"""{"node":"{{new string('n', 4096)}}"}"""), StringComparison.Ordinal);
        Assert.DoesNotContain(
            "it is",
            GetBindingError($$"""{"node":"{{new string('n', 4096)}}"}"""),
            StringComparison.Ordinal
        );
        Assert.EndsWith(
            "it is a string.",
            GetBindingError($$"""{"node":"{{new string('n', 4097)}}"}"""),
            StringComparison.Ordinal
        );
        Assert.DoesNotContain(
            "it is",
            GetBindingError($$"""{"guest":"{{new string('n', 4096)}}"}"""),
            StringComparison.Ordinal
        );
        Assert.EndsWith(
            "it is a string.",
            GetBindingError($$"""{"guest":"{{new string('n', 4097)}}"}"""),
            StringComparison.Ordinal
        );
        Assert.Contains(
            $"no parameter {new string('n', 60)}…",
            GetBindingError($$"""{"{{new string('n', 400)}}":1}"""),
            StringComparison.Ordinal
        );
        Assert.Contains(
            "no parameter with a very long name;",
            GetBindingError($$"""{"{{new string('n', 401)}}":1}"""),
            StringComparison.Ordinal
        );
    }

    [Theory]
    [InlineData("""{"mode":"\ud800"}""")]
    [InlineData("""{"mode":"\ud800\ud800"}""")]
    [InlineData("""{"mode":"\ud800op"}""")]
    [InlineData("""{"mo\ud800":1}""")]
    [InlineData("""{"\ud800":1}""")]
    public void Unpaired_surrogates_are_refused(string json) =>
        Assert.Contains("not valid Unicode", GetBindingError(json), StringComparison.Ordinal);

    private sealed class NoDefault : ToolsetBase
    {
        [Tool(Tier.Green, Outside = false), Description("x")]
        public string Act(NodeName node = default) => Run(node);
    }

    private sealed class Struct : ToolsetBase
    {
        [Tool(Tier.Green, Outside = false), Description("x")]
        public string Act(Pair pair) => Run(pair);
    }

    private sealed class ListOfPackages : ToolsetBase
    {
        [Tool(Tier.Green, Outside = false), Description("x")]
        public string Act(IReadOnlyList<PackageName> packages) => Run(packages);
    }

    private sealed class Closed : ToolsetBase
    {
        [Tool(Tier.Green, Outside = false), Description("x")]
        public string Act(Odd odd) => Run(odd);
    }

    private sealed class NoGuest : ToolsetBase
    {
        [Tool(Tier.Red, Outside = false, SnapshotFirst = true), Description("x")]
        public string Act([Target(Kind.Node)] NodeName node) => Run(node);
    }

    private sealed class LaterRaise : ToolsetBase
    {
        [Tool(Tier.Yellow, Outside = false, Raise = nameof(HigherAsync)), Description("x"), ClusterWide]
        public string Act() => Run();

        public static Task<Raised> HigherAsync() => Task.FromResult(new Raised(Tier.Red, "later"));
    }

    private sealed class NumberedPath : ToolsetBase
    {
        [Tool(Tier.Red, Outside = false), Description("x")]
        public string Act([Target(Kind.Path)] int path) => Run(path);
    }

    public static TheoryData<object, string> InvalidToolsets =>
        new()
        {
            { new NoDefault(), "NoDefault.Act: the default value of node cannot be determined; make it nullable" },
            { new Struct(), "Struct.Act: pair has the unsupported type Pair" },
            { new ListOfPackages(), "ListOfPackages.Act: packages must be declared as PackageName[]" },
            { new Closed(), "Closed.Act: odd has the unsupported type Odd" },
            { new NoGuest(), "NoGuest.Act: SnapshotFirst requires a guest target" },
            { new LaterRaise(), "LaterRaise.Act: HigherAsync must return a Raised" },
            { new NumberedPath(), "NumberedPath.Act: path cannot identify a Path" },
        };

    [Theory]
    [MemberData(nameof(InvalidToolsets))]
    public void Invalid_declaration_is_reported(object toolset, string problem) =>
        Assert.Equal([problem], Assert.Throws<ToolCatalogueException>(() => ToolCatalogue.Of(toolset)).Problems);

    private sealed class Plain : ToolsetBase
    {
        [Tool(Tier.Yellow, Outside = false), Description("x")]
        public string Act([Target(Kind.Guest)] GuestRef guest) => Run(guest);
    }

    private sealed class UntrustedOutput : ToolsetBase
    {
        [Tool(Tier.Yellow), Description("x")]
        public string Act([Target(Kind.Guest)] GuestRef guest) => Run(guest);
    }

    private sealed class Snapshots : ToolsetBase
    {
        [Tool(Tier.Yellow, Outside = false, SnapshotFirst = true), Description("x")]
        public string Act([Target(Kind.Guest)] GuestRef guest) => Run(guest);
    }

    private sealed class ClusterWideTool : ToolsetBase
    {
        [Tool(Tier.Yellow, Outside = false), Description("x"), ClusterWide]
        public string Act([Target(Kind.Guest)] GuestRef guest) => Run(guest);
    }

    private sealed class Raises : ToolsetBase
    {
        [Tool(Tier.Yellow, Outside = false, Raise = nameof(Higher)), Description("x")]
        public string Act([Target(Kind.Guest)] GuestRef guest) => Run(guest);

        public static Raised? Higher() => null;
    }

    [Fact]
    public void Every_tool_attribute_affects_the_catalog_version()
    {
        object[] toolsets = [new Plain(), new UntrustedOutput(), new Snapshots(), new ClusterWideTool(), new Raises()];
        Assert.Distinct(toolsets.Select(toolset => ToolCatalogue.Of(toolset).Version));
    }

    [Fact]
    public void Tools_are_sorted_by_name_and_report_whether_they_have_a_plan()
    {
        var catalogue = ToolCatalogue.Of(new RigTools(new FakeCluster()));
        Assert.Equal(
            catalogue.Tools.Select(t => t.Name).Order(StringComparer.Ordinal),
            catalogue.Tools.Select(t => t.Name)
        );
        Assert.True(catalogue.Find("update_guest")!.HasPlan);
        Assert.False(catalogue.Find("start_vm")!.HasPlan);
    }

    private sealed class Later
    {
        public static async ValueTask ActAsync()
        {
            await Task.Yield();
            throw new InvalidOperationException("it failed later");
        }
    }

    [Fact]
    public async Task Async_method_without_a_result_is_awaited()
    {
        var method = new ToolMethod(typeof(Later).GetMethod(nameof(Later.ActAsync))!, []);
        await Assert.ThrowsAsync<InvalidOperationException>(async () =>
            await method.InvokeAsync(new Later(), [], null, Rig.Cancellation)
        );
    }

    [Fact]
    public void Output_at_the_size_limit_is_kept_and_longer_output_is_truncated_to_text()
    {
        var policy = new OutputPolicy(7, new SecretRedactor([]), new ToolOutputCache(new FakeTimeProvider()));
        Assert.Equal(new ToolOutput("""{"a":1}""", IsJson: true, 7, null), policy.CreateOutput(new { A = 1 }, "anna"));
        var truncated = policy.CreateOutput(new { A = 10 }, "anna");
        Assert.Equal("""{"a":10""", truncated.Text);
        Assert.False(truncated.IsJson);
        Assert.NotNull(truncated.Handle);
    }
}
