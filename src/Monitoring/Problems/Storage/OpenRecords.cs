using Jarvis.Integrations.Clusters;
using AmbientScope = Jarvis.Safety.AmbientScope;

namespace Jarvis.Monitoring.Problems;

/// <summary>Supplies the fields of open records that belong to another record, such as the silence of an alert's problem.</summary>
internal interface IRecordOwner<T>
    where T : class
{
    /// <summary>Is replaced whenever <see cref="Complete"/> can have other results.</summary>
    object Version { get; }

    T Complete(T entry);

    /// <summary>Runs under the store's lock, after an event was stored.</summary>
    void OnWritten(T? previous, T entry) { }

    /// <summary>Runs under the store's lock, when the database has all events.</summary>
    Task LoadAsync(CancellationToken cancellationToken) => Task.CompletedTask;
}

/// <summary>
/// Holds the open records of a store as they were written, and shows them with the current names of their guests. They
/// are rendered once after each change of a cluster. Not limited to the caller's scope.
/// </summary>
internal sealed class OpenRecords<T>(LiveClusters? clusters, IRecordOwner<T>? owner)
    where T : class, IProjectedEntry<T>
{
    private readonly Lock _lock = new();
    private List<(T Stored, T Rendered)> _entries = [];
    private ClusterSnapshot[] _snapshots = [];
    private object? _ownerVersion;
    private List<T>? _shown;
    private Dictionary<string, T>? _shownById;

    /// <summary>The records as they are shown, in the order of their last change.</summary>
    public IReadOnlyList<T> Shown
    {
        get
        {
            lock (_lock)
            {
                return Refresh();
            }
        }
    }

    public IReadOnlyDictionary<string, T> ShownById
    {
        get
        {
            lock (_lock)
            {
                var shown = Refresh();
                return _shownById ??= shown.ToDictionary(entry => entry.Id, StringComparer.Ordinal);
            }
        }
    }

    /// <summary>Returns the IDs of the records whose last event has an earlier name or node of a guest.</summary>
    public List<string> ListOutdated()
    {
        lock (_lock)
        {
            Refresh();
            return [.. _entries.Where(e => !ReferenceEquals(e.Stored, e.Rendered)).Select(e => e.Stored.Id)];
        }
    }

    public List<T> ListStored()
    {
        lock (_lock)
        {
            return _entries.ConvertAll(entry => entry.Stored);
        }
    }

    /// <summary>Returns the same record if it is current.</summary>
    public T Render(T entry)
    {
        var cluster = ListClusters().FirstOrDefault(candidate => candidate.Key == entry.Cluster);
        var rendered = entry.Render(new(cluster, entry.GetOpenedAt()) { IsRecordOpen = entry.IsOpen });
        return rendered.Equals(entry) ? entry : rendered;
    }

    /// <summary>Shows a record from the database, which can be open or closed.</summary>
    public T Show(T entry) => Complete(Render(entry));

    public void Load(IEnumerable<T> entries)
    {
        lock (_lock)
        {
            _entries = [.. entries.Select(entry => (entry, Render(entry)))];
            _shown = null;
        }
    }

    /// <summary>Adds, replaces or removes a record.</summary>
    public void Apply(T entry)
    {
        lock (_lock)
        {
            var index = _entries.FindIndex(e => e.Stored.Id == entry.Id);
            owner?.OnWritten(index < 0 ? null : _entries[index].Stored, entry);
            if (index >= 0)
            {
                _entries.RemoveAt(index);
            }

            if (entry.IsOpen)
            {
                _entries.Add((entry, Render(entry)));
            }

            _shown = null;
        }
    }

    private T Complete(T entry) => entry.IsOpen && owner is not null ? owner.Complete(entry) : entry;

    private IReadOnlyList<LiveCluster> ListClusters()
    {
        using var unscoped = AmbientScope.Enter(null);
        return clusters?.All ?? [];
    }

    private List<T> Refresh()
    {
        if (_entries.Count > 0)
        {
            ClusterSnapshot[] snapshots = [.. ListClusters().Select(cluster => cluster.Unfiltered)];
            if (!snapshots.SequenceEqual(_snapshots, ReferenceEqualityComparer.Instance))
            {
                _snapshots = snapshots;
                _entries = _entries.ConvertAll(entry => (entry.Stored, Render(entry.Stored)));
                _shown = null;
            }
        }

        var ownerVersion = owner?.Version;
        if (_shown is null || !ReferenceEquals(ownerVersion, _ownerVersion))
        {
            _ownerVersion = ownerVersion;
            _shown = _entries.ConvertAll(entry => Complete(entry.Rendered));
            _shownById = null;
        }

        return _shown;
    }
}
