using Jarvis.Integrations.Home;
using Jarvis.Integrations.Hosts;
using Jarvis.Maintenance.Updates;
using Jarvis.Operations.Guests;
using Jarvis.Operations.Networks;
using Jarvis.Operations.Nodes;
using Jarvis.Platform.Core;
using Jarvis.Proxmox;
using Jarvis.Safety;
using Mono.Cecil;

namespace Jarvis.Architecture;

/// <summary>
/// Checks that every change to a cluster passes the safety gate, in whichever folder its code is: each chain of calls that
/// ends in a write must pass through an apply function, and start at a tool above GREEN. Only the gate can invoke either.
/// </summary>
public sealed class WriteRuleTests
{
    private static readonly string[] ServerPrefixes =
    [
        .. ServerAssemblies.All.Select(assembly => $"{assembly.GetName().Name}."),
    ];

    private static readonly CallGraph Graph = new([
        .. ServerAssemblies
            .All.Append(Assemblies.Proxmox)
            .Append(typeof(WriteRuleProbe).Assembly)
            .Select(assembly => ModuleDefinition.ReadModule(assembly.Location)),
    ]);
    private static readonly List<MethodDefinition> Writes = [.. Graph.Methods.Where(IsWrite)];
    private static readonly List<MethodDefinition> Commands = [.. Graph.Methods.Where(IsCommand)];
    private static readonly HashSet<MethodDefinition> ApplyFunctions = Graph.FindDelegateTargets(IsApplyDelegate);
    private static readonly string[] Exemptions = [.. DependencyRules.WritesOutsideTools.Keys];

    [Fact]
    public void Only_the_apply_functions_of_tools_reach_a_write() =>
        Expect.None(FindViolations(Exemptions, ServerPrefixes));

    [Fact]
    public void Only_the_gate_calls_an_apply_function() =>
        Expect.None(
            from method in Graph.Methods
            where
                CallGraph
                    .GetReferences(method)
                    .Any(called => IsApplyDelegate(called.DeclaringType) && called.Name != ".ctor")
            select GetName(method)
        );

    // That token has expired when the function runs, so a timeout or a cancellation would not end the run.
    [Fact]
    public void No_apply_function_uses_the_cancellation_token_of_its_plan() =>
        Assert.Equal(
            [$"<{nameof(WriteRuleProbe.ProbeTools.StartWithPlanToken)}>"],
            ApplyFunctions.Where(UsesCapturedToken).Select(function => function.Name.Split("b__")[0])
        );

    [Fact]
    public void Every_exemption_is_needed() =>
        Assert.All(Exemptions, exemption =>
            Assert.NotEmpty(FindViolations([.. Exemptions.Except([exemption])], ServerPrefixes))
        );

    [Theory]
    [InlineData(nameof(WriteRuleProbe.StartInLambdaAsync))]
    [InlineData(nameof(WriteRuleProbe.StartThroughInterfaceAsync))]
    [InlineData(nameof(WriteRuleProbe.CallToolDirectly))]
    [InlineData(nameof(WriteRuleProbe.StartWhilePlanningAsync))]
    [InlineData(nameof(WriteRuleProbe.StartWithoutPlanAsync))]
    [InlineData(nameof(WriteRuleProbe.CallOwnFunctionAsync))]
    [InlineData(nameof(WriteRuleProbe.StartWithRetryAsync))]
    [InlineData(nameof(WriteRuleProbe.StartInReadOnlyTool))]
    [InlineData(nameof(WriteRuleProbe.CallAcrossProjectsAsync))]
    public void The_rule_finds_a_write_outside_the_apply_function_of_a_tool(string method) =>
        Assert.Contains(FindViolations(Exemptions, typeof(WriteRuleProbe).FullName!), chain =>
            chain.StartsWith($"WriteRuleProbe.{method} ->", StringComparison.Ordinal)
        );

    [Fact]
    public void The_rule_follows_calls_across_the_projects_of_the_server()
    {
        var chain = Assert.Single(Graph.FindEntryPoints(Writes, _ => false), chain =>
            chain[0].Name == nameof(WriteRuleProbe.CallAcrossProjectsAsync)
        );

        Assert.Superset(
            new HashSet<string> { "Jarvis.Maintenance", "Jarvis.Operations", "Jarvis.Proxmox" },
            chain.Select(method => method.Module.Assembly.Name.Name).ToHashSet()
        );
    }

    /// <summary>Returns null if the method is not a tool.</summary>
    private static Tier? GetTier(MethodDefinition method) =>
        method.CustomAttributes.FirstOrDefault(a => IsToolAttribute(a.AttributeType)) is { } tool
            ? (Tier)(int)tool.ConstructorArguments[0].Value
            : null;

    private static bool IsToolAttribute(TypeReference type) =>
        type.FullName == typeof(ToolAttribute).FullName
        || (type as TypeDefinition)?.BaseType.FullName == typeof(ToolAttribute).FullName;

    private static bool IsApplyDelegate(TypeReference type) =>
        type.Name is nameof(ApplyPlan) or $"{nameof(ApplyPlan)}`1";

