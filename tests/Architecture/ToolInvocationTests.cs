using Mono.Cecil;

namespace Jarvis.Architecture;

/// <summary>Checks that the tool invoker is the only way to run a tool.</summary>
public sealed class ToolInvocationTests
{
    private const string Tool = "Jarvis.Safety.Tool";

    [Fact]
    public void B10_tool_execution_is_internal_to_the_kernel()
    {
        using var module = ModuleDefinition.ReadModule(Assemblies.Safety.Location);
        var tool = module.GetType(Tool);
        Assert.All(tool.Methods.Where(m => m.Name is "InvokeAsync" or ".ctor"), method =>
            Assert.True(method.IsAssembly, method.FullName)
        );
        Assert.All(
            [
                "Jarvis.Safety.SafetyGate",
                "Jarvis.Safety.ToolMethod",
                "Jarvis.Safety.ToolExecutor",
                "Jarvis.Safety.SafetyStore",
            ],
            name => Assert.False(module.GetType(name).IsPublic, name)
        );
    }

    [Fact]
    public void B10_only_the_tool_executor_invokes_a_tool() =>
        Assert.Equal(
            ["Jarvis.Safety.ToolExecutor"],
            FindCallers(method => method.DeclaringType.FullName == Tool && method.Name == "InvokeAsync")
        );

    [Fact]
    public void B10_only_the_tool_executor_applies_a_plan() =>
        Assert.Equal(
            [Tool, "Jarvis.Safety.ToolExecutor"],
            FindCallers(method => method is { DeclaringType.Name: "Planned", Name: "ApplyAsync" })
        );

    [Fact]
    public void Only_the_classes_that_authorize_a_run_call_the_tool_executor() =>
        Assert.Equal(
            [
                "Jarvis.Safety.ApprovalExecutor",
                "Jarvis.Safety.JobStepRunner",
                "Jarvis.Safety.Jobs",
                "Jarvis.Safety.RunCheckpoints",
                "Jarvis.Safety.ToolInvoker",
            ],
            FindCallers(method =>
                method.DeclaringType.FullName == "Jarvis.Safety.ToolExecutor" && method.Name == "RunAsync"
            )
        );

    [Fact]
    public void Kernel_internals_are_visible_only_to_its_tests() =>
        Assert.Equal(
            ["Jarvis.Safety.Tests"],
            Assemblies
                .Safety.GetCustomAttributesData()
                .Where(a => a.AttributeType.Name == "InternalsVisibleToAttribute")
                .Select(a => (string)a.ConstructorArguments[0].Value!)
        );

    private static IEnumerable<string> FindCallers(Func<MethodReference, bool> isTarget)
    {
        using var module = ModuleDefinition.ReadModule(Assemblies.Safety.Location);
        return
        [
            .. (
                from type in module.GetTypes()
                from method in type.Methods
                where method.HasBody
                where method.Body.Instructions.Any(i => i.Operand is MethodReference operand && isTarget(operand))
                let outermost = Outermost(type)
                where outermost != Tool || method.Name != "InvokeAsync"
                select outermost
            )
                .Distinct()
                .Order(StringComparer.Ordinal),
        ];
    }

    private static string Outermost(TypeDefinition type) =>
        type.DeclaringType is { } outer ? Outermost(outer) : type.FullName;
}
