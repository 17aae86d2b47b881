using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp;

namespace Jarvis.Architecture;

/// <summary>
/// Compiles snippets against the safety kernel to check that code which bypasses the gate does not compile.
/// </summary>
public sealed class CompilerTests
{
    private static readonly MetadataReference[] References =
    [
        .. ((string)AppContext.GetData("TRUSTED_PLATFORM_ASSEMBLIES")!)
            .Split(Path.PathSeparator)
            .Where(File.Exists)
            .Select(path => MetadataReference.CreateFromFile(path)),
    ];

    /// <summary>The control case. Without it, the other tests could pass for an unrelated reason.</summary>
    [Theory]
    [InlineData(
        """[Tool(Tier.Green, Outside = false), System.ComponentModel.Description("x")] public string Read() => "";"""
    )]
    [InlineData(
        """[Tool(Tier.Yellow), ClusterWide, System.ComponentModel.Description("x")] public string Act() => "";"""
    )]
    [InlineData(
        """System.Threading.Tasks.Task<ToolOutcome> Call(SafetyKernel kernel, Caller caller) => kernel.Invoker.InvokeAsync("x", default, caller, new Turn("a", "b"), default);"""
    )]
    [InlineData("""Caller Person() => new Caller.Operator { User = "x", Session = "y", Role = Role.Viewer };""")]
    public void Correct_usage_compiles(string member) => Assert.Empty(GetErrorIds(member));

    [Theory]
    [InlineData("""[Tool] public string Act() => "";""", "CS7036")]
    [InlineData("""[Tool(Outside = true)] public string Act() => "";""", "CS7036")]
    [InlineData("""[Tool(Tier = Tier.Green)] public string Act() => "";""", "CS7036 CS0617")]
    [InlineData("""[Tool(1)] public string Act() => "";""", "CS1503")]
    [InlineData("""[Tool(null)] public string Act() => "";""", "CS1503")]
    [InlineData("""Tool Made() => new Tool();""", "CS1729")]
    [InlineData("""void Lower(Tool tool) => tool.Tier = Tier.Green;""", "CS0200")]
    public void B08_a_tool_without_a_tier_does_not_compile(string member, string errors) =>
        Assert.Equal(errors, GetErrorIds(member));

    [Theory]
    [InlineData("""object Run(Tool tool) => tool.InvokeAsync(new object[0], null, default);""", "CS1061")]
    [InlineData(
        """object Run(SafetyKernel kernel) => kernel.Invoker.Catalogue.Find("x")!.InvokeAsync(new object[0], null, default);""",
        "CS1061"
    )]
    [InlineData("""object Run(Planned planned) => planned.ApplyAsync(null, default);""", "CS1061")]
    [InlineData("""object Run(SafetyKernel kernel) => kernel.Works;""", "CS1061")]
    [InlineData("""ToolMethod? method;""", "CS0122")]
    [InlineData("""ToolExecutor? executor;""", "CS0122")]
    [InlineData("""ApprovalExecutor? executor;""", "CS0122")]
    [InlineData("""SafetyGate? gate;""", "CS0122")]
    [InlineData("""Jarvis.Safety.SafetyStore? store;""", "CS0122")]
    [InlineData("""ToolInvoker Own() => new ToolInvoker(null, null, null);""", "CS1729")]
    [InlineData("""Approvals Own() => new Approvals(null, null, null);""", "CS1729")]
    [InlineData("""ToolRun Own() => new ToolRun(null, null, null, null, null, null, null);""", "CS1729")]
    [InlineData(
        """BreakGlass Own() => new BreakGlass { User = "x", Session = "y", Reason = "z", Until = default };""",
        "CS1729"
    )]
    [InlineData(
        """object Run(SafetyKernel kernel, Approval approval) => kernel.Approvals.Redeem(approval);""",
        "CS1061"
    )]
    [InlineData("""void Open(SafetyKernel kernel) => kernel.InjectFault = null;""", "CS1061")]
    [InlineData("""string Ids(Approval approval) => approval.Arguments + approval.Caller;""", "CS1061 CS1061")]
    public void B10_code_that_bypasses_the_tool_invoker_does_not_compile(string member, string errors) =>
        Assert.Equal(errors, GetErrorIds(member));

    private const string CallerMembers =
        "public override string Actor => \"root\"; public override string? Person => null; "
        + "public override string Kind => \"root\";";

    [Theory]
    [InlineData($$"""record Root : Caller { {{CallerMembers}} }""", "CS0534 CS7036")]
    [InlineData(
        $$"""record Root : Caller { public Root(Caller other) : base(other) { } {{CallerMembers}} }""",
        "CS0534 CS9039"
    )]
    [InlineData(
        $$"""record Root : Caller { public Root(Caller other) : base(other) { } {{CallerMembers}} internal override Tier Ceiling => Tier.Black; }""",
        "CS0534 CS9039 CS0115"
    )]
    [InlineData("""record Root : Caller.Operator;""", "CS0509")]
    public void B10_a_custom_caller_type_does_not_compile(string member, string errors) =>
        Assert.Equal(errors, GetErrorIds(member));

    /// <summary>Returns the compiler error IDs in source order.</summary>
    private static string GetErrorIds(string member)
    {
        var source = $"#nullable enable\nusing Jarvis.Safety;\ninternal sealed class Written {{ {member} }}";
        var compilation = CSharpCompilation.Create(
            "Written",
            [CSharpSyntaxTree.ParseText(source)],
            References,
            new CSharpCompilationOptions(OutputKind.DynamicallyLinkedLibrary)
        );
        return string.Join(
            ' ',
            compilation
                .GetDiagnostics()
                .Where(d => d.Severity == DiagnosticSeverity.Error)
                .OrderBy(d => d.Location.SourceSpan.Start)
                .Select(d => d.Id)
        );
    }
}
