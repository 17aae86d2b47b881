using System.Net;
using System.Text.Json;
using Jarvis.Maintenance.Backups;
using Jarvis.Monitoring.Problems;
using Jarvis.Server.Tests.Automation.Jobs;
using Jarvis.Server.Tests.Automation.Schedules;
using Jarvis.Server.Tests.Gate.Hosting;
using Jarvis.Server.Tests.Maintenance.Backups;
using Jarvis.Server.Tests.Operations;
using Microsoft.Data.Sqlite;
using Microsoft.Extensions.DependencyInjection;
using static Jarvis.Server.Tests.Integrations.Clusters.ReuseRig;

namespace Jarvis.Server.Tests.Integrations.Clusters;

/// <summary>A guest is deleted in Proxmox, and a new one gets its VMID.</summary>
[WithWorkers(WorkerGroups.Incidents | WorkerGroups.Automation)]
public sealed class ReusedVmidTests
{
    [Theory]
    [InlineData(Vm, false)]
    [InlineData(Container, true)]
    public async Task The_new_guest_inherits_nothing_and_the_old_one_can_be_restored(int vmid, bool whileJarvisIsOff)
    {
        await using var rig = await DeletionRig.StartAsync();
        await rig.AdvanceOneMinuteAsync();
        var step = new { tool = vmid == Vm ? "start_vm" : "start_container", args = new { guest = vmid } };
        var job = await rig.CompleteJobAsync(new { title = "Start", steps = new[] { step } });
        var undo = (await rig.GetReportAsync(job)).GetProperty("undo").GetProperty("args");
        await rig.AdvanceOneMinuteAsync();
        await rig.RunInProxmoxAsync(HttpMethod.Post, $"{GetPath(vmid)}/status/stop");
        var volume = await rig.BackUpAsync(vmid);
        await rig.AdvanceOneMinuteAsync();
        var key = await ConfigureAsync(rig, vmid);
        var oldTask = (await rig.ReadAsync("get_recent_tasks", new { guest = vmid })).List()[0].GetProperty("upid");
        var oldEvent = (await rig.GetAsync($"/api/events?target=guest/{vmid}")).List()[0].GetProperty("id").GetInt64();
        Assert.Equal(1, (await rig.GetCoverageAsync(vmid)).GetProperty("copies").GetInt32());
        var replacedAt = rig.Cluster.Server.Time.GetUtcNow();

        await (whileJarvisIsOff ? rig.RestartAsync(ReplaceAsync) : ReplaceAsync());
        await rig.AdvanceOneMinuteAsync();

        Assert.True(
            (await rig.GetAsync($"/api/jobs/{job.GetProperty("auditId")}")).GetProperty("hasReplacedGuest").GetBoolean()
        );
        var coverage = await rig.GetCoverageAsync(vmid);
        Assert.Equal(
            ("none", 0),
            (coverage.GetProperty("state").GetString(), coverage.GetProperty("copies").GetInt32())
        );
        Assert.EndsWith(
            "are of an earlier guest.",
            coverage.GetProperty("reason").GetString(),
            StringComparison.Ordinal
        );
        Assert.Empty((await rig.GetAsync("/api/service-checks")).List());
        Assert.Empty(await ListWindowsAsync(rig));
        Assert.Empty((await rig.GetAsync("/api/schedules")).List());
        var (_, granted) = await rig.CallAsync(GetStopTool(vmid), new { guest = vmid }, bearer: key, dryRun: true);
        Assert.Equal("NEEDS_HUMAN", granted.GetProperty("verdict").GetString());
        var report = Assert.Single((await rig.GetAsync("/api/events?type=vmid.reused")).List());
        Assert.Contains(
            $"later ({vmid}) is a new guest with the ID of {GetName(vmid)}",
            $"{report}",
            StringComparison.Ordinal
        );

        var pat = await AddScopedUserAsync(rig);
        foreach (var bearer in new[] { null, pat })
        {
            Assert.Empty((await rig.GetAsync($"/api/clusters/lab1/guests/{vmid}/backups", bearer)).List());
            var tasks = (await rig.ReadAsync("get_recent_tasks", new { guest = vmid }, bearer)).List();
            Assert.Equal(["create", "start"], tasks.Select(t => t.GetProperty("type").GetString()![2..]).Order());
            var events = (await rig.GetAsync($"/api/events?target=guest/{vmid}", bearer)).List();
            Assert.All(events, row => Assert.True(row.GetProperty("id").GetInt64() > oldEvent));
            foreach (var path in new[] { $"activity?target=guest/{vmid}", $"clusters/lab1/changes?vmid={vmid}" })
            {
                Assert.DoesNotContain(
                    GetName(vmid),
                    $"{await rig.GetAsync($"/api/{path}", bearer)}",
                    StringComparison.Ordinal
                );
            }

            var metrics = await rig.GetAsync($"/api/clusters/lab1/metrics/guest/{vmid}?range=hour", bearer);
            Assert.All(metrics.List("times"), time => Assert.True(time.GetInt64() >= replacedAt.ToUnixTimeSeconds()));
        }

        foreach (var path in new[] { "events", "activity", "clusters/lab1/changes", "clusters/lab1" })
        {
            var text = $"{await rig.GetAsync($"/api/{path}", pat)}";
            Assert.DoesNotContain($"{GetName(vmid)} ({vmid})", text, StringComparison.Ordinal);
            Assert.DoesNotContain($"{oldTask}", text, StringComparison.Ordinal);
        }

        var (logStatus, _) = await rig.SendAsync(
            "",
            pat,
            $"/api/clusters/lab1/tasks/{oldTask}/log",
            method: HttpMethod.Get
        );
        Assert.Equal(HttpStatusCode.NotFound, logStatus);
        var (_, refusal) = await rig.CallAsync("delete_backup", new { volume }, confirmed: true, pat);
        Assert.StartsWith("There is no volume", refusal.GetProperty("detail").GetString(), StringComparison.Ordinal);

        await rig.BackUpAsync(vmid);
        await rig.AdvanceOneMinuteAsync();
        Assert.Equal(1, (await rig.GetCoverageAsync(vmid)).GetProperty("copies").GetInt32());
        Assert.Equal([vmid], await rig.ListLostAsync());
        var plan = await rig.ReadAsync("plan_guest_restores");
        await rig.CompleteJobAsync(new { title = "Restore", steps = plan.GetProperty("steps") });
        await rig.AdvanceOneMinuteAsync();
        var guests = rig.Cluster.Clusters.Only!.Current;
        Assert.Equal(("later", GetName(vmid)), (guests.Guest(vmid)!.Name, guests.Guest(107)!.Name));
        Assert.Empty(await rig.ListLostAsync());
        var (undoStatus, _) = await rig.CallAsync("run_job", undo, confirmed: true);
        Assert.True(undoStatus >= HttpStatusCode.BadRequest, $"{undoStatus}");

        async Task ReplaceAsync()
        {
            await rig.DestroyAsync(vmid);
            await rig.CreateAsync(vmid, "later");
            await rig.RunInProxmoxAsync(HttpMethod.Post, $"{GetPath(vmid)}/status/start");
        }
    }

