using System.Collections.Concurrent;
using System.Data.Common;
using Jarvis.Integrations.Clusters;
using Jarvis.Platform.Core;
using Jarvis.Platform.Events;
using Microsoft.Data.Sqlite;
using AmbientScope = Jarvis.Safety.AmbientScope;

namespace Jarvis.Maintenance.Apps;

/// <summary>Holds the last result of each guest. It ignores scopes and staleness; <see cref="AppReader"/> applies both.</summary>
internal sealed class AppInventory(GuestAppsStore store, EventLog events) : IClusterData, IGuestData, IDisposable
{
    private readonly ConcurrentDictionary<(string Cluster, int Vmid), GuestAppRecord> _records = new();
    private readonly HashSet<(string Cluster, int Vmid)> _unsaved = [];
    private readonly SemaphoreSlim _writeLock = new(1, 1);
    private volatile bool _isLoaded;

    /// <summary>Raised with the cluster and VMID after each attempt and deletion. A handler must be fast and must not throw.</summary>
    public event Action<string, int>? Changed;

    public bool IsEmpty => _records.IsEmpty;

    string? IClusterData.Description => null;

    bool IClusterData.IsDeletedOnAdd => true;

    public GuestAppRecord? Find(string cluster, GuestView guest) =>
        _records.GetValueOrDefault((cluster, guest.Vmid)) is { } record && record.BelongsTo(guest) ? record : null;

    /// <exception cref="DbException">The stored apps cannot be read.</exception>
    public async Task LoadAsync(CancellationToken cancellationToken)
    {
        if (_isLoaded)
        {
            return;
        }

        foreach (var record in await store.LoadAsync(cancellationToken))
        {
            _records.TryAdd((record.Cluster, record.Vmid), record);
        }

        _isLoaded = true;
    }

    /// <summary>Replaces a guest's record. The database is written only if its apps have changed.</summary>
    public async Task<GuestAppRecord> UpdateAsync(
        LiveCluster cluster,
        GuestView guest,
        Func<GuestAppRecord?, GuestAppRecord> update,
        CancellationToken cancellationToken
    )
    {
        using var unscoped = AmbientScope.Enter(null);
        await _writeLock.WaitAsync(cancellationToken);
        try
        {
            var before = Find(cluster.Key, guest);
            var after = _records[(cluster.Key, guest.Vmid)] = update(before);
            // The demo's simulator starts in its initial state with every start of the server.
            if (!cluster.Entry.IsDemo)
            {
                await SaveAsync(before, after);
            }

            PostChange(guest, before, after);
            Changed?.Invoke(cluster.Key, guest.Vmid);
            return after;
        }
        finally
        {
            _writeLock.Release();
        }
    }

    public async Task DeleteAsync(Func<GuestAppRecord, bool> predicate, CancellationToken cancellationToken)
    {
        await _writeLock.WaitAsync(cancellationToken);
        try
        {
            foreach (
                var cluster in _records
                    .Values.Where(predicate)
                    .GroupBy(r => r.Cluster, r => r.Vmid, StringComparer.Ordinal)
            )
            {
                await store.DeleteAsync(cluster.Key, [.. cluster], cancellationToken);
                foreach (var vmid in cluster)
                {
                    _records.TryRemove((cluster.Key, vmid), out _);
                    _unsaved.Remove((cluster.Key, vmid));
                    Changed?.Invoke(cluster.Key, vmid);
                }
            }
        }
        finally
        {
            _writeLock.Release();
        }
    }

    public async Task DeleteAsync(GuestKey guest, CancellationToken cancellationToken)
    {
        await LoadAsync(cancellationToken);
        await DeleteAsync(record => record.Cluster == guest.Cluster && record.Vmid == guest.Vmid, cancellationToken);
    }

    public void DeleteRows(SqliteConnection connection, string key) => GuestAppsStore.DeleteRows(connection, key);

    public Task OnDeletedAsync(string key) => DeleteAsync(record => record.Cluster == key, CancellationToken.None);

    public void Dispose() => _writeLock.Dispose();

    private async Task SaveAsync(GuestAppRecord? before, GuestAppRecord after)
    {
        var json = GuestAppsStore.Serialize(after);
        var key = (after.Cluster, after.Vmid);
        if (!_unsaved.Remove(key) && before is not null && GuestAppsStore.Serialize(before) == json)
        {
            return;
        }

        try
        {
            await store.SaveAsync(after.Cluster, after.Vmid, json, CancellationToken.None);
        }
        catch (DbException)
        {
            // The database reports its own errors, and the next read retries.
            _unsaved.Add(key);
        }
    }

    /// <summary>The event names no app, because events are trusted text. Containers that come and go cause none.</summary>
    private void PostChange(GuestView guest, GuestAppRecord? before, GuestAppRecord after)
    {
        var changed = (before?.Apps ?? [])
            .Join(
                after.Apps,
                app => (app.Kind, app.Name),
                app => (app.Kind, app.Name),
                (old, app) => (Old: old.LastStatus, New: app.LastStatus)
            )
            .Where(pair => pair.Old.State != pair.New.State || pair.Old.Health != pair.New.Health)
            .CountBy(pair =>
                pair.New.Health is AppHealth.Unhealthy ? "unhealthy" : pair.New.State.ToString().ToLowerInvariant()
            )
            .Select(group => FormattableString.Invariant($"{group.Value} {group.Key}"))
            .ToList();
        if (changed.Count > 0)
        {
            events.TryPost(
                new()
                {
                    Type = "app.changed",
                    Severity = Severity.Info,
                    Source = Source.Monitor,
                    Cluster = after.Cluster,
                    Target = guest.Ref,
                    Summary = $"Apps in {guest.DisplayName} changed their state: {string.Join(", ", changed)}.",
                }
            );
        }
    }
}
