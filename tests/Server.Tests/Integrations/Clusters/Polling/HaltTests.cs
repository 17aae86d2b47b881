using Jarvis.Integrations.Clusters;
using static Jarvis.Server.Tests.Integrations.Clusters.Readings;

namespace Jarvis.Server.Tests.Integrations.Clusters;

/// <summary>/cluster/resources reports QEMU's run state as the status of a VM.</summary>
public sealed class HaltTests
{
    [Theory]
    [InlineData("io-error")]
    [InlineData("internal-error")]
    [InlineData("guest-panicked")]
    [InlineData("watchdog")]
    [InlineData("suspended")]
    [InlineData("paused")]
    public void A_VM_is_halted_while_the_resource_list_reports_a_halt_state(string state)
    {
        Assert.Equal((GuestStatus.Paused, state), State(Listed(0, state)));
        Assert.Equal((GuestStatus.Paused, state), State(Listed(0, state), Listed(10, state) with { Resources = null }));
        Assert.Equal((GuestStatus.Running, null), State(Listed(0, state), Listed(10, "running")));
        Assert.Equal((GuestStatus.Stopped, null), State(Listed(0, state), Listed(10, "stopped")));
        Assert.Equal(
            (GuestStatus.Unknown, null),
            State(Listed(0, state), Listed(10, state).WithStatus(("pve1", false)))
        );
    }

    [Theory]
    [InlineData("prelaunch")]
    [InlineData("inmigrate")]
    [InlineData("postmigrate")]
    [InlineData("finish-migrate")]
    [InlineData("save-vm")]
    public void A_migration_or_snapshot_keeps_the_state(string state)
    {
        Assert.Equal((GuestStatus.Running, null), State(Listed(0, "running"), Listed(10, state, "migrate")));
        Assert.Equal((GuestStatus.Paused, "paused"), State(Listed(0, "paused"), Listed(10, state, "migrate")));
    }

    [Fact]
    public void A_stopped_VM_stays_stopped_while_the_list_lags_behind_the_end_of_its_backup() =>
        Assert.Equal(
            (GuestStatus.Stopped, null),
            State(Listed(0, "prelaunch", "backup"), Listed(600, "prelaunch"), Listed(610, "prelaunch"))
        );

    [Fact]
    public void A_VM_that_stays_in_prelaunch_without_a_lock_is_paused() =>
        Assert.Equal(
            (GuestStatus.Paused, "paused"),
            State(Listed(0, "running"), Listed(10, "prelaunch"), Listed(50, "prelaunch"))
        );

    [Fact]
    public void An_unrecognized_state_is_unknown() =>
        Assert.Equal((GuestStatus.Unknown, null), State(Listed(0, "colo")));

    [Fact]
    public void A_pause_or_resume_task_overrides_the_list_only_while_the_list_may_lag()
    {
        var running = Listed(0, "running");
        var halted = Listed(0, "io-error");
        var resumed = Listed(10, "io-error").WithTask("qmresume", 100, "OK");
        Assert.Equal("paused", State(running, Listed(10, "running").WithTask("qmpause", 100, "OK")).Halt);
        Assert.Null(State(running, Listed(10, "running").WithTask("qmpause", 100, "VM is locked")).Halt);
        Assert.Null(State(halted, resumed).Halt);
        Assert.Equal("io-error", State(halted, resumed, Listed(30, "io-error").WithTask("qmresume", 100, "OK")).Halt);
        Assert.Equal("io-error", State(resumed).Halt);
    }

    private static ClusterReading Listed(double seconds, string status, string? guestLock = null) =>
        Reading(
            seconds,
            Node("pve1") with
            {
                Uptime = 100_000 + (long)seconds,
            },
            Guest(100, status: status, uptime: 1000 + (long)seconds) with
            {
                Lock = guestLock,
            }
        );

    private static (GuestStatus Status, string? Halt) State(params ClusterReading[] readings)
    {
        var guest = Build(readings).Guests.Single();
        return (guest.Status, guest.Halt);
    }
}
