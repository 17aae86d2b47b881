using System.ComponentModel;
using System.ComponentModel.DataAnnotations;
using Jarvis.Integrations.Clusters;
using Jarvis.Platform.Core;
using Jarvis.Safety;

namespace Jarvis.Maintenance.Backups;

/// <summary>The read-only tools that list backups.</summary>
internal sealed class BackupListTools(
    TargetResolver resolver,
    CoverageSourceReader sourceReader,
    BackupEvaluatorFactory evaluators,
    BackupLister backupLister,
    TimeProvider time
)
{
    private const string Filters =
        "[ on {@storage}][{?@max_age_days=1} from the last 24 hours][{?@max_age_days>1} from the last {@max_age_days#day}]";

    private static readonly TimeSpan MaxListingAge = TimeSpan.FromSeconds(10);

    [
        Tool(Tier.Green, Outside = false, Scope = ScopeAccess.AnyScope),
        Description(
            "The newest backup of each guest, the guests with none (within max_age_days), and 'problems': overdue, "
                + "damaged or failed backups. 'unknown' counts guests whose backups may be on an 'unread' storage."
        )
    ]
    [Examples(
        "when was {guest} last backed up",
        "list the backups of {guest}",
        "which guests have no recent backup",
        "how old is the newest backup",
        "are my backups ok",
        "any overdue or failed backups",
        "show the backups on {storage}",
        "backups",
        "backup status",
        "is {guest} backed up",
        "does {guest} have a recent backup",
        "is there a backup of {guest} on {storage}",
        "when was the last backup of {guest} made",
        "how old is the latest backup of {guest}",
        "has {guest} ever been backed up",
        "was {guest} backed up last night",
        "are all my guests backed up",
        "which VMs are not backed up",
        "which containers have no backup",
        "what has never been backed up",
        "anything without a backup",
        "which guests are missing backups",
        "what machines are unprotected",
        "is there anything I forgot to back up",
        "which guests have not been backed up in the last {number} days",
        "which backups are older than a week",
        "when was each VM last backed up",
        "which guests on {node} have no backup",
        "which guests do not have a backup",
        "which guests lack backups",
        "is {guest} safely backed up",
        "were the backups successful",
        "what backups are on {storage}",
        "do all guests have a backup from this week",
        "how are my backups",
        "when was the last successful backup of {guest}",
        "is the backup of {guest} working again",
        "did {guest} get backed up today",
        "whose backup is the most stale",
        "did the backup of {guest} work last night",
        "did the last backup of {guest} succeed",
        "when was the last backup",
        "is everything backed up",
        "when was the last good backup of {guest}",
        "did the backups run last night",
        "did the nightly backup run",
        "were last night's backups ok"
    )]
    [OfferedTo(Audiences.LargeChat)]
    [Headline(
        "{?@guest}{@guest} was last backed up {newest(name)(first).at}.",
        "{?@guest}{?!unread}{?!unknown}{@guest} has no backup" + Filters + ".",
        "{?@guest}{@guest} has no backup that Jarvis can see.",
        "{withoutBackup#guest has/guests have} no backup" + Filters + "[, and {problems#has/have} a backup problem].",
        "{problems#guest has/guests have} a backup problem.",
        "{?!unread}{?!unknown}{?!ignored}{?newest}Every guest has a backup" + Filters + ".",
        "{newest(name)#guest has/guests have} a backup.",
        "{?unread}It is unknown whether there are backups.",
        "No backups found."
    )]
    [ShowWarning(
        "newest(name)(verified=failed)",
        "The newest backup of {vmid} failed verification, and may not be restorable."
    )]
    [ShowWarning(
        "newest(name)(keyMissing)",
        "The newest backup of {vmid} cannot be restored: {storage} lacks its encryption key."
    )]
    [ShowWarning(".", "The backups of {unknown#guest} cannot be checked.")]
    [ShowTable("withoutBackup", "vmid | Notes: {?hasOlder}has an older backup", Title = "Without a backup")]
    [ShowTable("problems", "vmid | state | Last good backup: {?state=failed}{protection}", Title = "Backup problems")]
    [ShowTable("newest(name)", "vmid | Backed up: at | storage | bytes | backups | verified", Title = "Newest backups")]
    [ShowText("Ignored by a user: {ignored#guest} without a backup.")]
    public async Task<BackupReport> GetBackupsAsync(
        [Target(Kind.Guest)] GuestRef? guest = null,
        StorageId? storage = null,
        [Range(1, 3650)] int? maxAgeDays = null,
        ClusterKey? cluster = null,
        CancellationToken cancellationToken = default
    )
    {
        var newest = new List<NewestBackup>();
        var withoutBackup = new List<GuestWithoutBackup>();
        var problems = new List<GuestBackupProblem>();
        var unread = new List<UnreadSource>();
        var unknown = 0;
        var ignored = 0;
        var clusters = resolver.GetClusters(cluster);
        foreach (var liveCluster in clusters)
        {
            if (storage is { } storageId && liveCluster.Current.View.Storages.All(s => s.Name != storageId.Value))
            {
                throw new ReadFailedException($"{liveCluster.Entry.Name} has no storage {storageId}.");
            }

            var sources = await ReadAsync(liveCluster, guest, cancellationToken);
            var unreadable = BackupCoverageService
                .GetUnavailable(liveCluster, sources.Status)
                .Where(u => storage is null || u.Storage?.Split('/')[^1] == storage.Value.Value)
                .ToList();
            if ((sources.Status.Error ?? DescribeUnreadable(liveCluster, storage, unreadable)) is { } error)
            {
                if (clusters.Count == 1)
                {
                    throw new ReadFailedException(error);
                }

                var reason = BackupStatusReader.DescribeUnavailable(liveCluster, "The cluster") ?? error;
                unread.Add(new(liveCluster.Key, reason));
                continue;
            }

            unread.AddRange(unreadable.Select(u => new UnreadSource($"{liveCluster.Key}/{u.Storage}", u.Reason)));
            var guests = liveCluster
                .Current.View.Guests.Where(g => !g.Missing && (guest is null || g.Vmid == guest.Value.Id.Value))
                .ToDictionary(g => g.Vmid);
            var listed = sources
                .Status.Inventory.Files.Where(f => f.Volume.VmId is > 0 && BackupOwner.IsVisible(f.Volume, liveCluster))
                .Where(f => storage is null || f.Storage == storage.Value.Value)
                .Where(f =>
                    guest is null
                    || (guests.Count == 0 ? f.Volume.VmId == guest.Value.Id.Value : FindOwner(f) is not null)
                )
                .OrderByDescending(f => f.Volume.CTime)
                .ToList();
            newest.AddRange(
                listed
                    .GroupBy(f => (Vmid: f.Volume.VmId!.Value, Name: FindOwner(f)?.Name))
                    .Select(g => CreateNewestBackup(liveCluster, g.Key.Name, g.Key.Vmid, [.. g]))
            );
            var evaluator = await evaluators.CreateAsync(liveCluster, sources, cancellationToken);
            foreach (var item in guests.Values.Where(g => !g.Template).Select(g => evaluator.Evaluate(g).Coverage))
            {
                var target = item.Targets.FirstOrDefault(t => t.Storage == storage?.Value);
                var last = storage is null ? item.LastBackupAt : target?.LastBackupAt;
                var hasBackup = last is not null && !(AgeInDays(last) > maxAgeDays);
                var protection = storage is null ? item.Protection : target?.Protection ?? BackupProtection.None;
                var state = storage is null ? item.State : GetState(item, target);
                if (
                    state is BackupCoverageState.Failed or BackupCoverageState.Damaged or BackupCoverageState.Overdue
                    || state is BackupCoverageState.Unknown && hasBackup
                )
                {
                    problems.Add(new(liveCluster.Key, item.Vmid, item.Name, state, protection));
                }

                if (hasBackup)
                {
                    continue;
                }

                switch (protection)
                {
                    case BackupProtection.Unknown:
                        unknown++;
                        break;
                    case BackupProtection.Ignored:
                        ignored++;
                        break;
                    default:
                        withoutBackup.Add(new(liveCluster.Key, item.Vmid, item.Name, last is not null));
                        break;
                }
            }

            GuestView? FindOwner(BackupFile file) =>
                guests.TryGetValue(file.Volume.VmId!.Value, out var owner)
                && BackupOwner.BelongsTo(file.Volume, owner, liveCluster.Ledger)
                    ? owner
                    : null;
        }

        if (unread.Count > 0 && clusters.Count > 1 && clusters.All(c => unread.Any(u => u.Source == c.Key)))
        {
            throw resolver.CreateReadFailure(unread);
        }

        var rows = newest.OrderByDescending(b => b.AgeDays ?? double.MaxValue).ToList();
        return new(
            [.. rows.Take(FanOutQuery.MaxRows)],
            [.. withoutBackup.Take(FanOutQuery.MaxRows)],
            Math.Max(0, rows.Count - FanOutQuery.MaxRows),
            Math.Max(0, withoutBackup.Count - FanOutQuery.MaxRows),
            unread
        )
        {
            Unknown = unknown,
            Ignored = ignored,
            Problems = [.. problems.OrderBy(problem => problem.State).Take(FanOutQuery.MaxRows)],
            ProblemsNotShown = Math.Max(0, problems.Count - FanOutQuery.MaxRows),
        };
    }

    [
        Tool(Tier.Green, Scope = ScopeAccess.AnyScope),
        Description(
            "All backups of one guest, newest first, each with the volume and node for restore_backup, and the "
                + "verdict on whether the guest can be restored."
        )
    ]
    [Examples(
        "backup history of {guest}",
        "show all older backups of {guest} with their dates",
        "which backup archives of {guest} are kept",
        "volume IDs of the backups of {guest}",
        "how far back do the backups of {guest} go",
        "how many backups of {guest} are there",
        "how big are the backups of {guest}",
        "where are the backups of {guest} stored",
        "what is the oldest backup of {guest}",
        "how far back can I restore {guest}",
        "how far back can I go with {guest}",
        "which backups of {guest} are marked as protected",
        "how much space do the backups of {guest} take",
        "which restore points of {guest} are on the backup server",
        "is there a backup of {guest} from before Monday",
        "oldest restore point of {guest}",
        "do we have a backup of {guest} to fall back on",
        "how big is the latest backup of {guest}"
    )]
    [OfferedTo(Audiences.LargeChat)]
    [Headline(
        "{@guest} has {items#backup}, the newest from {items(first).at??an unknown time}.",
        "{?unread}{@guest} has no backup that Jarvis can see.",
        "{@guest} has no backup."
    )]
    [ShowWarning("verdict.reason")]
    [ShowTable(
        "items",
        "Created: at | storage | bytes | Verified: verifiedAt",
        "Notes: [{?!restorable}cannot be restored, ][{?protected}protected]"
    )]
    public async Task<GuestBackupReport> GetGuestBackupsAsync(
        [Target(Kind.Guest)] GuestRef guest,
        [Range(1, FanOutQuery.MaxRows)] int limit = 20,
        ClusterKey? cluster = null,
        CancellationToken cancellationToken = default
    )
    {
        var handle = resolver.GetGuest(guest, cluster);
        var sources = await ReadAsync(handle.Cluster, guest, cancellationToken);
        if (sources.Status.Error is { } error)
        {
            throw new ReadFailedException(error);
        }

        var evaluator = await evaluators.CreateAsync(handle.Cluster, sources, cancellationToken);
        var verdict = handle.Guest.Template
            ? null
            : BackupCoverageService.LimitToScope(handle.Cluster, evaluator.Evaluate(handle.Guest).Coverage);
        var backups = sources.Status.Inventory.GetBackups(handle.Guest).ToList();
        var unread = BackupCoverageService.GetUnavailable(handle.Cluster, sources.Status);
        return new(
            verdict?.WithTrustedJobNames(),
            [.. backups.Take(limit).Select(backup => GuestBackupRow.Create(handle.Cluster, backup))],
            Math.Max(0, backups.Count - limit),
            [.. unread.Select(source => new UnreadSource($"{source.Cluster}/{source.Storage}", source.Reason))],
            sources.Status.ListedAt
        );
    }

    /// <summary>Returns the part of a guest's state that concerns one storage.</summary>
    private static BackupCoverageState GetState(GuestBackupCoverage item, BackupTargetCoverage? target) =>
        target?.Protection switch
        {
            _ when item.State is BackupCoverageState.Failed && target?.LastResult is BackupResult.Failed =>
                BackupCoverageState.Failed,
            BackupProtection.Damaged => BackupCoverageState.Damaged,
            BackupProtection.Overdue => BackupCoverageState.Overdue,
            BackupProtection.Unknown => BackupCoverageState.Unknown,
            BackupProtection.Ok when item.Protection is BackupProtection.Damaged && item.Storage == target.Storage =>
                BackupCoverageState.Damaged,
            BackupProtection.Ok => BackupCoverageState.Ok,
            _ => BackupCoverageState.None,
        };

    /// <summary>Describes the requested storage if it is unreadable on every node.</summary>
    private static string? DescribeUnreadable(
        LiveCluster cluster,
        StorageId? storage,
        List<UnavailableBackupSource> unreadable
    ) =>
        unreadable.Count > 0 && unreadable.Count == cluster.Current.View.Storages.Count(s => s.Name == storage?.Value)
            ? BackupLister
                .NoReadableStorageError(unreadable.Select(u => new UnreadableStorage(u.Storage!, u.Reason)))
                .Detail
            : null;

    private async Task<CoverageSources> ReadAsync(
        LiveCluster cluster,
        GuestRef? guest,
        CancellationToken cancellationToken
    )
    {
        var sources = await sourceReader.ReadAsync(cluster, MaxListingAge, cancellationToken);
        if (guest is null || sources.Status is not { Error: not null, ListedAt: not null })
        {
            return sources;
        }

        // A token that cannot list all backups may still be allowed to list those of one guest.
        var result = await backupLister.ReadAsync(cluster, guest.Value.Id.Value, null, cancellationToken);
        return result.Value is { } listing
            ? sources with
            {
                Status = sources.Status.WithListing(listing, cluster.Unfiltered),
            }
            : sources;
    }

    private double? AgeInDays(DateTimeOffset? at) =>
        at is { } then ? Math.Round((time.GetUtcNow() - then).TotalDays, 1) : null;

    private NewestBackup CreateNewestBackup(
        LiveCluster liveCluster,
        string? guestName,
        int vmid,
        IReadOnlyList<BackupFile> all
    )
    {
        var (storage, volume) = all[0];
        var at = UnixTime.FromSeconds(volume.CTime);
        return new(
            liveCluster.Key,
            vmid,
            guestName,
            at,
            AgeInDays(at),
            volume.VolId,
            storage,
            volume.Size,
            volume.Protected is true,
            volume.Verification?.State,
            all.Count
        )
        {
            KeyMissing = all[0].LacksKey,
        };
    }
}

