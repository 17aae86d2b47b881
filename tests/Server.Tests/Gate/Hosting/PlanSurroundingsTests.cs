using System.Text.Json;
using Jarvis.Safety;
using Jarvis.Server.Tests.Integrations.Clusters;
using Jarvis.Server.Tests.Integrations.Hosts;
using Jarvis.Server.Tests.Maintenance.Apps;
using Jarvis.Server.Tests.Maintenance.Updates;
using Jarvis.Server.Tests.Operations;

namespace Jarvis.Server.Tests.Gate.Hosting;

/// <summary>Plans for ci (104) and cache (103), which provide the storage of web (100) and have a running task.</summary>
[WithWorkers(
    WorkerGroups.Incidents
        | WorkerGroups.Notifications
        | WorkerGroups.Automation
        | WorkerGroups.Backups
        | WorkerGroups.Apps
)]
public sealed class PlanSurroundingsTests
{
    private const string Dependent = "provides the storage nfs to web (100)";
    private const string Work = "Still running: the task";

    /// <summary>The calls whose plans must name both. Each is made in the state that the calls before it have left.</summary>
    private static readonly (string Tool, string Arguments)[] Calls =
    [
        ("add_device", """{"guest":104,"type":"usb","mapping":"dongle"}"""),
        ("add_disk", """{"guest":104,"size_gib":1}"""),
        ("add_space", """{"guest":104,"add_gib":1}"""),
        ("add_to_ha", """{"guest":104}"""),
        ("attach_disk", """{"guest":104,"disk":"unused0"}"""),
        ("backup_guest", """{"guest":104,"storage":"local"}"""),
        ("bulk_guests", """{"action":"restart","selector":{"names":[104]}}"""),
        ("change_guest", """{"guest":104,"title":"Test","script":"true"}"""),
        ("create_scheduled_snapshot", """{"guest":104}"""),
        ("create_snapshot", """{"guest":104,"name":"new"}"""),
        ("delete_snapshot", """{"guest":103,"name":"kept"}"""),
        ("delete_unused_disk", """{"guest":104,"disk":"unused0"}"""),
        ("detach_disk", """{"guest":104,"disk":"scsi1"}"""),
        ("eject_iso", """{"guest":104}"""),
        ("evacuate_node", """{"node":"pve3"}"""),
        ("execute_in_guest", """{"guest":104,"command":"touch /tmp/a"}"""),
        ("include_disk_in_backup", """{"guest":104,"disk":"scsi1"}"""),
        ("insert_iso", """{"guest":104,"iso":"local:iso/debian-13.2.0-amd64-netinst.iso"}"""),
        ("migrate_guest", """{"guest":104,"target_node":"pve1"}"""),
        ("proxmox_change", """{"method":"PUT","path":"/nodes/*/qemu/104/config","params":{"cpulimit":1}}"""),
        ("reboot_node", """{"node":"pve3"}"""),
        ("remove_device", """{"guest":104,"device":"usb3"}"""),
        ("remove_from_ha", """{"guest":103}"""),
        ("remove_network_interface", """{"guest":104,"device":"net0"}"""),
        ("resize_disk", """{"guest":104,"disk":"scsi0","add_gib":1}"""),
        ("restart_app", """{"app":"gitea"}"""),
        ("restart_container", """{"guest":103}"""),
        ("restart_vm", """{"guest":104}"""),
        ("return_guests", """{"node":"pve1","guests":[104]}"""),
        ("revert_pending_changes", """{"guest":104}"""),
        ("rollback_snapshot", """{"guest":103,"name":"kept"}"""),
        ("rolling_update", """{"nodes":["pve3"],"upgrade":false}"""),
        ("run_backup_job", """{"job":"backup-3f6c1a70-41d2"}"""),
        ("run_job", """{"title":"Reboot","steps":[{"tool":"restart_vm","args":{"guest":104}}]}"""),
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

    /// <summary>The same for dns (101) on pve1, with SSH.</summary>
    private static readonly (string Tool, string Arguments)[] SshCalls =
    [
        ("maintain_node", """{"node":"pve1"}"""),
        ("upgrade_node", """{"node":"pve1","reboot_if_needed":true}"""),
    ];

    /// <summary>The tools that are not planned here, by the reason. A new tool must be added to one of the two lists.</summary>
    private static readonly Dictionary<string, string> Others = new()
    {
        ["Changes only records of Jarvis, or a smart home"] =
            "add_service_check delete_service_check "
            + "acknowledge_incident call_home_service cancel_reminder create_schedule delete_schedule forget lock_door notify "
            + "pause_rolling_update pause_schedule remember resume_schedule set_power_plan set_reminder set_thermostat "
            + "silence_alert unlock_door limit_schedule_snapshots cancel_standing_request set_scheduled_report set_standing_request",
        ["Changes no existing guest, and interrupts no node"] =
            "add_to_backup_job clone_guest copy_file create_backup_job create_container create_vm create_vm_from_template "
            + "delete_backup delete_file delete_final_backup delete_install_media download_file download_image "
            + "download_template execute_command install_package manage_service refresh_container_updates refresh_updates "
            + "refresh_vm_updates restart_service restore_backup restore_deleted_guest run_pbs_job test_restore transfer_file "
            + "protect_backup unprotect_backup update_backup_job upload_file upload_iso write_file "
            + "check_all_guests reclaim_space remove_old_kernels switch_repository",
        ["Its target is off, locked or paused, so it serves nothing"] =
            "convert_to_template delete_guest resume_vm start_cluster start_container start_vm unlock_guest wake_node",
        ["Has a test of its own below"] = "create_replication_job move_disk resume_rolling_update run_replication",
        ["Changes only notes or old snapshots, which no dependent uses"] =
            "delete_expired_restore_points delete_old_snapshots set_guest_purposes",
        ["Its own plan names the guests on a changed bridge"] = "change_node_network",
        ["Needs an earlier change, and has the same target as that"] = "undo_guest_change",
        ["Stops the dependents first"] = "run_power_plan shutdown_cluster",
    };

    [Fact]
    public void Every_changing_tool_is_planned_here_or_has_a_reason() =>
        Assert.Equal(
            ProductCatalogue
                .Instance.Tools.Where(tool => tool.ReadBack is { Kind: not ReadBackKind.ChangesNothing })
                .Select(tool => tool.Name)
                .Order(StringComparer.Ordinal),
            Calls
                .Concat(SshCalls)
                .Select(call => call.Tool)
                .Concat(Others.Values.SelectMany(tools => tools.Split(' ')))
                .Order(StringComparer.Ordinal)
        );

    [Fact]
    public async Task Every_plan_names_the_dependents_and_the_running_work()
    {
        await using var rig = await StartAsync();

        await AssertNamedAsync(rig, Calls);
    }

    [Fact]
    public async Task Plans_that_need_ssh_name_them_too()
    {
        await using var rig = await HostRig.StartAsync();
        await AptRoot.CreateForNodeAsync(rig, ("alpha", "1.0", "1.1", ""));
        await AptRoot.CreateForContainerAsync(rig, 101, ("alpha", "1.0", "1.1", ""));
        await Sshd.RunAsync(Path.Combine(rig.Host.StubFolder, "apt-get"), "update");
        await rig.RunAsync("refresh_container_updates", new { guest = 101 });
        await MakeBusyNasAsync(rig.Tools, 101);

        await AssertNamedAsync(rig.Tools, SshCalls);
    }

    [Fact]
    public async Task Plans_for_replication_name_them_too()
    {
        await using var rig = await GuestUpdateRig.StartAsync();
        rig.Cluster.Simulators[0].Cluster.Read(cluster => cluster.Storages["tank"].Nodes = []);
        rig.AccessGuest(102, guest => guest.Config["scsi0"] = "tank:vm-102-disk-0,size=64G");
        await rig.AdvanceOneMinuteAsync();
        await MakeBusyNasAsync(rig, 102);

        await AssertNamedAsync(
            rig,
            ("create_replication_job", """{"guest":102,"target_node":"pve1"}"""),
            ("run_replication", """{"guest":102}""")
        );
    }

    [Fact]
    public async Task The_plan_that_resumes_a_rolling_update_names_them_too()
    {
        await using var rig = await GuestUpdateRig.StartAsync();
        await rig.ApproveAsync("rolling_update", new { nodes = (string[])["pve2", "pve3"], upgrade = false });
        await rig.RunAsync("pause_rolling_update", new { });
        await GuestUpdateRig.AdvanceUntilAsync(rig, "/api/rolling-updates", list =>
            list.ToString().Contains("\"paused\"", StringComparison.Ordinal)
        );
        await MakeBusyNasAsync(rig, 104);

        await AssertNamedAsync(rig, ("resume_rolling_update", "{}"));
    }

    [Fact]
    public async Task A_plan_for_several_guests_warns_only_of_the_one_whose_copy_is_on_its_own_share()
    {
        await using var rig = await ToolRig.StartAsync();
        rig.MakeNas(104);

        var text = await rig.PlanTextAsync(
            "bulk_guests",
            new { action = "backup", selector = new { names = (int[])[102, 104] } }
        );

        Assert.Contains("The copy of ci (104) cannot replace the guest", text, StringComparison.Ordinal);
        Assert.DoesNotContain("The copy of db", text, StringComparison.Ordinal);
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

    private static async Task AssertNamedAsync(ToolRig rig, params (string Tool, string Arguments)[] calls)
    {
        List<string> omissions = [];

        foreach (var (tool, arguments) in calls)
        {
            var (_, answer) = await rig.WithClockAsync(rig.PreviewAsync(tool, JsonElement.Parse(arguments)));
            var warnings =
                answer.TryGetProperty("plan", out var plan) && plan.ValueKind is JsonValueKind.Object
                    ? string.Join(' ', plan.GetWarningTexts().EnumerateArray())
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

    private static async Task<ToolRig> StartAsync()
    {
        var rig = await GuestUpdateRig.StartAsync();
        await rig.Cluster.EnableSettingFamiliesAsync();
        await rig.PutToProxmoxAsync("/cluster/backup/backup-3f6c1a70-41d2", ("enabled", "0"));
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
        await rig.RunAsync("add_to_ha", new { guest = 103 }, confirmed: true);
        rig.Cluster.Server.Time.Advance(TimeSpan.FromHours(25));
        rig.Cluster.Signed = await rig.Cluster.Server.SignInAsync();
        await rig.PutToProxmoxAsync("/cluster/backup/backup-3f6c1a70-41d2", ("vmid", "103,104"));
        await MakeBusyNasAsync(rig, 103, 104);
        return rig;
    }

    private static async Task MakeBusyNasAsync(ToolRig rig, params int[] vmids)
    {
        var simulator = rig.Cluster.Simulators[0].Cluster;
        foreach (var vmid in vmids)
        {
            rig.MakeNas(vmid);
            rig.AccessGuest(vmid, guest =>
                simulator.Tasks.LaunchForGuest(guest, "clone", "root@pam", task =>
                    task.After(TimeSpan.FromDays(1), task.Complete)
                )
            );
        }

        await rig.Cluster.WaitForViewAsync(rig.Cluster.Clusters.Only!, view =>
            view.Tasks.Count(task => task.EndedAt is null) >= vmids.Length
        );
    }
}
