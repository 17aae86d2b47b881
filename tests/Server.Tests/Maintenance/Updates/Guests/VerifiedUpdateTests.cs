using Jarvis.Automation.Schedules;
using Jarvis.Maintenance.Updates;
using Jarvis.Server.Tests.Automation.Schedules;
using Jarvis.Server.Tests.Operations;
using Jarvis.Simulator.Engine;
using Microsoft.Extensions.DependencyInjection;
using static Jarvis.Server.Tests.Maintenance.Updates.GuestUpdateRig;

namespace Jarvis.Server.Tests.Maintenance.Updates;

/// <summary>Updates of simulated guests that have no service check, with app discovery off.</summary>
[Trait(TestLevel.Name, TestLevel.Full)]
public sealed class VerifiedUpdateTests
{
    private const string SnapshotsPath = "/nodes/pve3/qemu/104/snapshot";

    [Theory]
    [InlineData("debian", "Updated 2 packages and rebooted.")]
    [InlineData("fedora", "Updated 2 packages and rebooted.")]
    public async Task A_bad_upgrade_is_rolled_back_and_a_good_one_is_kept(string os, string expected)
    {
        await using var rig = await StartAsync();
        rig.AccessGuest(104, guest => guest.Os = os);
        var fault = await rig.FaultAsync("guest-bad-upgrade", "104");
        var args = new { guest = 104, check_timeout_s = 30 };

        AssertResult(
            await UpdateAsync(rig, args),
            GuestUpdateState.RolledBack,
            "The service nginx has failed. The container gitea is not running.",
            "After the rollback: Running as before"
        );
        await rig.Cluster.Simulators[0].RemoveFaultAsync(fault, ToolRig.Cancellation);
        var pending = await rig.ReadAsync("refresh_vm_updates", new { guest = 104 });
        var update = await UpdateAsync(rig, args);

        AssertResult(update, GuestUpdateState.Updated, expected, "Running as before: 2 services (ssh, nginx)");
        Assert.Equal(update.Packages, pending.GetProperty("total").GetInt32());
        Assert.Equal(1, await CountRollbacksAsync(rig, "pve3"));
    }

    [Fact]
    public async Task Security_updates_are_selected_by_dnf_and_refused_for_apk()
    {
        await using var rig = await StartAsync();
        rig.AccessGuest(102, guest => guest.Os = "alpine");
        rig.AccessGuest(104, guest => guest.Os = "fedora");

        await rig.AssertRefusedAsync(
            Tool,
            new { guest = 102, security_only = true },
            "apk cannot install only security"
        );
        var update = await UpdateAsync(rig, new { guest = 104, security_only = true });

        AssertResult(update, GuestUpdateState.Updated, "Updated 1 package.", "Left out 1 other update.");
    }

    [Fact]
    public async Task A_guest_that_cannot_be_read_afterwards_is_neither_verified_nor_rolled_back()
    {
        await using var rig = await StartAsync();
        await StartBadUpdateAsync(rig);

        await rig.FaultAsync("guest-hang", "104");

        AssertResult(await WaitForEndAsync(rig, 104), GuestUpdateState.Unknown, "could not be read");
        Assert.Equal(0, await CountRollbacksAsync(rig, "pve3"));
    }

    [Fact]
    public async Task A_verified_update_replaces_earlier_snapshots_but_keeps_its_own()
    {
        await using var rig = await StartAsync();
        await rig.CreateSafetySnapshotAsync(104, "jarvis-00000001");
        await rig.RunInProxmoxAsync(SnapshotsPath, ("snapname", "jarvis-by-hand"));
        var args = new { guest = 104 };
        AssertContainsAll(
            await rig.PlanTextAsync(Tool, args),
            "deletes the earlier snapshot jarvis-00000001 of ci (104)"
        );

        await ScheduleAsync(rig, args);

        var update = await WaitForEndAsync(rig, 104);
        AssertResult(
            update,
            GuestUpdateState.Updated,
            "Deleted the earlier snapshot jarvis-00000001.",
            "is kept for 3 days"
        );
        Assert.Matches("^jarvis-update-[0-9a-f]{4}$", update.Snapshot);
        Assert.Equivalent(
            new[] { "jarvis-by-hand", update.Snapshot },
            await rig.GetSnapshotNamesAsync(SnapshotsPath),
            strict: true
        );
    }

    [Theory]
    [InlineData("app-engine-hang", GuestUpdateState.NotVerified)]
    [InlineData("guest-bad-upgrade", GuestUpdateState.RolledBack)]
    public async Task An_update_that_is_not_verified_replaces_no_snapshot(string fault, GuestUpdateState expected)
    {
        await using var rig = await StartAsync();
        await rig.CreateSafetySnapshotAsync(104, "jarvis-00000001");
        await rig.FaultAsync(fault, "104");
        var update = await UpdateAsync(rig, new { guest = 104, check_timeout_s = 30 });

        AssertResult(update, expected);
        Assert.Equivalent(
            new[] { "jarvis-00000001", update.Snapshot },
            await rig.GetSnapshotNamesAsync(SnapshotsPath),
            strict: true
        );
    }

