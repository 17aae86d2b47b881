using Jarvis.Simulator.Engine;

namespace Jarvis.Simulator.Tests.Engine;

public sealed class GuestStartTests
{
    private readonly Lab lab = new();

    [Theory]
    [InlineData("net0", "virtio=BC:24:11:00:00:05,bridge=vmbr0,tag=20", "OK")]
    [InlineData("net0", "virtio=BC:24:11:00:00:05,bridge=vmbr1", "start failed: QEMU exited with code 1")]
    [InlineData("net0", "virtio=BC:24:11:00:00:05,bridge=vmbr0,trunks=2", "start failed: QEMU exited with code 1")]
    [InlineData("net0", "virtio=BC:24:11:00:00:05,bridge=vmbr0,mtu=9000", "netdev net0: MTU '9000' is bigger")]
    [InlineData("cores", "9", "MAX 8 vcpus allowed per VM on this node")]
    [InlineData("cpu", "x86-64-v4", "start failed: QEMU exited with code 1")]
    [InlineData("machine", "pc-q35-11.0", "Installed QEMU version '10.1.2' is too old")]
    [InlineData("hostpci0", "mapping=gpu", "PCI device mapping not found for 'gpu'")]
    [InlineData("ide2", "local:iso/gone.iso,media=cdrom", "volume 'local:iso/gone.iso' does not exist")]
    [InlineData("hookscript", "local:snippets/a.sh", "hookscript error for 105 on pre-start: script")]
    public void A_VM_starts_only_if_its_node_has_what_it_needs(string key, string value, string status)
    {
        lab.Guest(105).Config[key] = value;

        Assert.StartsWith(status, lab.RunTask(c => c.Power.Start(lab.Guest(105), Lab.Root)), StringComparison.Ordinal);
        Assert.Equal(status == "OK", lab.Guest(105).Running);
    }

    [Theory]
    [InlineData(106, "pve1", false)]
    [InlineData(104, "pve3", true)]
    public void A_missing_bridge_strands_a_container_and_aborts_a_live_migration(int vmid, string node, bool runs)
    {
        var guest = lab.Guest(vmid);
        lab.Cluster.Power.PowerOn(guest);
        guest.Config["net0"] = "bridge=vmbr1";

        var options = new MigrationOptions
        {
            Online = runs,
            Restart = !runs,
            WithLocalDisks = runs,
        };
        var status = lab.RunTask(c => c.Migration.Migrate(guest, "pve1", Lab.Root, options));

        Assert.Equal(("migration problems", node, runs), (status, guest.Node, guest.Running));
    }
}