/// <summary>
/// The newest backup of each guest, oldest first, the guests without a backup, and those with backup problems.
/// </summary>
public sealed record BackupReport(
    IReadOnlyList<NewestBackup> Newest,
    IReadOnlyList<GuestWithoutBackup> WithoutBackup,
    [Unit(UnitKind.Count)] int NewestNotShown,
    [Unit(UnitKind.Count)] int WithoutNotShown,
    IReadOnlyList<UnreadSource> Unread
)
{
    /// <summary>The number of guests whose backups may be on a storage that cannot be read.</summary>
    [Unit(UnitKind.Count)]
    public int Unknown { get; init; }

    /// <summary>The number of guests without a backup that a user has chosen to ignore.</summary>
    [Unit(UnitKind.Count)]
    public int Ignored { get; init; }

    /// <summary>
    /// The guests whose backups are failed, damaged or overdue, worst first. Also those that have a backup, but whose
    /// state is unknown.
    /// </summary>
    public IReadOnlyList<GuestBackupProblem> Problems { get; init; } = [];

    [Unit(UnitKind.Count)]
    public int ProblemsNotShown { get; init; }
}

/// <summary>The evaluator's verdict on a guest, limited to the storage if one was requested.</summary>
public sealed record GuestBackupProblem(
    string Cluster,
    [Unit(UnitKind.GuestId)] int Vmid,
    string Name,
    BackupCoverageState State,
    BackupProtection Protection
);

/// <summary>A guest's newest backup. <c>Name</c> is null if the guest no longer exists.</summary>
public sealed record NewestBackup(
    string Cluster,
    [Unit(UnitKind.GuestId)] int Vmid,
    string? Name,
    DateTimeOffset? At,
    [Unit(UnitKind.Days)] double? AgeDays,
    string Volume,
    string Storage,
    [Unit(UnitKind.Bytes)] long? Bytes,
    bool Protected,
    string? Verified,
    [Unit(UnitKind.Count)] int Backups
)
{
    /// <summary>Whether the backup is encrypted with a key that its storage does not have.</summary>
    public bool KeyMissing { get; init; }
}

/// <summary>
/// A guest without a recent backup. <c>HasOlder</c> is set if it has one that exceeds the requested age.
/// </summary>
public sealed record GuestWithoutBackup(string Cluster, [Unit(UnitKind.GuestId)] int Vmid, string Name, bool HasOlder);
