using System.Net;
using System.Text.Json;
using Jarvis.Integrations.Clusters;

namespace Jarvis.Server.Tests.Operations.Guests;

[WithWorkers(WorkerGroups.Automation)]
public sealed class MigrateAndCloneToolsTests
{
    [Theory]
    [InlineData(100, "pve2", "running", "qemu")]
    [InlineData(101, "pve3", "running", "lxc")]
    [InlineData(106, "pve1", "stopped", "lxc")]
    [CoversTools("migrate_guest")]
    public async Task Guest_is_migrated_and_keeps_its_power_state(int vmid, string target, string status, string kind)
    {
        await using var rig = await ToolRig.StartAsync();
        var before = await rig.GetGuestStatesAsync();

        await rig.RunAsync("migrate_guest", new { guest = vmid, target_node = target }, confirmed: true);

        var after = await rig.GetGuestStatesAsync();
        Assert.StartsWith($"{target} {status} ", after[vmid], StringComparison.Ordinal);
        Assert.Equal(before.Where(g => g.Key != vmid), after.Where(g => g.Key != vmid));
        await rig.Cluster.WaitForViewAsync(rig.Cluster.Clusters.All[0], v =>
            v.Guests.Any(g => g.Vmid == vmid && g.Node == target)
        );
        var now = await rig.GetFromProxmoxAsync($"/nodes/{target}/{kind}/{vmid}/status/current");
        Assert.False(now.TryGetProperty("lock", out _));
    }

    [Fact]
    public async Task Plan_states_the_downtime_and_whether_HA_performs_the_migration()
    {
        await using var rig = await ToolRig.StartAsync();
        var vm = await PlanAsync(rig, new { guest = 100, target_node = "pve3" });
        var container = await PlanAsync(rig, new { guest = 103, target_node = "pve3" });

        Assert.Contains("without downtime", vm.GetProperty("summary").GetString(), StringComparison.Ordinal);
        Assert.Contains(vm.GetWarningTexts().EnumerateArray(), w =>
            w.GetString() == "HA will perform the migration of web (100)."
        );
        Assert.Equal("up to 2 minutes at 100 MB/s", vm.GetProperty("duration").GetString());
        Assert.Equal("changes", vm.GetProperty("targets")[0].GetProperty("effect").GetString());
        Assert.Contains("with a restart", container.GetProperty("summary").GetString(), StringComparison.Ordinal);
        Assert.Equal("interrupts", container.GetProperty("targets")[0].GetProperty("effect").GetString());
        Assert.Contains(container.GetWarningTexts().EnumerateArray(), w =>
            w.GetString()!.Contains("copied over the network", StringComparison.Ordinal)
        );
    }

    [Fact]
    public async Task Invalid_migrate_and_clone_requests_are_refused()
    {
        await using var rig = await ToolRig.StartAsync();
        (string Body, HttpStatusCode Status, string Code)[] cases =
        [
            (
                """{"tool":"migrate_guest","args":{"guest":102,"target_node":"pve2"},"confirmed":true}""",
                HttpStatusCode.Conflict,
                "DENY_STATE"
            ),
            (
                """{"tool":"migrate_guest","args":{"guest":102,"target_node":"pve3","online":false},"confirmed":true}""",
                HttpStatusCode.Conflict,
                "DENY_STATE"
            ),
            (
                """{"tool":"migrate_guest","args":{"guest":102,"target_node":"pve9"},"confirmed":true}""",
                HttpStatusCode.BadRequest,
                "DENY_ARGS"
            ),
            (
                """{"tool":"clone_guest","args":{"guest":102,"name":"copy","full":false},"confirmed":true}""",
                HttpStatusCode.Conflict,
                "DENY_STATE"
            ),
            (
                """{"tool":"clone_guest","args":{"guest":102,"name":"copy","new_vmid":105},"confirmed":true}""",
                HttpStatusCode.Conflict,
                "DENY_STATE"
            ),
            (
                """{"tool":"clone_guest","args":{"guest":102,"name":"copy","target_node":"pve3"},"confirmed":true}""",
                HttpStatusCode.Conflict,
                "DENY_STATE"
            ),
            (
                """{"tool":"clone_guest","args":{"guest":103,"name":"copy"},"confirmed":true}""",
                HttpStatusCode.Conflict,
                "DENY_STATE"
            ),
            (
                """{"tool":"clone_guest","args":{"guest":102,"name":"a b"},"confirmed":true}""",
                HttpStatusCode.Conflict,
                "DENY_STATE"
            ),
        ];
        foreach (var (body, status, code) in cases)
        {
            await rig.AssertDeniedAsync(status, code, body);
        }
    }

