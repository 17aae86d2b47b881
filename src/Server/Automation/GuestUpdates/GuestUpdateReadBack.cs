using Jarvis.Safety;
using Jarvis.Server.Clusters.State;

namespace Jarvis.Server.Automation.GuestUpdates;

/// <summary>Reports the verification of each guest's update as the run's read-back.</summary>
internal static class GuestUpdateReadBack
{
    public static void Report(ToolRun run, IReadOnlyList<GuestUpdate> updates)
    {
        // The dashboard shows the read-back of a rollback in place of the report, so it must not hide a worse result.
        if (updates.Any(update => update.State is GuestUpdateState.RolledBack))
        {
            foreach (var failed in updates.Where(u => u.State is GuestUpdateState.Failed or GuestUpdateState.Blocked))
            {
                var guest = ResourceRef.FormatGuest(failed.Name, failed.Vmid);
                var result = failed.State is GuestUpdateState.Blocked ? "could not start" : "failed without a rollback";
                run.Report(Verification.Contradicted($"the update of {guest} {result}"));
            }
        }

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
            GuestUpdateState.Updated when update.Gap is { } gap => Verification.Unverifiable(
                $"{guest} passes its service checks, but {gap}"
            ),
            GuestUpdateState.NotVerified when update.Gap is { } gap => Verification.Unverifiable($"in {guest}, {gap}"),
            GuestUpdateState.Updated when update.RestartPending => Verification.Verified(
                $"{guest} works as before, but a restart is pending"
            ),
            GuestUpdateState.Updated => Verification.Verified($"{guest} works as before"),
            GuestUpdateState.NotVerified => Verification.Unverifiable(
                $"{guest} has no service check and could not be compared"
            ),
            GuestUpdateState.RolledBack => Verification.Contradicted(
                $"the update broke {guest}, which was rolled back{(update.HasRecovered ? "" : " and needs a check")}"
            ),
            _ => null,
        };
    }
}
