using Jarvis.Integrations.Clusters;
using Jarvis.Operations.Planning;
using Jarvis.Safety;

namespace Jarvis.Gate.Hosting;

/// <summary>Describes protected targets, each in a sentence that names it.</summary>
/// <param name="getKernel">Resolved on use, because the kernel is built from the tools that use this class.</param>
/// <param name="targets">Resolves a node and its running guests.</param>
internal sealed class ProtectionReader(Func<SafetyKernel> getKernel, TargetStateProvider targets) : IProtectionReader
{
    public string? FindForGuest(string cluster, int vmid) => Describe(targets.FindGuest(cluster, vmid));

    public bool IsProtected(LiveCluster cluster, GuestView guest) =>
        getKernel().FindProtection(TargetStateProvider.ToState(cluster, guest)) is not null;

    public async Task<string?> FindForNodeAsync(string cluster, string node, CancellationToken cancellationToken) =>
        Describe(await FindNodeAsync(cluster, node, cancellationToken));

    /// <summary>Lists a node and the guests that stop with it, as far as they are protected.</summary>
    public IEnumerable<(Target Target, string Reason)> ListOnNode(TargetState node) =>
        from state in node.Holds.Prepend(node)
        let reason = Describe(state)
        where reason is not null
        select (state.Target, reason);

    /// <summary>For a storage that the cluster state lacks. A rule can name it as shared, or on any node.</summary>
    public string? FindForStorage(LiveCluster cluster, string name) =>
        cluster
            .Unfiltered.View.Nodes.Select(node => $"{node.Name}/{name}")
            .Append(name)
            .Select(id =>
                Describe(
                    new()
                    {
                        Target = new(cluster.Key, Kind.Storage, id),
                        Name = name,
                        Fingerprint = "",
                    }
                )
            )
            .FirstOrDefault(reason => reason is not null);

    private async Task<TargetState?> FindNodeAsync(string cluster, string node, CancellationToken cancellationToken) =>
        (await targets.FindAsync(new(Kind.Node, node, cluster), cancellationToken)).SingleOrDefault();

    private string? Describe(TargetState? state)
    {
        if (state is null || getKernel().FindProtection(state) is not { } reason)
        {
            return null;
        }

        var name = state.Target.Kind is Kind.Guest ? ResourceRef.FormatGuest(state.Name, state.Target.Id) : state.Name;
        return $"{name} is protected: {reason}.";
    }
}
