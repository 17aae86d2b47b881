using System.Text;
using Jarvis.Maintenance.Backups;

namespace Jarvis.Server.Tests.Maintenance.Backups;

public sealed class BackupPathTests
{
    [Theory]
    [InlineData("root.pxar.didx/etc/hosts", "/root.pxar.didx/etc")]
    [InlineData("/drive-scsi0.img.fidx/part/1/", "/drive-scsi0.img.fidx/part")]
    [InlineData("/root.pxar.didx", "/")]
    public void The_parent_does_not_depend_on_surrounding_slashes(string path, string parent) =>
        Assert.Equal(parent, BackupPath.Parse(Convert.ToBase64String(Encoding.UTF8.GetBytes(path)))!.Parent.ToString());

    [Fact]
    public void Names_that_are_not_UTF_8_keep_their_bytes()
    {
        var encoded = Convert.ToBase64String([(byte)'/', 0xE9, 0xFF]);

        Assert.Equal(encoded, BackupPath.Parse(encoded)!.Encoded);
    }

    [Fact]
    public void Invalid_and_oversized_paths_are_rejected()
    {
        Assert.Null(BackupPath.Parse("/etc/hosts.txt"));
        Assert.Null(BackupPath.Parse(new string('A', 4100)));
    }
}
