using System.Net;
using System.Text.Json;
using Jarvis.Integrations.Clusters;
using Jarvis.Maintenance.Updates;
using Jarvis.Operations.Guests;
using Jarvis.Server.Tests.Operations;
using Microsoft.Extensions.DependencyInjection;
using static Jarvis.Server.Tests.Maintenance.Updates.GuestUpdateRig;

namespace Jarvis.Server.Tests.Maintenance.Updates;

/// <summary>Updates of the simulated VMs 102 (db) and 104 (ci), and of the container 101 (dns).</summary>
[WithWorkers(WorkerGroups.Incidents | WorkerGroups.Automation | WorkerGroups.Apps)]
public sealed class GuestUpdateTests
{
    /// <summary>Answers for a container whose upgrade breaks its service. It runs none of the commands.</summary>
    private const string PctStub = """
        here=$(dirname "$0")
        printf '%s\n' "$*" >> "$here/pct.log"
        case "$*" in
          *os-release*) printf 'ID=debian\nnas:/zones /mnt/zones nfs4 ro 0 0\n';;
          *"sh -s") cat > /dev/null; printf 'jarvis-apps 1\nsection services ok\nsection ports ok\nsection docker absent\nsection podman absent\nend\n';;
          *--simulate*) echo "Inst unbound [1.0] (1.1 Debian:13.2/stable [amd64])";;
          *systemd-run*) touch "$here/broken";;
          *SubState*) echo SubState=exited;;
          *is-active*) [ ! -e "$here/broken" ] || { echo failed; exit 3; }; echo active;;
        esac
        """;

    private static readonly object BothGuests = new { names = new[] { 102, 104 } };

    [Fact]
    public async Task The_plan_warns_of_data_loss_and_names_what_it_compares_and_skips()
    {
        await using var rig = await StartAsync(102);

        var plan = await rig.PlanTextAsync(Tool, new { selector = new { names = new[] { 102, 104, 105 } } });

        Assert.Contains("discards everything written to its disks since the snapshot", plan, StringComparison.Ordinal);
        AssertContainsAll(
            plan,
            "compares these in ci (104) before and after the update: 2 services (ssh, nginx), 1 container (gitea)",
            "Its 1 service check must pass",
            "A rollback of ci (104) also discards the new data of all its containers: gitea."
        );
        Assert.Contains("Skipped spare (105): It is not running.", plan, StringComparison.Ordinal);
        await rig.AssertRefusedAsync(Tool, new { guest = 105 }, "not running");
        await rig.AssertRefusedAsync(Tool, new { }, "either guest or selector");
        Assert.Contains("The snapshot is deleted 3 days after a verified change", plan, StringComparison.Ordinal);
    }

    [Fact]
    [CoversTools(Tool)]
    [Trait(TestLevel.Name, TestLevel.Full)]
    public async Task A_good_update_is_kept_and_one_that_breaks_the_service_is_rolled_back()
    {
        await using var rig = await StartAsync(102, 104);
        await rig.FaultAsync("guest-bad-upgrade", "104");

        var run = await rig.ApproveAsync(Tool, new { selector = BothGuests, check_timeout_s = 60 });
        var outcome = await rig.WaitForRunAsync(run, ClockStep);

        Assert.Equal("failed", outcome.GetProperty("outcome").GetString());
        Assert.StartsWith(
            "Updated 1 of 2 guests. Rolled back: ci (104): Rolled back",
            outcome.GetProperty("why").GetString(),
            StringComparison.Ordinal
        );
        Assert.Equal(
            "the update broke ci (104), which was rolled back",
            outcome.GetProperty("verification").GetProperty("detail").GetString()
        );
        var (good, bad) = (await WaitForEndAsync(rig, 102), await WaitForEndAsync(rig, 104));
        Assert.Equal((GuestUpdateState.Updated, true), (good.State, good.Rebooted));
        Assert.Equal(GuestUpdateState.RolledBack, bad.State);
        Assert.Contains("The service checks pass again.", bad.Message, StringComparison.Ordinal);
        Assert.Equal((0, 1), (await CountRollbacksAsync(rig, "pve2"), await CountRollbacksAsync(rig, "pve3")));
        await WaitForEventAsync(rig, "guest-update.rolled-back");
    }

