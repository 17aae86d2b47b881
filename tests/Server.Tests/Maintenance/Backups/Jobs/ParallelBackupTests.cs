using Jarvis.Server.Tests.Operations;

namespace Jarvis.Server.Tests.Maintenance.Backups;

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

    [Fact]
    [Trait(TestLevel.Name, TestLevel.Full)]
    public async Task A_missing_backup_fails_only_its_own_guest()
    {
        const string job = "backup-3f6c1a70-41d2";
        await using var rig = await ToolRig.StartAsync();
        await rig.PutToProxmoxAsync($"/cluster/backup/{job}", ("vmid", "104,105"));
        var (_, started) = await rig.CallAsync("run_backup_job", new { job }, confirmed: true, respondAsync: true);

        // The first guest's backup disappears while the second guest is being backed up.
        var run = await rig.WaitForRunAsync(started, TimeSpan.FromSeconds(1), beforeStep: DeleteFirstBackupAsync);

        var summary = run.GetProperty("summary");
        Assert.Equal("Backed up 1 of 2 guests", summary.GetProperty("headline").GetString());
        Assert.Equal(
            ["ci (104): failed", "spare (105): done"],
            summary
                .GetProperty("targets")
                .EnumerateArray()
                .Select(target => $"{target.GetProperty("target")}: {target.GetProperty("outcome")}")
                .Order(StringComparer.Ordinal)
        );

        Task DeleteFirstBackupAsync()
        {
            var cluster = rig.Cluster.Simulators[0].Cluster;
            using var scope = cluster.Enter();
            var storage = cluster.Storages["nfs"];
            storage
                .GetVolumesOn("pve3")
                .Where(volume => volume.Content == "backup" && volume.VmId == 104)
                .ToList()
                .ForEach(storage.Remove);
            return Task.CompletedTask;
        }
    }
}
