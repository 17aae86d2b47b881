using System.Collections.Concurrent;
using System.Data.Common;
using Jarvis.Integrations.Clusters;
using Jarvis.Integrations.Hosts;
using Jarvis.Platform.Core;
using Jarvis.Platform.Search;
using Microsoft.EntityFrameworkCore;

namespace Jarvis.Maintenance.Apps;

/// <summary>Stores the discovery settings of each cluster. Discovery is off by default, except in the demo.</summary>
internal sealed class AppDiscoveryStore(AppDb db, LiveClusters clusters, SimulatedHosts simulated)
    : IClusterData,
        IGuestData,
        IIntegrationStatus
{
    private readonly ConcurrentDictionary<string, AppDiscoverySettings> _settings = new(StringComparer.Ordinal);
    private readonly ConcurrentDictionary<string, TimeSpan> _waitsPerVm = new(StringComparer.Ordinal);
    private volatile bool _isLoaded;

    public event Action? Saved;

    public Integration Integration => Integration.Apps;

    public bool IsConfigured => clusters.All.Any(cluster => Get(cluster.Key).Enabled);

    string IClusterData.Description => "App discovery settings and discovered apps";

    bool IClusterData.IsDeletedOnAdd => true;

    /// <summary>Returns the default until <see cref="LoadAsync"/> has run.</summary>
    public AppDiscoverySettings Get(string cluster) =>
        _settings.GetValueOrDefault(cluster) ?? AppDiscoverySettings.CreateDefault(simulated.IsSimulated(cluster));

    /// <summary>The real interval of VMs, which the call budget can lengthen. The demo's VMs cost no calls.</summary>
    public TimeSpan GetVmInterval(LiveCluster cluster) =>
        simulated.IsSimulated(cluster.Key)
            ? TimeSpan.FromMinutes(Get(cluster.Key).IntervalMinutes)
            : DiscoveryPacer.GetVmInterval(
                cluster.Unfiltered.View,
                Get(cluster.Key),
                _waitsPerVm.GetValueOrDefault(cluster.Key)
            );

    /// <summary>Records <see cref="DiscoveryPacer.WaitPerVm"/>, in memory.</summary>
    public void SetWaitPerVm(string cluster, TimeSpan wait) => _waitsPerVm[cluster] = wait;

    /// <exception cref="DbException">The settings cannot be read.</exception>
    public async Task LoadAsync(CancellationToken cancellationToken)
    {
        if (_isLoaded)
        {
            return;
        }

        foreach (
            var row in await db.ReadAsync(context => context.Set<AppDiscoveryEntity>().ToList(), cancellationToken)
        )
        {
            var settings = AppJson.Deserialize<AppDiscoverySettings>(row.Json)
                ?? AppDiscoverySettings.CreateDefault(enabled: false);
            _settings.TryAdd(row.Cluster, settings);
        }

        _isLoaded = true;
    }

    /// <exception cref="DbException">The settings could not be stored and are unchanged.</exception>
    public async Task SaveAsync(string cluster, AppDiscoverySettings settings, CancellationToken cancellationToken)
    {
        var row = new AppDiscoveryEntity { Cluster = cluster, Json = AppJson.Serialize(settings) };
        await db.WriteAsync(context => context.Upsert(row), cancellationToken);
        _settings[cluster] = settings;
        Saved?.Invoke();
    }

    public void DeleteRows(AppDbContext context, string key) =>
        context.Set<AppDiscoveryEntity>().Where(row => row.Cluster == key).ExecuteDelete();

    public Task OnDeletedAsync(string key)
    {
        _settings.TryRemove(key, out _);
        _waitsPerVm.TryRemove(key, out _);
        return Task.CompletedTask;
    }

    /// <summary>Removes the guest from a list of names, so that the script does not run in a later guest with its VMID.</summary>
    public async Task DeleteAsync(GuestKey guest, CancellationToken cancellationToken)
    {
        await LoadAsync(cancellationToken);
        var settings = Get(guest.Cluster);
        if (settings.Selector?.Names is not { } names)
        {
            return;
        }

        var remaining = names.Where(n => n.Resolved ? n.Id.Value != guest.Vmid : n.Name != guest.Name).ToList();
        if (remaining.Count < names.Count)
        {
            var selector = settings.Selector with { Names = remaining };
            await SaveAsync(guest.Cluster, settings with { Selector = selector }, cancellationToken);
        }
    }
}