    [Theory]
    [Trait(TestLevel.Name, TestLevel.Full)]
    [InlineData("guest-bad-upgrade", false, false, GuestUpdateState.Failed)]
    [InlineData("guest-service-down", false, true, GuestUpdateState.Updated)]
    [InlineData("guest-bad-upgrade", true, false, GuestUpdateState.Failed)]
    [InlineData("guest-upgrade-fails", true, true, GuestUpdateState.Failed)]
    [InlineData("guest-service-down", true, true, GuestUpdateState.Blocked)]
    public async Task A_rollback_needs_approval_and_something_that_the_update_broke(
        string fault,
        bool hasCheck,
        bool rollback,
        GuestUpdateState expected
    )
    {
        await using var rig = await StartAsync(hasCheck ? [104] : []);
        await rig.FaultAsync(fault, "104");

        await rig.ApproveAsync(
            Tool,
            new
            {
                guest = 104,
                rollback,
                check_timeout_s = 60,
            }
        );

        var update = await WaitForEndAsync(rig, 104);
        Assert.True(update.State == expected, $"{update.State}: {update.Message}");
        Assert.Equal(expected is GuestUpdateState.Blocked, update.Snapshot is null);
        Assert.Equal(0, await CountRollbacksAsync(rig, "pve3"));
    }

    [Fact]
    [Trait(TestLevel.Name, TestLevel.Full)]
    public async Task An_unknown_check_result_never_causes_a_rollback()
    {
        await using var rig = await StartAsync(104);
        await StartBadUpdateAsync(rig);

        await rig.FaultAsync("guest-hang", "104");

        Assert.Equal(GuestUpdateState.Unknown, (await WaitForEndAsync(rig, 104)).State);
        Assert.Equal(0, await CountRollbacksAsync(rig, "pve3"));
    }

    [Fact]
    public async Task A_guest_that_is_protected_during_its_update_is_not_rolled_back()
    {
        await using var rig = await StartAsync(104);
        await StartBadUpdateAsync(rig);

        await rig.PutToProxmoxAsync("/nodes/pve3/qemu/104/config", ("tags", "jarvis-protected"));

        AssertResult(await WaitForEndAsync(rig, 104), GuestUpdateState.Failed, "(104) is protected");
        Assert.Equal(0, await CountRollbacksAsync(rig, "pve3"));
    }

    [Fact]
    public async Task A_running_update_is_listed_with_its_stage_as_work_on_its_guest()
    {
        await using var rig = await StartAsync(104);
        var cluster = rig.Cluster.Clusters.Only!;
        var reader = rig.Cluster.Server.Services.GetRequiredService<RunningWorkReader>();
        var update = await StartBadUpdateAsync(rig);
        await rig.TickAsync();

        var work = reader.Read(cluster);

        var action = Assert.Single(work.OnGuest(cluster.Current.Guest(104)!).Actions);
        Assert.Equal((update.AuditId, Tool, "Verifying the update."), (action.AuditId, action.Tool, action.Stage));
        Assert.Empty(work.OnGuest(cluster.Current.Guest(102)!).Actions);
        Assert.Empty(work.OnNode("pve3").Actions);
    }

    [Fact]
    [Trait(TestLevel.Name, TestLevel.Full)]
    public async Task An_update_that_a_restart_interrupted_is_reported_and_not_rolled_back()
    {
        await using var rig = await StartAsync(104);
        var running = await StartBadUpdateAsync(rig);
        Assert.True(rig.Cluster.Server.Services.GetRequiredService<GuestSnapshotLock>().IsHeld(running.Cluster, 104));

        await rig.Cluster.RestartAsync();

        await WaitForEventAsync(rig, "guest-update.interrupted");
        var update = await WaitForEndAsync(rig, 104);
        Assert.Equal(GuestUpdateState.Interrupted, update.State);
        Assert.Contains(running.Snapshot!, update.Message, StringComparison.Ordinal);
        Assert.Equal(0, await CountRollbacksAsync(rig, "pve3"));
    }

    [Fact]
    [Trait(TestLevel.Name, TestLevel.Full)]
    public async Task A_schedule_rolls_back_each_guest_that_its_update_breaks()
    {
        await using var rig = await StartAsync(102, 104);
        rig.AccessGuest(102, guest => guest.Apps = [new() { Name = "nginx", Ports = ["127.0.0.1:80"] }]);
        await rig.FaultAsync("guest-bad-upgrade", "102");
        await rig.FaultAsync("guest-bad-upgrade", "104");
        var args = new
        {
            selector = BothGuests,
            stop_at_failure = false,
            check_timeout_s = 60,
        };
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

        Assert.Equal(GuestUpdateState.RolledBack, (await WaitForEndAsync(rig, 102)).State);
        Assert.Equal(GuestUpdateState.RolledBack, (await WaitForEndAsync(rig, 104)).State);
        Assert.Equal((1, 1), (await CountRollbacksAsync(rig, "pve2"), await CountRollbacksAsync(rig, "pve3")));
    }

