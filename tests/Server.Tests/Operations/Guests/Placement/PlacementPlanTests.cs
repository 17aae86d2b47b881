namespace Jarvis.Server.Tests.Operations.Guests;

public sealed class PlacementPlanTests
{
    [Fact]
    public async Task Every_plan_that_chooses_a_node_considers_the_guests_bridge()
    {
        await using var rig = await ToolRig.StartAsync();
        AddBridge(rig, "pve1", "vmbr1");
        AddBridge(rig, "pve3", "vmbr2");
        AddBridge(rig, "pve2", "vmbr2");
        rig.AccessGuest(101, guest => guest.Config["net0"] = "name=eth0,bridge=vmbr1");
        rig.AccessGuest(105, guest => guest.Config["net0"] = "virtio=BC:24:11:00:00:05,bridge=vmbr2");

        await AssertPlanAsync("evacuate_node", new { node = "pve1" }, "dns (101) will stay on pve1");
        rig.AccessGuest(100, guest => guest.Config["net0"] = "virtio=BC:24:11:00:00:01,bridge=vmbr1");
        await rig.AssertRefusedAsync(
            "migrate_guest",
            new { guest = 101, target_node = "pve2" },
            "pve2 has no bridge vmbr1"
        );
        await rig.AssertRefusedAsync(
            "migrate_guest",
            new { guest = 100, target_node = "pve2" },
            "pve2 has no bridge vmbr1"
        );
        await AssertPlanAsync("migrate_guest", new { guest = 105, target_node = "pve1" }, "cannot start on pve1");
        await AssertPlanAsync(
            "clone_guest",
            new
            {
                guest = 100,
                name = "copy",
                target_node = "pve2",
            },
            "no bridge vmbr1"
        );

        // pve1 has the most free memory.
        Assert.DoesNotContain(
            "vmbr2",
            await rig.PlanTextAsync("evacuate_node", new { node = "pve3" }),
            StringComparison.Ordinal
        );
        var loss = await rig.ReadAsync("predict_node_loss", new { node = "pve1" });
        Assert.Contains("has no bridge vmbr1", $"{loss}", StringComparison.Ordinal);

        async Task AssertPlanAsync(string tool, object args, string text) =>
            Assert.Contains(text, await rig.PlanTextAsync(tool, args), StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_template_with_a_custom_user_file_takes_no_login()
    {
        await using var rig = await ToolRig.StartAsync();
        rig.AccessGuest(900, guest => guest.Config["ide2"] = "local-lvm:vm-900-cloudinit,media=cdrom");
        rig.AccessGuest(900, guest => guest.Config["cicustom"] = "user=local:snippets/base.yaml");

        await rig.AssertRefusedAsync(
            "create_vm_from_template",
            new
            {
                template = 900,
                name = "notes",
                user = "anna",
            },
            "local:snippets/base.yaml replaces the login settings, so they would have no effect"
        );
        Assert.Contains(
            "more vCPUs than",
            await rig.PlanTextAsync(
                "create_vm_from_template",
                new
                {
                    template = 900,
                    name = "notes",
                    cores = 64,
                }
            ),
            StringComparison.Ordinal
        );
    }

    [Fact]
    public async Task A_live_migration_needs_the_running_bridge_and_not_the_pending_one()
    {
        await using var rig = await ToolRig.StartAsync();
        AddBridge(rig, "pve1", "vmbr1");
        rig.AccessGuest(100, guest => guest.Config["net0"] = "virtio=BC:24:11:00:00:01,bridge=vmbr1");
        rig.AccessGuest(100, guest => guest.Config.SetPending("net0", "virtio=BC:24:11:00:00:01,bridge=vmbr0"));

        await rig.AssertRefusedAsync(
            "migrate_guest",
            new { guest = 100, target_node = "pve2" },
            "pve2 has no bridge vmbr1"
        );
    }

    [Fact]
    public async Task A_VM_from_a_template_that_is_to_start_must_fit_its_node()
    {
        await using var rig = await ToolRig.StartAsync();

        await rig.AssertRefusedAsync(
            "create_vm_from_template",
            new
            {
                template = 900,
                name = "notes",
                cores = 64,
                start = true,
            },
            "more vCPUs than"
        );
    }

    private static void AddBridge(ToolRig rig, string node, string name) =>
        rig.Cluster.Simulators[0].Cluster.Read(c => c.GetNode(node).Interfaces).Add(new(name, "bridge"));
}
