using Jarvis.Integrations.Clusters;
using Jarvis.Platform.Core;

namespace Jarvis.Monitoring.Problems;

/// <summary>Ends the thresholds, maintenance windows, alerts and recommendations of a deleted guest.</summary>
internal sealed class GuestMonitoringCleanup(
    MonitorSettingsStore settings,
    RemediationRuleStore rules,
    AlertReconciler alerts,
    RecommendationCleanup recommendations,
    TimeProvider time
) : IGuestData
{
    private const string Actor = "Jarvis";

    public async Task<IReadOnlyList<GuestDataItem>> DescribeAsync(GuestKey guest, CancellationToken cancellationToken)
    {
        List<GuestDataItem> items = [];
        if ((await settings.ReadAsync(cancellationToken)).Targets.ContainsKey(GetThresholdKey(guest)))
        {
            items.Add(new("Alert thresholds"));
        }

        if ((await FindWindowsAsync(guest, cancellationToken)).Count > 0)
        {
            items.Add(new("Maintenance windows", "ended"));
        }

        return items;
    }

    public async Task<IEnumerable<GuestMention>> ListSettingsAsync(string cluster, CancellationToken cancellationToken)
    {
        var now = time.GetUtcNow();
        var ofThresholds =
            from key in (await settings.ReadAsync(cancellationToken)).Targets.Keys
            let vmid = ResourceRef.Parse(key.Split(' ')[^1]).Vmid
            where vmid is not null && key == GetThresholdKey(new(cluster, vmid.Value, ""))
            select new GuestMention(vmid.Value);
        var ofWindows =
            from window in await rules.GetWindowsAsync(cancellationToken)
            let vmid = ResourceRef.Parse(window.Target).Vmid
            where vmid is not null && window.Cluster == cluster && !(window.Until <= now)
            select new GuestMention(vmid.Value, window.From);
        return [.. ofThresholds, .. ofWindows];
    }

    public async Task RevokeAsync(GuestKey guest, CancellationToken cancellationToken)
    {
        foreach (var window in await FindWindowsAsync(guest, cancellationToken))
        {
            await rules.EndWindowAsync(window.Id, Actor, cancellationToken);
        }
    }

    public async Task DeleteAsync(GuestKey guest, CancellationToken cancellationToken)
    {
        await settings.RemoveTargetAsync(GetThresholdKey(guest), Actor, cancellationToken);
        await RevokeAsync(guest, cancellationToken);
        string target = ResourceRef.Guest(guest.Vmid);
        await alerts.CloseDeletedGuestAsync(guest.Cluster, target, cancellationToken);
        await recommendations.CloseAsync(f => f.Cluster == guest.Cluster && f.Target == target, cancellationToken);
    }

    private static string GetThresholdKey(GuestKey guest) => $"{guest.Cluster} {ResourceRef.Guest(guest.Vmid)}";

    private async Task<List<MaintenanceWindow>> FindWindowsAsync(GuestKey guest, CancellationToken cancellationToken)
    {
        string target = ResourceRef.Guest(guest.Vmid);
        var now = time.GetUtcNow();
        var windows = await rules.GetWindowsAsync(cancellationToken);
        return [.. windows.Where(w => w.Cluster == guest.Cluster && w.Target == target && !(w.Until <= now))];
    }
}
