using System.Diagnostics;
using System.Threading.Channels;
using Jarvis.Platform.Core;
using Jarvis.Proxmox;
using Jarvis.Proxmox.Wire;
using Jarvis.Safety;

namespace Jarvis.Integrations.Clusters;

/// <summary>
/// Polls one cluster, builds and publishes the next view, and records the changes. Slow reads (node details,
/// permissions, task logs) run concurrently and never delay a poll.
/// </summary>
internal sealed partial class ClusterPoller(
    LiveCluster cluster,
    ClusterConnection connection,
    Action? onEndpointsLearned,
    ChangeRecorder recorder,
    GuestTracker guests,
    TimeProvider clock,
    ILogger logger
)
{
    /// <summary>Three failed polls plus half an interval.</summary>
    private const double StaleAfterIntervals = 3.5;
    private const int MaxTaskLogReads = 4;
    private const int QueueCapacity = 256;
    private static readonly TimeSpan MetadataInterval = TimeSpan.FromHours(1);
    private static readonly TimeSpan MetadataRetryInterval = TimeSpan.FromMinutes(1);
    private static readonly TimeSpan ApiUsageInterval = TimeSpan.FromMinutes(1);
    private static readonly TimeSpan MaxDetailAge = TimeSpan.FromMinutes(5);
    private static readonly ActivitySource Tracing = new("Jarvis.Cluster");

    private readonly ProxmoxClient _client = connection.Client;
    private readonly CallBudget _budget = connection.Budget;
    private readonly string _tokenId = connection.Options.TokenId;
    private readonly SnapshotBuilder _builder = new();
    private readonly TaskProgressReader _tasks = new(cluster, connection.Client);
    private readonly TimeSpan _interval = TimeSpan.FromSeconds(connection.Options.CadenceSeconds);
    private readonly DateTimeOffset _startedAt = clock.GetUtcNow();
    private readonly Freshness _resourcesAge = Freshness.FromNow(clock),
        _statusAge = Freshness.FromNow(clock),
        _metadataAge = new(clock),
        _apiUsageAge = new(clock);
    private readonly Dictionary<string, LiveNodeStatus> _newDetails = new(StringComparer.Ordinal);
    private readonly ArcSizeTracker _arcSizes = new(clock);
    private readonly StorageReserveTracker _reserves = new(clock);
    private readonly RemovedStorageFinder _removedStorages = new(clock);
    private readonly Dictionary<string, Freshness> _detailAges = new(StringComparer.Ordinal);
    private readonly NodeDetailScheduler _detailScheduler = new(clock);
    private readonly Freshness _pollAge = new(clock);
    private readonly ReadQueue _scheduledReads = new(clock);
    private bool _isPolling;

    public async Task RunAsync(CancellationToken stoppingToken)
    {
        using var unscoped = AmbientScope.Enter(null);
        _budget.MarkAsPoll();
        var messages = Channel.CreateBounded<PollerMessage>(
            new BoundedChannelOptions(QueueCapacity) { FullMode = BoundedChannelFullMode.Wait, SingleReader = true }
        );
        using var cancellation = CancellationTokenSource.CreateLinkedTokenSource(stoppingToken);
        _detailScheduler.Reset();
        var readingMetadata = false;
        var readingLogs = false;
        var tickCount = 0;
        _isPolling = false;
        List<TaskCompletionSource> pendingRefreshes = [],
            activeRefreshes = [];
        try
        {
            cluster.SetRefreshHandler(RequestRefreshAsync);
            messages.Writer.TryWrite(new PollerMessage.Tick());
            _ = TickAsync(messages.Writer, cancellation.Token);
            await foreach (var message in messages.Reader.ReadAllAsync(cancellation.Token))
            {
                switch (message)
                {
                    case PollerMessage.Tick:
                        // Two ticks per interval: a full poll, then a poll of the tasks if any are running.
                        var isFullPoll = tickCount++ % 2 == 0;
                        if (!_isPolling && isFullPoll)
                        {
                            StartFullPoll();
                        }
                        // The last poll failed, so retry early.
                        else if (!_isPolling && !_resourcesAge.IsWithin(_interval))
                        {
                            StartPoll(ReadResourcesAsync);
                        }
                        else if (!_isPolling && HasRunningTasks && _budget.GetSpareBackgroundCalls() > 0)
                        {
                            StartPoll(ReadTasksAsync);
                        }

                        if (isFullPoll)
                        {
                            foreach (var request in GetDueDetails())
                            {
                                StartRead(ct => _scheduledReads.RunAsync(token => ReadDetailAsync(request, token), ct));
                            }
                        }
                        else if (!readingLogs && cluster.HasTaskSubscribers && HasRunningTasks)
                        {
                            readingLogs = true;
                            StartRead(ReadLogsAsync);
                        }

                        if (!readingMetadata && !_metadataAge.IsWithin(MetadataInterval))
                        {
                            readingMetadata = true;
                            StartRead(ReadMetadataAsync);
                        }

                        if (IsUnreachable)
                        {
                            Publish(cluster.Current.View, null);
                        }
                        break;
                    case PollerMessage.RefreshRequested refresh:
                        // A poll in progress may have started before the caller's change, so the caller waits for the
                        // next poll.
                        pendingRefreshes.Add(refresh.Published);
                        if (!_isPolling)
                        {
                            StartFullPoll();
                        }
                        break;
                    case PollerMessage.PollResult poll:
                        _isPolling = false;
                        ApplyPoll(poll);
                        foreach (var published in activeRefreshes)
                        {
                            published.TrySetResult();
                        }
                        activeRefreshes.Clear();
                        foreach (var storage in _reserves.TakeDue(cluster.Current.View))
                        {
                            StartRead(ct => ReadReserveAsync(storage, ct));
                        }
                        if (pendingRefreshes.Count > 0)
                        {
                            StartFullPoll();
                        }
                        break;
                    case PollerMessage.DetailResult detailResult:
                        ApplyDetail(detailResult);
                        break;
                    case PollerMessage.ReserveResult { Status: { } status } reserve:
                        _reserves.Record(reserve.StorageId, status);
                        break;
                    case PollerMessage.LogsRead:
                        readingLogs = false;
                        break;
                    case PollerMessage.MetadataResult metadata:
                        readingMetadata = false;
                        ApplyMetadata(metadata);
                        break;
                }
            }
        }
        finally
        {
            cluster.SetRefreshHandler(null);
            foreach (var waiter in pendingRefreshes.Concat(activeRefreshes))
            {
                waiter.TrySetResult();
            }

            await cancellation.CancelAsync();
        }

        Task RequestRefreshAsync()
        {
            var published = new TaskCompletionSource(TaskCreationOptions.RunContinuationsAsynchronously);
            return messages.Writer.TryWrite(new PollerMessage.RefreshRequested(published))
                ? published.Task
                : Task.CompletedTask;
        }

        void StartFullPoll()
        {
            activeRefreshes = pendingRefreshes;
            pendingRefreshes = [];
            var isAwaited = activeRefreshes.Count > 0 || cluster.Current.View.Header.ObservedAt is null;
            StartPoll(ct => PollAsync(isAwaited, ct));
        }

        void StartPoll(Func<CancellationToken, Task<PollerMessage>> read)
        {
            _isPolling = true;
            _pollAge.Touch();
            StartRead(read);
        }

        void StartRead(Func<CancellationToken, Task<PollerMessage>> read) =>
            _ = RunReadAsync(read, messages.Writer, cancellation.Token);
    }

    private bool HasRunningTasks => cluster.Current.View.Tasks.Any(t => t.State is TaskState.Running);

    /// <summary>True if there is no recent data and no poll has just started.</summary>
    private bool IsUnreachable =>
        !_resourcesAge.IsWithin(_interval * StaleAfterIntervals) && !(_isPolling && _pollAge.IsWithin(_interval / 4));

    private async Task TickAsync(ChannelWriter<PollerMessage> messages, CancellationToken cancellationToken)
    {
        try
        {
            using var timer = new PeriodicTimer(_interval / 2, clock);
            while (await timer.WaitForNextTickAsync(cancellationToken))
            {
                await messages.WriteAsync(new PollerMessage.Tick(), cancellationToken);
            }
        }
        catch (OperationCanceledException)
        {
            // The poller is stopping.
        }
    }

    /// <summary>Passes an unexpected exception to the main loop, which then fails and is restarted.</summary>
    private static async Task RunReadAsync(
        Func<CancellationToken, Task<PollerMessage>> read,
        ChannelWriter<PollerMessage> messages,
        CancellationToken cancellationToken
    )
    {
        try
        {
            await messages.WriteAsync(await read(cancellationToken), cancellationToken);
        }
        catch (OperationCanceledException)
        {
            // The poller is stopping.
        }
        catch (Exception exception)
        {
            messages.TryComplete(exception);
        }
    }

    private async Task<PollerMessage> PollAsync(bool isAwaited, CancellationToken cancellationToken)
    {
        using var activity = Tracing.StartActivity("poll");
        activity?.SetTag("cluster", cluster.Key);
        await guests.LoadAsync(cluster, cancellationToken);
        var poll = await ReadAllAsync(isAwaited, cancellationToken);
        // Use the response of a node without quorum only if no other node has quorum.
        return
            poll.Reading.Status is { } status
            && GetQuorate(status) is false
            && await _client.SeekQuorumAsync(cancellationToken)
            ? await ReadAllAsync(isAwaited, cancellationToken)
            : poll;
    }

    /// <summary>Reads in parallel only if someone is waiting for the result.</summary>
    private async Task<PollerMessage.PollResult> ReadAllAsync(bool isAwaited, CancellationToken cancellationToken)
    {
        var requestedAt = clock.GetUtcNow();
        var resources = ReadAsync("resources", ct => _client.GetResourcesAsync(TimeSpan.Zero, ct));
        var status = ReadAsync("status", ct => _client.GetClusterStatusAsync(TimeSpan.Zero, ct));
        var tasks = ReadAsync("tasks", ct => _client.GetClusterTasksAsync(TimeSpan.Zero, ct));
        var (rows, error) = await resources;
        var at = clock.GetUtcNow();
        cluster.NodeAddresses.Update((await status).Value ?? []);
        return new(
            new(at, rows, (await status).Value, (await tasks).Value, NoDetails)
            {
                RequestedAt = requestedAt,
                StoredNames = await ReadStoredNamesAsync(rows, cancellationToken),
                RemovedStorages = await FindRemovedStoragesAsync(rows, cancellationToken),
            },
            error
        );

        Task<Result<T, ProxmoxException>> ReadAsync<T>(string subject, Func<CancellationToken, Task<T>> read)
            where T : class =>
            TryReadAsync(subject, isAwaited ? read : ct => _scheduledReads.RunAsync(read, ct), cancellationToken);
    }

    private async Task<PollerMessage> ReadResourcesAsync(CancellationToken cancellationToken)
    {
        var requestedAt = clock.GetUtcNow();
        var (rows, error) = await TryReadAsync(
            "resources",
            ct => _client.GetResourcesAsync(TimeSpan.Zero, ct),
            cancellationToken
        );
        return new PollerMessage.PollResult(
            new(clock.GetUtcNow(), rows, null, null, NoDetails)
            {
                RequestedAt = requestedAt,
                StoredNames = await ReadStoredNamesAsync(rows, cancellationToken),
                RemovedStorages = await FindRemovedStoragesAsync(rows, cancellationToken),
            },
            error
        );
    }

    /// <summary>Proxmox omits the names of an offline node's guests, and the first poll has no earlier view with them.</summary>
    private async Task<IReadOnlyDictionary<int, string>?> ReadStoredNamesAsync(
        IReadOnlyList<ClusterResource>? rows,
        CancellationToken cancellationToken
    )
    {
        var isFirst = cluster.Current.View.Header.ObservedAt is null;
        return isFirst && rows?.Any(row => row.Type is "qemu" or "lxc" && string.IsNullOrEmpty(row.Name)) is true
            ? await recorder.GetGuestNamesAsync(cluster, cancellationToken)
            : null;
    }

    private Task<IReadOnlyList<string>> FindRemovedStoragesAsync(
        IReadOnlyList<ClusterResource>? rows,
        CancellationToken cancellationToken
    ) =>
        _removedStorages.FindAsync(cluster.Current.View.Storages, rows, async () =>
            (await TryReadAsync("storages", _client.GetStorageConfigNowAsync, cancellationToken)).Value
        );

    private async Task<PollerMessage> ReadTasksAsync(CancellationToken cancellationToken)
    {
        _budget.MarkAsBackground();
        var (tasks, _) = await TryReadAsync(
            "tasks",
            ct => _client.GetClusterTasksAsync(TimeSpan.Zero, ct),
            cancellationToken
        );
        return new PollerMessage.PollResult(new(clock.GetUtcNow(), null, null, tasks, NoDetails), null);
    }

    private async Task<PollerMessage> ReadLogsAsync(CancellationToken cancellationToken)
    {
        await _tasks.ReadAsync(Math.Min(_budget.GetSpareCalls(), MaxTaskLogReads), cancellationToken);
        return new PollerMessage.LogsRead();
    }

    private async Task<PollerMessage> ReadDetailAsync(NodeDetailRequest request, CancellationToken cancellationToken)
    {
        _budget.MarkAsBackground();
        return request.IsArcSize
            ? new PollerMessage.DetailResult(
                request,
                null,
                (
                    await TryReadAsync(
                        $"ZFS cache size of {request.Node}",
                        ct => _client.GetNodeRrdAsync(request.Node, RrdSpan.Hour, RrdFold.Average, ct),
                        request.Node,
                        cancellationToken
                    )
                ).Value
            )
            : new PollerMessage.DetailResult(
                request,
                (
                    await TryReadAsync(
                        $"status of {request.Node}",
                        ct => _client.GetNodeStatusAsync(request.Node, TimeSpan.Zero, ct),
                        request.Node,
                        cancellationToken
                    )
                ).Value,
                null
            );
    }

    private async Task<PollerMessage> ReadReserveAsync(StorageView storage, CancellationToken cancellationToken)
    {
        // Plans need it from the start, and it is too rare to displace a health check.
        BackgroundWork.Leave();
        _budget.MarkAsBurst();
        var (status, _) = await TryReadAsync(
            $"free space of {storage.Id}",
            ct => _client.GetStorageNowAsync(storage.QueryNode!, storage.Name, ct),
            storage.QueryNode,
            cancellationToken
        );
        return new PollerMessage.ReserveResult(storage.Id, status);
    }

    private IReadOnlyList<NodeDetailRequest> GetDueDetails() =>
        connection.Options.NodeDetails
            ? _detailScheduler.Next(cluster.Current.View, _budget.GetSpareBackgroundCalls())
            : [];

    private async Task<PollerMessage> ReadMetadataAsync(CancellationToken cancellationToken)
    {
        var (permissions, _) = await TryReadAsync("permissions", _client.GetPermissionsAsync, cancellationToken);
        var (version, _) = await TryReadAsync("version", _client.GetVersionAsync, cancellationToken);
        await TryReadAsync("nodes", _client.LearnEndpointsAsync, cancellationToken);
        onEndpointsLearned?.Invoke();
        return new PollerMessage.MetadataResult(
            permissions is null ? null : PermissionEvaluator.Evaluate(permissions, _tokenId),
            version?.Version
        );
    }

    private Task<Result<T, ProxmoxException>> TryReadAsync<T>(
        string subject,
        Func<CancellationToken, Task<T>> read,
        CancellationToken cancellationToken
    )
        where T : class => TryReadAsync(subject, read, node: null, cancellationToken);

    private async Task<Result<T, ProxmoxException>> TryReadAsync<T>(
        string subject,
        Func<CancellationToken, Task<T>> read,
        string? node,
        CancellationToken cancellationToken
    )
        where T : class
    {
        try
        {
            var value = await read(cancellationToken);
            recorder.RecordReadSuccess(cluster.Key, subject);
            return value;
        }
        catch (ProxmoxException failure)
        {
            LogReadFailed(cluster.Key, subject, failure.Kind, failure.Diagnostic);
            if (cluster.PlannedDowntime.OpenShutdown?.ExplainsFailedRead(node) is not true)
            {
                recorder.RecordReadFailure(cluster.Key, subject, failure.Message);
            }

            return failure;
        }
    }

    private void ApplyPoll(PollerMessage.PollResult poll)
    {
        if (poll.Reading.Resources is not null)
        {
            _resourcesAge.Touch();
        }

        if (poll.Reading.Status is not null)
        {
            _statusAge.Touch();
        }

        cluster.ConfirmedStates.MoveNodesTo(_newDetails);
        var next = _builder.Build(
            cluster.TemporaryGuests.RemoveFrom(cluster.Current.View),
            poll.Reading with
            {
                Resources = poll.Reading.Resources is { } rows
                    ? cluster.TemporaryGuests.RemoveFrom(
                        cluster.ConfirmedStates.Apply(rows, poll.Reading.At),
                        poll.Reading.At
                    )
                    : null,
                Details = new Dictionary<string, LiveNodeStatus>(_newDetails),
            }
        );
        _newDetails.Clear();
        next = _reserves.ApplyTo(next);
        next = cluster.Temperatures.ApplyTo(WithoutStaleDetails(next), clock.GetUtcNow());
        if (connection.Options.NodeDetails)
        {
            next = _arcSizes.ApplyTo(next);
        }

        if (poll.Reading.Status is { } status)
        {
            next = next with { Header = next.Header with { Quorate = GetQuorate(status) } };
        }

        Publish(guests.Observe(cluster, next, poll.Reading), poll);
        guests.Wake();
    }

    private void ApplyDetail(PollerMessage.DetailResult detailResult)
    {
        _detailScheduler.Complete(detailResult.Request);
        if (detailResult.Points is { } points && cluster.Current.Node(detailResult.Request.Node) is { } polled)
        {
            _arcSizes.Record(polled, points);
        }

        if (detailResult.Status is not { } status)
        {
            return;
        }

        // Details are published with the next poll, so that clients get one message per interval. The first details are
        // published immediately.
        var node = detailResult.Request.Node;
        var isFirst = !_detailAges.ContainsKey(node);
        if (isFirst)
        {
            _detailAges[node] = new(clock);
        }

        _detailAges[node].Touch();
        _newDetails[node] = status;
        if (isFirst && !_detailScheduler.HasRequestsInFlight)
        {
            ApplyPoll(new(new(clock.GetUtcNow(), null, null, null, NoDetails), null));
        }
    }

    private void ApplyMetadata(PollerMessage.MetadataResult metadata)
    {
        var header = cluster.Current.View.Header;
        // A missing privilege may be granted at any moment.
        if (metadata is { Access.Missing.Count: 0, Version: not null })
        {
            _metadataAge.Touch();
        }
        else
        {
            _metadataAge.Touch(MetadataInterval - MetadataRetryInterval);
        }

        var access =
            metadata.Access is null || header.Access is { } known && AreEqual(known, metadata.Access)
                ? header.Access
                : metadata.Access;
        Publish(
            cluster.Current.View with
            {
                Header = header with { Access = access, Version = metadata.Version ?? header.Version },
            },
            null
        );
    }

    private ClusterView WithoutStaleDetails(ClusterView view) =>
        view.Nodes.All(n => n.Load is null || IsFresh(n))
            ? view
            : view with
            {
                Nodes =
                [
                    .. view.Nodes.Select(n => IsFresh(n) ? n : n with { Load = null, IoWait = null, Swap = null }),
                ],
            };

    private bool IsFresh(NodeView node) =>
        _detailAges.TryGetValue(node.Name, out var age) && age.IsWithin(MaxDetailAge);

    private void Publish(ClusterView next, PollerMessage.PollResult? poll)
    {
        var hasResources = poll?.Reading.Resources is not null;
        var header = next.Header;
        var unreachable = IsUnreachable;
        header = header with
        {
            UnreachableSince = unreachable ? header.UnreachableSince ?? header.ObservedAt ?? _startedAt : null,
            Quorate = unreachable || !_statusAge.IsWithin(_interval * StaleAfterIntervals) ? null : header.Quorate,
            ObservedAt = hasResources ? poll!.Reading.At : header.ObservedAt,
            Error = hasResources ? null : poll?.Error?.Diagnostic ?? header.Error,
            ErrorDescription = hasResources ? null : ClusterAuthority.Describe(poll?.Error) ?? header.ErrorDescription,
        };
        if (!_apiUsageAge.IsWithin(ApiUsageInterval) || header.Observer is null && _budget.CallsInLastMinute > 0)
        {
            _apiUsageAge.Touch();
            header = header with { Observer = GetApiUsage() };
        }

        if (cluster.Publish(next with { Header = header }) is { } change)
        {
            recorder.Record(change, hasResources);
        }
    }

    private ApiUsageView GetApiUsage()
    {
        var statistics = _client.Statistics;
        return new(
            statistics.Calls,
            statistics.Bytes,
            statistics.Calls == 0 ? null : Math.Round(statistics.AnswerTime.TotalMilliseconds / statistics.Calls, 1),
            statistics.Endpoints.FirstOrDefault(e => e.InUse)?.Endpoint.Authority
        );
    }

    private static IReadOnlyDictionary<string, LiveNodeStatus> NoDetails { get; } =
        new Dictionary<string, LiveNodeStatus>();

    /// <summary>A standalone node always has quorum. Null if the status lists neither a cluster nor a node.</summary>
    internal static bool? GetQuorate(IReadOnlyList<ClusterStatusRow> rows)
    {
        if (rows.FirstOrDefault(r => r.Type == "cluster") is { } row)
        {
            return row.Quorate;
        }

        return rows.Any(r => r.Type == "node") ? true : null;
    }

    private static bool AreEqual(AccessView a, AccessView b) =>
        a with { Missing = b.Missing, FixCommands = b.FixCommands } == b
        && a.Missing.SequenceEqual(b.Missing)
        && a.FixCommands.SequenceEqual(b.FixCommands);

    /// <summary>A message to the main loop, which is the only code that changes the state.</summary>
    private abstract record PollerMessage
    {
        private PollerMessage() { }

        public sealed record Tick : PollerMessage;

        public sealed record RefreshRequested(TaskCompletionSource Published) : PollerMessage;

        public sealed record PollResult(ClusterReading Reading, ProxmoxException? Error) : PollerMessage;

        /// <summary>Only the requested value is set. It is null if the read failed.</summary>
        public sealed record DetailResult(
            NodeDetailRequest Request,
            LiveNodeStatus? Status,
            IReadOnlyList<RrdPoint>? Points
        ) : PollerMessage;

        public sealed record ReserveResult(string StorageId, LiveStorageStatus? Status) : PollerMessage;

        public sealed record LogsRead : PollerMessage;

        public sealed record MetadataResult(AccessView? Access, string? Version) : PollerMessage;
    }

    [LoggerMessage(
        Level = LogLevel.Warning,
        Message = "Cluster {Cluster}: reading {Subject} failed ({Kind}): {Message}"
    )]
    private partial void LogReadFailed(string cluster, string subject, ProxmoxFailure kind, string message);
}
