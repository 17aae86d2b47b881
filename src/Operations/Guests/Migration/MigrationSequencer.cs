using Jarvis.Integrations.Clusters;
using Jarvis.Proxmox;
using Jarvis.Safety;

namespace Jarvis.Operations.Guests;

/// <summary>The migrations of one run to or from a node, and their results so far.</summary>
internal sealed class MigrationBatch(LiveCluster cluster, string node, SnapshotDeletionPolicy policy, ToolRun run)
{
    private readonly List<EvacuationStep> _steps = [];

    public LiveCluster Cluster => cluster;

    public string Node => node;

    public SnapshotDeletionPolicy Policy => policy;

    public ToolRun Run => run;

    /// <summary>The number of guests, for the progress.</summary>
    public required int Total { get; init; }

    /// <summary>Whether the guests are the targets in the run's result. Maintenance reports its steps or nodes instead.</summary>
    public bool ReportsTargets { get; init; }

    public bool HasFailed => _steps.Exists(step => step.Outcome is EvacuationStep.Failed or EvacuationStep.Unknown);

    public EvacuationReport Report => new(node, [.. _steps]);

    public void Begin(GuestView guest, string target)
    {
        run.BeginItem($"Migrating {guest.Name} to {target}", _steps.Count, Total);
        if (ReportsTargets)
        {
            run.Begin(guest.DisplayName);
        }
    }

    public void Add(EvacuationStep step)
    {
        _steps.Add(step);
        if (ReportsTargets)
        {
            run.Record(step.ToResult());
        }
    }
}

/// <summary>Migrates several guests, one at a time.</summary>
internal sealed class MigrationSequencer(
    TargetResolver resolver,
    GuestMigrator migrator,
    HaMoveWatcher haMoves,
    ProxmoxTaskRunner taskRunner,
    TimeProvider time
)
{
    private static readonly TimeSpan RetryDelay = TimeSpan.FromSeconds(10);
    private static readonly TimeSpan RetryTimeout = TimeSpan.FromMinutes(10);

    /// <summary>Runs the migrations, and skips those after the batch's first failure.</summary>
    public async Task MigrateAsync(
        MigrationBatch batch,
        IEnumerable<PreparedMigration> migrations,
        CancellationToken cancellationToken
    )
    {
        foreach (var migration in migrations)
        {
            var guest = migration.Handle.Guest;
            if (batch.HasFailed)
            {
                batch.Add(new(guest.Vmid, guest.Name, null, EvacuationStep.Skipped, "an earlier migration failed"));
                continue;
            }

            batch.Begin(guest, migration.Target);
            batch.Add((await MigrateOrStartAsync(batch, guest, migration.Target, cancellationToken)).Step);
        }
    }

    /// <summary>
    /// After maintenance, migrates the guests back to the node and starts those that are stopped on it. One guest does
    /// not block another: a guest that is locked, or whose storage is not available yet, is retried for several
    /// minutes.
    /// </summary>
    public async Task ReturnAndStartAsync(
        MigrationBatch batch,
        IReadOnlyList<GuestView> guests,
        CancellationToken cancellationToken
    )
    {
        var remaining = guests;
        var startedAt = time.GetTimestamp();
        while (true)
        {
            var isLastAttempt = time.GetElapsedTime(startedAt) > RetryTimeout;
            List<GuestView> retries = [];
            foreach (var guest in remaining)
            {
                batch.Begin(guest, batch.Node);
                var (step, wasStarted) = await MigrateOrStartAsync(batch, guest, batch.Node, cancellationToken);
                if (step.Outcome is EvacuationStep.Failed && !wasStarted && !isLastAttempt)
                {
                    retries.Add(guest);
                }
                else
                {
                    batch.Add(step);
                }
            }

            if (retries.Count == 0)
            {
                return;
            }

            batch.Run.Progress(
                $"{string.Join(", ", retries.Select(g => g.DisplayName))} cannot be brought back yet. Retrying."
            );
            await Task.Delay(RetryDelay, time, cancellationToken);
            remaining = retries;
        }
    }

    /// <summary>
    /// Migrates the guest, or starts it if it was already on the target and is stopped. <c>WasStarted</c> is false if the
    /// step was refused before any request was sent.
    /// </summary>
    private async Task<(EvacuationStep Step, bool WasStarted)> MigrateOrStartAsync(
        MigrationBatch batch,
        GuestView guest,
        string target,
        CancellationToken cancellationToken
    )
    {
        var (cluster, run) = (batch.Cluster, batch.Run);
        var wasStarted = false;
        try
        {
            await haMoves.WaitIfMovingAsync(GetCurrentHandle(), run, cancellationToken);
            var handle = GetCurrentHandle();
            string? upid = null;
            List<string>? deleted = null;
            if (handle.Guest.Node != target)
            {
                var migration = await TargetAssigner.PrepareIndependentAsync(
                    handle,
                    target,
                    batch.Policy,
                    new NodeFactsReader(cluster, handle.Client),
                    cancellationToken
                );
                wasStarted = true;
                upid = (await migrator.MigrateAsync(migration, run, cancellationToken)).Upid;
                deleted = migration.Deletions.Count == 0 ? null : [.. migration.Deletions.Select(d => d.Snapshot.Name)];
            }
            else if (guest.Node == target && handle.Guest.Status is GuestStatus.Stopped)
            {
                await TargetResolver.RequireUnlockedAsync(handle, cancellationToken);
                wasStarted = true;
                upid = (
                    await taskRunner.RunAsync(
                        handle,
                        $"Starting {handle.DisplayName}",
                        token => handle.Client.StartGuestAsync(handle.Guest.Node, handle.Type, handle.Vmid, token),
                        run,
                        cancellationToken
                    )
                ).Upid;
            }

            return (
                new(guest.Vmid, guest.Name, target, EvacuationStep.Done, upid) { DeletedSnapshots = deleted },
                wasStarted
            );
        }
        catch (OutcomeUnknownException e)
        {
            return (new(guest.Vmid, guest.Name, target, EvacuationStep.Unknown, e.Message), wasStarted);
        }
        catch (Exception e)
            when (e is TaskFailedException or WrongStateException or ProxmoxException or InvalidOperationException)
        {
            return (new(guest.Vmid, guest.Name, target, EvacuationStep.Failed, e.Message), wasStarted);
        }

        // The guest may have changed while others were migrating.
        GuestHandle GetCurrentHandle() => resolver.CreateHandle(cluster, cluster.Current.Guest(guest.Vmid) ?? guest);
    }
}
