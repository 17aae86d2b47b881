using Jarvis.Integrations.Clusters;
using Jarvis.Maintenance.GuestChanges;

namespace Jarvis.Assistant.Investigation;

/// <summary>Lists the changes inside guests. Viewers read the timeline, so an entry has no path, script or output.</summary>
internal static class GuestChangeEntries
{
    public static IEnumerable<ChangeEntry> Create(IEnumerable<GuestChange> changes, ClusterSnapshot state) =>
        from change in changes
        where change.State is not GuestChangeState.Unchanged
        select new ChangeEntry($"inside-{change.Id}", ChangeEntryKind.InsideGuest, change.StartedAt, Describe(change))
        {
            Vmid = change.Vmid,
            Node = state.Guest(change.Vmid)?.Node,
            User = change.ApprovedBy ?? change.RequestedBy,
        };

    private static string Describe(GuestChange change) =>
        change.State switch
        {
            GuestChangeState.Running => $"Applying “{change.Title}”",
            GuestChangeState.Verified => $"Applied “{change.Title}”",
            GuestChangeState.NotVerified => $"Applied “{change.Title}”; it is not verified",
            GuestChangeState.Restored => $"Applied “{change.Title}”; it failed, and its files were restored",
            GuestChangeState.Failed => $"Applied “{change.Title}”; it failed",
            GuestChangeState.RolledBack => $"Applied “{change.Title}”; a rollback to a snapshot has reverted it",
            _ => $"Started “{change.Title}”; it was interrupted",
        };
}
