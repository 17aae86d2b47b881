namespace Jarvis.Automation.Schedules;

/// <summary>
/// The unfinished runs, in the order in which they became due. Runs that share a resource, such as a guest, take turns.
/// </summary>
internal sealed class ScheduleQueue
{
    private readonly Lock _lock = new();
    private readonly List<QueuedRun> _runs = [];
    private TaskCompletionSource _removed = new(TaskCreationOptions.RunContinuationsAsynchronously);

    public bool IsEmpty
    {
        get
        {
            lock (_lock)
            {
                return _runs.Count == 0;
            }
        }
    }

    /// <summary>Completes when the next run leaves the queue.</summary>
    public Task NextRemoval => Volatile.Read(ref _removed).Task;

    public bool HasWaitingRun(string scheduleId)
    {
        lock (_lock)
        {
            return _runs.Exists(queued => queued.Run.ScheduleId == scheduleId && queued.Run.WaitUntil is not null);
        }
    }

    public void Add(QueuedRun run)
    {
        lock (_lock)
        {
            _runs.Add(run);
        }
    }

    /// <summary>Gives the run its resources, or returns the run that it must wait for.</summary>
    public QueuedRun? TryAcquire(QueuedRun run, IReadOnlySet<string> resources)
    {
        lock (_lock)
        {
            run.Resources = resources;
            var position = _runs.IndexOf(run);
            var blockers = _runs
                .Where((other, index) => other != run && (other.HasResources || (index < position && !other.Yields)))
                .Where(other => other.Run.ScheduleId == run.Run.ScheduleId || other.Resources.Overlaps(resources))
                .ToList();
            run.HasResources = blockers.Count == 0;
            return blockers.Find(other => other.Run.ScheduleId == run.Run.ScheduleId) ?? blockers.FirstOrDefault();
        }
    }

    /// <summary>Takes the resources back from a run that goes on waiting.</summary>
    /// <param name="run">The run.</param>
    /// <param name="yields">Whether later runs may overtake it.</param>
    public void Release(QueuedRun run, bool yields)
    {
        lock (_lock)
        {
            (run.HasResources, run.Yields) = (false, yields);
        }
    }

    public void Remove(QueuedRun run)
    {
        lock (_lock)
        {
            _runs.Remove(run);
            Interlocked.Exchange(ref _removed, new(TaskCreationOptions.RunContinuationsAsynchronously)).SetResult();
        }
    }
}

/// <summary>A run and its state in the <see cref="ScheduleQueue"/>.</summary>
internal sealed class QueuedRun(ScheduleRunRow run, ScheduledAction action, IReadOnlySet<string> resources)
{
    public ScheduleRunRow Run => run;
    public ScheduledAction Action => action;
    public IReadOnlySet<string> Resources { get; set; } = resources;
    public bool HasResources { get; set; }
    public bool Yields { get; set; }
    public int GuestCount { get; set; }

    /// <summary>How often the call was sent to the gate.</summary>
    public int Attempts { get; set; }
}
