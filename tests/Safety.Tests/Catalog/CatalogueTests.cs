using System.ComponentModel;
using System.Text.Json;

namespace Jarvis.Safety.Tests.Catalog;

/// <summary>Invalid tool declarations prevent startup.</summary>
public sealed class CatalogueTests
{
    private class ToolsetBase
    {
        private int _runs;

        protected string Run() => $"{++_runs}";
    }

    private sealed class ValidTool : ToolsetBase
    {
        [Tool(Tier.Green, Outside = false), Description("Looks.")]
        public string Look() => Run();
    }

    private sealed class HigherTierTool : ToolsetBase
    {
        [Tool(Tier.Yellow, Outside = false), Description("Looks."), ClusterWide]
        public string Look() => Run();
    }

    private sealed class DuplicateTool : ToolsetBase
    {
        [Tool(Tier.Green, Outside = false), Description("Looks as well.")]
        public Task<string> LookAsync() => Task.FromResult(Run());
    }

    private sealed class NoTier : ToolsetBase
    {
        [Tool((Tier)9, Outside = false), Description("x"), ClusterWide]
        public string Act() => Run();
    }

    private sealed class NoDescription : ToolsetBase
    {
        [Tool(Tier.Green, Outside = false)]
        public string Act() => Run();
    }

    private sealed class Defaults : ToolsetBase
    {
        [Tool(Tier.Green), Description("x")]
        public string Read([Target(Kind.Node)] NodeName node) => Run() + node;

        [Tool(Tier.Green), Description("x")]
        public string Declare([Target(Kind.Node, Effect = Effect.Changes)] NodeName node) => Run() + node;

        [Tool(Tier.Green, Raise = nameof(Higher)), Description("x")]
        public string Escalate([Target(Kind.Node)] NodeName node) => Run() + node;

        [Tool(Tier.Yellow), Description("x")]
        public string Write([Target(Kind.Node)] NodeName node) => Run() + node;

        private static Raised Higher() => new(Tier.Red, "x");
    }

    private sealed class NoTarget : ToolsetBase
    {
        [Tool(Tier.Yellow, Outside = false), Description("x")]
        public string Act(string what) => Run() + what;
    }

    private sealed class WrongTarget : ToolsetBase
    {
        [Tool(Tier.Red, Outside = false), Description("x")]
        public string Act([Target(Kind.Guest)] string guest) => Run() + guest;
    }

    private sealed class PlanWithRun : ToolsetBase
    {
        [Tool(Tier.Red, Outside = false), Description("x"), ClusterWide]
        public Planned<string> Act(ToolRun run) =>
            new(new() { Summary = run.AuditId }, (_, _) => Task.FromResult(Run()));
    }

    private sealed class OriginWithoutPlan : ToolsetBase
    {
        [Tool(Tier.Red, Outside = false), Description("x"), ClusterWide]
        public string Act(CallOrigin origin) => Run() + origin;
    }

    private sealed class NoOutline : ToolsetBase
    {
        [Tool(Tier.Red, Outside = false, Outline = "Missing"), Description("x"), ClusterWide]
        public string Act() => Run();
    }

    private sealed class WrongOutline : ToolsetBase
    {
        [Tool(Tier.Red, Outside = false, Outline = nameof(Outline)), Description("x"), ClusterWide]
        public string Act(string what) => Run() + what;

        public static string Outline(string what) => what;
    }

    private sealed class RaiseWithExtraParameter : ToolsetBase
    {
        [Tool(Tier.Yellow, Outside = false, Raise = nameof(Higher)), Description("x"), ClusterWide]
        public string Act(string what) => Run() + what;

        public static Raised Higher(string other) => new(Tier.Red, other);
    }

    private sealed class WrongRaise : ToolsetBase
    {
        [Tool(Tier.Yellow, Outside = false, Raise = nameof(Higher)), Description("x"), ClusterWide]
        public string Act() => Run();

        public Raised Higher() => new(Tier.Red, Run());
    }

