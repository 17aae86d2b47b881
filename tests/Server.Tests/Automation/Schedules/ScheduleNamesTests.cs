using Jarvis.Automation.Schedules;
using Jarvis.Server.Tests.Integrations.Clusters;
using Jarvis.Server.Tests.Operations;
using Microsoft.Extensions.DependencyInjection;
using static Jarvis.Server.Tests.Integrations.Clusters.ReuseRig;
using AmbientScope = Jarvis.Safety.AmbientScope;

namespace Jarvis.Server.Tests.Automation.Schedules;

public sealed class ScheduleNamesTests
{
    private const string Yearly = "0 2 1 1 *";

    [Fact]
    public async Task Automatic_events_have_the_last_name_of_a_guest_and_need_no_scope()
    {
        await using var rig = await ToolRig.StartAsync();
        var id = await rig.ScheduleAsync("backup_guest", new { guest = Vm, storage = "nfs" }, Yearly);
        var schedule = (await rig.GetStore().FindAsync(id, ToolRig.Cancellation))!;
        await rig.PutToProxmoxAsync($"{GetPath(Vm)}/config", ("name", "reserve"));
        await rig.AdvanceOneMinuteAsync();
        await rig.LookAtAsync(Vm);

        using (AmbientScope.Leave())
        {
            rig.Cluster.Server.Services.GetRequiredService<ScheduleOwnership>().ReportPause(schedule, null);
        }

        await rig.DestroyAsync(Vm);
        await rig.CreateAsync(Vm, "later");
        await rig.AdvanceOneMinuteAsync();

        foreach (var type in (string[])["schedule.paused", "schedule.deleted"])
        {
            var row = Assert.Single(await rig.WaitForEventsAsync(type, 1));
            Assert.Contains("reserve (105)", row.Event.Summary, StringComparison.Ordinal);
        }
    }

    [Fact]
    public async Task A_paused_job_does_not_name_the_next_guest_with_its_VMID()
    {
        await using var rig = await ToolRig.StartAsync();
        var steps = new[] { Vm, Container }.Select(guest => new
        {
            tool = "backup_guest",
            args = new { guest, storage = "nfs" },
        });
        await rig.ScheduleAsync("run_job", new { title = "Back up", steps }, Yearly);

        await rig.DestroyAsync(Vm);
        await rig.CreateAsync(Vm, "later");
        await rig.AdvanceOneMinuteAsync();
        await rig.WaitForEventsAsync("schedule.paused", 1);
        await rig.AdvanceOneMinuteAsync();

        var targets = Assert.Single(await rig.ListAsync("/api/schedules")).GetProperty("targets").GetString();
        Assert.Contains("spare (105)", targets, StringComparison.Ordinal);
    }
}
