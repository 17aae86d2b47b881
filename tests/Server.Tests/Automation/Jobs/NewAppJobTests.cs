using System.Text.Json;
using Jarvis.Automation.Jobs;
using Jarvis.Monitoring.Problems;
using Jarvis.Safety;
using Jarvis.Server.Tests.Integrations.Clusters;
using Jarvis.Server.Tests.Operations;
using Microsoft.Extensions.DependencyInjection;
using static Jarvis.Server.Tests.Automation.Jobs.JobTestSupport;
using static Jarvis.Server.Tests.Maintenance.Updates.GuestUpdateRig;

namespace Jarvis.Server.Tests.Automation.Jobs;

/// <summary>The steps around an installation, from a new guest to its address.</summary>
[WithWorkers(WorkerGroups.Incidents)]
public sealed class NewAppJobTests
{
    private const string BackupJob = "backup-3f6c1a70-41d2";

    private static readonly Caller.Operator User = new()
    {
        User = "admin",
        Session = "",
        Role = Role.Admin,
    };

    private static readonly (string, object) Create = (
        "create_container",
        new
        {
            node = "pve2",
            name = "wiki",
            template = Template,
            pool = "prod",
            start = true,
        }
    );
    private static readonly (string, object) Wait = ("wait_for_network", new { guest = "wiki" });
    private static readonly (string, object) Check = ("add_service_check", new { guest = "wiki", port = 3000 });

    [Fact]
    [CoversTools("wait_for_network", "add_service_check", "delete_service_check")]
    public async Task A_new_guest_gets_its_pool_check_and_backup_job_and_a_model_can_undo_all_but_the_guest()
    {
        await using var rig = await StartRigAsync();

        var outcome = await rig.CompleteJobAsync(
            Job(
                Create,
                Wait,
                Check,
                ("wait_for_service_checks", new { guest = "wiki" }),
                ("add_to_backup_job", new { job = BackupJob, guests = (string[])["wiki"] })
            )
        );

        var report = await rig.GetReportAsync(outcome);
        Assert.Equal("http://10.77.0.108:3000/", $"{report.GetProperty("address")}");
        Assert.Equal(("100,101,102,107", 1), (await ReadBackupGuestsAsync(rig), await CountChecksAsync(rig)));
        Assert.Equal(
            "prod",
            (
                await rig.Cluster.WaitForViewAsync(rig.Cluster.Clusters.Only!, view =>
                    view.Guests.Any(g => g is { Vmid: 107, Pool: not null })
                )
            )
                .Guest(107)!
                .Pool
        );
        Assert.Contains("delete_guest", report.GetProperty("undo").GetProperty("args").ListSteps("tool"));

        var forModel = CreateReport(rig, outcome, new Caller.Model { User = "admin", Role = Role.Admin });
        Assert.Equal(["update_backup_job", "delete_service_check"], forModel.Undo!.Args.ListSteps("tool"));
        Assert.Equal([new("lab1", 107, "wiki (107)")], forModel.KeptGuests!);

        await rig.CompleteJobAsync(forModel.Undo.Args);

        Assert.Equal(
            ("100,101,102", 0, "pve2 running"),
            (await ReadBackupGuestsAsync(rig), await CountChecksAsync(rig), await rig.GetPowerAsync(107))
        );
        Assert.False((await rig.GetReportAsync(outcome)).TryGetProperty("address", out _));
        var undone = CreateReport(rig, outcome, User, isFromModel: true);
        Assert.Equal((null, "This job was undone, except for its new guests."), (undone.Result, undone.NoUndoReason));
        Assert.Equal(
            ["add_service_check", "add_to_backup_job"],
            undone.Steps.Where(step => step.IsUndone).Select(step => step.Tool)
        );
    }

