using System.Text.Json;
using Jarvis.Server.Tests.Automation.Jobs;
using Jarvis.Server.Tests.Integrations.Clusters;
using Jarvis.Server.Tests.Operations;
using Jarvis.Server.Tests.Operations.ProxmoxSettings;

namespace Jarvis.Server.Tests.Maintenance.Backups;

/// <summary>The scenario's nightly job writes the guests 100 to 102 to nfs, and keeps the last 2.</summary>
public sealed class PruningPlanTests
{
    private const string Nightly = "backup-3f6c1a70-41d2";
    private const string NightlyName = "the backup job \"nightly\" (02:30)";
    private const int Vm = ReuseRig.Vm;

    [Fact]
    public async Task A_new_job_does_not_promise_what_an_older_one_deletes()
    {
        await using var rig = await ToolRig.StartAsync();

        var shared = await rig.PreviewPlanAsync("create_backup_job", CreateJob("keep-last=10,keep-monthly=12", 102));
        var mixed = await rig.PreviewPlanAsync("create_backup_job", CreateJob("keep-last=10", 102, 103));

        Assert.Equal(
            $"This job cannot keep the last 10 and 12 monthly backups of db (102) on nfs: {NightlyName} keeps only the "
                + "last 2 backups, and deletes the others. Use the same retention in both jobs, or another storage.",
            shared.ListWarnings().First()
        );
        Assert.Equal("dataLoss", shared.GetSeverity("cannot keep"));
        Assert.DoesNotContain(shared.ListWarnings(), text => text.Contains("This job keeps", StringComparison.Ordinal));
        Assert.Contains(
            "This job keeps the last 10 backups of each other guest, and deletes older ones.",
            mixed.ListWarnings()
        );
    }

    [Fact]
    public async Task A_shorter_retention_names_the_other_job_and_the_run_deletes_what_its_plan_lists()
    {
        await using var rig = await ToolRig.StartAsync();
        await rig.PutToProxmoxAsync(SettingRig.BackupJob, ("prune-backups", "keep-daily=30"));
        await rig.FaultAsync("backups-stored", "nfs", ("vmid", "102"), ("ages", "2,3,4,5"));
        var job = await CreateAsync(rig, CreateJob("keep-daily=30", 102));
        var before = await ListAsync(rig, 102);

        var edit = await rig.PreviewPlanAsync("update_backup_job", new { job, retention = "keep-last=2" });
        await rig.RunAsync("update_backup_job", new { job, retention = "keep-last=2" }, confirmed: true);
        var run = await rig.PreviewPlanAsync("run_backup_job", new { job });
        await rig.RunAsync("run_backup_job", new { job }, confirmed: true);

        Assert.Equal(
            "dataLoss",
            edit.GetSeverity($"{NightlyName}, which keeps 30 daily backups. Its next run deletes 3 of them.")
        );
        Assert.Equal("dataLoss", run.GetSeverity("This run deletes 3 existing backups: 3 of db (102) from "));
        var deleted = before.Except(await ListAsync(rig, 102)).ToList();
        Assert.Equal(3, deleted.Count);
        Assert.Equal(deleted, ListDeleted(edit));
        Assert.Equal(deleted, ListDeleted(run));
    }

    [Fact]
    public async Task A_job_that_would_delete_a_longer_history_cannot_be_enabled_later()
    {
        await using var rig = await ToolRig.StartAsync();
        await rig.PutToProxmoxAsync(SettingRig.BackupJob, ("prune-backups", "keep-daily=30"));
        await rig.FaultAsync("backups-stored", "nfs", ("vmid", "102"), ("ages", "2,3,4,5"));
        var job = await CreateAsync(
            rig,
            new
            {
                storage = "nfs",
                schedule = "12:00",
                guests = (int[])[102],
                retention = "keep-last=2",
                enabled = false,
            }
        );

        await rig.AssertRefusedAsync(
            "update_backup_job",
            new { job, enabled = true },
            "would keep only the last 2 backups of db (102)"
        );
        await rig.RunAsync(
            "update_backup_job",
            new
            {
                job,
                enabled = true,
                retention = "keep-daily=30",
            },
            confirmed: true
        );
    }

