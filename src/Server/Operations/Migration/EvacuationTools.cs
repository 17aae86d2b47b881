using System.Collections.Concurrent;
using System.ComponentModel;
using System.ComponentModel.DataAnnotations;
using System.Text.Json.Serialization;
using Jarvis.Proxmox;
using Jarvis.Safety;
using Jarvis.Server.Clusters.Actions;
using Jarvis.Server.Clusters.Rules;
using Jarvis.Server.Clusters.State;
using Jarvis.Server.Operations.Placement;
using Jarvis.Server.Operations.Snapshots;
using Jarvis.Server.Platform.Formatting;
using Jarvis.Server.Platform.Tools;
using NodeStatus = Jarvis.Server.Clusters.State.NodeStatus;

namespace Jarvis.Server.Operations.Migration;

/// <summary>Tools that drain a node for maintenance and migrate its guests back.</summary>
internal sealed class EvacuationTools(
    TargetResolver resolver,
    GuestMigrator migrator,
    ManagedSnapshotService snapshots,
    ProxmoxTaskRunner taskRunner,
    TimeProvider time
)
{
    private const int Day = 86_400;

    private const int MaxParallelChecks = 4;
    private static readonly TimeSpan RetryDelay = TimeSpan.FromSeconds(10);
    private static readonly TimeSpan RetryTimeout = TimeSpan.FromMinutes(10);

    [Tool(
        Tier.Red,
        Outside = true,
        Scope = ScopeAccess.WholeClusters,
        TimeoutSeconds = Day,
        Plan = nameof(PlanEvacuateNodeAsync)
    )]
    [Description(
        "Drains a node for maintenance: migrates all its guests to other nodes, one at a time. "
            + "Guests that cannot move stay and are listed. Stops at the first failure."
    )]
    [Examples(
        "drain {node}",
        "move all guests off {node}",
        "evacuate {node}",
        "empty {node} so I can work on it",
        "migrate everything away from {node}",
        "clear all VMs from {node} to the other hosts"
    )]
    [ReadBack("each guest's node", MayChangeNothing = true)]
    [Title("Migrate all guests")]
    [Phrase("migrate all guests from {node}[{delete_snapshots=true}, deleting Jarvis's snapshots that block it]")]
    [Traits(ToolTraits.PublicPlan | ToolTraits.AffectsAllGuests)]
    [OfferedTo(Audiences.SmallChat)]
    [NeedsPrivileges(AclPaths.AnyGuest, "VM.Migrate")]
    public async Task<EvacuationReport> EvacuateNodeAsync(
        [Target(Kind.Node, Effect = Effect.Changes)] NodeName node,
        ToolRun run,
        [Description("default: any online node"), MaxLength(50)] IReadOnlyList<NodeName>? targetNodes = null,
        [Description(SnapshotDeletionPolicy.ArgumentDescription)] bool deleteSnapshots = false,
        ClusterKey? cluster = null,
        CancellationToken cancellationToken = default
    )
    {
        var (liveCluster, _) = resolver.GetNode(node, cluster);
        // Acts only on the approved guests. Guests that have arrived since then stay.
        var approvedGuests = run
            .Targets.Where(t => t.State.Target.Kind is Kind.Guest)
            .Select(t => t.State.Target.Id)
            .ToHashSet(StringComparer.Ordinal);
        var approvedNodes = run
            .Targets.Where(t => t.State.Target.Kind is Kind.Node)
            .Select(t => t.State.Target.Id)
            .ToHashSet(StringComparer.Ordinal);
        var policy = SnapshotDeletionPolicy.ForRun(snapshots, run, deleteSnapshots);
        var all = GetGuestsOnNode(liveCluster, node);
        var guests = all.Where(g => approvedGuests.Contains(PlanText.FormatNumber(g.Vmid))).ToList();
        var (migrations, unmovable) = await AssignTargetsAsync(
            liveCluster,
            guests,
            [.. GetTargetNodes(liveCluster, node, targetNodes).Where(n => approvedNodes.Contains(n.Name))],
            policy,
            cancellationToken
        );
        List<EvacuationStep> steps =
        [
            .. unmovable.Select(s => new EvacuationStep(s.Guest.Vmid, s.Guest.Name, null, BulkStep.Failed, s.Reason)),
        ];
        await MigrateInOrderAsync(
            liveCluster,
            [.. migrations.Select(p => (p.Handle.Guest, p.Target))],
            steps,
            policy,
            run,
            cancellationToken
        );

        // Guests that could not be migrated at planning time, or that have arrived since.
        steps.AddRange(
            all.Except(guests)
                .Select(g => new EvacuationStep(
                    g.Vmid,
                    g.Name,
                    null,
                    BulkStep.Skipped,
                    "not part of the approved plan"
                ))
        );
        return ReportOrThrow(node, steps);
    }

    [Tool(
        Tier.Red,
        Outside = true,
        Scope = ScopeAccess.WholeClusters,
        TimeoutSeconds = Day,
        Plan = nameof(PlanReturnGuestsAsync)
    )]
    [Description(
        "Migrates guests back to a node after maintenance, one at a time. "
            + "The result of evacuate_node lists them. Stops at the first failure."
    )]
    [Examples(
        "move the guests back to {node}",
        "return the VMs to {node} after maintenance",
        "undo the evacuation of {node}",
        "put everything back on {node}",
        "migrate the drained guests home"
    )]
    [ReadBack("each guest's node", MayChangeNothing = true)]
    [Title("Migrate guests back")]
    [Phrase("migrate {guests} back to {node}")]
    [Traits(ToolTraits.PublicPlan)]
    public async Task<EvacuationReport> ReturnGuestsAsync(
        [Target(Kind.Node, Effect = Effect.Adds)] NodeName node,
        [Description("VMIDs or exact names"), MaxLength(100)] IReadOnlyList<GuestRef> guests,
        ToolRun run,
        [Description(SnapshotDeletionPolicy.ArgumentDescription)] bool deleteSnapshots = false,
        ClusterKey? cluster = null,
        CancellationToken cancellationToken = default
    )
    {
        var (liveCluster, _) = resolver.GetNode(node, cluster);
        var approvedGuests = run
            .Targets.Where(t => t.State.Target.Kind is Kind.Guest)
            .Select(t => t.State.Target.Id)
            .ToHashSet(StringComparer.Ordinal);
        List<EvacuationStep> steps = [];
        await MigrateInOrderAsync(
            liveCluster,
            [
                .. ResolveGuests(liveCluster, guests)
                    .Where(g => approvedGuests.Contains(PlanText.FormatNumber(g.Vmid)))
                    .Select(g => (g, node.Value)),
            ],
            steps,
            SnapshotDeletionPolicy.ForRun(snapshots, run, deleteSnapshots),
            run,
            cancellationToken
        );
        return ReportOrThrow(node, steps);
    }

    /// <summary>
    /// After maintenance, migrates the guests back to the node and starts those that are stopped on it. One guest does
    /// not block another: a guest that is locked, or whose storage is not available yet, is retried for several
    /// minutes.
    /// </summary>
    internal async Task<EvacuationReport> ReturnAndStartGuestsAsync(
        LiveCluster liveCluster,
        NodeName node,
        IReadOnlyList<GuestView> guests,
        SnapshotDeletionPolicy policy,
        ToolRun run,
        CancellationToken cancellationToken
    )
    {
        List<EvacuationStep> steps = [];
        var remaining = guests;
        var startedAt = time.GetTimestamp();
        while (true)
        {
            var isLastAttempt = time.GetElapsedTime(startedAt) > RetryTimeout;
            List<GuestView> retries = [];
            foreach (var guest in remaining)
            {
                run.BeginItem($"Migrating {guest.Name} to {node}", steps.Count, guests.Count);
                var (step, wasStarted) = await MigrateOrStartAsync(
                    liveCluster,
                    guest,
                    node.Value,
                    policy,
                    run,
                    cancellationToken
                );
                if (step.Outcome is BulkStep.Failed && !wasStarted && !isLastAttempt)
                {
                    retries.Add(guest);
                }
                else
                {
                    steps.Add(step);
                }
            }

            if (retries.Count == 0)
            {
                return ReportOrThrow(node, steps);
            }

            run.Progress(
                $"{string.Join(", ", retries.Select(g => g.DisplayName))} cannot be brought back yet. Retrying."
            );
            await Task.Delay(RetryDelay, time, cancellationToken);
            remaining = retries;
        }
    }

    /// <summary>Runs the migrations one at a time, and stops at the first failure.</summary>
    internal async Task<EvacuationReport> MigrateAllAsync(
        LiveCluster liveCluster,
        NodeName node,
        IReadOnlyList<PreparedMigration> migrations,
        SnapshotDeletionPolicy policy,
        ToolRun run,
        CancellationToken cancellationToken
    )
    {
        List<EvacuationStep> steps = [];
        await MigrateInOrderAsync(
            liveCluster,
            [.. migrations.Select(p => (p.Handle.Guest, p.Target))],
            steps,
            policy,
            run,
            cancellationToken
        );
        return ReportOrThrow(node, steps);
    }

    private async Task MigrateInOrderAsync(
        LiveCluster liveCluster,
        IReadOnlyList<(GuestView Guest, string Target)> moves,
        List<EvacuationStep> steps,
        SnapshotDeletionPolicy policy,
        ToolRun run,
        CancellationToken cancellationToken
    )
    {
        foreach (var (i, (guest, target)) in moves.Index())
        {
            if (steps.Exists(s => s.Outcome is BulkStep.Failed or BulkStep.Unknown))
            {
                steps.Add(new(guest.Vmid, guest.Name, null, BulkStep.Skipped, null));
                continue;
            }

            run.BeginItem($"Migrating {guest.Name} to {target}", i, moves.Count);
            steps.Add((await MigrateOrStartAsync(liveCluster, guest, target, policy, run, cancellationToken)).Step);
        }
    }

    /// <summary>
    /// Migrates the guest, or starts it if it was already on the target and is stopped. <c>WasStarted</c> is false if the
    /// step was refused before any request was sent.
    /// </summary>
    private async Task<(EvacuationStep Step, bool WasStarted)> MigrateOrStartAsync(
        LiveCluster liveCluster,
        GuestView guest,
        string target,
        SnapshotDeletionPolicy policy,
        ToolRun run,
        CancellationToken cancellationToken
    )
    {
        var wasStarted = false;
        try
        {
            // The guest may have changed while others were migrating.
            var handle = resolver.CreateHandle(liveCluster, liveCluster.Current.Guest(guest.Vmid) ?? guest);
            string? upid = null;
            List<string>? deleted = null;
            if (handle.Guest.Node != target)
            {
                var facts = CreateFactsReader(liveCluster);
                var migration = await PrepareIndependentAsync(handle, target, policy, facts, cancellationToken);
                wasStarted = true;
                upid = (await migrator.MigrateAsync(migration, run, cancellationToken)).Upid;
                deleted = migration.Deletions.Count == 0 ? null : [.. migration.Deletions.Select(d => d.Snapshot.Name)];
            }
            else if (guest.Node == target && handle.Guest.Status is GuestStatus.Stopped)
            {
                await TargetResolver.RequireUnlockedAsync(handle, cancellationToken);
                wasStarted = true;
                upid = (
                    await taskRunner.RunAsync(
                        handle,
                        $"Starting {handle.DisplayName}",
                        token => handle.Client.StartGuestAsync(handle.Guest.Node, handle.Type, handle.Vmid, token),
                        run,
                        cancellationToken
                    )
                ).Upid;
            }

            return (
                new(guest.Vmid, guest.Name, target, BulkStep.Done, upid) { DeletedSnapshots = deleted },
                wasStarted
            );
        }
        catch (OutcomeUnknownException e)
        {
            return (new(guest.Vmid, guest.Name, target, BulkStep.Unknown, e.Message), wasStarted);
        }
        catch (Exception e)
            when (e is TaskFailedException or WrongStateException or ProxmoxException or InvalidOperationException)
        {
            return (new(guest.Vmid, guest.Name, target, BulkStep.Failed, e.Message), wasStarted);
        }
    }

    private static EvacuationReport ReportOrThrow(NodeName node, List<EvacuationStep> steps)
    {
        var report = new EvacuationReport(node.Value, steps);
        BulkStep.ThrowIfUnsuccessful([.. steps.Select(s => s.Outcome)], report.Describe());
        return report;
    }

    private async Task<Plan> PlanEvacuateNodeAsync(
        NodeName node,
        IReadOnlyList<NodeName>? targetNodes,
        bool deleteSnapshots,
        ClusterKey? cluster,
        CancellationToken cancellationToken
    )
    {
        var policy = SnapshotDeletionPolicy.ForPlan(snapshots, deleteSnapshots);
        var (plan, migrations) = await PlanAsync(
            node,
            targetNodes,
            cluster,
            static _ => true,
            policy,
            cancellationToken
        );
        return policy.AddToPlan(plan, migrations);
    }

    /// <summary>Plans the migration of the node's guests that match the filter. The run touches no others.</summary>
    internal async Task<(Plan Plan, IReadOnlyList<PreparedMigration> Migrations)> PlanAsync(
        NodeName node,
        IReadOnlyList<NodeName>? targetNodes,
        ClusterKey? cluster,
        Func<GuestView, bool> filter,
        SnapshotDeletionPolicy policy,
        CancellationToken cancellationToken
    )
    {
        var (liveCluster, nodeView) = resolver.GetNode(node, cluster);
        if (nodeView.Status is not NodeStatus.Online)
        {
            throw new WrongStateException($"Cannot migrate guests off {node}: the node is not online.")
            {
                Cause = CauseCode.NodeOffline,
            };
        }

        var guests = GetGuestsOnNode(liveCluster, node).Where(filter).ToList();
        if (guests.Count == 0)
        {
            throw new WrongStateException($"{node} has no guests to migrate.");
        }

        var (migrations, unmovable) = await AssignTargetsAsync(
            liveCluster,
            guests,
            GetTargetNodes(liveCluster, node, targetNodes),
            policy,
            cancellationToken
        );
        if (migrations.Count == 0)
        {
            throw new WrongStateException(
                $"No guest on {node} can be migrated. {string.Join(' ', unmovable.Select(s => s.Reason))}"
            )
            {
                Cause = unmovable.Select(s => s.Cause).SelectCause(),
            };
        }

        var plan = new Plan
        {
            Summary =
                $"Migrate {migrations.Count} of {Plural.Format(guests.Count, "guest")} from {node} "
                + "to other nodes, one at a time.",
            Changes =
            [
                .. migrations.Select(p => new Change(
                    ResourceRef.FormatGuest(p.Handle.Guest.Name, p.Handle.Vmid),
                    node.Value,
                    p.Target
                )
                {
                    Vmid = p.Handle.Vmid,
                }),
            ],
            Touches =
            [
                .. migrations.Select(p => new PlannedTarget(
                    new(Kind.Guest, PlanText.FormatNumber(p.Handle.Vmid), liveCluster.Key),
                    p.Interrupts ? Effect.Interrupts : Effect.Changes
                )),
                .. migrations
                    .Select(p => p.Target)
                    .Distinct(StringComparer.Ordinal)
                    .Order(StringComparer.Ordinal)
                    .Select(n => new PlannedTarget(new(Kind.Node, n, liveCluster.Key), Effect.Adds)),
            ],
            WarningDetails =
            [
                .. EvacuationWarnings.DescribeDowntime(migrations.Where(p => p.Interrupts).Select(p => p.Handle.Guest)),
                .. EvacuationWarnings.DescribeRemaining(node.Value, unmovable),
                .. migrations.SelectMany(p => p.Warnings),
                PlanWarning.Note("If one migration fails, the remaining guests will be skipped."),
            ],
            Undo = $"migrate the guests back to {node}",
        };
        return (plan, migrations);
    }

    private async Task<Plan> PlanReturnGuestsAsync(
        NodeName node,
        IReadOnlyList<GuestRef> guests,
        bool deleteSnapshots,
        ClusterKey? cluster,
        CancellationToken cancellationToken
    )
    {
        var (liveCluster, nodeView) = resolver.GetNode(node, cluster);
        if (nodeView.Status is not NodeStatus.Online)
        {
            throw new WrongStateException($"Cannot migrate guests to {node}: the node is not online.")
            {
                Cause = CauseCode.NodeOffline,
            };
        }

        var named = ResolveGuests(liveCluster, guests);
        if (named.Count == 0)
        {
            throw new WrongStateException("Specify at least one guest.");
        }

        var policy = SnapshotDeletionPolicy.ForPlan(snapshots, deleteSnapshots);
        var facts = CreateFactsReader(liveCluster);
        List<PreparedMigration> migrations = [];
        foreach (var guest in named)
        {
            migrations.Add(
                await PrepareIndependentAsync(
                    resolver.CreateHandle(liveCluster, guest),
                    node.Value,
                    policy,
                    facts,
                    cancellationToken
                )
            );
        }

        var plan = new Plan
        {
            Summary = $"Migrate {Plural.Format(migrations.Count, "guest")} to {node}, one at a time.",
            Changes =
            [
                .. migrations.Select(p => new Change(
                    ResourceRef.FormatGuest(p.Handle.Guest.Name, p.Handle.Vmid),
                    p.Handle.Guest.Node,
                    node.Value
                )),
            ],
            Touches =
            [
                .. migrations.Select(p => new PlannedTarget(
                    new(Kind.Guest, PlanText.FormatNumber(p.Handle.Vmid), liveCluster.Key),
                    p.Interrupts ? Effect.Interrupts : Effect.Changes
                )),
            ],
            WarningDetails =
            [
                .. migrations.SelectMany(p => p.Warnings),
                PlanWarning.Note("If one migration fails, the remaining guests will be skipped."),
            ],
            Undo = "migrate each guest back to its previous node",
        };
        return policy.AddToPlan(plan, migrations);
    }

    private static IReadOnlyList<GuestView> ResolveGuests(LiveCluster liveCluster, IReadOnlyList<GuestRef> guests)
    {
        var all = liveCluster.Current.View.Guests.Where(g => !g.Missing).ToList();
        return [.. guests.Select(g => GuestLookup.Find(liveCluster, all, g)).Distinct()];
    }

    /// <summary>
    /// Assigns each guest, largest first, to the suitable node with the most free memory. Each pass assigns from known
    /// data, checks all assignments with Proxmox in parallel, and leaves the refused guests for the next pass.
    /// </summary>
    internal async Task<(
        IReadOnlyList<PreparedMigration> Migrations,
        IReadOnlyList<UnmovableGuest> Unmovable
    )> AssignTargetsAsync(
        LiveCluster liveCluster,
        List<GuestView> guests,
        List<NodeView> nodes,
        SnapshotDeletionPolicy policy,
        CancellationToken cancellationToken
    )
    {
        if (nodes.Count == 0)
        {
            throw new WrongStateException("No other node is online.");
        }

        var needed = guests.Sum(RequiredMemory);
        var freeMemory = new ConcurrentDictionary<string, long>(StringComparer.Ordinal);
        await Parallel.ForEachAsync(
            nodes,
            new ParallelOptions { MaxDegreeOfParallelism = MaxParallelChecks, CancellationToken = cancellationToken },
            async (node, token) =>
                freeMemory[node.Name] = (
                    await MemoryHeadroom.GetAsync(liveCluster, resolver.GetClient(liveCluster), node, needed, token)
                ).Bytes
                    ?? 0
        );
        var refusals = guests.ToDictionary(g => g, _ => new Dictionary<string, UnmovableGuest>(StringComparer.Ordinal));
        var facts = CreateFactsReader(liveCluster);
        Dictionary<GuestView, PreparedMigration> migrations = [];
        Dictionary<GuestView, PreparedMigration> lastResorts = [];
        while (true)
        {
            List<(GuestView Guest, string Target)> assignments = [];
            foreach (var guest in guests.Where(g => !migrations.ContainsKey(g)))
            {
                var target = freeMemory
                    .Where(n =>
                        !refusals[guest].ContainsKey(n.Key)
                        && !(IsActive(guest) && MemoryHeadroom.GetUsage(guest) > n.Value)
                    )
                    .OrderByDescending(n => n.Value)
                    .ThenBy(n => n.Key, StringComparer.Ordinal)
                    .Select(n => n.Key)
                    .FirstOrDefault();
                if (target is null)
                {
                    continue;
                }

                freeMemory[target] -= RequiredMemory(guest);
                assignments.Add((guest, target));
            }

            if (assignments.Count == 0)
            {
                break;
            }

            var results = new ConcurrentDictionary<GuestView, Result<PreparedMigration, UnmovableGuest>>();
            await Parallel.ForEachAsync(
                assignments,
                new ParallelOptions
                {
                    MaxDegreeOfParallelism = MaxParallelChecks,
                    CancellationToken = cancellationToken,
                },
                async (assignment, token) =>
                    results[assignment.Guest] = await TryPrepareAsync(
                        liveCluster,
                        assignment.Guest,
                        assignment.Target,
                        policy,
                        facts,
                        token
                    )
            );
            foreach (var (guest, target) in assignments)
            {
                var migration = results[guest].Value;
                if (migration is { CannotStart: false })
                {
                    migrations[guest] = migration;
                    continue;
                }

                if (migration is not null)
                {
                    lastResorts.TryAdd(guest, migration);
                }

                refusals[guest][target] = results[guest].Error ?? new(guest, $"It cannot start on {target}.");
                freeMemory[target] += RequiredMemory(guest);
            }
        }

        // A guest moves to a node that cannot start it only if no node can. Its plan warns of that.
        foreach (var (guest, migration) in lastResorts)
        {
            migrations.TryAdd(guest, migration);
        }

        // Each guest may fit by itself while all of them together rely on a ZFS cache that has yet to shrink.
        foreach (var node in nodes)
        {
            var arriving = guests
                .Where(g => IsActive(g) && migrations.GetValueOrDefault(g)?.Target == node.Name)
                .ToList();
            var used = arriving.Sum(g => MemoryHeadroom.GetUsage(g) ?? 0);
            var free = node.MaxMemory - node.Memory;
            if (arriving is [.., var last] && used > free)
            {
                migrations[last] = migrations[last] with
                {
                    Warnings =
                    [
                        .. migrations[last].Warnings,
                        $"The guests that move to {node.Name} use {Sizes.FormatGib(used)} of memory, and it reports "
                            + $"{Sizes.FormatGib(free)} free. They fit only if its ZFS cache (ARC) frees enough.",
                    ],
                };
            }
        }

        return (
            [.. guests.Where(migrations.ContainsKey).Select(g => migrations[g])],
            [
                .. guests
                    .Where(g => !migrations.ContainsKey(g))
                    .Select(g => refusals[g].Values.LastOrDefault() ?? UnmovableGuest.ForLackOfMemory(g)),
            ]
        );

        static bool IsActive(GuestView guest) => guest.Status is GuestStatus.Running or GuestStatus.Paused;
        static long RequiredMemory(GuestView guest) => IsActive(guest) ? guest.MaxMemory ?? 0 : 0;
    }

    internal NodeFactsReader CreateFactsReader(LiveCluster liveCluster) =>
        new(liveCluster, resolver.GetClient(liveCluster));

    internal async Task<Result<PreparedMigration, UnmovableGuest>> TryPrepareAsync(
        LiveCluster liveCluster,
        GuestView guest,
        string target,
        SnapshotDeletionPolicy policy,
        NodeFactsReader facts,
        CancellationToken cancellationToken
    )
    {
        try
        {
            return await PrepareIndependentAsync(
                resolver.CreateHandle(liveCluster, guest),
                target,
                policy,
                facts,
                cancellationToken
            );
        }
        catch (WrongStateException e)
        {
            return new UnmovableGuest(guest, e.Message, e.Cause);
        }
    }

    /// <summary>These tools place and migrate guests one at a time, which is impossible for guests that HA keeps together.</summary>
    private static async Task<PreparedMigration> PrepareIndependentAsync(
        GuestHandle handle,
        string target,
        SnapshotDeletionPolicy policy,
        NodeFactsReader facts,
        CancellationToken cancellationToken
    )
    {
        var migration = await GuestMigrator.PrepareAsync(handle, target, null, policy, facts, cancellationToken);
        if (migration.Dependents.Count > 0)
        {
            throw new WrongStateException(
                $"Cannot migrate {handle.DisplayName} by itself: an HA affinity rule keeps it with "
                    + $"{string.Join(", ", migration.Dependents.Select(d => d.Label))}. "
                    + $"Migrate one of them separately, which moves them together."
            );
        }

        return migration;
    }

    /// <summary>Returns the nodes that may receive guests.</summary>
    /// <exception cref="WrongStateException">A requested node is unknown, offline or the source node.</exception>
    internal static List<NodeView> GetTargetNodes(
        LiveCluster liveCluster,
        NodeName from,
        IReadOnlyList<NodeName>? requested
    )
    {
        var others = liveCluster
            .Current.View.Nodes.Where(n => !n.Missing && n.Status is NodeStatus.Online && n.Name != from.Value)
            .ToList();
        if (requested is null)
        {
            return others;
        }

        var unknown = requested.FirstOrDefault(w => !others.Exists(n => n.Name == w.Value));
        return unknown.Value is null
            ? [.. others.Where(n => requested.Any(w => w.Value == n.Name))]
            : throw new WrongStateException(
                $"{unknown} is not another online node. Available: {string.Join(", ", others.Select(n => n.Name))}."
            );
    }

    // Templates stay: they do not run, and their linked clones may need them on this node.
    private static List<GuestView> GetGuestsOnNode(LiveCluster liveCluster, NodeName node) =>
        [
            .. liveCluster
                .Current.View.Guests.Where(g => g is { Missing: false, Template: false } && g.Node == node.Value)
                .OrderByDescending(g => g.MaxMemory)
                .ThenBy(g => g.Vmid),
        ];
}

