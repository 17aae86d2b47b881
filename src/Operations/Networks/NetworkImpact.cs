using System.Collections.Concurrent;
using Jarvis.Integrations.Clusters;
using Jarvis.Operations.Planning;
using Jarvis.Platform.Core;
using Jarvis.Proxmox;
using Jarvis.Safety;

namespace Jarvis.Operations.Networks;

/// <summary>Finds what a network change does besides its settings: to guests, and to the rest of the file.</summary>
internal static class NetworkImpact
{
    private const int MaxNames = 12;

    private static readonly string[] UplinkKeys = ["bridge_ports", "autostart", "mtu"];
    private static readonly string[] VlanKeys = ["bridge_vlan_aware", "bridge_vids"];

    [Limit("Guest configurations that the plan of a network change reads at once")]
    private const int MaxParallelReads = 8;

    /// <summary>Returns the warnings about the guests on the bridges that change.</summary>
    /// <exception cref="WrongStateException">A bridge that is removed is in use.</exception>
    public static async Task<(List<PlanWarning> Warnings, List<PlannedTarget> Targets)> CheckGuestsAsync(
        TargetResolver resolver,
        LiveCluster cluster,
        NetworkChange change,
        CancellationToken cancellationToken
    )
    {
        var bridges = change
            .Before.Interfaces.Where(item => item.Type is "bridge" or "OVSBridge" && change.Affects(item.Name))
            .ToList();
        if (bridges.Count == 0)
        {
            return ([], []);
        }

        var configs = await ReadGuestsAsync(resolver, cluster, change.Node, cancellationToken);
        List<PlanWarning> losses = [];
        List<PlanWarning> warnings = [];
        List<PlannedTarget> targets = [];
        foreach (var bridge in bridges)
        {
            var guests = ListGuests(configs, network => network["bridge"] == bridge.Name);
            if (change.After[bridge.Name] is not { } after)
            {
                if (guests is not null)
                {
                    throw new WrongStateException(
                        $"Cannot remove {bridge.Name}, which is used by {guests}. Move them to another bridge first."
                    );
                }

                continue;
            }

            if (guests is not null)
            {
                warnings.Add(
                    PlanWarning.Downtime($"The guests on {bridge.Name} can lose their connections: {guests}.")
                );
            }

            // Jarvis's checks do not notice a guest that stays offline, so the guests that can are targets.
            var changesUplink =
                UplinkKeys.Any(key => after[key] != bridge[key]) || bridge.Lower.Any(lower => change.Affects(lower));
            var changesVlans = VlanKeys.Any(key => after[key] != bridge[key]);
            targets.AddRange(
                from item in configs
                where
                    item.Config.Networks.Values.Any(network =>
                        network["bridge"] == bridge.Name
                        && (changesUplink || (changesVlans && (network["tag"] ?? network["trunks"]) is not null))
                    )
                select new PlannedTarget(
                    new(Kind.Guest, PlanText.FormatNumber(item.Guest.Vmid), cluster.Key),
                    Effect.Interrupts
                )
            );
            var ports =
                from item in configs
                where !item.Guest.Template
                from network in item.Config.Networks.Values
                where network["bridge"] == bridge.Name
                select new GuestPort(item.Guest.DisplayName, item.Guest.Type is GuestType.Vm, network);
            var lost = NetworkLosses.ListForGuests(change, bridge.Name, ports);
            losses.AddRange(lost.Select(loss => loss.Warning));
            var tagged = ListGuests(
                configs.Where(item => !lost.Exists(loss => loss.Guests.Contains(item.Guest.DisplayName))),
                network => network["bridge"] == bridge.Name && network["tag"] is not null
            );
            if (
                tagged is not null
                && (after["bridge_vids"] != bridge["bridge_vids"] || after["bridge_ports"] != bridge["bridge_ports"])
            )
            {
                warnings.Add($"Guests with a VLAN tag may need a restart to reach their VLAN again: {tagged}.");
            }
        }

        return ([.. losses, .. warnings], targets);
    }

    /// <summary>Finds the users that no configuration shows, such as an SDN zone or a guest with a pending change.</summary>
    /// <exception cref="WrongStateException">An interface that is removed is in use.</exception>
    public static void RequireUnused(NetworkChange change, IReadOnlyList<NodeLink> links)
    {
        foreach (var item in change.Removed)
        {
            var users = links
                .Where(link => link.Name == item.Name)
                .SelectMany(link => link.Users)
                .Except(item.Ports)
                .Where(user => change.Before[user] is null)
                .Except(change.Before.Interfaces.SelectMany(other => other.Ports))
                .ToList();
            if (users.Count > 0)
            {
                throw new WrongStateException(
                    $"Cannot remove {item.Name}, which a guest or an SDN zone uses through {NameList.Format(users, MaxNames)}."
                );
            }
        }
    }

    public static IEnumerable<PlanWarning> ListWarnings(NetworkChange change, RewriteLoss rewrite)
    {
        const string Rewrites = "Proxmox writes /etc/network/interfaces again";
        if (rewrite.Lines.Count > 0)
        {
            var addresses =
                rewrite.Addresses.Count > 0 ? $" {change.Node} loses {PlanText.FormatList(rewrite.Addresses)}." : "";
            yield return $"{Rewrites}, and drops or changes {FormatLines(rewrite.Lines)}.{addresses} An undo does not restore this.";
        }

        if (rewrite.Comments.Count > 0)
        {
            yield return PlanWarning.Note($"{Rewrites}, without the comments in {FormatLines(rewrite.Comments)}.");
        }

        foreach (var name in change.Names.Where(name => change.After.FindUser(name) is null))
        {
            if (change.After[name] is { Autostarts: false } item && (item.Type is not "eth" || item.Cidrs.Any()))
            {
                yield return $"{name} has no autostart, so {change.Node} does not activate it.";
            }
        }

        foreach (var item in change.Removed.Where(item => item.OtherKeys.Any()))
        {
            yield return $"{item.Name} has options that were added by hand. An undo does not restore them.";
        }
    }

    private static string FormatLines(IReadOnlyList<int> lines) =>
        $"{(lines.Count == 1 ? "line" : "lines")} {NameList.Format([.. lines.Select(PlanText.FormatNumber)], MaxNames)}";

    private static string? ListGuests(
        IEnumerable<(GuestView Guest, GuestConfig Config)> configs,
        Func<PropertyString, bool> matches
    )
    {
        var names = configs
            .Where(item => item.Config.Networks.Values.Any(matches))
            .Select(item => item.Guest.DisplayName)
            .ToList();
        return names.Count == 0 ? null : NameList.Format(names, MaxNames);
    }

    private static async Task<List<(GuestView Guest, GuestConfig Config)>> ReadGuestsAsync(
        TargetResolver resolver,
        LiveCluster cluster,
        string node,
        CancellationToken cancellationToken
    )
    {
        ConcurrentBag<(GuestView Guest, GuestConfig Config)> configs = [];
        await Parallel.ForEachAsync(
            cluster.Unfiltered.View.Guests.Where(guest => guest.Node == node && !guest.Missing),
            new ParallelOptions { MaxDegreeOfParallelism = MaxParallelReads, CancellationToken = cancellationToken },
            async (guest, token) =>
                configs.Add((guest, await resolver.CreateHandle(cluster, guest).ReadConfigAsync(token)))
        );
        return [.. configs.OrderBy(item => item.Guest.Vmid)];
    }
}
