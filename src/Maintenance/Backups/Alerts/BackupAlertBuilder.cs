using Jarvis.Integrations.Clusters;
using Jarvis.Monitoring.Problems;
using AlertKey = (string Kind, string Target);

namespace Jarvis.Maintenance.Backups;

/// <summary>Turns verdicts into alert conditions. The guests that one cause affects get a common parent.</summary>
/// <param name="view">The cluster.</param>
/// <param name="previous">The last result.</param>
/// <param name="offlineStorages">The targets of the active alerts for unavailable storages.</param>
/// <param name="createOffer">Completes the fix of a known error for a guest and its node.</param>
/// <param name="findJobName">Returns the name of the job that started a task, if that is known.</param>
internal sealed class BackupAlertBuilder(
    ClusterView view,
    IReadOnlyList<AlertCondition> previous,
    IReadOnlySet<string> offlineStorages,
    Func<ErrorFix?, GuestView, string, OfferedFix?> createOffer,
    Func<BackupRun, string?>? findJobName = null
)
{
    private const int MaxTasks = 4;
    private const int MaxGuestsInFacts = 100;

    private readonly Dictionary<AlertKey, AlertCondition> _previous = previous
        .DistinctBy(condition => condition.Key)
        .ToDictionary(condition => condition.Key);

    private readonly List<AlertCondition> _conditions = [];

    /// <param name="verdicts">The verdicts of all guests.</param>
    /// <param name="failedJobs">The failed tasks that are no guest's own failure, newest first.</param>
    /// <param name="lastKnown">The backups, including those last seen on storages that are now unreadable.</param>
    public IReadOnlyList<AlertCondition> Build(
        List<BackupVerdict> verdicts,
        List<BackupRun> failedJobs,
        BackupInventory? lastKnown
    )
    {
        var failed = verdicts.FindAll(verdict => verdict.Failure is not null);
        var jobParents = AddFailedJobs(failedJobs, failed);
        var failureParents = AddFailedGuests(failed, jobParents);
        List<AlertCondition?> byStorage = [];
        foreach (var verdict in verdicts)
        {
            // An unreadable storage neither raises nor clears an alert.
            var guest = verdict.Guest;
            var mayHideDamage = verdict.IsIncomplete || lastKnown?.HasUnreadableBackups(guest) is true;
            var overdue = WithStorage(verdict.Overdue, verdict.OverdueStorage)
                ?? Keep(AlertKinds.BackupOverdue, guest, verdict.IsIncomplete);
            if (verdict.Failure is null)
            {
                byStorage.Add(overdue);
            }
            else
            {
                Add(overdue, failureParents[guest.Vmid]);
            }

            Add(verdict.FailedRestoreTest, null);
            byStorage.Add(
                WithStorage(verdict.FailedVerification, verdict.FailedVerificationStorage)
                    ?? Keep(BackupDamageCheck.VerificationKind, guest, mayHideDamage)
            );
            byStorage.Add(
                WithStorage(verdict.MissingKey, verdict.MissingKeyStorage)
                    ?? Keep(BackupDamageCheck.KeyKind, guest, mayHideDamage)
            );
        }

        var overdueByParent = _conditions.Where(c => c.Kind is AlertKinds.BackupOverdue).ToLookup(c => c.Parent);
        return
        [
            .. _conditions
                .Select(condition => BackupAlertGroups.AddOverdue(condition, [.. overdueByParent[condition.Key]]))
                .Concat(new BackupAlertGroups(view).Group(byStorage.OfType<AlertCondition>()))
                .DistinctBy(condition => condition.Key),
        ];
    }

    private static AlertCondition? WithStorage(AlertCondition? condition, string? storage) =>
        condition is null || storage is null
            ? condition
            : condition with
            {
                Facts = AlertFacts.Write(new BackupStorageFacts(storage)),
            };

    private AlertCondition? Keep(string kind, GuestView guest, bool isUnknown) =>
        isUnknown ? _previous.GetValueOrDefault((kind, guest.Ref)) : null;

    private void Add(AlertCondition? condition, AlertKey? parent)
    {
        if (condition is not null)
        {
            _conditions.Add(condition with { Parent = parent });
        }
    }

    /// <summary>Adds one alert per node. Returns the top alert for each task, by task ID.</summary>
    private Dictionary<string, AlertKey> AddFailedJobs(List<BackupRun> failedJobs, List<BackupVerdict> failed)
    {
        Dictionary<string, AlertKey> parents = [];
        foreach (var sameStorage in failedJobs.GroupBy(run => run.Task.Node).GroupBy(runs => runs.First().Storage))
        {
            // A job fails on every node that cannot reach its storage.
            var storage = sameStorage.Key;
            var upids = sameStorage.SelectMany(runs => runs).Select(run => run.Task.Upid).ToHashSet<string?>();
            var guests = failed.FindAll(verdict => upids.Contains(verdict.Failure!.Upid));
            AlertKey? first = null;
            foreach (var runs in sameStorage.OrderBy(runs => runs.Key, StringComparer.Ordinal))
            {
                var parent = FindOfflineStorage(storage, runs.Key) ?? first;
                var condition = CreateFailedJob([.. runs], parent is null ? guests : []);
                Add(condition, parent);
                first ??= storage is null || parent is not null ? null : condition.Key;
                foreach (var run in runs)
                {
                    parents[run.Task.Upid] = parent ?? condition.Key;
                }
            }
        }

        return parents;
    }

    /// <summary>Returns the parent of each guest's alert, by VMID.</summary>
    private Dictionary<int, AlertKey?> AddFailedGuests(
        List<BackupVerdict> failed,
        Dictionary<string, AlertKey> jobParents
    )
    {
        var parents = failed.ToDictionary(
            verdict => verdict.Guest.Vmid,
            verdict =>
                jobParents.TryGetValue(verdict.Failure!.Upid ?? "", out var job)
                    ? job
                    : FindOfflineStorage(verdict.Failure.Storage, verdict.Guest.Node)
        );

        // Failures belong together if they are of one task, or of the jobs that write to one storage.
        var withoutParent = failed.FindAll(verdict =>
            parents[verdict.Guest.Vmid] is null && verdict.Failure!.Storage is not null
        );
        var byTask = withoutParent.ToLookup(verdict => verdict.Failure!.Upid);
        var groups = withoutParent
            .Where(verdict => verdict.IsFailureScheduled || byTask[verdict.Failure!.Upid].Skip(1).Any())
            .GroupBy(verdict => verdict.Failure!.Storage!)
            .Select(SelectMainCause)
            .Where(members => members.Count > 1)
            .ToList();
        foreach (var members in groups)
        {
            var condition = FindStorage(members[0].Failure!.Storage, members[0].Guest.Node) is { } storage
                ? CreateFailedGroup(storage, members)
                : null;
            Add(condition, null);

            // A storage that is not listed cannot have an alert, so the first guest is the parent.
            foreach (var member in members.Skip(condition is null ? 1 : 0))
            {
                parents[member.Guest.Vmid] = condition?.Key ?? (AlertKinds.BackupFailed, members[0].Guest.Ref);
            }
        }

        foreach (var verdict in failed)
        {
            Add(CreateFailedGuest(verdict), parents[verdict.Guest.Vmid]);
        }

        return parents;
    }

    /// <summary>Returns the failures with the most common error, and the others of their tasks. The rest have their own cause.</summary>
    private static List<BackupVerdict> SelectMainCause(IEnumerable<BackupVerdict> sameStorage)
    {
        var failed = sameStorage.ToList();
        var main = failed
            .GroupBy(verdict => string.Concat(BackupErrors.Describe(verdict.Failure!.Error!).Where(char.IsLetter)))
            .MaxBy(cause => cause.Count())!;
        var tasks = main.Select(verdict => verdict.Failure!.Upid).OfType<string>().ToHashSet();
        return failed.FindAll(verdict => main.Contains(verdict) || tasks.Contains(verdict.Failure!.Upid ?? ""));
    }

    private StorageView? FindStorage(string? name, string node) => BackupStorageRules.Find(view, name, node);

    private AlertKey? FindOfflineStorage(string? name, string node) =>
        FindStorage(name, node) is { } storage && offlineStorages.Contains(storage.Ref)
            ? (AlertKinds.StorageOffline, storage.Ref)
            : null;

    private AlertCondition CreateFailedGuest(BackupVerdict verdict)
    {
        var guest = verdict.Guest;
        var failure = verdict.Failure!;
        var storage = FindStorage(failure.Storage, guest.Node);

        // The free space counts as it was when the failure was first seen. Earlier releases did not record it.
        var known = _previous.GetValueOrDefault((AlertKinds.BackupFailed, guest.Ref))?.GetFacts<FailedBackupFacts>();
        var freeBytes = known is not null && known.Upid == failure.Upid ? known.FreeBytes : storage?.Free;
        return new(
            AlertKinds.BackupFailed,
            guest.Ref,
            guest.Node,
            guest.DisplayName,
            AlertSeverity.Warning,
            $"The backup of {guest.LiveName}{DescribeTarget(failure.Storage)} failed: {BackupErrors.Describe(failure.Error!)}.",
            GetEvidence(failure)
        )
        {
            Facts = AlertFacts.Write(
                CreateFacts(failure, [verdict]) with
                {
                    LastSizeBytes = verdict.Coverage.SizeBytes,
                    FreeBytes = freeBytes,
                    Offer = createOffer(failure.Explanation?.Fix, guest, guest.Node),
                    Command = failure.Explanation?.CreateCommand(guest.Vmid, guest.Node),
                }
            ),
        };
    }

    private static AlertCondition CreateFailedGroup(StorageView storage, List<BackupVerdict> members)
    {
        var causes = members.GroupBy(member => BackupErrors.Describe(member.Failure!.Error!)).ToList();
        var mainCause = causes.MaxBy(cause => cause.Count())!;
        var failure = mainCause.First().Failure!;
        var others = causes.Count > 1 ? ", among other errors" : "";
        return new(
            AlertKinds.BackupFailed,
            storage.Ref,
            storage.Node,
            storage.Name,
            AlertSeverity.Warning,
            $"The backups of {ListNames(members)} to {storage.Name} failed: {mainCause.Key}{others}.",
            GetEvidence(failure)
        )
        {
            Facts = AlertFacts.Write(CreateFacts(failure, members)),
        };
    }

    private AlertCondition CreateFailedJob(List<BackupRun> runs, List<BackupVerdict> guests)
    {
        var node = runs[0].Task.Node;
        var error = BackupAttempts.GetJobError(runs[0]);
        var tasks = runs.Take(MaxTasks)
            .Select(run => new FailedJobTask(
                run.Task.Upid,
                run.Task.StartedAt,
                run.Task.EndedAt,
                BackupErrors.Shorten(BackupAttempts.GetJobError(run))
            ))
            .ToList();
        var job = findJobName?.Invoke(runs[0]) is { } name ? $"Backup job \"{name}\"" : "A backup job";
        var affected = guests.Count == 0 ? "" : LiveText.Create($" Not backed up: {ListNames(guests)}.");
        return new(
            AlertKinds.BackupFailed,
            ResourceRef.Node(node),
            node,
            node,
            AlertSeverity.Warning,
            $"{job}{DescribeTarget(runs[0].Storage)} on {node} failed: {BackupErrors.Describe(error)}.{affected}",
            [
                .. tasks.Select(task => Evidence.ForFailure("backup job", task.Error, task.EndedAt)),
                new("task", tasks[0].Upid),
                .. Evidence.FromExplanation(BackupErrors.Explain(error)),
            ]
        )
        {
            Facts = AlertFacts.Write(new FailedJobFacts(tasks)),
        };
    }

    private static FailedBackupFacts CreateFacts(BackupAttempt failure, List<BackupVerdict> affected) =>
        new(failure.StartedAt, failure.Upid, BackupErrors.Shorten(failure.Error!), failure.Storage)
        {
            EndedAt = failure.EndedAt,
            IsJobFailure = failure.IsJobFailure,
            Category = failure.Explanation?.Category,
            Guests = [.. affected.Take(MaxGuestsInFacts).Select(verdict => verdict.Guest.Vmid)],
        };

    private static List<Evidence> GetEvidence(BackupAttempt failure)
    {
        List<Evidence> evidence =
        [
            Evidence.ForFailure("backup", BackupErrors.Shorten(failure.Error!), failure.StartedAt),
        ];
        if (failure.Upid is { } upid)
        {
            // The dashboard shows it as a link to the task's log.
            evidence.Add(new("task", upid));
        }

        if (failure.Storage is { } storage)
        {
            evidence.Add(new("storage", storage));
        }

        // The line that ends a guest's backup is already the first item.
        var line = failure.Explanation?.Line;
        if (line is not null && !line.Contains("ERROR: Backup of ", StringComparison.Ordinal))
        {
            evidence.Add(new("log", BackupErrors.Shorten(line)));
        }

        return [.. evidence, .. Evidence.FromExplanation(failure.Explanation ?? BackupErrors.Explain(failure.Error!))];
    }

    private static string DescribeTarget(string? storage) => storage is null ? "" : $" to {storage}";

    private static LiveText ListNames(List<BackupVerdict> verdicts) =>
        LiveText.FormatList(verdicts.ConvertAll(verdict => verdict.Guest.LiveName), BackupAlertGroups.MaxNames);
}