    [Fact]
    public async Task A_verified_update_keeps_the_snapshot_of_a_failed_one()
    {
        await using var rig = await StartAsync();
        var args = new
        {
            guest = 104,
            rollback = false,
            check_timeout_s = 30,
        };
        var fault = await rig.FaultAsync("guest-bad-upgrade", "104");
        var failed = await UpdateAsync(rig, args);
        await rig.Cluster.Simulators[0].RemoveFaultAsync(fault, ToolRig.Cancellation);
        rig.AccessGuest(104, guest => guest.Packages = PackageState.Outdated);

        var update = await UpdateAsync(rig, args);

        Assert.Equal((GuestUpdateState.Failed, GuestUpdateState.Updated), (failed.State, update.State));
        Assert.Equivalent(
            new[] { failed.Snapshot, update.Snapshot },
            await rig.GetSnapshotNamesAsync(SnapshotsPath),
            strict: true
        );
    }

    [Fact]
    public async Task A_schedule_rolls_back_the_guests_of_its_plan_by_default()
    {
        await using var rig = await StartAsync();
        await rig.FaultAsync("guest-bad-upgrade", "104");

        await ScheduleAsync(rig, new { guest = 104, check_timeout_s = 30 });

        AssertResult(await WaitForEndAsync(rig, 104), GuestUpdateState.RolledBack);
    }

    [Fact]
    [Trait(TestLevel.Name, TestLevel.Full)]
    public async Task A_stored_schedule_whose_plan_had_no_rollback_gets_none()
    {
        await using var rig = await StartAsync();
        await rig.FaultAsync("guest-bad-upgrade", "104");
        await ScheduleAsync(rig, new { guest = 104, check_timeout_s = 30 });
        var store = rig.Cluster.Server.Services.GetRequiredService<ScheduleStore>();
        var schedule = Assert.Single(await store.ListAsync(ToolRig.Cancellation));
        Assert.NotNull(schedule.Approval.Binds);
        var approval = schedule.Approval with { Binds = null };
        await store.UpdateAsync(schedule.Id, stored => stored with { Approval = approval }, ToolRig.Cancellation);

        AssertResult(await WaitForEndAsync(rig, 104), GuestUpdateState.Failed, "had no automatic rollback");
    }

    [Fact]
    [Trait(TestLevel.Name, TestLevel.Full)]
    public async Task A_scheduled_guest_whose_plan_ruled_a_rollback_out_gets_none_after_its_obstacle_is_gone()
    {
        await using var rig = await StartAsync();
        await rig.FaultAsync("guest-bad-upgrade", "104");
        var restore = () => { };
        rig.AccessGuest(104, guest =>
        {
            var apps = guest.Apps;
            restore = () => rig.AccessGuest(104, same => same.Apps = apps);
            guest.Apps = [new() { Name = "smbd", Ports = ["445"] }];
        });
        var args = new { guest = 104, check_timeout_s = 30 };
        AssertContainsAll(await rig.PlanTextAsync(Tool, args), "never rolls ci (104) back automatically");
        await ScheduleAsync(rig, args);

        restore();

        AssertResult(
            await WaitForEndAsync(rig, 104),
            GuestUpdateState.Failed,
            "schedule's plan had no automatic rollback"
        );
        Assert.Equal(0, await CountRollbacksAsync(rig, "pve3"));
    }

    [Fact]
    public async Task The_plan_of_a_schedule_promises_only_the_rollbacks_that_its_runs_make()
    {
        await using var rig = await StartAsync();
        const string Promise = "rolled back if";
        const string Later = "selected only later";

        var named = await PlanAsync(Tool, new { guest = 104 });
        AssertContainsAll(named, Promise, "an automatic rollback discards");
        Assert.DoesNotContain("without automatic rollback", named, StringComparison.Ordinal);

        var selected = await PlanAsync(Tool, new { selector = new { node = "pve3" } });
        Assert.Equal(2, selected.Split(Later).Length);

        var off = new { guest = 104, rollback = false };
        var job = new { title = "Updates", steps = new[] { new { tool = Tool, args = off } } };
        foreach (var plan in new[] { await PlanAsync(Tool, off), await PlanAsync("run_job", job) })
        {
            AssertContainsAll(plan, "Automatic rollback is off", "without automatic rollback");
            Assert.DoesNotContain(Promise, plan, StringComparison.Ordinal);
            Assert.DoesNotContain("rolls it back", plan, StringComparison.Ordinal);
        }

        async Task<string> PlanAsync(string tool, object args) =>
            $"{await rig.PreviewPlanAsync("create_schedule", new { tool, args, schedule = "0 3 * * *" })}";
    }

