using Jarvis.Integrations.Clusters;
using Jarvis.Monitoring.Problems;

namespace Jarvis.Server.Tests.Monitoring.Problems;

public sealed class GuestStopCauseTests
{
    private const string ScopeDeactivated = "Jun 01 12:00:05 pve1 systemd[1]: 104.scope: Deactivated successfully.";
    private static readonly DateTimeOffset Now = new(2026, 6, 1, 12, 1, 0, TimeSpan.Zero);

    [Theory]
    [InlineData(GuestStopCause.ShutDownFromInside, ScopeDeactivated)]
    [InlineData(
        GuestStopCause.ShutDownFromInside,
        "Jun 01 12:00:05 pve1 systemd[1]: pve-container@104.service: Deactivated successfully."
    )]
    [InlineData(
        GuestStopCause.Crashed,
        "Jun 01 12:00:04 pve1 kernel: kvm[4242]: segfault at 18 ip 000055d0c1 sp 00007ffe error 4 in qemu-system-x86_64",
        ScopeDeactivated
    )]
    [InlineData(
        GuestStopCause.Crashed,
        "Jun 01 12:00:04 pve1 kernel: Out of memory: Killed process 4242 (kvm) total-vm:8388608kB",
        ScopeDeactivated
    )]
    [InlineData(GuestStopCause.Crashed, "Jun 01 12:00:05 pve1 systemd[1]: 104.scope: Failed with result 'oom-kill'.")]
    [InlineData(
        GuestStopCause.ShutDownFromInside,
        "Jun 01 11:20:04 pve1 kernel: kvm[4242]: segfault at 18 ip 000055d0c1",
        ScopeDeactivated
    )]
    [InlineData(
        GuestStopCause.ShutDownFromInside,
        "Jun 01 12:00:04 pve1 kernel: lxc-start[9]: container 105 died with signal 11",
        ScopeDeactivated
    )]
    [InlineData(GuestStopCause.Unknown, "Jun 01 12:00:05 pve1 systemd[1]: 1104.scope: Deactivated successfully.")]
    [InlineData(GuestStopCause.Unknown, ScopeDeactivated, "Jun 01 12:00:09 pve1 systemd[1]: Started 104.scope.")]
    [InlineData(
        GuestStopCause.Crashed,
        "Jun 01 12:00:04 pve1 QEMU[4242]: kvm: ../block/io.c:1958: bdrv_co_write_req_prepare: Assertion `ret == 0' failed.",
        ScopeDeactivated
    )]
    [InlineData(
        GuestStopCause.Crashed,
        "Jun 01 12:00:04 pve1 kernel: CPU 0/KVM[4250]: segfault at 18 ip 000055d0c1",
        ScopeDeactivated
    )]
    [InlineData(
        GuestStopCause.Crashed,
        "Jun 01 12:00:04 pve1 kernel: traps: kvm[4242] general protection fault ip:55d0c1",
        ScopeDeactivated
    )]
    [InlineData(
        GuestStopCause.Unknown,
        "Jun 01 12:00:05 pve1 systemd[1]: session-104.scope: Deactivated successfully."
    )]
    [InlineData(
        GuestStopCause.ShutDownFromInside,
        "Jun 01 12:00:04 pve1 kernel: oom-kill:constraint=CONSTRAINT_MEMCG,task_memcg=/lxc/105/ns,task=java,pid=7,uid=0",
        ScopeDeactivated
    )]
    [InlineData(
        GuestStopCause.ShutDownFromInside,
        "Jun 01 12:00:04 pve1 systemd[1]: smartd.service: Main process exited, code=killed, status=9/KILL",
        ScopeDeactivated
    )]
    [InlineData(
        GuestStopCause.Crashed,
        "Jun 01 12:00:05 pve1 systemd[1]: pve-container@104.service: Main process exited, code=killed, status=9/KILL"
    )]
    [InlineData(
        GuestStopCause.Crashed,
        "May 31 23:59:59 pve1 kernel: kvm[4242]: segfault at 18 ip 000055d0c1",
        "Jun 01 00:00:01 pve1 systemd[1]: 104.scope: Deactivated successfully."
    )]
    [InlineData(GuestStopCause.Unknown)]
    public void The_node_journal_shows_why_a_guest_stopped(GuestStopCause expected, params string[] lines) =>
        Assert.Equal(expected, GuestStopJournal.Analyze(JournalEntry.Parse("pve1", lines, Now), 104).Cause);
}