    [Fact]
    public async Task A_job_that_fills_the_retention_of_another_one_says_so()
    {
        await using var rig = await ToolRig.StartAsync();
        await rig.PutToProxmoxAsync(SettingRig.BackupJob, ("schedule", "sun 02:30"));

        var plan = await rig.PreviewPlanAsync("create_backup_job", CreateJob("keep-last=2", 102));

        Assert.Equal(
            "dataLoss",
            plan.GetSeverity("The backups of this job count too, so its older ones are deleted sooner.")
        );
    }

    [Theory]
    [InlineData("run_backup_job")]
    [InlineData("update_backup_job")]
    [InlineData("add_to_backup_job")]
    [InlineData("create_backup_job")]
    [InlineData("proxmox_change")]
    public async Task The_last_backup_of_an_earlier_guest_outlasts_the_runs_of_its_successor(string tool)
    {
        await using var rig = await SettingRig.StartAsync();
        await rig.AdvanceOneMinuteAsync();
        var volume = await rig.BackUpAsync(Vm);
        await rig.DestroyAsync(Vm);
        await rig.CreateAsync(Vm, "later");
        await rig.AdvanceOneMinuteAsync();
        await rig.PutToProxmoxAsync(
            SettingRig.BackupJob,
            ("vmid", tool is "add_to_backup_job" ? "101" : $"{Vm}"),
            ("enabled", tool is "update_backup_job" or "create_backup_job" ? "0" : "1"),
            tool is "proxmox_change" ? ("delete", "prune-backups") : ("prune-backups", "keep-last=1")
        );
        object args = tool switch
        {
            "run_backup_job" => new { job = Nightly },
            "update_backup_job" => new { job = Nightly, enabled = true },
            "add_to_backup_job" => new { job = Nightly, guests = (int[])[Vm] },
            "create_backup_job" => CreateJob("keep-last=1", Vm),
            _ => SettingRig.Arguments("""PUT /storage/nfs {"prune-backups":"keep-last=1"}"""),
        };

        var plan = await rig.PreviewPlanAsync(tool, args);
        await (tool is "proxmox_change" ? rig.ChangeAsync(args) : rig.RunAsync(tool, args, confirmed: true));
        await rig.AdvanceOneMinuteAsync();
        await rig.RunInProxmoxAsync(
            "/nodes/pve3/vzdump",
            ("vmid", $"{Vm}"),
            ("storage", "nfs"),
            ("prune-backups", "keep-last=1")
        );

        Assert.Contains($"{volume}: not protected > protected", plan.ListRows());
        Assert.Equal("warning", plan.GetSeverity("An earlier guest had the ID of later (105)"));
        var backups = await ListAsync(rig, Vm);
        Assert.Equal((2, volume), (backups.Count, backups[0]));
    }

    [Fact]
    public async Task A_storages_retention_is_predicted_for_the_jobs_that_inherit_it_and_for_a_single_backup()
    {
        await using var rig = await SettingRig.StartAsync();
        await rig.PutToProxmoxAsync(SettingRig.BackupJob, ("prune-backups", "keep-daily=30"));
        await rig.FaultAsync("backups-stored", "nfs", ("vmid", "102"), ("ages", "2,3,4"));
        await CreateAsync(rig, CreateJob(null, 102));
        var backups = await ListAsync(rig, 102);

        var change = await rig.PlanChangeAsync("""PUT /storage/nfs {"prune-backups":"keep-last=2"}""");
        await rig.PutToProxmoxAsync("/storage/nfs", ("prune-backups", "keep-last=2"));
        var single = await rig.PreviewPlanAsync(
            "backup_guest",
            new
            {
                guest = 102,
                storage = "nfs",
                prune = true,
            }
        );

        Assert.All([change, single], plan =>
        {
            Assert.Equal(backups[..2], ListDeleted(plan));
            Assert.Equal("dataLoss", plan.GetSeverity($"so it also deletes backups of {NightlyName}"));
        });
    }