    [Fact]
    public async Task Compose_services_are_updated_and_a_failed_pull_or_a_rollback_leaves_the_old_tags()
    {
        await using var rig = await StartAsync();
        ListenOnLoopback(rig, 100);
        var simulator = rig.Cluster.Simulators[0];
        var project = new
        {
            guest = 100,
            packages = false,
            compose = true,
            check_timeout_s = 30,
        };
        var app = new
        {
            guest = 100,
            app = "shop-cache",
            check_timeout_s = 30,
        };

        var fault = await rig.FaultAsync("guest-dead-repository", "100");
        var blocked = await UpdateAsync(rig, project);
        AssertResult(blocked, GuestUpdateState.Blocked, "no such host");
        Assert.Null(blocked.Snapshot);
        rig.AccessGuest(100, guest => Assert.Empty(guest.AppVersions.MovedTags));
        await simulator.RemoveFaultAsync(fault, ToolRig.Cancellation);

        fault = await rig.FaultAsync("guest-bad-upgrade", "100");
        AssertResult(
            await UpdateAsync(rig, project),
            GuestUpdateState.RolledBack,
            "The container shop is not running."
        );
        rig.AccessGuest(100, guest => Assert.Empty(guest.AppVersions.MovedTags));
        await simulator.RemoveFaultAsync(fault, ToolRig.Cancellation);

        AssertResult(
            await UpdateAsync(rig, app),
            GuestUpdateState.Updated,
            "Updated cache in the Compose project shop."
        );
        AssertResult(await UpdateAsync(rig, app), GuestUpdateState.UpToDate, "Pinned to a version");
        rig.AccessGuest(100, guest =>
            Assert.Equal((PackageState.Outdated, "shop-cache"), (guest.Packages, guest.AppVersions.Updated.Single()))
        );
    }

    [Fact]
    public async Task Projects_with_hostile_labels_or_without_files_are_left_out()
    {
        await using var rig = await StartAsync();
        await rig.FaultAsync("app-hostile", "100");

        var plan = await rig.PlanTextAsync(Tool, new { guest = 100, compose = true });

        AssertContainsAll(
            plan,
            "updates cache (redis:8), shop (shop:1.4) of the Compose project shop",
            "Compose project (invalid name): its name"
        );
        Assert.DoesNotContain("$(reboot)", plan, StringComparison.Ordinal);
        await rig.AssertRefusedAsync(Tool, new { guest = 100, app = "--help" }, "Specify the name");
        await rig.AssertRefusedAsync(Tool, new { guest = 100, app = "nginx" }, "no running Compose service");
        await rig.AssertRefusedAsync(Tool, new { guest = 100, packages = false }, "Select packages");
        await rig.FaultAsync("app-compose-files-missing", "100");
        await rig.AssertRefusedAsync(Tool, new { guest = 100, app = "shop" }, "Portainer");
    }

    [Fact]
    public async Task A_community_script_is_announced_and_runs_on_a_schedule_only_by_choice()
    {
        await using var rig = await StartAsync();
        var simulator = rig.Cluster.Simulators[0];
        rig.AccessGuest(104, guest => guest.Apps = [
                new()
                {
                    Name = "jellyfin",
                    Script = "jellyfin",
                    Version = "10.1",
                    Ports = ["8096"],
                },
            ]);
        var args = new { guest = 104, app = "jellyfin" };
        AssertContainsAll(await rig.PlanTextAsync(Tool, new { guest = 102, community_script = true }), "runs as root");
        AssertContainsAll(await rig.PlanTextAsync(Tool, args), "downloaded from the internet", "runs as root");

        await ScheduleAsync(rig, args);
        AssertResult(await WaitForEndAsync(rig, 104), GuestUpdateState.Skipped, "does not cover a community script");
        var fault = await rig.FaultAsync("guest-dead-repository", "104");
        AssertResult(await UpdateAsync(rig, args), GuestUpdateState.Blocked, "could not be downloaded");
        await simulator.RemoveFaultAsync(fault, ToolRig.Cancellation);
        fault = await rig.FaultAsync("app-script-exit", "104", ("code", "113"));
        AssertResult(await UpdateAsync(rig, args), GuestUpdateState.Skipped, "too little CPU or memory");
        await simulator.RemoveFaultAsync(fault, ToolRig.Cancellation);
        AssertResult(await UpdateAsync(rig, args), GuestUpdateState.Updated, "of jellyfin (10.1 to 10.1.1)");
    }

