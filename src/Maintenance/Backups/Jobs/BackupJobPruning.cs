using Jarvis.Integrations.Clusters;
using Jarvis.Operations.ProxmoxSettings;
using Jarvis.Proxmox;
using Jarvis.Safety;

namespace Jarvis.Maintenance.Backups;

/// <summary>Finds the jobs and guests whose pruning a change affects, and adds the prediction to its plan.</summary>
internal static class BackupJobPruning
{
    public const string ThisJob = "this job";

    /// <summary>For a new or edited job.</summary>
    /// <exception cref="WrongStateException">The job would gain a guest or be enabled, and delete the history that another job keeps of it.</exception>
    public static async Task<PruningPlan> AddToChangeAsync(
        Plan plan,
        BackupJobChange change,
        LiveCluster cluster,
        ProxmoxClient client,
        CancellationToken cancellationToken
    )
    {
        var (before, after, view) = (change.Before, change.After, cluster.Current.View);
        if (!after.Enabled)
        {
            return new(plan, []);
        }

        var pruner = after.ToPruner(change.JobId, view) with { Name = ThisJob };
        var known = before.Enabled && before["storage"] == after["storage"] ? before.SelectGuests(view) : [];
        var added = pruner.Guests.ExceptBy(known.Select(guest => guest.Vmid), guest => guest.Vmid).ToList();
        var forecast = await new PruningPredictor(cluster, client).PredictAsync(
            change.OnlyAddsGuests ? pruner with { Guests = added } : pruner,
            cancellationToken
        );

        // Only new guests are refused. Otherwise the retention of two jobs with a common guest could never be shortened.
        foreach (var conflict in forecast.Conflicts.Where(conflict => conflict.LosesHistory && !change.IsUndo))
        {
            if (conflict.Guests.Intersect(added).ToList() is [_, ..] guests)
            {
                throw new WrongStateException(
                    $"This job would keep only {conflict.Own} of {PruningText.ListNames(guests)} on {pruner.Storage}, "
                        + $"and delete those of {conflict.Other.Name}, which keeps {conflict.Theirs}. Use that "
                        + "retention or another storage, or shorten that job's retention first.",
                    "retention"
                );
            }
        }

        return new(PruningText.AddTo(plan, forecast, change.OnlyAddsGuests), [.. forecast.AtRisk]);
    }

    /// <summary>For a restored job, a storage's own retention, and guests that join the pool of a job.</summary>
    /// <param name="edit">The change.</param>
    /// <param name="jobs">The jobs by ID, with a restored one.</param>
    /// <param name="after">The cluster after the change.</param>
    /// <param name="cancellationToken">Cancels the reads.</param>
    public static async Task AddToSettingAsync(
        SettingEdit edit,
        IReadOnlyDictionary<string, BackupJobSettings> jobs,
        ClusterView after,
        CancellationToken cancellationToken
    )
    {
        var changesRetention = edit.Call.Kind is "storage" && edit.ChangedKeys.Contains("prune-backups");
        var retention = edit.After?.Find("prune-backups");
        if (changesRetention && retention is null)
        {
            edit.Warnings.Add(
                PlanWarning.Note("The retention in each node's vzdump.conf then applies, if it has one.")
            );
        }

        var predictor = new PruningPredictor(edit.Cluster, edit.Client)
        {
            View = after,
            StorageRetention = changesRetention ? new(retention) : null,
        };
        var forecasts = await Task.WhenAll(
            from job in jobs
            where job.Value.Enabled
            let pruner = job.Value.ToPruner(job.Key, after)
            let affected = ListAffected(pruner, job.Value)
            where affected.Count > 0
            select predictor.PredictAsync(pruner with { Guests = affected }, cancellationToken)
        );
        edit.BackupsToProtect.AddRange(forecasts.SelectMany(forecast => forecast.AtRisk));
        edit.Changes.AddRange(PruningText.ListRows(forecasts));
        edit.Warnings.AddRange(
            forecasts.SelectMany(f => PruningText.ListWarnings(f, isJoining: edit.Call.Kind is "pool"))
        );

        IReadOnlyList<GuestView> ListAffected(Pruner pruner, BackupJobSettings job)
        {
            if (edit.Call.Kind is "pool")
            {
                var members = job.SelectGuests(edit.Cluster.Unfiltered.View).Select(guest => guest.Vmid);
                return [.. pruner.Guests.ExceptBy(members, guest => guest.Vmid)];
            }

            var isAffected = edit.Call.Kind is "storage"
                ? changesRetention && pruner.Storage == edit.Call.Id && pruner.Retention is null
                : pruner.JobId == edit.Call.Id;
            return isAffected ? pruner.Guests : [];
        }
    }
}

/// <summary>A planned change of a backup job. <c>JobId</c> is null for a new one.</summary>
internal sealed record BackupJobChange(string? JobId, BackupJobSettings Before, BackupJobSettings After)
{
    /// <summary>Whether nothing changes for the job's other guests.</summary>
    public bool OnlyAddsGuests { get; init; }

    public bool IsUndo { get; init; }
}