    [Fact]
    [Trait(TestLevel.Name, TestLevel.Full)]
    public async Task A_container_is_updated_through_its_node_and_rolled_back()
    {
        await using var host = await HostRig.StartAsync(null, ("Auth:AccessMinutes", "60"));
        var rig = host.Tools;
        host.Host.AddStub("pct", PctStub);
        await AddCheckAsync(rig, 101);
        var args = new { guest = 101, check_timeout_s = 30 };
        Assert.Contains("not cover: /mnt/zones (nfs4)", await rig.PlanTextAsync(Tool, args), StringComparison.Ordinal);

        await rig.ApproveAsync(Tool, args);
        await WaitForAsync(rig, u => u.Step is GuestUpdateStep.Rollback || !u.IsUnfinished());
        File.Delete(Path.Combine(host.Host.StubFolder, "broken"));

        var update = await WaitForEndAsync(rig, 101);
        Assert.True(update is { State: GuestUpdateState.RolledBack, Rebooted: true }, update.Message);
        Assert.Contains("The service checks pass again.", update.Message, StringComparison.Ordinal);
        Assert.Equal(1, await CountRollbacksAsync(rig, "pve1", "vzrollback"));
        var status = await rig.GetFromProxmoxAsync("/nodes/pve1/lxc/101/status/current");
        Assert.Equal("running", status.GetProperty("status").GetString());
        Assert.All(
            await File.ReadAllLinesAsync(Path.Combine(host.Host.StubFolder, "pct.log"), ToolRig.Cancellation),
            line => Assert.StartsWith("exec 101 -- ", line, StringComparison.Ordinal)
        );
    }

    [Fact]
    [Trait(TestLevel.Name, TestLevel.Full)]
    public async Task A_container_with_a_bind_mount_is_backed_up_and_left_for_root_to_restore()
    {
        await using var host = await HostRig.StartAsync(null, ("Auth:AccessMinutes", "60"));
        var rig = host.Tools;
        host.Host.AddStub("pct", PctStub);
        rig.ConfigureAsRoot(101, ("mp0", "/tank/zones,mp=/srv/zones"));
        await AddCheckAsync(rig, 101);
        var args = new
        {
            guest = 101,
            backup_storage = "nfs",
            check_timeout_s = 30,
        };
        AssertContainsAll(
            await rig.PlanTextAsync(Tool, args),
            "The backup of dns (101) does not cover: mp0 (/tank/zones), /mnt/zones (nfs4).",
            "never rolls dns (101) back automatically"
        );

        var update = await UpdateAsync(rig, args);

        AssertResult(
            update,
            GuestUpdateState.Failed,
            $"`pct stop 101; pct restore 101 {update.Backup} --storage local-lvm --force 1 && pct start 101`"
        );
        Assert.Equal(0, await CountRollbacksAsync(rig, "pve1", "vzrestore"));
    }

    [Fact]
    [Trait(TestLevel.Name, TestLevel.Full)]
    public async Task The_kill_switch_ends_the_run_without_a_rollback_and_skips_the_remaining_guests()
    {
        await using var rig = await StartAsync(102, 104);
        await rig.FaultAsync("guest-bad-upgrade", "102");
        await rig.ApproveAsync(Tool, new { selector = BothGuests, check_timeout_s = 90 });
        var running = await WaitForAsync(rig, u => u.Step is GuestUpdateStep.Verify);

        await rig.SendAsync("""{"active":true}""", path: "/api/monitor/killswitch", method: HttpMethod.Put);

        await WaitForEventAsync(rig, "guest-update.interrupted");
        Assert.Equal(GuestUpdateState.Interrupted, (await WaitForEndAsync(rig, 102)).State);
        var next = await WaitForEndAsync(rig, 104);
        Assert.True(next is { State: GuestUpdateState.Skipped, Snapshot: null }, next.Message);
        Assert.Equal(0, await CountRollbacksAsync(rig, "pve2"));
        Assert.False(rig.Cluster.Server.Services.GetRequiredService<GuestSnapshotLock>().IsHeld(running.Cluster, 102));
    }

    [Fact]
    [Trait(TestLevel.Name, TestLevel.Full)]
    public async Task A_newer_ZFS_snapshot_prevents_the_rollback_and_is_kept()
    {
        const string snapshots = "/nodes/node002/qemu/101/snapshot";
        await using var rig = await ActionTestSupport.StartAsync(
            new()
            {
                Scenario = "fleet",
                Nodes = 2,
                Guests = 2,
            }
        );
        await rig.SetKeywordAsync();
        await AddCheckAsync(rig, 101);
        ListenOnLoopback(rig, 101);
        var running = await StartBadUpdateAsync(rig, 101);

        var listed = (await rig.GetFromProxmoxAsync(snapshots)).EnumerateArray();
        var created = listed.Single(s => s.GetProperty("name").GetString() == running.Snapshot);
        Assert.Equal("Created before an update", created.GetProperty("description").GetString()?.Trim());

        await rig.RunInProxmoxAsync(snapshots, ("snapname", "manual"));

        var update = await WaitForEndAsync(rig, 101);
        Assert.True(update.State is GuestUpdateState.Failed, update.Message);
        Assert.Contains("Delete manual first.", update.Message, StringComparison.Ordinal);
        Assert.Equal(0, await CountRollbacksAsync(rig, "node002"));
        Assert.Equal(
            ["current", running.Snapshot, "manual"],
            (await rig.GetFromProxmoxAsync(snapshots))
                .EnumerateArray()
                .Select(s => s.GetProperty("name").GetString())
                .Order(StringComparer.Ordinal)
        );
    }

