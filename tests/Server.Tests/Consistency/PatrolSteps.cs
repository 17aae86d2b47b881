using Jarvis.Monitoring.Problems;
using Jarvis.Server.Tests.Monitoring.Problems;

namespace Jarvis.Server.Tests.Consistency;

/// <summary>The faults of the consistency test that only the patrol finds.</summary>
internal static class PatrolSteps
{
    public static async Task<string?> HangNetworkAdapterAsync(ConsistencyWorld world)
    {
        if (!world.Faulted.Add("node/pve2"))
        {
            return null;
        }

        await PatrolTests.WriteAsync(world.Rig.Simulator, PatrolTests.Hang, times: 3);
        await world.Rig.WaitUntilAsync(
            () => world.Rig.Alerts.Active.Any(alert => alert.Kind is JournalPatrol.Kind),
            "the patrol's alert",
            step: 5
        );
        return "the network adapter of pve2 hangs";
    }
}
