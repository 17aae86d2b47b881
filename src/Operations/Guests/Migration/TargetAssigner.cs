using System.Collections.Concurrent;
using Jarvis.Integrations.Clusters;
using Jarvis.Operations.Planning;
using Jarvis.Safety;

namespace Jarvis.Operations.Guests;

/// <summary>Guests that need a new node, in the order in which they choose.</summary>
internal sealed record AssignmentRequest(
    LiveCluster Cluster,
    IReadOnlyList<GuestView> Guests,
    IReadOnlyList<NodeView> Targets,
    SnapshotDeletionPolicy Policy
)
{
    /// <summary>The target that takes only the guests which no other can take.</summary>
    public string? LastChoice { get; init; }

    /// <summary>Whether the user has named the targets. Jarvis itself chooses no node in HA maintenance mode.</summary>
    public bool HasNamedTargets { get; init; }

    /// <summary>Migrations of other guests, whose memory and space are taken.</summary>
    public IReadOnlyList<PreparedMigration> Planned { get; init; } = [];

    /// <summary>For guests that HA moves by itself, the nodes among which it chooses.</summary>
    public IReadOnlyDictionary<GuestView, IReadOnlyList<string>>? HaTargets { get; init; }

    /// <summary>Leaves out the guests and nodes that the run's approval does not cover.</summary>
    public AssignmentRequest LimitToApproved(ToolRun run)
    {
        var approved = run.Targets.Select(t => (t.State.Target.Kind, t.State.Target.Id)).ToHashSet();
        return this with
        {
            Guests = [.. Guests.Where(guest => approved.Contains((Kind.Guest, PlanText.FormatNumber(guest.Vmid))))],
            Targets = [.. Targets.Where(node => approved.Contains((Kind.Node, node.Name)))],
        };
    }
}

internal sealed record GuestAssignment(
    IReadOnlyList<PreparedMigration> Migrations,
    IReadOnlyList<UnmovableGuest> Unmovable
);

/// <summary>Finds a node for each of several guests, so that they fit together.</summary>
internal sealed class TargetAssigner(TargetResolver resolver)
{
    /// <summary>Returns the guests on a node, largest first. Templates stay: their linked clones may need them there.</summary>
    public static List<GuestView> GetGuests(LiveCluster cluster, string node) =>
        [
            .. cluster
                .Current.View.Guests.Where(g => g is { Missing: false, Template: false } && g.Node == node)
                .OrderByDescending(g => g.MaxMemory)
                .ThenBy(g => g.Vmid),
        ];

    public static List<string> GetOnlineNodes(LiveCluster cluster) =>
        [
            .. cluster
                .Current.View.Nodes.Where(n => n is { Missing: false, Status: NodeStatus.Online })
                .Select(n => n.Name),
        ];

    /// <summary>Returns the nodes that may receive guests.</summary>
    /// <exception cref="WrongStateException">A requested node is unknown, offline or the source node.</exception>
    public static List<NodeView> GetTargetNodes(LiveCluster cluster, string from, IReadOnlyList<NodeName>? requested)
    {
        var others = cluster
            .Current.View.Nodes.Where(n => !n.Missing && n.Status is NodeStatus.Online && n.Name != from)
            .ToList();
        if (requested is null or [])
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

    /// <summary>Checks a migration of one guest at a time, which is impossible for guests that HA keeps together.</summary>
    /// <exception cref="WrongStateException">The guest cannot be migrated to the target.</exception>
    public static async Task<PreparedMigration> PrepareIndependentAsync(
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
            throw new MigrationRefusal(
                handle.DisplayName,
                "by itself",
                "an HA affinity rule keeps it with "
                    + $"{string.Join(", ", migration.Dependents.Select(d => d.Label))}. "
                    + "Migrate one of them separately, which moves them together."
            ).ToException();
        }

        return migration;
    }

