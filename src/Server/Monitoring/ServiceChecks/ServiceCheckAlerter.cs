using System.Collections.Immutable;
using Jarvis.Server.Clusters.State;
using Jarvis.Server.Monitoring.Alerts;
using Jarvis.Server.Monitoring.Detection;

namespace Jarvis.Server.Monitoring.ServiceChecks;

/// <summary>Raises and clears the alerts of service checks.</summary>
internal sealed class ServiceCheckAlerter(
    AlertStore alerts,
    AlertReconciler reconciler,
    EvaluationContextFactory contexts
)
{
    /// <summary>A guest is listed once for each caller that suppresses its alerts.</summary>
    private ImmutableList<(string Cluster, int Vmid)> _suppressed = [];

    /// <summary>Whether a service check has an alert, or the alerts are unknown.</summary>
    public bool MayHaveAlerts =>
        alerts.Error is not null || alerts.Active.Any(a => ServiceCheckConditions.Kinds.Contains(a.Kind));

    public IDisposable Suppress(string cluster, int vmid)
    {
        ImmutableInterlocked.Update(ref _suppressed, all => all.Add((cluster, vmid)));
        return new CallbackDisposable(() =>
            ImmutableInterlocked.Update(ref _suppressed, all => all.Remove((cluster, vmid)))
        );
    }

    /// <summary>Whether an action or a maintenance window withholds new alerts for the guest's services and apps.</summary>
    public bool IsSuppressed(string cluster, GuestView guest, EvaluationContext context) =>
        _suppressed.Contains((cluster, guest.Vmid)) || context.FindMaintenance(guest.Ref, guest.Node) is not null;

    public Alert? FindOutage(string cluster, GuestView guest) =>
        ServiceCheckConditions.FindOutage(guest, [.. alerts.Active.Where(a => a.Cluster == cluster)]);

    public bool HasOwnOutage(string cluster, GuestView guest) =>
        ServiceCheckConditions.HasOwnOutage(guest, alerts.Active.Where(a => a.Cluster == cluster));

    /// <param name="state">The cluster.</param>
    /// <param name="checks">The cluster's enabled checks.</param>
    /// <param name="cancellationToken">Cancels between two alerts.</param>
    public async Task EvaluateAsync(
        ClusterMonitorState state,
        IReadOnlyList<TrackedCheck> checks,
        CancellationToken cancellationToken
    )
    {
        var key = state.Cluster.Key;
        var snapshot = state.Cluster.Current;
        var active = alerts.Active.Where(a => a.Cluster == key).ToList();
        if (
            snapshot.View.Header.ObservedAt is null
            || (checks.Count == 0 && !active.Exists(a => ServiceCheckConditions.Kinds.Contains(a.Kind)))
        )
        {
            return;
        }

        var context = await contexts.CreateAsync(state, cancellationToken);
        List<AlertCondition> conditions = [];
        foreach (var group in checks.GroupBy(c => c.Definition.Vmid))
        {
            if (snapshot.Guest(group.Key) is { } guest)
            {
                var isSuppressed = IsSuppressed(key, guest, context);
                conditions.AddRange(
                    ServiceCheckConditions.Create(guest, [.. group], active, isSuppressed, context.Now)
                );
            }
        }

        await reconciler.ReconcileAsync(key, ServiceCheckConditions.Kinds, conditions, cancellationToken);
    }
}
