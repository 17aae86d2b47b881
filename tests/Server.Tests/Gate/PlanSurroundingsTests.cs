using System.Text.Json;
using Jarvis.Safety;
using Jarvis.Server.Tests.Apps;
using Jarvis.Server.Tests.Automation.GuestUpdates;
using Jarvis.Server.Tests.Operations;

namespace Jarvis.Server.Tests.Gate;

/// <summary>Plans for ci (104) and cache (103), which provide the storage of web (100) and have a running task.</summary>
public sealed class PlanSurroundingsTests
{
    private const string Dependent = "provides the storage nfs to web (100)";
    private const string Work = "Still running: the task";

    /// <summary>The calls whose plans must name both. Each is made in the state that the calls before it have left.</summary>
    private static readonly (string Tool, string Arguments)[] Calls =
    [
        ("add_device", """{"guest":104,"type":"usb","mapping":"dongle"}"""),
        ("add_disk", """{"guest":104,"size_gib":1}"""),
        ("add_to_ha", """{"guest":104}"""),
        ("attach_disk", """{"guest":104,"disk":"unused0"}"""),
        ("backup_guest", """{"guest":104,"storage":"local"}"""),
        ("bulk_guests", """{"action":"restart","selector":{"names":[104]}}"""),
        ("create_scheduled_snapshot", """{"guest":104}"""),
        ("create_snapshot", """{"guest":104,"name":"new"}"""),
        ("delete_snapshot", """{"guest":103,"name":"kept"}"""),
        ("detach_disk", """{"guest":104,"disk":"scsi1"}"""),
        ("eject_iso", """{"guest":104}"""),
        ("evacuate_node", """{"node":"pve3"}"""),
        ("execute_in_guest", """{"guest":104,"command":"touch /tmp/a"}"""),
        ("include_disk_in_backup", """{"guest":104,"disk":"scsi1"}"""),
        ("insert_iso", """{"guest":104,"iso":"local:iso/debian-13.2.0-amd64-netinst.iso"}"""),
        ("migrate_guest", """{"guest":104,"target_node":"pve1"}"""),
        ("reboot_node", """{"node":"pve3"}"""),
        ("remove_device", """{"guest":104,"device":"usb3"}"""),
        ("remove_network_interface", """{"guest":104,"device":"net0"}"""),
        ("resize_disk", """{"guest":104,"disk":"scsi0","add_gib":1}"""),
        ("restart_app", """{"app":"gitea"}"""),
        ("restart_container", """{"guest":103}"""),
        ("restart_vm", """{"guest":104}"""),
        ("revert_pending_changes", """{"guest":104}"""),
        ("rollback_snapshot", """{"guest":103,"name":"kept"}"""),
        ("safe_update_guest", """{"guest":104}"""),
        ("set_container_features", """{"guest":103,"nesting":false}"""),
        ("set_firmware", """{"guest":104,"firmware":"uefi"}"""),
        ("set_network_interface", """{"guest":104,"device":"net0","vlan":7}"""),
        ("shutdown_container", """{"guest":103}"""),
        ("shutdown_node", """{"node":"pve3"}"""),
        ("shutdown_vm", """{"guest":104}"""),
        ("stop_container", """{"guest":103}"""),
        ("stop_vm", """{"guest":104}"""),
        ("suspend_vm", """{"guest":104}"""),
        ("update_disk", """{"guest":104,"disk":"scsi0","discard":false}"""),
        ("update_guest", """{"guest":104,"cores":2}"""),
    ];

