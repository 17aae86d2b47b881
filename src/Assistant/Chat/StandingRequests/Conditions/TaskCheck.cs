using Jarvis.Integrations.Clusters;
using Jarvis.Platform.Core;
using Jarvis.Safety;

namespace Jarvis.Assistant.Chat;

/// <summary>Waits until the matching Proxmox tasks have ended: those that are running, or else the next ones.</summary>
internal sealed class TaskCheck(StandingRequest request, IReadOnlyList<LiveCluster> clusters, DateTimeOffset now)
    : ConditionCheck(request, clusters, now)
{
    private const string BackupType = "vzdump";
    private const int MaxTasks = 50;

    private (string Noun, string? Verb) TaskKind =>
        Request.Condition switch
        {
            StandingCondition.BackupFinished => ("backup", BackupType),
            StandingCondition.MigrationFinished => ("migration", "migrate"),
            StandingCondition.RestoreFinished => ("restore", "restore"),
            _ => ("task", null),
        };

    private string Place =>
        Target.Kind switch
        {
            ResourceKind.Guest => $" of {TargetName}",
            ResourceKind.Node => $" on {TargetName}",
            _ => "",
        };

    public override void Prepare()
    {
        RequireNoPercent();
        if (Target.Kind is ResourceKind.Storage)
        {
            throw new WrongStateException("A task belongs to a guest or a node, not to a storage.", "storage");
        }
    }

    public override string Describe() =>
        $"Report when the {(Seen.Tasks.Count > 0 ? "running" : "next")} {TaskKind.Noun}{Place} has ended";

    protected override ConditionResult Evaluate()
    {
        var current = Clusters.Where(cluster => IsCurrent(cluster, Now)).ToList();
        foreach (var cluster in current)
        {
            var snapshot = cluster.Current;
            foreach (var task in snapshot.View.Tasks.Where(Matches))
            {
                var key = $"{cluster.Key}/{task.Upid}";
                var isRunning = task.State is TaskState.Running;
                var isNew = (isRunning || task.EndedAt > Request.CreatedAt) && Seen.Tasks.Count < MaxTasks;
                if (isNew || Seen.Tasks.ContainsKey(key))
                {
                    Seen.Tasks[key] = isRunning ? null : DescribeResult(task, snapshot);
                }
            }
        }

        if (Seen.Tasks.Count > 0 && !Seen.Tasks.ContainsValue(null))
        {
            return ConditionResult.Met(string.Join(' ', Seen.Tasks.Values.Distinct()));
        }

        return current.Count > 0 && current.Count == Clusters.Count ? ConditionResult.NotMet : ConditionResult.Unknown;
    }

    protected override string DescribeSeen()
    {
        if (Seen.Tasks.Count == 0)
        {
            return $"No {TaskKind.Noun}{Place} was seen.";
        }

        var open = DisplayFormat.Pluralize(Seen.Tasks.Values.Count(result => result is null), TaskKind.Noun);
        return string.Join(' ', [.. Seen.Tasks.Values.OfType<string>(), $"The end of {open} has not been seen."]);
    }

    /// <summary>A backup job is one task for all guests of a node, and does not name them.</summary>
    private static bool IsBackupJob(TaskView task) => task is { Type: BackupType, Target: "" };

    private bool Matches(TaskView task)
    {
        var isOfKind = TaskKind.Verb is { } verb
            ? TaskNames.GetVerb(task.Type) == verb
            : !TaskNames.IsConsole(task.Type);
        // An HA task only requests the migration.
        return isOfKind
            && task.Type is not "hamigrate"
            && Target.Kind switch
            {
                ResourceKind.Guest => task.Target == Target.Id || (IsBackupJob(task) && task.Node == Guest?.Node),
                ResourceKind.Node => task.Node == Target.NodeName,
                _ => true,
            };
    }

    /// <summary>Leaves out the task's error, which is untrusted text.</summary>
    private string DescribeResult(TaskView task, ClusterSnapshot snapshot)
    {
        var name = IsBackupJob(task)
            ? "The backup job"
            : TaskNames.Describe(task.Type, snapshot.FindGuestByVmidText(task.Target)?.DisplayName ?? "");
        var result = task.State switch
        {
            TaskState.Ok => "finished without errors",
            TaskState.Warning => "finished with warnings",
            TaskState.Failed => "failed",
            _ => "ended with an unknown result",
        };
        var caveat =
            IsBackupJob(task) && Target.Kind is ResourceKind.Guest
                ? $" Whether it includes {TargetName} was not checked."
                : "";
        return $"{name} on {task.Node} {result}.{caveat}";
    }
}
