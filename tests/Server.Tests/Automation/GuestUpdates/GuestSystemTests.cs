using Jarvis.Server.Automation.GuestUpdates;
using Jarvis.Server.Automation.GuestUpdates.Planning;

namespace Jarvis.Server.Tests.Automation.GuestUpdates;

public sealed class GuestSystemTests
{
    [Theory]
    [InlineData("NAME=\"Debian GNU/Linux\"\nID=debian\n", true)]
    [InlineData("ID=linuxmint\nID_LIKE=\"ubuntu debian\"\n", true)]
    [InlineData("ID=alpine\nVARIANT_ID=debian\n", false)]
    [InlineData("", false)]
    public void Only_Debian_and_its_derivatives_are_supported(string release, bool expected) =>
        Assert.Equal(expected, GuestSystem.Parse(release).UsesApt);

    [Fact]
    public void Shares_and_devices_outside_the_snapshot_are_listed()
    {
        const string mounts = """
            /dev/sda1 / ext4 rw,relatime 0 0
            nas:/export/media /mnt/media nfs4 rw,vers=4.2 0 0
            //nas/docs /mnt/approve\040this cifs rw 0 0
            tmpfs /run tmpfs rw 0 0
            """;

        Assert.Equal(["/mnt/media (nfs4)", "a mount point (cifs)"], GuestSystem.Parse(mounts).SharedMounts);
        Assert.Equal(
            ["hostpci0", "any lxc.mount.entry", "virtiofs1"],
            GuestUpdatePlanner.FindExternalSettings(
                new Dictionary<string, string>
                {
                    ["scsi0"] = "local:vm-1-disk-0",
                    ["virtiofs1"] = "share",
                    ["lxc"] = "[]",
                    ["hostpci0"] = "mapping=gpu",
                    ["usb0"] = "spice",
                    ["description"] = "",
                }
            )
        );
    }
}
