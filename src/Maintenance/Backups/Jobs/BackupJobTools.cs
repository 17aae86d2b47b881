using System.ComponentModel;
using System.ComponentModel.DataAnnotations;
using System.Diagnostics;
using System.Security.Cryptography;
using Jarvis.Integrations.Clusters;
using Jarvis.Operations.FormOptions;
using Jarvis.Operations.Guests;
using Jarvis.Operations.Planning;
using Jarvis.Operations.ProxmoxSettings;
using Jarvis.Platform.Core;
using Jarvis.Proxmox;
using Jarvis.Proxmox.Wire;
using Jarvis.Safety;

namespace Jarvis.Maintenance.Backups;

/// <summary>The job that was created or changed.</summary>
public sealed record BackupJobChangeReport(string Cluster, string Job)
{
    public UndoCall? Undo { get; init; }
}

/// <summary>Tools that list, create and edit the datacenter's backup jobs.</summary>
internal sealed class BackupJobTools(
    TargetResolver resolver,
    BackupJobService jobs,
    SettingWriter writer,
    PrivilegeCheck privileges,
    ReferenceService references,
    DependencyMapReader maps,
    TimeProvider time
)
{
    public const int MaxIdLength = 100;
    private const int MaxGuests = 5_000;
    private const string ScheduleDescription =
        "such as 21:00 or sun 01:00; in the nodes' time zone unless it ends in UTC";

    [Tool(Tier.Green, Scope = ScopeAccess.WholeClusters)]
    [Description("Lists the scheduled backup jobs with their schedule, next run, storage, guests and retention.")]
    [Examples(
        "list the backup jobs",
        "when does the next backup run",
        "what is my backup schedule",
        "what retention do the backups have",
        "which job backs up {guest}",
        "how many backups do the jobs keep",
        "when is the next backup",
        "how often do the backups run",
        "when does the nightly vzdump start",
        "which backup jobs are configured",
        "what time does the backup job start",
        "are the backup jobs enabled",
        "which guests does the nightly job include",
        "where do the backup jobs write to",
        "how long are backups kept before they are pruned",
        "do the backup jobs run at the same time",
        "which mode and compression do the backups use",
        "how often is {guest} backed up",
        "when is the next backup of {guest}",
        "what is excluded from the backup job",
        "what is the retention of the job for {storage}",
        "which guests are backed up to {storage}",
        "do the backups stop the guests",
        "what time do the backups run",
        "how long do I keep backups",
        "where do my backups go",
        "will {guest} be backed up tonight",
        "next scheduled backup run",
        "which storage do the backups land on",
        "backup targets and retention"
    )]
    [OfferedTo(Audiences.LargeChat | Audiences.SmallChat)]
    [Headline(
        "{items#backup job}[, {items(!enabled)#} disabled].",
        "{?unavailable}It is unknown whether there are backup jobs.",
        "No backup jobs."
    )]
    [ShowWarning("unavailable", "Could not read [{storage} in ]{cluster}: {reason:sentence}")]
    [ShowTable(
        "items",
        "Job: name | schedule | nextRunAt | storage | Guests: [{?all}all][pool {pool}][{guests}] | Except: exclude",
        "Keeps: retention??as set on the storage | Notes: {?!enabled}disabled"
    )]
    public async Task<BackupJobList> GetBackupJobsAsync(
        ClusterKey? cluster = null,
        CancellationToken cancellationToken = default
    )
    {
        var clusters = resolver.GetClusters(cluster);
        var list = await jobs.ListAsync(clusters, cancellationToken);
        return list.Unavailable.Count > 0 && list.Unavailable.Count == clusters.Count
            ? throw resolver.CreateReadFailure(list.Unavailable.Select(u => new UnreadSource(u.Cluster, u.Reason)))
            : list;
    }

    [
        Tool(
            Tier.Red,
            Outside = false,
            Scope = ScopeAccess.WholeClusters,
            PlansManyGuests = true,
            Outline = nameof(OutlineNewGuests)
        ),
        ClusterWide
    ]
    [Description("Creates a scheduled backup job. Specify exactly one of guests, pool and all_except.")]
    [Examples(
        "create a backup job",
        "set up nightly backups of all guests to {storage}",
        "back up {guest} every night",
        "schedule a weekly backup and keep {number}",
        "new vzdump job for pool {name}",
        "I want automatic daily backups"
    )]
    [ReadBack("the job's settings")]
    [Phrase("create a backup job[ that writes to {storage}]")]
    [Traits(ToolTraits.PublicPlan | ToolTraits.RechecksRecommendations)]
    public async Task<Planned<BackupJobChangeReport>> CreateBackupJobAsync(
        StorageId storage,
        [Description(ScheduleDescription), Format(ValueFormat.Strict), MaxLength(128)] string schedule,
        [MaxLength(MaxGuests)] IReadOnlyList<GuestRef>? guests = null,
        [MaxLength(128)] string? pool = null,
        [Description("all guests except these; [] for all"), MaxLength(MaxGuests)]
            IReadOnlyList<VmId>? allExcept = null,
        [Description("only the guests on this node"), MaxLength(64)] string? node = null,
        BackupMode mode = BackupMode.Snapshot,
        [Description("such as keep-daily=7,keep-weekly=4; default: the storage's"), MaxLength(200)]
            string? retention = null,
        [MaxLength(512)] string? comment = null,
        bool enabled = true,
        ClusterKey? cluster = null,
        CancellationToken cancellationToken = default
    )
    {
        var liveCluster = resolver.GetCluster(cluster).Cluster;
        var view = liveCluster.Current.View;
        var edit = new BackupJobEdit(
            storage,
            schedule,
            FindVmids(liveCluster, guests),
            pool,
            allExcept,
            node,
            mode,
            retention,
            comment,
            enabled
        );
        var settings = edit.ApplyTo(BackupJobSettings.Empty, view);
        var (plan, backupsToProtect) = await PlanChangeAsync(
            $"Create a backup job on {view.Key} that writes to {storage}.",
            new(null, BackupJobSettings.Empty, settings),
            liveCluster,
            cancellationToken
        );
        return new(plan, (run, cancellationToken) =>
            CreateAsync(liveCluster, settings, backupsToProtect, run, cancellationToken)
        );
    }

    [Tool(Tier.Red, Outside = false, Scope = ScopeAccess.WholeClusters, PlansManyGuests = true), ClusterWide]
    [Description(
        "Edits, enables or disables a backup job. Omitted settings stay. guests, pool or all_except replaces the "
            + "job's selection. An empty node, retention or comment removes that setting."
    )]
    [Examples(
        "change the backup job to run at 3 am",
        "disable the nightly backup job",
        "keep {number} backups instead",
        "edit the retention of the backup job",
        "send the backups to {storage} from now on",
        "remove {guest} from the backup job",
        "enable the backup job again"
    )]
    [ReadBack("the job's settings")]
    [Title("Change backup job")]
    [Phrase("change the backup job {job_name}", "change a backup job")]
    [Traits(ToolTraits.RechecksRecommendations)]
    public async Task<Planned<BackupJobChangeReport>> UpdateBackupJobAsync(
        [Description("ID from get_backup_jobs"), ValuesFrom("get_backup_jobs"), MaxLength(MaxIdLength)] string job,
        CallOrigin origin,
        StorageId? storage = null,
        [Description(ScheduleDescription), MaxLength(128)] string? schedule = null,
        [MaxLength(MaxGuests)] IReadOnlyList<VmId>? guests = null,
        [MaxLength(128)] string? pool = null,
        [MaxLength(MaxGuests)] IReadOnlyList<VmId>? allExcept = null,
        [MaxLength(64)] string? node = null,
        BackupMode? mode = null,
        [MaxLength(200)] string? retention = null,
        [MaxLength(512)] string? comment = null,
        bool? enabled = null,
        ClusterKey? cluster = null,
        CancellationToken cancellationToken = default
    )
    {
        var (liveCluster, client) = resolver.GetCluster(cluster);
        var before = await ReadJobAsync(client, job, cancellationToken);
        var view = liveCluster.Current.View;
        var edit = new BackupJobEdit(
            storage,
            schedule,
            guests,
            pool,
            allExcept,
            node,
            mode,
            retention,
            comment,
            enabled
        );
        var (plan, backupsToProtect) = await PlanChangeAsync(
            $"Change {before.Description} on {view.Key}.",
            new(job, before, BackupJobPlans.RequireEditable(job, before, edit.ApplyTo(before, view)))
            {
                IsUndo = origin is CallOrigin.Undo,
            },
            liveCluster,
            cancellationToken
        );
        return new(plan, (run, cancellationToken) =>
            UpdateAsync(liveCluster, job, edit.ApplyTo, backupsToProtect, run, cancellationToken)
        );
    }

    [Tool(
        Tier.Red,
        Outside = false,
        Scope = ScopeAccess.WholeClusters,
        PlansManyGuests = true,
        Outline = nameof(OutlineAddedGuests)
    )]
    [Description("Adds guests to a backup job and keeps its other guests. Does not run the job.")]
    [Examples(
        "add {guest} to the backup job",
        "include {guest} in the nightly backup",
        "put {guest} on the backup schedule",
        "make sure {guest} gets backed up from now on",
        "{guest} should be part of the weekly vzdump job"
    )]
    [ReadBack("the job's settings")]
    [Phrase("add {guests} to the backup job[ {job_name}]", "add guests to a backup job")]
    [Traits(ToolTraits.PublicPlan | ToolTraits.RechecksRecommendations)]
    [OfferedTo(Audiences.LargeChat | Audiences.SmallChat)]
    public async Task<Planned<BackupJobChangeReport>> AddToBackupJobAsync(
        [Description("ID from get_backup_jobs"), ValuesFrom("get_backup_jobs"), MaxLength(MaxIdLength)] string job,
        [Target(Kind.Guest, Effect = Effect.Adds), MinLength(1)] IReadOnlyList<GuestRef> guests,
        ClusterKey? cluster = null,
        CancellationToken cancellationToken = default
    )
    {
        var (liveCluster, client) = resolver.GetCluster(cluster);
        var before = await ReadJobAsync(client, job, cancellationToken);
        var added = guests.Select(guest => resolver.GetGuest(guest, cluster).Guest).ToList();
        var subject = added is [var only] ? only.DisplayName : $"{added.Count} guests";
        var (plan, backupsToProtect) = await PlanChangeAsync(
            $"Add {subject} to {before.Description}.",
            new(job, before, BackupJobPlans.RequireEditable(job, before, BackupJobEdit.AddGuests(before, added)))
            {
                OnlyAddsGuests = true,
            },
            liveCluster,
            cancellationToken
        );
        // Nothing changes for the job's other guests.
        plan = plan with
        {
            Touches = [.. plan.Touches.Where(target => added.Exists(guest => $"{guest.Vmid}" == target.Query.Text))],
        };
        return new(plan, (run, cancellationToken) =>
            UpdateAsync(
                liveCluster,
                job,
                (current, _) => BackupJobEdit.AddGuests(current, added),
                backupsToProtect,
                run,
                cancellationToken
            )
        );
    }

    /// <summary>Reads a job from Proxmox, without caching.</summary>
    /// <exception cref="WrongStateException">The job does not exist.</exception>
    internal static async Task<BackupJobSettings> ReadJobAsync(
        ProxmoxClient client,
        string id,
        CancellationToken cancellationToken
    ) =>
        (await client.GetBackupJobsNowAsync(cancellationToken)).FirstOrDefault(job => job.Id == id) is { } found
            ? BackupJobSettings.FromJob(found)
            : throw new WrongStateException(
                $"There is no backup job {id}. List the backup jobs to find its ID.",
                "job"
            );

    private static List<VmId>? FindVmids(LiveCluster cluster, IReadOnlyList<GuestRef>? guests)
    {
        var existing = cluster.Current.View.Guests.Where(guest => !guest.Missing).ToList();
        return guests
            ?.Select(guest => GuestLookup.Find(cluster, existing, guest).Vmid)
            .Select(vmid => VmId.TryCreate(vmid, out var id) ? id : throw new UnreachableException())
            .ToList();
    }

    private async Task<BackupJobChangeReport> CreateAsync(
        LiveCluster liveCluster,
        BackupJobSettings settings,
        IReadOnlyList<StorageVolume> backupsToProtect,
        ToolRun run,
        CancellationToken cancellationToken
    )
    {
        var id = $"backup-{RandomNumberGenerator.GetHexString(12, lowercase: true).Insert(8, "-")}";
        var values = settings
            .With("compress", "zstd")
            .With("notes-template", "{{guestname}}")
            .GetUpdate(BackupJobSettings.Empty);
        var call = SettingCall.ForTool(SettingObject.Post, BackupJobSettings.ObjectKind, id, values);
        await writer.WriteAsync(call, liveCluster, backupsToProtect, run, cancellationToken);
        return new(liveCluster.Key, id)
        {
            Undo = UndoCall.ForNewObject(liveCluster, $"/cluster/backup/{id}", run.Caller),
        };
    }

    private static StepOutline OutlineNewGuests(BackupMode mode, string? retention) =>
        new()
        {
            Effect = mode is BackupMode.Snapshot ? Effect.Changes : Effect.Interrupts,
            Warnings = retention is BackupJobPlans.KeepAll ? [] : [SettingPlanText.Prunes],
        };

    private static StepOutline OutlineAddedGuests() =>
        new() { Effect = Effect.Changes, Warnings = [BackupJobPlans.Interrupts] };

    /// <summary>Proxmox checks the job's old storage as well as its new one.</summary>
    private async Task<PruningPlan> PlanChangeAsync(
        string summary,
        BackupJobChange change,
        LiveCluster cluster,
        CancellationToken cancellationToken
    )
    {
        var (_, before, after) = change;
        await references.RequirePoolAsync(
            cluster,
            after["pool"] == before["pool"] ? null : after["pool"],
            cancellationToken
        );
        var plan = BackupJobPlans.ForChange(summary, before, after, cluster.Current.View);
        string?[] storages = [before["storage"], after["storage"]];
        PrivilegeRequirement[] requirements =
        [
            new(AclPaths.Root, ["Sys.Modify"]),
            .. storages
                .OfType<string>()
                .Distinct()
                .Select(name => new PrivilegeRequirement($"/storage/{name}", ["Datastore.Allocate"])),
        ];
        await privileges.RequireAsync(cluster, new("update_backup_job", requirements), cancellationToken);
        var client = resolver.GetClient(cluster);
        var pruning = await BackupJobPruning.AddToChangeAsync(plan, change, cluster, client, cancellationToken);
        var loops = await WarnOfOwnStorageAsync(before, after, cluster, cancellationToken);
        plan = pruning.Plan with { WarningDetails = [.. pruning.Plan.WarningDetails, .. loops] };
        var hasNewRuns = after["schedule"] != before["schedule"] || (after.Enabled && !before.Enabled);
        if (!hasNewRuns)
        {
            return pruning with { Plan = plan };
        }

        var timing = await NodeSchedule.DescribeAsync(
            after["schedule"],
            after.Enabled,
            cluster.Current.View,
            client,
            time.GetUtcNow(),
            cancellationToken
        );
        return pruning with { Plan = plan with { Changes = [.. plan.Changes, .. timing] } };
    }

    /// <summary>Warns of each guest that the job starts to back up to a storage which that guest provides.</summary>
    private async Task<IEnumerable<PlanWarning>> WarnOfOwnStorageAsync(
        BackupJobSettings before,
        BackupJobSettings after,
        LiveCluster cluster,
        CancellationToken cancellationToken
    )
    {
        var (view, name) = (cluster.Current.View, after["storage"]);
        var earlier = before.Enabled && before["storage"] == name ? before.SelectGuests(view) : [];
        var added = after.SelectGuests(view).Except(earlier).Where(guest => guest.MayBeRunning()).ToList();
        if (!after.Enabled || added.Count == 0 || !view.Storages.Any(storage => storage.Name == name && storage.Shared))
        {
            return [];
        }

        var map = await maps.ReadAsync(cluster, new(added, MapParts.Dependents), cancellationToken);
        return from guest in added
            where map.ListServedStorages(guest).Any(storage => storage.Name == name)
            select new PlanWarning(
                $"{guest.DisplayName} provides the storage {name}, so its backups would be lost with it. "
                    + "Back it up to another storage."
            )
            {
                Cause = CauseCode.Dependents,
            };
    }

    /// <summary>Applies the edit to the job as it is under the lock, so that a simultaneous edit is not overwritten.</summary>
    private Task<BackupJobChangeReport> UpdateAsync(
        LiveCluster liveCluster,
        string job,
        Func<BackupJobSettings, ClusterView, BackupJobSettings> apply,
        IReadOnlyList<StorageVolume> backupsToProtect,
        ToolRun run,
        CancellationToken cancellationToken
    )
    {
        var client = resolver.GetClient(liveCluster);
        return jobs.EditAsync(EditAsync, cancellationToken);

        async Task<BackupJobChangeReport> EditAsync()
        {
            var before = await ReadJobAsync(client, job, cancellationToken);
            var after = apply(before, liveCluster.Current.View);
            var values = after.GetUpdate(before);
            var call = SettingCall.ForTool(SettingObject.Put, BackupJobSettings.ObjectKind, job, values);
            await writer.WriteAsync(call, liveCluster, backupsToProtect, run, cancellationToken);
            return new(liveCluster.Key, job) { Undo = BackupJobUndo.Create(liveCluster, job, before, after) };
        }
    }
}
