using Jarvis.Integrations.Clusters;
using Jarvis.Operations.Guests;
using Jarvis.Proxmox.Wire;
using Jarvis.Safety;

namespace Jarvis.Maintenance.Capacity;

/// <summary>
/// Chooses recovery nodes as the basic scheduler of pve-ha-manager does: by priority, then affinity, then number of
/// active guests, then name. Like the HA manager, it does not consider storage or memory.
/// </summary>
internal sealed class HaScheduler
{
    /// <summary>Since version 5.1.2, the HA manager also counts the guests that it does not manage.</summary>
    private static readonly Version CountsAllGuestsSince = new(9, 2);

    private readonly HaConfiguration _ha;
    private readonly List<string> _nodes;
    private readonly Dictionary<string, string> _activeGuestNodes = new(StringComparer.Ordinal);

    public HaScheduler(NodeLossInput input)
    {
        _ha = input.Ha;
        _nodes =
        [
            .. input
                .View.Nodes.Where(n => n is { Missing: false, Status: NodeStatus.Online } && n.Name != input.Node)
                .Select(n => n.Name)
                .Where(name => !_ha.IsInMaintenance(name)),
        ];
        var countsAll = Version.TryParse(input.View.Header.Version, out var version) && version >= CountsAllGuestsSince;
        foreach (var guest in input.View.Guests.Where(g => !g.Missing && g.Node != input.Node))
        {
            var isActive = FindResource(guest) is { } resource
                ? IsStarted(resource)
                : countsAll && guest.Status is GuestStatus.Running;
            if (isActive)
            {
                _activeGuestNodes[GetSid(guest)] = guest.Node;
            }
        }
    }

    public static string GetSid(GuestView guest) => $"{(guest.Type is GuestType.Vm ? "vm" : "ct")}:{guest.Vmid}";

    public static bool IsStarted(HaResource resource) => resource.State is null or "started" or "enabled";

    /// <summary>Returns null if HA does not manage the guest.</summary>
    public HaResource? FindResource(GuestView guest)
    {
        var sid = GetSid(guest);
        return _ha.Resources.FirstOrDefault(r => r.Sid == sid && r.State != "ignored");
    }

    public void Assign(HaResource resource, string node) => _activeGuestNodes[resource.Sid] = node;

    public void Deactivate(HaResource resource) => _activeGuestNodes.Remove(resource.Sid);

    /// <summary>Returns the best node, or the reason why there is none.</summary>
    public Result<string, string> SelectNode(HaResource resource, IReadOnlyCollection<string> failedNodes)
    {
        var preferred = GetPreferredNodes(resource);
        if (preferred.Count == 0)
        {
            return new(
                error: _nodes.Count == 0
                    ? "no other node is available"
                    : $"{FindPlacement(resource)?.Source} allows no other available node"
            );
        }

        // HA does not fall back to a lower priority when affinity or failed starts exclude the preferred nodes.
        var together = GetPositiveSet(resource.Sid);
        var apart = GetNegativeRules()
            .Where(together.Overlaps)
            .SelectMany(sids => sids.Except(together))
            .SelectMany(GetPositiveSet);
        var candidates = preferred.Except(failedNodes).Except(GetNodes(apart)).ToList();
        if (candidates.Count == 0)
        {
            return new(error: $"a negative affinity rule excludes {string.Join(", ", preferred)}");
        }

        var partners = GetNodes(together.Where(sid => sid != resource.Sid)).ToList();
        var best = candidates
            .OrderByDescending(node => partners.Count(n => n == node))
            .ThenBy(node => partners.Contains(node) ? 0 : _activeGuestNodes.Values.Count(n => n == node))
            .ThenBy(node => node, StringComparer.Ordinal)
            .First();
        return new(value: best);
    }

    /// <summary>The available nodes with the highest priority in the resource's group or rule.</summary>
    public List<string> GetPreferredNodes(HaResource resource) =>
        FindPlacement(resource)?.GetPreferredNodes(_nodes) ?? _nodes;

    /// <summary>The resource and all resources that positive affinity rules connect to it.</summary>
    public HashSet<string> GetPositiveSet(string sid) => HaPlacement.GetPositiveSet(sid, _ha.Rules);

    private HaPlacement? FindPlacement(HaResource resource) =>
        _ha.Groups.FirstOrDefault(g => g.Group == resource.Group) is { } group
            ? HaPlacement.FromGroup(group)
            : HaPlacement.FromRules(resource.Sid, _ha.Rules, _ha.Resources);

    private IEnumerable<string> GetNodes(IEnumerable<string> sids) =>
        sids.Select(sid => _activeGuestNodes.GetValueOrDefault(sid)).OfType<string>();

    private IEnumerable<string[]> GetNegativeRules() =>
        _ha
            .Rules.Where(r => r is { Type: "resource-affinity", Affinity: "negative", Disable: not true, Errors: null })
            .Select(r => (r.Resources ?? "").Split(',', StringSplitOptions.TrimEntries));
}
