using Jarvis.Integrations.Clusters;

namespace Jarvis.Server.Tests.Consistency;

/// <summary>Failures in the background or during maintenance, which become problems later.</summary>
internal static class LateProblemSteps
{
    public static async Task<string?> CrashDuringMaintenanceAsync(ConsistencyWorld world)
    {
        var rig = world.Rig;
        if (rig.Snapshot.Guest(103) is not { Status: GuestStatus.Running, Lock: null } guest)
        {
            return null;
        }

        world.Faulted.Add(guest.Ref);
        var window = new
        {
            cluster = rig.Lab,
            target = guest.Ref.ToString(),
            until = rig.Now.AddMinutes(1),
        };
        await world.SendAsync(HttpMethod.Post, "/api/monitor/windows", window);
        await rig.FaultAsync("guest-crash", "103");
        await rig.AdvanceAsync(TimeSpan.FromMinutes(1), 3);
        return $"{guest.DisplayName} crashes during a maintenance window, which then ends";
    }

    public static async Task<string?> FailRestoreTestAsync(ConsistencyWorld world)
    {
        world.Faulted.Add("guest/102");
        var fault = await world.Rig.FaultAsync("restore-fail", "102");
        await world.TryRunAsync("test_restore", new { guest = 102 });
        await world.Rig.RemoveFaultAsync(fault);
        return "a restore test of db (102) fails";
    }
}
