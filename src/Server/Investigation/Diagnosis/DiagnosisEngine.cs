using Jarvis.Safety;
using Jarvis.Server.Clusters.State;
using Jarvis.Server.Investigation.Changes;
using Jarvis.Server.Investigation.Diagnosis.Facts;
using Jarvis.Server.Investigation.Diagnosis.Rules;

namespace Jarvis.Server.Investigation.Diagnosis;

/// <summary>Applies the rules to the facts of a fault. It reads nothing itself.</summary>
internal static class DiagnosisEngine
{
    private const int MaxSummaryLength = 600;
    private const int MaxEvidence = 8;
    private const int MaxEvidenceLength = 400;

    /// <summary>The first match wins: explicit errors, then the state of storages, then load, then generic errors.</summary>
    private static readonly Func<Fault, RuleMatch?>[] OrderedRules =
    [
        FencingRule.Match,
        StaleLockRule.Match,
        SpaceRules.MatchTaskError,
        ShareRules.MatchTaskError,
        ProcessRules.MatchOutOfMemory,
        ProcessRules.MatchCrash,
        ShareRules.MatchOutage,
        SpaceRules.MatchFull,
        FailingDiskRule.Match,
        LoadRules.MatchNoisyNeighbor,
        LoadRules.MatchIoDelay,
        SpaceRules.MatchNearlyFull,
        TaskErrorRule.Match,
    ];

    public static DiagnosisResult Diagnose(string cluster, string target, Fault fault, IEnumerable<ChangeEntry> changes)
    {
        var deadline = fault.Failure?.Task.StartedAt ?? fault.At;
        fault = fault with
        {
            Changes = [.. changes.Where(c => (c.NotBefore ?? c.At) <= deadline).OrderByDescending(c => c.At)],
        };
        var explanation = ExplainWithoutFault(fault);
        RuleMatch? match = null;
        if (explanation is null)
        {
            var direct = OrderedRules.Select(rule => rule(fault)).FirstOrDefault(result => result is not null);
            match = RecentChangeRule.Match(fault, direct) ?? direct;
        }

        var summary = $"{DescribeFailure(fault)} {match?.Summary ?? explanation ?? "No cause was found."}".Trim();
        return new(
            cluster,
            target,
            fault.Symptom,
            fault.At,
            match?.Cause,
            PlainText.Shown($"{summary}{DescribeOtherFailures(fault, target)}", MaxSummaryLength),
            PlainText.Shown(match?.NextStep ?? SuggestNextStep(fault, explanation), MaxSummaryLength),
            [
                .. (match?.Evidence ?? [])
                    .Take(MaxEvidence)
                    .Select(evidence => evidence with { Text = PlainText.Shown(evidence.Text, MaxEvidenceLength) }),
            ],
            [.. fault.Facts.Sources.Select(source => new DiagnosisSource(source.Name, source.Error))]
        );
    }

    /// <summary>Returns the explanation if the symptom is the normal effect of a task.</summary>
    private static string? ExplainWithoutFault(Fault fault)
    {
        if (fault.Symptom is Symptom.Locked && StaleLockRule.FindHolder(fault) is { } holder)
        {
            return $"No fault was found: a running {holder.Type} task of {holder.User} holds the lock.";
        }

        if (fault is not { Symptom: Symptom.Stopped, Guest: { } guest })
        {
            return null;
        }

        var last = fault
            .Facts.Tasks.Where(task => task.Vmid == guest.Vmid && !task.HasFailed && task.StartedAt <= fault.At)
            .Where(task => IsStop(task) || FaultLocator.IsStart(task))
            .MaxBy(task => task.StartedAt);
        // An old stop request does not explain anything if the guest has run since, for example on another node.
        var isLatestEvent =
            last is not null
            && IsStop(last)
            && (last.StartedAt >= fault.From || guest.Status is "stopped" && !fault.Journal.Any(NamesGuest));
        return isLatestEvent ? $"No fault was found: {last!.User} requested the stop of {guest} ({last.Type})." : null;

        bool NamesGuest(JournalEntry entry) => entry.Message.Contains($"{guest.Vmid}.s", StringComparison.Ordinal);
    }

    private static bool IsStop(TaskFacts task) => task.Type is "qmstop" or "vzstop" or "qmshutdown" or "vzshutdown";

    private static string DescribeFailure(Fault fault) =>
        fault switch
        {
            { Symptom: Symptom.BackupFailed, Failure.Vmid: { } vmid } =>
                $"The backup of {fault.DescribeGuest(vmid)} failed.",
            { Symptom: Symptom.BackupFailed, Failure: { } job, Guest: { } guest } =>
                $"The backup job on {job.Task.Node}, the node of {guest}, failed.",
            { Symptom: Symptom.BackupFailed, Failure: { } job } => $"The backup job on {job.Task.Node} failed.",
            { Symptom: Symptom.BackupFailed } when HasUnreadTasks(fault) =>
                "No failed backup was found, but some tasks or their logs could not be read.",
            { Symptom: Symptom.BackupFailed } => "No failed backup was found in the last 7 days.",
            { Symptom: Symptom.StartFailed, Failure: not null } => $"{fault.Guest} failed to start.",
            { Guest: not null, Node.Online: false } => $"{fault.Node.Name}, the node of {fault.Guest}, is offline.",
            _ => "",
        };

    private static bool HasUnreadTasks(Fault fault) =>
        !fault.Facts.HasAllTasks
        || fault.Facts.Tasks.Any(task =>
            task is { Type: "vzdump", Vmid: null, HasFailed: true, Log.Count: 0 } && task.Node == fault.Node?.Name
        );

    private static string DescribeOtherFailures(Fault fault, string target)
    {
        if (fault.Failure is not { } failure || ResourceRef.Parse(target).Kind is ResourceKind.Guest)
        {
            return "";
        }

        var others = TaskFailure
            .FromTask(failure.Task)
            .Where(other => other.Vmid is not null && other.Vmid != failure.Vmid)
            .Select(other =>
                other.Error == failure.Error
                    ? fault.DescribeGuest(other.Vmid!.Value)
                    : $"{fault.DescribeGuest(other.Vmid!.Value)} with \"{PlainText.Shown(other.Error, 80)}\""
            )
            .ToList();
        return others.Count == 0 ? "" : $" Also failed in this job: {string.Join("; ", others)}.";
    }

    private static string SuggestNextStep(Fault fault, string? explanation) =>
        fault switch
        {
            _ when explanation is not null => "No action is needed.",
            { Node.Online: false } => $"Check the power, network and console of {fault.Node.Name}.",
            { Symptom: Symptom.BackupFailed } => "Read the backup job's log in the list of tasks.",
            { Guest: not null } => $"Check the logs inside {fault.Guest}, which Jarvis does not read.",
            _ => "Read the node's journal around that time.",
        };
}
