using Jarvis.Integrations.Clusters;
using Jarvis.Operations.ProxmoxSettings;
using Jarvis.Proxmox;
using Jarvis.Safety;

namespace Jarvis.Maintenance.Backups;

/// <summary>Checks what a change of a Proxmox setting does to the backup jobs.</summary>
internal sealed class BackupJobRules(BackupJobService service) : ISettingRules
{
    public async Task CheckAsync(SettingEdit edit, CancellationToken cancellationToken)
    {
        if (edit is { Call.Kind: "backup-job", After: { } restored })
        {
            // As for a new job, a mode that interrupts its guests makes them targets.
            var job = restored.Keys.Aggregate(BackupJobSettings.Empty, (all, key) => all.With(key, restored.Find(key)));
            var guests = job.Enabled && job.Mode != "snapshot" ? job.SelectGuests(edit.Cluster.Unfiltered.View) : [];
            edit.TouchGuests(guests.Select(guest => guest.Vmid), Effect.Interrupts);
            await BackupJobPruning.AddToSettingAsync(
                edit,
                new Dictionary<string, BackupJobSettings> { [edit.Call.Id!] = job },
                edit.Cluster.Unfiltered.View,
                cancellationToken
            );
        }

        if (edit.Before is null || edit.Call.Kind is not ("backup-job" or "storage" or "pool"))
        {
            return;
        }

        var jobs = (await edit.Client.GetBackupJobsNowAsync(cancellationToken)).ToDictionary(
            job => job.Id,
            BackupJobSettings.FromJob
        );
        var rows = await edit.ReadAsync("/cluster/backup", [], cancellationToken);
        if (rows.Find(row => IsNeededBy(edit, row)) is { } user)
        {
            throw edit.Refuse(
                $"it is in use by {jobs.GetValueOrDefault(user.Find("id")!)?.Description ?? "a backup job"}."
            );
        }

        var view = edit.Cluster.Unfiltered.View;
        var remaining = jobs.Where(job => edit.Call.Kind is not "backup-job" || job.Key != edit.Call.Id);
        var after = view with
        {
            Guests = [.. view.Guests.Select(guest => guest with { Pool = GetPoolAfter(edit, guest) })],
        };
        var lost = ListCovered(jobs.Values, view)
            .Except(ListCovered(remaining.Select(job => job.Value), after))
            .ToList();
        if (lost.Count > 0)
        {
            // A job stops at a step that has gained such a warning, as when it removes two backup jobs.
            var text = $"No job will back up {edit.NameGuests(lost)} anymore.";
            edit.Warnings.Add(edit is { After: null, IsUndo: false } ? PlanWarning.DataLoss(text) : text);
        }

        if (edit is { After: not null, Call.Kind: not "backup-job" })
        {
            await BackupJobPruning.AddToSettingAsync(edit, jobs, after, cancellationToken);
        }
    }

    public Task BeforeWriteAsync(SettingEdit edit, CancellationToken cancellationToken) =>
        LastBackups.ProtectAsync(edit.BackupsToProtect, edit.Cluster, edit.Client, cancellationToken);

    public void Invalidate(SettingEdit edit) => service.Invalidate(edit.Cluster);

    private static bool IsNeededBy(SettingEdit edit, RequestParameters job)
    {
        if (edit.Call.Kind is not "storage")
        {
            return edit is { Call.Kind: "pool", After: null } && job.Find("pool") == edit.Call.Id;
        }

        var (id, node) = (edit.Call.Id, job.Find("node"));
        var target = job.Find("storage") ?? (job.ContainsKey("dumpdir") ? null : "local");
        var fleecing = PropertyString.Parse(job.Find("fleecing") ?? "", "enabled");
        return (target == id && StorageUseRules.TakesAway(edit, node, "backup"))
            || (fleecing["storage"] == id && StorageUseRules.TakesAway(edit, node, "images"));
    }

    private static IEnumerable<int> ListCovered(IEnumerable<BackupJobSettings> jobs, ClusterView view) =>
        jobs.Where(job => job.Enabled).SelectMany(job => job.SelectGuests(view)).Select(guest => guest.Vmid);

    private static string? GetPoolAfter(SettingEdit edit, GuestView guest)
    {
        if (edit.Call.Kind is not "pool" || !edit.Call.Vmids.Contains(guest.Vmid))
        {
            return guest.Pool;
        }

        var isMember = edit.After?.Find("vms")?.Split(',').Contains($"{guest.Vmid}") is true;
        var otherPool = guest.Pool == edit.Call.Id ? null : guest.Pool;
        return isMember ? edit.Call.Id : otherPool;
    }
}
