using System.Text.Json;
using Jarvis.Safety;

namespace Jarvis.Server.Tests.Operations;

/// <summary>The declarations of the tools, and what they report when Proxmox says OK and changes nothing.</summary>
[WithWorkers(WorkerGroups.Notifications | WorkerGroups.Home)]
public sealed class ReadBackTests(SharedServers shared) : IClassFixture<SharedServers>
{
    [Fact]
    public void Every_tool_that_can_change_something_declares_its_read_back() =>
        Assert.Empty(
            ProductCatalogue
                .Instance.Tools.Where(tool => tool.Tier is not (Tier.Green or Tier.Black) && tool.ReadBack is null)
                .Select(tool => tool.Name)
        );

    [Fact]
    public void Only_these_tools_read_nothing_back() =>
        Assert.Equal(
            [
                "analyze_camera_snapshot ChangesNothing",
                "check_all_guests NoReadBack",
                "check_upgrade_readiness ChangesNothing",
                "execute_command NoReadBack",
                "execute_in_guest NoReadBack",
                "execute_ssh ChangesNothing",
                "get_container_updates ChangesNothing",
                "get_guest_updates ChangesNothing",
                "inspect_guest ChangesNothing",
                "notify NoReadBack",
                "refresh_container_updates NoReadBack",
                "refresh_updates NoReadBack",
                "refresh_vm_updates NoReadBack",
            ],
            ProductCatalogue
                .Instance.Tools.Where(tool => tool.ReadBack is { Kind: not ReadBackKind.ReadBack })
                .Select(tool => $"{tool.Name} {tool.ReadBack!.Kind}")
        );

    [Theory]
    [InlineData("start_vm", """{"guest":105}""", "spare (105) is stopped")]
    [InlineData("shutdown_container", """{"guest":103}""", "cache (103) is running")]
    [InlineData("suspend_vm", """{"guest":104}""", "(104) is running")]
    [InlineData("restart_vm", """{"guest":104}""", "has been running since before the request")]
    [InlineData("restart_container", """{"guest":103}""", "has been running since before the request")]
    [InlineData("create_snapshot", """{"guest":104,"name":"lost"}""", "has no snapshot lost")]
    [InlineData("delete_snapshot", """{"guest":104,"name":"kept"}""", "has snapshot kept")]
    [InlineData("rollback_snapshot", """{"guest":104,"name":"kept"}""", "has been running since before the request")]
    [InlineData("backup_guest", """{"guest":103}""", "has no new backup of cache (103)")]
    [InlineData("migrate_guest", """{"guest":103,"target_node":"pve1"}""", "cache (103) is on pve2")]
    [InlineData("convert_to_template", """{"guest":105}""", "is not a template")]
    [InlineData("clone_guest", """{"guest":105,"name":"copy","new_vmid":950}""", "guest 950 does not exist")]
    [InlineData("update_guest", """{"guest":104,"cores":7,"name":"other"}""", "lacks the change to cores, name")]
    [InlineData("resize_disk", """{"guest":103,"disk":"rootfs","add_gib":1}""", "rootfs of cache (103) has")]
    [InlineData("add_disk", """{"guest":104,"size_gib":1}""", "lacks the change to scsi")]
    [InlineData("set_network_interface", """{"guest":104,"device":"net0","vlan":7}""", "lacks the change to net0")]
    [InlineData("remove_network_interface", """{"guest":104,"device":"net0"}""", "lacks the change to net0")]
    [InlineData(
        "create_backup_job",
        """{"storage":"local","schedule":"21:00","guests":[104]}""",
        "does not list the backup job"
    )]
    [InlineData("add_to_ha", """{"guest":104}""", "does not list the HA resource of ci (104)")]
    [InlineData("remove_from_ha", """{"guest":100}""", "still lists the HA resource of web (100)")]
    [InlineData("run_replication", """{"guest":102}""", "db (102) to pve3 has not run")]
    [InlineData("bulk_guests", """{"action":"snapshot","selector":{"names":[103]}}""", "has no snapshot bulk-")]
    public async Task A_change_that_Proxmox_only_reports_fails_as_not_confirmed(string tool, string args, string read)
    {
        var rig = await shared.GetAsync(StartIgnoringWritesAsync);

        var answer = await RunToEndAsync(rig, tool, JsonElement.Parse(args));

        Assert.True(answer.GetProperty("outcome").GetString() == "failed", answer.ToString());
        Assert.Contains(read, answer.GetProperty("why").GetString(), StringComparison.Ordinal);
        Assert.Equal("notConfirmed", answer.GetProperty("verification").GetProperty("state").GetString());
        var action = (await rig.Cluster.RequestAsync($"/api/audit/actions?tool={tool}&limit=1")).GetProperty("items")[
            0
        ];
        Assert.Equal("failed", action.GetProperty("result").GetString());
        Assert.Contains(
            read,
            action.GetProperty("verification").GetProperty("detail").GetString(),
            StringComparison.Ordinal
        );
    }

    [Fact]
    public async Task A_pending_change_is_named_and_a_failed_read_is_not_verified()
    {
        await using var rig = await ToolRig.StartAsync();

        var pending = await rig.RunAsync("update_guest", new { guest = 104, cores = 7 }, confirmed: true);
        Assert.EndsWith(
            "pending until the next start: cores",
            pending.GetProperty("verification").GetProperty("detail").GetString(),
            StringComparison.Ordinal
        );

        var (_, started) = await rig.CallAsync(
            "create_snapshot",
            new { guest = 104, name = "unseen" },
            respondAsync: true
        );
        // The snapshot is listed while its task is still running.
        while (
            !(await rig.GetFromProxmoxAsync("/nodes/pve3/qemu/104/snapshot"))
                .ToString()
                .Contains("unseen", StringComparison.Ordinal)
        )
        {
            await rig.TickAsync();
        }

        var failingRead = new Dictionary<string, string>
        {
            ["path"] = "/nodes/pve3/qemu/104/snapshot",
            ["status"] = "403",
        };
        await rig.Cluster.Simulators[0].AddFaultAsync("errors", "*", failingRead, ToolRig.Cancellation);
        var answer = await rig.WaitForRunAsync(started, TimeSpan.FromSeconds(1));

        Assert.Equal("completed", answer.GetProperty("outcome").GetString());
        Assert.Equal("notConfirmed", answer.GetProperty("verification").GetProperty("state").GetString());
    }

    private static async Task<ToolRig> StartIgnoringWritesAsync()
    {
        var rig = await ToolRig.StartAsync();
        await rig.RunAsync("create_snapshot", new { guest = 104, name = "kept" });
        await rig
            .Cluster.Simulators[0]
            .AddFaultAsync("writes-ignored", "*", new Dictionary<string, string>(), ToolRig.Cancellation);
        return rig;
    }

    private static async Task<JsonElement> RunToEndAsync(ToolRig rig, string tool, JsonElement args)
    {
        var (status, answer) = await rig.CallAsync(tool, args, confirmed: true, respondAsync: true);
        Assert.True(answer.TryGetProperty("outcome", out _), $"{status} {answer}");
        return await rig.WaitForRunAsync(answer, TimeSpan.FromSeconds(1));
    }
}