    /// <summary>The tools that are not planned here, by the reason. A new tool must be added to one of the two lists.</summary>
    private static readonly Dictionary<string, string> Others = new()
    {
        ["Changes only records of Jarvis, or a smart home"] =
            "acknowledge_incident call_home_service cancel_reminder create_schedule delete_schedule forget lock_door notify "
            + "pause_rolling_update pause_schedule remember resume_schedule set_power_plan set_reminder set_thermostat "
            + "silence_alert unlock_door",
        ["Changes no existing guest, and interrupts no node"] =
            "add_to_backup_job clone_guest copy_file create_backup_job create_container create_vm create_vm_from_template "
            + "delete_backup delete_file delete_final_backup delete_install_media download_file download_image "
            + "download_template execute_command install_package manage_service refresh_container_updates refresh_updates "
            + "refresh_vm_updates restart_service restore_backup restore_deleted_guest run_pbs_job test_restore transfer_file "
            + "update_backup_job upload_file upload_iso write_file",
        ["Its target is off, locked or paused, so it serves nothing"] =
            "convert_to_template delete_guest resume_vm start_cluster start_container start_vm unlock_guest wake_node",
        ["Has a test of its own below"] = "move_disk",
        ["Stops the dependents first"] = "run_power_plan shutdown_cluster",
        ["Needs SSH or an earlier run, and names its targets as a tool above does"] =
            "create_replication_job expire_safety_snapshots maintain_node remove_from_ha resume_rolling_update return_guests "
            + "rolling_update run_backup_job run_replication upgrade_container upgrade_node",
    };

    [Fact]
    public void Every_changing_tool_is_planned_here_or_has_a_reason() =>
        Assert.Equal(
            ProductCatalogue
                .Instance.Tools.Where(tool => tool.ReadBack is { Kind: not ReadBackKind.ChangesNothing })
                .Select(tool => tool.Name)
                .Order(StringComparer.Ordinal),
            Calls
                .Select(call => call.Tool)
                .Concat(Others.Values.SelectMany(tools => tools.Split(' ')))
                .Order(StringComparer.Ordinal)
        );

    [Fact]
    public async Task Every_plan_names_the_dependents_and_the_running_work()
    {
        await using var rig = await StartAsync();
        List<string> omissions = [];

        foreach (var (tool, arguments) in Calls)
        {
            var (_, answer) = await rig.WithClockAsync(rig.CallAsync(tool, JsonElement.Parse(arguments), dryRun: true));
            var warnings =
                answer.TryGetProperty("plan", out var plan) && plan.ValueKind is JsonValueKind.Object
                    ? string.Join(' ', plan.GetProperty("warnings").EnumerateArray())
                    : answer.ToString();
            if (
                !warnings.Contains(Dependent, StringComparison.Ordinal)
                || !warnings.Contains(Work, StringComparison.Ordinal)
            )
            {
                omissions.Add($"{tool}: {answer}");
            }
        }

        Assert.True(omissions.Count == 0, string.Join('\n', omissions));
    }

    [Fact]
    public async Task A_guest_cannot_be_stored_on_its_own_share_and_a_shared_disk_is_not_deleted()
    {
        await using var rig = await ToolRig.StartAsync();
        rig.MakeNas(104);
        rig.AccessGuest(105, guest => guest.Config["scsi4"] = "nfs:100/vm-100-disk-0.qcow2");
        rig.AccessGuest(100, guest => guest.Config["scsi4"] = "nfs:100/vm-100-disk-0.qcow2");

        await rig.AssertRefusedAsync(
            "move_disk",
            new
            {
                guest = 104,
                disk = "scsi0",
                storage = "nfs",
            },
            "nfs is available only while ci (104) is running"
        );
        await rig.AssertRefusedAsync(
            "move_disk",
            new
            {
                guest = 100,
                disk = "scsi4",
                storage = "tank",
                delete_source = true,
            },
            "spare (105)"
        );
    }

    [Fact]
    public async Task An_update_of_a_locked_guest_is_refused_before_the_approval()
    {
        await using var rig = await GuestUpdateRig.StartAsync();
        rig.AccessGuest(104, guest => guest.Lock = "backup");

        await rig.AssertRefusedAsync("safe_update_guest", new { guest = 104 }, "ci (104) on pve3 is locked (backup)");
        Assert.Contains(
            "ci (104) on pve3 is locked (backup) by another operation. It is updated only if",
            await rig.PlanTextAsync("safe_update_guest", new { selector = new { names = (int[])[102, 104] } }),
            StringComparison.Ordinal
        );
    }

