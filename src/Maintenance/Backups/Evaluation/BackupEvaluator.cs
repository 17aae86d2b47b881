using Jarvis.Integrations.Clusters;
using Jarvis.Monitoring.Problems;

namespace Jarvis.Maintenance.Backups;

/// <summary>
/// Judges the backups of a cluster's guests. Coverage, alerts, the health check, tools and metrics all report its
/// verdicts, and have no rules of their own.
/// </summary>
internal sealed class BackupEvaluator(
    ClusterView view,
    CoverageSources sources,
    BackupAttempts attempts,
    MonitorSettings settings,
    IReadOnlyList<Recommendation> recommendations,
    DateTimeOffset now
)
{
    public const string MissingRecommendationKind = "no-backup";
    public const string MissingCopyRecommendationKind = "backup-job-no-copy";

    /// <summary>Proxmox reports the end of a task in whole seconds.</summary>
    private static readonly TimeSpan TaskTimeResolution = TimeSpan.FromSeconds(1);

    private readonly BackupStatus _status = sources.Status;
    private readonly BackupCauseFinder _causeFinder = new(view, sources.Status);

    private readonly ILookup<string, Recommendation> _dismissed = recommendations
        .Where(f =>
            f.Cluster == view.Key && f is { Kind: MissingRecommendationKind, State: RecommendationState.Dismissed }
        )
        .ToLookup(f => f.Target, StringComparer.Ordinal);

    private readonly HashSet<string> _visibleStorages = [.. view.Storages.Where(s => !s.Missing).Select(s => s.Name)];

    public BackupAttempts Attempts => attempts;

    /// <summary>Judges the guests of a view, which can be limited to a scope. Templates are left out.</summary>
    public List<BackupVerdict> EvaluateAll(ClusterView visible) =>
        [.. visible.Guests.Where(guest => !guest.Template && !guest.Missing).Select(Evaluate)];

    public BackupVerdict Evaluate(GuestView guest)
    {
        var listed = _status.Inventory.GetBackups(guest).ToList();
        var guestAttempts = attempts.Get(guest, listed);
        var backups = AddUnlistedBackups(guest, listed, guestAttempts);
        var jobs = _status.Jobs.Where(job => job.Covers(guest)).ToList();
        var subject = new Subject(guest, backups, jobs, guestAttempts);
        var last = subject.Restorable.FirstOrDefault();
        var tests = sources.RestoreTests?[guest.Vmid].ToList() ?? [];
        var targets = EvaluateTargets(subject);
        var causes = _causeFinder
            .Find(guest, backups, [.. targets.Select(t => t.Coverage)], tests.FirstOrDefault())
            .ToList();

        var failure = attempts.FindOpenFailure(subject.Attempts, jobs);
        var damaged = BackupDamageCheck.FindDamaged(backups);
        var withoutKey = BackupDamageCheck.FindWithoutKey(backups);
        var failedVerification = damaged is null ? null : BackupDamageCheck.DescribeDamaged(guest, damaged, backups);
        var missingKey = withoutKey is null ? null : BackupDamageCheck.DescribeWithoutKey(guest, withoutKey, backups);
        var damage = (missingKey ?? failedVerification)?.Summary;

        var overdue = CheckAge(guest, subject.Restorable, jobs, null);
        var missing = overdue is null && (last is null || !subject.IsScheduled) ? DescribeMissing(subject) : null;
        var openOwner = last is null ? BackupOwnerText.DescribeOpenQuestion(_status.Inventory, guest) : null;
        var unreadable = _status.Error
            ?? DescribeUnreadableStorage(subject, isLate: (overdue?.Summary ?? missing) is not null);
        var doubt = unreadable ?? openOwner ?? DescribeSharedGroup(guest, backups);

        // Damage on another storage does not take away a good copy.
        var ownDamage = last is null || last.Storage == (withoutKey ?? damaged)?.Storage ? damage : null;
        var flaw = ownDamage ?? DescribeUselessBackup(last, tests, causes);
        var protection = GetProtection(subject, flaw, overdue?.Summary, missing, causes);
        var hasReadableCopy = protection.Value is BackupProtection.Ok && IsReadable(guest, last!.Storage);
        if (doubt is not null && protection.Value is not BackupProtection.Ignored)
        {
            var isCertain = hasReadableCopy && DescribeSharedGroup(guest, backups) is null;
            protection = isCertain ? protection : new(BackupProtection.Unknown, doubt);
        }

        var late = targets
            .Select(target => target.Overdue)
            .Prepend(unreadable is null ? overdue : null)
            .OfType<AlertCondition>()
            .MaxBy(condition => condition.Severity);
        var (state, reason) = GetState(protection, failure, damage, late, failure is null ? doubt : unreadable);
        var attempt = subject.Attempts.FirstOrDefault();
        var running = attempts.FindRunning(guest);
        var coverage = new GuestBackupCoverage
        {
            Cluster = view.Key,
            Vmid = guest.Vmid,
            Name = guest.Name,
            Node = guest.Node,
            Type = guest.Type,
            State = state,
            Reason = reason,
            Protection = protection.Value,
            ProtectionReason = protection.Reason,
            LastBackupAt = last?.CreatedAt,
            LastVerifiedAt = subject.Restorable.Max(b => b.VerifiedAt),
            LastRestoreTestAt = tests.Find(test => test.Error is null)?.FinishedAt,
            Copies = subject.Restorable.Count,
            SizeBytes = last?.SizeBytes,
            Storage = last?.Storage,
            LastResult = running is null ? (failure ?? attempt)?.Result : BackupResult.Running,
            LastAttemptAt = running?.StartedAt ?? (failure ?? attempt)?.StartedAt,
            LastTask = running?.Upid
                ?? failure?.Upid
                ?? (attempt?.Result is BackupResult.Cancelled ? attempt.Upid : null),
            LastError = failure is null ? null : DescribeFailure(failure),
            Targets = [.. targets.Select(target => target.Coverage)],
            Causes = causes,
            Calendar = BackupCalendar.Create(
                backups,
                failure?.StartedAt,
                doubt is null,
                now.ToOffset(_status.Config.UtcOffset)
            ),
            IsDescriptionTrusted =
                unreadable is null
                && protection.Value is not BackupProtection.Ignored
                && (failure is null || IsTrusted(failure))
                && causes.TrueForAll(IsTrusted),
        };
        return new(guest, coverage)
        {
            Failure = failure,
            IsFailureScheduled = failure is not null && jobs.Exists(j => j.WillRun && j.MayWriteTo(failure.Storage)),
            Overdue = late,
            OverdueStorage = targets.MaxBy(target => target.Overdue?.Severity) is { Overdue: not null } lateTarget
                ? lateTarget.Coverage.Storage
                : last?.Storage,
            FailedVerification = failedVerification,
            FailedVerificationStorage = damaged?.Storage,
            FailedRestoreTest = BackupDamageCheck.CheckRestoreTest(guest, tests.FirstOrDefault()),
            MissingKey = missingKey,
            MissingKeyStorage = withoutKey?.Storage,
            Missing = protection.Value is BackupProtection.Unknown ? null : missing,
            MissingCopy = DescribeMissingCopy(guest, coverage),
            AreTargetsKnown = _status.AreJobsKnown && doubt is null,
            IsIncomplete = unreadable is not null,
        };
    }

    /// <summary>
    /// Adds the backups of tasks that succeeded after the listing began. Such a task ends a failure at once, so the
    /// guest must not stay overdue until the next listing.
    /// </summary>
    private List<BackupFile> AddUnlistedBackups(
        GuestView guest,
        List<BackupFile> listed,
        List<BackupAttempt> guestAttempts
    )
    {
        List<BackupFile> unlisted = [];
        foreach (var attempt in guestAttempts)
        {
            var isUnlisted =
                attempt.Result is BackupResult.Ok
                && attempt.EndedAt + TaskTimeResolution > _status.ListedAt
                && !listed.Exists(backup => backup.Storage == attempt.Storage && backup.CreatedAt >= attempt.StartedAt);
            if (isUnlisted && BackupStorageRules.Find(view, attempt.Storage, guest.Node) is { } storage)
            {
                var createdAt = attempt.StartedAt.ToUnixTimeSeconds();
                unlisted.Add(
                    new(
                        storage.Name,
                        new()
                        {
                            VolId = "",
                            VmId = guest.Vmid,
                            CTime = createdAt,
                        }
                    )
                    {
                        StorageId = storage.Id,
                    }
                );
            }
        }

        return unlisted.Count == 0 ? listed : [.. unlisted.Concat(listed).OrderByDescending(b => b.CreatedAt)];
    }

    /// <summary>A guest without any backup and a job without a usable storage have their own recommendations.</summary>
    private static string? DescribeMissingCopy(GuestView guest, GuestBackupCoverage coverage)
    {
        if (coverage.Copies == 0 || coverage.Causes.Any(cause => cause.Kind is BackupCauseKind.JobStorage))
        {
            return null;
        }

        var empty = coverage.Targets.FirstOrDefault(t => t.Protection is BackupProtection.None && t.Jobs.Count > 0);
        return empty is null
            ? null
            : $"Backup job \"{empty.Jobs[0]}\" has no backup of {guest.DisplayName} on {empty.Storage} yet.";
    }

    private static string DescribeFailure(BackupAttempt failure) =>
        $"The last backup{(failure.Storage is null ? "" : $" to {failure.Storage}")} failed: {BackupErrors.Describe(failure.Error!)}.";

    /// <summary>The error and the storage's name come from the task's log.</summary>
    private bool IsTrusted(BackupAttempt failure) =>
        !BackupErrors.IsQuoted(failure.Error!)
        && (failure.Storage is null || _visibleStorages.Contains(failure.Storage));

    /// <summary>A cause can quote an error, or the comment that names a job.</summary>
    private static bool IsTrusted(BackupCause cause) =>
        cause.Kind is not (BackupCauseKind.RestoreTestFailed or BackupCauseKind.NotChecked) && !cause.QuotesJobComment;

    /// <summary>The state is the worst news about the guest, on any storage.</summary>
    private static (BackupCoverageState State, string? Reason) GetState(
        Protection protection,
        BackupAttempt? failure,
        string? damage,
        AlertCondition? late,
        string? doubt
    ) =>
        protection.Value switch
        {
            not BackupProtection.Ignored when doubt is not null && damage is null && late is null => (
                BackupCoverageState.Unknown,
                doubt
            ),
            _ when failure is not null => (BackupCoverageState.Failed, DescribeFailure(failure)),
            _ when damage is not null => (BackupCoverageState.Damaged, damage),
            BackupProtection.None => (BackupCoverageState.None, protection.Reason),
            BackupProtection.Damaged => (BackupCoverageState.Damaged, protection.Reason),
            BackupProtection.Overdue => (BackupCoverageState.Overdue, protection.Reason),
            _ when late is not null => (BackupCoverageState.Overdue, late.Summary),
            BackupProtection.Ignored => (BackupCoverageState.Ignored, protection.Reason),
            _ => (BackupCoverageState.Ok, null),
        };

    /// <summary>Describes a last backup that is intact, but does not bring the guest back.</summary>
    private static string? DescribeUselessBackup(
        BackupFile? last,
        List<RestoreTestResult> tests,
        List<BackupCause> causes
    )
    {
        if (last is null)
        {
            return null;
        }

        var wasTested = tests.FirstOrDefault()?.BackupAt == last.CreatedAt;
        return causes
            .Find(c =>
                c.Kind is BackupCauseKind.AllDisksExcluded || wasTested && c.Kind is BackupCauseKind.RestoreTestFailed
            )
            ?.Message;
    }

    /// <summary>Returns the protection that follows from the backups that could be listed.</summary>
    private Protection GetProtection(
        Subject subject,
        string? flaw,
        string? overdue,
        string? missing,
        List<BackupCause> causes
    )
    {
        if (missing is not null && _dismissed[subject.Guest.Ref].FirstOrDefault() is { } recommendation)
        {
            return new(BackupProtection.Ignored, $"Ignored by {recommendation.By}: {recommendation.Reason}");
        }

        var jobCause = causes.Find(c => c.Kind is BackupCauseKind.NoJob or BackupCauseKind.JobDisabled);
        var remark = jobCause is null ? "" : $" {jobCause.Message}";
        return (subject.Restorable.Count, flaw, overdue ?? missing) switch
        {
            (0, _, _) => new(
                BackupProtection.None,
                flaw ?? $"{missing}{remark}{BackupOwnerText.DescribeEarlierBackups(_status.Inventory, subject.Guest)}"
            ),
            (_, not null, _) => new(BackupProtection.Damaged, flaw),
            (_, _, { } late) => new(BackupProtection.Overdue, $"{late}{remark}"),
            _ => new(BackupProtection.Ok, null),
        };
    }

    private string? DescribeMissing(Subject subject) =>
        subject is { Restorable.Count: 0, Backups.Count: > 0 }
            ? $"{subject.Guest.DisplayName} has no backup that can be restored."
            : BackupAgeCheck.DescribeMissingBackups(subject.Guest.DisplayName, GetTimes(subject.Restorable), now);

    private AlertCondition? CheckAge(
        GuestView guest,
        List<BackupFile> restorable,
        List<ScheduledBackup> jobs,
        string? storage
    ) =>
        BackupAgeCheck.Check(
            guest,
            GetTimes(restorable),
            jobs,
            now,
            settings.GetThreshold(Measure.BackupAge, view.Key, guest.Ref),
            storage
        );

    private static List<DateTimeOffset> GetTimes(List<BackupFile> backups) =>
        backups.ConvertAll(backup => backup.CreatedAt!.Value);

    /// <summary>Judges each storage that a job should write the guest's backups to, or that holds some.</summary>
    private List<Target> EvaluateTargets(Subject subject)
    {
        var jobs = subject
            .Jobs.Where(job => job.WillRun)
            .Concat(BackupCauseFinder.FindJobsLeftBehind(subject.Guest, _status.Jobs))
            .ToList();
        return
        [
            .. jobs.Select(job => job.Storage)
                .OfType<string>()
                .Union(subject.Backups.Select(backup => backup.Storage))
                .Select(storage => EvaluateTarget(subject, storage, jobs.FindAll(job => job.Storage == storage))),
        ];
    }

    private Target EvaluateTarget(Subject subject, string storage, List<ScheduledBackup> jobs)
    {
        var guest = subject.Guest;
        var backups = subject.Backups.FindAll(backup => backup.Storage == storage);
        var restorable = backups.FindAll(backup => backup.IsRestorable);
        var isReadable = IsReadable(guest, storage);
        var overdue = isReadable && jobs.Count > 0 ? CheckAge(guest, restorable, jobs, storage) : null;
        var isDamaged =
            (BackupDamageCheck.FindDamaged(backups) ?? BackupDamageCheck.FindWithoutKey(backups)) is not null;
        var attempt = subject.Attempts.Find(a => a.Storage == storage);
        var protection = restorable.Count switch
        {
            _ when !isReadable => BackupProtection.Unknown,
            _ when isDamaged => BackupProtection.Damaged,
            0 => BackupProtection.None,
            _ when overdue is not null => BackupProtection.Overdue,
            _ when jobs.Count == 0 && BackupAgeCheck.IsStale(restorable[0].CreatedAt!.Value, now) =>
                BackupProtection.Overdue,
            _ => BackupProtection.Ok,
        };
        return new(
            new(
                storage,
                [.. jobs.Select(job => job.Name)],
                protection,
                restorable.FirstOrDefault()?.CreatedAt,
                restorable.Count,
                attempt?.Result,
                attempt?.StartedAt
            )
            {
                TrustedJobs = [.. jobs.Select(job => job.TrustedName)],
            },
            overdue
        );
    }

    private bool IsReadable(GuestView guest, string storage) =>
        _status.Error is null
        && _visibleStorages.Contains(storage)
        && !_status.Inventory.GetUnreadableStorages(guest).Any(id => GetStorageName(id) == storage);

    /// <summary>The ID of a local storage is NODE/NAME.</summary>
    private static string GetStorageName(string storageId) => storageId.Split('/')[^1];

    private string? DescribeSharedGroup(GuestView guest, List<BackupFile> backups) =>
        backups is [var newest, ..] && sources.SharedGroups.Contains(new(newest.Storage, guest.Type, guest.Vmid))
            ? $"Another cluster also writes to {newest.Storage} and has a guest {guest.Vmid}, so the "
                + "backups may be of that guest. Give each cluster its own namespace or directory."
            : null;

    /// <summary>Describes a storage that the guest's state depends on but that could not be listed.</summary>
    private string? DescribeUnreadableStorage(Subject subject, bool isLate)
    {
        // A missing backup may be on any storage, unless a job says where it should be.
        var anyStorageMatters = subject.Backups.Count == 0 || (isLate && !subject.IsScheduled);
        bool Matters(string storageId) =>
            anyStorageMatters
            || subject.Jobs.Exists(job => job.WillRun && job.MayWriteTo(GetStorageName(storageId)))
            || subject.Backups.Exists(backup => backup.StorageId == storageId);

        if (_status.Inventory.GetUnreadableStorages(subject.Guest).FirstOrDefault(Matters) is { } id)
        {
            var cause = _status.UnreadableStorages.First(s => s.Storage == id).Reason;
            return $"Cannot list the backups on {id}: {cause}";
        }

        // Proxmox leaves a disabled storage out of its resources, with all the backups on it.
        var hidden = subject.Jobs.Find(job =>
            job.WillRun && job.Storage is { } name && !_visibleStorages.Contains(name)
        );
        return hidden?.Storage switch
        {
            null => null,
            var name when _status.Storages.GetValueOrDefault(name) is { Disable: true } =>
                $"Cannot list the backups on {name}: the storage is disabled.",
            var name =>
                $"Cannot list the backups on {name}: the storage does not exist or is hidden from the API token.",
        };
    }

    /// <summary>A guest with its backups and attempts, newest first, and the jobs that cover it.</summary>
    private sealed record Subject(
        GuestView Guest,
        List<BackupFile> Backups,
        List<ScheduledBackup> Jobs,
        List<BackupAttempt> Attempts
    )
    {
        public List<BackupFile> Restorable { get; } = Backups.FindAll(backup => backup.IsRestorable);

        public bool IsScheduled { get; } = Jobs.Exists(job => job.WillRun);
    }

    private sealed record Target(BackupTargetCoverage Coverage, AlertCondition? Overdue);

    private readonly record struct Protection(BackupProtection Value, string? Reason);
}
