using Jarvis.Integrations.Clusters;
using Jarvis.Operations.Planning;
using Jarvis.Proxmox.Wire;
using Jarvis.Safety;

namespace Jarvis.Operations.Networks;

/// <summary>
/// Finds the nodes and guests that already have an address which a plan assigns. Several clusters often share one LAN,
/// so all of the caller's are searched. Templates and disconnected interfaces own nothing.
/// </summary>
internal sealed class AddressOwnerFinder(LiveClusters clusters, ClusterClients clients, GuestAddressCache addressCache)
{
    public Task<AddressConflicts> FindForNewGuestAsync(
        LiveCluster cluster,
        string node,
        IEnumerable<GuestNic> networks,
        CancellationToken cancellationToken
    ) => FindAsync(new(cluster, node, [.. networks.SelectMany(AddressUse.FromConfig)]), cancellationToken);

    /// <summary>Checks only what the change adds, so that an existing conflict does not prevent another edit.</summary>
    public async Task<AddressConflicts> FindForChangeAsync(
        GuestHandle handle,
        IReadOnlyList<GuestNic> before,
        IReadOnlyList<GuestNic> after,
        CancellationToken cancellationToken
    )
    {
        if (handle.Guest.Template)
        {
            return AddressConflicts.None;
        }

        var known = before.SelectMany(AddressUse.FromConfig).ToList();
        var wanted = after
            .SelectMany(AddressUse.FromConfig)
            .Where(use => !known.Contains(use) && !known.Contains(use with { IsConnected = true }))
            .ToList();
        // An address that is set inside the guest moves with its interface. One from DHCP may be replaced.
        var moved = after
            .Where(network => network is { IsConnected: true, Addresses.Count: 0 })
            .Where(network => before.Any(old => old.Key == network.Key && IsMoved(old, network)))
            .Select(network => network.Key)
            .ToList();
        if (moved.Count > 0 && handle.Guest.Status is GuestStatus.Running)
        {
            var reported = await AddressScan.ReadReportAsync(handle.Client, handle.Guest, after, cancellationToken);
            wanted.AddRange(
                from use in reported ?? []
                where moved.Contains(use.Device)
                select use with
                {
                    IsCertain = false,
                }
            );
        }

        var self = new Target(handle.Cluster.Key, Kind.Guest, PlanText.FormatNumber(handle.Vmid));
        return await FindAsync(new(handle.Cluster, handle.Guest.Node, wanted) { Self = self }, cancellationToken);

        static bool IsMoved(GuestNic old, GuestNic network) =>
            !old.IsConnected || (old.Bridge, old.Vlan) != (network.Bridge, network.Vlan);
    }

    /// <summary>Warns if a running machine has a static address of a guest that is about to start.</summary>
    public async Task<IReadOnlyList<PlanWarning>> WarnOfStartAsync(
        GuestHandle handle,
        CancellationToken cancellationToken
    )
    {
        var settings = handle.Cluster.Configs.FindLast(handle.Vmid)?.Settings;
        var conflicts = await FindForStartAsync(handle, settings, cancellationToken);
        return new AddressConflicts([.. conflicts.Items.Where(item => !item.Owner.IsStopped)], []).Warnings;
    }

    /// <summary>For a start whose warnings no user reads, such as that of a copy whose run was interrupted.</summary>
    /// <param name="handle">The guest to start.</param>
    /// <param name="ranBeside">The machines that the guest was already running beside, which do not prevent its start.</param>
    /// <param name="cancellationToken">Cancels the reads.</param>
    /// <exception cref="WrongStateException">A node or a running guest has a static address of the guest.</exception>
    public async Task RequireFreeForStartAsync(
        GuestHandle handle,
        IReadOnlyCollection<Target> ranBeside,
        CancellationToken cancellationToken
    )
    {
        var (config, _) = await OptionalPlanRead.TryAsync(
            token => handle.ReadConfigAsync(token),
            OptionalPlanRead.Timeout,
            handle.Client.TimeoutClock,
            cancellationToken
        );
        var settings = config?.Settings ?? handle.Cluster.Configs.FindLast(handle.Vmid)?.Settings;
        var conflicts = await FindForStartAsync(handle, settings, cancellationToken);
        foreach (var conflict in conflicts.Items.Where(item => item.IsCertain && item.Wanted.IsConnected))
        {
            if (
                !ranBeside.Contains(conflict.Owner.Target)
                && await IsOnlineAsync(handle, conflict.Owner, cancellationToken)
            )
            {
                var online = conflict with { Owner = conflict.Owner with { IsStopped = false } };
                throw new WrongStateException(
                    $"Cannot start {handle.Guest.DisplayName}. {online.Ownership}. Change the address, or disconnect {conflict.Wanted.Device}."
                );
            }
        }
    }

