using System.Globalization;
using Jarvis.Integrations.Clusters;
using Jarvis.Platform.Core;

namespace Jarvis.Monitoring.Problems;

/// <summary>Everything that decides the health of one cluster.</summary>
internal sealed record HealthInputs(ClusterSnapshot Snapshot)
{
    public DateTimeOffset Now { get; init; }

    public bool IsPaused { get; init; }
    public bool FirstChecksFinished { get; init; }
    public bool IsStoreUnavailable { get; init; }

    /// <summary>A shutdown raises no alerts, so their absence proves nothing while it is open.</summary>
    public OpenShutdown? OpenShutdown { get; init; }

    /// <summary>The background jobs of the server that are failing.</summary>
    public IReadOnlyList<string> FailingJobs { get; init; } = [];

    public IReadOnlyList<Alert> Alerts { get; init; } = [];
    public IReadOnlyList<Incident> Incidents { get; init; } = [];

    /// <summary>The problems of backup servers and UPSes.</summary>
    public IReadOnlyList<Problem> DeviceProblems { get; init; } = [];

    public IReadOnlyList<UncheckedItem> Unchecked { get; init; } = [];

    /// <summary>Whether a state that a user chose explains a fault, given its alert kind and target.</summary>
    public Func<string, string, bool> IsExpected { get; init; } = static (_, _) => false;
}

/// <summary>Computes the health state of a cluster.</summary>
internal static class HealthEvaluator
{
    [Limit("Problems, and pending fixes, that a cluster's health state lists")]
    public const int MaxListed = 50;
    private const double NearlyFull = 0.9;

    public static HealthDetails Evaluate(HealthInputs inputs)
    {
        var problems = FindProblems(inputs);
        var fixes = inputs
            .Incidents.Where(incident => incident is { State: IncidentState.Proposed, Proposal: not null })
            .OrderBy(incident => incident.OpenedAt)
            .Select(incident => new PendingFix(
                incident.Id,
                incident.Summary,
                incident.Proposal!.Description,
                incident.Approval
            ))
            .ToList();
        var (level, summary) = Summarize(inputs, problems);
        var state = new HealthState(
            inputs.Snapshot.View.Key,
            level,
            summary,
            inputs.FirstChecksFinished,
            problems.Count,
            inputs.Alerts.Count,
            inputs.Incidents.Count,
            fixes.Count,
            inputs.Unchecked.Count
        )
        {
            IsShutDown =
                inputs is { Snapshot.View.Header.UnreachableSince: not null, OpenShutdown.ExplainsSilence: true },
        };
        return new(state, [.. problems.Take(MaxListed).Select(ToHealthProblem)], [.. fixes.Take(MaxListed)]);
    }

    private static (HealthLevel Level, string Summary) Summarize(HealthInputs inputs, List<Problem> problems)
    {
        if (GetUnknownReason(inputs) is { } reason)
        {
            return (HealthLevel.Unknown, reason);
        }

        if (problems.Count > 0)
        {
            var more = problems.Count > 1 ? $" {Count(problems.Count - 1, "more problem")}." : "";
            return (problems[0].Level, $"{problems[0].TrustedTitle}.{more}");
        }

        if (inputs.IsStoreUnavailable)
        {
            return (HealthLevel.Unknown, "Alerts are suspended: Jarvis cannot use its databases. Check its data disk.");
        }

        if (inputs.OpenShutdown is { } shutdown)
        {
            return (HealthLevel.Unknown, shutdown.Summary);
        }

        if (!inputs.FirstChecksFinished)
        {
            return (HealthLevel.Checking, "The first checks have not finished yet.");
        }

        var view = inputs.Snapshot.View;
        if (view.Header.Quorate is null)
        {
            return (HealthLevel.Unknown, "The quorum state is unknown.");
        }

        var running = view.Guests.Count(guest => guest is { Status: GuestStatus.Running, Missing: false });
        return (
            HealthLevel.Healthy,
            $"All is well: {Count(view.Nodes.Count, "node")} online, {Count(running, "guest")} running."
        );
    }

    private static string? GetUnknownReason(HealthInputs inputs) =>
        inputs.Snapshot.View switch
        {
            _ when inputs.IsPaused => "Monitoring of this cluster is paused.",
            { Header.UnreachableSince: { } since } when inputs.OpenShutdown is { ExplainsSilence: true } shutdown =>
                $"{shutdown.Summary} It has been unreachable since {Timestamps.FormatExact(since)}.",
            { Header.UnreachableSince: { } since } =>
                $"The cluster has been unreachable since {Timestamps.FormatExact(since)}.",
            { Header.ObservedAt: null } => "The cluster has not been polled yet.",
            { Header.Access: { CanSeeNodes: false } or { CanSeeGuests: false } } =>
                "The API token lacks the privileges to see the cluster.",
            { Nodes.Count: 0 } => "No node is known yet.",
            _ => null,
        };

