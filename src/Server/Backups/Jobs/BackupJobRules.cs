using Jarvis.Safety;
using Jarvis.Server.Clusters.State;
using Jarvis.Server.Operations.Settings;

namespace Jarvis.Server.Backups.Jobs;

/// <summary>Checks what a change of a Proxmox setting does to the backup jobs.</summary>
internal sealed class BackupJobRules(BackupJobService service) : ISettingRules
{
    public async Task CheckAsync(SettingEdit edit, CancellationToken cancellationToken)
    {
        if (edit.Before is null || edit.Call.Kind is not ("backup-job" or "storage" or "pool"))
        {
            return;
        }

        var jobs = (await edit.Client.GetBackupJobsNowAsync(cancellationToken)).ToDictionary(
            job => job.Id,
            BackupJobSettings.FromJob
        );
        var user = jobs.Values.FirstOrDefault(job =>
            edit.Call.Kind switch
            {
                "storage" => job["storage"] == edit.Call.Id && StorageRules.TakesAway(edit, job["node"], "backup"),
                "pool" => job["pool"] == edit.Call.Id && edit.After is null,
                _ => false,
            }
        );
        if (user is not null)
        {
            throw edit.Refuse($"it is in use by {user.Description}.");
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
            edit.Warnings.Add($"No job will back up {edit.NameGuests(lost)} anymore.");
        }

        if (edit.Call.Kind is "backup-job")
        {
            edit.Warnings.Add(PlanWarning.Note("The existing backups stay."));
        }
    }

    public void Invalidate(SettingEdit edit) => service.Invalidate(edit.Cluster);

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