    [Fact]
    public async Task Cloud_init_drive_migrates_but_a_local_ISO_blocks_the_migration()
    {
        await using var rig = await ToolRig.StartAsync();
        await rig.SendToProxmoxAsync(HttpMethod.Delete, "/cluster/ha/resources/vm:100");
        await rig.PutToProxmoxAsync("/nodes/pve1/qemu/100/config", ("ide2", "local-lvm:cloudinit"));
        await rig.Cluster.WaitForViewAsync(rig.Cluster.Clusters.All[0], v =>
            v.Guests.Any(g => g is { Vmid: 100, HaState: null })
        );

        await rig.RunAsync("migrate_guest", new { guest = 100, target_node = "pve2" }, confirmed: true);

        Assert.StartsWith("pve2 running ", (await rig.GetGuestStatesAsync())[100], StringComparison.Ordinal);
        Assert.Contains(
            "vm-100-cloudinit",
            (await rig.GetFromProxmoxAsync("/nodes/pve2/storage/local-lvm/content")).ToString(),
            StringComparison.Ordinal
        );
        await rig.PutToProxmoxAsync(
            "/nodes/pve2/qemu/100/config",
            ("ide2", "local:iso/debian-13.2.0-amd64-netinst.iso,media=cdrom")
        );
        await rig.AssertDeniedAsync(
            HttpStatusCode.Conflict,
            "DENY_STATE",
            """{"tool":"migrate_guest","args":{"guest":100,"target_node":"pve1"},"confirmed":true}"""
        );
    }

    [Fact]
    public async Task Running_VM_with_local_disks_and_snapshots_migrates_only_to_its_replica()
    {
        await using var rig = await ToolRig.StartAsync();
        await rig.AssertDeniedAsync(
            HttpStatusCode.Conflict,
            "DENY_STATE",
            """{"tool":"migrate_guest","args":{"guest":102,"target_node":"pve1"},"confirmed":true}"""
        );
        Assert.Contains(
            "without downtime",
            (await PlanAsync(rig, new { guest = 102, target_node = "pve3" })).GetProperty("summary").GetString(),
            StringComparison.Ordinal
        );
    }

    [Fact]
    public async Task Migration_is_refused_if_the_target_lacks_the_storage()
    {
        await using var rig = await ToolRig.StartAsync();
        var simulator = rig.Cluster.Simulators[0];
        await simulator.AddFaultAsync(
            "storage-offline",
            "local-lvm",
            new Dictionary<string, string> { ["node"] = "pve3" },
            ToolRig.Cancellation
        );
        await rig.Cluster.WaitForViewAsync(rig.Cluster.Clusters.All[0], v =>
            v.Storages.Any(s => s.Id == "pve3/local-lvm" && s.Status is not StorageStatus.Available)
        );

        await rig.AssertDeniedAsync(
            HttpStatusCode.Conflict,
            "DENY_STATE",
            """{"tool":"migrate_guest","args":{"guest":102,"target_node":"pve3"},"confirmed":true}"""
        );
    }

    [Theory]
    [InlineData(900, null, 107, "pve1")]
    [InlineData(106, "pve2", 300, "pve2")]
    [CoversTools("clone_guest")]
    public async Task Clone_is_created_and_the_source_is_unchanged(int vmid, string? target, int newVmid, string node)
    {
        await using var rig = await ToolRig.StartAsync();
        var before = await rig.GetGuestStatesAsync();

        var answer = await rig.RunAsync(
            "clone_guest",
            target is null
                ? new { guest = vmid, name = "copy" }
                : (object)
                    new
                    {
                        guest = vmid,
                        name = "copy",
                        new_vmid = newVmid,
                        target_node = target,
                    },
            confirmed: true
        );

        var after = await rig.GetGuestStatesAsync();
        Assert.Contains($"\"vmid\":{newVmid}", answer.GetProperty("result").ToString(), StringComparison.Ordinal);
        Assert.StartsWith($"{node} stopped ", after[newVmid], StringComparison.Ordinal);
        Assert.Equal(before, after.Where(g => g.Key != newVmid));
        Assert.NotNull(rig.Cluster.Clusters.All[0].Current.Guest(newVmid));
        await rig.Cluster.WaitForViewAsync(rig.Cluster.Clusters.All[0], v =>
            v.Guests.Any(g => g.Vmid == newVmid && g.Name == "copy")
        );
    }

