using System.Runtime.CompilerServices;
using Jarvis.Integrations.Clusters;
using Jarvis.Operations.Nodes;
using Jarvis.Operations.Planning;
using Jarvis.Platform.Core;
using Jarvis.Proxmox;

namespace Jarvis.Maintenance.Power;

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

    /// <summary>Whether a preview ran out of time. The next one continues with the guests that are still unread.</summary>
    public bool IsPending { get; init; }

    /// <summary>The API token's privileges by path. Null outside a preview, or if they could not be read.</summary>
    public IReadOnlyDictionary<string, IReadOnlyDictionary<string, bool>>? Permissions { get; init; }
}

/// <summary>Reads the state that a shutdown must record. A failed read leaves a gap, because a battery does not wait.</summary>
internal sealed class ShutdownSurveyor(
    TargetResolver resolver,
    DependencyMapReader maps,
    CephPowerSteps ceph,
    NodeWaker waker,
    PowerSettingsStore settingsStore,
    SelfLocator locator,
    OwnNodeRules ownNodeRules,
    IProtectionReader protection
)
{
    /// <summary>The time that a node which shuts down gives a guest without a shutdown timeout.</summary>
    [Limit("Minimum wait for a guest without its own timeout, in a shutdown that a user requests")]
    private const int ProxmoxTimeoutSeconds = 180;

    [Limit("Time for which a shutdown plan of many guests reads those that Jarvis has not read yet")]
    private static readonly TimeSpan PreviewTimeout = TimeSpan.FromSeconds(1);

    [Limit("Time for which a shutdown reads its guests before it stops the first")]
    private static readonly TimeSpan RunTimeout = TimeSpan.FromSeconds(15);

    [Limit("Additional time for which a shutdown reads each 1,000 guests")]
    private static readonly TimeSpan RunTimeoutPerThousand = TimeSpan.FromSeconds(10);

    private readonly ConditionalWeakTable<LiveCluster, StrongBox<int>> _timedOutCounts = [];

    /// <summary>Describes a shutdown for a plan or a page. With many guests, it relies on the poll and the caches.</summary>
    /// <param name="cluster">The cluster.</param>
    /// <param name="nodes">The nodes to shut down.</param>
    /// <param name="isOnBattery">Whether the power plan shuts down, which may force guests off sooner than Proxmox.</param>
    /// <param name="cancellationToken">Cancels the reads.</param>
    public async Task<ShutdownSurvey> PreviewAsync(
        LiveCluster cluster,
        IReadOnlyList<string> nodes,
        bool isOnBattery,
        CancellationToken cancellationToken
    )
    {
        var request = CreateRequest(cluster, nodes) with { Timeout = OptionalPlanRead.Timeout };
        var maxAge = GuestConfigCache.GetOverviewAge(request.Guests.Count);
        if (maxAge > TimeSpan.Zero)
        {
            request = request with { MaxTargetAge = maxAge, MaxAddressAge = maxAge, GuestTimeout = PreviewTimeout };
        }

        var client = resolver.GetClient(cluster);
        var permissions = OptionalPlanRead.TryAsync(
            client.GetPermissionsAsync,
            request.Timeout,
            client.TimeoutClock,
            cancellationToken
        );
        var survey = await ReadAsync(cluster, nodes, isOnBattery, request, cancellationToken);
        return survey with { Permissions = (await permissions).Value };
    }

    /// <summary>Reads every status and configuration again, because the shutdown records them to restore them later.</summary>
    /// <inheritdoc cref="PreviewAsync" path="/param"/>
    public Task<ShutdownSurvey> ReadNowAsync(
        LiveCluster cluster,
        IReadOnlyList<string> nodes,
        bool isOnBattery,
        CancellationToken cancellationToken
    )
    {
        var request = CreateRequest(cluster, nodes) with { Timeout = RunTimeout };
        var guestTimeout = RunTimeout + (RunTimeoutPerThousand * (request.Guests.Count / 1000.0));
        return ReadAsync(cluster, nodes, isOnBattery, request with { GuestTimeout = guestTimeout }, cancellationToken);
    }

    /// <summary>Returns the node that Jarvis runs on, and its guest if it runs in one. Both are null outside the cluster.</summary>
    public (string? Node, int? Guest) FindJarvis(LiveCluster cluster, ShutdownSettings settings)
    {
        var detected = ownNodeRules.Find(cluster);
        return detected.Node is null ? OwnNodeRules.FindGuest(cluster, settings.JarvisGuest) : detected;
    }

    private static MapRequest CreateRequest(LiveCluster cluster, IReadOnlyList<string> nodes)
    {
        var names = nodes.ToHashSet(StringComparer.Ordinal);
        var guests = cluster
            .Current.View.Guests.Where(g => !g.Missing && !g.Template && names.Contains(g.Node))
            .ToList();
        return new(guests, MapParts.Dns);
    }

    private async Task<ShutdownSurvey> ReadAsync(
        LiveCluster cluster,
        IReadOnlyList<string> nodes,
        bool isOnBattery,
        MapRequest request,
        CancellationToken cancellationToken
    )
    {
        var client = resolver.GetClient(cluster);
        var settings = (await settingsStore.GetAsync(cluster.Key, cancellationToken)).Shutdown;
        if (!isOnBattery)
        {
            settings = settings with { TimeoutSeconds = Math.Max(settings.TimeoutSeconds, ProxmoxTimeoutSeconds) };
        }

        var (views, timeout) = (request.Guests, request.Timeout);
        var usesCaches = request.MaxTargetAge > TimeSpan.Zero;
        var statusRead = ReadStatusesAsync(client, usesCaches ? [] : views, timeout, cancellationToken);
        var cephRead = OptionalPlanRead.TryAsync(
            token => ceph.ReadAsync(cluster, token),
            timeout,
            client.TimeoutClock,
            cancellationToken
        );
        var macsRead = Task.WhenAll(
            nodes.Select(node => ReadMacAsync(cluster, client, node, timeout, cancellationToken))
        );
        var map = await maps.ReadAsync(cluster, request, cancellationToken);
        var isRunning = await statusRead;
        var (cephState, cephError) = await cephRead;

        var (ownNode, ownGuest) = FindJarvis(cluster, settings);
        Dictionary<int, int> startOrders = [];
        List<SequenceGuest> guests = [];
        foreach (var view in views)
        {
            // An earlier configuration gives a better order than none.
            var startup = map.FindConfig(view) ?? cluster.Configs.FindLast(view.Vmid);
            if (GuestStartup.GetOption(startup, "order") is { } order)
            {
                startOrders[view.Vmid] = order;
            }

            var wasRunning = isRunning.GetValueOrDefault(view.Vmid, !view.WasLastSeenOff());
            var guest = CreateGuest(cluster, view, map, startup, settings, wasRunning);
            guests.Add(
                guest with
                {
                    RunsJarvis = view.Vmid == ownGuest,
                    IsProtected = protection.IsProtected(cluster, view),
                }
            );
        }

        var ownStorages = guests.Find(guest => guest.RunsJarvis)?.Storages ?? [];
        guests = guests.ConvertAll(g =>
            g with
            {
                StopsWithNode = g.RunsJarvis || g.ServedStorages.Any(ownStorages.Contains),
            }
        );

        var orderedNodes = nodes
            .Zip(await macsRead, (name, mac) => new SequenceNode(name) { Mac = mac, RunsJarvis = name == ownNode })
            .OrderBy(node => node.RunsJarvis)
            .ThenBy(node => cephState?.Status.QuorumNames?.Contains(node.Name) is true);

        var pending =
            usesCaches && HasProgressed(cluster, map.Gaps.TimedOutGuests.Count) ? map.Gaps.TimedOutGuests : [];
        var unread = map
            .Gaps.UnreadGuests.Union(map.Gaps.TimedOutGuests)
            .Except(pending)
            .Select(view => view.DisplayName)
            .ToList();
        string?[] gaps =
        [
            pending.Count == 0
                ? null
                : $"The order is incomplete, because Jarvis has not read {Plural.Format(pending.Count, "guest")} yet. "
                    + "A shutdown reads all guests before it stops any.",
            unread.Count == 0
                ? null
                : $"Could not read {NameList.Format(unread, 5)}, so the shutdown order may be wrong.",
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
            IsPending = pending.Count > 0,
        };
    }

    /// <summary>If a preview gets no further than the last one, as with a node that hangs, waiting does not help.</summary>
    private bool HasProgressed(LiveCluster cluster, int timedOut) =>
        Interlocked.Exchange(ref _timedOutCounts.GetOrCreateValue(cluster).Value, timedOut) != timedOut;

    private static SequenceGuest CreateGuest(
        LiveCluster cluster,
        GuestView view,
        DependencyMap map,
        GuestConfig? startup,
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
            TimeoutSeconds = GuestStartup.GetOption(startup, "down") ?? settings.TimeoutSeconds,
            StartDelaySeconds = GuestStartup.GetOption(startup, "up") ?? 0,
            StartAtBoot = config?.OnBoot,
            Identity = config is null ? null : cluster.Ledger.GetIdentity(view.Vmid, config.Settings),
        };
    }

    /// <summary>Asks each node, because the cluster's list can be ten seconds old. That list decides for the guests left out.</summary>
    private static async Task<Dictionary<int, bool>> ReadStatusesAsync(
        ProxmoxClient client,
        IReadOnlyList<GuestView> guests,
        TimeSpan timeout,
        CancellationToken cancellationToken
    )
    {
        var lists = await Task.WhenAll(
            from guest in guests.DistinctBy(guest => (guest.Node, guest.Type))
            select OptionalPlanRead.TryAsync(
                token =>
                    guest.Type is GuestType.Vm
                        ? client.GetMachinesAsync(guest.Node, token)
                        : client.GetContainersNowAsync(guest.Node, token),
                timeout,
                client.TimeoutClock,
                cancellationToken
            )
        );

        // To back up a stopped VM, Proxmox starts QEMU without letting the guest boot.
        return lists
            .SelectMany(list => list.Value ?? [])
            .DistinctBy(row => row.VmId)
            .ToDictionary(
                row => row.VmId,
                row => row is { Status: "running" } and not { QmpStatus: "prelaunch", Lock: "backup" }
            );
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
