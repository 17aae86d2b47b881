namespace Jarvis.Server.Tests.Operations.Guests;

public sealed class MigrationVersionTests
{
    [Fact]
    public async Task A_node_with_an_older_major_version_takes_no_running_VM_and_others_with_a_warning()
    {
        await using var rig = await ToolRig.StartAsync();
        rig.Cluster.Simulators[0].Cluster.Read(c => c.GetNode("pve1").PveVersion = "8.4.14");

        await rig.AssertRefusedAsync(
            "migrate_guest",
            new { guest = 104, target_node = "pve1" },
            "it uses machine version 10.1, and the older QEMU on pve1 supports at most 9.2"
        );
        Assert.Contains(
            "pve1 runs Proxmox VE 8.4, which is older",
            await rig.PlanTextAsync("migrate_guest", new { guest = 106, target_node = "pve1" }),
            StringComparison.Ordinal
        );
        Assert.DoesNotContain(
            "older",
            await rig.PlanTextAsync("migrate_guest", new { guest = 104, target_node = "pve2" }),
            StringComparison.Ordinal
        );

        var (_, drain) = await rig.PreviewAsync("evacuate_node", new { node = "pve3" });
        Assert.Contains(drain.GetProperty("plan").GetProperty("changes").EnumerateArray(), change =>
            change.ToString().Contains("ci (104)", StringComparison.Ordinal)
            && change.GetProperty("after").GetString()!.Contains("pve2", StringComparison.Ordinal)
        );
    }

    [Fact]
    public async Task An_older_QEMU_of_the_same_release_is_found_in_the_packages()
    {
        await using var rig = await ToolRig.StartAsync();
        rig.Cluster.Simulators[0]
            .Cluster.Read(c => c.GetNode("pve1").Updates)
            .Add(new("pve-qemu-kvm", "QEMU", "10.0.2-4", "10.1.2-1", "Proxmox", "admin", "optional", "QEMU"));
        await rig.PutToProxmoxAsync("/nodes/pve3/qemu/105/config", ("machine", "pc-q35-10.1"));

        await rig.AssertRefusedAsync("migrate_guest", new { guest = 104, target_node = "pve1" }, "at most 10.0");
        Assert.Contains(
            "(105) cannot start on pve1",
            await rig.PlanTextAsync("migrate_guest", new { guest = 105, target_node = "pve1" }),
            StringComparison.Ordinal
        );
    }
}
