using System.Runtime.CompilerServices;
using Jarvis.Integrations.Clusters;
using Jarvis.Integrations.Hosts;
using Jarvis.Monitoring.Problems;
using Jarvis.Platform.Core;

namespace Jarvis.Maintenance.Apps;

/// <summary>
/// Reads the guests that are due. The script only reads, so it also runs in protected guests and while the kill switch is
/// on, as service checks do.
/// </summary>
internal sealed class AppDiscoveryWorker(
    AppDiscoveryStore settings,
    AppInventory inventory,
    AppRefresher refresher,
    GuestShellService shell,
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

    /// <summary>Even if Proxmox has nothing else to do, a user's pages need some of its few workers.</summary>
    [Limit("VMs that the first discovery reads at a time")]
    private const int MaxFirstReadsPerCluster = 4;

    internal static readonly TimeSpan TickInterval = TimeSpan.FromSeconds(5);

    /// <summary>The time that a guest gets to start its agent and its apps.</summary>
    private static readonly TimeSpan BootTime = TimeSpan.FromMinutes(1);

    /// <summary>The interval of a guest while the fix for one of its apps is verified.</summary>
    [Limit("Time between two reads of a guest while the fix of an app is verified")]
    private static readonly TimeSpan VerificationInterval = TimeSpan.FromSeconds(20);
    private static readonly TimeSpan FirstPollDelay = TimeSpan.FromSeconds(4);

    private readonly ConditionalWeakTable<LiveCluster, DiscoveryPacer> _pacers = [];
    private readonly List<(LiveCluster Cluster, GuestView Guest, Task Task)> _reads = [];

    /// <summary>Whether a user has saved the settings since the last tick, and waits for the first results.</summary>
    private bool _wasSaved;

    protected override TimeSpan Period => TickInterval;

    protected override bool IsIdle => !settings.IsConfigured && inventory.IsEmpty && _reads.Count == 0;

    protected override async Task WorkAsync(CancellationToken stoppingToken)
    {
        using var subscription = clusters.Subscribe(_ => Wake());
        settings.Changed += OnSaved;
        try
        {
            await base.WorkAsync(stoppingToken);
        }
        finally
        {
            settings.Changed -= OnSaved;
            await Task.WhenAll(_reads.Select(read => read.Task)).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        }
    }

    protected override async Task TickAsync(CancellationToken cancellationToken)
    {
        await settings.LoadAsync(cancellationToken);
        await inventory.LoadAsync(cancellationToken);
        var isRequested = Interlocked.Exchange(ref _wasSaved, false);
        _reads.RemoveAll(read => read.Task.IsCompleted);
        await inventory.DeleteAsync(IsObsolete, cancellationToken);
        Supervisor.ForgetOtherSubjects(Job, clusters.All.Select(cluster => cluster.Key));
        foreach (var cluster in clusters.All)
        {
            var header = cluster.Current.View.Header;
            if (!cluster.Entry.Paused && header.UnreachableSince is null && clients.Find(cluster) is { } connection)
            {
                StartDueReads(cluster, connection, isRequested, cancellationToken);
            }
        }
    }

    private void OnSaved(DocumentChange<StoredAppDiscovery> change)
    {
        Volatile.Write(ref _wasSaved, true);
        Wake();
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

    private void StartDueReads(
        LiveCluster cluster,
        ClusterConnection connection,
        bool isRequested,
        CancellationToken cancellationToken
    )
    {
        var view = cluster.Current.View;
        var now = time.GetUtcNow();
        var isSimulated = shell.IsSimulated(cluster.Key);
        var pacer = _pacers.GetOrCreateValue(cluster);
        var running = _reads.Where(read => read.Cluster == cluster).Select(read => read.Guest).ToList();
        // Each VM that is being read has a status request to come.
        var spareCalls = connection.Budget.GetSpareBackgroundCalls() - running.Count(g => g.Type is GuestType.Vm);
        var due = FindDueGuests(cluster, now, share: 1)
            .FindAll(entry => running.TrueForAll(g => g.Vmid != entry.Guest.Vmid));
        if (!isSimulated)
        {
            StartContainerReads(cluster, connection, due, now, cancellationToken);
            List<GuestView> unread =
            [
                .. due.Where(entry => entry is { Guest.Type: GuestType.Vm, Record: null }).Select(entry => entry.Guest),
            ];
            Start(
                cluster,
                unread,
                token => ReadFirstAsync(cluster, connection, unread, isRequested, token),
                cancellationToken
            );
            due.RemoveAll(entry => entry.Guest.Type is GuestType.Container || entry.Record is null);
            running.RemoveAll(guest => guest.Type is GuestType.Container);
        }

        foreach (var (guest, record) in due)
        {
            if (running.Count >= (isSimulated ? MaxSimulatedReadsPerTick : MaxReadsPerCluster))
            {
                break;
            }

            if (isSimulated || TryReserve(guest, record))
            {
                running.Add(guest);
                Start(cluster, [guest], token => ReadAsync(cluster, connection, guest, token), cancellationToken);
            }
        }

        settings.SetWaitPerVm(cluster.Key, pacer.WaitPerVm);

        bool TryReserve(GuestView guest, GuestAppRecord? record)
        {
            var calls = DiscoveryPacer.CallsPerVm + (refresher.NeedsConfig(cluster.Key, guest, record) ? 1 : 0);
            var fits = pacer.TryStart(calls, spareCalls, view.Nodes.Count, now);
            // No cheaper read may overtake this one.
            spareCalls = fits ? spareCalls - calls : 0;
            return fits;
        }
    }

    /// <summary>
    /// Reads the containers of each node together. Those that are halfway through their interval join the ones that are due,
    /// so that a node soon has one read per interval.
    /// </summary>
    private void StartContainerReads(
        LiveCluster cluster,
        ClusterConnection connection,
        List<(GuestView Guest, GuestAppRecord? Record)> due,
        DateTimeOffset now,
        CancellationToken cancellationToken
    )
    {
        var dueNodes = due.Where(entry => entry.Guest.Type is GuestType.Container)
            .Select(entry => entry.Guest.Node)
            .ToHashSet();
        if (dueNodes.Count == 0)
        {
            return;
        }

        var running = _reads.Where(read => read.Cluster == cluster && read.Guest.Type is GuestType.Container).ToList();
        var waiting = FindDueGuests(cluster, now, share: 0.5)
            .Where(entry =>
                entry.Guest.Type is GuestType.Container && !running.Exists(read => read.Guest.Vmid == entry.Guest.Vmid)
            )
            // A container that has failed may hang again, so it comes last.
            .OrderBy(entry => entry.Record?.Failures > 0)
            .Select(entry => entry.Guest);
        foreach (var onNode in waiting.GroupBy(guest => guest.Node).Where(node => dueNodes.Contains(node.Key)))
        {
            if (
                running.Where(read => read.Guest.Node == onNode.Key).DistinctBy(read => read.Task).Count()
                < MaxContainerReadsPerNode
            )
            {
                List<GuestHandle> handles =
                [
                    .. onNode
                        .Take(ContainerBatchRunner.MaxContainers)
                        .Select(guest => new GuestHandle(cluster, guest, connection.Client)),
                ];
                Start(
                    cluster,
                    handles.ConvertAll(handle => handle.Guest),
                    token => ReadContainersAsync(handles, token),
                    cancellationToken
                );
            }
        }
    }

    private void Start(
        LiveCluster cluster,
        List<GuestView> guests,
        Func<CancellationToken, Task> read,
        CancellationToken cancellationToken
    )
    {
        if (guests.Count > 0)
        {
            Task task = Supervisor.RunAsync(Job, cluster.Key, read, cancellationToken);
            _reads.AddRange(guests.Select(guest => (cluster, guest, task)));
        }
    }

    private async Task ReadContainersAsync(List<GuestHandle> containers, CancellationToken cancellationToken)
    {
        foreach (var handle in await refresher.RefreshContainersAsync(containers, cancellationToken))
        {
            await refresher.RefreshAsync(handle, cancellationToken);
        }
    }

    /// <summary>Reads VMs that have never been read: on the reserve, or at once if a user has just selected them.</summary>
    private async Task ReadFirstAsync(
        LiveCluster cluster,
        ClusterConnection connection,
        List<GuestView> vms,
        bool isRequested,
        CancellationToken cancellationToken
    )
    {
        if (isRequested)
        {
            BackgroundWork.Leave();
        }

        connection.Budget.MarkAsBurst();
        var options = new ParallelOptions
        {
            MaxDegreeOfParallelism = MaxFirstReadsPerCluster,
            CancellationToken = cancellationToken,
        };
        await Parallel.ForEachAsync(vms, options, async (vm, token) =>
            await refresher.RefreshAsync(new(cluster, vm, connection.Client), WaitAsync, null, token)
        );

        // Requests the status after 1, 3, 7, 15, 31 and 47 s.
        Task WaitAsync(int polls, CancellationToken token) =>
            Task.Delay(TimeSpan.FromSeconds(Math.Pow(2, Math.Min(polls, 4))), time, token);
    }

    /// <summary>Returns the guests that have waited longest first. They are due after a share of their interval.</summary>
    private List<(GuestView Guest, GuestAppRecord? Record)> FindDueGuests(
        LiveCluster cluster,
        DateTimeOffset now,
        double share
    )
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

            return !record.IsWindows && age >= DiscoveryPacer.AddBackoff(interval, record.Failures) * share;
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
        await refresher.RefreshAsync(
            new(cluster, guest, connection.Client),
            WaitBeforePollAsync,
            null,
            cancellationToken
        );

        // Requests the status after 4, 16, 52 and 88 s, so that a guest that hangs costs few calls.
        Task WaitBeforePollAsync(int polls, CancellationToken token) =>
            Task.Delay(FirstPollDelay * Math.Pow(3, Math.Min(polls, 2)), time, token);
    }
}
