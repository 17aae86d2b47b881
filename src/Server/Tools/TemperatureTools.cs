using System.ComponentModel;
using Jarvis.Safety;
using Jarvis.Server.Ssh;

namespace Jarvis.Server.Tools;

/// <summary>Reads how warm nodes are.</summary>
internal sealed class TemperatureTools(Shells shells)
{
    [
        Tool(Tier.Green, Outside = false),
        Description("The temperatures of a node as its sensors tell them, the hottest first.")
    ]
    public async Task<NodeTemperature> GetNodeTemperatureAsync(
        NodeName node,
        ClusterKey? cluster = null,
        CancellationToken cancellationToken = default
    )
    {
        var shell = shells.Of(node, cluster);
        // Some sensors cannot be read at times: what the others say is given all the same.
        var said = await shells.RunAsync(shell, Sensors.Look, cancellationToken);
        var sensors = Sensors.Read(said.Output);
        return sensors.Count > 0
            ? new(shell.Cluster.Key, shell.Node, sensors)
            : throw new ReadFailedException(
                $"{shell.Node} tells no temperature: it has no sensor that its kernel knows, as in a virtual machine. {said.Errors.Trim()}".Trim()
            );
    }
}

public sealed record NodeTemperature(string Cluster, string Node, IReadOnlyList<Temperature> Sensors);