    [Theory]
    [Trait(TestLevel.Name, TestLevel.Full)]
    [InlineData(Container, false)]
    [InlineData(Vm, true)]
    public Task The_new_guest_inherits_nothing_in_the_other_combinations(int vmid, bool whileJarvisIsOff) =>
        The_new_guest_inherits_nothing_and_the_old_one_can_be_restored(vmid, whileJarvisIsOff);

    [Fact]
    public async Task A_container_that_is_created_again_with_its_name_and_MAC_address_is_new()
    {
        await using var rig = await ToolRig.StartAsync();
        await rig.BackUpAsync(Container);
        await ConfigureAsync(rig, Container);
        var network = (await rig.GetFromProxmoxAsync($"{GetPath(Container)}/config")).GetProperty("net0").GetString()!;

        await rig.DestroyAsync(Container);
        await rig.CreateAsync(Container, "files", ("net0", network));
        await rig.AdvanceOneMinuteAsync();

        Assert.Equal("none", (await rig.GetCoverageAsync(Container)).GetProperty("state").GetString());
        Assert.Empty((await rig.GetAsync("/api/schedules")).List());
        var planned = Assert.Single((await rig.ReadAsync("plan_guest_restores")).List("guests"));
        Assert.Contains("so it gets new addresses and the ID 107", $"{planned}", StringComparison.Ordinal);
    }

