using System.Collections.Concurrent;
using Jarvis.Integrations.Clusters;
using Jarvis.Platform.Core;

namespace Jarvis.Monitoring.Problems;

/// <summary>The monitor's state for one cluster between evaluations.</summary>
internal sealed class ClusterMonitorState(
    LiveCluster cluster,
    ClusterStateTracker tracker,
    ThresholdEvaluator thresholdEvaluator,
    PeriodicChecks checks,
    PeriodicChecks frequentChecks,
    GuestStopAnalyzer stopAnalyzer,
    TimeProvider timeoutClock,
    Action onProbeCompleted
) : IDisposable
{
    /// <summary>
    /// How many stopped guests are probed at once. A node handles three calls in parallel; with more, the first
    /// response arrives as late as the last.
    /// </summary>
    private const int MaxConcurrentProbes = 3;
    private static readonly TimeSpan MaxProbeSlotTime = TimeSpan.FromSeconds(1);
    private readonly SemaphoreSlim _probeSlots = new(MaxConcurrentProbes);

    /// <summary>For single stops and proven crashes, which must not wait behind many clean shutdowns.</summary>
    private readonly SemaphoreSlim _priorityProbeSlots = new(MaxConcurrentProbes);
    private readonly ConcurrentQueue<Action> _probeResults = new();
    private readonly CancellationTokenSource _disposed = new();

    /// <summary>Must be held while using <see cref="Checks"/>.</summary>
    public SemaphoreSlim ChecksLock { get; } = new(1, 1);

    /// <summary>Must be held while using <see cref="FrequentChecks"/>.</summary>
    public SemaphoreSlim FrequentChecksLock { get; } = new(1, 1);

    /// <summary>Must be held while using <see cref="Thresholds"/>.</summary>
    public SemaphoreSlim ThresholdsLock { get; } = new(1, 1);

    public LiveCluster Cluster => cluster;

    /// <summary>Whether the cluster has been read and still responds.</summary>
    public bool IsReachable => cluster.Current.View.Header is { UnreachableSince: null, ObservedAt: not null };

    /// <summary>When nodes and guests were last evaluated, or null before the first evaluation.</summary>
    public DateTimeOffset? LastEvaluatedAt { get; private set; }

    /// <summary>
    /// Whether problems from before the server started have been rechecked, so that the alerts are current.
    /// </summary>
    public bool IsSettled { get; set; }

    public bool FirstChecksStarted { get; set; }

    public bool FirstFileSystemReadStarted { get; set; }

    public ThresholdEvaluator Thresholds => thresholdEvaluator;
    public PeriodicChecks Checks => checks;

    /// <summary>Separate from the other checks, whose paced runs take minutes.</summary>
    public PeriodicChecks FrequentChecks => frequentChecks;

    /// <summary>Evaluates nodes and guests. Not thread-safe.</summary>
    public EvaluationResult? Evaluate(EvaluationContext context)
    {
        while (_probeResults.TryDequeue(out var applyResult))
        {
            applyResult();
        }

        var result = tracker.Evaluate(cluster.Current.View, context);
        if (result is not null)
        {
            LastEvaluatedAt = context.Now;
        }

        var requests = result?.ProbeRequests ?? [];
        var shared = requests.Count >= MassCrashTracker.MinGuests ? new MassStopReads(requests) : null;
        foreach (var request in requests)
        {
            tracker.BeginProbe(request.Guest.Vmid);
            _ = ProbeAsync(request, shared, _disposed.Token);
        }

        return result;
    }

    // The source is not disposed, because running probes still hold its token.
    public void Dispose() => _disposed.Cancel();

    private async Task ProbeAsync(GuestProbeRequest request, MassStopReads? shared, CancellationToken cancellationToken)
    {
        var vmid = request.Guest.Vmid;
        var stopInfo = GuestStopAnalysis.Unknown;
        var isIntentional = false;
        try
        {
            var slots = _probeSlots;
            if (
                shared is null
                || await stopAnalyzer.HasProofOfCrashAsync(cluster, request.Guest, shared, cancellationToken)
            )
            {
                slots = _priorityProbeSlots;
                BackgroundWork.Leave();
            }

            await slots.WaitAsync(cancellationToken);
            var probe = QueryNodeAsync();
            // Release the slot early, so that an unresponsive node does not block other probes.
            await Task.WhenAny(probe, Task.Delay(MaxProbeSlotTime, timeoutClock, cancellationToken));
            slots.Release();
            await probe;
        }
        catch (OperationCanceledException)
        {
            // The cluster is no longer monitored.
        }
        finally
        {
            // The tracker waits for a result, so always deliver one.
            _probeResults.Enqueue(() =>
            {
                if (request.IsHalted)
                {
                    tracker.CompleteProbe(vmid, isIntentional);
                }
                else
                {
                    tracker.CompleteProbe(vmid, stopInfo);
                }
            });
            onProbeCompleted();
        }

        async Task QueryNodeAsync()
        {
            if (request.IsHalted)
            {
                isIntentional = await stopAnalyzer.WasPausedByUserAsync(cluster, request.Guest, cancellationToken);
            }
            else
            {
                stopInfo = await stopAnalyzer.AnalyzeAsync(
                    cluster,
                    request.Guest,
                    request.LastRunning,
                    shared,
                    cancellationToken
                );
            }
        }
    }
}
