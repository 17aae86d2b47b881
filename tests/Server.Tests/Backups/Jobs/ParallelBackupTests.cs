using Jarvis.Server.Tests.Operations;

namespace Jarvis.Server.Tests.Backups.Jobs;

public sealed class ParallelBackupTests
{
    private static readonly int[] GuestsOnTwoNodes = [103, 106];

    [Theory]
    [InlineData("run_backup_job")]
    [InlineData("bulk_guests")]
    public async Task Backups_start_on_all_nodes_before_the_first_one_ends(string tool)
    {
        const string job = "backup-3f6c1a70-41d2";
        await using var rig = await ToolRig.StartAsync();
        await rig.PutToProxmoxAsync($"/cluster/backup/{job}", ("vmid", string.Join(',', GuestsOnTwoNodes)));
        object arguments =
            tool == "run_backup_job"
                ? new { job }
                : new
                {
                    action = "backup",
                    selector = new { names = GuestsOnTwoNodes },
                    stop_at_failure = false,
                };

        var (_, started) = await rig.CallAsync(tool, arguments, confirmed: true, respondAsync: true);

        // The clock stands still, so no backup can end.
        await Polling.UntilAsync("a backup on both nodes", () =>
            Task.FromResult(
                rig.Cluster.Simulators[0]
                    .Cluster.Read(cluster =>
                        cluster.Tasks.All.Count(task => task.Running && task.Upid.Type == "vzdump")
                    ) == 2
            )
        );
        var run = await rig.WaitForRunAsync(started, TimeSpan.FromSeconds(2));
        Assert.Equal("completed", run.GetProperty("outcome").GetString());
    }
}
