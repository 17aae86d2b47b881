using System.Globalization;
using System.Security.Cryptography;
using System.Text;
using Jarvis.Integrations.Clusters;
using Jarvis.Platform.Core;
using Jarvis.Safety;

namespace Jarvis.Maintenance.Backups;

/// <summary>Describes changes and runs of backup jobs for their approval.</summary>
internal static class BackupJobPlans
{
    public const string KeepAll = "keep-all=1";
    private const int MaxNames = 10;

    /// <summary>The warning about a job's mode, for a step whose backup job cannot be read yet.</summary>
    public static PlanWarning Interrupts { get; } =
        PlanWarning.Note("If the backup job's mode is stop or suspend, each backup interrupts the guest.") with
        {
            Key = "mode",
        };

    /// <summary>Returns <paramref name="after"/> if an API token may save it.</summary>
    /// <exception cref="WrongStateException">Only root may edit the job. The message has the command.</exception>
    public static BackupJobSettings RequireEditable(string job, BackupJobSettings before, BackupJobSettings after)
    {
        var update = after.GetUpdate(before);
        if (!RootOnly.PreventsJobChange(before["dumpdir"]) || update.Count == 0)
        {
            return after;
        }

        var delete = update.Keys.Where(key => after[key] is null).ToList();
        string[] command =
        [
            "pvesh",
            "set",
            $"/cluster/backup/{job}",
            .. update.ToForm().SelectMany(setting => new[] { $"--{setting.Key}", setting.Value }),
            .. delete.Count == 0 ? [] : new[] { "--delete", string.Join(',', delete) },
        ];
        throw RootOnly.Refuse(
            $"Cannot change {before.Description}: it writes to the folder {before["dumpdir"]} (dumpdir), so",
            "edit it",
            "a node",
            command
        );
    }

    /// <exception cref="WrongStateException">Nothing would change.</exception>
    public static Plan ForChange(string summary, BackupJobSettings before, BackupJobSettings after, ClusterView view)
    {
        var changed = after.GetChangedKeys(before);
        if (changed.Count == 0)
        {
            throw StateErrors.AlreadyDone("The backup job already has these settings and guests.");
        }

        var covered = after.Enabled ? after.SelectGuests(view) : [];
        var dropped = (before.Enabled ? before.SelectGuests(view) : [])
            .ExceptBy(covered.Select(guest => guest.Vmid), guest => guest.Vmid)
            .ToList();
        List<PlanWarning> warnings = after.Enabled
            ? [.. DescribeMode(after)]
            : ["The job is disabled and will not run."];
        if (after.Enabled && covered.Count == 0)
        {
            warnings.Add("The job selects no existing guest, so it backs up nothing until one is added.");
        }

        if (dropped.Count > 0)
        {
            warnings.Add($"The job will no longer back up {ListNames(dropped)}.");
        }

        if (view.Storages.Any(storage => storage.Name == after["storage"] && !storage.Shared))
        {
            warnings.Add($"{after["storage"]} is local storage. If a node is lost, its guests' backups are lost too.");
        }

        return new()
        {
            Summary = summary,
            Subject = before.Values.IsEmpty ? null : new(before.Name),
            Changes = [.. NameJob(before), .. changed.Select(key => DescribeChange(key, before, after, view))],
            Touches = [.. GetTargets(after, covered, view).Where(target => target.Effect is Effect.Interrupts)],
            WarningDetails = warnings,
            Undo = before.Values.IsEmpty ? "disable or remove the job" : null,
            Binds = [GetFingerprint(before.Values)],
            BindsOnlyState = true,
        };
    }