    /// <summary>Returns the lambda's own closure and those around it.</summary>
    private static IEnumerable<TypeDefinition> GetClosures(TypeDefinition type) =>
        type.Name.StartsWith('<')
            ? type
                .Fields.Select(field => field.FieldType)
                .OfType<TypeDefinition>()
                .SelectMany(GetClosures)
                .Prepend(type)
            : [];

    private static bool UsesCapturedToken(MethodDefinition function) =>
        Graph
            .GetParts(function)
            .SelectMany(part => part.Body?.Instructions ?? [])
            .Select(instruction => instruction.Operand)
            .OfType<FieldReference>()
            .Where(field => field.FieldType.Name == nameof(CancellationToken))
            .Any(field => GetClosures(function.DeclaringType).Contains(field.DeclaringType.Resolve()));

    /// <summary>
    /// A request other than GET to Proxmox VE or a backup server, a change of a file or a smart home device, or a command
    /// that changes a machine.
    /// </summary>
    private static bool IsWrite(MethodDefinition method)
    {
        var type = CallGraph.GetTypeName(method);
        if (type == typeof(ProxmoxClient).FullName || type == typeof(PbsClient).FullName)
        {
            // Signing in and pinging a guest agent change nothing, a command in a guest is judged as a command, and the
            // last method only inspects the verb that its caller chose.
            string[] others =
            [
                "LogInAsync",
                nameof(ProxmoxClient.PingAgentAsync),
                nameof(ProxmoxClient.ExecuteInGuestAsync),
                "WriteWithFailoverAsync",
            ];
            return !others.Any(method.FullName.Contains)
                && CallGraph
                    .GetReferences(method)
                    .Any(reference =>
                        reference
                            is { DeclaringType.Name: nameof(HttpMethod), Name: "get_Post" or "get_Put" or "get_Delete" }
                    );
        }

        return method.DeclaringType.Name switch
        {
            nameof(FileTransferService) => method.Name
                is nameof(FileTransferService.WriteAsync)
                    or nameof(FileTransferService.ReceiveAsync)
                    or nameof(FileTransferService.CopyAsync)
                    or nameof(FileTransferService.DeleteAsync),
            nameof(HomeDeviceController) => method.Name is nameof(HomeDeviceController.CallServiceAsync),
            nameof(DetachedCommandRunner) => method.Name is nameof(DetachedCommandRunner.RunAsync),
            nameof(DetachedGuestRunner) => method.Name is nameof(DetachedGuestRunner.StartAsync),
            nameof(AptRunner) => method.Name
                is nameof(AptRunner.RefreshAsync)
                    or nameof(AptRunner.InstallAsync)
                    or nameof(AptRunner.ClearCacheAsync)
                    or nameof(AptRunner.PurgeWithDpkgAsync),
            nameof(ContainerAccessProgram) => method.Name is nameof(ContainerAccessProgram.ApplyAsync),
            nameof(NetworkProgram) => method.Name is nameof(NetworkProgram.SendAsync),
            nameof(HaManagerCommand) => method.Name is nameof(HaManagerCommand.SetMaintenanceAsync),
            nameof(MagicPacket) => method.Name is nameof(MagicPacket.SendAsync),
            _ => false,
        };
    }

    /// <summary>A command over SSH or through the guest agent can read or write.</summary>
    private static bool IsCommand(MethodDefinition method) =>
        method
            is { DeclaringType.Name: nameof(SshCommandRunner), Name: nameof(SshCommandRunner.RunAsync) }
                or { DeclaringType.Name: nameof(ProxmoxClient), Name: nameof(ProxmoxClient.ExecuteInGuestAsync) };

    private static string GetName(MethodDefinition method) => $"{CallGraph.GetTypeName(method)}.{method.Name}";

    /// <summary>Adds the namespace to <c>Type</c> or <c>Type.Method</c>.</summary>
    private static string Qualify(string name)
    {
        var parts = name.Split('.');
        return string.Join('.', parts.Skip(1).Prepend(SourceTypes.GetFullName(parts[0])));
    }

    private static List<string> FindViolations(string[] exemptions, params string[] entryPrefixes)
    {
        var exemptPrefixes = exemptions.Select(name => $"{Qualify(name)}.").ToList();
        var writes = Graph.FindEntryPoints(Writes, IsExempt).Where(chain => GetTier(chain[0]) is null or Tier.Green);
        var unplanned = Graph.FindEntryPoints(Writes, method => IsExempt(method) || ApplyFunctions.Contains(method));
        var commands = Graph.FindEntryPoints(Commands, IsExempt).Where(chain => GetTier(chain[0]) is null);
        return
        [
            .. from chain in writes.Concat(unplanned).Concat(commands)
            where entryPrefixes.Any(prefix => GetName(chain[0]).StartsWith(prefix, StringComparison.Ordinal))
            select string.Join(
                " -> ",
                chain.Where(m => m.Name != "MoveNext").Select(m => string.Join('.', GetName(m).Split('.')[^2..]))
            ),
        ];

        bool IsExempt(MethodDefinition method)
        {
            var name = $"{GetName(method)}.";
            return exemptPrefixes.Exists(prefix => name.StartsWith(prefix, StringComparison.Ordinal));
        }
    }
}