    /// <summary>Returns one problem per cause, worst first.</summary>
    public static List<Problem> FindProblems(HealthInputs inputs)
    {
        var problems = new ProblemLinker(inputs.Alerts, inputs.Incidents).Problems.ConvertAll(parts =>
            ProblemFactory.Create(parts, inputs.Snapshot, inputs.Now)
        );
        var subjects = inputs
            .Alerts.Select(alert => ProblemLinker.GetSubject(alert.Kind, alert.Target))
            .Concat(inputs.Incidents.Select(incident => ProblemLinker.GetSubject(incident.Kind, incident.Target)))
            .ToHashSet();
        var failedChecks = inputs
            .Unchecked.Where(item => item.IsError && IsOnline(inputs.Snapshot, FindNode(inputs.Snapshot, item.Target)))
            .Select(item => (AlertKinds.CheckFailed, item.Target, HealthLevel.Warning));
        foreach (var (kind, target, level) in FindSnapshotProblems(inputs.Snapshot).Concat(failedChecks))
        {
            var isExpected = inputs.IsExpected(kind, target) || IsPartOfShutdown(inputs, kind, target);
            var isExplained =
                kind is AlertKinds.CheckFailed
                && subjects.Contains(ProblemLinker.GetSubject(AlertKinds.StorageOffline, target));
            if (!isExpected && !isExplained && subjects.Add(ProblemLinker.GetSubject(kind, target)))
            {
                var problem = ProblemFactory.CreateFault(inputs.Snapshot, kind, target, level);
                var failed =
                    kind is AlertKinds.CheckFailed
                        ? inputs.Unchecked.FirstOrDefault(item => item.IsError && item.Target == target)
                        : null;
                problems.Add(
                    failed is null
                        ? problem
                        : problem with
                        {
                            Cause = $"Cannot check {failed.Check}: {failed.Reason}",
                            IsDescriptionTrusted = false,
                        }
                );
            }
        }

        // Without the stores, the state is unknown, and their outage explains the jobs.
        if (inputs.FailingJobs.Count > 0 && !inputs.IsStoreUnavailable)
        {
            problems.Add(ProblemFactory.CreateForFailingJobs(inputs.FailingJobs));
        }

        return ProblemFactory.Sort(problems.Concat(inputs.DeviceProblems));
    }

    private static bool IsPartOfShutdown(HealthInputs inputs, string kind, string target)
    {
        if (inputs.OpenShutdown is not { } shutdown)
        {
            return false;
        }

        return kind is AlertKinds.QuorumLost
            ? shutdown.ExplainsQuorumLoss
            : FindNode(inputs.Snapshot, target) is { } node && shutdown.Nodes.Contains(node);
    }

    private static HealthProblem ToHealthProblem(Problem problem)
    {
        var detail = problem switch
        {
            { Kind: ProblemKind.BackgroundJob } => problem.Fix.Advice,
            { Since: null } => null,
            _ => problem.Summary,
        };
        return new(problem.Level, problem.Target, problem.TrustedTitle, detail, problem.IncidentId) { Id = problem.Id };
    }

    /// <summary>Faults that are visible before their alert is raised, or while a maintenance window suppresses it.</summary>
    private static IEnumerable<(string Kind, string Target, HealthLevel Level)> FindSnapshotProblems(
        ClusterSnapshot snapshot
    )
    {
        var view = snapshot.View;
        if (view.Header.Quorate is false)
        {
            yield return (AlertKinds.QuorumLost, ResourceRef.Cluster, HealthLevel.Critical);
        }

        if (view.Header.Access is { CanSeeNodes: true, CanSeeGuests: true, Missing.Count: > 0 })
        {
            yield return (ProblemKind.PartlyVisible, ResourceRef.Cluster, HealthLevel.Warning);
        }

        foreach (var node in view.Nodes)
        {
            if (GetFault(node) is { } kind)
            {
                var level = kind is AlertKinds.NodeOffline ? HealthLevel.Critical : HealthLevel.Warning;
                yield return (kind, node.Ref, level);
            }
        }

        // The guests and storages of a node that is down are part of that node's problem.
        foreach (var guest in view.Guests.Where(guest => !guest.Template && IsOnline(snapshot, guest.Node)))
        {
            if (GetFault(guest) is { } kind)
            {
                var level = HaltReasons.IsFault(guest.Halt) ? HealthLevel.Critical : HealthLevel.Warning;
                yield return (kind, guest.Ref, level);
            }
        }

        foreach (var storage in view.Storages.Where(storage => IsOnline(snapshot, storage.Node)))
        {
            if (GetFault(storage) is { } kind)
            {
                yield return (kind, storage.Ref, HealthLevel.Warning);
            }
        }
    }

    private static string? GetFault(NodeView node) =>
        node switch
        {
            { Missing: true } => AlertKinds.NodeMissing,
            { Status: NodeStatus.Offline } => AlertKinds.NodeOffline,
            { Status: NodeStatus.Unknown } => AlertKinds.NodeNotReporting,
            _ => null,
        };

    private static string? GetFault(GuestView guest) =>
        guest switch
        {
            { Missing: true } => AlertKinds.GuestMissing,
            { Halt: "io-error" } => AlertKinds.GuestDiskError,
            _ when HaltReasons.IsFault(guest.Halt) => AlertKinds.GuestInternalError,
            { Status: GuestStatus.Unknown } => AlertKinds.GuestUnreachable,
            { HaState: "error" } => AlertKinds.HighAvailability,
            _ => null,
        };

    private static string? GetFault(StorageView storage) =>
        storage switch
        {
            { Missing: true } or { Status: StorageStatus.Unavailable } => AlertKinds.StorageOffline,
            { Status: StorageStatus.Unknown } => AlertKinds.CheckFailed,
            { Used: { } used, Total: { } total } when total > 0 && used > NearlyFull * total => AlertKinds.StorageFull,
            _ => null,
        };

    private static string? FindNode(ClusterSnapshot snapshot, string target)
    {
        var resource = ResourceRef.Parse(target);
        return resource.Vmid is { } vmid
            ? snapshot.Guest(vmid)?.Node
            : resource.NodeName ?? resource.StorageParts?.Node;
    }

    private static bool IsOnline(ClusterSnapshot snapshot, string? node) =>
        node is null || snapshot.Node(node) is { Status: NodeStatus.Online, Missing: false };

    private static string Count(int count, string noun) =>
        string.Create(CultureInfo.InvariantCulture, $"{count:N0} {noun}{(count == 1 ? "" : "s")}");
}
