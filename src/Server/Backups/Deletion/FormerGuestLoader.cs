using System.Data.Common;
using Jarvis.Server.Clusters.State;
using AmbientScope = Jarvis.Safety.AmbientScope;

namespace Jarvis.Server.Backups.Deletion;

/// <summary>Copies the stored deletions to each cluster's <see cref="FormerGuests"/>.</summary>
internal sealed class FormerGuestLoader(DeletedGuestStore store, LiveClusters clusters) : IHostedService, IDisposable
{
    private readonly SemaphoreSlim _loading = new(1);
    private readonly Lock _publishing = new();
    private volatile List<DeletedGuestEntity> _guests = [];
    private volatile bool _isCurrent;
    private IDisposable? _subscription;

    public Task StartAsync(CancellationToken cancellationToken)
    {
        _subscription = clusters.Subscribe(_ => Publish());
        return ReloadAsync(cancellationToken);
    }

    public Task StopAsync(CancellationToken cancellationToken) => Task.CompletedTask;

    /// <summary>Repeats a load that failed because the database was unavailable.</summary>
    public Task EnsureLoadedAsync(CancellationToken cancellationToken) =>
        _isCurrent ? Task.CompletedTask : ReloadAsync(cancellationToken);

    public async Task ReloadAsync(CancellationToken cancellationToken)
    {
        await _loading.WaitAsync(cancellationToken);
        try
        {
            _guests = await store.ListCompletedAsync(cancellationToken);
            Publish();
            _isCurrent = true;
        }
        catch (DbException)
        {
            // The database reports its own failure.
            _isCurrent = false;
        }
        finally
        {
            _loading.Release();
        }
    }

    public void Dispose()
    {
        _subscription?.Dispose();
        _loading.Dispose();
    }

    private void Publish()
    {
        using var unscoped = AmbientScope.Enter(null);
        lock (_publishing)
        {
            foreach (var cluster in clusters.All)
            {
                var guests = _guests.Where(guest => guest.Cluster == cluster.Key);
                cluster.FormerGuests.Replace(guests.Select(guest => guest.ToFormerGuest()));
            }
        }
    }
}
