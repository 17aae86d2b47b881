using System.ComponentModel;
using System.ComponentModel.DataAnnotations;
using Jarvis.Integrations.Clusters;
using Jarvis.Operations.Guests;
using Jarvis.Platform.Core;
using Jarvis.Safety;

namespace Jarvis.Maintenance.Capacity;

/// <summary>The capacity planning tools.</summary>
internal sealed class CapacityTools(
    TargetResolver resolver,
    ClusterReaders readers,
    DependencyService dependencies,
    MetricHistory history,
    MetricsReader metricsReader,
    StorageOutlookService storageOutlook,
    TimeProvider time
)
{
    [
        Tool(Tier.Green, Outside = false, Scope = ScopeAccess.AnyScope),
        Description(
            "Checks on which nodes a new guest of a given size fits, best node first, with the reason for each "
                + "node where it does not fit."
        )
    ]
    [Examples(
        "where would a VM with {number} GB RAM fit",
        "which node has room for a new guest",
        "best host for a container with {number} cores",
        "can I fit another {number} GB machine",
        "where should I put a new VM",
        "is there enough free memory for one more guest",
        "can I fit a {number} GB VM anywhere",
        "would {guest} fit on {node}",
        "can {node} take {guest}",
        "do I have room for a {number} GB VM on {node}",
        "is there enough RAM on {node} for a {number} GB VM",
        "do I have enough memory to start {guest}",
        "is there capacity for a VM with {number} cores and {number} GB",
        "where is the best place for a new container with {number} GB",
        "where can I put a VM with {number} GB of memory and a {number} GB disk",
        "which node suits a new VM best",
        "is there room for a copy of {guest}",
        "could {guest} move to {node} without overloading it",
        "where could I move {guest} to",
        "do I have room for another VM with {number} GB RAM",
        "where should a new container go",
        "which node should host a new VM",
        "least loaded node for a new VM with {number} GB",
        "would {node} cope with running {guest} as well"
    )]
    [Title("Room for a guest")]
    [Headline(
        "The guest fits on {items(fits).node}.",
        "{?items(fits!=false)}It is unknown whether the guest fits on any node.",
        "The guest fits on no node."
    )]
    [ShowTable(
        "items",
        "node | fits??unknown | Available memory: availableMemoryBytes | storage",
        "Notes: [{problems:sentence} ][{warnings:sentence}]"
    )]
    [ShowText("Available memory includes the ZFS cache.[{?!@disk_gib} Disk space was not checked.]")]
    public async Task<GuestPlacement> FindGuestPlacementAsync(
        [Range(1, GuestDemand.MaxMemoryMib), Description("Memory in MiB")] int memoryMib,
        [Range(1, GuestDemand.MaxCores)] int? cores = null,
        [Range(1, GuestDemand.MaxDiskGib), Description("Disk size in GiB")] int? diskGib = null,
        [Description("Check storages for a container instead of a VM")] bool container = false,
        ClusterKey? cluster = null,
        CancellationToken cancellationToken = default
    )
    {
        var size = new GuestDemand((long)memoryMib << 20, cores, (long?)diskGib << 30, container);
        List<NodeFit> nodes = [];
        foreach (var live in resolver.GetClusters(cluster))
        {
            var view = live.Current.View;
            if (view.Header.ObservedAt is null)
            {
                nodes.Add(new(live.Key, live.Key, null) { Problems = ["the cluster has not been polled yet"] });
            }

            var maintenance = GetNodesInMaintenanceAsync(live, cancellationToken);
            var headrooms = await GetHeadroomsAsync(live, view.Nodes, cancellationToken);
            var inMaintenance = await maintenance;
            nodes.AddRange(
                headrooms.Select(row =>
                    PlacementCalculator.Check(view, row.Node, row.Headroom, size, inMaintenance.Contains(row.Node.Name))
                )
            );
        }

        return new([.. nodes.OrderByDescending(n => n.Fits).ThenByDescending(n => n.AvailableMemoryBytes)]);
    }

    [
        Tool(Tier.Green, Outside = false, Scope = ScopeAccess.WholeClusters),
        Description(
            "Allocated against physical vCPUs, memory and storage (overcommitment), and a forecast of the days "
                + "until each node's memory and each storage run out. Available memory is free memory plus the ZFS cache."
        )
    ]
    [Examples(
        "when will I run out of storage",
        "how overcommitted is the cluster",
        "how many days until {storage} is full",
        "how much RAM is allocated versus physical",
        "capacity forecast",
        "how much headroom do I have left",
        "am I overprovisioned on vCPUs",
        "do I need to buy more memory soon",
        "how long until the disks fill up",
        "will I run out of space",
        "when will {storage} be full",
        "will {storage} run out of space soon",
        "is {storage} filling up fast",
        "how long until {storage} fills up",
        "is {node} overcommitted",
        "how much memory is allocated in total on {node}",
        "how many cores are assigned on {node}",
        "total vCPUs assigned",
        "when will {node} run out of memory",
        "how long will my storage last at this rate",
        "do I have enough disk space for another year",
        "how many vCPUs are handed out compared to the physical cores",
        "do I need to buy bigger drives",
        "when does {storage} reach {number} percent",
        "how much does {storage} grow per day",
        "which storage fills up first",
        "is the thin pool overprovisioned",
        "would the RAM suffice if all guests ran at once",
        "is it time for a hardware upgrade",
        "when will {storage} run out",
        "did I overprovision the storage",
        "how many more guests could {node} handle",
        "how much RAM have I allocated in total",
        "have I given out more memory than I have",
        "are any disks about to fill up",
        "how long until I need more disks",
        "vCPU overcommit ratio per node",
        "RAM allocated versus physical on {node}",
        "is the storage filling up faster than usual",
        "when will {storage} fill up"
    )]
    [OfferedTo(Audiences.SmallChat)]
    [Headline(
        "{storages(min daysUntilFull).id:storage} will be full in {storages(min daysUntilFull).daysUntilFull}.",
        "{?storages(trend!=unknown)}None of these storages is forecast to become full[, but"
            + " {storages(trend=unknown)#has/have} too little history].",
        "There is not enough history for a forecast."
    )]
    [ShowText(
        "The memory of {nodes(min daysUntilFull).node} will be full in {nodes(min daysUntilFull).daysUntilFull}."
    )]
    [ShowText(
        "[Memory is overcommitted on {nodes(allocatedMemoryBytes/memoryBytes>1).node}. ]"
            + "[Memory is not overcommitted on {nodes(allocatedMemoryBytes/memoryBytes<1).node}.]"
    )]
    [ShowTable(
        "storages",
        "Storage: id:storage | usedBytes/totalBytes | Allocated: {?allocatedBytes}{allocatedBytes} | trend | Full in: daysUntilFull"
    )]
    [ShowTable(
        "nodes",
        "node | status | Allocated CPUs: {allocatedCpus} of {cpus} | allocatedMemoryBytes/memoryBytes",
        "Available memory: availableMemoryBytes | Full in: daysUntilFull"
    )]
    public async Task<CapacityReport> GetCapacityAsync(
        ClusterKey? cluster = null,
        CancellationToken cancellationToken = default
    )
    {
        var live = GetObservedCluster(cluster);
        var view = live.Current.View;
        var usage = new UsageHistoryReader(history, metricsReader, live, time.GetUtcNow());
        var headrooms = GetHeadroomsAsync(live, view.Nodes, cancellationToken);
        var samples = usage.ReadAsync([.. view.Nodes.Where(n => !n.Missing).Select(n => n.Ref)], cancellationToken);
        var outlooks = (await storageOutlook.GetAsync(live, cancellationToken)).Items.ToDictionary(o => o.Id);
        var storages = view
            .Storages.Where(s => !s.Missing)
            .Select(s =>
                StorageAllocation.ReadAsync(readers, live, s, outlooks.GetValueOrDefault(s.Id), cancellationToken)
            );
        var allocations = await Task.WhenAll(storages);
        var byNode = await samples;
        var nodes = (await headrooms).Select(row =>
            NodeAllocation.Create(view, row.Node, row.Headroom, byNode[row.Node.Ref])
        );
        return new(live.Key, [.. nodes], allocations);
    }

    [
        Tool(Tier.Green, Outside = false, Scope = ScopeAccess.WholeClusters),
        Description(
            "Idle and oversized guests (rightsizing), from up to 14 days of usage, with suggested vCPUs and memory "
                + "where half would do."
        )
    ]
    [Examples(
        "which guests are oversized",
        "any idle VMs that do nothing",
        "where am I wasting RAM",
        "which machines have more cores than they need",
        "rightsizing suggestions",
        "what could I shrink or turn off to save resources",
        "is {guest} too big for what it does",
        "find underused guests",
        "does {guest} have too much RAM",
        "which guests are idle",
        "is anything overprovisioned or unused",
        "which VMs are bigger than they need to be",
        "what could I downsize to free up RAM on {node}",
        "are {number} cores enough for {guest}",
        "could {guest} do with less memory",
        "does {guest} need more CPU",
        "which guests could I turn off without missing them",
        "which guests never use their memory",
        "which VMs have more memory than they ever use",
        "which containers have far more CPU than they use",
        "is {guest} sized right",
        "does {guest} really need {number} GB",
        "did I give anything more RAM than it needs",
        "which guests do I never use",
        "could I free up some RAM",
        "what is wasting resources",
        "would {guest} cope with {number} GB",
        "what if I dropped {guest} to {number} GB",
        "can I take memory away from {guest}"
    )]
    [OfferedTo(Audiences.LargeChat | Audiences.SmallChat)]
    [Title("Oversized guests")]
    [Headline(
        "{items#guest is/guests are} oversized or idle, of {checked} checked.",
        "None of {checked#checked guest} is oversized.",
        "No guest has enough history to be checked."
    )]
    [ShowTable(
        "items",
        "vmid | CPUs: cpus | Peak CPU: peakCpuFraction | Suggested CPUs: suggestedCpus | peakMemoryBytes/memoryBytes",
        "suggestedMemoryBytes | Notes: {?idle}idle"
    )]
    [ShowText("Based on up to {periodDays} of usage.")]
    [ShowText("Not checked for lack of history: {withoutHistory#guest}.")]
    public async Task<RightsizingReport> GetRightsizingAsync(
        ClusterKey? cluster = null,
        CancellationToken cancellationToken = default
    )
    {
        var live = GetObservedCluster(cluster);
        var usage = new UsageHistoryReader(history, metricsReader, live, time.GetUtcNow());
        var running = live
            .Current.View.Guests.Where(g => g is { Missing: false, Status: GuestStatus.Running })
            .OrderByDescending(g => g.MaxMemory)
            .ToList();
        var samples = await usage.ReadAsync(running.ConvertAll(guest => guest.Ref), cancellationToken);
        return RightsizingCalculator.CreateReport(live.Key, running.ConvertAll(guest => (guest, samples[guest.Ref])));
    }

    [
        Tool(Tier.Green, Outside = false, Scope = ScopeAccess.WholeClusters),
        Description(
            "Predicts what happens if a node fails: whether quorum holds, on which nodes HA restarts its guests, "
                + "and which guests stay down and why."
        )
    ]
    [Examples(
        "what would happen if I rebooted {node}",
        "what if I shut down {node}",
        "what happens if {node} dies",
        "can the cluster survive losing {node}",
        "would we keep quorum without {node}",
        "which guests go down if {node} fails",
        "is it safe to pull the plug on {node}",
        "simulate a failure of {node}",
        "where would HA restart the guests of {node}",
        "what happens if {node} goes down",
        "what breaks if I reboot {node}",
        "what if a node crashes",
        "could I lose a node and be fine",
        "what stops working if {node} is off",
        "can I unplug {node} for a few minutes",
        "what is affected if I shut down {node}",
        "could the other nodes carry the guests of {node}",
        "what depends on {node}",
        "which node can I least afford to lose",
        "is it safe to reboot {node}",
        "what would happen if I unplugged {node}",
        "what do I lose if {node} is down",
        "can I take {node} offline for an hour",
        "will anything break if I turn off {node}",
        "does everything fit on the other nodes if {node} dies"
    )]
    [Title("Impact of a node failure")]
    [Headline(
        "{?quorate}If {node} fails, the cluster keeps quorum ({remainingVotes} of {requiredVotes} required votes).",
        "If {node} fails, the cluster loses quorum ({remainingVotes} of {requiredVotes} required votes)."
    )]
    [ShowWarning(".", "The HA watchdog resets {resetNodes}, which stops their guests too.")]
    [ShowWarning("warnings")]
    [ShowTable(
        "guests(outcome!=stopped)",
        "vmid | Outcome: [{?outcome=down}stays down][{?outcome=unknown}may not start][{?outcome=restarts}restarts]",
        "On: {?outcome!=down}{target:node} | reason"
    )]
    [ShowText("{?!guests(outcome!=stopped)}No guest runs on {node}.")]
    public async Task<NodeLossPrediction> PredictNodeLossAsync(
        NodeName node,
        ClusterKey? cluster = null,
        CancellationToken cancellationToken = default
    )
    {
        var (live, lost) = resolver.GetNode(node, cluster);
        RequireObserved(live);
        var input = await NodeLossReader.ReadAsync(
            resolver,
            dependencies,
            live,
            lost.Name,
            onlyVmid: null,
            cancellationToken
        );
        var needed = input.View.Guests.Where(g => input.Configs.ContainsKey(g.Vmid)).Sum(g => g.MaxMemory);
        // Only a node that is short of memory without its ZFS cache is worth a call.
        var others = input.View.Nodes.Where(n =>
            n.Name != lost.Name && MemoryHeadroom.FromPolledArc(n).IsTooSmallFor(needed)
        );
        var headrooms = await GetHeadroomsAsync(live, others, cancellationToken);
        var memory = headrooms.ToDictionary(row => row.Node.Name, row => row.Headroom);
        return NodeLossPredictor.Predict(input with { Memory = memory });
    }

    private static void RequireObserved(LiveCluster cluster)
    {
        if (cluster.Current.View.Header is { ObservedAt: null } or { UnreachableSince: not null })
        {
            throw new ReadFailedException($"Cannot calculate capacity: there is no current data for {cluster.Key}.");
        }
    }

    private LiveCluster GetObservedCluster(ClusterKey? key)
    {
        var cluster = resolver.GetCluster(key).Cluster;
        RequireObserved(cluster);
        return cluster;
    }

    private Task<(NodeView Node, MemoryHeadroom Headroom)[]> GetHeadroomsAsync(
        LiveCluster cluster,
        IEnumerable<NodeView> nodes,
        CancellationToken cancellationToken
    ) =>
        ParallelReads.SelectAsync(
            nodes.Where(node => !node.Missing),
            async (node, token) => (node, await GetHeadroomAsync(cluster, node, token)),
            cancellationToken
        );

    private async Task<MemoryHeadroom> GetHeadroomAsync(
        LiveCluster cluster,
        NodeView node,
        CancellationToken cancellationToken
    )
    {
        if (node.Status is not NodeStatus.Online || cluster.Current.View.Header.UnreachableSince is not null)
        {
            return new(null, false);
        }

        try
        {
            return await resolver.QueryAsync(
                cluster,
                client => MemoryHeadroom.GetAsync(cluster, client, node, node.MaxMemory, cancellationToken),
                cancellationToken
            );
        }
        catch (ReadFailedException)
        {
            return MemoryHeadroom.FromState(cluster.Unfiltered.View, node);
        }
    }

    private async Task<IReadOnlyList<string>> GetNodesInMaintenanceAsync(
        LiveCluster cluster,
        CancellationToken cancellationToken
    )
    {
        if (TargetResolver.GetReadProblem(cluster) is not null)
        {
            return [];
        }

        try
        {
            return await resolver.QueryAsync(
                cluster,
                client => HaManagerState.ReadNodesInMaintenanceAsync(cluster, client, cancellationToken),
                cancellationToken
            );
        }
        catch (ReadFailedException)
        {
            return [];
        }
    }
}
