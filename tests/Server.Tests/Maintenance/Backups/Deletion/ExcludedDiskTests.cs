using System.Globalization;
using System.Text.Json;
using System.Text.RegularExpressions;
using Jarvis.Server.Tests.Operations;

namespace Jarvis.Server.Tests.Maintenance.Backups;

public sealed class ExcludedDiskTests
{
    private const string SparePath = "/nodes/pve3/qemu/105";
    private static readonly object Spare = new { guest = 105, confirm_name = "spare" };

    [Theory]
    [InlineData("qemu", 105, "spare", "scsi1", "local-lvm:4,backup=0")]
    [InlineData("lxc", 106, "files", "mp5", "local-lvm:4,mp=/srv/more")]
    public async Task The_final_backup_contains_a_disk_that_other_backups_exclude(
        string type,
        int guest,
        string name,
        string slot,
        string disk
    )
    {
        await using var rig = await DeletionRig.StartAsync();
        var path = $"/nodes/pve3/{type}/{guest}";
        await rig.PutToProxmoxAsync($"{path}/config", (slot, disk));

        var deleted = await rig.RunApprovedAsync(new { guest, confirm_name = name });
        await rig.RunAsync("restore_deleted_guest", new { id = deleted.GetProperty("id") }, confirmed: true);

        Assert.Empty(deleted.GetProperty("lostDisks").EnumerateArray());
        Assert.Contains("backup=1", await ReadDiskAsync(rig, path, slot), StringComparison.Ordinal);
    }

    [Fact]
    public async Task The_plan_counts_an_excluded_disk_against_the_free_space()
    {
        await using var rig = await DeletionRig.StartAsync();
        var before = await ReadFreeGibAsync();

        await rig.PutToProxmoxAsync($"{SparePath}/config", ("scsi1", "local-lvm:40,backup=0"));

        Assert.Equal(before - 40, await ReadFreeGibAsync(), tolerance: 1);

        async Task<double> ReadFreeGibAsync()
        {
            var plan = await rig.PlanTextAsync("delete_guest", Spare);
            return double.Parse(Regex.Match(plan, @"([\d.,]+) GiB free").Groups[1].Value, CultureInfo.InvariantCulture);
        }
    }

    [Fact]
    public async Task An_unused_disk_is_named_as_lost()
    {
        await using var rig = await DeletionRig.StartAsync();
        await rig.PutToProxmoxAsync($"{SparePath}/config", ("scsi1", "local-lvm:4"));
        await rig.PutToProxmoxAsync($"{SparePath}/config", ("delete", "scsi1"));

        var id = (await rig.RunApprovedAsync(Spare)).GetProperty("id");

        var plan = await rig.PlanTextAsync("restore_deleted_guest", new { id });
        Assert.Contains("so not restored: unused0.", plan, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData(false)]
    public async Task A_disk_is_excluded_again_if_the_backup_fails_or_is_stopped(bool isStopped)
    {
        await using var rig = await DeletionRig.StartAsync();
        await rig.PutToProxmoxAsync($"{SparePath}/config", ("scsi1", "local-lvm:4,backup=0"));
        var before = await ReadDiskAsync(rig, SparePath, "scsi1");
        if (!isStopped)
        {
            await rig.FaultAsync("backup-fail", "105");
        }

        var run = await rig.ApproveAsync(await rig.RequestAsync(Spare));
        if (isStopped)
        {
            await WaitForBackupAsync(rig);
            await rig.RequireAsync(HttpMethod.Put, "/api/monitor/killswitch", new { active = true });
        }

        await WaitForFailureAsync(rig, run);

        Assert.Equal(before, await ReadDiskAsync(rig, SparePath, "scsi1"));
        Assert.Empty(await rig.ListDeletedAsync());
    }

    [Theory]
    [Trait(TestLevel.Name, TestLevel.Full)]
    [InlineData(true)]
    public Task A_disk_is_also_excluded_again_after_a_stopped_backup(bool isStopped) =>
        A_disk_is_excluded_again_if_the_backup_fails_or_is_stopped(isStopped);

    [Fact]
    [Trait(TestLevel.Name, TestLevel.Full)]
    public async Task After_a_restart_during_the_backup_the_result_names_the_disk_that_is_still_included()
    {
        await using var rig = await DeletionRig.StartAsync();
        await rig.PutToProxmoxAsync($"{SparePath}/config", ("scsi1", "local-lvm:4,backup=0"));
        var run = await rig.ApproveAsync(await rig.RequestAsync(Spare));
        await WaitForBackupAsync(rig);

        await rig.Cluster.RestartAsync();

        Assert.Contains(
            "The Backup option of scsi1 may still be on.",
            await WaitForFailureAsync(rig, run),
            StringComparison.Ordinal
        );
        Assert.True(rig.Exists(105));
        Assert.Empty(await rig.ListDeletedAsync());
    }

    private static async Task WaitForBackupAsync(ToolRig rig)
    {
        while (rig.Cluster.Simulators[0].Cluster.Read(cluster => cluster.Guests[105].Lock) is not "backup")
        {
            await rig.TickAsync();
        }
    }

    private static async Task<string?> WaitForFailureAsync(ToolRig rig, JsonElement run)
    {
        while (!run.GetProperty("outcome").ValueEquals("failed"))
        {
            await rig.TickAsync();
            run = await rig.Cluster.RequestAsync($"/api/tools/runs/{run.GetProperty("auditId")}");
        }

        return run.GetProperty("why").GetString();
    }

    private static async Task<string> ReadDiskAsync(ToolRig rig, string path, string slot) =>
        (await rig.GetFromProxmoxAsync($"{path}/config")).GetProperty(slot).GetString()!;
}
