using Jarvis.Assistant.Investigation;

namespace Jarvis.Server.Tests.Assistant.Investigation;

public sealed class ConfigChangeTitleTests
{
    [Theory]
    [InlineData("scsi1", null, "local:vm-1-disk-1,size=2G", "Disk added")]
    [InlineData("scsi1", "local:vm-1-disk-1,size=2G", null, "Disk removed")]
    [InlineData("scsi1", "local:vm-1-disk-1,size=2G", "local:vm-1-disk-1,size=4G", "Disk resized")]
    [InlineData("rootfs", "local:vm-1-disk-1,size=2G", "nfs:vm-1-disk-0,size=2G", "Disk moved")]
    [InlineData("ide2", "local:iso/a.iso,media=cdrom", "none,media=cdrom", "ISO image ejected")]
    [InlineData("mp0", null, "local:subvol-1-disk-1,mp=/data", "Mount point added")]
    [InlineData("net1", null, "virtio,bridge=vmbr0", "Network interface added")]
    [InlineData("cores", null, "4", "CPU cores changed")]
    [InlineData("numa", "0", "1", "Option numa changed")]
    public void A_change_has_a_title(string key, string? before, string? after, string expected) =>
        Assert.Equal(expected, ConfigChangeTitles.Create([new(key, before, after)]));
}