    [Theory]
    [InlineData(true, GuestUpdateState.RolledBack, 2, "After the rollback: Running as before")]
    [InlineData(false, GuestUpdateState.Failed, 1, "--force 1 && qm start 104")]
    public async Task A_backup_is_restored_over_its_guest_only_after_a_restore_test(
        bool boots,
        GuestUpdateState expected,
        int restores,
        string text
    )
    {
        await using var rig = await StartAsync();
        rig.AccessGuest(104, guest => guest.Config["scsi0"] = "nfs:104/vm-104-disk-0.raw,size=1G");
        await rig.FaultAsync("guest-bad-upgrade", "104");
        if (!boots)
        {
            await rig.FaultAsync("restore-fail", "104");
        }

        var update = await UpdateAsync(rig, new { guest = 104, check_timeout_s = 30 });

        AssertResult(update, expected, $"backup {update.Backup}", text);
        Assert.Equal(restores, await CountRollbacksAsync(rig, "pve3", "qmrestore"));
        rig.AccessGuest(104, guest =>
            Assert.Equal((true, boots), (guest.Running, guest.Packages is PackageState.Outdated))
        );
    }

    [Fact]
    public async Task Nothing_is_updated_without_the_backup_and_no_other_backup_is_deleted()
    {
        const string Backups = "/nodes/pve1/storage/nfs/content?content=backup&vmid=100";
        await using var rig = await StartAsync();
        rig.ConfigureAsRoot(100, ("scsi1", "/dev/sdb,backup=0"));
        await rig.SendToProxmoxAsync(HttpMethod.Put, "/cluster/backup/backup-3f6c1a70-41d2", ("enabled", "0"));
        var before = (await rig.GetFromProxmoxAsync(Backups)).GetRawText();
        var args = new { guest = 100 };
        AssertContainsAll(await rig.PlanTextAsync(Tool, args), "create a backup", "does not cover: scsi1 (/dev/sdb)");
        AssertContainsAll(
            await rig.PlanTextAsync(Tool, new { guest = 104, check_timeout_s = 600 }),
            "have 600 seconds to start"
        );
        var fault = await rig.FaultAsync("backup-fail", "100");

        AssertResult(await UpdateAsync(rig, args), GuestUpdateState.Blocked, "The backup to nfs");
        rig.AccessGuest(100, guest => Assert.Equal(PackageState.Outdated, guest.Packages));
        await rig.Cluster.Simulators[0].RemoveFaultAsync(fault, ToolRig.Cancellation);

        AssertResult(await UpdateAsync(rig, args), GuestUpdateState.Updated, "is kept for 3 days");
        await rig.JumpToAsync(rig.GetNow().AddDays(3).AddMinutes(1));
        await rig.Cluster.Server.Time.RunForAsync(TimeSpan.FromMinutes(1), ClockStep);
        Assert.Equal(before, (await rig.GetFromProxmoxAsync(Backups)).GetRawText());
    }

    [Fact]
    public async Task A_guest_that_recovers_during_the_restore_test_is_not_restored()
    {
        await using var rig = await StartAsync();
        rig.AccessGuest(104, guest => guest.Config["scsi0"] = "nfs:104/vm-104-disk-0.raw,size=1G");
        await rig.FaultAsync("guest-bad-upgrade", "104");
        await rig.ApproveAsync(Tool, new { guest = 104, check_timeout_s = 30 });
        await WaitForAsync(rig, update => update.Message is "Testing the backup.");

        rig.AccessGuest(104, guest => guest.Packages = PackageState.Upgraded);

        AssertResult(await WaitForEndAsync(rig, 104), GuestUpdateState.Updated, "Running as before");
        Assert.Equal(1, await CountRollbacksAsync(rig, "pve3", "qmrestore"));
    }

    [Fact]
    public async Task A_container_that_is_stopped_during_the_backup_is_not_compared()
    {
        await using var rig = await StartAsync();
        rig.ConfigureAsRoot(100, ("scsi1", "/dev/sdb,backup=0"));
        await rig.ApproveAsync(
            Tool,
            new
            {
                guest = 100,
                reboot = false,
                check_timeout_s = 30,
            }
        );
        await WaitForAsync(rig, update => update.Step is GuestUpdateStep.Snapshot);

        await rig.FaultAsync("app-stopped", "100", ("app", "shop-cache"));

        var result = await WaitForEndAsync(rig, 100);
        AssertResult(result, GuestUpdateState.Updated, "Running as before");
        Assert.DoesNotContain("shop-cache", result.Message, StringComparison.Ordinal);
    }

    private static async Task ScheduleAsync(ToolRig rig, object args)
    {
        var schedule = $"{rig.Cluster.Server.Time.GetUtcNow().AddMinutes(2):yyyy-MM-ddTHH:mm}";
        await rig.WaitForSuccessAsync(
            await rig.ApproveAsync(
                "create_schedule",
                new
                {
                    tool = Tool,
                    args,
                    schedule,
                    time_zone = "UTC",
                }
            )
        );
    }
}
