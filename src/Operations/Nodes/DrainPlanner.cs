using Jarvis.Integrations.Clusters;
using Jarvis.Operations.Guests;
using Jarvis.Proxmox;
using Jarvis.Safety;

namespace Jarvis.Operations.Nodes;

/// <summary>How the running guests leave a node for its maintenance.</summary>
internal sealed record Drain(
    string Node,
    IReadOnlyList<PreparedMigration> Migrations,
    IReadOnlyList<UnmovableGuest> Unmovable
)
{
    public bool UsesHaMode { get; init; }

    /// <summary>The unmovable guests that stay because Jarvis runs in them, or may.</summary>
    public IReadOnlyList<GuestView> Own { get; init; } = [];

    /// <summary>The warnings about HA. <see cref="MigrationPlanText"/> describes the migrations.</summary>
    public IReadOnlyList<PlanWarning> Warnings { get; init; } = [];

    public IReadOnlyList<string> Binds => UsesHaMode ? [GetBinding(Node)] : [];

    public static string GetBinding(string node) => $"HA maintenance mode: {node}";
}

/// <summary>
/// Plans a drain. Jarvis migrates every guest that it can, to a node that it has checked. HA's maintenance mode then
/// moves those that HA would return to the node, such as a guest with a preferred node and failback.
/// </summary>
/// <remarks>
/// The mode is used only if every running HA guest can leave. HA would otherwise move such a guest to a node that
/// cannot run it, or keep the node from shutting down.
/// </remarks>
internal sealed class DrainPlanner(
    TargetResolver resolver,
    TargetAssigner assigner,
    HaMaintenanceMode haMode,
    OwnNodeRules ownNode
)
{
    public async Task<Drain> PlanAsync(string node, AssignmentRequest request, CancellationToken cancellationToken)
    {
        List<UnmovableGuest> staying =
        [
            .. from guest in request.Guests
            let reason = ownNode.FindReasonToStay(request.Cluster, guest)
            where reason is not null
            select new UnmovableGuest(guest, reason),
        ];
        var others = request with { Guests = [.. request.Guests.Except(staying.Select(entry => entry.Guest))] };
        var drain = await PlanMigrationsAsync(node, others, cancellationToken);
        return drain with
        {
            Unmovable = [.. drain.Unmovable, .. staying],
            Own = [.. staying.Select(entry => entry.Guest)],
        };
    }

    /// <summary>Plans again when the drain starts. It uses the mode only if the approved plan does.</summary>
    /// <exception cref="WrongStateException">A guest cannot leave the node.</exception>
    public async Task<Drain> ReplanAsync(
        string node,
        AssignmentRequest request,
        ToolRun run,
        CancellationToken cancellationToken
    )
    {
        var drain = await AssignAsync(node, request, cancellationToken);
        var usesHaMode = run.Plan!.Binds.Contains(Drain.GetBinding(node));
        if (usesHaMode)
        {
            drain = await AddHaMovesAsync(drain, request, cancellationToken) with { UsesHaMode = true };
        }

        if (drain.Unmovable.Count > 0)
        {
            throw new WrongStateException(UnmovableGuest.Describe(drain.Unmovable))
            {
                Cause = drain.Unmovable.Select(u => u.Cause).SelectCause(),
            };
        }

        return usesHaMode && FindStayingGuest(drain, request.Cluster) is { } obstacle
            ? throw new WrongStateException($"Cannot put {node} into HA maintenance mode. {obstacle.Text}")
            : drain;
    }

    private async Task<Drain> PlanMigrationsAsync(
        string node,
        AssignmentRequest request,
        CancellationToken cancellationToken
    )
    {
        var cluster = request.Cluster;
        var drain = await AssignAsync(node, request, cancellationToken);
        var usesHa = cluster.Unfiltered.View.Guests.Any(g => g is { Missing: false, HaState: not (null or "ignored") });
        if (!usesHa || request.Targets.Count == 0)
        {
            return drain;
        }

        PlanWarning? obstacle;
        try
        {
            if (await haMode.IsStartedByOthersAsync(cluster, node, cancellationToken))
            {
                var note = $"{node} is already in HA maintenance mode and will stay in it, so no HA guest can return.";
                return drain with { Warnings = [new(note, GetSeverityOfForeignMode(request))] };
            }

            var withHa = await AddHaMovesAsync(drain, request, cancellationToken);
            obstacle = FindStayingGuest(withHa, cluster)
                ?? await haMode.FindObstacleAsync(cluster, node, cancellationToken);
            if (obstacle is null)
            {
                var note = PlanWarning.Note(
                    "Jarvis will use HA maintenance mode, so that HA keeps its guests off the node."
                );
                return withHa with { UsesHaMode = true, Warnings = [note] };
            }

            drain = drain with { Unmovable = [.. drain.Unmovable.Select(guest => Explain(guest, withHa, obstacle))] };
        }
        catch (ProxmoxException e)
        {
            obstacle = $"The HA configuration cannot be read ({e.Reason ?? e.Kind.ToString()}).";
        }

        var balancer = await HaMigrationRules.WarnOfBalancerAsync(
            cluster,
            resolver.GetClient(cluster),
            node,
            cancellationToken
        );
        var consequence =
            $"Jarvis then stops, and reboots nothing. HA maintenance mode cannot prevent that. {obstacle.Text}";
        return drain with
        {
            Warnings = [.. balancer.Select(warning => obstacle with { Text = $"{warning.Text} {consequence}" })],
        };
    }

    private static WarningSeverity GetSeverityOfForeignMode(AssignmentRequest request) =>
        request.Guests.Any(HaMigrationRules.IsRunningUnderHa) ? WarningSeverity.Warning : WarningSeverity.Note;

    private static PlanWarning? FindStayingGuest(Drain drain, LiveCluster cluster)
    {
        var leaving = drain.Migrations.Select(migration => migration.Handle.Vmid).ToHashSet();
        var staying = cluster.Current.View.Guests.FirstOrDefault(guest =>
            guest.Node == drain.Node && HaMigrationRules.IsRunningUnderHa(guest) && !leaving.Contains(guest.Vmid)
        );
        return staying is null
            ? null
            : new PlanWarning($"The HA guest {staying.DisplayName} cannot leave {drain.Node}.");
    }

    /// <summary>Says why a guest stays although HA might have moved it.</summary>
    private static UnmovableGuest Explain(UnmovableGuest unmovable, Drain withHa, PlanWarning obstacle) =>
        withHa.Unmovable.FirstOrDefault(other => other.Guest.Vmid == unmovable.Guest.Vmid)
        ?? new(
            unmovable.Guest,
            $"Only HA maintenance mode can move it, which Jarvis cannot use. {obstacle.Text}",
            obstacle.Cause
        );

    private async Task<Drain> AssignAsync(string node, AssignmentRequest request, CancellationToken cancellationToken)
    {
        var (migrations, unmovable) = await assigner.AssignAsync(request, cancellationToken);
        return new(node, migrations, unmovable);
    }

    private async Task<Drain> AddHaMovesAsync(
        Drain drain,
        AssignmentRequest request,
        CancellationToken cancellationToken
    )
    {
        Dictionary<GuestView, IReadOnlyList<string>> haTargets = [];
        List<UnmovableGuest> unmovable = [];
        foreach (var entry in drain.Unmovable)
        {
            var nodes = HaMigrationRules.IsRunningUnderHa(entry.Guest)
                ? await HaMigrationRules.GetMaintenanceTargetsAsync(
                    resolver.CreateHandle(request.Cluster, entry.Guest),
                    cancellationToken
                )
                : [];
            if (nodes.Count == 0)
            {
                unmovable.Add(entry);
            }
            else if (nodes.Except(request.Targets.Select(target => target.Name)).FirstOrDefault() is { } other)
            {
                unmovable.Add(entry.Append($"HA could move it to {other}, which is not a target node."));
            }
            else
            {
                haTargets[entry.Guest] = nodes;
            }
        }

        var (migrations, refused) = await assigner.AssignAsync(
            request with
            {
                Guests = [.. haTargets.Keys],
                Planned = drain.Migrations,
                HaTargets = haTargets,
            },
            cancellationToken
        );
        return drain with { Migrations = [.. drain.Migrations, .. migrations], Unmovable = [.. unmovable, .. refused] };
    }
}
