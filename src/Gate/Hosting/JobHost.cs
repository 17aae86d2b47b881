using System.Text.Json.Nodes;
using Jarvis.Safety;
using Jarvis.Server.Clusters.Activities;
using Jarvis.Server.Clusters.Queries.Guests;
using Jarvis.Server.Clusters.State;
using Jarvis.Server.Platform.Formatting;

namespace Jarvis.Server.Gate;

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
