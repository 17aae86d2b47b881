using System.Text.Json.Nodes;
using Jarvis.Integrations.Clusters;
using Jarvis.Platform.Core;
using Jarvis.Safety;

namespace Jarvis.Gate.Hosting;

/// <summary>Answers the gate's questions about the steps of a job.</summary>
internal sealed class JobHost(LiveClusters clusters, LiveStateReader facts)
{
    /// <inheritdoc cref="HostDelegates.Describe"/>
    public static string Describe(string tool, string arguments, IReadOnlyList<NamedTarget> targets)
    {
        var values = new ActionValues(
            JsonNode.Parse(arguments)!.AsObject(),
            [.. targets.Select(ActionTarget.FromTarget)]
        );
        return $"{DisplayFormat.Capitalize(ActionPhrases.Create(tool, values))}.";
    }

    /// <inheritdoc cref="HostDelegates.FindFreeVmid"/>
    public async ValueTask<int> FindFreeVmidAsync(
        string cluster,
        IReadOnlySet<int> reserved,
        CancellationToken cancellationToken
    ) =>
        await facts.FindFreeVmidAsync(
            clusters.Find(cluster) ?? throw new WrongStateException($"There is no cluster {cluster}."),
            reserved,
            cancellationToken
        );
}
