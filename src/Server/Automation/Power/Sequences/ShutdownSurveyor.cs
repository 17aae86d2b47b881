using System.Collections.Concurrent;
using System.Globalization;
using Jarvis.Proxmox;
using Jarvis.Safety;
using Jarvis.Server.Clusters.Actions;
using Jarvis.Server.Clusters.Dependencies;
using Jarvis.Server.Clusters.Queries;
using Jarvis.Server.Clusters.Rules;
using Jarvis.Server.Clusters.State;
using Jarvis.Server.Operations.Nodes;
using Jarvis.Server.Platform.Formatting;

namespace Jarvis.Server.Automation.Power.Sequences;

/// <summary>What a shutdown would stop now.</summary>
/// <param name="Nodes">The online nodes, in the order in which they are powered off.</param>
/// <param name="Guests">Their guests, also the stopped ones, by stage.</param>
/// <param name="Ceph">Null without Ceph.</param>
/// <param name="Gaps">A sentence for everything that could not be read.</param>
internal sealed record ShutdownSurvey(
    IReadOnlyList<SequenceNode> Nodes,
    IReadOnlyList<SequenceGuest> Guests,
    CephNodeState? Ceph,
    IReadOnlyList<string> Gaps
)
{
    /// <summary>Whether Jarvis may run in one of the guests without knowing it.</summary>
    public bool IsOwnLocationUnknown { get; init; }
}

