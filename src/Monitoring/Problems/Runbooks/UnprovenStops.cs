using System.Globalization;
using System.Text.Json.Nodes;
using Jarvis.Integrations.Clusters;

namespace Jarvis.Monitoring.Problems;

/// <summary>
/// Without proof of a crash, a stopped guest may have been shut down from inside. No runbook starts it without approval.
/// </summary>
internal static class UnprovenStops
{
    public static string GetApprovalReason(GuestView guest) =>
        $"Nothing proves that {guest.DisplayName} crashed: it may have been shut down from inside. "
        + "Approve only if it should be running.";

    /// <summary>Returns the guests that have an alert for a stop without proof.</summary>
    public static IReadOnlyList<GuestView> Find(ClusterSnapshot snapshot, IEnumerable<Alert> active) =>
        [
            .. active
                .Where(a =>
                    a.Cluster == snapshot.View.Key
                    && a.Kind is AlertKinds.GuestCrashed or AlertKinds.GuestFlapping
                    && a.GetFacts<GuestStopFacts>()?.ProofOfCrash is null
                )
                .Select(a => a.Resource.Vmid is { } vmid ? snapshot.Guest(vmid) : null)
                .OfType<GuestView>()
                .Where(guest => guest.Status is not GuestStatus.Running),
        ];

    /// <summary>
    /// Returns why a step of a custom runbook needs approval, or null. Many tools can start a guest, such as a rollback
    /// or a change of its HA state, so this applies to every step that may act on such a guest.
    /// </summary>
    public static string? GetApprovalReason(JsonObject arguments, RunbookContext context)
    {
        var target = arguments["guest"]?.ToString();
        if (context.UnprovenStops.Count == 0 || (target is null && !arguments.ContainsKey("selector")))
        {
            return null;
        }

        var named = context.Snapshot.View.Guests.Where(guest => IsNamed(guest, target)).ToList();
        var affected = context.UnprovenStops.FirstOrDefault(guest => named.Count == 0 || named.Contains(guest));
        return affected is null ? null : GetApprovalReason(affected);
    }

    private static bool IsNamed(GuestView guest, string? target) =>
        guest.Vmid.ToString(CultureInfo.InvariantCulture) == target
        || guest.Name.Equals(target, StringComparison.OrdinalIgnoreCase);
}