    [Fact]
    public async Task Only_a_guest_with_earlier_backups_is_warned_about_the_retention()
    {
        await using var rig = await StartRigAsync();
        await rig.RunAsync("update_backup_job", new { job = BackupJob, guests = (int[])[101] }, confirmed: true);

        var forNew = await rig.PlanJobAsync(Job(Create, Add("wiki")));
        var forOld = await rig.PlanJobAsync(Job(Add("web")));

        Assert.DoesNotContain("dataLoss", $"{forNew}", StringComparison.OrdinalIgnoreCase);
        Assert.Contains("dataLoss", $"{forOld}", StringComparison.OrdinalIgnoreCase);

        static (string, object) Add(string guest) =>
            ("add_to_backup_job", new { job = BackupJob, guests = (string[])[guest] });
    }

    [Fact]
    public async Task A_new_guest_joins_a_backup_job_in_stop_mode_and_the_outcome_has_its_address()
    {
        await using var rig = await StartRigAsync();
        await rig.PutToProxmoxAsync($"/cluster/backup/{BackupJob}", ("mode", "stop"));
        rig.MakeNas(102);
        var job = Job(Create, ("add_to_backup_job", new { job = BackupJob, guests = (string[])["wiki"] }));

        var plan = await rig.PlanJobAsync(job);
        var outcome = await rig.CompleteJobAsync(job);

        Assert.DoesNotContain("dataLoss", $"{plan}", StringComparison.OrdinalIgnoreCase);
        Assert.Contains("each backup interrupts the guest", $"{plan}", StringComparison.Ordinal);
        Assert.Equal("100,101,102,107", await ReadBackupGuestsAsync(rig));
        Assert.All([outcome.GetProperty("result"), await rig.GetReportAsync(outcome)], report =>
            Assert.Equal(
                """[{"guest":"wiki (107)","address":"10.77.0.108"}]""",
                $"{report.GetProperty("guestAddresses")}"
            )
        );
    }

    [Fact]
    public async Task A_guest_that_would_be_backed_up_into_itself_gets_a_warning()
    {
        const string Warning = "ci (104) provides the storage nfs, so its backups would be lost with it.";
        await using var rig = await StartRigAsync();
        rig.MakeNas(104);

        Assert.Contains(Warning, await PlanAsync(104), StringComparison.Ordinal);
        Assert.DoesNotContain("lost with it", await PlanAsync(103), StringComparison.Ordinal);

        Task<string> PlanAsync(int vmid) =>
            rig.PlanTextAsync("add_to_backup_job", new { job = BackupJob, guests = (int[])[vmid] });
    }

    [Fact]
    public async Task A_new_guest_gets_a_backup_job_of_its_own()
    {
        await using var rig = await StartRigAsync();
        var backup = new
        {
            storage = "nfs",
            schedule = "sun 03:00",
            guests = (string[])["wiki"],
        };

        await rig.CompleteJobAsync(Job(Create, ("create_backup_job", backup)));

        var jobs = (await rig.GetFromProxmoxAsync("/cluster/backup")).EnumerateArray();
        Assert.Contains(jobs, job => job.TryGetProperty("vmid", out var vmids) && $"{vmids}" is "107");
    }

    [Fact]
    public async Task The_undo_of_a_models_job_deletes_no_guest_even_for_a_user()
    {
        await using var rig = await StartRigAsync();
        var outcome = await rig.CompleteJobAsync(
            Job(
                Create,
                Wait,
                (
                    "add_service_check",
                    new
                    {
                        guest = "wiki",
                        port = 443,
                        protocol = "https",
                        host = "wiki.home.arpa",
                    }
                )
            )
        );

        var report = CreateReport(rig, outcome, User, isFromModel: true);

        Assert.Equal(["delete_service_check"], report.Undo!.Args.ListSteps("tool"));
        Assert.Equal(
            (107, 1, "https://wiki.home.arpa/"),
            (report.KeptGuests!.Single().Vmid, report.StepsWithoutUndo.Single(), report.Address)
        );

        await rig.RunAsync("stop_container", new { guest = 107 }, confirmed: true);
        await rig.SendToProxmoxAsync(HttpMethod.Delete, "/nodes/pve2/lxc/107");
        await rig.Cluster.WaitForViewAsync(rig.Cluster.Clusters.All[0], view =>
            !view.Guests.Any(guest => guest is { Vmid: 107, Missing: false })
        );
        Assert.Null(CreateReport(rig, outcome, User, isFromModel: true).Address);
    }

