using System.Security.Cryptography;
using Jarvis.Integrations.Clusters;
using Jarvis.Proxmox;
using Jarvis.Safety;

namespace Jarvis.Maintenance.Backups;

/// <summary>Runs a restore drill: restores, isolates, boots, checks and removes a temporary guest.</summary>
/// <remarks>
/// The Proxmox tasks are not reported with <see cref="ToolRun.Started"/>. After a crash, the gate would take the success
/// of the last task for the success of the drill.
/// </remarks>
internal sealed class DrillRunner(
    DrillVmidPicker vmidPicker,
    DrillRecorder recorder,
    DrillBootChecker bootChecker,
    DrillCleaner cleaner,
    DrillCleanupWorker worker,
    LongRunTracker runs,
    TimeProvider time
)
{
    /// <summary>Proxmox gives up on a proxied request after 30 s.</summary>
    private static readonly TimeSpan MaxRequestAge = TimeSpan.FromMinutes(2);

    private static readonly LongRunKind RunKind = new("restore test");

    /// <summary>
    /// Waits for the cluster's other drills. Call it before planning, so that two cannot count on the same free space.
    /// </summary>
    public Task<LongRun> BeginAsync(string cluster, ToolRun run, CancellationToken cancellationToken)
    {
        if (runs.IsRunning(RunKind, cluster))
        {
            run.Progress("Waiting for another restore test to finish.");
        }

        return runs.BeginExclusiveAsync(RunKind, cluster, run, cancellationToken);
    }

    public async Task<RestoreDrill> RunAsync(
        DrillSpec spec,
        BootCheck check,
        ToolRun run,
        LongRun longRun,
        CancellationToken cancellationToken
    )
    {
        var drill = await CreateAsync(spec, run, cancellationToken);
        try
        {
            await recorder.FinishAsync(drill, await TestAsync(drill, spec, check, run, longRun, cancellationToken));
            cancellationToken.ThrowIfCancellationRequested();
            longRun.BeginStage("Removing the temporary guest.");
            await cleaner.CleanUpAsync(drill, cancellationToken);
            return drill.ToContract();
        }
        finally
        {
            if (drill.Cleanup is RestoreDrillCleanup.Pending)
            {
                worker.Enqueue(drill);
            }
        }
    }

    private async Task<StoredDrill> CreateAsync(DrillSpec spec, ToolRun run, CancellationToken cancellationToken)
    {
        if (!worker.IsLoaded)
        {
            throw new TaskFailedException("Cannot start a restore test: the database is unavailable.");
        }

        var source = spec.Source;
        var vmid = await vmidPicker.ReserveAsync(source, cancellationToken);
        var now = time.GetUtcNow();
        var drill = new StoredDrill
        {
            Id = RandomNumberGenerator.GetHexString(24, lowercase: true),
            AuditId = run.AuditId,
            Cluster = source.Cluster.Key,
            Vmid = source.Vmid,
            Name = source.Guest.Name,
            Type = source.Guest.Type,
            Volume = spec.Backup.VolId,
            BackupAt = spec.Backup.At,
            Node = spec.Node,
            Storage = spec.Storage,
            TemporaryVmid = vmid,
            StartedAt = now,
            RequestExpiresAt = now + MaxRequestAge,
            Message = "Restoring the backup.",
        };
        try
        {
            await recorder.AddAsync(drill, cancellationToken);
        }
        catch
        {
            source.Cluster.TemporaryGuests.Release(vmid, DateTimeOffset.MinValue);
            throw;
        }

        return drill;
    }

    private async Task<DrillVerdict> TestAsync(
        StoredDrill drill,
        DrillSpec spec,
        BootCheck check,
        ToolRun run,
        LongRun longRun,
        CancellationToken cancellationToken
    )
    {
        var guest = spec.Source with
        {
            Guest = spec.Source.Guest with
            {
                Vmid = drill.TemporaryVmid,
                Name = DrillOwnership.GetName(drill),
                Node = drill.Node,
            },
        };
        try
        {
            longRun.BeginStage(drill.Message);
            var restore = await RestoreAsync(drill, spec, run, cancellationToken);
            if (DrillTaskErrors.FindFailure(restore, "The backup could not be restored") is { } restoreFailure)
            {
                return restoreFailure;
            }

            drill.RestoreSeconds = Math.Round(restore.Duration.TotalSeconds, 1);
            longRun.BeginStage("Isolating the temporary guest.");
            var config = await IsolateAsync(drill, guest, cancellationToken);

            drill.Message = "Booting the temporary guest.";
            longRun.BeginStage(drill.Message);
            var bootStartedAt = time.GetTimestamp();
            var start = await guest.Client.StartGuestAsync(drill.Node, guest.Type, guest.Vmid, cancellationToken);
            await recorder.SaveAsync(drill);
            var started = await guest.Client.WaitAsync(start, null, cancellationToken);
            var verdict = DrillTaskErrors.FindFailure(started, "The backup was restored, but the guest did not start")
                ?? await bootChecker.WaitAsync(guest, spec, config.HasAgent, check, cancellationToken);
            if (verdict.Result is RestoreDrillResult.Passed)
            {
                drill.BootSeconds = Math.Round(time.GetElapsedTime(bootStartedAt).TotalSeconds, 1);
            }

            return verdict;
        }
        catch (Exception e)
        {
            return cancellationToken.IsCancellationRequested
                ? new(RestoreDrillResult.Interrupted, "The run was stopped before the restore test finished.")
                : new DrillVerdict(RestoreDrillResult.Inconclusive, e.Message);
        }
    }

    private async Task<TaskResult> RestoreAsync(
        StoredDrill drill,
        DrillSpec spec,
        ToolRun run,
        CancellationToken cancellationToken
    )
    {
        var client = spec.Source.Client;
        var type = spec.Source.Type;
        // The marks are part of the request, so the guest never has data without them. Without "force", Proxmox refuses
        // to overwrite a guest.
        var settings = DrillIsolation.CreateOverrides(spec.Config, type, drill.Storage);
        settings["description"] = DrillOwnership.GetNotes(drill);
        if (type is ApiGuestType.Lxc)
        {
            settings["ostemplate"] = drill.Volume;
            settings["restore"] = "1";
            settings["hostname"] = DrillOwnership.GetName(drill);
        }
        else
        {
            settings["archive"] = drill.Volume;
            settings["name"] = DrillOwnership.GetName(drill);
        }

        Upid upid;
        try
        {
            upid = await client.CreateGuestAsync(drill.Node, type, drill.TemporaryVmid, settings, cancellationToken);
        }
        catch (ProxmoxException e) when (e is { Kind: not ProxmoxFailure.OutcomeUnknown, Status: >= 400 and <= 500 })
        {
            drill.RequestExpiresAt = null;
            throw;
        }

        drill.RequestExpiresAt = null;
        await recorder.SaveAsync(drill);
        return await client.WaitAsync(
            upid,
            line => run.ReportLogLine("Restoring the backup", line.T ?? ""),
            cancellationToken
        );
    }

    /// <summary>Disconnects the guest, then reads its configuration back. Throws unless the guest is safe to start.</summary>
    private async Task<GuestConfig> IsolateAsync(
        StoredDrill drill,
        GuestHandle guest,
        CancellationToken cancellationToken
    )
    {
        var config = await ReadOwnConfigAsync(drill, guest, cancellationToken);
        drill.Disks = string.Join('\n', DrillOwnership.GetDisks(config));
        await recorder.SaveAsync(drill);
        if (await ExcludeFromBackupsAsync(guest, config, cancellationToken))
        {
            config = await ReadOwnConfigAsync(drill, guest, cancellationToken);
        }

        var changes = DrillIsolation.GetChanges(config);
        if (changes.Count > 0)
        {
            changes["digest"] = config.Digest ?? "";
            var upid = await guest.Client.ConfigureGuestAsync(
                drill.Node,
                guest.Type,
                guest.Vmid,
                changes,
                cancellationToken
            );
            if (
                upid is not null
                && await guest.Client.WaitAsync(upid, null, cancellationToken) is { Outcome: TaskOutcome.Error } failed
            )
            {
                throw NotStarted($"it could not be isolated: {failed.ExitStatus}");
            }

            config = await ReadOwnConfigAsync(drill, guest, cancellationToken);
        }

        return DrillIsolation.FindLeak(config, guest.Vmid) is { } setting
            ? throw NotStarted($"its setting {setting} reaches outside the guest.")
            : config;
    }

    /// <summary>Returns whether the configuration may have changed.</summary>
    private static async Task<bool> ExcludeFromBackupsAsync(
        GuestHandle guest,
        GuestConfig config,
        CancellationToken cancellationToken
    )
    {
        var changes = DrillIsolation.GetBackupExclusions(config);
        if (changes.Count == 0)
        {
            return false;
        }

        try
        {
            changes["digest"] = config.Digest ?? "";
            var client = guest.Client;
            if (
                await client.ConfigureGuestAsync(
                    guest.Guest.Node,
                    guest.Type,
                    guest.Vmid,
                    changes,
                    cancellationToken
                ) is
                { } upid
            )
            {
                await client.WaitAsync(upid, null, cancellationToken);
            }
        }
        catch (ProxmoxException)
        {
            // The test does not depend on it, and the health check reports a backup that a job takes.
        }

        return true;
    }

    private static async Task<GuestConfig> ReadOwnConfigAsync(
        StoredDrill drill,
        GuestHandle guest,
        CancellationToken cancellationToken
    )
    {
        var config = await guest.Client.GetGuestConfigNowAsync(drill.Node, guest.Type, guest.Vmid, cancellationToken);
        return DrillOwnership.FindMismatch(drill, config, isOwnRestoreLatest: false) is { } mismatch
            ? throw NotStarted($"{mismatch}.")
            : config;
    }

    private static TaskFailedException NotStarted(string reason) =>
        new($"The restored guest was not started, because {reason}");
}
