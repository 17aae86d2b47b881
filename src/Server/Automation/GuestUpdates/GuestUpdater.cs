using System.Data.Common;
using System.Security.Cryptography;
using Jarvis.Proxmox;
using Jarvis.Safety;
using Jarvis.Server.Automation.Schedules;
using Jarvis.Server.Clusters.Actions;
using Jarvis.Server.Hosts.Tools;
using Jarvis.Server.Monitoring.ServiceChecks;
using Jarvis.Server.Operations.Packages;
using Jarvis.Server.Operations.Snapshots;
using Jarvis.Server.Platform.Formatting;

namespace Jarvis.Server.Automation.GuestUpdates;

/// <summary>
/// Updates one guest. A rollback destroys data, so it needs a check that passed before the update and keeps failing
/// after it. Every error or unknown result leaves the guest as it is.
/// </summary>
internal sealed class GuestUpdater(
    GuestUpdateSteps steps,
    GuestAptRunner apt,
    Lazy<IGuestServiceChecks> checks,
    GuestUpdateVerifier verifier,
    GuestUpdateSnapshotCleaner cleaner,
    ManagedSnapshotService snapshots,
    GuestSnapshotLock snapshotLock,
    GuestUpdateStore store
)
{
    private const int MaxListedPackages = 10;

    /// <summary>Returns the guest's result. Throws only if the run is cancelled.</summary>
    public async Task<GuestUpdate> RunAsync(GuestUpdateJob job, CancellationToken cancellationToken)
    {
        using var hold = await snapshotLock.AcquireAsync(job.Cluster.Key, job.Update.Vmid, cancellationToken);
        using var reservation = snapshots.Reserve(job.Cluster.Key, job.Update.Vmid);
        return await cleaner.FinishAsync(job, await TryUpdateAsync(job, cancellationToken), cancellationToken);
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
            var update = job.Update.Step is null or GuestUpdateStep.Check or GuestUpdateStep.Snapshot
                ? job.Update with
                {
                    Snapshot = null,
                }
                : job.Update;
            return update.Step switch
            {
                null or GuestUpdateStep.Check or GuestUpdateStep.Snapshot => update.Finish(
                    GuestUpdateState.Blocked,
                    $"Not updated. {e.Message}"
                ),
                GuestUpdateStep.Upgrade when e is ShellFailedException => update.Finish(
                    GuestUpdateState.Blocked,
                    $"Not updated. {e.Message}"
                ),
                GuestUpdateStep.Rollback => update.Finish(
                    e is TaskFailedException ? GuestUpdateState.Failed : GuestUpdateState.Unknown,
                    $"A service check failed after the update, and the rollback to {update.Snapshot} did not finish. "
                        + $"Check the guest. {e.Message}"
                ),
                _ => update.Finish(GuestUpdateState.Unknown, $"Not verified. {DescribeKept(update)} {e.Message}"),
            };
        }
    }

    private async Task<GuestUpdate> UpdateAsync(GuestUpdateJob job, CancellationToken cancellationToken)
    {
        await BeginAsync(job, GuestUpdateStep.Check, "Checking the guest.", cancellationToken);
        var handle = await steps.RequireChangeableAsync(job, cancellationToken);
        if (!(await apt.InspectAsync(handle, cancellationToken)).UsesApt)
        {
            return job.Update.Finish(GuestUpdateState.Skipped, $"Skipped. {GuestSystem.UnsupportedReason}");
        }

        var pending = await apt.PrepareAsync(job, handle, cancellationToken);
        job.Update = job.Update with { Packages = pending.Steps.Count };
        if (pending.Steps.Count == 0)
        {
            var kind = job.Options.SecurityOnly ? "security updates" : "updates";
            return job.Update.Finish(GuestUpdateState.UpToDate, $"No {kind} to install.{DescribeNotes(job, pending)}");
        }

        var baseline = await checks.Value.RunAsync(job.Cluster.Key, handle.Vmid, cancellationToken);
        if (!GuestUpdateVerifier.AllPass(baseline))
        {
            throw new WrongStateException(
                $"The service checks must pass before an update. {GuestUpdateVerifier.Describe(baseline)}"
            );
        }

        // Refreshing the package lists can take minutes.
        handle = await steps.RequireChangeableAsync(job, cancellationToken);
        var snapshot = $"jarvis-{RandomNumberGenerator.GetHexString(8, lowercase: true)}";
        job.Update = job.Update with { Snapshot = snapshot };
        await BeginAsync(job, GuestUpdateStep.Snapshot, $"Creating snapshot {snapshot}.", cancellationToken);
        await steps.CreateSnapshotAsync(handle, snapshot, cancellationToken);

        using var suppression = checks.Value.SuppressAlerts(job.Cluster.Key, handle.Vmid);
        await BeginAsync(job, GuestUpdateStep.Upgrade, "Upgrading packages.", cancellationToken);
        var error = await apt.UpgradeAsync(job, handle, pending, cancellationToken)
            ?? await RestartAsync(job, handle, pending, cancellationToken);

        await BeginAsync(job, GuestUpdateStep.Verify, "Running the service checks.", cancellationToken);
        var result = await verifier.VerifyAsync(job.Update, baseline, job.CheckTimeout, cancellationToken);
        if (result.Status is ServiceCheckStatus.Failing)
        {
            return await RollBackAsync(job, baseline, $"{result.Detail} {error}".Trim(), cancellationToken);
        }

        var update = job.Update;
        var done =
            $"Upgraded {Plural.Format(pending.Steps.Count, "package")}" + (update.Rebooted ? " and rebooted" : "");
        return (error, result.Status, baseline.Count) switch
        {
            (not null, var status, _) => update.Finish(
                GuestUpdateState.Failed,
                $"The update did not finish. {DescribeKept(update)} "
                    + $"{(status is ServiceCheckStatus.Passing ? "The service checks pass." : result.Detail)} {error}"
            ),
            (_, ServiceCheckStatus.Passing, _) => update.Finish(
                GuestUpdateState.Updated,
                $"{done}. The service checks pass.{DescribeNotes(job, pending)}"
            ),
            (_, _, 0) => update.Finish(
                GuestUpdateState.NotVerified,
                $"{done}, but not verified. {result.Detail}{DescribeNotes(job, pending)}"
            ),
            _ => update.Finish(
                GuestUpdateState.Unknown,
                $"{done}, but not verified: the service checks gave no clear result. {DescribeKept(update)} {result.Detail}"
            ),
        };
    }

    /// <summary>Reboots the guest if needed and allowed, or else restarts its outdated services. Returns the error.</summary>
    private async Task<string?> RestartAsync(
        GuestUpdateJob job,
        GuestHandle handle,
        PendingUpgrade pending,
        CancellationToken cancellationToken
    )
    {
        // Debian does not create /run/reboot-required for a new kernel unless unattended-upgrades is installed.
        var isRequired =
            handle.Type is GuestType.Qemu && pending.IncludesKernel
                ? true
                : await apt.IsRebootRequiredAsync(handle, cancellationToken);
        if (isRequired is null)
        {
            return "Could not determine whether the guest needs a reboot.";
        }

        if (!isRequired.Value || !job.MayReboot)
        {
            return await apt.RestartServicesAsync(job, handle, isRequired.Value, cancellationToken);
        }

        await BeginAsync(job, GuestUpdateStep.Reboot, "Rebooting.", cancellationToken);
        var current = await steps.RequireChangeableAsync(job, cancellationToken);
        try
        {
            await steps.RebootAsync(current, job.Run, cancellationToken);
            job.Update = job.Update with { Rebooted = true };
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

    private async Task<GuestUpdate> RollBackAsync(
        GuestUpdateJob job,
        IReadOnlyList<ServiceCheckRun> baseline,
        string cause,
        CancellationToken cancellationToken
    )
    {
        if (job.NoRollbackReason is { } reason)
        {
            return Refuse(reason);
        }

        var snapshot = job.Update.Snapshot!;
        GuestHandle handle;
        try
        {
            handle = await steps.RequireChangeableAsync(job, cancellationToken);
            await GuestUpdateSteps.CheckRollbackAsync(handle, snapshot, cancellationToken);
            await BeginAsync(job, GuestUpdateStep.Rollback, $"Rolling back to {snapshot}.", cancellationToken);
        }
        catch (Exception e) when (GuestAptRunner.IsCommandError(e) || e is DbException)
        {
            return Refuse(e.Message);
        }

        await steps.RollBackAsync(handle, snapshot, job.Run, cancellationToken);
        var result = await verifier.VerifyAsync(job.Update, baseline, job.CheckTimeout, cancellationToken);
        var recovery = result.Status switch
        {
            ServiceCheckStatus.Passing => "The service checks pass again.",
            ServiceCheckStatus.Failing => "The service checks still fail: check the guest.",
            _ => "The service checks gave no clear result afterwards: check the guest.",
        };
        return job.Update.Finish(
            GuestUpdateState.RolledBack,
            $"Rolled back to snapshot {snapshot}; data written since was discarded. {recovery} After the update: {cause}"
        );

        GuestUpdate Refuse(string obstacle) =>
            job.Update.Finish(
                GuestUpdateState.Failed,
                $"A service check fails after the update. {DescribeKept(job.Update)} {obstacle} {cause}"
            );
    }

    /// <summary>Stores the step before it starts, so that a report after a restart is accurate.</summary>
    private async Task BeginAsync(
        GuestUpdateJob job,
        GuestUpdateStep step,
        string progress,
        CancellationToken cancellationToken
    )
    {
        cancellationToken.ThrowIfCancellationRequested();
        var update = job.Update with { State = GuestUpdateState.Running, Step = step, Message = progress };
        await store.SaveAsync(update);
        job.Update = update;
        job.Run.Progress(progress);
    }

    private static string DescribeKept(GuestUpdate update) =>
        $"Jarvis did not roll back to snapshot {update.Snapshot}.";

    private static string DescribeNotes(GuestUpdateJob job, PendingUpgrade pending) =>
        string.Concat(job.Notes.Concat(pending.Remarks).Select(note => $" {note}")) + DescribeKeptBack(pending);

    private static string DescribeKeptBack(PendingUpgrade pending) =>
        pending.KeptBack.Count == 0
            ? ""
            : $" apt kept back {pending.KeptBack.Count}: {string.Join(", ", pending.KeptBack.Take(MaxListedPackages))}.";
}