    [Theory]
    [InlineData(Vm)]
    [InlineData(Container)]
    public async Task An_edit_a_migration_and_a_restore_of_its_own_backup_keep_the_guest(int vmid)
    {
        await using var rig = await ToolRig.StartAsync();
        await rig.AdvanceOneMinuteAsync();
        var volume = await rig.BackUpAsync(vmid);
        await ConfigureAsync(rig, vmid);
        var ledger = rig.Cluster.Clusters.Only!.Ledger;
        var identity = ledger.Find(vmid)!.Last.Identity;
        (string, string)[] edit =
            vmid == Vm
                ? [("name", "renamed"), ("net0", "virtio,bridge=vmbr0"), ("smbios1", $"uuid={Guid.NewGuid()}")]
                : [("hostname", "renamed"), ("net0", "name=eth0,bridge=vmbr0")];

        await rig.PutToProxmoxAsync($"{GetPath(vmid)}/config", edit);
        await AssertKeptAsync();
        await rig.RestoreAsync(vmid, volume, vmid, ("force", "1"));
        await AssertKeptAsync();
        await rig.DestroyAsync(vmid);
        await rig.AdvanceOneMinuteAsync();
        await rig.RestoreAsync(vmid, volume, vmid);
        await AssertKeptAsync();
        await rig.RunInProxmoxAsync(HttpMethod.Post, $"{GetPath(vmid)}/migrate", ("target", "pve2"));
        await AssertKeptAsync();

        async Task AssertKeptAsync()
        {
            await rig.AdvanceOneMinuteAsync();
            Assert.Equal(identity, Assert.Single(ledger.Find(vmid)!.Tenures).Identity);
            Assert.Equal(1, (await rig.GetCoverageAsync(vmid)).GetProperty("copies").GetInt32());
            Assert.Single((await rig.GetAsync("/api/service-checks")).List());
            Assert.Single((await rig.GetAsync("/api/schedules")).List());
        }
    }

    [Fact]
    public async Task A_guest_that_may_be_another_loses_its_grants_and_backups_but_not_its_checks()
    {
        await using var rig = await ToolRig.StartAsync();
        await rig.AdvanceOneMinuteAsync();
        var volume = await rig.BackUpAsync(Container);
        var key = await ConfigureAsync(rig, Container);

        await rig.RestoreAsync(Container, volume, Container, ("force", "1"), ("unique", "1"));
        await rig.RunInProxmoxAsync(HttpMethod.Post, $"{GetPath(Container)}/status/start");
        await rig.AdvanceOneMinuteAsync();

        var coverage = await rig.GetCoverageAsync(Container);
        Assert.Equal("none", coverage.GetProperty("state").GetString());
        Assert.Contains(
            "Jarvis cannot tell whether",
            coverage.GetProperty("reason").GetString(),
            StringComparison.Ordinal
        );
        var (_, granted) = await rig.CallAsync("stop_container", new { guest = Container }, bearer: key, dryRun: true);
        Assert.Equal("NEEDS_HUMAN", granted.GetProperty("verdict").GetString());
        Assert.Single((await rig.GetAsync("/api/service-checks")).List());
    }

    [Fact]
    public async Task A_guest_that_is_destroyed_while_Jarvis_is_stopped_gets_one_event()
    {
        await using var rig = await ToolRig.StartAsync();
        await rig.AdvanceOneMinuteAsync();

        await rig.RestartAsync(() => rig.DestroyAsync(Vm));
        await rig.AdvanceOneMinuteAsync();
        await rig.RestartAsync(() => Task.CompletedTask);
        await rig.AdvanceOneMinuteAsync();

        var events = (await rig.GetAsync("/api/events?type=guest.destroyed")).GetProperty("items");
        Assert.Equal(
            "spare (105) was destroyed or hidden from the API token while Jarvis was not monitoring it.",
            Assert.Single(events.EnumerateArray()).GetProperty("summary").GetString()
        );
    }

