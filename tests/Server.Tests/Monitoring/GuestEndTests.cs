using Jarvis.Server.Cluster;

namespace Jarvis.Server.Tests.Monitoring;

public sealed class GuestEndTests
{
    private const string Ended = "Jun 01 12:00:05 pve1 systemd[1]: 104.scope: Deactivated successfully.";

    [Theory]
    [InlineData(EndOfGuest.ShutDownInside, Ended)]
    [InlineData(
        EndOfGuest.ShutDownInside,
        "Jun 01 12:00:05 pve1 systemd[1]: pve-container@104.service: Deactivated successfully."
    )]
    [InlineData(
        EndOfGuest.Crashed,
        "Jun 01 12:00:04 pve1 kernel: kvm[4242]: segfault at 18 ip 000055d0c1 sp 00007ffe error 4 in qemu-system-x86_64",
        Ended
    )]
    [InlineData(
        EndOfGuest.Crashed,
        "Jun 01 12:00:04 pve1 kernel: Out of memory: Killed process 4242 (kvm) total-vm:8388608kB",
        Ended
    )]
    [InlineData(EndOfGuest.Crashed, "Jun 01 12:00:05 pve1 systemd[1]: 104.scope: Failed with result 'oom-kill'.")]
    [InlineData(
        EndOfGuest.ShutDownInside,
        "Jun 01 11:20:04 pve1 kernel: kvm[4242]: segfault at 18 ip 000055d0c1",
        Ended
    )]
    [InlineData(
        EndOfGuest.ShutDownInside,
        "Jun 01 12:00:04 pve1 kernel: lxc-start[9]: container 105 died with signal 11",
        Ended
    )]
    [InlineData(EndOfGuest.Unknown, "Jun 01 12:00:05 pve1 systemd[1]: 1104.scope: Deactivated successfully.")]
    [InlineData(EndOfGuest.Unknown, Ended, "Jun 01 12:00:09 pve1 systemd[1]: Started 104.scope.")]
    [InlineData(
        EndOfGuest.Crashed,
        "Jun 01 12:00:04 pve1 QEMU[4242]: kvm: ../block/io.c:1958: bdrv_co_write_req_prepare: Assertion `ret == 0' failed.",
        Ended
    )]
    [InlineData(
        EndOfGuest.Crashed,
        "Jun 01 12:00:04 pve1 kernel: CPU 0/KVM[4250]: segfault at 18 ip 000055d0c1",
        Ended
    )]
    [InlineData(
        EndOfGuest.Crashed,
        "Jun 01 12:00:04 pve1 kernel: traps: kvm[4242] general protection fault ip:55d0c1",
        Ended
    )]
    [InlineData(EndOfGuest.Unknown)]
    public void The_journal_of_its_node_tells_how_a_guest_ended(EndOfGuest how, params string[] lines) =>
        Assert.Equal(how, GuestEnds.Judge(lines, 104).How);
}