    [Fact]
    public async Task A_restored_job_and_a_new_member_of_its_pool_announce_their_deletions()
    {
        await using var rig = await SettingRig.StartAsync();
        var undo = (await rig.ChangeAsync($"DELETE {SettingRig.BackupJob}")).GetProperty("undo").GetProperty("args");
        await rig.FaultAsync("backups-stored", "nfs", ("vmid", "102"), ("ages", "2,3,4"));
        await rig.FaultAsync("backups-stored", "nfs", ("vmid", "104"), ("ages", "2,3"));

        var restore = await rig.PreviewPlanAsync("proxmox_change", undo);
        await CreateAsync(
            rig,
            new
            {
                storage = "nfs",
                schedule = "12:00",
                pool = "prod",
                retention = "keep-last=1",
            }
        );
        var join = await rig.PlanChangeAsync("""PUT /pools {"poolid":"prod","vms":"104"}""");

        Assert.Equal("dataLoss", restore.GetSeverity("2 of db (102) from"));
        Assert.Equal(await ListAsync(rig, 104), ListDeleted(join));
    }

    [Fact]
    public async Task A_storage_that_cannot_be_listed_is_not_taken_for_empty()
    {
        await using var rig = await ToolRig.StartAsync();
        await rig.FaultAsync("storage-offline", "nfs");

        var plan = await rig.PreviewPlanAsync("add_to_backup_job", new { job = Nightly, guests = (int[])[103] });

        Assert.Equal("dataLoss", plan.GetSeverity("Could not check which backups this job deletes"));
    }

    [Fact]
    public async Task A_new_guest_that_takes_a_VMID_with_backups_says_that_they_can_be_pruned()
    {
        await using var rig = await ToolRig.StartAsync();
        await rig.AdvanceOneMinuteAsync();
        await rig.BackUpAsync(Vm);
        await rig.DestroyAsync(Vm);
        await rig.AdvanceOneMinuteAsync();

        var clone = await rig.PreviewPlanAsync(
            "clone_guest",
            new
            {
                guest = 106,
                name = "later",
                new_vmid = Vm,
            }
        );
        var created = await rig.PreviewPlanAsync(
            "create_container",
            new
            {
                node = "pve2",
                name = "later",
                template = JobTestSupport.Template,
                new_vmid = Vm,
            }
        );

        Assert.Equal("warning", clone.GetSeverity("An earlier guest had the ID 105."));
        Assert.Equal("warning", created.GetSeverity("An earlier guest had the ID 105."));
    }

    [Fact]
    public async Task A_restore_warns_of_the_backups_of_its_VMID_unless_they_are_its_own()
    {
        await using var rig = await ToolRig.StartAsync();
        await rig.AdvanceOneMinuteAsync();
        var own = await rig.BackUpAsync(Vm);
        var other = await rig.BackUpAsync(ReuseRig.Container);
        await rig.DestroyAsync(Vm);
        await rig.AdvanceOneMinuteAsync();

        var ofOther = await rig.PreviewPlanAsync(
            "restore_backup",
            new
            {
                volume = other,
                node = "pve3",
                new_vmid = Vm,
            }
        );
        var ofOwn = await rig.PreviewPlanAsync(
            "restore_backup",
            new
            {
                volume = own,
                node = "pve3",
                new_vmid = Vm,
            }
        );

        Assert.Equal("warning", ofOther.GetSeverity("An earlier guest had the ID 105."));
        Assert.DoesNotContain(ofOwn.ListWarnings(), text =>
            text.Contains("An earlier guest", StringComparison.Ordinal)
        );
    }

    private static object CreateJob(string? retention, params int[] guests) =>
        new
        {
            storage = "nfs",
            schedule = "12:00",
            guests,
            retention,
        };

    private static async Task<string?> CreateAsync(ToolRig rig, object args) =>
        (await rig.RunAsync("create_backup_job", args, confirmed: true))
            .GetProperty("result")
            .GetProperty("job")
            .GetString();

    /// <summary>Oldest first.</summary>
    private static async Task<List<string>> ListAsync(ToolRig rig, int vmid) =>
        [
            .. (await rig.GetFromProxmoxAsync($"/nodes/pve3/storage/nfs/content?content=backup&vmid={vmid}"))
                .EnumerateArray()
                .Select(row => row.GetProperty("volid").GetString()!)
                .Order(StringComparer.Ordinal),
        ];

    private static List<string> ListDeleted(JsonElement plan) =>
        [
            .. plan.GetProperty("changes")
                .EnumerateArray()
                .Where(row => row.GetProperty("after").ValueKind is JsonValueKind.Null)
                .Select(row => row.GetProperty("what").GetString()!)
                .Order(StringComparer.Ordinal),
        ];
}
