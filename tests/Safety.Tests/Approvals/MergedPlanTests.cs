using Jarvis.Safety.Tests.Jobs;

namespace Jarvis.Safety.Tests.Approvals;

/// <summary>A plan for many guests or steps says everything once, and a schedule's plan is that of its runs.</summary>
public sealed class MergedPlanTests : IDisposable
{
    private const string Web = """{"guest":101}""";

    private readonly PlannedTools _tools = new();
    private readonly SchedulingTools _schedules = new();
    private readonly Rig _rig;

    public MergedPlanTests() => _rig = new(extraTools: [_tools, _schedules, new JobTools()]);

    public void Dispose() => _rig.Dispose();

    [Theory]
    [InlineData("{0} uses the CPU type host.", "Each of web (101) and db (102) uses the CPU type host.")]
    [InlineData("Proxmox suspends {0} on {1}.", "Proxmox suspends each of web (101) and db (102).")]
    [InlineData("Skipped {0}: Cannot stop {0}.", "Skipped web (101) and db (102): Cannot stop the guest.")]
    [InlineData("The plug is pulled.", "The plug is pulled.")]
    public void Equal_warnings_about_different_guests_are_one_line(string format, string expected)
    {
        string Describe(string guest, string node) => format.Replace("{0}", guest).Replace("{1}", node);

        Assert.Equal([expected], Merge(Describe("web (101)", "pve1"), Describe("db (102)", "pve2")));
    }

    [Fact]
    public void A_storage_whose_name_starts_with_that_of_the_node_stays_in_the_warning() =>
        Assert.Equal(
            [
                "Deletes the disks of each of web (101) and db (102) on pve1-zfs.",
                "Keeps web (101) on pve1-zfs.",
                "Keeps db (102) on pve2-zfs.",
            ],
            Merge(
                "Deletes the disks of web (101) on pve1-zfs.",
                "Deletes the disks of db (102) on pve1-zfs.",
                "Keeps web (101) on pve1-zfs.",
                "Keeps db (102) on pve2-zfs."
            )
        );

    [Fact]
    public void A_warning_can_name_its_guest_and_its_plural_separately()
    {
        var restarts = new PlanWarning("It restarts.");
        Assert.Equal(
            ["web (101) and new (200): It restarts.", "web (101) and db (102) stay.", "db (102) is locked."],
            Merge(
                restarts with
                {
                    About = "web (101)",
                },
                new("web (101) stays.") { Plural = "{0} stay." },
                "db (102) is locked.",
                restarts with
                {
                    About = "new (200)",
                },
                new("db (102) stays.") { Plural = "{0} stay." }
            )
        );
    }

    [Fact]
    public void The_worst_warning_comes_first() =>
        Assert.Equal(
            ["Loss.", "Down.", "Warning.", "Note."],
            Merge(PlanWarning.Note("Note."), "Warning.", PlanWarning.Downtime("Down."), PlanWarning.DataLoss("Loss."))
        );

    [Theory]
    [InlineData(new[] { 2 }, "Step 2: ")]
    [InlineData(new[] { 1, 2 }, "Steps 1 and 2: ")]
    [InlineData(new[] { 1, 2, 3, 5, 7, 8 }, "Steps 1–3, 5, 7 and 8: ")]
    public void Consecutive_steps_are_a_range(int[] steps, string expected) =>
        Assert.Equal(expected, WarningMerger.DescribeSteps(steps));

    [Fact]
    public async Task A_job_has_each_warning_once_and_the_space_that_remains_after_all_steps()
    {
        var use = new Space(40);
        _tools.PlanFor = vmid =>
            new()
            {
                Summary = "Restart.",
                WarningDetails =
                [
                    use.Describe() with
                    {
                        Uses = use,
                    },
                    PlanWarning.DataLoss($"{_rig.Cluster.Guests[vmid].Name} ({vmid}) loses its cache."),
                    $"Port {vmid} closes.",
                ],
            };

        var job = JobRig.Arguments("restart 101", "restart 102", "restart 103");
        var plan = (await _rig.RequestApproval(JobRig.Tool, job, Rig.Model)).Plan;

        Assert.Equal(
            [
                "Steps 1–3: Each of web (101), db (102) and router (103) loses its cache.",
                "Steps 1–3: 120 bytes do not fit.",
                "Step 1: Port 101 closes.",
                "Step 2: Port 102 closes.",
                "Step 3: Port 103 closes.",
            ],
            plan.ListWarnings()
        );
        Assert.Empty(plan.ListNotes());
        Assert.Equal([1, 2, 3], plan.WarningDetails[0].Steps);
        Assert.Equal("Port 102 closes.", Assert.Single(plan.Steps![1].Warnings).Text);
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task A_schedule_shows_the_plan_of_its_runs_and_keeps_the_consent_in_it(bool isJob)
    {
        var consent = "may roll back";
        _tools.PlanFor = _ =>
            new()
            {
                Summary = "Restart.",
                WarningDetails = ["Only now."],
                OnSchedule = new()
                {
                    Summary = "Restart.",
                    WarningDetails = ["In each run."],
                    Binds = [consent],
                },
            };
        var request = isJob
            ? SchedulingTools.Request(JobRig.Tool, JobRig.Arguments("restart 101"))
            : SchedulingTools.Request("restart", Web);
        var approval = await _rig.RequestApproval("create_schedule", request, Rig.Model);
        Assert.EndsWith("In each run.", Assert.Single(approval.Plan.Warnings), StringComparison.Ordinal);

        consent = "may do more";
        Assert.Equal("DENY_STATE", Rig.Code(await _rig.Approve(approval)));
        await _rig.Approve(approval, seen: _rig.Kernel.Approvals.Find(approval.Id)!.Seen);

        var issued = Assert.Single(_schedules.Created).Approval;
        Assert.Equal([consent], (isJob ? issued.Steps![0] : issued).Binds);
    }

    [Fact]
    public void A_summed_warning_has_the_cause_of_the_total()
    {
        var use = new Space(60);
        var warning = use.Describe() with { Uses = use };

        var merged = new WarningMerger([], text => text).Merge([warning, warning]);

        Assert.Equal(CauseCode.FreeSpace, Assert.Single(merged).Cause);
    }

    private IEnumerable<string> Merge(params PlanWarning[] warnings) =>
        new WarningMerger(_rig.Cluster.Guests.Values, text => text).Merge(warnings).Select(warning => warning.Text);

    private sealed record Space(long Bytes) : ResourceUse("disk", Bytes)
    {
        public override PlanWarning Describe() =>
            Bytes > 100
                ? new PlanWarning($"{Bytes} bytes do not fit.") { Cause = CauseCode.FreeSpace }
                : PlanWarning.Note($"{100 - Bytes} bytes remain.");
    }
}
