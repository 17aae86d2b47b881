using Jarvis.Server.Tests.Automation.Schedules;
using Jarvis.Server.Tests.Consistency;
using Jarvis.Server.Tests.Operations;

namespace Jarvis.Server.Tests.Maintenance.Updates;

public sealed class UpdateCheckToolsTests
{
    [Fact]
    [CoversTools("check_all_guests")]
    public async Task One_call_counts_the_updates_of_every_guest_that_can_be_reached()
    {
        await using var rig = await ScheduleTestSupport.StartAsync();
        var before = await rig.GetGuestStatesAsync();

        await rig.RunAsync("check_all_guests", new { });

        Assert.Equal(["ci", "db", "pve1", "pve2", "pve3", "web"], await ListCheckedAsync(rig));
        Assert.Equal(before, await rig.GetGuestStatesAsync());
    }

    [Fact]
    public async Task A_schedule_runs_the_check()
    {
        await using var rig = await ScheduleTestSupport.StartAsync();
        await rig.ScheduleAsync("check_all_guests", new { cluster = "lab1" }, rig.InSeconds(90));
        Assert.DoesNotContain("ci", await ListCheckedAsync(rig));

        ScheduleTestSupport.AssertSucceeded(await rig.FinishRunsAsync(1));

        Assert.Contains("ci", await ListCheckedAsync(rig));
    }

    private static async Task<List<string>> ListCheckedAsync(ToolRig rig) =>
        [
            .. (await rig.ReadAsync("get_pending_updates"))
                .GetProperty("items")
                .EnumerateArray()
                .Select(row => row.GetText("name")!)
                .Order(StringComparer.Ordinal),
        ];
}
