using Jarvis.Operations.Guests;
using Jarvis.Proxmox;

namespace Jarvis.Server.Tests.Operations;

/// <summary>Tools whose requests depend on the Proxmox VE version.</summary>
public sealed class VersionedActionTests
{
    [Theory]
    [InlineData("7")]
    [InlineData("8")]
    [InlineData("9")]
    public async Task Stopping_logs_and_addresses_work_on_every_version(string version)
    {
        await using var rig = await ActionTestSupport.StartAsync(new() { Scenario = "three-nodes", Version = version });
        await rig.PostToProxmoxAsync("/nodes/pve1/services/postfix/restart");
        await rig.FaultAsync("guest-hang", "104");
        await rig.PostToProxmoxAsync("/nodes/pve3/qemu/104/status/shutdown", ("timeout", "600"));
        await rig.Cluster.WaitForViewAsync(rig.Cluster.Clusters.Only!, v =>
            v.Tasks.Any(t => t.Type == "qmshutdown" && t.EndedAt is null)
        );

        Assert.Contains(
            version == "7" ? "the stop cannot abort it" : "The running shutdown task of ci will be aborted",
            await rig.PlanTextAsync("stop_vm", new { guest = 104 }),
            StringComparison.Ordinal
        );

        // Version 7 refuses the option, so a guest without a hanging shutdown shows the fallback.
        var (node, guest) = version == "7" ? ("pve2", 102) : ("pve3", 104);
        await rig.RunAsync("stop_vm", new { guest }, confirmed: true);
        var status = await rig.GetFromProxmoxAsync($"/nodes/{node}/qemu/{guest}/status/current");
        Assert.Equal("stopped", status.GetProperty("status").GetString());

        rig.Cluster.Server.Time.Advance(TimeSpan.FromSeconds(2));
        var journal = await rig.ReadAsync("get_journal", new { node = "pve1", unit = "postfix" });
        Assert.Contains("daemon started", journal.GetProperty("lines").GetRawText(), StringComparison.Ordinal);

        await rig.AssertRefusedAsync("create_snapshot", new { guest = 105, name = "pending" }, "reserves the name");

        Assert.Contains(
            version == "7" ? "does not report the addresses of containers" : "10.0.0.101",
            (await rig.ReadAsync("get_guest_status", new { guest = 101 })).GetRawText(),
            StringComparison.Ordinal
        );
    }

    [Theory]
    [InlineData(ApiGuestType.Qemu, "current", true)]
    [InlineData(ApiGuestType.Qemu, "Pending", true)]
    [InlineData(ApiGuestType.Qemu, "vzdump", false)]
    [InlineData(ApiGuestType.Lxc, "vzdump", true)]
    [InlineData(ApiGuestType.Lxc, "pending", false)]
    public void Reserved_snapshot_names_depend_on_the_guest_type(ApiGuestType type, string name, bool reserved) =>
        Assert.Equal(reserved, SnapshotRules.IsReservedName(type, name));

    [Theory]
    [InlineData("zfspool", "ZFS")]
    [InlineData("lvm", "thick LVM")]
    [InlineData("lvmthin", null)]
    public void Some_storages_roll_back_only_to_the_newest_snapshot(string type, string? expected) =>
        Assert.Equal(expected, SnapshotRules.DescribeLinearStorage(type));
}
