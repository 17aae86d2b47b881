using Jarvis.Integrations.Clusters;
using Jarvis.Proxmox;
using Microsoft.Extensions.Options;

namespace Jarvis.Monitoring.Problems;

/// <summary>Reports tasks that failed with a known error, unless Jarvis started them or another alert reports them.</summary>
[AlertKind(Kind, "has a failed task", Cleared = "{name} has no recent failed task.")]
internal sealed class TaskPatrol(
    ClusterReaders readers,
    ErrorExplainer explainer,
    DuplicateFilter duplicates,
    AlertStore alerts,
    IOptions<KnownErrorsOptions> options,
    TimeProvider time
) : IAlertCheck
{
    public const string Kind = "task-failed";
    private const int MaxLogsPerPass = 5;
    private const int MaxLogLines = 2_000;

    /// <summary>A user who sees the error in Proxmox gets time to try again.</summary>
    [Limit("Time after which a task that failed with a known error raises an alert")]
    private static readonly TimeSpan RetryTime = TimeSpan.FromMinutes(3);

    /// <summary>Longer than the time between two runs of a daily task.</summary>
    [Limit("Duration of the alert for a failed daily package or certificate task")]
    private static readonly TimeSpan DailyTaskPeriod = TimeSpan.FromHours(30);

    private static readonly string[] DailyTypes = ["aptupdate", "acmerenew"];

    /// <summary>By UPID. A task stays here after it has left the cluster's short list.</summary>
    private readonly Dictionary<string, Failure> _failures = new(StringComparer.Ordinal);

    public TimeSpan Interval => PeriodicChecks.RoutineInterval;

    public async Task<IReadOnlyList<AlertCondition>?> EvaluateAsync(
        AlertCheckContext context,
        CancellationToken cancellationToken
    )
    {
        if (!options.Value.Patrol)
        {
            return [];
        }

        var cluster = context.Cluster;
        Observe(cluster, context.Previous);
        var due = _failures.Values.Where(f => f.IsPending && time.GetUtcNow() - f.Task.EndedAt >= RetryTime);
        foreach (var failure in due.OrderByDescending(f => f.Task.EndedAt).Take(MaxLogsPerPass).ToList())
        {
            await ExamineAsync(cluster, failure, cancellationToken);
        }

        var conditions = _failures.Values.OrderByDescending(f => f.Task.EndedAt).Select(f => f.Condition);
        return
        [
            .. conditions
                .OfType<AlertCondition>()
                .DistinctBy(condition => condition.Identity)
                .Select(c => JoinStaleLock(cluster, c)),
        ];
    }

    /// <summary>A lock counts as stale only long after it has made a task fail.</summary>
    private AlertCondition JoinStaleLock(LiveCluster cluster, AlertCondition condition)
    {
        var key = (AlertKinds.StaleLock, condition.Target);
        var isLocked = alerts.Active.Any(alert => alert.Cluster == cluster.Key && (alert.Kind, alert.Target) == key);
        return isLocked ? condition with { Parent = key } : condition;
    }

    private void Observe(LiveCluster cluster, IReadOnlyList<AlertCondition> previous)
    {
        foreach (var condition in previous)
        {
            if (condition.GetFacts<FailedTaskFacts>()?.Task is { } task)
            {
                _failures.TryAdd(task.Upid, new(task) { IsPending = false, Condition = condition });
            }
        }

        var tokenId = readers.GetTokenId(cluster);
        foreach (var task in cluster.Current.View.Tasks)
        {
            var wasCancelled = task.ExitStatus is "interrupted by signal" or "received interrupt";
            if (
                task.State is TaskState.Failed
                && !wasCancelled
                && task.User != tokenId
                // Backups have their own alert, and a console fails when its window is closed.
                && task.Type is not "vzdump"
                && !TaskNames.IsConsole(task.Type)
            )
            {
                _failures.TryAdd(task.Upid, new(task));
            }
        }

        foreach (var (upid, failure) in _failures.ToList())
        {
            var task = failure.Task;
            var period = DailyTypes.Contains(task.Type) ? DailyTaskPeriod : JournalPatrol.QuietPeriod;
            if (!(time.GetUtcNow() - task.EndedAt < period))
            {
                _failures.Remove(upid);
            }
            else if (TaskSettlement.IsSettled(cluster, task.Type, task.Target, task.Node, task.EndedAt))
            {
                failure.IsPending = false;
                failure.Condition = null;
            }
        }
    }

    private async Task ExamineAsync(LiveCluster cluster, Failure failure, CancellationToken cancellationToken)
    {
        var task = failure.Task;
        var upid = Upid.Parse(task.Upid);
        var log = await readers
            .For(cluster, CallerScope.Jarvis)
            .TryReadInBackgroundAsync(
                client => client.GetTaskLogTailAsync(upid, MaxLogLines, cancellationToken),
                cancellationToken
            );
        var error = explainer.Explain(upid, task.ExitStatus ?? "", (log ?? []).Select(line => line.T ?? ""));
        if (error?.Id is null)
        {
            failure.IsPending = log is null;
            return;
        }

        var guest = ErrorExplainer.FindGuest(cluster, task.Type, task.Target);
        var recent = await duplicates.ListAlertsAsync(cluster.Key, task.StartedAt, cancellationToken);
        var hasOwnAlert = recent.Exists(alert =>
            alert.IsOpen
            && alert.Target == guest?.Ref
            && alert.Kind is AlertKinds.HighAvailability or AlertKinds.GuestCrashed or AlertKinds.GuestFlapping
        );
        failure.IsPending = false;
        if (!hasOwnAlert && !DuplicateFilter.IsCovered(error, task.Node, recent))
        {
            failure.Condition = CreateCondition(task, guest, error);
        }
    }

    private static LiveText DescribeFailure(TaskView task, GuestView? guest)
    {
        var name = TaskNames.Describe(task.Type, guest?.DisplayName ?? task.Target);
        return LiveText.Import(TaskNames.DescribeState(task.Type, name, task.Node, "failed"), guest?.LiveName ?? "");
    }

    private AlertCondition CreateCondition(TaskView task, GuestView? guest, ErrorExplanation error) =>
        new(
            Kind,
            guest is null ? ResourceRef.Node(task.Node) : ResourceRef.Guest(guest.Vmid),
            task.Node,
            guest?.DisplayName ?? task.Node,
            AlertSeverity.Warning,
            $"{DescribeFailure(task, guest)}: {error.Title}.",
            [new("log", error.Line, At: task.EndedAt), new("task", task.Upid), .. Evidence.FromExplanation(error)]
        )
        {
            Item = task.Type,
            CauseKeys = [error.CauseKey],
            Facts = AlertFacts.Write(
                new FailedTaskFacts(task with { ExitStatus = null }, explainer.CreateOffer(error.Fix, guest, task.Node))
                {
                    Command = error.CreateCommand(guest?.Vmid, task.Node),
                }
            ),
        };

    private sealed class Failure(TaskView task)
    {
        public TaskView Task => task;

        /// <summary>Whether the log is still to be read.</summary>
        public bool IsPending { get; set; } = true;

        public AlertCondition? Condition { get; set; }
    }
}

/// <summary>Extends <see cref="KnownErrorFacts"/> with the task, so that its alert ends correctly after a restart.</summary>
internal sealed record FailedTaskFacts(TaskView? Task, OfferedFix? Offer)
{
    public FixCommand? Command { get; init; }
}
