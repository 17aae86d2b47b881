using Jarvis.Server.Cluster;
using static Jarvis.Server.Tests.Cluster.Readings;
using Machine = Jarvis.Proxmox.Wire.GuestStatus;

namespace Jarvis.Server.Tests.Cluster;

/// <summary>The list of a cluster calls a virtual machine running that stands still; its node knows better.</summary>
public sealed class HaltTests
{
    private static readonly ClusterReading Halted = Now(0) with { Machines = [Says("io-error"), Says("running", 101)] };

    [Fact]
    public void What_its_node_tells_of_a_machine_holds_until_it_tells_otherwise()
    {
        Assert.Equal(
            [(GuestStatus.Paused, "io-error"), (GuestStatus.Running, null)],
            Build(Halted).Guests.Select(g => (g.Status, g.Halt))
        );
        Assert.Equal("io-error", Hundred(Halted, Now(10), Now(20)));
        Assert.Equal("io-error", Hundred(Halted, Now(10) with { Resources = null }));
        Assert.Null(Hundred(Halted, Now(10) with { Machines = [Says("running")] }));
        // Between two rounds only tasks are read.
        Assert.Null(Hundred(Halted, Now(10) with { Resources = null, Machines = [Says("running")] }));
    }

    [Theory]
    [InlineData("prelaunch")]
    [InlineData("inmigrate")]
    [InlineData("postmigrate")]
    [InlineData("finish-migrate")]
    [InlineData("save-vm")]
    [InlineData(null)]
    public void What_is_about_to_run_does_not_stand_still(string? state) =>
        Assert.Null(Hundred(Now(0) with { Machines = [Says(state)] }));

    [Fact]
    public void Who_was_stopped_or_started_anew_stands_still_no_more()
    {
        Assert.Equal(
            GuestStatus.Stopped,
            Build(Halted, Of(10, Node("pve1"), Guest(100, status: "stopped", uptime: 0))).Guests[0].Status
        );
        Assert.Null(Hundred(Halted, Of(60, Node("pve1"), Guest(100, uptime: 20))));
        Assert.Null(Hundred(Halted, Now(10).WithStatus(("pve1", false)), Now(20)));
    }

    [Fact]
    public void Who_moves_is_taken_along_as_it_is() =>
        Assert.Equal("io-error", Hundred(Halted, Of(60, Node("pve1"), Node("pve2"), Guest(100, "pve2", uptime: 5))));

    [Fact]
    public void That_somebody_pauses_one_or_lets_it_go_on_is_seen_in_the_tasks_at_once()
    {
        Assert.Equal("paused", Hundred(Now(0), Now(10).WithTask("qmpause", 100, "OK")));
        Assert.Null(Hundred(Now(0), Now(10).WithTask("qmpause", 100, "VM is locked")));
        Assert.Null(Hundred(Halted, Now(10).WithTask("qmresume", 100, "OK")));
        // A task tells it once: what the node tells later is newer.
        Assert.Equal(
            "io-error",
            Hundred(
                Now(0).WithTask("qmresume", 100, "OK"),
                Now(10).WithTask("qmresume", 100, "OK") with
                {
                    Machines = [Says("io-error")],
                }
            )
        );
    }

    [Fact]
    public void Nodes_with_a_machine_that_may_stand_still_are_asked_more_often_and_none_is_forgotten()
    {
        var clock = new Microsoft.Extensions.Time.Testing.FakeTimeProvider();
        var turns = new DetailTurns(clock);
        var view = Build(
            Of(0, Node("pve1"), Node("pve2"), Node("pve3"), Guest(100, "pve1") with { Cpu = 0 }, Guest(101, "pve2"))
        );
        Dictionary<NodeTurn, int> asked = [];
        for (var i = 0; i < 60; i++)
        {
            clock.Advance(TimeSpan.FromSeconds(10));
            foreach (var turn in turns.Next(view, spare: 2))
            {
                asked[turn] = asked.GetValueOrDefault(turn) + 1;
                turns.Done(turn);
            }
        }

        // No machine runs on the third.
        Assert.Equal(
            [new("pve1", false), new("pve1", true), new("pve2", false), new("pve2", true), new("pve3", false)],
            asked.Keys.OrderBy(t => t.Node).ThenBy(t => t.Machines)
        );
        Assert.Equal(60, asked.Values.Sum());
        Assert.InRange(asked[new("pve1", true)], 20, 30);
        Assert.All(asked.Where(a => a.Key != new NodeTurn("pve1", true)), a => Assert.InRange(a.Value, 7, 11));
    }

    private static ClusterReading Now(double seconds) =>
        Of(seconds, Node("pve1"), Guest(100, uptime: 1000 + (long)seconds), Guest(101, uptime: 1000 + (long)seconds));

    private static Machine Says(string? state, int vmid = 100) =>
        new()
        {
            VmId = vmid,
            Status = "running",
            QmpStatus = state,
        };

    private static string? Hundred(params ClusterReading[] readings)
    {
        var guest = Build(readings).Guests.Single(g => g.Vmid == 100);
        Assert.Equal(guest.Halt is null ? GuestStatus.Running : GuestStatus.Paused, guest.Status);
        return guest.Halt;
    }
}
