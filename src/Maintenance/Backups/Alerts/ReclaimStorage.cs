using System.Text.Json;
using System.Text.Json.Nodes;
using Jarvis.Integrations.Clusters;
using Jarvis.Integrations.LanguageModels;
using Jarvis.Monitoring.Problems;
using Jarvis.Operations.Guests;
using Jarvis.Operations.Planning;
using Jarvis.Platform.Core;
using Jarvis.Safety;

namespace Jarvis.Maintenance.Backups;

/// <summary>Proposes deleting a backup that newer ones have superseded, and lists other uses of space.</summary>
internal sealed class ReclaimStorage(ManagedSnapshotStore restorePoints, LiveClusters clusters) : Runbook
{
    /// <summary>This many of each guest's newest backups are never proposed for deletion.</summary>
    [Limit("Newest backups of a guest that the fix for a full storage never deletes")]
    private const int BackupsToKeep = 2;

    private const double TargetUsage = 0.92;
    private const int MaxListed = 8;
    private const int MaxNamed = 3;

    /// <summary>Deleting a smaller ISO image or template would not help a full storage.</summary>
    [Limit("Smallest ISO image or template that the fix for a full storage offers to delete")]
    private const long MinMediaBytes = 100L << 20;

    public override string Name => "reclaim-storage";

    public override string Summary =>
        "Lists what uses a full storage, and proposes deleting an old backup if it holds one.";

    public override string AlertKind => AlertKinds.StorageFull;

    public override bool HandlesWarnings => false;

    public override string Tool => "delete_backup";

    public override Kind TargetKind => Kind.Volume;

    public override AutonomyLevel RequiredAutonomy => AutonomyLevel.Propose;

    public override TimeSpan CoolDown => TimeSpan.FromHours(1);

    public override TimeSpan GetVerificationTimeout(int attempt) => TimeSpan.FromMinutes(2);

    public override bool AppliesTo(RunbookContext context) => context.Storage is not null;

    public override async ValueTask<RemediationPlan> PlanAsync(
        RunbookContext context,
        CancellationToken cancellationToken
    )
    {
        var storage = context.Storage!;
        var (usage, reason) = await StorageEvidence.ReadAsync(context, storage, cancellationToken);
        if (usage is null)
        {
            return new RemediationPlan.Blocked($"Cannot list the content of {storage.Id}: {reason}");
        }

        var hasBackups = usage.Items.Any(use => use.Kind is StorageUseKind.Backups);
        var (backups, error) = hasBackups
            ? await ListBackupsAsync(context, storage, cancellationToken)
            : new(value: []);
        if (backups is null)
        {
            return new RemediationPlan.Blocked($"Cannot list the backups on {storage.Id}: {error}");
        }

        var surplus = backups
            .Where(v => v.Vmid is not null)
            .GroupBy(v => v.Vmid)
            .SelectMany(guestBackups => guestBackups.OrderByDescending(v => v.At).Skip(BackupsToKeep))
            .Where(v => !v.Protected && v.At is not null)
            .OrderBy(v => v.At)
            .ToList();
        Evidence[] evidence =
        [
            .. StorageEvidence.Describe(usage),
            .. surplus
                .Take(MaxListed)
                .Select(v => new Evidence(
                    "old backup",
                    $"{DescribeOwner(context, v)}, {Sizes.FormatGib(v.Bytes)}",
                    null,
                    v.At
                )),
        ];
        var needed = await restorePoints.ListNeededAsync(context.Snapshot.View.Key, cancellationToken);
        ProposedCall[] alternatives =
        [
            .. CreateSnapshotDeletions(context, usage, needed).Take(MaxListed),
            .. usage
                .Items.Where(use => use.Kind is StorageUseKind.InstallMedia && use.SizeBytes >= MinMediaBytes)
                // The tool deletes no imported images.
                .Where(use => !use.Name!.Contains(":import/", StringComparison.Ordinal))
                .Take(MaxListed / 2)
                .Select(use => CreateMediaDeletion(use, storage)),
        ];
        if (surplus.Count == 0)
        {
            // Without sizes, so that the reason is not recorded again whenever a disk grows.
            var names = string.Join(", ", usage.Items.Take(MaxNamed).Select(use => use.Description));
            string[] sentences =
            [
                names.Length == 0
                    ? $"Proxmox lists no volumes on {storage.Id}, so other data fills it."
                    : $"The largest uses of {storage.Id}: {names}. {usage.DescribeUnlisted()}".TrimEnd(),
                .. hasBackups
                    ?
                    [
                        $"Jarvis proposes deleting no backup, because it keeps the newest {BackupsToKeep} of each guest.",
                    ]
                    : Array.Empty<string>(),
            ];
            return new RemediationPlan.Blocked([
                new(string.Join(' ', sentences)),
                .. usage.Advice.Select(ReasonPart.Advice),
            ])
            {
                Evidence = evidence,
                Alternatives = alternatives,
            };
        }

        // The largest surplus backup frees the most space.
        var largest = surplus.MaxBy(v => v.Bytes)!;
        var arguments = new JsonObject { ["volume"] = largest.Name };
        if (storage.Node is { } node)
        {
            arguments["node"] = node;
        }

        return new RemediationPlan.Call(
            arguments,
            $"Delete the backup of {DescribeOwner(context, largest)} from {Timestamps.Format(largest.At)} "
                + $"({Sizes.FormatGib(largest.Bytes)}), and keep its newer backups"
        )
        {
            Evidence = evidence,
            Alternatives = alternatives,
        };
    }