    [Theory]
    [InlineData(true, 1)]
    [InlineData(false, 0)]
    public async Task A_guest_that_Jarvis_never_saw_gets_only_its_own_backups(bool isRestored, int copies)
    {
        await using var rig = await ToolRig.StartAsync();
        await rig.RestartAsync(async () =>
        {
            await rig.RestoreAsync(Container, await rig.BackUpAsync(Container), 120, ("unique", "1"));
            var volume = await rig.BackUpAsync(120);
            await rig.RunInProxmoxAsync(HttpMethod.Delete, "/nodes/pve3/lxc/120");
            await (
                isRestored
                    ? rig.RestoreAsync(Container, volume, 120)
                    : rig.RunInProxmoxAsync(
                        HttpMethod.Post,
                        $"{GetPath(Container)}/clone",
                        ("newid", "120"),
                        ("full", "1")
                    )
            );
        });
        await rig.AdvanceOneMinuteAsync();

        Assert.Equal(copies, (await rig.GetCoverageAsync(120)).GetProperty("copies").GetInt32());
    }

    [Fact]
    public async Task A_call_for_a_guest_that_was_replaced_since_the_last_poll_is_refused()
    {
        await using var rig = await ToolRig.StartAsync();
        await rig.LookAtAsync(Vm);

        // Changing the configuration takes no time, so no poll can notice it.
        rig.Cluster.Simulators[0]
            .Cluster.Read(cluster =>
            {
                var guest = cluster.Guests[Vm];
                guest.Config["meta"] = $"ctime={cluster.UnixTime}";
                guest.Config["net0"] = null;
                guest.SetUuids(1);
                return guest;
            });
        var (status, answer) = await rig.CallAsync("start_vm", new { guest = Vm });

        Assert.True(status >= HttpStatusCode.BadRequest, $"{answer}");
        Assert.Contains(
            "spare (105) no longer exists, and another guest has its ID",
            $"{answer}",
            StringComparison.Ordinal
        );
    }

    [Fact]
    public async Task A_lost_guest_is_not_hidden_by_an_older_copy_and_its_ID_is_not_suggested()
    {
        await using var rig = await ToolRig.StartAsync();
        await rig.RestoreAsync(Vm, await rig.BackUpAsync(Vm), 120, ("unique", "1"));
        await rig.AdvanceOneMinuteAsync();
        await rig.DestroyAsync(Vm);
        await rig.AdvanceOneMinuteAsync();

        Assert.Equal([Vm], await rig.ListLostAsync());
        var planned = Assert.Single((await rig.ReadAsync("plan_guest_restores")).List("guests"));
        Assert.Equal(Vm, planned.GetProperty("vmid").GetInt32());
        var choices = await rig.GetAsync("/api/clusters/lab1/nodes/pve3/provisioning-options");
        Assert.Equal(107, choices.GetProperty("nextVmid").GetInt32());
    }

    [Theory]
    [InlineData(Vm)]
    [InlineData(Container)]
    public async Task Pruning_keeps_the_last_backup_of_the_earlier_guest(int vmid)
    {
        await using var rig = await ToolRig.StartAsync();
        var volume = await ReplaceAfterBackupAsync(rig, vmid);
        await rig.PutToProxmoxAsync("/storage/nfs", ("prune-backups", "keep-last=1"));
        var args = new
        {
            guest = vmid,
            storage = "nfs",
            prune = true,
        };

        var (_, refusal) = await rig.CallAsync(
            "backup_guest",
            args,
            bearer: await AddScopedUserAsync(rig),
            dryRun: true
        );
        await rig.CompleteJobAsync(new { title = "Back up", steps = new[] { new { tool = "backup_guest", args } } });
        await rig.AdvanceOneMinuteAsync();
        await rig.CompleteJobAsync(new { title = "Back up", steps = new[] { new { tool = "backup_guest", args } } });

        Assert.Contains("also has backups of an earlier guest", $"{refusal}", StringComparison.Ordinal);
        Assert.DoesNotContain(volume, $"{refusal}", StringComparison.Ordinal);
        var backups = await rig.GetFromProxmoxAsync($"/nodes/pve3/storage/nfs/content?content=backup&vmid={vmid}");
        Assert.Equal(2, backups.GetArrayLength());
        var kept = Assert.Single(backups.EnumerateArray(), row => row.GetProperty("protected").GetInt32() == 1);
        Assert.Equal(volume, kept.GetProperty("volid").GetString());
    }