    private sealed class Unbindable : ToolsetBase
    {
        [Tool(Tier.Green, Outside = false), Description("x")]
        public string Act(object anything, Dictionary<string, string> more, DateTime at) =>
            $"{Run()}{anything}{more}{at}";
    }

    private sealed class Hidden : ToolsetBase
    {
        [Tool(Tier.Green, Outside = false), Description("x")]
        internal string Act() => Run();
    }

    private sealed class NoTimeout : ToolsetBase
    {
        [Tool(Tier.Green, Outside = false, TimeoutSeconds = 0), Description("x")]
        public string Act() => Run();
    }

    public static TheoryData<object, string> InvalidToolsets =>
        new()
        {
            { new NoTier(), "NoTier.Act: the tier is invalid" },
            { new NoDescription(), "NoDescription.Act: [Description] is missing" },
            { new NoTarget(), "NoTarget.Act: a tool above Green needs a [Target] parameter or [ClusterWide]" },
            { new WrongTarget(), "WrongTarget.Act: guest cannot identify a Guest" },
            {
                new PlanWithRun(),
                "PlanWithRun.Act: a tool that returns a plan cannot take a ToolRun, because it is called before the run starts"
            },
            { new OriginWithoutPlan(), "OriginWithoutPlan.Act: only a tool that returns a plan can take a CallOrigin" },
            { new NoOutline(), "NoOutline.Act: expected exactly one method named Missing" },
            { new WrongOutline(), "WrongOutline.Act: Outline must return a StepOutline" },
            {
                new RaiseWithExtraParameter(),
                "RaiseWithExtraParameter.Act: Higher takes other, which the tool does not"
            },
            { new WrongRaise(), "WrongRaise.Act: Higher must be static" },
            { new Hidden(), "Hidden.Act: a tool must be a public, non-generic instance method" },
            { new NoTimeout(), "NoTimeout.Act: the timeout must be 1 to 86400 seconds" },
        };

    [Theory]
    [MemberData(nameof(InvalidToolsets))]
    public void B08_invalid_declaration_prevents_startup_and_is_reported(object toolset, string problem) =>
        Assert.Equal(
            [problem],
            Assert.Throws<ToolCatalogueException>(() => ToolCatalogue.Of(new ValidTool(), toolset)).Problems
        );

    [Fact]
    public void A_result_is_untrusted_unless_the_tool_declares_otherwise()
    {
        var catalogue = ToolCatalogue.Of(new Defaults(), new ValidTool());

        Assert.True(catalogue.Find("read")!.Outside);
        Assert.False(catalogue.Find("look")!.Outside);
    }

    [Theory]
    [InlineData("read", Effect.Reads)]
    [InlineData("declare", Effect.Changes)]
    [InlineData("escalate", Effect.Removes)]
    [InlineData("write", Effect.Removes)]
    public void A_target_is_read_by_default_only_if_the_tool_is_always_green(string tool, Effect expected)
    {
        var parameter = Assert.Single(ToolCatalogue.Of(new Defaults()).Find(tool)!.Parameters.Members);

        Assert.Equal(expected, parameter.Target!.Effect);
    }

    [Fact]
    public void B08_unsupported_parameter_types_are_reported() =>
        Assert.Equal(3, Assert.Throws<ToolCatalogueException>(() => ToolCatalogue.Of(new Unbindable())).Problems.Count);

    [Fact]
    public void B07_duplicate_tool_names_are_reported() =>
        Assert.Equal(
            ["look is declared 2 times"],
            Assert.Throws<ToolCatalogueException>(() => ToolCatalogue.Of(new ValidTool(), new DuplicateTool())).Problems
        );

    [Fact]
    public async Task The_class_of_a_tool_is_not_constructed_before_a_call()
    {
        var instance = new Lazy<object>(() => new NamedTool("late"));
        var tool = ToolCatalogue.Of(PathPolicy.Usual, [(typeof(NamedTool), () => instance.Value)]).Find("get_name")!;
        Assert.False(instance.IsValueCreated);

        Assert.Equal("late", await tool.InvokeAsync([], CallOrigin.Caller, null!, Rig.Cancellation));
    }

