using Jarvis.Integrations.Clusters;
using Jarvis.Platform.Core;

namespace Jarvis.Maintenance.Power;

/// <summary>The UPSes and users of the power plans. A plan's approval depends on all of them, so it ends with any one.</summary>
internal sealed class PowerPlanReferences(PowerSettingsStore store, LiveClusters clusters) : IReferenceSource
{
    private const string Effect = "It will be turned off, and stops protecting the cluster in a power cut.";

    public async Task<IEnumerable<Reference>> ListAsync(CancellationToken cancellationToken) =>
        from settings in await store.ListAsync(cancellationToken)
        let cluster = clusters.Find(settings.Cluster)
        where cluster is not null
        from target in ListUpses(settings.Plan).Concat(ListUsers(settings.Plan))
        select new Reference(target, $"The power plan of {cluster.Entry.Name}", Effect);

    public async Task ReleaseAsync(ReferenceTarget removed)
    {
        foreach (var stored in await store.ListAsync(CancellationToken.None))
        {
            await store.UpdateAsync(stored.Cluster, settings =>
                settings.Plan is { DisabledReason: null } plan && ListUpses(plan).Any(removed.IsSame)
                    ? settings with
                    {
                        Plan = plan with { DisabledReason = PowerPlanReadiness.UpsRemoved },
                    }
                    : settings
            );
        }
    }

    private static IEnumerable<ReferenceTarget> ListUsers(StoredPowerPlan? plan) =>
        plan is { DisabledReason: null }
            ? ReferenceTarget.From(ReferenceKind.User, [plan.Owner, plan.Approval.ApprovedBy])
            : [];

    private static IEnumerable<ReferenceTarget> ListUpses(StoredPowerPlan? plan) =>
        plan?.GetArguments().Settings is { } settings
            ? ReferenceTarget.From(ReferenceKind.Ups, [settings.Ups, .. settings.OtherUpses ?? []])
            : [];
}
