using Jarvis.Integrations.Clusters;
using Jarvis.Server.Tests.Automation.Jobs;

namespace Jarvis.Server.Tests.Consistency;

/// <summary>Jobs of several steps.</summary>
internal static class JobSteps
{
    /// <summary>The guest is off between two steps, which must raise no alert.</summary>
    public static async Task<string?> EditWhileOffAsync(ConsistencyWorld world)
    {
        if (world.Rig.Snapshot.Guest(101) is not { Status: GuestStatus.Running })
        {
            return null;
        }

        var job = JobTestSupport.Job(
            ("shutdown_container", new { guest = 101 }),
            ("update_guest", new { guest = 101, cores = world.Pick(2, 3) }),
            ("start_container", new { guest = 101 })
        );
        return await world.TryRunAsync(JobTestSupport.Tool, job)
            ? "a user edits dns (101) in a job, while it is off"
            : null;
    }
}