    public static Plan ForRun(
        BackupJobSettings job,
        IReadOnlyList<KeyValuePair<string, string>> options,
        ClusterView view
    )
    {
        var guests = job.SelectGuests(view);
        var offline = view.Nodes.Where(n => n.Status is not NodeStatus.Online && guests.Any(g => g.Node == n.Name));
        var headline = $"Run {job.Description} now";
        return new()
        {
            Summary = $"{headline}: back up {Plural.Format(guests.Count, "guest")}, on all their nodes at once.",
            Headline = headline,
            Subject = new(job.Name),
            Changes = [.. NameJob(job), new("New backups", null, ListNames(guests))],
            Touches = GetTargets(job, guests, view),
            WarningDetails =
            [
                .. DescribeMode(job),
                .. from storage in view.Storages
                let written = guests
                    .Where(guest => storage.Name == job["storage"] && storage.StatusOn(guest.Node) is not null)
                    .ToList()
                where written.Count > 0
                select StorageSpace.Describe(storage, null) with
                {
                    StorageGuests = written.ConvertAll(guest => guest.Vmid),
                },
                .. offline.Select(node => $"{node.Name} is not online, so its guests will not be backed up."),
            ],
            Binds = [GetFingerprint(options), GetFingerprint(job.Values)],
            BindsOnlyState = true,
        };
    }

    /// <summary>This row is not passed to a model, so it can quote the job's comment.</summary>
    private static Change[] NameJob(BackupJobSettings job) =>
        job.HasComment ? [new("Backup job", null, job.Name) { IsUntrusted = true, NamesSubject = true }] : [];

    private static IEnumerable<PlanWarning> DescribeMode(BackupJobSettings job)
    {
        if (job.Mode != "snapshot")
        {
            yield return new($"Mode {job.Mode} interrupts each running guest for its backup.") { Key = Interrupts.Key };
        }
    }

    /// <summary>A snapshot backup only reads its guests, so a schedule of the job stays valid when they change.</summary>
    private static List<PlannedTarget> GetTargets(
        BackupJobSettings job,
        IReadOnlyList<GuestView> guests,
        ClusterView view
    ) =>
        [
            .. guests.Select(guest => new PlannedTarget(
                new(Kind.Guest, guest.Vmid.ToString(CultureInfo.InvariantCulture), view.Key),
                job.Mode == "snapshot" ? Effect.Reads : Effect.Interrupts
            )),
        ];

    private static Change DescribeChange(
        string key,
        BackupJobSettings before,
        BackupJobSettings after,
        ClusterView view
    )
    {
        var label = SettingTable.Get(BackupJobSettings.ObjectKind).FindParameter(key)!.Label;
        if (key is not ("vmid" or "exclude"))
        {
            return new(label, FormatValue(key, before[key]), FormatValue(key, after[key]))
            {
                IsUntrusted = key is "comment" && before[key] is not null,
            };
        }

        var (oldIds, newIds) = key is "vmid" ? (before.Guests, after.Guests) : (before.Exclude, after.Exclude);
        if (oldIds.Count == 0 || newIds.Count == 0)
        {
            return new(label, ListNames(oldIds, view), ListNames(newIds, view));
        }

        var added = ListNames(newIds.Except(oldIds), view);
        var removed = ListNames(oldIds.Except(newIds), view);
        string?[] parts = [added is null ? null : $"Adds {added}.", removed is null ? null : $"Removes {removed}."];
        return new(label, null, string.Join(' ', parts.OfType<string>()));
    }

    /// <summary>Returns null for no guests. A job can still list a guest that was deleted.</summary>
    private static string? ListNames(IEnumerable<int> vmids, ClusterView view)
    {
        var known = view.Guests.ToLookup(guest => guest.Vmid, guest => guest.DisplayName);
        var names = vmids.Select(vmid => known[vmid].FirstOrDefault() ?? ResourceRef.Guest(vmid).Describe()).ToList();
        return names.Count == 0 ? null : NameList.Format(names, MaxNames);
    }

    private static string? FormatValue(string key, string? value) =>
        (key, value) switch
        {
            ("all" or "enabled", "1") => "yes",
            ("all" or "enabled", "0") => "no",
            ("prune-backups", not null) => new BackupRetention(value).ToString(),
            _ => value,
        };

    private static string ListNames(IReadOnlyList<GuestView> guests) =>
        NameList.Format([.. guests.Select(guest => guest.DisplayName)], MaxNames);

    private static string GetFingerprint(IEnumerable<KeyValuePair<string, string>> settings) =>
        Convert.ToHexStringLower(SHA256.HashData(Encoding.UTF8.GetBytes(string.Join('\n', settings))));
}
