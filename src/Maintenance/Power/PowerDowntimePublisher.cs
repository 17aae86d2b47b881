using System.Data.Common;
using Jarvis.Integrations.Clusters;
using Jarvis.Platform.Core;
using AmbientScope = Jarvis.Safety.AmbientScope;

namespace Jarvis.Maintenance.Power;

/// <summary>
/// Keeps the shutdowns in each cluster's <see cref="PlannedDowntime"/> up to date. Its timer only repeats a load that
/// failed at the start.
/// </summary>
internal sealed class PowerDowntimePublisher(
    PowerSequenceStore sequences,
    PowerSettingsStore settings,
    LongRunTracker runs,
    LiveClusters clusters,
    TimeProvider time,
    WorkerSupervisor supervisor
) : PeriodicWorker(supervisor, "planned downtime"), IHostedLifecycleService
{
    /// <summary>The time for Proxmox's statistics and the poller to catch up with a run.</summary>
    [Limit("Time after a cluster's start in which its nodes and guests raise no alerts")]
    private static readonly TimeSpan SettleTime = TimeSpan.FromMinutes(2);

    /// <summary>The power plan waits this long for the battery at most.</summary>
    private static readonly TimeSpan MaxPlanWait = TimeSpan.FromHours(7);

    private readonly Lock _lock = new();
    private IReadOnlyList<LiveCluster> _knownClusters = [];
    private volatile bool _isLoaded;

    protected override TimeSpan Period => TimeSpan.FromSeconds(5);

    protected override TimeSpan FirstDelay => TimeSpan.Zero;

    protected override bool IsIdle => _isLoaded;

    /// <summary>Runs before polling starts, so that a cluster that is still off raises no alert after a restart.</summary>
    public Task StartingAsync(CancellationToken cancellationToken)
    {
        sequences.Changed += _ => Publish();
        settings.Changed += _ => Publish();
        runs.Changed += Publish;
        _ = clusters.Subscribe(_ => Publish());
        return RunStepAsync(TickAsync, cancellationToken);
    }

    public Task StartedAsync(CancellationToken cancellationToken) => Task.CompletedTask;

    public Task StoppingAsync(CancellationToken cancellationToken) => Task.CompletedTask;

    public Task StoppedAsync(CancellationToken cancellationToken) => Task.CompletedTask;

    /// <summary>Whether a run works on the sequence or just did, or the armed power plan is going to.</summary>
    public bool IsAttended(PowerSequence sequence) => time.GetUtcNow() < GetAttendedUntil(sequence);

    protected override async Task TickAsync(CancellationToken cancellationToken)
    {
        try
        {
            await settings.ListAsync(cancellationToken);
            await sequences.LoadAsync(cancellationToken);
            Publish();
            _isLoaded = true;
        }
        catch (DbException)
        {
            // The database reports its own errors. Detection must continue without it.
        }
    }

    private void Publish()
    {
        using var unscoped = AmbientScope.Enter(null);
        lock (_lock)
        {
            var all = clusters.All;
            foreach (var added in all.Except(_knownClusters))
            {
                _ = added.Subscribe(OnClusterChanged);
            }

            _knownClusters = all;
            foreach (var cluster in all)
            {
                var stored = sequences.ListCached(cluster.Key);
                var shutdowns = stored.ConvertAll(sequence => ToPlannedShutdown(sequence, cluster));
                var open = Summarize(stored.FindAll(sequence => sequence.IsOpen()), cluster);
                cluster.UpdatePlannedDowntime(current => current with { Shutdowns = shutdowns, OpenShutdown = open });
            }
        }
    }

    /// <summary>For a record of an earlier release, the number of nodes decides whether it affects the whole cluster.</summary>
    private void OnClusterChanged(ClusterChange change)
    {
        if (change.Before.View.Nodes.Count != change.After.View.Nodes.Count)
        {
            Publish();
        }
    }

    private DateTimeOffset GetAttendedUntil(PowerSequence sequence)
    {
        if (runs.IsRunning(sequence))
        {
            return DateTimeOffset.MaxValue;
        }

        var awaitsPlan =
            sequence
                is { IsAutomatic: true, State: not (PowerSequenceState.Incomplete or PowerSequenceState.Completed) }
            && settings.FindCachedPlan(sequence.Cluster) is { Mode: PowerPlanMode.Armed, DisabledReason: null };
        return sequence.UpdatedAt + (awaitsPlan ? MaxPlanWait : SettleTime);
    }

    private PlannedShutdown ToPlannedShutdown(PowerSequence sequence, LiveCluster cluster) =>
        new()
        {
            StartedAt = sequence.StartedAt,
            UpdatedAt = sequence.UpdatedAt,
            AttendedUntil = GetAttendedUntil(sequence),
            IsOpen = sequence.IsOpen(),
            AffectsAll = sequence.AffectsAll(cluster),
            ExplainsSilence = sequence.ExplainsSilence(cluster),
            Nodes = [.. sequence.Nodes.Select(node => node.Name)],
            OffNodes = sequence.ListOffNodes(),
            StoppedGuests = [.. sequence.Guests.Where(g => g.IsStopRequested).Select(g => (g.Vmid, g.IsRestored))],
        };

    private OpenShutdown? Summarize(List<PowerSequence> open, LiveCluster cluster)
    {
        if (open.Count == 0)
        {
            return null;
        }

        var whole = open.Find(s => s.AffectsAll(cluster));
        var pastWake = open.Where(s => runs.IsRunning(s) && s.Step > PowerSequenceStep.Wake);
        return new(
            Describe(whole ?? open[0], cluster),
            open.SelectMany(ListExpectedNodes).ToHashSet(StringComparer.Ordinal)
        )
        {
            WokenNodes = [.. pastWake.SelectMany(ListExpectedNodes)],
            ExplainsQuorumLoss = whole is not null && ListExpectedNodes(whole).Count > 0,
            ExplainsSilence =
                whole?.ExplainsSilence(cluster) is true && !whole.Nodes.Any(node => node.IsPowerOffUnconfirmed),
        };
    }

    private List<string> ListExpectedNodes(PowerSequence sequence) =>
        runs.IsRunning(sequence) && sequence.Step >= PowerSequenceStep.PowerOff
            ? [.. sequence.Nodes.Where(node => !node.IsMissing).Select(node => node.Name)]
            : sequence.ListOffNodes();

    private static string Describe(PowerSequence sequence, LiveCluster cluster)
    {
        var subject = sequence.Node is null || sequence.AffectsAll(cluster) ? "The cluster" : "A node";
        return sequence.State switch
        {
            PowerSequenceState.ShuttingDown when !sequence.IsEarlyStop => $"{subject} is shutting down.",
            PowerSequenceState.Off => $"{subject} was shut down, and its guests have not been started again.",
            PowerSequenceState.Starting => $"{subject} is starting after a shutdown.",
            _ => "Not everything is back after a shutdown.",
        };
    }
}
