using System.Net;
using Jarvis.Server.Tests.Maintenance.Backups;

namespace Jarvis.Server.Tests.Operations.Guests;

public sealed class SnapshotToolsTests(SharedServers shared) : IClassFixture<SharedServers>
{
    [Fact]
    [CoversTools("create_snapshot", "delete_snapshot")]
    public async Task Snapshot_is_created_and_deleted()
    {
        await using var rig = await ToolRig.StartAsync();
        var before = await rig.GetGuestStatesAsync();

        await rig.RunAsync(
            "create_snapshot",
            new
            {
                guest = 104,
                name = "before-test",
                description = "by hand",
            }
        );
        var after = await rig.GetGuestStatesAsync();
        Assert.EndsWith(" before-test,current", after[104], StringComparison.Ordinal);
        Assert.Equal(before.Where(g => g.Key != 104), after.Where(g => g.Key != 104));

        await rig.RunAsync("delete_snapshot", new { guest = 104, name = "before-test" }, confirmed: true);
        Assert.EndsWith(" current", (await rig.GetGuestStatesAsync())[104], StringComparison.Ordinal);
    }

    [Fact]
    [CoversTools("rollback_snapshot")]
    public async Task Guest_is_rolled_back_and_runs_again()
    {
        await using var rig = await ToolRig.StartAsync();
        await rig.RunAsync("create_snapshot", new { guest = 102, name = "good" });
        await rig.PutToProxmoxAsync("/nodes/pve2/qemu/102/config", ("onboot", "0"));

        await rig.RunAsync("rollback_snapshot", new { guest = "db", name = "good" }, confirmed: true);

        Assert.Equal(
            "running",
            (await rig.GetFromProxmoxAsync("/nodes/pve2/qemu/102/status/current")).GetProperty("status").GetString()
        );
        Assert.NotEqual(
            "0",
            (await rig.GetFromProxmoxAsync("/nodes/pve2/qemu/102/config")).TryGetProperty("onboot", out var onboot)
                ? onboot.ToString()
                : "unset"
        );
    }

    [Fact]
    public async Task The_plan_of_a_rollback_shows_the_settings_that_it_reverts_and_the_disks_that_it_detaches()
    {
        const string Guest = "/nodes/pve3/qemu/104";
        await using var rig = await ToolRig.StartAsync();
        var args = new { guest = 104, name = "good" };
        await rig.RunAsync("create_snapshot", args);
        Assert.Empty((await rig.PreviewPlanAsync("rollback_snapshot", args)).GetProperty("changes").EnumerateArray());
        await rig.RunInProxmoxAsync(HttpMethod.Put, $"{Guest}/resize", ("disk", "scsi0"), ("size", "+10G"));
        await rig.PutToProxmoxAsync(
            $"{Guest}/config",
            ("scsi1", "local-lvm:4"),
            ("memory", "4096"),
            ("description", "kept")
        );
        rig.ConfigureAsRoot(104, ("args", "-object secret,data=hunter2"));

        var plan = await rig.PreviewPlanAsync("rollback_snapshot", args);
        await rig.RunAsync("rollback_snapshot", args, confirmed: true);

        Assert.Equal(
            [
                "Option args: current value, none",
                "Memory: 4 GiB, 8 GiB",
                "Disk scsi0: 90 GiB on local-lvm, 80 GiB on local-lvm",
                "Disk scsi1: 4 GiB on local-lvm, none",
            ],
            plan.GetProperty("changes")
                .EnumerateArray()
                .Select(row => $"{row.GetProperty("what")}: {row.GetProperty("before")}, {row.GetProperty("after")}")
        );
        Assert.Equal("warning", plan.GetSeverity("detaches scsi1"));
        var config = await rig.GetFromProxmoxAsync($"{Guest}/config");
        Assert.StartsWith("local-lvm:vm-104-disk-", $"{config.GetProperty("unused0")}", StringComparison.Ordinal);
        Assert.StartsWith("kept", $"{config.GetProperty("description")}", StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("""{"tool":"rollback_snapshot","args":{"guest":102,"name":"nowhere"},"confirmed":true}""")]
    [InlineData("""{"tool":"delete_snapshot","args":{"guest":104,"name":"nowhere"},"confirmed":true}""")]
    [InlineData("""{"tool":"create_snapshot","args":{"guest":102,"name":"before-upgrade"}}""")]
    public async Task Missing_or_duplicate_snapshot_name_is_refused(string body)
    {
        var rig = await shared.GetToolRigAsync();
        await rig.AssertDeniedAsync(HttpStatusCode.Conflict, "DENY_STATE", body);
    }
}
