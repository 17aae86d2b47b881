using System.Runtime.CompilerServices;
using Jarvis.Server.Apps.Commands;
using Jarvis.Server.Apps.Storage;
using Jarvis.Server.Clusters.Registry;
using Jarvis.Server.Clusters.State;
using Jarvis.Server.Monitoring.Alerts;
using Jarvis.Server.Monitoring.Incidents;
using Jarvis.Server.Platform.Workers;

namespace Jarvis.Server.Apps.Discovery;

/// <summary>
/// Reads the guests that are due. The script only reads, so it also runs in protected guests and while the kill switch is
/// on, as service checks do.
/// </summary>
internal sealed class AppDiscoveryWorker(
    AppDiscoveryStore settings,
    AppInventory inventory,
    AppRefresher refresher,
    GuestAppShell shell,
    LiveClusters clusters,
    ClusterClients clients,
    IncidentStore incidents,
    TimeProvider time,
    WorkerSupervisor supervisor
) : PeriodicWorker(supervisor, "app discovery")
{
    private const int MaxReadsPerCluster = 8;
    private const int MaxSimulatedReadsPerTick = 50;

    /// <summary>Half of a node's SSH channels.</summary>
    private const int MaxContainerReadsPerNode = 2;

    internal static readonly TimeSpan TickInterval = TimeSpan.FromSeconds(5);

    /// <summary>The time that a guest gets to start its agent and its apps.</summary>
    private static readonly TimeSpan BootTime = TimeSpan.FromMinutes(1);

    /// <summary>The interval of a guest while the fix for one of its apps is verified.</summary>
    private static readonly TimeSpan VerificationInterval = TimeSpan.FromSeconds(20);
    private static readonly TimeSpan FirstPollDelay = TimeSpan.FromSeconds(4);

    private readonly ConditionalWeakTable<LiveCluster, DiscoveryPacer> _pacers = [];
    private readonly List<(LiveCluster Cluster, GuestView Guest, Task Task)> _reads = [];

    protected override TimeSpan Period => TickInterval;

    protected override bool IsIdle => !settings.IsConfigured && inventory.IsEmpty && _reads.Count == 0;

    protected override async Task WorkAsync(CancellationToken stoppingToken)
    {
        using var subscription = clusters.Subscribe(_ => Wake());
        settings.Saved += Wake;
        try
        {
            await base.WorkAsync(stoppingToken);
        }
        finally
        {
            settings.Saved -= Wake;
            await Task.WhenAll(_reads.Select(read => read.Task)).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        }
    }

    protected override async Task TickAsync(CancellationToken cancellationToken)
    {
        await settings.LoadAsync(cancellationToken);
        await inventory.LoadAsync(cancellationToken);
        _reads.RemoveAll(read => read.Task.IsCompleted);
        await inventory.DeleteAsync(IsObsolete, cancellationToken);
        Supervisor.ForgetOtherSubjects(Job, clusters.All.Select(cluster => cluster.Key));
        foreach (var cluster in clusters.All)
        {
            var header = cluster.Current.View.Header;
            if (!cluster.Entry.Paused && header.UnreachableSince is null && clients.Find(cluster) is { } connection)
            {
                StartDueReads(cluster, connection, cancellationToken);
            }
        }
    }

    private bool IsObsolete(GuestAppRecord record)
    {
        var selection = settings.Get(record.Cluster);
        if (!selection.Enabled || clusters.Find(record.Cluster)?.Current is not { } snapshot)
        {
            return true;
        }

        return snapshot.View.Header.ObservedAt is not null
            && (snapshot.Guest(record.Vmid) is not { } guest || !record.BelongsTo(guest) || !selection.Includes(guest));
    }

    private void StartDueReads(LiveCluster cluster, ClusterConnection connection, CancellationToken cancellationToken)
    {
        var view = cluster.Current.View;
        var now = time.GetUtcNow();
        var isSimulated = shell.IsSimulated(cluster.Key);
        var pacer = _pacers.GetOrCreateValue(cluster);
        var running = _reads.Where(read => read.Cluster == cluster).Select(read => read.Guest).ToList();
        // Each VM that is being read has a status request to come.
        var spareCalls =
            connection.Budget.GetSpareBackgroundCalls(view.Nodes.Count) - running.Count(g => g.Type is GuestType.Vm);
        foreach (
            var (guest, record) in FindDueGuests(cluster, now)
                .Where(due => running.TrueForAll(g => g.Vmid != due.Guest.Vmid))
        )
        {
            if (running.Count >= (isSimulated ? MaxSimulatedReadsPerTick : MaxReadsPerCluster))
            {
                break;
            }

            if (!isSimulated && !TryReserve(guest, record))
            {
                continue;
            }

            running.Add(guest);
            var read = Supervisor.RunAsync(
                Job,
                cluster.Key,
                token => ReadAsync(cluster, connection, guest, token),
                cancellationToken
            );
            _reads.Add((cluster, guest, read));
        }

        settings.SetWaitPerVm(cluster.Key, pacer.WaitPerVm);

        bool TryReserve(GuestView guest, GuestAppRecord? record)
        {
            if (guest.Type is GuestType.Container)
            {
                return running.Count(g => g.Type is GuestType.Container && g.Node == guest.Node)
                    < MaxContainerReadsPerNode;
            }

            var calls = DiscoveryPacer.CallsPerVm + (refresher.NeedsConfig(cluster.Key, guest, record) ? 1 : 0);
            var fits = pacer.TryStart(calls, spareCalls, view.Nodes.Count, now);
            // No cheaper read may overtake this one.
            spareCalls = fits ? spareCalls - calls : 0;
            return fits;
        }
    }

    /// <summary>Returns the guests that have waited longest first.</summary>
    private List<(GuestView Guest, GuestAppRecord? Record)> FindDueGuests(LiveCluster cluster, DateTimeOffset now)
    {
        var selection = settings.Get(cluster.Key);
        if (!selection.Enabled)
        {
            return [];
        }

        var vmInterval = shell.IsSimulated(cluster.Key)
            ? TimeSpan.FromMinutes(selection.IntervalMinutes)
            : DiscoveryPacer.GetPlannedVmInterval(cluster.Current.View, selection);
        var verifying = incidents
            .Open.Where(i => i.Cluster == cluster.Key && i.State is IncidentState.Verifying && AlertKinds.IsApp(i.Kind))
            .Select(incident => incident.Target)
            .ToList();
        return
        [
            .. cluster
                .Current.View.Guests.Where(g =>
                    g.Status is GuestStatus.Running && g.Lock is null && selection.Includes(g)
                )
                .Select(guest => (Guest: guest, Record: inventory.Find(cluster.Key, guest)))
                .Where(entry => IsDue(entry.Guest, entry.Record))
                .OrderBy(entry => entry.Record?.AttemptedAt),
        ];

        bool IsDue(GuestView guest, GuestAppRecord? record)
        {
            if (record is null || AppStateRules.IsPending(guest, record))
            {
                return !(now - guest.StartedAt < BootTime);
            }

            var interval = guest.Type is GuestType.Vm ? vmInterval : TimeSpan.FromMinutes(selection.IntervalMinutes);
            var age = (now - record.AttemptedAt!.Value).Duration();
            if (record.Failures == 0 && verifying.Contains(guest.Ref))
            {
                return age >= VerificationInterval;
            }

            return !record.IsWindows && age >= DiscoveryPacer.AddBackoff(interval, record.Failures);
        }
    }

    private async Task ReadAsync(
        LiveCluster cluster,
        ClusterConnection connection,
        GuestView guest,
        CancellationToken cancellationToken
    )
    {
        connection.Budget.MarkAsBackground();
        await refresher.RefreshAsync(new(cluster, guest, connection.Client), WaitBeforePollAsync, cancellationToken);

        // Requests the status after 4, 16, 52 and 88 s, so that a guest that hangs costs few calls.
        async Task WaitBeforePollAsync(int polls, CancellationToken token)
        {
            await Task.Delay(FirstPollDelay * Math.Pow(3, Math.Min(polls, 2)), time, token);
            while (!connection.Budget.AllowsCalls(cluster.Current.View.Nodes.Count))
            {
                await Task.Delay(TickInterval, time, token);
            }
        }
    }
}
