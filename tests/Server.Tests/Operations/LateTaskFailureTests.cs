using Jarvis.Simulator.Engine;

namespace Jarvis.Server.Tests.Operations;

/// <summary>Proxmox accepts some invalid requests and reports the error only as the result of their task.</summary>
public sealed class LateTaskFailureTests
{
    [Theory]
    [InlineData("delete_snapshot", "qmdelsnapshot")]
    [InlineData("rollback_snapshot", "qmrollback")]
    public async Task A_snapshot_that_is_deleted_after_the_check_fails_the_call(string tool, string taskType)
    {
        await using var rig = await ToolRig.StartAsync();
        rig.Cluster.Simulators[0].Cluster.Read(cluster => DeleteSnapshotsBefore(cluster, taskType));

        var (_, answer) = await rig.CallAsync(tool, new { guest = 102, name = "before-upgrade" }, confirmed: true);
        answer = await rig.WaitForRunAsync(answer, TimeSpan.FromSeconds(1));

        Assert.Equal("failed", answer.GetProperty("outcome").GetString());
        Assert.Contains(
            "the task failed: snapshot 'before-upgrade' does not exist",
            $"{answer.GetProperty("why")}",
            StringComparison.Ordinal
        );
        var step = answer.GetProperty("step");
        Assert.StartsWith("the task failed", $"{step.GetProperty("detail")}", StringComparison.Ordinal);
        Assert.Equal($"{answer.GetProperty("why")}", $"{step.GetProperty("operation")}: {step.GetProperty("detail")}");
    }

    /// <summary>Holds the configuration lock of VM 102 until a task of this type waits for it.</summary>
    private static string DeleteSnapshotsBefore(VirtualCluster cluster, string taskType)
    {
        var guest = cluster.Guests[102];
        return cluster.Tasks.LaunchForGuest(guest, "config", "root@pam", run => run.WithLock(guest, () => Wait(run)));

        void Wait(TaskContext run)
        {
            if (cluster.Tasks.All.Any(task => task.Running && task.Upid.Type == taskType))
            {
                guest.Snapshots.Clear();
                run.Complete();
            }
            else
            {
                run.After(TimeSpan.FromSeconds(1), () => Wait(run));
            }
        }
    }
}
