using Jarvis.Maintenance.Updates;

namespace Jarvis.Server.Tests.Maintenance.Updates;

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
    public void Only_writable_shares_and_foreign_disks_hold_data_that_a_rollback_misses()
    {
        const string Mounts = "nas:/a /mnt/media nfs4 ro,vers=4.2 0 0\nnas:/b /mnt/photos nfs4 rw,vers=4.2 0 0\n";
        const string Disks = """
            /sys/block/sda/device/model:QEMU HARDDISK
            /sys/block/sdb/device/model:iSCSI Disk
            /sys/block/sr0/device/model:DVD-RW
            """;

        Assert.Equal(
            ["/mnt/photos (nfs4)", "/dev/sdb (iSCSI or passed through)"],
            GuestSystem.Parse(Mounts, Disks).ExternalData
        );
    }

    [Theory]
    [InlineData("""[["lxc.mount.entry","/tank/media mnt/media none bind,create=dir 0 0"]]""", true)]
    [InlineData("""[["lxc.mount.entry","/tank/media mnt/media none bind,ro 0 0"]]""", false)]
    [InlineData("""[["lxc.mount.entry","/dev/net/tun dev/net/tun none bind,create=file"]]""", false)]
    [InlineData("""[["lxc.cgroup2.devices.allow","c 10:200 rwm"]]""", false)]
    [InlineData("not JSON", true)]
    public void Only_a_writable_folder_in_a_mount_entry_holds_data(string settings, bool expected) =>
        Assert.Equal(expected, RollbackRisks.HasWritableMountEntry(settings));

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
