using Jarvis.Safety;

namespace Jarvis.Integrations.Clusters;

/// <summary>Finds the clusters, nodes or guests that a read names, among those that the caller can see.</summary>
internal static class ApiReadTargets
{
    [Limit("Guests that one read of the Proxmox API covers with *")]
    private const int MaxGuests = 1000;

    /// <exception cref="WrongStateException">A node or guest is unknown, or there are too many.</exception>
    public static List<FanOutTarget> Find(ApiReadRequest request, IReadOnlyList<LiveCluster> clusters)
    {
        // A caller's scope can include a guest without its node.
        static IEnumerable<string> GetNodes(LiveCluster cluster) =>
            cluster.Current.View.Nodes.Select(n => n.Name).Union(cluster.Current.View.Guests.Select(g => g.Node));

        foreach (var name in request.Nodes)
        {
            var available = string.Join(", ", clusters.SelectMany(GetNodes));
            clusters = [.. clusters.Where(cluster => GetNodes(cluster).Contains(name))];
            if (clusters.Count == 0)
            {
                throw new WrongStateException(
                    $"There is no node “{PlainText.Shown(name, 60)}”. Available: {available}."
                );
            }
        }

        return (request.Match["node"], request.Match["vmid"]) switch
        {
            (null, _) => [.. clusters.Select(cluster => new FanOutTarget(cluster, ""))],
            (var node, null) =>
            [
                .. from cluster in clusters
                from view in cluster.Current.View.Nodes
                where Matches(node, view.Name)
                select new FanOutTarget(cluster, view.Name),
            ],
            var (node, vmid) => FindGuests(request, clusters, node, vmid),
        };
    }

    private static List<FanOutTarget> FindGuests(
        ApiReadRequest request,
        IReadOnlyList<LiveCluster> clusters,
        string node,
        string vmid
    )
    {
        var type = request.Rule.Path.Text.Split('/')[3];
        List<FanOutTarget> named =
        [
            .. from cluster in clusters
            from guest in cluster.Current.View.Guests
            where !guest.Missing && Matches(vmid, $"{guest.Vmid}")
            orderby cluster.Key, guest.Vmid
            select new FanOutTarget(cluster, guest.Node) { Guest = guest },
        ];
        var targets = named.FindAll(target => Matches(node, target.Node) && GetPathType(target.Guest!) == type);
        if (targets.Count == 0 && vmid is not PathTemplate.Wildcard)
        {
            throw new WrongStateException(
                named.FirstOrDefault()?.Guest is { } other
                    ? $"The paths of {other.DisplayName} begin with /nodes/{other.Node}/{GetPathType(other)}/{vmid}."
                    : $"There is no guest {vmid}.",
                "path"
            );
        }

        return targets.Count <= MaxGuests
            ? targets
            : throw new WrongStateException(
                $"The path covers {targets.Count} guests, and the limit is {MaxGuests}. Name a node or a cluster.",
                "path"
            );
    }

    private static string GetPathType(GuestView guest) => guest.Type is GuestType.Vm ? "qemu" : "lxc";

    private static bool Matches(string pattern, string name) => pattern is PathTemplate.Wildcard || pattern == name;
}
