using System.ComponentModel;
using System.ComponentModel.DataAnnotations;
using System.Text.RegularExpressions;
using Jarvis.Platform.Core;
using Jarvis.Proxmox;
using Jarvis.Proxmox.Wire;
using Jarvis.Safety;

namespace Jarvis.Integrations.Clusters;

/// <summary>Read-only tools for Proxmox tasks and their logs.</summary>
internal sealed class TaskTools(
    FanOutQuery fanOut,
    LiveClusters clusters,
    ErrorExplainer explainer,
    ClusterReaders readers
)
{
    private const int MaxTasks = 500;
    private const int MaxNames = 10;

    [Limit("Failed backup jobs in a list of tasks whose logs are read to name the guests")]
    private const int MaxExaminedJobs = 10;
    private static readonly TimeSpan LogCacheDuration = TimeSpan.FromMinutes(1);

    [
        Tool(Tier.Green, Scope = ScopeAccess.AnyScope),
        Description(
            "Lists recent Proxmox tasks, including running ones. Can filter by node, guest, kind and time, or to failed tasks."
        )
    ]
    [Examples(
        "show recent tasks",
        "which tasks failed",
        "is any task running right now",
        "task history of {guest}",
        "last {number} jobs on {node}",
        "is the migration finished yet",
        "what is Proxmox busy with",
        "any failed jobs today",
        "tasks on {node}",
        "tasks of {guest}",
        "did anything fail",
        "what failed last night",
        "did any task fail on {node}",
        "which tasks ended with an error",
        "show the last {number} tasks",
        "which jobs ran today",
        "is a backup running right now",
        "is the backup still running",
        "is the restore done",
        "did the backups fail",
        "did last night's backup succeed",
        "did the backups work last night",
        "how did the backups go",
        "were there any failed backups this week",
        "were any guests migrated",
        "has anything failed recently",
        "did anything go wrong with the tasks today",
        "show the last failed task",
        "is Proxmox doing anything at the moment",
        "how long did the backup take",
        "how many times did the backup of {guest} fail",
        "is a task stuck or hanging",
        "did the clone finish",
        "how far along is the backup",
        "how long did the migration take",
        "who started that task",
        "which user ran the shutdown of {guest}",
        "did the snapshot work",
        "which backups failed",
        "which guest takes the longest to back up",
        "show the error of the failed vzdump",
        "did the backup job finish in time",
        "which tasks are running",
        "show the failed tasks of this week",
        "are any jobs in progress",
        "did the backups finish",
        "the last vzdump log",
        "tasks by user",
        "who ran which task today",
        "duration of the backup jobs",
        "task errors on {node}",
        "did the restart that I did earlier finish",
        "did my last action work"
    )]
    [OfferedTo(Audiences.LargeChat)]
    [Headline(
        "{?@errors_only}{?more}At least {items#task} failed.",
        "{?@errors_only}{items#task} failed.",
        "{?@errors_only}No failed tasks.",
        "The last {items#task}[: {items.state:tally}].[{?!items(state=running)} None of them is running.]",
        "No matching tasks."
    )]
    [ShowTable(
        "items",
        "Task: description | state | node | startedAt | Duration: durationSeconds | user",
        "Notes: {?state!=ok}{exitStatus:raw}"
    )]
    public async Task<TaskPage> GetRecentTasksAsync(
        NodeName? node = null,
        [Target(Kind.Guest)] GuestRef? guest = null,
        [Range(1, MaxTasks)] int limit = 50,
        bool errorsOnly = false,
        TaskKind? kind = null,
        Moment? from = null,
        Moment? to = null,
        ClusterKey? cluster = null,
        CancellationToken cancellationToken = default
    )
    {
        // Proxmox filters by one exact type, but a kind has one type for VMs and another for containers.
        var perNode = kind is null && to is null ? limit : MaxTasks;
        var filter = new TaskFilter
        {
            Limit = perNode,
            VmId = guest?.Id.Value,
            ErrorsOnly = errorsOnly,
            IncludeRunning = !errorsOnly,
        };
        var rows = await fanOut.QueryNodesAsync<TaskRow>(
            node,
            cluster,
            async (client, target) =>
                [
                    .. (await client.GetNodeTasksAsync(target.Node, filter, cancellationToken)).Select(t =>
                        TaskRow.Create(target, t)
                    ),
                ],
            _ => 0,
            int.MaxValue,
            cancellationToken
        );
        var limitReached = rows
            .Items.GroupBy(t => (t.Cluster, t.Node))
            .Any(g => g.Count() >= perNode && !g.Any(t => t.StartedAt < from?.At));
        var visible = rows
            .Items.Where(t => clusters.Find(t.Cluster)?.CanSeeTask(t.Upid) is true)
            .Where(t => guest is null || clusters.Find(t.Cluster)?.IsTaskOfEarlierGuest(t.Upid) is false)
            .Where(t => kind is null || t.Type.Contains(GetTypePart(kind.Value), StringComparison.Ordinal))
            .Where(t => !(t.EndedAt < from?.At) && !(t.StartedAt >= to?.At))
            .ToList();
        var newest = visible.OrderByDescending(t => t.StartedAt).Take(limit).ToList();
        var failedJobs = newest
            .Where(t => (errorsOnly || kind is TaskKind.Backup) && t is { Type: "vzdump", Target: "", State: "error" })
            .Take(MaxExaminedJobs)
            .ToHashSet();
        var items = await Task.WhenAll(
            newest.Select(t =>
                failedJobs.Contains(t) ? NameFailedGuestsAsync(t, cancellationToken) : Task.FromResult(t)
            )
        );
        return new(items, limitReached || visible.Count > newest.Count, rows.Unread);
    }

    /// <summary>Only its log names the guests of a backup job.</summary>
    private async Task<TaskRow> NameFailedGuestsAsync(TaskRow job, CancellationToken cancellationToken)
    {
        if (clusters.Find(job.Cluster) is not { } cluster)
        {
            return job;
        }

        var (vmids, _) = await readers
            .For(cluster, CallerScope.Current)
            .ReadAsync(
                LogCacheDuration,
                client => ErrorExplainer.ListFailedBackupsAsync(client, Upid.Parse(job.Upid)),
                cancellationToken
            );
        var names = (
            from vmid in vmids ?? []
            let guest = ErrorExplainer.FindGuest(cluster, job.Type, vmid)
            let isSame = guest is not null && !cluster.Ledger.WasReplacedSince(guest.Vmid, job.StartedAt ?? default)
            where isSame || cluster.CanSeeAll()
            select isSame ? guest!.DisplayName : $"guest {vmid}"
        ).ToList();
        return names.Count == 0
            ? job
            : job with
            {
                Description = $"{job.Description}, failed for {NameList.Format(names, MaxNames)}",
            };
    }

    [
        Tool(Tier.Green, Scope = ScopeAccess.AnyScope),
        Description("The last lines of a task's log, its exit status and, if it failed, the known cause.")
    ]
    [Examples(
        "show the log of that task",
        "show the log of the task UPID",
        "output of the failed backup task",
        "what did the migration log say",
        "open the task log for this UPID",
        "error message of the last job"
    )]
    [OfferedTo(Audiences.SmallChat)]
    [Headline("{description}: [{exitStatus:sentence}][{?!exitStatus}{state}.]")]
    [ShowText("{explanation.cause}[ {explanation.nextStep}]")]
    [ShowLog("lines")]
    public Task<TaskLogExcerpt> GetTaskLogAsync(
        TaskId upid,
        [Range(1, 500)] int limit = 100,
        ClusterKey? cluster = null,
        CancellationToken cancellationToken = default
    )
    {
        var task = Upid.Parse(upid.Value);
        return NodeName.TryParse(task.Node, out var node)
            ? fanOut.QueryNodeAsync(
                node,
                cluster,
                async (client, target) =>
                {
                    var query = new TaskLogQuery(client, target.Cluster, explainer);
                    var (state, lines, explanation) = await query.ReadAsync(
                        task,
                        start: null,
                        limit,
                        cancellationToken
                    );
                    var shown = NodeSystemTools.TakeNewestLines([.. lines.Select(l => l.T ?? "")]);
                    var earlier = lines.Count == 0 ? 0 : lines[0].N - 1 + (lines.Count - shown.Count);
                    return new TaskLogExcerpt(
                        target.Key,
                        upid.Value,
                        TaskRow.Describe(target.Cluster, upid.Value, task.Type, task.Id),
                        task.User,
                        TaskRow.GetState(state.Status == "running", state.ExitStatus),
                        state.ExitStatus,
                        shown,
                        earlier
                    )
                    {
                        Explanation = explanation,
                    };
                },
                cancellationToken
            )
            : throw new InvalidOperationException("The UPID does not contain a valid node name.");
    }

    private static string GetTypePart(TaskKind kind) =>
        kind switch
        {
            TaskKind.Backup => "vzdump",
            TaskKind.Migration => "migrate",
            TaskKind.Restore => "restore",
            TaskKind.Clone => "clone",
            _ => "snapshot",
        };
}