    [Fact]
    [CoversTools("evacuate_node")]
    public async Task Evacuation_migrates_all_guests_to_other_nodes()
    {
        await using var rig = await ToolRig.StartAsync();
        var before = await rig.GetGuestStatesAsync();
        var plan = (
            await rig.CallAsync(
                "evacuate_node",
                new { node = "pve1", target_nodes = new[] { "pve2", "pve3" } },
                dryRun: true
            )
        ).Answer.GetProperty("plan");
        Assert.Equal(2, plan.GetProperty("changes").GetArrayLength());

        await rig.RunAsync(
            "evacuate_node",
            new { node = "pve1", target_nodes = new[] { "pve2", "pve3" } },
            confirmed: true
        );

        var after = await rig.GetGuestStatesAsync();
        Assert.All(new[] { 100, 101 }, vmid =>
        {
            Assert.DoesNotContain("pve1 ", after[vmid], StringComparison.Ordinal);
            Assert.Equal(before[vmid].Split(' ')[1], after[vmid].Split(' ')[1]);
        });
        Assert.Equal(before.Where(g => g.Key > 101), after.Where(g => g.Key > 101));
    }

    [Fact]
    [CoversTools("return_guests")]
    public async Task Guests_return_to_their_node_after_maintenance()
    {
        await using var rig = await ToolRig.StartAsync();
        var before = await rig.GetGuestStatesAsync();
        var report = (await rig.RunAsync("evacuate_node", new { node = "pve1" }, confirmed: true)).GetProperty(
            "result"
        );
        var moved = report
            .GetProperty("guests")
            .EnumerateArray()
            .Where(g => g.GetProperty("outcome").GetString() == "done")
            .Select(g => g.GetProperty("vmid").GetInt32())
            .ToArray();
        Assert.NotEmpty(moved);

        await rig.AssertDeniedAsync(
            HttpStatusCode.Conflict,
            "DENY_STATE",
            """{"tool":"return_guests","args":{"node":"pve1","guests":[]},"confirmed":true}"""
        );
        await rig.RunAsync("return_guests", new { node = "pve1", guests = moved }, confirmed: true);

        Assert.Equal(before, await rig.GetGuestStatesAsync());
        await rig.AssertDeniedAsync(
            HttpStatusCode.Conflict,
            "DENY_STATE",
            """{"tool":"return_guests","args":{"node":"pve1","guests":[100]},"confirmed":true}"""
        );
    }

    [Fact]
    public async Task Guest_that_cannot_migrate_stays_and_is_listed_in_the_plan()
    {
        await using var rig = await ToolRig.StartAsync();
        await rig
            .Cluster.Simulators[0]
            .AddFaultAsync(
                "stale-lock",
                "100",
                new Dictionary<string, string> { ["lock"] = "backup" },
                ToolRig.Cancellation
            );
        var before = await rig.GetGuestStatesAsync();

        var plan = (await rig.PreviewAsync("evacuate_node", new { node = "pve1" })).Answer.GetProperty("plan");
        Assert.Contains(plan.GetWarningTexts().EnumerateArray(), w =>
            w.GetString()!
                .StartsWith("web (100) will stay on pve1. web (100) on pve1 is locked", StringComparison.Ordinal)
        );
        var (_, answer) = await rig.CallAsync(
            "evacuate_node",
            new { node = "pve1" },
            confirmed: true,
            respondAsync: true
        );
        answer = await rig.WaitForRunAsync(answer, TimeSpan.FromSeconds(2));

        Assert.Equal("failed", answer.GetProperty("outcome").GetString());
        var after = await rig.GetGuestStatesAsync();
        Assert.Equal(before[100], after[100]);
        Assert.DoesNotContain("pve1 ", after[101], StringComparison.Ordinal);
    }

    [Fact]
    public async Task Invalid_evacuation_requests_are_refused()
    {
        await using var rig = await ToolRig.StartAsync();
        (string Body, HttpStatusCode Status, string Code)[] cases =
        [
            (
                """{"tool":"evacuate_node","args":{"node":"pve3","target_nodes":["pve3"]},"confirmed":true}""",
                HttpStatusCode.Conflict,
                "DENY_STATE"
            ),
            (
                """{"tool":"evacuate_node","args":{"node":"pve3","target_nodes":["nowhere"]},"confirmed":true}""",
                HttpStatusCode.Conflict,
                "DENY_STATE"
            ),
            (
                """{"tool":"evacuate_node","args":{"node":"nowhere"},"confirmed":true}""",
                HttpStatusCode.BadRequest,
                "DENY_ARGS"
            ),
        ];
        foreach (var (body, status, code) in cases)
        {
            await rig.AssertDeniedAsync(status, code, body);
        }
    }

    private static async Task<JsonElement> PlanAsync(ToolRig rig, object args) =>
        (await rig.PreviewAsync("migrate_guest", args)).Answer.GetProperty("plan");
}
