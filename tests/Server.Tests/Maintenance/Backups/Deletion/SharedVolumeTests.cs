using System.Text.Json;
using Jarvis.Server.Tests.Operations;

namespace Jarvis.Server.Tests.Maintenance.Backups;

public sealed class SharedVolumeTests
{
    private const string Advice =
        ", which Proxmox would delete too. Remove the disk from the other guest, or reassign it to that guest in Proxmox.";
    private static readonly object Spare = new { guest = 105, confirm_name = "spare" };

    [Fact]
    public async Task A_disk_that_another_guest_uses_prevents_the_deletion_and_only_a_visible_guest_is_named()
    {
        await using var rig = await DeletionRig.StartAsync();
        await rig.PutToProxmoxAsync("/pools/prod", ("vms", "105"));
        await rig.AdvanceOneMinuteAsync();
        await rig.RequireAsync(
            HttpMethod.Post,
            "/api/users",
            new
            {
                name = "pat",
                role = "operator",
                password = TestServer.Password,
                scope = new { pools = (string[])["prod"] },
            }
        );
        var pat = (await rig.Cluster.Server.SignInAsync("pat")).Access;
        var disk = await AttachToOtherGuestAsync(rig);

        var forAdmin = await PreviewAsync(rig);
        var forPat = await PreviewAsync(rig, pat);

        Assert.Equal($"Cannot delete spare (105): ci (104) uses its disk {disk}{Advice}", GetReason(forAdmin));
        Assert.Equal($"Cannot delete spare (105): another guest uses its disk {disk}{Advice}", GetReason(forPat));
        Assert.Equal("Delete guest.", forAdmin.GetProperty("plan").GetProperty("summary").GetString());
    }

    [Fact]
    [Trait(TestLevel.Name, TestLevel.Full)]
    public async Task A_disk_that_is_attached_during_the_final_backup_prevents_the_deletion()
    {
        await using var rig = await DeletionRig.StartAsync();
        var run = await rig.ApproveAsync(await rig.RequestAsync(Spare));

        var disk = await AttachToOtherGuestAsync(rig);

        Assert.StartsWith(
            $"spare (105) was not deleted. Now ci (104) uses its disk {disk},",
            GetReason(await rig.FinishAsync(run)),
            StringComparison.Ordinal
        );
        Assert.True(rig.Exists(105));
    }

    [Fact]
    [Trait(TestLevel.Name, TestLevel.Full)]
    public async Task The_plan_names_the_unread_guests_that_could_reach_a_disk()
    {
        await using var rig = await DeletionRig.StartAsync();
        await rig.PutToProxmoxAsync("/nodes/pve3/lxc/106/config", ("mp5", "nfs:1,mp=/shared"));
        await rig
            .Cluster.Simulators[0]
            .AddFaultAsync("node-off", "pve2", new Dictionary<string, string>(), ToolRig.Cancellation);
        await rig.AdvanceOneMinuteAsync();

        var (_, answer) = await rig.CallAsync(
            "delete_guest",
            new { guest = 106, confirm_name = "files" },
            dryRun: true
        );

        Assert.Contains(
            "Could not read the configuration of db (102), cache (103). A guest that uses one of the deleted disks loses it.",
            answer.GetProperty("plan").GetWarningTexts().EnumerateArray().Select(warning => warning.GetString())
        );
    }

    private static async Task<string> AttachToOtherGuestAsync(ToolRig rig)
    {
        var config = await rig.GetFromProxmoxAsync("/nodes/pve3/qemu/105/config");
        var disk = config.GetProperty("scsi0").GetString()!.Split(',')[0];
        await rig.PutToProxmoxAsync("/nodes/pve3/qemu/104/config", ("scsi5", disk));
        return disk;
    }

    private static async Task<JsonElement> PreviewAsync(ToolRig rig, string? bearer = null) =>
        (await rig.CallAsync("delete_guest", Spare, bearer: bearer, dryRun: true)).Answer;

    private static string? GetReason(JsonElement answer) => answer.GetProperty("why").GetString();
}
