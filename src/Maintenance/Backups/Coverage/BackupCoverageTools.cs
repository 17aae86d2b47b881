using System.ComponentModel;
using System.ComponentModel.DataAnnotations;
using Jarvis.Integrations.Clusters;
using Jarvis.Operations.Guests;
using Jarvis.Operations.Planning;
using Jarvis.Platform.Core;
using Jarvis.Proxmox;
using Jarvis.Safety;

namespace Jarvis.Maintenance.Backups;

/// <summary>The backup state of guests, worst first. <c>NotShown</c> counts the guests beyond the row limit.</summary>
public sealed record BackupCoverageReport(
    IReadOnlyList<GuestBackupCoverage> Items,
    [Unit(UnitKind.Count)] int NotShown,
    IReadOnlyList<UnavailableBackupSource> Unavailable
) : IQuotingResult
{
    /// <summary>When the storages were listed. Null if no cluster could be read.</summary>
    public DateTimeOffset? CheckedAt { get; init; }

    public bool QuotesUntrustedText() => Unavailable.Count > 0 || Items.Any(item => !item.IsDescriptionTrusted);
}

/// <summary>Tools that report backup coverage and include an excluded disk.</summary>
internal sealed class BackupCoverageTools(
    TargetResolver resolver,
    BackupCoverageService coverage,
    BackupJobService jobs,
    ConfigEditRunner edits
)
{
    [Tool(Tier.Green, Scope = ScopeAccess.AnyScope)]
    [Description(
        "Whether guests can be restored: the dates of the last backup, verification and restore test, and gaps such "
            + "as no backup job or an excluded disk. Worst first."
    )]
    [Examples(
        "which guests are not in any backup job",
        "is {guest} protected by backups",
        "could I restore {guest} if it died",
        "are there gaps in my backups",
        "is everything covered by a backup",
        "which disks are excluded from backup",
        "when was {guest} last verified or restore tested",
        "backup coverage report",
        "can I restore {guest}",
        "can {guest} be restored",
        "is VM {guest} restorable",
        "is {guest} in a backup job",
        "would my backups actually work",
        "have the backups been verified",
        "is anything left out of the backups",
        "which guests can I restore",
        "is my data safe",
        "has the backup of {guest} ever been restore tested",
        "does {guest} get backed up at all",
        "is the data disk of {guest} included in its backup",
        "did I forget to add {guest} to the backups",
        "what would I lose if the disks died tonight",
        "could I get {guest} back after a disaster",
        "when was a restore last tested",
        "are mount points backed up too",
        "which important guests are unprotected",
        "is anything not being backed up",
        "if {node} died, could I restore everything",
        "do I have backups of everything",
        "are the backups any good for a restore",
        "has anything checked the backups"
    )]
    [OfferedTo(Audiences.LargeChat | Audiences.SmallChat)]
    [Headline(
        "{?@guest}{?items(state=ok)}{?!items.causes}{items.vmid} has a current backup.",
        "{?@guest}{?items(state=unknown)}It is unknown whether {items.vmid} can be restored.",
        "{?@guest}{?items(lastBackupAt)}{items.vmid} has a backup, but there is a problem.",
        "{?@guest}{items.vmid} has no usable backup.",
        "Backups of {items#guest}: [{items(state=ok)#} OK, ]{items(state!=ok,ignored)#} not OK.",
        "Backups of {items#guest}[: {items.state:tally}].",
        "{?unavailable}The backup coverage is unknown.",
        "No guests found. Templates are left out."
    )]
    [ShowWarning("unavailable", "Could not read [{storage} in ]{cluster}: {reason:sentence}")]
    [ShowTable(
        "items",
        "vmid | State: [{?state=none}no backup][{?state!=none}{state}] | lastBackupAt | storage | lastVerifiedAt",
        "Restore test: [{lastRestoreTestAt}][{?@guest}{?lastBackupAt}{?!lastRestoreTestAt}none]",
        "Reason: [{?state=none}{causes.message:sentence}][{?state!=none}{reason}]"
    )]
    [ShowList("items.causes", "{?@guest}{message}")]
    public async Task<BackupCoverageReport> GetBackupCoverageAsync(
        [Target(Kind.Guest)] GuestRef? guest = null,
        ClusterKey? cluster = null,
        CancellationToken cancellationToken = default
    )
    {
        var report = await coverage.GetAsync(resolver.GetClusters(cluster), cancellationToken);
        var items = report.Items.Where(item => guest is null || item.Vmid == guest.Value.Id.Value).ToList();
        return new(
            [.. items.Take(FanOutQuery.MaxRows).Select(item => item.WithTrustedJobNames())],
            Math.Max(0, items.Count - FanOutQuery.MaxRows),
            report.Unavailable
        )
        {
            CheckedAt = report.ListedAt,
        };
    }

    [Tool(Tier.Red, Scope = ScopeAccess.AnyScope)]
    [Description("Includes an excluded VM disk or container mount point in future backups.")]
    [Examples(
        "include the data disk of {guest} in backups",
        "turn on the backup flag for scsi1 of {guest}",
        "stop excluding the mount point of {guest} from backup",
        "back up the second disk of {guest} too"
    )]
    [ReadBack("the guest's configuration and pending changes")]
    [Phrase("include {disk} of {guest} in backups")]
    [Traits(ToolTraits.PublicPlan)]
    public async Task<Planned<TaskReport>> IncludeDiskInBackupAsync(
        [Target(Kind.Guest, Effect = Effect.Changes)] GuestRef guest,
        [Description("such as scsi1 or mp0"), Format(ValueFormat.Strict), ExampleValues("scsi1", "mp0"), MaxLength(16)]
            string disk,
        ClusterKey? cluster = null,
        CancellationToken cancellationToken = default
    )
    {
        var handle = resolver.GetGuest(guest, cluster);
        var status = await TargetResolver.RequireUnlockedAsync(handle, cancellationToken);
        var config = await ReadConfigAsync(handle, disk, cancellationToken);
        List<PlanWarning> warnings =
        [
            PlanWarning.Note($"Each backup grows by up to {config.Disks[disk]["size"] ?? "the disk's size"}."),
        ];
        if (handle.Guest.Type is GuestType.Container && status.Status == "running")
        {
            warnings.Add("The change takes effect when the container restarts.");
        }

        var plan = new Plan
        {
            Summary = $"Include {disk} of {handle.Guest.DisplayName} in backups.",
            Changes = [new($"Backup of {disk}", "no", "yes")],
            WarningDetails = warnings,
            Undo = "clear the disk's Backup option in Proxmox",
        };
        return new(plan, (run, cancellationToken) => IncludeAsync(handle, config, disk, run, cancellationToken));
    }

    /// <exception cref="WrongStateException">The disk does not exist, is not excluded or cannot be included.</exception>
    private static async Task<GuestConfig> ReadConfigAsync(
        GuestHandle handle,
        string disk,
        CancellationToken cancellationToken
    )
    {
        var config = await handle.Client.GetGuestConfigNowAsync(
            handle.Guest.Node,
            handle.Type,
            handle.Vmid,
            cancellationToken
        );
        var drive = GuestVolume.From(config).FirstOrDefault(v => v.IsDisk && v.Slot == disk)
            ?? throw new WrongStateException($"{handle.Guest.DisplayName} has no disk {disk}.", "disk");
        if (!drive.CanBeBackedUp)
        {
            throw new WrongStateException($"{disk} is a bind mount or device, which Proxmox never backs up.", "disk");
        }

        if (drive.IsBackedUp)
        {
            throw StateErrors.AlreadyDone(
                $"{disk} of {handle.Guest.DisplayName} is already included in backups.",
                "disk"
            );
        }

        if (RootOnly.PreventsDriveChange(drive.Source))
        {
            string[] command =
            [
                "qm",
                "set",
                PlanText.FormatNumber(handle.Vmid),
                $"--{disk}",
                WithBackup(config[disk]!),
            ];
            throw RootOnly.Refuse(
                $"Cannot include {disk} of {handle.Guest.DisplayName} in backups: it is the host path {drive.Source}, so",
                "change it",
                handle.Guest.Node,
                command,
                argument: "disk"
            );
        }

        return config;
    }

    private static string WithBackup(string drive) => PropertyText.With(drive, "backup", "1");

    private async Task<TaskReport> IncludeAsync(
        GuestHandle handle,
        GuestConfig config,
        string disk,
        ToolRun run,
        CancellationToken cancellationToken
    )
    {
        var settings = new Dictionary<string, string> { [disk] = WithBackup(config[disk]!) };
        if (config.Digest is { } digest)
        {
            settings["digest"] = digest;
        }

        var report = await edits.RunAsync(
            handle,
            $"Including {disk} of {handle.DisplayName} in backups",
            [disk],
            deleted: [],
            token => handle.Client.ConfigureGuestAsync(handle.Guest.Node, handle.Type, handle.Vmid, settings, token),
            run,
            cancellationToken
        );
        jobs.Invalidate(handle.Cluster);
        var pending = await PendingChanges.ReadKeysAsync(handle, cancellationToken);
        await run.RequireAsync(async token =>
        {
            var isIncluded = GuestVolume
                .From(await handle.ReadConfigAsync(token))
                .Any(v => v.Slot == disk && v.IsBackedUp);
            return ConfigReadBacks.Create(
                handle.Guest.DisplayName,
                isIncluded ? [] : [disk],
                pending?.Where(key => key == disk).ToList()
            );
        });
        return report;
    }
}
