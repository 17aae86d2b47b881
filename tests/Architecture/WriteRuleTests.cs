using Jarvis.Proxmox;
using Jarvis.Safety;
using Jarvis.Server.Home;
using Jarvis.Server.Hosts.Commands;
using Jarvis.Server.Hosts.Files;
using Jarvis.Server.Platform.Hosting;
using Mono.Cecil;

namespace Jarvis.Architecture;

/// <summary>
/// Checks that every change to a cluster passes the safety gate, in whichever folder its code is: each chain of calls that
/// ends in a write must start at a tool above GREEN, which only the gate can invoke.
/// </summary>
public sealed class WriteRuleTests
{
    private const string Root = "Jarvis.Server.";

    private static readonly CallGraph Graph = new([
        .. ServerAssemblies
            .All.Append(Assemblies.Proxmox)
            .Append(typeof(WriteRuleProbe).Assembly)
            .Select(assembly => ModuleDefinition.ReadModule(assembly.Location)),
    ]);
    private static readonly List<MethodDefinition> Writes = [.. Graph.Methods.Where(IsWrite)];
    private static readonly List<MethodDefinition> Commands = [.. Graph.Methods.Where(IsCommand)];
    private static readonly string[] Exemptions = [.. DependencyRules.WritesOutsideTools.Keys];

    [Fact]
    public void Only_tools_reach_a_write() => Expect.None(FindViolations(Exemptions, Root));

    [Fact]
    public void Every_exemption_is_needed() =>
        Assert.All(Exemptions, exemption => Assert.NotEmpty(FindViolations([.. Exemptions.Except([exemption])], Root)));

    [Theory]
    [InlineData(nameof(WriteRuleProbe.StartInLambdaAsync))]
    [InlineData(nameof(WriteRuleProbe.StartThroughInterfaceAsync))]
    [InlineData(nameof(WriteRuleProbe.CallToolDirectlyAsync))]
    [InlineData(nameof(WriteRuleProbe.StartWithRetryAsync))]
    [InlineData(nameof(WriteRuleProbe.StartInReadOnlyToolAsync))]
    [InlineData(nameof(WriteRuleProbe.CallAcrossProjectsAsync))]
    public void The_rule_finds_a_write_outside_a_tool(string method) =>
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
            new HashSet<string> { "Jarvis.Server.Automation", "Jarvis.Server.Monitoring", "Jarvis.Proxmox" },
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

    /// <summary>A plan is also invoked only by the gate, but before the approval.</summary>
    private static bool IsPlan(MethodDefinition method) =>
        method
            .DeclaringType.Methods.SelectMany(m => m.CustomAttributes)
            .SelectMany(a => a.Properties)
            .Any(p => p.Name == nameof(ToolAttribute.Plan) && method.Name.Equals(p.Argument.Value));

    /// <summary>A request other than GET to Proxmox VE or a backup server, or a change of a file or a smart home device.</summary>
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
            _ => false,
        };
    }

    /// <summary>A command over SSH or through the guest agent can read or write.</summary>
    private static bool IsCommand(MethodDefinition method) =>
        method
            is { DeclaringType.Name: nameof(SshCommandRunner), Name: nameof(SshCommandRunner.RunAsync) }
                or { DeclaringType.Name: nameof(ProxmoxClient), Name: nameof(ProxmoxClient.ExecuteInGuestAsync) };

    private static string GetName(MethodDefinition method) => $"{CallGraph.GetTypeName(method)}.{method.Name}";

    private static List<string> FindViolations(string[] exemptions, string entryPrefix)
    {
        var exemptPrefixes = exemptions.Select(name => $"{Root}{name}.").ToList();
        var writes = Graph.FindEntryPoints(Writes, IsExempt).Where(chain => GetTier(chain[0]) is null or Tier.Green);
        var commands = Graph
            .FindEntryPoints(Commands, IsExempt)
            .Where(chain => GetTier(chain[0]) is null && !IsPlan(chain[0]));
        return
        [
            .. from chain in writes.Concat(commands)
            where GetName(chain[0]).StartsWith(entryPrefix, StringComparison.Ordinal)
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
