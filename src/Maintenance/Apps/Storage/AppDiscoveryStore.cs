using System.Collections.Concurrent;
using System.Data.Common;
using System.Text.Json;
using System.Text.Json.Serialization;
using Jarvis.Integrations.Clusters;
using Jarvis.Integrations.Hosts;
using Jarvis.Platform.Core;
using Jarvis.Platform.Search;

namespace Jarvis.Maintenance.Apps;

/// <summary>The discovery settings of a cluster. A migration sets <c>LogsWereOpen</c> where it closes app logs.</summary>
internal sealed record StoredAppDiscovery(string Cluster, AppDiscoverySettings Settings, bool LogsWereOpen = false);

/// <summary>Stores the discovery settings of each cluster. Discovery is off by default, except in the demo.</summary>
internal sealed class AppDiscoveryStore(
    Documents<StoredAppDiscovery> documents,
    LiveClusters clusters,
    SimulatedHosts simulated
) : IClusterData, IIntegrationStatus
{
    public static readonly DocumentKind<StoredAppDiscovery> Kind = new(
        "app-discovery",
        AppDiscoveryJson.Default.StoredAppDiscovery
    )
    {
        Id = stored => stored.Cluster,
        Validate = stored => stored.Settings.Validate(),
        IsEditable = true,
        LinkedFields = ["settings.selector", "settings.logsForViewers"],
        Cluster = stored => stored.Cluster,
        ClusterLabel = "App discovery settings and discovered apps",
        IsDeletedOnAdd = true,
        WithoutGuest = (stored, guest) => stored with { Settings = Without(stored.Settings, guest) },
    };

    private readonly ConcurrentDictionary<string, TimeSpan> _waitsPerVm = new(StringComparer.Ordinal);

    public event Action<DocumentChange<StoredAppDiscovery>>? Changed
    {
        add => documents.Changed += value;
        remove => documents.Changed -= value;
    }

    public Integration Integration => Integration.Apps;

    public bool IsConfigured => clusters.All.Any(cluster => Get(cluster.Key).Enabled);

    string? IClusterData.Description => null;

    public static StoredAppDiscovery CreateDefault(SimulatedHosts simulated, string cluster) =>
        new(cluster, new(Enabled: simulated.IsSimulated(cluster)));

    /// <summary>Returns the default while the settings cannot be read.</summary>
    public AppDiscoverySettings Get(string cluster) =>
        (documents.FindCached(cluster) ?? CreateDefault(simulated, cluster)).Settings;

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

    /// <summary>Call this before <see cref="Get"/> if unreadable settings must not count as the default.</summary>
    /// <exception cref="DbException">The settings cannot be read.</exception>
    public Task LoadAsync(CancellationToken cancellationToken) => documents.ListAsync(cancellationToken);

    public Task OnDeletedAsync(string key)
    {
        _waitsPerVm.TryRemove(key, out _);
        return Task.CompletedTask;
    }

    /// <summary>Removes the guest from a list of names, so that the script does not run in a later guest with its VMID.</summary>
    private static AppDiscoverySettings Without(AppDiscoverySettings settings, GuestKey guest)
    {
        if (settings.Selector?.Names is not { } names)
        {
            return settings;
        }

        var remaining = names.Where(n => n.Resolved ? n.Id.Value != guest.Vmid : n.Name != guest.Name).ToList();
        return settings with { Selector = settings.Selector with { Names = remaining } };
    }
}

[JsonSourceGenerationOptions(
    JsonSerializerDefaults.Web,
    RespectNullableAnnotations = true,
    RespectRequiredConstructorParameters = true
)]
[JsonSerializable(typeof(StoredAppDiscovery))]
internal sealed partial class AppDiscoveryJson : JsonSerializerContext;
