using System.Globalization;
using System.Text.Json;
using System.Text.RegularExpressions;
using Jarvis.Server.Tests.Operations;

namespace Jarvis.Server.Tests.Backups.Deletion;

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
    [InlineData("failure")]
    [InlineData("kill switch")]
    [InlineData("restart")]
    public async Task A_disk_is_excluded_again_if_the_guest_is_not_deleted(string cause)
    {
        await using var rig = await DeletionRig.StartAsync();
        await rig.PutToProxmoxAsync($"{SparePath}/config", ("scsi1", "local-lvm:4,backup=0"));
        var before = await ReadDiskAsync(rig, SparePath, "scsi1");
        if (cause is "failure")
        {
            await rig.FaultAsync("backup-fail", "105");
        }

        var run = await rig.ApproveAsync(await rig.RequestAsync(Spare));
        while (
            cause is not "failure" && rig.Cluster.Simulators[0].Cluster.Read(c => c.Guests[105].Lock) is not "backup"
        )
        {
            await rig.TickAsync();
        }

        if (cause is "kill switch")
        {
            await rig.RequireAsync(HttpMethod.Put, "/api/monitor/killswitch", new { active = true });
        }
        else if (cause is "restart")
        {
            await rig.Cluster.RestartAsync();
        }

        while (!HasFailed(await rig.Cluster.RequestAsync($"/api/tools/runs/{run.GetProperty("auditId")}")))
        {
            await rig.TickAsync();
        }

        Assert.Equal(before, await ReadDiskAsync(rig, SparePath, "scsi1"));
        Assert.Empty(await rig.ListDeletedAsync());
    }

    private static bool HasFailed(JsonElement run) => run.GetProperty("outcome").ValueEquals("failed");

    private static async Task<string> ReadDiskAsync(ToolRig rig, string path, string slot) =>
        (await rig.GetFromProxmoxAsync($"{path}/config")).GetProperty(slot).GetString()!;
}
