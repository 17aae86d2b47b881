using System.Net;

namespace Jarvis.Server.Tests.Operations.Snapshots;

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