    /// <summary>
    /// Assigns each guest to the suitable node with the most free memory. Each pass assigns from known data, checks all
    /// assignments with Proxmox in parallel, and leaves the refused guests for the next pass.
    /// </summary>
    public async Task<GuestAssignment> AssignAsync(AssignmentRequest request, CancellationToken cancellationToken)
    {
        var (cluster, guests, _, _) = request;
        if (guests.Count == 0 || request.Targets.Count == 0)
        {
            return new([], [.. guests.Select(guest => new UnmovableGuest(guest, "No other node is online."))]);
        }

        var facts = new NodeFactsReader(cluster, resolver.GetClient(cluster));
        var inMaintenance = request.HasNamedTargets ? [] : await facts.ReadNodesInMaintenanceAsync(cancellationToken);
        var avoided = request.Targets.Select(node => node.Name).Intersect(inMaintenance).ToList();
        var targets = request.Targets.Select(node => node.Name).Except(avoided).ToList();
        var maintenanceNote =
            avoided.Count == 0 ? "" : $" HA maintenance mode is on for {PlanText.FormatList(avoided)}.";
        if (targets.Count == 0)
        {
            var reason = $"No other node is available.{maintenanceNote}";
            return new([], [.. guests.Select(guest => new UnmovableGuest(guest, reason, CauseCode.NodeInMaintenance))]);
        }

        var capacity = await ReadCapacityAsync(request, cancellationToken);
        var untried = guests.ToDictionary(guest => guest, guest => (request.HaTargets?[guest] ?? targets).ToList());
        Dictionary<GuestView, UnmovableGuest> refusals = [];
        Dictionary<GuestView, PreparedMigration> migrations = [];
        List<PreparedMigration> lastResorts = [];
        while (ReserveTargets() is { Count: > 0 } choices)
        {
            var results = new ConcurrentDictionary<GuestView, Result<PreparedMigration, UnmovableGuest>>();
            await ParallelReads.ForEachAsync(
                choices,
                async (choice, token) =>
                    results[choice.Guest] = await TryPrepareAsync(request, choice.Guest, choice.Target, facts, token),
                cancellationToken
            );
            foreach (var (guest, target) in choices)
            {
                var (migration, refusal) = results[guest];
                if (migration is null)
                {
                    Refuse(refusal!);
                }
                else if (migration.CannotStart)
                {
                    lastResorts.Add(migration);
                }
                else if (TryAccept(guest, migration))
                {
                    continue;
                }

                untried[guest].Remove(target);
                capacity.ReleaseMemory(guest, target);
            }
        }

        // A guest moves to a node that cannot start it only if no node can. Its plan warns of that.
        foreach (var migration in lastResorts.Where(m => !migrations.ContainsKey(m.Handle.Guest)))
        {
            TryAccept(migration.Handle.Guest, migration);
        }

        return new(
            [.. guests.Where(migrations.ContainsKey).Select(guest => migrations[guest])],
            [
                .. guests
                    .Where(guest => !migrations.ContainsKey(guest))
                    .Select(Explain)
                    .Select(guest => guest with { Reason = guest.Reason + maintenanceNote }),
            ]
        );

        List<(GuestView Guest, string Target)> ReserveTargets()
        {
            List<(GuestView, string)> reserved = [];
            foreach (var guest in guests.Where(guest => !migrations.ContainsKey(guest)))
            {
                if (capacity.SelectNode(guest, untried[guest], request.LastChoice) is { } target)
                {
                    capacity.ReserveMemory(guest, target);
                    reserved.Add((guest, target));
                }
            }

            return reserved;
        }

        // Snapshots are checked last, so they are the only obstacle on their node, whatever the other nodes lack.
        void Refuse(UnmovableGuest refusal)
        {
            if (refusals.GetValueOrDefault(refusal.Guest)?.Cause is not CauseCode.SnapshotsBlock)
            {
                refusals[refusal.Guest] = refusal;
            }
        }

        bool TryAccept(GuestView guest, PreparedMigration migration)
        {
            if (capacity.TryReserveSpace(migration) is { } fullStorage)
            {
                Refuse(new(guest, $"{fullStorage} does not have enough free space.", CauseCode.FreeSpace));
                return false;
            }

            migrations[guest] = WithHeadroom(migration);
            return true;
        }

        PreparedMigration WithHeadroom(PreparedMigration migration) =>
            migration with
            {
                Headroom = capacity.GetHeadroom(migration.Target),
                Alternatives = [.. migration.Alternatives.Select(WithHeadroom)],
            };

        // The nodes that were never tried are those without enough memory.
        UnmovableGuest Explain(GuestView guest)
        {
            var refusal = refusals.GetValueOrDefault(guest);
            if (refusal is not null && (untried[guest].Count == 0 || refusal.Cause is CauseCode.SnapshotsBlock))
            {
                return refusal;
            }

            var shortage = capacity.DescribeShortage(guest, untried[guest]);
            return refusal is null ? new(guest, shortage) : refusal.Append(shortage);
        }
    }

    private async Task<TargetCapacity> ReadCapacityAsync(AssignmentRequest request, CancellationToken cancellationToken)
    {
        var client = resolver.GetClient(request.Cluster);
        var needed = request
            .Guests.Concat(request.Planned.Select(m => m.Handle.Guest))
            .Sum(TargetCapacity.GetMaxMemory);
        var headroom = new ConcurrentDictionary<string, MemoryHeadroom>(StringComparer.Ordinal);
        await ParallelReads.ForEachAsync(
            request.Targets,
            async (node, token) =>
                headroom[node.Name] = await MemoryHeadroom.GetAsync(request.Cluster, client, node, needed, token),
            cancellationToken
        );
        var capacity = new TargetCapacity(headroom);
        foreach (var migration in request.Planned)
        {
            capacity.ReserveMemory(migration.Handle.Guest, migration.Target);
            capacity.TryReserveSpace(migration);
        }

        return capacity;
    }

    private async Task<Result<PreparedMigration, UnmovableGuest>> TryPrepareAsync(
        AssignmentRequest request,
        GuestView guest,
        string target,
        NodeFactsReader facts,
        CancellationToken cancellationToken
    )
    {
        try
        {
            var handle = resolver.CreateHandle(request.Cluster, guest);
            if (request.HaTargets?[guest] is not { } haTargets)
            {
                return await PrepareIndependentAsync(handle, target, request.Policy, facts, cancellationToken);
            }

            // HA checks no requirement, so each node that it may choose has to meet them.
            List<PreparedMigration> options = [];
            foreach (var node in haTargets)
            {
                options.Add(
                    await GuestMigrator.PrepareWithoutHaRulesAsync(
                        handle,
                        node,
                        null,
                        request.Policy,
                        facts,
                        cancellationToken
                    )
                );
            }

            return options.Single(option => option.Target == target) with
            {
                HaTargets = haTargets,
                Alternatives =
                [
                    .. options
                        .Where(option => option.Target != target)
                        .Select(option => option with { HaTargets = haTargets }),
                ],
                Warnings = [.. options.SelectMany(option => option.Warnings).Distinct()],
                Deletions = [.. options.SelectMany(option => option.Deletions).DistinctBy(d => d.Binding)],
            };
        }
        catch (WrongStateException e)
        {
            var choice = request.HaTargets?[guest] is { Count: > 1 } nodes
                ? $"HA could move it to any of {string.Join(", ", nodes)}. "
                : "";
            return new UnmovableGuest(guest, choice + e.Message, e.Cause)
            {
                PluralReason = choice + (e.Plural ?? e.Message),
            };
        }
    }
}