    [Fact]
    public async Task Catalogs_share_the_description_of_a_tool_and_run_their_own_instances()
    {
        var first = ToolCatalogue.Of(new NamedTool("first")).Find("get_name")!;
        var second = ToolCatalogue.Of(new NamedTool("second")).Find("get_name")!;
        var withOtherPaths = ToolCatalogue
            .Of(new PathPolicy(["/tank"], []), [(typeof(NamedTool), () => new NamedTool("third"))])
            .Find("get_name")!;

        Assert.Same(first.Parameters, second.Parameters);
        Assert.NotSame(first.Parameters, withOtherPaths.Parameters);
        Assert.Equal("first", await first.InvokeAsync([], CallOrigin.Caller, null!, Rig.Cancellation));
        Assert.Equal("second", await second.InvokeAsync([], CallOrigin.Caller, null!, Rig.Cancellation));
    }

    [Fact]
    public void Every_schema_lists_its_parameters_and_forbids_others()
    {
        var catalogue = ToolCatalogue.Of(new RigTools(new FakeCluster()));
        Assert.All(catalogue.Tools, tool => Assert.False(tool.Schema.GetProperty("additionalProperties").GetBoolean()));
        using var expected = JsonDocument.Parse(
            """{"type":"object","properties":{"guest":{"description":"VMID or exact guest name","anyOf":[{"type":"integer","minimum":100,"maximum":999999999},{"type":"string","maxLength":253}]},"mode":{"type":"string","enum":["snapshot","suspend","stop"],"default":"snapshot"}},"required":["guest"],"additionalProperties":false}"""
        );
        Assert.True(JsonElement.DeepEquals(expected.RootElement, catalogue.Find("backup_guest")!.Schema));
    }

    [Fact]
    public void Tool_has_a_result_schema_unless_it_returns_text()
    {
        var catalogue = ToolCatalogue.Of(new ToolsWithResults());
        using var expected = JsonDocument.Parse(
            """{"type":"object","properties":{"name":{"type":"string"},"how":{"enum":["snapshot","suspend","stop"]},"left":{"type":["integer","null"]}},"required":["name","how","left"]}"""
        );
        Assert.True(
            JsonElement.DeepEquals(expected.RootElement, catalogue.Find("look")!.ResultSchema!.Value),
            catalogue.Find("look")!.ResultSchema.ToString()
        );
        Assert.Null(catalogue.Find("say")!.ResultSchema);
    }

    public sealed record LookResult(string Name, BackupMode How, int? Left);

    public sealed class ToolsWithResults
    {
        [Tool(Tier.Green, Outside = false), Description("Looks.")]
        public ValueTask<LookResult> LookAsync() =>
            ValueTask.FromResult(new LookResult(ToString()!, BackupMode.Stop, null));

        [Tool(Tier.Green, Outside = false), Description("Says.")]
        public Task<string> SayAsync() => Task.FromResult(ToString()!);
    }

    [Fact]
    public void Catalog_version_depends_only_on_the_declarations()
    {
        Assert.Equal(
            ToolCatalogue.Of(new RigTools(new FakeCluster())).Version,
            ToolCatalogue.Of(new RigTools(new FakeCluster())).Version
        );
        Assert.NotEqual(ToolCatalogue.Of(new ValidTool()).Version, ToolCatalogue.Of(new HigherTierTool()).Version);
        Assert.NotEqual(
            ToolCatalogue.Of(new ValidTool()).Version,
            ToolCatalogue.Of(new ValidTool(), new RigTools(new FakeCluster())).Version
        );
    }

    private sealed class NamedTool(string name)
    {
        [Tool(Tier.Green, Outside = false), Description("Returns the name.")]
        public string GetName() => name;
    }
}
