namespace Jarvis.Simulator.Tests.Engine;

public sealed class SnapshotTests
{
    private readonly Lab lab = new();

    [Fact]
    public void Snapshots_form_a_tree()
    {
        var guest = lab.Guest(102);
        Assert.Equal("OK", lab.RunTask(c => c.Snapshots.Create(guest, "one", Lab.Root, "first")));
        Assert.Equal("OK", lab.RunTask(c => c.Snapshots.Create(guest, "two", Lab.Root)));
        Assert.Equal("OK", lab.RunTask(c => c.Snapshots.Rollback(guest, "one", Lab.Root)));
        Assert.Equal("OK", lab.RunTask(c => c.Snapshots.Create(guest, "three", Lab.Root)));
        Assert.Equal(
            [("before-upgrade", null), ("one", "before-upgrade"), ("two", "one"), ("three", "one")],
            guest.Snapshots.Select(s => (s.Name, s.Parent))
        );
        Assert.Equal("OK", lab.RunTask(c => c.Snapshots.Delete(guest, "one", Lab.Root)));
        Assert.Equal(
            [("before-upgrade", null), ("two", "before-upgrade"), ("three", "before-upgrade")],
            guest.Snapshots.Select(s => (s.Name, s.Parent))
        );
        Assert.Equal("three", guest.SnapshotParent);
    }

    [Fact]
    public void A_rollback_restores_the_configuration_and_stops_the_guest_unless_it_had_memory()
    {
        var guest = lab.Guest(102);
        lab.RunTask(c => c.Snapshots.Create(guest, "cold", Lab.Root));
        lab.RunTask(c => c.Snapshots.Create(guest, "warm", Lab.Root, memory: true));
        lab.Cluster.Configs.Update(guest, new Dictionary<string, string> { ["name"] = "renamed" });
        Assert.Equal("OK", lab.RunTask(c => c.Snapshots.Rollback(guest, "warm", Lab.Root)));
        Assert.Equal(("db", true), (guest.Name, guest.Running));
        Assert.Equal("OK", lab.RunTask(c => c.Snapshots.Rollback(guest, "cold", Lab.Root)));
        Assert.False(guest.Running);
        Assert.Equal("OK", lab.RunTask(c => c.Snapshots.Rollback(guest, "cold", Lab.Root, start: true)));
        Assert.True(lab.AdvanceUntil(() => guest.Running, 10));
    }

    [Fact]
    public void A_snapshot_locks_its_guest_while_it_is_created()
    {
        var guest = lab.Guest(102);
        var upid = lab.Cluster.Read(c => c.Snapshots.Create(guest, "now", Lab.Root, memory: true));
        lab.AdvanceSeconds(1);
        Assert.Equal(("snapshot", "prepare"), (guest.Lock, guest.Snapshots[^1].State));
        Assert.Equal(
            "VM is locked (snapshot)",
            Lab.AssertRefused(() =>
                lab.Cluster.Migration.Migrate(guest, "pve1", Lab.Root, new() { Online = true })
            ).Reason
        );
        lab.Cluster.Tasks.Stop(upid);
        Assert.Null(guest.Lock);
        Assert.DoesNotContain(guest.Snapshots, s => s.Name == "now");
    }

    [Theory]
    [InlineData("before-upgrade", "snapshot name 'before-upgrade' already used")]
    [InlineData("current", "unable to use snapshot name 'current' (reserved name)")]
    [InlineData("Pending", "unable to use snapshot name 'pending' (reserved name)")]
    public void Names_are_unique_and_some_are_reserved(string name, string expected) =>
        Assert.Equal(
            expected,
            Lab.AssertRefused(() => lab.Cluster.Snapshots.Create(lab.Guest(102), name, Lab.Root)).Reason
        );

    [Fact]
    public void A_raw_file_cannot_be_snapshotted_and_a_missing_snapshot_is_reported()
    {
        Assert.Equal(
            "snapshot feature is not available",
            Lab.AssertRefused(() => lab.Cluster.Snapshots.Create(lab.Guest(106), "now", Lab.Root)).Reason
        );
        Assert.Equal(
            "snapshot 'nope' does not exist",
            lab.RunTask(c => c.Snapshots.Rollback(lab.Guest(102), "nope", Lab.Root))
        );
    }
}
