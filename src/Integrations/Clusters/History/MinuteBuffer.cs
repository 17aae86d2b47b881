namespace Jarvis.Integrations.Clusters;

/// <summary>One minute of a cluster's metrics at the finest resolution, buffered until it is written.</summary>
internal sealed class MinuteBuffer(string cluster, long start)
{
    private readonly List<ushort[]?> _groups = [];

    public string Cluster => cluster;

    public long Start => start;

    public IReadOnlyList<ushort[]?> Groups => _groups;

    public void Set(int slot, int point, in HistoryPoint values)
    {
        var group = TargetGroup.IndexOf(slot);
        while (_groups.Count <= group)
        {
            _groups.Add(null);
        }

        var series = _groups[group] ??= new ushort[TargetGroup.SeriesCount * HistoryLevel.All[0].Points];
        var index = TargetGroup.GetSeriesIndex(slot, Metric.Cpu) * HistoryLevel.All[0].Points + point;
        for (var metric = Metric.Cpu; metric <= Metric.DiskWrite; metric++, index += HistoryLevel.All[0].Points)
        {
            series[index] = MetricEncoding.Encode(values[metric], metric);
        }
    }
}

/// <summary>Assigns each target of a cluster a slot in the chunks, and holds the current minute.</summary>
internal sealed class ClusterHistoryBuffer(string cluster)
{
    public const int MaxTargets = 16_384;
    private readonly Dictionary<string, int> _slots = new(StringComparer.Ordinal);
    private readonly Stack<int> _freeSlots = new();
    private readonly HashSet<string> _activeTargets = new(StringComparer.Ordinal);
    private double? _phase;
    private int _nextSlot;

    public MinuteBuffer? Current { get; private set; }

    /// <summary>Targets that have not been written to the file yet.</summary>
    public List<(string Target, int Slot)> Unsaved { get; } = [];
    public int RejectedCount { get; private set; }

    public int Count => _slots.Count;

    public int? FindSlot(string target) => _slots.TryGetValue(target, out var slot) ? slot : null;

    public void Load(string target, int slot)
    {
        _slots[target] = slot;
        _nextSlot = Math.Max(_nextSlot, slot + 1);
    }

    /// <summary>Marks unused slots between the loaded ones as free.</summary>
    public void CompleteLoad()
    {
        var usedSlots = _slots.Values.ToHashSet();
        for (var slot = _nextSlot - 1; slot >= 0; slot--)
        {
            if (!usedSlots.Contains(slot))
            {
                _freeSlots.Push(slot);
            }
        }
    }

    public void RemoveTarget(string target)
    {
        if (_slots.Remove(target, out var slot))
        {
            _freeSlots.Push(slot);
        }
    }

    /// <summary>Returns the targets that were recorded since the previous call.</summary>
    public List<string> TakeActiveTargets()
    {
        var targets = _activeTargets.ToList();
        _activeTargets.Clear();
        return targets;
    }

    /// <summary>Adds a sample. Returns the previous minute if the sample starts a new one.</summary>
    public MinuteBuffer? Add(HistorySample sample)
    {
        var second = AlignToStep(sample.At.ToUnixTimeMilliseconds() / 1000.0);
        var start = HistoryLevel.All[0].Floor(second);
        MinuteBuffer? finished = null;
        if (Current?.Start != start)
        {
            finished = Current;
            Current = new MinuteBuffer(cluster, start);
        }

        var point = (int)(second - start) / HistoryLevel.All[0].Step;
        RejectedCount = 0;
        for (var i = 0; i < sample.Points.Count; i++)
        {
            var values = sample.Points[i];
            if (GetOrAssignSlot(values.Target) is { } slot)
            {
                Current!.Set(slot, point, values);
            }
            else
            {
                RejectedCount++;
            }
        }

        return finished;
    }

    public MinuteBuffer? TakeCurrent()
    {
        var current = Current;
        Current = null;
        return current;
    }

    /// <summary>
    /// Samples arrive once per step, with jitter. They are aligned to the middle of the steps, because a slightly early
    /// sample would otherwise leave a gap and overwrite its neighbor.
    /// </summary>
    private long AlignToStep(double second)
    {
        var step = HistoryLevel.All[0].Step;
        var phase = _phase ??= second % step - step / 2.0;
        var drift = (second - phase) % step - step / 2.0;
        _phase = phase + drift / 8;
        return (long)Math.Floor(second - phase);
    }

    public int? GetOrAssignSlot(string target)
    {
        if (!_slots.TryGetValue(target, out var slot))
        {
            if (_slots.Count >= MaxTargets)
            {
                return null;
            }

            slot = _freeSlots.Count > 0 ? _freeSlots.Pop() : _nextSlot++;
            _slots.Add(target, slot);
            Unsaved.Add((target, slot));
        }

        _activeTargets.Add(target);
        return slot;
    }
}
