using System.Text.Json;
using Jarvis.Server.Tests.Integrations.Clusters;
using Jarvis.Server.Tests.Operations;
using static Jarvis.Server.Tests.Automation.Schedules.ScheduleTestSupport;

namespace Jarvis.Server.Tests.Automation.Schedules;

/// <summary>The plans of new schedules. Proxmox backs up db (102) at 02:30 every night.</summary>
[WithWorkers(WorkerGroups.Automation)]
public sealed class SchedulePlanTests(SharedServers shared) : IClassFixture<SharedServers>
{
    [Theory]
    [InlineData(
        "create_snapshot",
        """{"guest":"db"}""",
        "every hour at :35",
        "overlaps the Proxmox backup job “nightly”",
        true
    )]
    [InlineData("reboot_node", """{"node":"pve2"}""", "every hour at :35", "which backs up db (102)", true)]
    [InlineData("create_snapshot", """{"guest":"db"}""", "every day at 14:00", "overlaps", false)]
    [InlineData("create_snapshot", """{"guest":"ci"}""", "every hour at :35", "overlaps", false)]
    [InlineData(
        "create_snapshot",
        """{"selector":{"node":"pve3"}}""",
        "daily",
        "will fail for one guest. Cannot create a snapshot of files (106)",
        true
    )]
    [InlineData("backup_guest", """{"guest":104}""", "every sunday", "would also run while Jarvis is down", true)]
    [InlineData("backup_guest", """{"guest":104}""", "tomorrow at 3", "Jarvis is down", false)]
    [InlineData("delete_snapshot", """{"guest":102,"name":"before-upgrade"}""", "daily", "Only the first run", true)]
    [InlineData("start_vm", """{"guest":104}""", "mon..fri 21:00", "start_vm", false)]
    [InlineData("shutdown_vm", """{"guest":105}""", "daily", "refused", false)]
    [InlineData(
        "shutdown_vm",
        """{"guest":105,"timeout_s":90}""",
        "daily",
        "Shut down spare (105). Timeout: 90 s",
        true
    )]
    [InlineData(
        "restart_vm",
        """{"guest":104}""",
        "0 2 1 * 1",
        "As in crontab, it runs on days that match either",
        true
    )]
    [InlineData("restart_vm", """{"guest":104}""", "0 2 1 * *;0 3 * * 1", "crontab", false)]
    public async Task The_plan_says_what_the_runs_will_meet(
        string tool,
        string args,
        string schedule,
        string text,
        bool isExpected
    )
    {
        var rig = await shared.GetToolRigAsync();

        var plan = await rig.PlanTextAsync("create_schedule", Request(tool, JsonElement.Parse(args), schedule));

        Assert.True(plan.Contains(text, StringComparison.Ordinal) == isExpected, plan);
    }

    [Fact]
    public async Task The_present_power_state_is_only_a_note()
    {
        var rig = await shared.GetToolRigAsync();

        var plan = await rig.PreviewPlanAsync("create_schedule", Request("restart_vm", new { guest = 105 }, "daily"));

        Assert.Equal("note", plan.GetSeverity("A run would be refused right now"));
    }

    [Fact]
    public async Task The_plan_warns_of_a_backup_without_pruning_and_of_another_schedule()
    {
        var rig = await shared.GetToolRigAsync();
        await rig.PutToProxmoxAsync("/storage/local", ("prune-backups", "keep-last=3"));
        await rig.ScheduleAsync("create_snapshot", new { guest = 103 }, "every night");

        var plan = await PlanAsync(prune: false);

        Assert.Contains("After 3 backups, no run can succeed for cache (103)", plan, StringComparison.Ordinal);
        Assert.Contains("for cache (103) is scheduled for about the same time", plan, StringComparison.Ordinal);
        Assert.DoesNotContain("no run can succeed", await PlanAsync(prune: true), StringComparison.Ordinal);

        Task<string> PlanAsync(bool prune) =>
            rig.PlanTextAsync(
                "create_schedule",
                Request(
                    "backup_guest",
                    new
                    {
                        guest = 103,
                        storage = "local",
                        prune,
                    },
                    "every sunday"
                )
            );
    }

    [Fact]
    public async Task The_plan_warns_of_a_privilege_that_the_token_has_only_for_other_guests()
    {
        await using var rig = new ToolRig { Cluster = await ClusterRig.StartAsync() };
        var host = await rig.Cluster.SimulateAsync(1);
        await rig.Cluster.AddAsync("lab", host, host.RunPveum(DocumentedCommands.Get("monitor", "9")));
        host.RunPveum("pveum acl modify /vms/104 --roles PVEVMAdmin --users jarvis@pve --tokens 'jarvis@pve!jarvis'");

        var granted = await PlanAsync("restart_vm", """{"guest":104}""");
        var denied = await PlanAsync("restart_vm", """{"guest":102}""");
        var partial = await PlanAsync("create_snapshot", """{"selector":{"names":[102,104]}}""");

        Assert.DoesNotContain("lacks", granted, StringComparison.Ordinal);
        Assert.Matches(@"No run can succeed\. .* lacks VM\.PowerMgmt on /vms/102", denied);
        Assert.Matches(@"Every run will fail for db \(102\)\. .* lacks VM\.Snapshot on /vms/102", partial);

        Task<string> PlanAsync(string tool, string args) =>
            rig.PlanTextAsync("create_schedule", Request(tool, JsonElement.Parse(args), "daily"));
    }

    [Fact]
    public async Task A_delay_counts_from_the_approval()
    {
        await using var rig = await StartAsync();
        var (_, waiting) = await rig.CallAsync(
            "create_schedule",
            Request("start_vm", new { guest = 105 }, "in 2 hours")
        );
        await rig.Cluster.Server.Time.StepAsync(TimeSpan.FromSeconds(5));
        var approvedAt = rig.GetNow();

        await rig.DecideAsync(waiting.GetProperty("approval"), new { decision = "approve" });

        var schedule = Assert.Single(await rig.ListAsync("/api/schedules"));
        var delay = schedule.GetProperty("upcoming")[0].GetDateTimeOffset() - approvedAt;
        Assert.Equal(7200, delay.TotalSeconds, tolerance: 1);
    }

    [Fact]
    public async Task A_stored_schedule_with_both_day_fields_keeps_its_runs_and_its_plan_says_so()
    {
        var rig = await shared.GetToolRigAsync();
        var id = await rig.ScheduleAsync("start_vm", new { guest = 105 }, "0 2 1 1 *");
        // Earlier releases stored the expression as it was typed, and required both fields to match.
        await rig.GetStore().UpdateAsync(id, stored => stored with { Schedule = "0 2 13 * 5" }, ToolRig.Cancellation);
        await rig.RunAsync("pause_schedule", new { id }, confirmed: true);

        var plan = await rig.PlanTextAsync("resume_schedule", new { id });
        await rig.RunAsync("resume_schedule", new { id }, confirmed: true);

        Assert.Contains("on the 13th of every month, if it is a Friday, at 02:00", plan, StringComparison.Ordinal);
        var schedule = (await rig.ListAsync("/api/schedules")).Single(s => s.GetProperty("id").GetString() == id);
        var upcoming = schedule.GetProperty("upcoming").EnumerateArray().Select(at => at.GetDateTimeOffset());
        Assert.Equal(Enumerable.Repeat((13, DayOfWeek.Friday), 5), upcoming.Select(at => (at.Day, at.DayOfWeek)));
    }
}
