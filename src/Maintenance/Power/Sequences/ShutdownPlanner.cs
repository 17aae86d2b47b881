using Jarvis.Integrations.Clusters;
using Jarvis.Operations.Nodes;
using Jarvis.Platform.Core;
using Jarvis.Safety;

namespace Jarvis.Maintenance.Power;

/// <summary>Checks and describes a shutdown before it is approved.</summary>
internal sealed class ShutdownPlanner(
    TargetResolver resolver,
    ShutdownSurveyor surveyor,
    ShutdownProtection protection,
    LongRunTracker runs
)
{
    public const string IncludeDescription =
        "protected targets to shut down too, as guest/VMID or node/NAME; administrators only";

    private static readonly TimeSpan CheckTimeout = TimeSpan.FromSeconds(3);

    public LiveCluster GetCluster(ClusterKey? key) =>
        resolver.GetClusters(key) is [var cluster]
            ? cluster
            : throw new WrongStateException("Specify the cluster.", "cluster");

    /// <exception cref="WrongStateException">A shutdown or start is running.</exception>
    public void RequireIdle(LiveCluster cluster)
    {
        if (runs.IsRunning(ClusterRuns.PowerSequence, cluster.Key))
        {
            throw new WrongStateException($"A shutdown or start is already running in {cluster.Entry.Name}.");
        }
    }

    /// <exception cref="WrongStateException">The cluster is unreachable.</exception>
    public static void RequireReachable(LiveCluster cluster)
    {
        if (TargetResolver.GetReadProblem(cluster) is not null)
        {
            throw new WrongStateException($"Cannot shut down {cluster.Entry.Name}: the cluster is unreachable.");
        }
    }

    /// <summary>Returns the nodes that run. One whose statistics are stale still does.</summary>
    /// <exception cref="WrongStateException">The cluster is unreachable.</exception>
    public static List<string> GetRunningNodes(LiveCluster cluster)
    {
        RequireReachable(cluster);
        return
        [
            .. cluster
                .Current.View.Nodes.Where(n => !n.Missing && n.Status is not NodeStatus.Offline)
                .Select(n => n.Name),
        ];
    }

    public static List<PlannedTarget> GetTargets(LiveCluster cluster, IEnumerable<string> nodes) =>
        [.. nodes.Select(node => new PlannedTarget(new(Kind.Node, node, cluster.Key), Effect.Interrupts))];

    public static bool HasHaGuests(LiveCluster cluster, IEnumerable<string> nodes) =>
        cluster.Current.View.Guests.Any(g =>
            g is { Missing: false, HaState: not (null or "ignored") } && nodes.Contains(g.Node)
        );

    /// <summary>Plans the shutdown of one node, or with null of all.</summary>
    /// <exception cref="WrongStateException">The shutdown is not possible or not safe.</exception>
    public async Task<(Plan Plan, ShutdownSurvey Survey)> PlanAsync(
        LiveCluster cluster,
        string? node,
        bool isOnBattery,
        CancellationToken cancellationToken
    )
    {
        RequireIdle(cluster);
        if (runs.IsRunning(ClusterRuns.RollingUpdate, cluster.Key))
        {
            throw new WrongStateException($"A rolling update is running in {cluster.Entry.Name}. Pause it first.");
        }

        var running = GetRunningNodes(cluster);
        var nodes = node is null ? running : running.FindAll(name => name == node);
        if (nodes.Count == 0)
        {
            throw new WrongStateException($"{node ?? cluster.Entry.Name} is not online.")
            {
                Cause = CauseCode.NodeOffline,
            };
        }

        var survey = await surveyor.PreviewAsync(cluster, nodes, isOnBattery, cancellationToken);
        if (await FindMissingPrivilegeAsync(cluster, survey, cancellationToken) is { } denial)
        {
            throw new WrongStateException(
                $"Cannot shut down {node ?? cluster.Entry.Name}. {denial.Message}"
            ).WithFixCommands(denial.Commands);
        }

        var remaining = running.Except(nodes).ToList();
        if (node is not null && remaining.Count > 0)
        {
            await RequireSafeForOtherNodesAsync(cluster, node, remaining, survey.Ceph is not null, cancellationToken);
        }

        var hasHa = HasHaGuests(cluster, nodes);
        var guestCount = Plural.Format(survey.Guests.Count(guest => guest.WasRunning), "running guest");
        var consent = isOnBattery
            ? "The power plan shuts it down too, last."
            : "It is shut down only if an administrator includes it.";
        var headline = node is null ? $"Shut down {cluster.Entry.Name}" : $"Shut down {node} and its {guestCount}";
        var plan = new Plan
        {
            Summary = node is null
                ? $"{headline}: {guestCount} and {Plural.Format(nodes.Count, "node")}."
                : $"{headline}.",
            Headline = headline,
            Changes = [.. ShutdownPlanText.GetShutdownChanges(survey, hasHa)],
            Touches = GetTargets(cluster, nodes),
            WarningDetails =
            [
                .. (await protection.ListAsync(cluster, nodes, cancellationToken))
                    .Where(target => target.IsRunning)
                    .Select(target => new PlanWarning($"{target.Reason} {consent}")
                    {
                        ProtectedTarget = target.ToTarget(cluster.Key),
                    }),
                .. DescribeOtherGuests(survey, remaining),
                .. ShutdownPlanText.GetShutdownWarnings(cluster, survey, node is null),
            ],
            Duration = ShutdownPlanText.DescribeDuration(survey, hasHa),
            Undo = "click Start on the Power page, which also restores HA and Ceph",
        };
        return (plan, survey);
    }

    /// <summary>Explains the first privilege that the token lacks. Null if it has all, or if that cannot be read.</summary>
    public async Task<PermissionDenial?> FindMissingPrivilegeAsync(
        LiveCluster cluster,
        ShutdownSurvey survey,
        CancellationToken cancellationToken
    )
    {
        if (survey.Permissions is not { } permissions)
        {
            return null;
        }

        (bool IsNeeded, string Path, string Privilege)[] requirements =
        [
            (true, "/nodes", "Sys.PowerMgmt"),
            (survey.Guests.Count > 0, "/vms", "VM.PowerMgmt"),
            (survey.Guests.Count > 0, "/vms", "VM.Config.Options"),
            (HasHaGuests(cluster, survey.Nodes.Select(node => node.Name)), "/", "Sys.Console"),
            (await NeedsLrmRestartAsync(cluster, survey, cancellationToken), "/nodes", "Sys.Modify"),
            (survey.Ceph is { IsNooutSet: false }, "/", "Sys.Modify"),
        ];
        return requirements
            .Where(requirement => requirement.IsNeeded && !IsGranted(requirement.Path, requirement.Privilege))
            .Select(missing =>
                PermissionDenial.ForPrivileges(resolver.GetTokenId(cluster), missing.Path, [missing.Privilege])
            )
            .FirstOrDefault();

        // A privilege on nodes or guests can be granted on single ones, or through a pool.
        bool IsGranted(string path, string privilege) =>
            permissions.Any(entry => (path != "/" || entry.Key == "/") && entry.Value.ContainsKey(privilege));
    }

    /// <summary>Whether an HA watchdog could reset a node while the node stops a guest that Jarvis needs to the end.</summary>
    private async Task<bool> NeedsLrmRestartAsync(
        LiveCluster cluster,
        ShutdownSurvey survey,
        CancellationToken cancellationToken
    )
    {
        var nodes = survey.Guests.Where(guest => guest.WasRunning && guest.StopsWithNode).Select(guest => guest.Node);
        if (survey.Nodes.Count < 2 || !HasHaGuests(cluster, nodes))
        {
            return false;
        }

        var (rows, _) = await OptionalPlanRead.TryAsync(
            resolver.GetClient(cluster).GetHaStatusNowAsync,
            CheckTimeout,
            resolver.GetClient(cluster).TimeoutClock,
            cancellationToken
        );
        return rows is not null && !HaPowerSteps.SupportsDisarming(rows);
    }

    private static IEnumerable<PlanWarning> DescribeOtherGuests(ShutdownSurvey survey, List<string> remaining)
    {
        if (survey.Nodes.FirstOrDefault(node => node.RunsJarvis) is { } own)
        {
            yield return $"Jarvis runs on {own.Name} and stops with it. Jarvis cannot wake that node.";
        }

        foreach (
            var guest in survey.Guests.Where(g =>
                remaining.Count > 0 && g is { WasRunning: true, ServedStorages.Count: > 0 }
            )
        )
        {
            var storages = string.Join(", ", guest.ServedStorages);
            yield return new($"{guest.GetDisplayName()} provides {storages}, which the other nodes will lose.")
            {
                Cause = CauseCode.Dependents,
            };
        }
    }

    private async Task RequireSafeForOtherNodesAsync(
        LiveCluster cluster,
        string node,
        List<string> remaining,
        bool hasCeph,
        CancellationToken cancellationToken
    )
    {
        var client = resolver.GetClient(cluster);
        var votes = await QuorumVotes.ReadAsync(
            client,
            cluster,
            new HashSet<string>(StringComparer.Ordinal) { node },
            cancellationToken
        );
        if (votes.Remaining < votes.Needed && HasHaGuests(cluster, remaining))
        {
            throw new WrongStateException(
                $"Cannot shut down {node}: the cluster would lose quorum, and HA would reset the other nodes. "
                    + "Shut down the whole cluster instead."
            )
            {
                Cause = CauseCode.NoQuorum,
            };
        }

        var state = hasCeph ? await CephNodeState.ReadAsync(client, node, cancellationToken) : null;
        foreach (var (service, id) in state?.GetDaemons(node) ?? [])
        {
            if (await client.CheckCephStopAsync(node, service, id, cancellationToken) is { Safe: not true } check)
            {
                throw new WrongStateException(
                    $"Cannot shut down {node}: Ceph reports that stopping {service}.{id} is not safe "
                        + $"({check.Status ?? "no reason given"}). Wait for Ceph to recover, or shut down the whole cluster."
                );
            }
        }
    }
}
