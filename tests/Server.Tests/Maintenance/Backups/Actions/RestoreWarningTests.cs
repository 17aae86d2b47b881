using Jarvis.Maintenance.Backups;
using Jarvis.Safety;

namespace Jarvis.Server.Tests.Maintenance.Backups;

public sealed class RestoreWarningTests
{
    [Fact]
    public void The_warning_names_the_raw_LXC_settings_that_a_restore_drops()
    {
        Assert.Null(BackupTools.DescribeDroppedSettings(["hostname", "rootfs"]));
        Assert.Contains(
            "will lack lxc.idmap, lxc.mount.entry, because",
            SecretRedactor.Default.Redact(
                BackupTools.DescribeDroppedSettings(["lxc.mount.entry", "rootfs", "lxc.idmap"])!
            ),
            StringComparison.Ordinal
        );
    }
}