/// <summary>Reads the state that a shutdown must record. A failed read leaves a gap, because a battery does not wait.</summary>
internal sealed class ShutdownSurveyor(
    TargetResolver resolver,
    DependencyMapReader maps,
    CephPowerSteps ceph,
    NodeWaker waker,
    PowerSettingsStore settingsStore,
    SelfLocator locator,
    Func<SafetyKernel> getKernel
)
{
    /// <summary>The time that a node which shuts down gives a guest without a shutdown timeout.</summary>
    [Limit("Minimum wait for a guest without its own timeout, in a shutdown that a user requests")]
    private const int ProxmoxTimeoutSeconds = 180;

    /// <param name="cluster">The cluster.</param>
    /// <param name="nodes">The nodes to shut down.</param>
    /// <param name="isOnBattery">Whether the power plan shuts down, which may force guests off sooner than Proxmox.</param>
    /// <param name="timeout">The time for all reads, which run in parallel.</param>
    /// <param name="cancellationToken">Cancels the reads.</param>
    public async Task<ShutdownSurvey> ReadAsync(
        LiveCluster cluster,
        IReadOnlyList<string> nodes,
        bool isOnBattery,
        TimeSpan timeout,
        CancellationToken cancellationToken
    )
    {
        var client = resolver.GetClient(cluster);
        var settings = (await settingsStore.GetAsync(cluster.Key, cancellationToken)).Shutdown;
        if (!isOnBattery)
        {
            settings = settings with { TimeoutSeconds = Math.Max(settings.TimeoutSeconds, ProxmoxTimeoutSeconds) };
        }

        var views = cluster
            .Current.View.Guests.Where(g => !g.Missing && !g.Template && nodes.Contains(g.Node))
            .ToList();
        ConcurrentDictionary<int, bool> isRunning = [];

        var mapRead = maps.ReadAsync(cluster, new(views, MapParts.Dns) { Timeout = timeout }, cancellationToken);
        var cephRead = OptionalPlanRead.TryAsync(
            token => ceph.ReadAsync(cluster, token),
            timeout,
            client.TimeoutClock,
            cancellationToken
        );
        var macsRead = Task.WhenAll(
            nodes.Select(node => ReadMacAsync(cluster, client, node, timeout, cancellationToken))
        );
        await OptionalPlanRead.TryAsync(
            token => ReadStatusesAsync(client, views, isRunning, token),
            timeout,
            client.TimeoutClock,
            cancellationToken
        );
        var map = await mapRead;
        var (cephState, cephError) = await cephRead;

        var (ownNode, ownGuest) = FindJarvis(cluster, settings);
        var guests = views.ConvertAll(view =>
            CreateGuest(
                cluster,
                view,
                map,
                settings,
                isRunning.GetValueOrDefault(view.Vmid, !view.WasLastSeenOff())
            ) with
            {
                RunsJarvis = view.Vmid == ownGuest,
            }
        );
        var ownStorages = guests.Find(guest => guest.RunsJarvis)?.Storages ?? [];
        guests = guests.ConvertAll(g =>
            g with
            {
                StopsWithNode = g.RunsJarvis || g.ServedStorages.Any(ownStorages.Contains),
            }
        );

        var startOrders = views
            .Select(view => (view.Vmid, Order: GuestStartup.GetOption(map.FindConfig(view), "order")))
            .Where(entry => entry.Order is not null)
            .ToDictionary(entry => entry.Vmid, entry => entry.Order!.Value);
        var orderedNodes = nodes
            .Zip(await macsRead, (name, mac) => new SequenceNode(name) { Mac = mac, RunsJarvis = name == ownNode })
            .OrderBy(node => node.RunsJarvis)
            .ThenBy(node => cephState?.Status.QuorumNames?.Contains(node.Name) is true);

        var unread = map.Gaps.UnreadGuests.Select(view => view.DisplayName).ToList();
        string?[] gaps =
        [
            unread.Count == 0
                ? null
                : $"Could not read {NameList.Format(unread, 5)}, so the start order in Proxmox is not considered.",
            .. new MapGaps { AreStoragesUnread = map.Gaps.AreStoragesUnread }.Describe(cluster),
            cephError is null ? null : $"Could not read Ceph ({cephError}), so its noout flag is not set.",
        ];
        return new(
            [.. orderedNodes],
            ShutdownOrder.Assign(guests, startOrders, settings.Stages),
            cephState,
            [.. gaps.OfType<string>()]
        )
        {
            IsOwnLocationUnknown = ownNode is null && !settings.JarvisOutside && locator.MayRunUnnoticed(cluster),
        };
    }

    /// <summary>Returns the node that Jarvis runs on, and its guest if it runs in one. Both are null outside the cluster.</summary>
    public (string? Node, int? Guest) FindJarvis(LiveCluster cluster, ShutdownSettings settings)
    {
        var detected = getKernel().Own.FirstOrDefault(rule => rule.Cluster == cluster.Key);
        if (detected is { Kind: Kind.Node })
        {
            return (detected.Id, null);
        }

        var vmid = detected?.Id is { } id ? int.Parse(id, CultureInfo.InvariantCulture) : settings.JarvisGuest;
        return vmid is { } number && cluster.Current.Guest(number) is { Missing: false } guest
            ? (guest.Node, vmid)
            : (null, null);
    }

    private static SequenceGuest CreateGuest(
        LiveCluster cluster,
        GuestView view,
        DependencyMap map,
        ShutdownSettings settings,
        bool isRunning
    )
    {
        var config = map.FindConfig(view);
        return new()
        {
            Vmid = view.Vmid,
            Name = view.Name,
            Node = view.Node,
            Type = view.Type,
            Stage = 0,
            WasRunning = isRunning,
            ServesDns = map.ServesDns(view),
            ServedStorages = [.. map.ListServedStorages(view).Select(storage => storage.Name).Distinct()],
            Storages = [.. map.ListUsedStorages(view).Select(storage => storage.Name)],
            TimeoutSeconds = GuestStartup.GetOption(config, "down") ?? settings.TimeoutSeconds,
            StartDelaySeconds = GuestStartup.GetOption(config, "up") ?? 0,
            StartAtBoot = config?.OnBoot,
            Identity = config is null ? null : cluster.Ledger.GetIdentity(view.Vmid, config.Settings),
        };
    }

    private static async Task<bool> ReadStatusesAsync(
        ProxmoxClient client,
        List<GuestView> guests,
        ConcurrentDictionary<int, bool> isRunning,
        CancellationToken cancellationToken
    )
    {
        await Parallel.ForEachAsync(
            guests,
            new ParallelOptions
            {
                MaxDegreeOfParallelism = ShutdownOrder.MaxParallelPerNode,
                CancellationToken = cancellationToken,
            },
            async (guest, token) =>
            {
                try
                {
                    // The cluster's list of guests can be ten seconds old.
                    var type = LookupService.GetApiGuestType(guest);
                    var status = await client.GetGuestStatusNowAsync(guest.Node, type, guest.Vmid, token);

                    // To back up a stopped VM, Proxmox starts QEMU without letting the guest boot.
                    var isOnlyBackedUp = status is { QmpStatus: "prelaunch", Lock: "backup" };
                    isRunning[guest.Vmid] = status.Status == "running" && !isOnlyBackedUp;
                }
                catch (ProxmoxException)
                {
                    // The cluster's list decides.
                }
            }
        );
        return true;
    }

    private async Task<string?> ReadMacAsync(
        LiveCluster cluster,
        ProxmoxClient client,
        string node,
        TimeSpan timeout,
        CancellationToken cancellationToken
    )
    {
        if (waker.FindConfiguredMac(cluster.Key, node) is { } configured)
        {
            return configured;
        }

        var (config, _) = await OptionalPlanRead.TryAsync(
            token => client.GetNodeConfigAsync(node, token),
            timeout,
            client.TimeoutClock,
            cancellationToken
        );
        return PropertyString.Parse(config?.WakeOnLan ?? "", "mac")["mac"];
    }
}
