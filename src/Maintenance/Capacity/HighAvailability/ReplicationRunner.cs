using Jarvis.Integrations.Clusters;
using Jarvis.Proxmox;
using Jarvis.Proxmox.Wire;
using Jarvis.Safety;

namespace Jarvis.Maintenance.Capacity;

/// <summary>Runs a replication job and follows it through the job's status, because Proxmox starts no task for it.</summary>
internal sealed class ReplicationRunner(ErrorCatalog catalog, TimeProvider time)
{
    private static readonly TimeSpan PollInterval = TimeSpan.FromSeconds(5);

    /// <summary>The scheduler looks for due jobs once a minute.</summary>
    private static readonly TimeSpan StartTimeout = TimeSpan.FromMinutes(3);

    /// <exception cref="TaskFailedException">The job failed, or was not scheduled.</exception>
    /// <exception cref="OutcomeUnknownException">The job did not start, or its status is no longer readable.</exception>
    public async Task RunAsync(GuestHandle handle, ReplicationJob job, ToolRun run, CancellationToken cancellationToken)
    {
        var subject = $"{handle.Guest.DisplayName} to {job.Target}";
        await handle.Client.ScheduleReplicationNowAsync(handle.Guest.Node, job.Id, cancellationToken);
        run.Progress($"Waiting for {handle.Guest.Node} to start the replication.");
        var activeAt = time.GetTimestamp();
        while (true)
        {
            await Task.Delay(PollInterval, time, cancellationToken);
            var jobs = await TryReadAsync(handle, cancellationToken);
            var current = jobs.FirstOrDefault(j => j.Id == job.Id);
            if (current is { Pid: null, LastTry: > 0 })
            {
                if (current.LastTry != job.LastTry && current.IsFailing())
                {
                    throw new TaskFailedException($"The replication of {subject} failed. {Explain(current)}");
                }

                var verification =
                    current.LastSync > (job.LastSync ?? 0)
                        ? Verification.Verified($"{job.Target} has a new replica of {handle.Guest.DisplayName}")
                        : Verification.Contradicted($"the replication of {subject} has not run");
                await run.RequireAsync(_ => Task.FromResult(verification));
                return;
            }

            // A node runs one job at a time, so this one also waits for any other.
            if (jobs.Any(j => j.Pid is not null))
            {
                activeAt = time.GetTimestamp();
                run.Progress(current?.Pid is null ? "Waiting for another replication job." : $"Replicating {subject}.");
            }
            else if (time.GetElapsedTime(activeAt) > StartTimeout)
            {
                throw new OutcomeUnknownException(
                    $"The replication of {subject} was requested, but {handle.Guest.Node} reports no result. "
                        + "Check the service pvescheduler there."
                );
            }
        }
    }

    /// <summary>Returns no jobs if the node does not answer. The replication continues without Jarvis.</summary>
    private static async Task<IReadOnlyList<ReplicationJob>> TryReadAsync(
        GuestHandle handle,
        CancellationToken cancellationToken
    )
    {
        try
        {
            return await handle.Client.GetNodeReplicationNowAsync(handle.Guest.Node, cancellationToken);
        }
        catch (ProxmoxException)
        {
            return [];
        }
    }

    private string Explain(ReplicationJob job) =>
        catalog.ExplainTask(LogScopes.Replication, [job.Error ?? ""])?.Summary ?? "See the job's log in Proxmox.";
}