    [Fact]
    public async Task The_health_check_offers_to_protect_the_last_backup_of_the_earlier_guest()
    {
        await using var rig = await ToolRig.StartAsync();
        var volume = await ReplaceAfterBackupAsync(rig, Vm);

        var fix = Assert.Single(Assert.Single(await ScanAsync()).Proposals);
        Assert.Equal(("protect_backup", $$"""{"volume":"{{volume}}"}"""), (fix.Tool, fix.Arguments));
        var (status, _) = await rig.CallAsync(fix.Tool, JsonElement.Parse(fix.Arguments), confirmed: true);

        Assert.Equal(HttpStatusCode.OK, status);
        Assert.Empty(await ScanAsync());

        async Task<List<Recommendation>> ScanAsync()
        {
            await rig.AdvanceOneMinuteAsync();
            var services = rig.Cluster.Server.Services;
            var scan = ActivatorUtilities.CreateInstance<HealthScan>(services, rig.Cluster.Clusters.Only!);
            var step = services.GetServices<IHealthScanStep>().OfType<MissingBackupScan>().Single();
            await rig.Cluster.Server.Time.RunUntilAsync(
                step.RunAsync(scan, ToolRig.Cancellation),
                TimeSpan.FromSeconds(1)
            );
            return scan.Recommendations.FindAll(recommendation =>
                recommendation.Kind is EarlierGuestBackupRecommendation.Kind
            );
        }
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task Settings_of_a_guest_that_the_ledger_never_saw_do_not_pass_on(bool isReplacedAlready)
    {
        await using var rig = await ToolRig.StartAsync();
        var key = await ConfigureAsync(rig, Vm);
        await ConfigureAsync(rig, Container, keyName: "other");
        await rig.AdvanceOneMinuteAsync();

        await rig.RestartAsync(async () =>
        {
            await rig.DestroyAsync(Vm);
            await (isReplacedAlready ? CreateAsync() : Task.CompletedTask);
            await using var database = new SqliteConnection(
                $"Data Source={rig.Cluster.Folder.File("data/jarvis.db")};Pooling=false"
            );
            await database.OpenAsync(ToolRig.Cancellation);
            await using var command = new SqliteCommand("DELETE FROM vmid_records", database);
            await command.ExecuteNonQueryAsync(ToolRig.Cancellation);
        });
        await rig.AdvanceOneMinuteAsync();
        await (isReplacedAlready ? Task.CompletedTask : CreateAsync());
        await rig.AdvanceOneMinuteAsync();

        var (_, granted) = await rig.CallAsync("stop_vm", new { guest = Vm }, bearer: key, dryRun: true);
        Assert.Equal("NEEDS_HUMAN", granted.GetProperty("verdict").GetString());
        Assert.Equal([$"guest/{Container}"], await ListWindowsAsync(rig));
        Assert.Equal(isReplacedAlready ? 2 : 1, (await rig.GetAsync("/api/service-checks")).List().Count);
        var report = Assert.Single((await rig.GetAsync("/api/events?type=vmid.reused")).List());
        Assert.Contains(
            "later (105) is a new guest with the ID of an earlier guest",
            $"{report}",
            StringComparison.Ordinal
        );

        async Task CreateAsync()
        {
            await rig.CreateAsync(Vm, "later");
            await rig.RunInProxmoxAsync(HttpMethod.Post, $"{GetPath(Vm)}/status/start");
        }
    }

    [Fact]
    public async Task A_container_that_was_edited_beyond_recognition_while_Jarvis_was_off_keeps_its_checks()
    {
        await using var rig = await ToolRig.StartAsync();
        await ConfigureAsync(rig, Container);
        await rig.AdvanceOneMinuteAsync();

        await rig.RestartAsync(() =>
            rig.PutToProxmoxAsync(
                $"{GetPath(Container)}/config",
                ("hostname", "new"),
                ("net0", "name=eth0,bridge=vmbr0")
            )
        );
        await rig.AdvanceOneMinuteAsync();

        Assert.Single((await rig.GetAsync("/api/service-checks")).List());
        Assert.Single((await rig.GetAsync("/api/schedules")).List());
    }

    [Fact]
    public async Task A_scheduled_job_with_other_guests_is_paused_and_a_tag_schedule_continues()
    {
        await using var rig = await ToolRig.StartAsync();
        await rig.PutToProxmoxAsync($"{GetPath(Vm)}/config", ("tags", "nightly"));
        await rig.AdvanceOneMinuteAsync();
        var steps = new[] { Vm, Container }.Select(guest => new
        {
            tool = "backup_guest",
            args = new { guest, storage = "nfs" },
        });
        var job = await rig.ScheduleAsync("run_job", new { title = "Back up", steps }, "every night");
        var selector = new { tag = "nightly" };
        var byTag = await rig.ScheduleAsync("create_scheduled_snapshot", new { selector }, "every night");

        await rig.DestroyAsync(Vm);
        await rig.CreateAsync(Vm, "later", ("tags", "nightly"));
        await rig.AdvanceOneMinuteAsync();

        var paused = (await rig.GetAsync("/api/schedules"))
            .List()
            .ToDictionary(row => $"{row.GetProperty("id")}", row => row.GetProperty("paused").GetBoolean());
        Assert.Equal((true, false), (paused[job], paused[byTag]));
    }

    [Fact]
    public async Task A_deleted_guest_whose_restored_VMID_has_passed_on_can_be_restored_again()
    {
        await using var rig = await DeletionRig.StartAsync();
        var id = (await rig.RunApprovedAsync(new { guest = Vm, confirm_name = "spare" })).GetProperty("id").GetString();
        await rig.RunAsync("restore_deleted_guest", new { id }, confirmed: true);
        await rig.AdvanceOneMinuteAsync();
        Assert.Equal(Vm, Assert.Single(await rig.ListDeletedAsync()).GetProperty("restoredVmid").GetInt32());

        await rig.DestroyAsync(Vm);
        await rig.CreateAsync(Vm, "later");
        await rig.AdvanceOneMinuteAsync();

        Assert.Equal(
            JsonValueKind.Null,
            Assert.Single(await rig.ListDeletedAsync()).GetProperty("restoredVmid").ValueKind
        );
        await rig.RunAsync("restore_deleted_guest", new { id }, confirmed: true);
        await rig.AdvanceOneMinuteAsync();
        var guests = rig.Cluster.Clusters.Only!.Current;
        Assert.Equal(("later", "spare"), (guests.Guest(Vm)!.Name, guests.Guest(107)!.Name));
    }

    private static async Task<string> ReplaceAfterBackupAsync(ToolRig rig, int vmid)
    {
        await rig.AdvanceOneMinuteAsync();
        var volume = await rig.BackUpAsync(vmid);
        await rig.DestroyAsync(vmid);
        await rig.CreateAsync(vmid, "later");
        await rig.AdvanceOneMinuteAsync();
        return volume;
    }

    private static async Task<List<string>> ListWindowsAsync(ToolRig rig) =>
        [
            .. from window in (await rig.GetAsync("/api/monitor/windows")).EnumerateArray()
            where window.GetProperty("until").ValueKind is JsonValueKind.Null
            select $"{window.GetProperty("target")}",
        ];

    private static string GetStopTool(int vmid) => vmid == Vm ? "stop_vm" : "stop_container";

    /// <summary>Gives the guest a service check, a maintenance window, a schedule and a grant. Returns the API key.</summary>
    private static async Task<string> ConfigureAsync(ToolRig rig, int vmid, string keyName = "script")
    {
        var check = new
        {
            name = "Web",
            kind = "systemd",
            target = "nginx",
        };
        await rig.RequireAsync(HttpMethod.Post, "/api/service-checks", new { vmid, settings = check });
        var window = new
        {
            cluster = "lab1",
            target = $"guest/{vmid}",
            reason = "Rebuilding",
        };
        await rig.RequireAsync(HttpMethod.Post, "/api/monitor/windows", window);
        await rig.ScheduleAsync("backup_guest", new { guest = vmid, storage = "nfs" }, "every night");
        var grants = JsonElement.Parse(
            $$"""[{"tool":"{{GetStopTool(vmid)}}","targets":[{"cluster":"lab1","kind":"guest","id":"{{vmid}}"}]}]"""
        );
        var key = new
        {
            name = keyName,
            role = "operator",
            ceiling = "green",
            grants,
        };
        return await ApiKeyTests.AddAsync(rig.Cluster.Server, rig.Cluster.Signed.Access, key);
    }

    private static async Task<string> AddScopedUserAsync(ToolRig rig)
    {
        var scope = new { pools = (string[])["prod"] };
        var user = new
        {
            name = "pat",
            role = "operator",
            password = TestServer.Password,
            scope,
        };
        await rig.RequireAsync(HttpMethod.Post, "/api/users", user);
        return (await rig.Cluster.Server.SignInAsync("pat")).Access;
    }
}