    public override ValueTask<bool?> IsFixedAsync(RunbookContext context, CancellationToken cancellationToken) =>
        new(context.Storage is { Used: { } used, Total: > 0 and var total } && used < total * TargetUsage);

    /// <summary>The guest that has the backup's VMID now is not named if the backup is of an earlier one.</summary>
    private LiveText DescribeOwner(RunbookContext context, Backup backup)
    {
        var isFormer =
            clusters.Find(context.Snapshot.View.Key)?.Ledger.IsOfEarlierGuest(backup.Vmid, backup.At) is true;
        var guest = isFormer ? null : context.Snapshot.Guest(backup.Vmid ?? 0);
        return guest?.LiveName ?? FormattableString.Invariant($"guest {backup.Vmid}");
    }

    private static async Task<Result<IReadOnlyList<Backup>, string>> ListBackupsAsync(
        RunbookContext context,
        StorageView storage,
        CancellationToken cancellationToken
    )
    {
        var arguments = StorageEvidence.CreateArguments(storage);
        arguments["content"] = "backup";
        var result = await context.ReadAsync("get_storage_content", arguments, cancellationToken);
        return result.Value.ReadElement("items") is { } items
            ? new(value: [.. items.EnumerateArray().Select(Backup.FromJson)])
            : new(error: result.Error ?? "The list was missing.");
    }

    /// <summary>Offers the snapshots that Jarvis created, and other snapshots once they are old.</summary>
    private static IEnumerable<ProposedCall> CreateSnapshotDeletions(
        RunbookContext context,
        StorageUsage usage,
        IReadOnlySet<(int Vmid, string Name)> needed
    ) =>
        from use in usage.Items
        where use.Kind is StorageUseKind.Snapshot
        where use.CreatedByJarvis || context.Snapshot.View.Header.ObservedAt - use.At >= HealthScan.OldSnapshotAge
        let guest = context.Snapshot.Guest(use.Vmid ?? 0)
        where guest is not null && !needed.Contains((guest.Vmid, use.Name!))
        orderby use.At
        select HealthScan.CreateSnapshotDeletion(guest, use.Name!);

    private static ProposedCall CreateMediaDeletion(StorageUse media, StorageView storage)
    {
        var arguments = StorageEvidence.CreateArguments(storage);
        arguments.Insert(1, "file", media.Description);
        return new(
            "delete_install_media",
            arguments.ToJsonString(),
            $"Delete {media.Description} ({Sizes.FormatGib(media.SizeBytes)})"
        );
    }

    private sealed record Backup(string Name, long Bytes, DateTimeOffset? At, int? Vmid, bool Protected)
    {
        public static Backup FromJson(JsonElement row) =>
            new(
                row.GetProperty("volume").GetString()!,
                row.TryGetProperty("sizeBytes", out var size) && size.TryGetInt64(out var bytes) ? bytes : 0,
                row.TryGetProperty("at", out var at)
                && at.ValueKind is JsonValueKind.String
                && at.TryGetDateTimeOffset(out var when)
                    ? when
                    : null,
                row.TryGetProperty("vmid", out var vmid) && vmid.ValueKind is JsonValueKind.Number
                    ? vmid.GetInt32()
                    : null,
                row.TryGetProperty("protected", out var isProtected) && isProtected.ValueKind is JsonValueKind.True
            );
    }
}
