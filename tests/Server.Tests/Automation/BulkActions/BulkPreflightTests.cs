using Jarvis.Server.Tests.Operations;

namespace Jarvis.Server.Tests.Automation.BulkActions;

public sealed class BulkPreflightTests
{
    [Fact]
    public async Task A_bulk_snapshot_skips_and_reports_a_guest_that_cannot_have_one()
    {
        await using var rig = await ToolRig.StartAsync();
        var before = await rig.GetGuestStatesAsync();

        var run = await rig.RunAsync(
            "bulk_guests",
            new
            {
                action = "snapshot",
                selector = new { names = new[] { 106, 105 } },
                order = "given",
            },
            confirmed: true
        );

        Assert.Equal(["spare (105) done", "files (106) excluded"], run.ListTargets());
        Assert.Contains("no container snapshots", $"{run.GetProperty("summary")}", StringComparison.Ordinal);
        var after = await rig.GetGuestStatesAsync();
        Assert.Contains("bulk-", after[105], StringComparison.Ordinal);
        Assert.Equal(before[106], after[106]);
    }
}
