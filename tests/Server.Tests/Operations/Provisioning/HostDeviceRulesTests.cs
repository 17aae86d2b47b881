using Jarvis.Server.Operations.Provisioning;

namespace Jarvis.Server.Tests.Operations.Provisioning;

public sealed class HostDeviceRulesTests
{
    [Theory]
    [InlineData("hostpci0", "0000:01:00.0,pcie=1", "8.4.1", "hostpci0")]
    [InlineData("usb1", "host=1a86:7523", "9.0.3", "usb1")]
    [InlineData("hostpci0", "mapping=gpu,pcie=1", "9.0.3", null)]
    [InlineData("usb0", "spice,usb3=1", "9.0.3", null)]
    [InlineData("usb0", "host=1-2", "7.4-3", null)]
    public void Only_unmapped_devices_need_root(string key, string value, string version, string? expected) =>
        Assert.Equal(
            expected,
            HostDeviceRules.FindRootOnlyDevice(new Dictionary<string, string> { [key] = value }, version)
        );

    [Fact]
    public async Task A_VM_with_an_unmapped_device_is_neither_cloned_nor_restored()
    {
        await using var rig = await ToolRig.StartAsync();
        await rig.PutToProxmoxAsync("/nodes/pve3/qemu/105/config", ("usb0", "host=1a86:7523"));
        await rig.RunInProxmoxAsync("/nodes/pve3/vzdump", ("vmid", "105"), ("storage", "nfs"));
        var backups = await rig.GetFromProxmoxAsync("/nodes/pve1/storage/nfs/content?content=backup&vmid=105");
        var volume = backups[0].GetProperty("volid").GetString();

        await rig.AssertRefusedAsync("clone_guest", new { guest = 105, name = "copy" }, "Use qm clone on pve3.");
        await rig.AssertRefusedAsync("restore_backup", new { volume, node = "pve1" }, "Use qmrestore on pve1.");
    }
}
