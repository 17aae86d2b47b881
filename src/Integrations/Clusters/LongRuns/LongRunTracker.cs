using System.Collections.Concurrent;
using System.Collections.Immutable;
using Jarvis.Safety;

namespace Jarvis.Integrations.Clusters;

/// <summary>Tracks the long runs of this process. An unfinished record without a run here was interrupted.</summary>
internal sealed class LongRunTracker
{
    private readonly ConcurrentDictionary<(LongRunKind Kind, string Cluster), SemaphoreSlim> _exclusiveLocks = new();
    private readonly Lock _lock = new();
    private volatile ImmutableList<LongRun> _runs = [];

    /// <summary>Raised after a run has begun or ended.</summary>
    public event Action? Changed;

    public IReadOnlyList<LongRun> All => _runs;

    public LongRun? Find(LongRunKind kind, string cluster) =>
        _runs.Find(run => run.Kind == kind && run.Cluster == cluster);

    public bool IsRunning(LongRunKind kind, string cluster) => Find(kind, cluster) is not null;

    public bool IsRunning(IRunRecord record) => _runs.Exists(run => run.RecordIds.Contains(record.Id));

    /// <summary>Begins a run beside any others of its kind.</summary>
    public LongRun Begin(LongRunKind kind, string cluster, ToolRun call, params IReadOnlyList<Guid> recordIds) =>
        Add(kind, cluster, call, recordIds, heldLock: null);

    /// <summary>Begins the cluster's only run of this kind. Returns null if there is one already.</summary>
    public LongRun? TryBeginExclusive(
        LongRunKind kind,
        string cluster,
        ToolRun? call,
        params IReadOnlyList<Guid> recordIds
    )
    {
        var exclusiveLock = GetLock(kind, cluster);
        lock (_lock)
        {
            if (!exclusiveLock.Wait(0, CancellationToken.None))
            {
                return null;
            }
        }

        return Add(kind, cluster, call, recordIds, exclusiveLock);
    }

    /// <summary>Like <see cref="TryBeginExclusive"/>, but waits for its turn.</summary>
    public async Task<LongRun> BeginExclusiveAsync(
        LongRunKind kind,
        string cluster,
        ToolRun call,
        CancellationToken cancellationToken
    )
    {
        var exclusiveLock = GetLock(kind, cluster);
        await exclusiveLock.WaitAsync(cancellationToken);
        return Add(kind, cluster, call, [], exclusiveLock);
    }

    private SemaphoreSlim GetLock(LongRunKind kind, string cluster) =>
        _exclusiveLocks.GetOrAdd((kind, cluster), _ => new(1, 1));

    private LongRun Add(
        LongRunKind kind,
        string cluster,
        ToolRun? call,
        IReadOnlyList<Guid> recordIds,
        SemaphoreSlim? heldLock
    )
    {
        var run = new LongRun(kind, cluster, call, ended => Remove(ended, heldLock)) { RecordIds = recordIds };
        lock (_lock)
        {
            _runs = _runs.Add(run);
        }

        Changed?.Invoke();
        return run;
    }

    private void Remove(LongRun run, SemaphoreSlim? heldLock)
    {
        // One step, so that a caller that no longer finds the run can begin the next one.
        lock (_lock)
        {
            if (!_runs.Contains(run))
            {
                return;
            }

            _runs = _runs.Remove(run);
            heldLock?.Release();
        }

        Changed?.Invoke();
    }
}
