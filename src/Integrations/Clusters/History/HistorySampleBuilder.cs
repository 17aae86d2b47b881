namespace Jarvis.Integrations.Clusters;

/// <summary>Converts the metrics of a cluster view to a history sample. Target names are cached.</summary>
internal sealed class HistorySampleBuilder
{
    private readonly Dictionary<int, string> _guestTargets = [];
    private readonly List<HistoryPoint> _points = [];

    /// <summary>Returns the series that holds the part of a node's memory that is ZFS cache.</summary>
    public static string GetArcSeries(string nodeTarget) => $"{nodeTarget}/arc";

    /// <summary>The result is valid until the next call.</summary>
    public HistorySample Build(ClusterView view, IEnumerable<HistoryPoint> otherPoints)
    {
        _points.Clear();
        foreach (var node in view.Nodes)
        {
            if (node.Status is NodeStatus.Online)
            {
                _points.Add(new(node.Ref, node.Cpu, node.Memory, node.RootUsed));
                if (node.ArcSize > 0)
                {
                    _points.Add(new(GetArcSeries(node.Ref), Memory: node.ArcSize));
                }
            }
        }

        foreach (var guest in view.Guests)
        {
            if (guest.Status is GuestStatus.Unknown || guest.Template)
            {
                continue;
            }

            if (!_guestTargets.TryGetValue(guest.Vmid, out var target))
            {
                _guestTargets[guest.Vmid] = target = guest.Ref;
            }

            _points.Add(
                guest.Status is GuestStatus.Running
                    ? new(
                        target,
                        guest.Cpu,
                        guest.Memory,
                        guest.Disk,
                        guest.NetIn,
                        guest.NetOut,
                        guest.DiskRead,
                        guest.DiskWrite
                    )
                    : new(target, Disk: guest.Disk)
            );
        }

        foreach (var storage in view.Storages)
        {
            if (storage.Used is { } used)
            {
                _points.Add(new(storage.Ref, Disk: used));
            }
        }

        _points.AddRange(otherPoints);
        return new(view.Key, view.Header.ObservedAt ?? default, _points);
    }
}