    [Fact]
    [Trait(TestLevel.Name, TestLevel.Full)]
    public async Task A_refused_reboot_is_reported_and_the_checks_still_decide_on_the_rollback()
    {
        await using var rig = await StartAsync(102, 104);
        await rig.FaultAsync("guest-bad-upgrade", "104");
        await rig.FaultAsync("errors", "*", ("path", "/nodes/pve2/qemu/102/status/reboot"), ("status", "403"));
        await rig.FaultAsync("errors", "*", ("path", "/nodes/pve3/qemu/104/status/reboot"), ("status", "403"));

        await rig.ApproveAsync(
            Tool,
            new
            {
                selector = BothGuests,
                stop_at_failure = false,
                check_timeout_s = 30,
            }
        );

        var (good, bad) = (await WaitForEndAsync(rig, 102), await WaitForEndAsync(rig, 104));
        Assert.True(good is { State: GuestUpdateState.Failed, Rebooted: false }, good.Message);
        Assert.Contains("The service checks pass.", good.Message, StringComparison.Ordinal);
        Assert.True(bad.State is GuestUpdateState.RolledBack, bad.Message);
    }

    [Fact]
    [Trait(TestLevel.Name, TestLevel.Full)]
    public async Task A_scoped_user_sees_only_the_results_of_guests_in_the_scope()
    {
        await using var rig = await StartAsync();
        var user = new
        {
            name = "pat",
            role = "operator",
            password = TestServer.Password,
            scope = new { pools = new[] { "prod" } },
        };
        var (status, _) = await rig.SendAsync(JsonSerializer.Serialize(user), path: "/api/users");
        Assert.Equal(HttpStatusCode.Created, status);
        await rig.ApproveAsync(Tool, new { selector = BothGuests });
        await WaitForEndAsync(rig, 104);

        rig.Cluster.Signed = await rig.Cluster.Server.SignInAsync("pat");

        var items = (await rig.Cluster.RequestAsync("/api/guest-updates")).GetProperty("items");
        Assert.Equal(102, Assert.Single(items.EnumerateArray()).GetProperty("vmid").GetInt32());
    }

    [Fact]
    [Trait(TestLevel.Name, TestLevel.Full)]
    public async Task Without_a_reboot_the_services_are_restarted_and_a_pending_reboot_is_reported()
    {
        await using var rig = await StartAsync(102, 104);
        await rig.FaultAsync("guest-dead-repository", "104");

        await rig.ApproveAsync(Tool, new { guest = 102, reboot = false });
        var kernel = await WaitForEndAsync(rig, 102);
        await rig.ApproveAsync(
            Tool,
            new
            {
                guest = 104,
                security_only = true,
                skip_failed_repositories = true,
            }
        );
        var library = await WaitForEndAsync(rig, 104);

        Assert.True(
            kernel is { State: GuestUpdateState.Updated, Rebooted: false, RestartPending: true },
            kernel.Message
        );
        Assert.Contains("Restarted nginx. A reboot is pending", kernel.Message, StringComparison.Ordinal);
        Assert.True(
            library is { State: GuestUpdateState.Updated, Packages: 1, RestartPending: false },
            library.Message
        );
        Assert.Contains("Restarted nginx. Skipped repositories", library.Message, StringComparison.Ordinal);
    }

    [Fact]
    [Trait(TestLevel.Name, TestLevel.Full)]
    public async Task A_half_configured_or_locked_guest_is_blocked_instead_of_up_to_date()
    {
        await using var rig = await StartAsync();
        await rig.FaultAsync("guest-upgrade-fails", "102");
        await rig.FaultAsync("guest-apt-locked", "104");
        await rig.WaitForRunAsync(await rig.ApproveAsync(Tool, new { guest = 102 }), ClockStep);

        var run = await rig.WaitForRunAsync(await rig.ApproveAsync(Tool, new { selector = BothGuests }), ClockStep * 5);

        Assert.Matches(
            "Not updated. db .* half-configured packages: openssl.* Not updated. Another package manager",
            run.GetProperty("why").GetString()
        );
    }
}