    /// <summary>Checks the addresses that a guest gets back from a snapshot.</summary>
    /// <exception cref="WrongStateException">The guest would come online with an address that is in use.</exception>
    public async Task<IReadOnlyList<PlanWarning>> CheckRollbackAsync(
        GuestHandle handle,
        Snapshot snapshot,
        IReadOnlyList<GuestNic> current,
        IReadOnlyList<GuestNic> saved,
        CancellationToken cancellationToken
    )
    {
        var conflicts = await FindForChangeAsync(handle, current, saved, cancellationToken);
        if (snapshot.VmState is true || handle.Guest.Status is GuestStatus.Stopped)
        {
            // A snapshot with RAM starts the VM in any case, so a refusal would leave no way to use it.
            return conflicts.Warnings;
        }

        const string Advice = "Stop this guest before the rollback and change its address afterwards";
        return conflicts.RequireFree(isOnline: true, "name", Advice);
    }

    public Task<AddressConflicts> FindForNodeAsync(
        LiveCluster cluster,
        string node,
        IReadOnlyList<NetworkInterface> before,
        IReadOnlyList<NetworkInterface> after,
        CancellationToken cancellationToken
    ) =>
        FindAsync(
            new(cluster, node, [.. AddressUse.FromNode(after).Except(AddressUse.FromNode(before))])
            {
                Self = new(cluster.Key, Kind.Node, node),
                Interfaces = after,
            },
            cancellationToken
        );

    private Task<AddressConflicts> FindForStartAsync(
        GuestHandle handle,
        IReadOnlyDictionary<string, string>? settings,
        CancellationToken cancellationToken
    )
    {
        var networks = GuestNic
            .From(settings)
            .FindAll(network => network is { IsConnected: true, Addresses.Count: > 0 });
        return FindForChangeAsync(handle, [], networks, cancellationToken);
    }

    /// <summary>Asks the owner's node, because the same bulk action may have started the owner since the last poll.</summary>
    private static async Task<bool> IsOnlineAsync(
        GuestHandle handle,
        AddressOwner owner,
        CancellationToken cancellationToken
    )
    {
        var guest = handle.Cluster.Unfiltered.View.Guests.FirstOrDefault(candidate =>
            owner.Target == new Target(handle.Cluster.Key, Kind.Guest, PlanText.FormatNumber(candidate.Vmid))
        );
        if (guest is null)
        {
            return !owner.IsStopped;
        }

        var (status, _) = await OptionalPlanRead.TryAsync(
            token => handle.Client.GetGuestStatusNowAsync(guest.Node, guest.GetApiType(), guest.Vmid, token),
            OptionalPlanRead.Timeout,
            handle.Client.TimeoutClock,
            cancellationToken
        );
        return status is null ? !owner.IsStopped : status.Status is not "stopped";
    }

    private async Task<AddressConflicts> FindAsync(Request request, CancellationToken cancellationToken)
    {
        var (cluster, node, wanted) = request;
        if (wanted.Count == 0)
        {
            return AddressConflicts.None;
        }

        List<AddressScan> scans =
        [
            .. from candidate in clusters.All
            where candidate == cluster || MayShareNetwork(cluster, candidate)
            let connection = clients.Find(candidate)
            where connection is not null
            select new AddressScan(candidate, connection.Client, addressCache),
        ];
        await Task.WhenAll(scans.Select(scan => scan.RunAsync(wanted, cancellationToken)));
        var own = scans.Find(scan => scan.Cluster == cluster);
        var interfaces = request.Interfaces ?? own?.GetInterfaces(node) ?? [];
        var conflicts =
            from scan in scans
            from holding in scan.Holdings
            where holding.Owner.Target != request.Self
            join use in wanted on holding.Use.Address equals use.Address
            let match = use.GetSegment(cluster.Key, node, interfaces).Compare(holding.Segment)
            where match is not SegmentMatch.Separate
            let isCertain = match is SegmentMatch.Same && use.IsCertain && holding.Use.IsCertain
            let name = scan == own ? holding.Owner.Name : $"{holding.Owner.Name} in {scan.Cluster.Entry.Name}"
            orderby holding.Owner.IsStopped, isCertain descending, use.IsMac
            select new AddressConflict(use, holding.Owner with { Name = name }, isCertain);
        var unread = (own?.Unread ?? []).Where(owner => owner.Target != request.Self).Select(owner => owner.Name);
        return new([.. conflicts], [.. unread.Distinct()]);
    }

    private static bool MayShareNetwork(LiveCluster cluster, LiveCluster other) =>
        !cluster.Entry.IsDemo
        && other.Entry is { IsDemo: false, Paused: false }
        && other.Unfiltered.View.Header.UnreachableSince is null;

    private sealed record Request(LiveCluster Cluster, string Node, IReadOnlyList<AddressUse> Wanted)
    {
        /// <summary>The machine that gets the addresses, if it exists.</summary>
        public Target? Self { get; init; }

        /// <summary>The node's interfaces, if the plan changes them.</summary>
        public IReadOnlyList<NetworkInterface>? Interfaces { get; init; }
    }
}
