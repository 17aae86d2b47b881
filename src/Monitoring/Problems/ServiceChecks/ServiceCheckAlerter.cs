using System.Collections.Immutable;
using Jarvis.Integrations.Clusters;

namespace Jarvis.Monitoring.Problems;

/// <summary>Decides which service checks have an alert, and which alerts are withheld.</summary>
internal sealed class ServiceCheckAlerter(AlertStore alerts, EvaluationContextFactory contexts)
{
    /// <summary>A guest is listed once for each caller that suppresses its alerts.</summary>
    private ImmutableList<(string Cluster, int Vmid)> _suppressed = [];

    public IDisposable Suppress(string cluster, int vmid)
    {
        ImmutableInterlocked.Update(ref _suppressed, all => all.Add((cluster, vmid)));
        return new CallbackDisposable(() =>
            ImmutableInterlocked.Update(ref _suppressed, all => all.Remove((cluster, vmid)))
        );
    }

    /// <summary>Whether an action or a maintenance window withholds new alerts for the guest's services and apps.</summary>
    public bool IsSuppressed(string cluster, GuestView guest, EvaluationContext context) =>
        _suppressed.Contains((cluster, guest.Vmid)) || context.IsInMaintenance(guest.Ref, guest.Node);

    public Alert? FindOutage(string cluster, GuestView guest) =>
        ServiceCheckConditions.FindOutage(guest, [.. alerts.Active.Where(a => a.Cluster == cluster)]);

    public bool HasOwnOutage(string cluster, GuestView guest) =>
        ServiceCheckConditions.HasOwnOutage(guest, alerts.Active.Where(a => a.Cluster == cluster));

    /// <summary>Returns the current problems of a cluster's enabled checks.</summary>
    public async Task<List<AlertCondition>> EvaluateAsync(
        ClusterMonitorState state,
        IReadOnlyList<TrackedCheck> checks,
        IReadOnlyList<Alert> active,
        CancellationToken cancellationToken
    )
    {
        var snapshot = state.Cluster.Current;
        var context = await contexts.CreateAsync(state, cancellationToken);
        List<AlertCondition> conditions = [];
        foreach (var group in checks.GroupBy(c => c.Definition.Vmid))
        {
            if (snapshot.Guest(group.Key) is { } guest)
            {
                var isSuppressed = IsSuppressed(state.Cluster.Key, guest, context);
                conditions.AddRange(
                    ServiceCheckConditions.Create(guest, [.. group], active, isSuppressed, context.Now)
                );
            }
        }

        return conditions;
    }
}
