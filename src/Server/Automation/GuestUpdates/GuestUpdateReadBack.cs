using Jarvis.Safety;
using Jarvis.Server.Clusters.State;

namespace Jarvis.Server.Automation.GuestUpdates;

/// <summary>Reports the service checks that ran after each guest's update as the run's read-back.</summary>
internal static class GuestUpdateReadBack
{
    public static void Report(ToolRun run, IEnumerable<GuestUpdate> updates)
    {
        foreach (var verification in updates.Select(ToVerification).OfType<Verification>())
        {
            run.Report(verification);
        }
    }

    private static Verification? ToVerification(GuestUpdate update)
    {
        var guest = ResourceRef.FormatGuest(update.Name, update.Vmid);
        return update.State switch
        {
            GuestUpdateState.Updated when update.RestartPending => Verification.Verified(
                $"the service checks of {guest} pass, but a restart is pending"
            ),
            GuestUpdateState.Updated => Verification.Verified($"the service checks of {guest} pass"),
            GuestUpdateState.NotVerified => Verification.Unverifiable($"{guest} has no service check"),
            GuestUpdateState.RolledBack => Verification.Contradicted(
                $"a service check of {guest} failed after the update"
            ),
            _ => null,
        };
    }
}