/// <summary>The outcome for each guest of a node, in migration order.</summary>
public sealed record EvacuationReport(string Node, IReadOnlyList<EvacuationStep> Guests)
{
    internal string Describe() =>
        string.Join(' ', Guests.Select(g => $"{ResourceRef.FormatGuest(g.Name, g.Vmid)}: {DescribeOutcome(g)}."))
        + DescribeDeletions();

    /// <summary>Returns a sentence with a leading space, or nothing if no snapshot was deleted.</summary>
    internal string DescribeDeletions()
    {
        var deleted = Guests
            .SelectMany(
                g => g.DeletedSnapshots ?? [],
                (g, name) => $"{name} of {ResourceRef.FormatGuest(g.Name, g.Vmid)}"
            )
            .ToList();
        return deleted.Count == 0
            ? ""
            : $" Deleted {Plural.Format(deleted.Count, "snapshot")}: {string.Join(", ", deleted)}.";
    }

    private static string DescribeOutcome(EvacuationStep step) =>
        step switch
        {
            { Outcome: BulkStep.Done } => $"{step.Outcome}, now on {step.Target}",
            { Detail: { } detail } => $"{step.Outcome}: {detail}",
            _ => step.Outcome,
        };
}

/// <summary>
/// The outcome and target node of one guest. <c>detail</c> is the UPID of its task, or the error message.
/// </summary>
public sealed record EvacuationStep(
    [Unit(UnitKind.GuestId)] int Vmid,
    string Name,
    string? Target,
    string Outcome,
    string? Detail
)
{
    /// <summary>The snapshots of Jarvis that were deleted, because they blocked the migration.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public IReadOnlyList<string>? DeletedSnapshots { get; init; }
}
