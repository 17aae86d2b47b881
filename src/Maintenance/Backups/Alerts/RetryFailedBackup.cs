using System.Text.Json;
using System.Text.Json.Nodes;
using System.Text.RegularExpressions;
using Jarvis.Integrations.Clusters;
using Jarvis.Integrations.LanguageModels;
using Jarvis.Monitoring.Problems;
using Jarvis.Operations.Planning;
using Jarvis.Platform.Core;
using Jarvis.Safety;

namespace Jarvis.Maintenance.Backups;

/// <summary>Retries a failed backup.</summary>
internal sealed partial class RetryFailedBackup : Runbook
{
    private const int MaxLogLines = 500;

    /// <summary>A regular run prunes one or two backups. More suggests that the job has a longer retention than the storage.</summary>
    [Limit("Backups that the retry of a failed backup may prune")]
    private const int MaxPruned = 2;

    /// <summary>A failed backup deletes its partial file, so a storage that it filled is not completely full afterwards.</summary>
    [Limit("Highest usage of a storage at which a backup that ran out of space is retried")]
    private const double NearlyFull = 0.9;

    /// <summary>Smaller changes of the free space happen without anyone making room.</summary>
    [Limit("Space that must be freed before a backup that ran out of space is retried")]
    private const long MinFreedBytes = 1L << 30;

    /// <summary>The least intrusive first. Only the first may run without approval.</summary>
    private static readonly (string Mode, bool Prune)[] Variants =
    [
        ("snapshot", false),
        ("snapshot", true),
        ("suspend", false),
        ("suspend", true),
    ];

    /// <summary>Backups are scheduled for quiet hours, which are assumed to last this long after the failure.</summary>
    [Limit("Age of a failed backup from which its retry needs approval")]
    private static readonly TimeSpan BackupWindow = TimeSpan.FromHours(2);

    public override string Name => "retry-failed-backup";

    public override string Summary => "Retries a failed backup. Pruning or suspending the guest needs approval.";

    public override string AlertKind => AlertKinds.BackupFailed;

    public override bool HandlesWarnings => true;

    public override string Tool => "backup_guest";

    public override Kind TargetKind => Kind.Guest;

    public override AutonomyLevel RequiredAutonomy => AutonomyLevel.Act;

    public override TimeSpan CoolDown => TimeSpan.FromHours(6);

    public override bool IsSingleAttempt => true;

    public override TimeSpan GetVerificationTimeout(int attempt) => TimeSpan.FromMinutes(2);

    public override bool AppliesTo(RunbookContext context) => context.Guest is { Template: false };

    public override async ValueTask<RemediationPlan> PlanAsync(
        RunbookContext context,
        CancellationToken cancellationToken
    )
    {
        if (context.Guest is not { Missing: false } guest)
        {
            return new RemediationPlan.Blocked($"{context.Resource.DescribeCapitalized()} is no longer listed.");
        }

        if (guest.Lock is { } lockName)
        {
            return new RemediationPlan.Blocked($"{guest.DisplayName} is locked ({lockName}).");
        }

        // A retry would slow down running backups, and the storage may be the cause of the failure.
        if (
            context.Snapshot.View.Tasks.FirstOrDefault(t => t is { Type: "vzdump", State: TaskState.Running }) is
            { } runningBackup
        )
        {
            return new RemediationPlan.Blocked($"Another backup is running on {runningBackup.Node}.");
        }

        // A runbook that a user starts has no failed task.
        var facts = context.GetAlertFacts<FailedBackupFacts>();
        var failedUpid = facts?.Upid;
        var storage = facts?.Storage;
        if (failedUpid is not null && storage is null)
        {
            storage = await FindStorageInLogAsync(failedUpid, context, cancellationToken);
        }

        if (facts is not null && FindLastingCause(facts, guest, storage, context.Snapshot.View) is { } cause)
        {
            var reason = $"A retry of the backup of {guest.DisplayName} would fail again: {cause.Text}";
            var advice = cause.Advice.OfType<string>().Select(ReasonPart.Advice);
            return new RemediationPlan.Blocked([new(reason), .. advice]);
        }

        var fix = await ChooseVariantAsync(guest, storage, context, cancellationToken);
        var isRecent =
            failedUpid is null
            || (facts?.EndedAt ?? context.Snapshot.View.Tasks.FirstOrDefault(t => t.Upid == failedUpid)?.EndedAt)
                > context.Snapshot.View.Header.ObservedAt - BackupWindow;
        return fix is RemediationPlan.Call { ApprovalReason: null } call && !isRecent
            ? call with
            {
                ApprovalReason = $"A backup now may slow down {guest.DisplayName}.",
            }
            : fix;
    }

    /// <summary>Whether the guest's newest finished backup task succeeded.</summary>
    public override ValueTask<bool?> IsFixedAsync(RunbookContext context, CancellationToken cancellationToken) =>
        new(
            context
                .Snapshot.View.Tasks.Where(t =>
                    t.Type == "vzdump" && t.Target == context.Resource.Id && t.EndedAt is not null
                )
                .MaxBy(t => t.EndedAt)
                is { State: TaskState.Ok or TaskState.Warning }
        );

