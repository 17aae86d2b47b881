using System.Text.Json.Nodes;
using Jarvis.Integrations.Clusters;
using Jarvis.Integrations.Hosts;
using Jarvis.Operations.Planning;
using Jarvis.Safety;

namespace Jarvis.Operations.Guests;

/// <summary>
/// Checks the folders, devices and features that a job gives to a container that it creates. The gate cannot plan these
/// steps before their turn, so a missing program or folder would otherwise stop the job halfway.
/// </summary>
internal sealed class NewContainerAccessChecker(
    LiveClusters clusters,
    NodeShellService shells,
    ContainerAccessProgram program
)
{
    /// <summary>Returns the warnings about the folders' permissions. The gate refuses malformed steps afterwards.</summary>
    /// <exception cref="WrongStateException">The node would refuse a step.</exception>
    public async Task<IReadOnlyList<PlanWarning>> CheckAsync(
        IReadOnlyList<JobStepCall> steps,
        ClusterKey? cluster,
        CancellationToken cancellationToken
    )
    {
        List<JsonNode> creations = [];
        List<PlanWarning> warnings = [];
        foreach (var (index, step) in steps.Index())
        {
            var arguments = JsonNode.Parse(step.Args.Json)!;
            if (step.Tool is "create_container")
            {
                creations.Add(arguments);
            }
            else if (creations.Find(creation => Creates(creation, $"{arguments["guest"]}")) is { } creation)
            {
                try
                {
                    warnings.AddRange(await CheckStepAsync(step.Tool, arguments, creation, cluster, cancellationToken));
                }
                catch (WrongStateException e)
                {
                    var message = $"Step {PlanText.FormatNumber(index + 1)}: {e.Message}";
                    throw new WrongStateException(message) { Cause = e.Cause }.WithFixCommands(e.GetFixCommands());
                }
            }
        }

        return warnings;
    }

    private static bool Creates(JsonNode creation, string guest) =>
        guest.Length > 0 && (guest == $"{creation["name"]}" || guest == $"{creation["new_vmid"]}");

    private static bool IsTrue(JsonNode? value) => $"{value}" is "true";

    private static HostResource? ReadResource(JsonNode arguments)
    {
        var (host, mountPath) = ($"{arguments["host"]}", $"{arguments["mount_path"]}");
        return $"{arguments["type"]}" switch
        {
            "bind_mount" => HostResource.Create(host, mountPath, IsTrue(arguments["read_only"])),
            "device_node" => HostResource.Create(host, null, false),
            _ => null,
        };
    }

    private async Task<IEnumerable<PlanWarning>> CheckStepAsync(
        string tool,
        JsonNode arguments,
        JsonNode creation,
        ClusterKey? defaultCluster,
        CancellationToken cancellationToken
    )
    {
        var resource = tool is "add_device" ? ReadResource(arguments) : null;
        var features = ((string[])["keyctl", "fuse", "mknod", "nfs", "cifs"])
            .Where(feature => tool is "set_container_features" && IsTrue(arguments[feature]))
            .Select(feature => $"{feature}=1")
            .ToList();
        var key = creation["cluster"]?.ToString() ?? defaultCluster?.Value;
        var cluster = key is null ? clusters.Only : clusters.Find(key);
        var node = $"{creation["node"]}";
        if ((resource is null && features.Count == 0) || cluster?.Current.Node(node) is null)
        {
            return [];
        }

        var shell = shells.FindShell(cluster, node)
            ?? throw new WrongStateException(
                $"This step needs root on the node. {SshHostResolver.DescribeNotSetUp(node)}"
            )
            {
                Cause = CauseCode.SshNotSetUp,
            };
        if (resource is null)
        {
            await program.CheckAsync(shell, new(null, "features", string.Join(',', features)), cancellationToken);
            return [];
        }

        var answer = await program.CheckAsync(shell, new(null, $"{resource.Kind}0", resource.Value), cancellationToken);
        return answer.Folder?.ListWarnings(node, resource.Path, resource.IsReadOnly) ?? [];
    }
}
