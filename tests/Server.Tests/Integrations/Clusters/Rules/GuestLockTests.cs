using Jarvis.Integrations.Clusters;

namespace Jarvis.Server.Tests.Integrations.Clusters;

public sealed class GuestLockTests
{
    [Theory]
    [InlineData("create", "vzclone", "106", "pve1", true)]
    [InlineData("clone", "qmclone", "106", "pve1", true)]
    [InlineData("backup", "vzclone", "106", "pve1", false)]
    [InlineData("backup", "vzdump", "", "pve1", true)]
    [InlineData("snapshot", "vzdump", "", "pve1", true)]
    [InlineData("backup", "vzdump", "", "pve2", false)]
    [InlineData("backup", "vzdump", "106", "pve1", false)]
    [InlineData("migrate", "vzdump", "", "pve1", false)]
    [InlineData("migrate", "qmigrate", "140", "pve2", true)]
    [InlineData("backup", "vncproxy", "140", "pve1", false)]
    [InlineData("backup", "vncshell", "", "pve1", false)]
    public void Only_a_task_that_works_on_the_guest_may_hold_its_lock(
        string name,
        string type,
        string target,
        string node,
        bool expected
    ) => Assert.Equal(expected, new GuestLock(140, "pve1", name).MayBeHeldBy(type, target, node));

    [Theory]
    [InlineData("INFO: Starting Backup of VM 140 (qemu)", false)]
    [InlineData("INFO: Starting Backup of VM 140 (qemu)\nINFO: Starting Backup of VM 1400 (lxc)", true)]
    [InlineData("INFO: 42% (13.4 GiB of 32.0 GiB)", false)]
    public void A_job_that_has_moved_on_no_longer_holds_the_lock(string log, bool expected) =>
        Assert.Equal(expected, new GuestLock(140, "pve1", "backup").IsJobElsewhere(log.Split('\n')));
}
