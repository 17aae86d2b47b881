using System.Text.Json;
using Jarvis.Server.Tests.Operations;

namespace Jarvis.Server.Tests.Maintenance.Backups;

public sealed class GuestBackupToolTests
{
    [Fact]
    [CoversTools("get_guest_backups")]
    public async Task A_listed_backup_has_the_arguments_that_restore_it()
    {
        await using var rig = await ToolRig.StartAsync();
        var empty = await rig.ReadAsync("get_guest_backups", new { guest = 105 });
        Assert.Equal("none", empty.GetProperty("verdict").GetProperty("protection").GetString());
        Assert.Empty(empty.GetProperty("items").EnumerateArray());

        await rig.RunAsync("backup_guest", new { guest = 105, storage = "nfs" });
        await rig.RunAsync("backup_guest", new { guest = 105, storage = "local" });
        await rig.AdvanceOneMinuteAsync();

        var report = await rig.ReadAsync("get_guest_backups", new { guest = 105 });
        var backups = report.GetProperty("items").EnumerateArray().ToList();
        Assert.Equal("ok", report.GetProperty("verdict").GetProperty("protection").GetString());
        Assert.Equal(JsonValueKind.String, report.GetProperty("checkedAt").ValueKind);
        Assert.Equal(
            [("local", "pve3"), ("nfs", null)],
            backups.Select(backup => (GetText(backup, "storage"), GetText(backup, "node")))
        );
        var newest = await rig.ReadAsync("get_guest_backups", new { guest = 105, limit = 1 });
        Assert.Equal((1, 1), (newest.GetProperty("items").GetArrayLength(), newest.GetProperty("notShown").GetInt32()));

        var restore = new
        {
            volume = GetText(backups[0], "volume"),
            node = GetText(backups[0], "node"),
            new_vmid = 950,
        };
        await rig.RunAsync("restore_backup", restore, confirmed: true);
        Assert.Contains(950, await rig.GetGuestStatesAsync());
    }

    private static string? GetText(JsonElement item, string name) => item.GetProperty(name).GetString();
}
