using System.Collections.Concurrent;
using System.Data.Common;
using System.Runtime.CompilerServices;
using System.Threading.Channels;
using Jarvis.Platform.Core;
using Jarvis.Platform.Events;
using Jarvis.Proxmox;
using Jarvis.Proxmox.Wire;
using AmbientScope = Jarvis.Safety.AmbientScope;

namespace Jarvis.Integrations.Clusters;

/// <summary>
/// Keeps each cluster's <see cref="GuestLedger"/> current. Polls supply the evidence. It calls Proxmox only for each
/// node's task history after an interruption, and for the configuration of a guest that may be another one.
/// </summary>
internal sealed class GuestTracker(
    LiveClusters clusters,
    ClusterClients clients,
    VmidRecordStore store,
    GuestDataCleaner cleaner,
    EventLog events,
    TimeProvider clock,
    WorkerSupervisor supervisor
) : Worker(supervisor, "tracking of guests")
{
    private const int MaxHistoryTasks = 2_000;
    private const int MaxReadsPerPoll = 20;

    /// <summary>The cluster's task list holds only each node's latest tasks, so a longer pause can miss some.</summary>
    private static readonly TimeSpan MaxPollGap = TimeSpan.FromMinutes(5);
    private static readonly TimeSpan RetryInterval = TimeSpan.FromMinutes(1);
    private static readonly TimeSpan HistoryRetryInterval = TimeSpan.FromMinutes(30);

    private readonly ConditionalWeakTable<LiveCluster, Tracking> _tracking = [];
    private readonly Channel<bool> _polls = Channel.CreateBounded<bool>(1);

    /// <summary>Loads the ledger before a cluster's first poll is published. Repeats a load that has failed.</summary>
    public async Task LoadAsync(LiveCluster cluster, CancellationToken cancellationToken)
    {
        var tracking = GetTracking(cluster);
        try
        {
            if (!tracking.IsLoaded)
            {
                cluster.Ledger.Load(await store.ListAsync(cluster.Key, cancellationToken));
                tracking.IsLoaded = true;
            }
        }
        catch (DbException)
        {
            // The database reports its own failure.
        }
    }

    /// <summary>Takes the evidence from a poll before it is published. Runs on the poller's thread.</summary>
    public ClusterView Observe(LiveCluster cluster, ClusterView view, ClusterReading reading)
    {
        var tracking = GetTracking(cluster);
        if (!tracking.IsLoaded)
        {
            return view;
        }

        if (reading.Resources is not null)
        {
            var isContinuous = tracking.PollAge.IsWithin(MaxPollGap);
            if (!isContinuous)
            {
                tracking.HistoryReads.Clear();
            }

            if (!tracking.HasListing && view.Guests.Count > 0)
            {
                ReportGoneGuests(cluster, view);
            }

            tracking.HasListing = true;
            cluster.Ledger.ObserveGuests(new(0, view), isContinuous ? tracking.ListedAt : null, reading.At);
            tracking.PollAge.Touch();
            // Guests that follow an empty list were hidden from the token, and are not new.
            tracking.ListedAt = view.Guests.Count == 0 ? null : reading.RequestedAt ?? reading.At;
        }

        if (reading.Tasks is { } rows)
        {
            tracking.Tasks = Parse(rows);
        }

        cluster.Ledger.ObserveTasks(tracking.Tasks);
        return cluster.Ledger.ApplyTo(view);
    }

    /// <summary>Starts the reads, the cleanup and the saving that a published poll has made due.</summary>
    public void Wake() => _polls.Writer.TryWrite(true);

    /// <summary>
    /// Returns the identity of the guest with this configuration. It survives a migration, an edit, a rollback and a
    /// restore of the guest's own backup.
    /// </summary>
    public async Task<string> IdentifyAsync(
        LiveCluster cluster,
        int vmid,
        GuestConfig config,
        CancellationToken cancellationToken
    )
    {
        await SyncAsync(cluster, null, cancellationToken);
        if (!cluster.Ledger.Recognize(vmid, config.Settings) && !GuestLedger.IsUnfinished(config.Settings))
        {
            await cluster.RefreshAsync().WaitAsync(cancellationToken);
            await SyncAsync(cluster, vmid, cancellationToken);
            cluster.Ledger.Recognize(vmid, config.Settings);
        }

        return cluster.Ledger.GetIdentity(vmid, config.Settings);
    }

    /// <exception cref="DbException">The database is unavailable.</exception>
    public async Task SaveAsync(LiveCluster cluster, CancellationToken cancellationToken)
    {
        var tracking = GetTracking(cluster);
        await tracking.Saving.WaitAsync(cancellationToken);
        try
        {
            if (cluster.Ledger.HasUnsavedRecords && clients.Find(cluster) is not null)
            {
                await cluster.Ledger.SaveAsync(records => store.SaveAsync(cluster.Key, records, cancellationToken));
            }
        }
        finally
        {
            tracking.Saving.Release();
        }
    }

    protected override async Task WorkAsync(CancellationToken stoppingToken)
    {
        await foreach (var _ in _polls.Reader.ReadAllAsync(stoppingToken))
        {
            await RunStepAsync(
                token => Task.WhenAll(clusters.All.Select(cluster => TrackAsync(cluster, token))),
                stoppingToken
            );
        }
    }

    private static List<LifecycleTask> Parse(IEnumerable<ClusterTask> rows) =>
        [
            .. rows.Where(row => row.Type is not "vzdump")
                .Select(row => SnapshotBuilder.BuildTask(row, text => text))
                .OfType<TaskView>()
                .Select(LifecycleTask.From)
                .OfType<LifecycleTask>(),
        ];

    /// <summary>The first poll has no earlier one to compare with, but the ledger knows the guests from before it.</summary>
    private void ReportGoneGuests(LiveCluster cluster, ClusterView view)
    {
        var listed = view.Guests.Select(guest => guest.Vmid).ToHashSet();
        foreach (var record in cluster.Ledger.Records.Where(r => r.Last.GoneAt is null && !listed.Contains(r.Vmid)))
        {
            var guest = ResourceRef.FormatGuest(record.Last.Name ?? "guest", record.Vmid);
            events.TryPost(
                new()
                {
                    Type = "guest.destroyed",
                    Severity = Severity.Warning,
                    Source = Source.Monitor,
                    Cluster = cluster.Key,
                    Target = ResourceRef.Guest(record.Vmid),
                    Summary = $"{guest} was destroyed or hidden from the API token while Jarvis was not monitoring it.",
                    Data = new StateChangeData("gone", Name: record.Last.Name).ToData(),
                }
            );
        }
    }

    private Tracking GetTracking(LiveCluster cluster) => _tracking.GetValue(cluster, _ => new(clock));

    private async Task TrackAsync(LiveCluster cluster, CancellationToken cancellationToken)
    {
        var tracking = GetTracking(cluster);
        if (tracking.ListedAt is not null)
        {
            tracking.Unclaimed ??= await cleaner.ListUnclaimedAsync(cluster, cancellationToken);
        }

        await SyncAsync(cluster, null, cancellationToken);
        var due = cluster.Ledger.Records.Where(record => record.NeedsReading && IsDue(record.Vmid));
        foreach (var record in due.Take(MaxReadsPerPoll).ToList())
        {
            await SyncAsync(cluster, record.Vmid, cancellationToken);
        }

        // Saved first, so that an interruption repeats the cleanup.
        await SaveAsync(cluster, cancellationToken);
        foreach (var record in cluster.Ledger.Records.Where(record => record.Cleanup is not GuestCleanup.None))
        {
            await cleaner.CleanReplacedAsync(cluster, record, cancellationToken);
            await SaveAsync(cluster, cancellationToken);
        }

        await cleaner.CleanUnclaimedAsync(cluster, tracking.Unclaimed ?? [], cancellationToken);

        bool IsDue(int vmid) =>
            cluster.Unfiltered.Guest(vmid) is { Lock: not ("create" or "clone") } guest
            && cluster.Unfiltered.Node(guest.Node)?.Status is NodeStatus.Online
            && tracking.FailedReads.GetValueOrDefault(vmid)?.IsWithin(RetryInterval) is not true;
    }

    /// <summary>Reads the task histories that are due, and then settles which guest has the VMID.</summary>
    private async Task SyncAsync(LiveCluster cluster, int? vmid, CancellationToken cancellationToken)
    {
        using var unscoped = AmbientScope.Enter(null);
        var tracking = GetTracking(cluster);
        var isReadable = !cluster.Entry.Paused && cluster.Unfiltered.View.Header.UnreachableSince is null;
        if (!isReadable || !tracking.IsLoaded || clients.Find(cluster) is not { } connection)
        {
            return;
        }

        connection.Budget.MarkAsBurst();
        await tracking.Reading.WaitAsync(cancellationToken);
        try
        {
            await ReadHistoriesAsync(cluster, tracking, connection.Client, cancellationToken);
        }
        finally
        {
            tracking.Reading.Release();
        }

        if (cluster.Ledger.Find(vmid) is { NeedsReading: true } record)
        {
            await SettleAsync(cluster, tracking, connection.Client, record, cancellationToken);
        }
    }

    private async Task ReadHistoriesAsync(
        LiveCluster cluster,
        Tracking tracking,
        ProxmoxClient client,
        CancellationToken cancellationToken
    )
    {
        // The actions of users wait for these reads, which are one call per node.
        BackgroundWork.Leave();
        var due = cluster.Unfiltered.View.Nodes.Where(node =>
            node.Status is NodeStatus.Online && !tracking.HasHistory(node.Name)
        );
        var filter = new TaskFilter { Limit = MaxHistoryTasks };
        ConcurrentBag<LifecycleTask> tasks = [];
        await Parallel.ForEachAsync(due.ToList(), cancellationToken, async (node, token) =>
        {
            var rows = await TryReadAsync(() => client.GetNodeTasksAsync(node.Name, filter, token));
            tracking.HistoryReads[node.Name] = rows is null ? Freshness.FromNow(clock) : null;
            Parse(rows ?? []).ForEach(tasks.Add);
        });
        cluster.Ledger.ObserveTasks(tasks);
    }

    private async Task SettleAsync(
        LiveCluster cluster,
        Tracking tracking,
        ProxmoxClient client,
        VmidRecord record,
        CancellationToken cancellationToken
    )
    {
        var vmid = record.Vmid;
        var isOutcomeOpen = tracking.Tasks.Exists(task =>
            task.Vmid == vmid && task.IsRunning && task.Kind is not LifecycleKind.Create
        );
        if (isOutcomeOpen || cluster.Unfiltered.Guest(vmid) is not { } guest)
        {
            return;
        }

        var type = guest.GetApiType();
        var config = await TryReadAsync(() => client.GetGuestConfigNowAsync(guest.Node, type, vmid, cancellationToken));
        if (config is null)
        {
            tracking.FailedReads[vmid] = Freshness.FromNow(clock);
            return;
        }

        if (GuestLedger.IsUnfinished(config.Settings))
        {
            return;
        }

        tracking.FailedReads.TryRemove(vmid, out _);
        var seesTasks = cluster.Unfiltered.View.Header.Access?.CanSeeNodes is true;
        var isWatched = seesTasks && cluster.Ledger.IsWatched(vmid);
        // Evidence that arrived during the read needs a new one.
        cluster.Ledger.Update(vmid, current =>
            ReferenceEquals(current, record)
                ? SuccessionRules.Settle(
                    record,
                    guest.Type,
                    GuestMarks.From(config.Settings),
                    isWatched,
                    clock.GetUtcNow()
                )
                : current
        );
        cluster.Ledger.Recognize(vmid, config.Settings);
        Wake();
    }

    private static async Task<T?> TryReadAsync<T>(Func<Task<T>> read)
        where T : class
    {
        try
        {
            return await read();
        }
        catch (Exception e) when (e is ProxmoxException or ObjectDisposedException)
        {
            return null;
        }
    }

    private sealed class Tracking(TimeProvider clock)
    {
        public bool IsLoaded { get; set; }
        public bool HasListing { get; set; }
        public Freshness PollAge { get; } = new(clock);
        public DateTimeOffset? ListedAt { get; set; }
        public List<UnclaimedSetting>? Unclaimed { get; set; }
        public List<LifecycleTask> Tasks { get; set; } = [];

        /// <summary>The nodes whose history was requested, with the age of a failed request.</summary>
        public ConcurrentDictionary<string, Freshness?> HistoryReads { get; } = new(StringComparer.Ordinal);
        public ConcurrentDictionary<int, Freshness> FailedReads { get; } = new();
        public SemaphoreSlim Reading { get; } = new(1);
        public SemaphoreSlim Saving { get; } = new(1);

        public bool HasHistory(string node) =>
            HistoryReads.TryGetValue(node, out var failure) && failure?.IsWithin(HistoryRetryInterval) is not false;
    }
}