    [Fact]
    public async Task An_invalid_step_refuses_the_job_before_the_guest_exists()
    {
        await using var rig = await StartRigAsync();

        await AssertRefusedAsync(Job(Create, ("add_service_check", new { guest = "wiki" })), "exactly one of port");
        await AssertRefusedAsync(
            Job(
                Create,
                (
                    "add_service_check",
                    new
                    {
                        guest = "wiki",
                        port = 80,
                        host = "http://wiki",
                    }
                )
            ),
            "without a scheme"
        );
        await AssertRefusedAsync(
            Job(
                (
                    "create_container",
                    new
                    {
                        node = "pve2",
                        name = "wiki",
                        template = Template,
                        pool = "Prod",
                    }
                ),
                Wait
            ),
            "has no pool Prod"
        );

        async Task AssertRefusedAsync(object job, string reason) =>
            AssertContainsAll($"{(await rig.CallAsync(JobTestSupport.Tool, job)).Answer}", "DENY_", reason);
    }

    [Fact]
    public async Task A_guest_without_a_network_stops_the_job_with_the_reason()
    {
        await using var rig = await StartRigAsync();
        var create = new
        {
            node = "pve2",
            name = "wiki",
            template = Template,
            nesting = false,
        };

        var outcome = await rig.RunJobAsync(
            Job(("create_container", create), ("wait_for_network", new { guest = "wiki", timeout_s = 10 }), Check)
        );

        AssertContainsAll(
            $"{outcome.GetProperty("why")}",
            "step 2 of 3",
            "reports no IP address. The guest is not running."
        );
        Assert.False((await rig.GetFromProxmoxAsync("/nodes/pve2/lxc/107/config")).TryGetProperty("features", out _));
    }

    [Fact]
    public async Task A_VM_from_a_template_joins_its_pool_and_is_awaited_through_its_agent()
    {
        await using var rig = await StartRigAsync();

        await rig.CompleteJobAsync(
            Job(
                (
                    "create_vm_from_template",
                    new
                    {
                        template = "debian-template",
                        name = "wiki",
                        pool = "prod",
                        start = true,
                    }
                ),
                Wait,
                Check
            )
        );

        var members = (await rig.GetFromProxmoxAsync("/pools/prod")).GetProperty("members").EnumerateArray();
        Assert.Contains("qemu/107", members.Select(member => $"{member.GetProperty("id")}"));
    }

    private static async Task<ToolRig> StartRigAsync()
    {
        var cluster = await ClusterRig.StartAsync([1], [("Auth:AccessMinutes", "60")], builder =>
            builder.Services.AddSingleton<ISimulatedServices, RunningServices>()
        );
        var rig = new ToolRig { Cluster = cluster };
        await rig.SetKeywordAsync();
        return rig;
    }

    private static JobReport CreateReport(ToolRig rig, JsonElement outcome, Caller reader, bool isFromModel = false)
    {
        var services = rig.Cluster.Server.Services;
        var job = services.GetRequiredService<SafetyKernel>().Jobs.Find($"{outcome.GetProperty("auditId")}", User)!;
        var reporter = services.GetRequiredService<JobReporter>();
        return reporter.Create(job with { IsFromModel = isFromModel }, JobStatus.Completed, reader);
    }

    private static async Task<string> ReadBackupGuestsAsync(ToolRig rig) =>
        $"{(await rig.GetFromProxmoxAsync($"/cluster/backup/{BackupJob}")).GetProperty("vmid")}";

    private static async Task<int> CountChecksAsync(ToolRig rig) =>
        (await rig.ReadAsync("get_service_checks")).GetProperty("items").GetArrayLength();

    /// <summary>Answers every check, so that the address of a simulated guest is never contacted.</summary>
    private sealed class RunningServices : ISimulatedServices
    {
        public bool? AreUp(string cluster, int vmid) => true;
    }
}
