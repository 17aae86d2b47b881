using Jarvis.Safety;

namespace Jarvis.Maintenance.Updates;

/// <summary>Reports the verification of each guest's update as the run's read-back.</summary>
internal static class GuestUpdateReadBack
{
    public static void Report(ToolRun run, IReadOnlyList<GuestUpdate> updates)
    {
        foreach (var verification in updates.Select(ToVerification).OfType<Verification>())
        {
            run.Report(verification);
        }
    }

    private static Verification? ToVerification(GuestUpdate update)
    {
        var guest = update.GetDisplayName();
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
