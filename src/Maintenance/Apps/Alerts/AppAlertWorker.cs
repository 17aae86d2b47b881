using System.Runtime.CompilerServices;
using Jarvis.Integrations.Clusters;
using Jarvis.Monitoring.Problems;
using Jarvis.Platform.Core;

namespace Jarvis.Maintenance.Apps;

/// <summary>Raises and clears the alerts of apps. It uses the inventory and makes no calls.</summary>
internal sealed class AppAlertWorker(
    AppReader reader,
    AppDiscoveryStore settings,
    ServiceCheckAlerter serviceAlerts,
    EvaluationContextFactory contexts,
    MonitorStateRegistry monitorStates,
    LiveClusters clusters,
    AlertWorkerServices services
) : AlertWorker(services, "app alerts")
{
    /// <summary>When the alerts of each guest were last suppressed.</summary>
    private readonly ConditionalWeakTable<LiveCluster, Dictionary<int, DateTimeOffset?>> _times = [];

    protected override TimeSpan Period => TimeSpan.FromSeconds(10);

    protected override IReadOnlySet<string> Kinds => AppConditions.Kinds;

    protected override IEnumerable<string> Clusters => monitorStates.Active.Select(state => state.Cluster.Key);

    protected override bool IsConfigured => settings.IsConfigured;

    protected override async Task WorkAsync(CancellationToken stoppingToken)
    {
        using var subscription = clusters.Subscribe(_ => Wake());
        settings.Changed += OnSaved;
        try
        {
            await base.WorkAsync(stoppingToken);
        }
        finally
        {
            settings.Changed -= OnSaved;
        }

        void OnSaved(DocumentChange<StoredAppDiscovery> change) => Wake();
    }

    protected override async Task TickAsync(CancellationToken cancellationToken)
    {
        await settings.LoadAsync(cancellationToken);
        await UpdateAlertsAsync(cancellationToken);
    }

    protected override Task<bool> IsMonitoredAsync(Alert alert, CancellationToken cancellationToken) =>
        Task.FromResult(settings.Get(alert.Cluster).Enabled);

    protected override async Task<IReadOnlyList<AlertCondition>?> EvaluateAsync(
        string cluster,
        IReadOnlyList<Alert> active,
        CancellationToken cancellationToken
    )
    {
        if (monitorStates.FindObserved(cluster) is not { } state)
        {
            return null;
        }

        var guests = await reader.ReadAsync([state.Cluster], null, cancellationToken);
        if (guests.Count == 0 && !active.Any(alert => Kinds.Contains(alert.Kind)))
        {
            return null;
        }

        var context = await contexts.CreateAsync(state, cancellationToken);
        var earlier = _times.GetOrCreateValue(state.Cluster);
        Dictionary<int, DateTimeOffset?> times = [];
        List<AlertCondition> conditions = [];
        foreach (var current in guests)
        {
            var guest = current.Guest;
            var isSuppressed = IsSuppressed(state.Cluster, guest, context);
            var suppressedAt = times[guest.Vmid] = isSuppressed ? context.Now : earlier.GetValueOrDefault(guest.Vmid);
            // A report from the time of an update or a boot can show a state that has passed since.
            var readAt = current.Record?.AttemptedAt;
            var isTransient = readAt <= suppressedAt || readAt - guest.StartedAt < ServiceCheckRunner.BootTime;
            conditions.AddRange(AppConditions.Create(current, active, isSuppressed || isTransient));
        }

        _times.AddOrUpdate(state.Cluster, times);
        return conditions;
    }

    private bool IsSuppressed(LiveCluster cluster, GuestView guest, EvaluationContext context) =>
        serviceAlerts.IsSuppressed(cluster.Key, guest, context)
        || context.RebootingNodes.Contains(guest.Node)
        || RecentTaskTracker.IsInterrupting(cluster.Current.View, guest, context.Now);
}