    /// <summary>Returns why the backup would fail again and what to do, or null if a retry can succeed.</summary>
    private static (string Text, string?[] Advice)? FindLastingCause(
        FailedBackupFacts facts,
        GuestView guest,
        string? storageName,
        ClusterView view
    )
    {
        var kind = facts.Category ?? BackupErrors.Classify(facts.Error);
        var advice = BackupErrors.Explain(facts.Error)?.NextStep;
        if (kind is ErrorCategory.Access)
        {
            // Jarvis cannot see whether such an error has been corrected.
            return ($"{BackupErrors.Describe(facts.Error)}.", [advice ?? "Correct this.", "Then back up the guest."]);
        }

        if (storageName is null)
        {
            return null;
        }

        var storage = view.Storages.FirstOrDefault(s =>
            s.Name == storageName && !s.Missing && s.StatusOn(guest.Node) is not null
        );
        if (storage?.StatusOn(guest.Node) is not StorageStatus.Available)
        {
            return (
                $"{storageName} is not available on {guest.Node}.",
                [advice ?? "Check the storage under Datacenter → Storage."]
            );
        }

        var free = storage.Free;
        var isFull = storage.Used > NearlyFull * storage.Total || free < (facts.LastSizeBytes ?? guest.Disk);
        if (kind is not ErrorCategory.NoSpace)
        {
            return null;
        }

        if (isFull)
        {
            return ($"{storageName} still has only {Sizes.FormatGib(free)} free.", [advice]);
        }

        // A quota or the node's temporary directory can run out while the storage shows free space.
        return free - facts.FreeBytes < MinFreedBytes
            ? (
                $"no space has been freed on {storageName} since it failed.",
                [advice, "If the storage has room, check its quota and the node's temporary directory."]
            )
            : null;
    }

    /// <summary>Picks the first variant that the backup tool's own plan accepts.</summary>
    private static async Task<RemediationPlan> ChooseVariantAsync(
        GuestView guest,
        string? storage,
        RunbookContext context,
        CancellationToken cancellationToken
    )
    {
        var name = guest.DisplayName;
        List<Verdict> refusals = [];
        foreach (var (mode, prune) in Variants.Where(v => v.Mode == "snapshot" || guest.Type is GuestType.Container))
        {
            var arguments = new JsonObject { ["guest"] = guest.Vmid, ["mode"] = mode };
            if (storage is not null)
            {
                arguments["storage"] = storage;
            }

            if (prune)
            {
                arguments["prune"] = true;
            }

            // Other refusals, such as the kill switch, do not depend on the variant and are reported by the caller.
            var preview = await context.PreviewAsync(arguments, cancellationToken);
            if (preview.Verdict.Code is VerdictCode.DenyState)
            {
                refusals.Add(preview.Verdict);
                continue;
            }

            var pruned = prune ? preview.Plan?.Changes.Count(row => row.After is null) ?? 0 : 0;
            if (pruned > MaxPruned)
            {
                return new RemediationPlan.Blocked(
                    $"Cannot retry the backup of {name}: the storage's retention is full, and pruning would "
                        + $"delete {Plural.Format(pruned, "backup")}. Run its backup job in Proxmox, which applies the job's own retention."
                );
            }

            var suspension = mode == "suspend" ? " in suspend mode, which interrupts it" : "";
            var noun = pruned == 1 ? "backup" : "backups";
            var pruning = prune ? $", then prune {pruned} old {noun}" : "";
            return new RemediationPlan.Call(
                arguments,
                $"Back up {name} again{suspension}{pruning}",
                // The refusal's advice recommends the variant that the fix already uses.
                refusals.Count == 0
                    ? null
                    : refusals[0].Obstacle ?? refusals[0].Why
            );
        }

        return new RemediationPlan.Blocked($"Cannot retry the backup of {name}. {refusals[^1].Why}");
    }

    /// <summary>
    /// Reads the target storage from the first line of the backup's log. Returns null if the log or the storage no
    /// longer exists.
    /// </summary>
    private static async Task<string?> FindStorageInLogAsync(
        string upid,
        RunbookContext context,
        CancellationToken cancellationToken
    )
    {
        var log = await context.ReadAsync(
            "get_task_log",
            new JsonObject { ["upid"] = upid, ["limit"] = MaxLogLines },
            cancellationToken
        );
        if (log.Value.ReadElement("lines") is not { ValueKind: JsonValueKind.Array } lines)
        {
            return null;
        }

        var storageName = lines
            .EnumerateArray()
            .Select(l => JobStartPattern().Match(l.GetString() ?? ""))
            .FirstOrDefault(m => m.Success)
            ?.Groups["storage"]
            .Value;
        return context.Snapshot.View.Storages.Any(s => s.Name == storageName) ? storageName : null;
    }

    [GeneratedRegex(@"^INFO: starting new backup job: vzdump .{0,4000}--storage (?<storage>[\w.-]{1,100})")]
    private static partial Regex JobStartPattern();
}
