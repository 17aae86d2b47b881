using System.Data.Common;
using Jarvis.Integrations.Clusters;
using Jarvis.Integrations.Hosts;
using Jarvis.Maintenance.Apps;
using Jarvis.Monitoring.Problems;
using Jarvis.Operations.Guests;
using Jarvis.Proxmox;
using Jarvis.Safety;

namespace Jarvis.Maintenance.Updates;

/// <summary>
/// Updates one guest. A rollback destroys data, so it needs something that worked before the update and keeps failing
/// after it. Every error or unknown result leaves the guest as it is.
/// </summary>
internal sealed class GuestUpdater(
    GuestUpdateSteps steps,
    GuestAptRunner apt,
    UpdatePartFactory partFactory,
    Lazy<IGuestServiceChecks> checks,
    GuestUpdateVerifier verifier,
    GuestComparer comparer,
    GuestUpdateBackups backups,
    GuestUpdateRollback rollback,
    RollbackRisks risks,
    GuestUpdateRetention retention,
    GuestSnapshotLock snapshotLock,
    AppRefresher apps,
    TimeProvider time
)
{
    /// <summary>Returns the guest's result. Throws only if the run is cancelled.</summary>
    public async Task<GuestUpdate> RunAsync(GuestUpdateJob job, CancellationToken cancellationToken)
    {
        using var hold = await snapshotLock.AcquireAsync(job.Cluster.Key, job.Update.Vmid, cancellationToken);
        return await retention.FinishAsync(job, await TryUpdateAsync(job, cancellationToken), cancellationToken);
    }

    private async Task<GuestUpdate> TryUpdateAsync(GuestUpdateJob job, CancellationToken cancellationToken)
    {
        try
        {
            return await UpdateAsync(job, cancellationToken);
        }
        catch (Exception e)
        {
            // A cancelled run is reported by the reconciler, from the last stored step.
            cancellationToken.ThrowIfCancellationRequested();
            return GuestUpdateResults.FromError(job, e);
        }
    }

    private async Task<GuestUpdate> UpdateAsync(GuestUpdateJob job, CancellationToken cancellationToken)
    {
        await steps.BeginAsync(job, GuestUpdateStep.Check, "Checking the guest.", cancellationToken);
        var handle = await steps.RequireChangeableAsync(job, cancellationToken);
        var system = await apt.InspectAsync(handle, cancellationToken);
        var sample = await comparer.SampleAsync(handle, cancellationToken);
        var selection = await SelectAsync(job, handle, system, sample.Inspection, cancellationToken);
        if (selection.IsEmpty)
        {
            return job.Update.Finish(GuestUpdateState.Skipped, $"Skipped. {selection.SkipReason}");
        }

        job.Omissions.AddRange(selection.Refusals);
        List<IUpdatePart> parts = [];
        foreach (var part in partFactory.Create(job, handle, system, selection))
        {
            if (await part.PrepareAsync(cancellationToken))
            {
                parts.Add(part);
            }
        }

        if (parts.Count == 0)
        {
            return GuestUpdateResults.UpToDate(job);
        }

        var baseline = await RecordAsync(job, handle, sample, cancellationToken);
        // Refreshing the package lists and pulling images can take minutes.
        handle = await steps.RequireChangeableAsync(job, cancellationToken);
        job.EarlierReport = sample.Inspection.Report;
        job.RollbackRisk = await risks.FindAsync(handle, system, job.EarlierReport, cancellationToken);
        // A backup can suspend the guest.
        using var suppression = checks.Value.SuppressAlerts(job.Cluster.Key, handle.Vmid);
        job.RestorePointAt = time.GetUtcNow();
        await CreateRestorePointAsync(job, handle, cancellationToken);
        if (job.BackupStorage is not null)
        {
            // What has ended during a long backup was not broken by the update.
            baseline = baseline with { Running = await comparer.RecordAsync(handle, sample, cancellationToken) };
        }

        var error = await ApplyAsync(job, handle, parts, cancellationToken);
        var touched = parts.TrueForAll(part => part is ComposeUpdate) ? job.RecreatedContainers : null;
        baseline = baseline with { Running = baseline.Running with { TouchedContainers = touched } };
        var result = await DecideAsync(job, handle, baseline, error, cancellationToken);
        await RefreshAppsAsync(handle, cancellationToken);
        return result;
    }

    private async Task<UpdateSelection> SelectAsync(
        GuestUpdateJob job,
        GuestHandle handle,
        GuestSystem system,
        GuestInspection inspection,
        CancellationToken cancellationToken
    )
    {
        if (job.Request.IncludesApps && UpdateSelection.DescribeUnread(inspection) is { } reason)
        {
            throw new WrongStateException($"Its apps could not be read. {reason}");
        }

        var selection = await partFactory.SelectAsync(
            job.Request,
            handle,
            system,
            inspection.Report,
            cancellationToken
        );
        return selection.Script is null || job.MayRunScript
            ? selection
            : selection with
            {
                Script = null,
                Refusals = [.. selection.Refusals, "The approval does not cover a community script."],
            };
    }

    private async Task<Baseline> RecordAsync(
        GuestUpdateJob job,
        GuestHandle handle,
        GuestSample sample,
        CancellationToken cancellationToken
    )
    {
        var results = await checks.Value.RunAsync(job.Cluster.Key, handle.Vmid, cancellationToken);
        return GuestUpdateVerifier.AllPass(results)
            ? new(results, await comparer.RecordAsync(handle, sample, cancellationToken))
            : throw new WrongStateException(
                $"The service checks must pass before an update. {GuestUpdateVerifier.Describe(results)}"
            );
    }

    private async Task CreateRestorePointAsync(
        GuestUpdateJob job,
        GuestHandle handle,
        CancellationToken cancellationToken
    )
    {
        if (job.BackupStorage is { } storage)
        {
            await steps.BeginAsync(job, GuestUpdateStep.Snapshot, $"Backing up to {storage}.", cancellationToken);
            await backups.CreateAsync(job, handle, cancellationToken);
            // A backup can take hours.
            await steps.RequireChangeableAsync(job, cancellationToken);
            return;
        }

        var snapshot = SafetySnapshotName.Create($"update {job.Request.App}");
        job.Update = job.Update with { Snapshot = snapshot };
        await steps.BeginAsync(job, GuestUpdateStep.Snapshot, $"Creating snapshot {snapshot}.", cancellationToken);
        await steps.CreateSnapshotAsync(handle, snapshot, cancellationToken);
    }

    /// <summary>Stops at the first error, and returns it.</summary>
    private async Task<string?> ApplyAsync(
        GuestUpdateJob job,
        GuestHandle handle,
        List<IUpdatePart> parts,
        CancellationToken cancellationToken
    )
    {
        foreach (var part in parts)
        {
            await steps.BeginAsync(job, GuestUpdateStep.Upgrade, part.Progress, cancellationToken);
            try
            {
                if (await part.ApplyAsync(cancellationToken) is { } error)
                {
                    return error;
                }
            }
            catch (ShellFailedException e) when (job.Changes.Count > 0)
            {
                // The earlier parts have changed the guest, so it must be verified.
                return e.Message;
            }
        }

        return parts[0] is IPackageUpdate packages
            ? await RestartAsync(job, handle, packages, cancellationToken)
            : null;
    }

    /// <summary>Reboots the guest if needed and allowed, or else restarts its outdated services. Returns the error.</summary>
    private async Task<string?> RestartAsync(
        GuestUpdateJob job,
        GuestHandle handle,
        IPackageUpdate packages,
        CancellationToken cancellationToken
    )
    {
        if (await packages.NeedsRebootAsync(cancellationToken) is not { } isRequired)
        {
            return "Could not determine whether the guest needs a reboot.";
        }

        if (!isRequired || !job.Request.Reboot)
        {
            return await apt.RestartServicesAsync(job, handle, isRequired, cancellationToken);
        }

        await steps.BeginAsync(job, GuestUpdateStep.Reboot, "Rebooting.", cancellationToken);
        var current = await steps.RequireChangeableAsync(job, cancellationToken);
        try
        {
            await steps.RebootAsync(current, job.Run, cancellationToken);
            job.Update = job.Update with { Rebooted = true };
            job.Changes.Add("rebooted");
            return null;
        }
        catch (TaskFailedException e)
        {
            job.RebootFailed = true;
            return e.Message;
        }
        catch (ProxmoxException e) when (e.Kind is ProxmoxFailure.Forbidden)
        {
            // The guest is untouched, so its checks can still decide whether the upgrade broke it.
            return $"Could not reboot the guest: {e.Message}";
        }
    }

    private async Task<GuestUpdate> DecideAsync(
        GuestUpdateJob job,
        GuestHandle handle,
        Baseline baseline,
        string? error,
        CancellationToken cancellationToken
    )
    {
        await steps.BeginAsync(job, GuestUpdateStep.Verify, "Verifying the update.", cancellationToken);
        var rebooted = job.Update.Rebooted || job.RebootFailed;
        var updated = baseline with { Running = baseline.Running with { UpdatedContainers = job.UpdatedContainers } };
        var verdict = await VerifyAsync(job, handle, updated, rebooted, job.Request.CheckTimeout, cancellationToken);
        string? obstacle = null;
        if (verdict.Status is ServiceCheckStatus.Failing && job.Update.Snapshot is null)
        {
            obstacle = await rollback.TestBackupAsync(job, handle, verdict, cancellationToken);
            if (obstacle is null)
            {
                // A restore test can take hours, in which a migration can finish or a user can repair the guest.
                verdict = await VerifyAsync(job, handle, updated, rebooted, TimeSpan.Zero, cancellationToken);
            }
        }

        if (verdict.Status is not ServiceCheckStatus.Failing)
        {
            return GuestUpdateResults.Kept(job, verdict, error);
        }

        var cause = UpdateText.JoinSentences(verdict.Describe(), error);
        obstacle ??= await rollback.TryRollBackAsync(job, handle, verdict, cancellationToken);
        if (obstacle is not null)
        {
            return GuestUpdateResults.NotRolledBack(job, handle, cause, obstacle);
        }

        var recovery = await VerifyAsync(
            job,
            handle,
            baseline,
            rebooted: true,
            job.Request.CheckTimeout,
            cancellationToken
        );
        return GuestUpdateResults.RolledBack(job, cause, recovery);
    }

    private async Task<UpdateVerdict> VerifyAsync(
        GuestUpdateJob job,
        GuestHandle handle,
        Baseline baseline,
        bool rebooted,
        TimeSpan timeout,
        CancellationToken cancellationToken
    )
    {
        var checking = verifier.VerifyAsync(job.Update, baseline.Checks, timeout, cancellationToken);
        var comparing = comparer.CompareAsync(handle, baseline.Running, rebooted, timeout, cancellationToken);
        await Task.WhenAll(checking, comparing);
        // Service checks know only the VMID and an address.
        await handle.RequireNotGoneAsync(cancellationToken);
        return new(baseline.Checks.Count == 0 ? null : await checking, await comparing);
    }

    private async Task RefreshAppsAsync(GuestHandle handle, CancellationToken cancellationToken)
    {
        try
        {
            await apps.RefreshAsync(handle, cancellationToken);
        }
        catch (Exception e) when (e is DbException or OperationCanceledException or GuestGoneException)
        {
            // The update has its result, and the next discovery shows the new versions.
        }
    }

    private sealed record Baseline(IReadOnlyList<ServiceCheckRun> Checks, GuestBaseline Running);
}