    [Fact]
    public async Task A_plan_states_the_free_space_afterwards()
    {
        await using var rig = await ToolRig.StartAsync();

        var small = await rig.PreviewPlanAsync("add_disk", new { guest = 105, size_gib = 1 });
        var large = await rig.PreviewPlanAsync("add_disk", new { guest = 105, size_gib = 720 });

        Assert.Equal("note", small.GetSeverity("pve3/local-lvm will have at least"));
        Assert.Equal("warning", large.GetSeverity("pve3/local-lvm"));
    }

    [Fact]
    public async Task The_page_of_a_guest_lists_what_it_needs_and_what_needs_it()
    {
        await using var rig = await ToolRig.StartAsync();
        rig.MakeNas(104);

        Assert.Equal(["nfs", "web (100)", "files (106)"], await ListAsync(104, "neededBy"));
        Assert.Subset(
            (await ListAsync(100, "needs")).ToHashSet(),
            new HashSet<string> { "pve1", "nfs", "ci (104)", "pve3", "pve3/local-lvm", "pve/data on pve3" }
        );

        async Task<IEnumerable<string>> ListAsync(int vmid, string list) =>
            (await rig.WithClockAsync(rig.Cluster.RequestAsync($"/api/clusters/lab1/guests/{vmid}/dependencies")))
                .GetProperty(list)
                .EnumerateArray()
                .Select(item => item.GetProperty("name").GetString()!);
    }

    [Fact]
    public async Task A_failed_edit_leaves_nothing_pending()
    {
        await using var rig = await ToolRig.StartAsync();
        await rig.RunAsync("add_disk", new { guest = 104, size_gib = 1 }, confirmed: true);
        await rig.FaultAsync("guest-unplug-fails", "104");

        var (_, started) = await rig.CallAsync(
            "detach_disk",
            new { guest = 104, disk = "scsi1" },
            confirmed: true,
            respondAsync: true
        );
        var run = await rig.WaitForRunAsync(started, TimeSpan.FromSeconds(1));

        Assert.Equal("failed", run.GetProperty("outcome").GetString());
        Assert.Contains("reverted the change to scsi1", run.GetProperty("why").GetString(), StringComparison.Ordinal);
        rig.AccessGuest(104, guest => Assert.Empty(guest.Config.Pending));
    }

    private static async Task<ToolRig> StartAsync()
    {
        var rig = await GuestUpdateRig.StartAsync();
        await rig.RunAsync("create_snapshot", new { guest = 103, name = "kept" });
        await rig.RunAsync(
            "add_disk",
            new
            {
                guest = 104,
                size_gib = 1,
                backup = false,
            },
            confirmed: true
        );
        await rig.RunAsync("add_disk", new { guest = 104, size_gib = 1 }, confirmed: true);
        await rig.RunAsync("detach_disk", new { guest = 104, disk = "scsi2" }, confirmed: true);
        await rig.EnableDiscoveryAsync(new { names = (int[])[104] });
        await rig.RefreshAppsAsync(104);
        rig.ConfigureAsRoot(104, ("cores", "3"));
        rig.AccessGuest(104, guest => guest.Config["ide2"] = "nfs:iso/rescue.iso,media=cdrom");
        rig.AccessGuest(104, guest => guest.Config["usb3"] = "spice");
        var simulator = rig.Cluster.Simulators[0].Cluster;
        foreach (var vmid in (int[])[103, 104])
        {
            rig.MakeNas(vmid);
            rig.AccessGuest(vmid, guest =>
                simulator.Tasks.LaunchForGuest(guest, "clone", "root@pam", task =>
                    task.After(TimeSpan.FromDays(1), task.Complete)
                )
            );
        }

        await rig.Cluster.WaitForViewAsync(rig.Cluster.Clusters.Only!, view =>
            view.Tasks.Count(task => task.EndedAt is null) == 2
        );
        return rig;
    }
}