/// <summary>A group of task types that is the same for VMs and containers.</summary>
public enum TaskKind
{
    Backup,
    Migration,
    Restore,
    Clone,
    Snapshot,
}

/// <summary>Tasks, newest first. <c>More</c> is set if there are older ones.</summary>
public sealed record TaskPage(IReadOnlyList<TaskRow> Items, bool More, IReadOnlyList<UnreadSource> Unread)
    : IQuotingResult
{
    public bool QuotesUntrustedText() => Unread.Count > 0 || Items.Any(task => task.QuotesUntrustedText());
}

public sealed partial record TaskRow(
    string Cluster,
    string Node,
    string Upid,
    string Description,
    string Type,
    string Target,
    string? User,
    DateTimeOffset? StartedAt,
    DateTimeOffset? EndedAt,
    [Unit(UnitKind.Seconds)] double? DurationSeconds,
    string State,
    string? ExitStatus
)
{
    internal static TaskRow Create(FanOutTarget target, ClusterTask task)
    {
        var startedAt = UnixTime.FromSeconds(task.StartTime);
        var endedAt = UnixTime.FromSeconds(task.EndTime);
        var running = task.IsRunning;
        return new(
            target.Key,
            task.Node ?? target.Node,
            task.Upid,
            Describe(target.Cluster, task.Upid, task.Type ?? "task", task.Id ?? ""),
            task.Type ?? "",
            task.Id ?? "",
            task.StartedBy,
            startedAt,
            endedAt,
            startedAt is { } from && endedAt is { } to ? (to - from).TotalSeconds : null,
            GetState(running, task.Status),
            running ? null : task.Status
        );
    }

    /// <summary>Names the task's guest, unless its VMID belongs to another guest by now.</summary>
    internal static string Describe(LiveCluster cluster, string upid, string type, string id)
    {
        var guest = cluster.Current.View.Guests.FirstOrDefault(guest => $"{guest.Vmid}" == id);
        return TaskNames.Describe(type, guest is null || cluster.IsTaskOfEarlierGuest(upid) ? id : guest.DisplayName);
    }

    internal static string GetState(bool running, string? exitStatus) =>
        running ? "running" : TaskResult.OutcomeOf(exitStatus).ToString().ToLowerInvariant();

    /// <summary>A failed task has its error as its status, and a target other than a guest can be a file name.</summary>
    internal bool QuotesUntrustedText() =>
        (ExitStatus is not null && !TaskReport.IsSuccessStatus(ExitStatus))
        || !Target.All(char.IsAsciiDigit)
        || (User is not null && !PlainUser().IsMatch(User));

    [GeneratedRegex(@"\A[A-Za-z0-9._-]{1,32}@[A-Za-z0-9._-]{1,32}(?:![A-Za-z0-9._-]{1,32})?\z")]
    private static partial Regex PlainUser();
}

/// <summary>The end of a task's log; <c>EarlierLines</c> counts those before it.</summary>
public sealed record TaskLogExcerpt(
    string Cluster,
    string Upid,
    string Description,
    string User,
    string State,
    string? ExitStatus,
    IReadOnlyList<string> Lines,
    [Unit(UnitKind.Count)] long EarlierLines
)
{
    /// <summary>Why the task failed, from its whole log.</summary>
    public TaskExplanation? Explanation { get; init; }
}
