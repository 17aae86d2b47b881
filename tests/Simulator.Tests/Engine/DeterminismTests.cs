using System.Text.Json;
using Jarvis.Simulator.Engine;
using Jarvis.Simulator.Scenarios;

namespace Jarvis.Simulator.Tests.Engine;

public sealed class DeterminismTests
{
    [Fact]
    public void The_same_seed_and_actions_give_the_same_state()
    {
        Assert.Equal(RunAndGetStateHash(new Lab(5)), RunAndGetStateHash(new Lab(5)));
        Assert.NotEqual(RunAndGetStateHash(new Lab(5)), RunAndGetStateHash(new Lab(6)));
    }

    [Fact]
    public void Reads_and_smaller_clock_steps_do_not_change_the_result()
    {
        var coarse = new Lab(5);
        var fine = new Lab(5);
        RunActions(coarse);
        RunActions(fine);
        coarse.AdvanceSeconds(7200);
        for (var i = 0; i < 720; i++)
        {
            fine.AdvanceSeconds(10);
            fine.Cluster.Read(c =>
                c.Status.View.Guests.Count
                + c.Rrd.GetRows(c.Guests[102], "hour").Count
                + c.Journal.Read(c.Nodes["pve1"]).Count
            );
        }

        Assert.Equal(
            coarse.Cluster.Serializer.GetCanonicalState().Json,
            fine.Cluster.Serializer.GetCanonicalState().Json
        );
    }

    [Fact]
    public void The_state_does_not_depend_on_the_start_time()
    {
        var lab = new Lab(5);
        var other = new Lab(5, start: Lab.Noon.AddDays(100));
        Assert.Equal(
            lab.Cluster.Serializer.GetCanonicalState().Hash,
            other.Cluster.Serializer.GetCanonicalState().Hash
        );
    }

    [Fact]
    public void Canonical_json_has_sorted_keys_and_shows_changes()
    {
        var lab = new Lab();
        var before = lab.Cluster.Serializer.GetCanonicalState();
        lab.AdvanceSeconds(3600);
        Assert.Equal(before.Hash, lab.Cluster.Serializer.GetCanonicalState().Hash);
        lab.RunTask(c => c.Snapshots.Create(lab.Guest(102), "now", Lab.Root));
        var after = lab.Cluster.Serializer.GetCanonicalState();
        Assert.NotEqual(before.Hash, after.Hash);
        using var json = JsonDocument.Parse(after.Json);
        var keys = json.RootElement.EnumerateObject().Select(p => p.Name).ToArray();
        Assert.Equal(keys.Order(StringComparer.Ordinal), keys);
        Assert.Contains(
            "before-upgrade>now",
            after.Json.Replace("\\u003E", ">", StringComparison.Ordinal),
            StringComparison.Ordinal
        );
        Assert.Matches("^[0-9a-f]{64}$", after.Hash);
    }

    [Fact]
    public void Two_clusters_with_the_same_names_and_vmids_are_independent()
    {
        var first = new Lab(1);
        var second = new Lab(2);
        first.RunTask(c => c.Power.Stop(first.Guest(102), Lab.Root));
        Assert.True(second.Guest(102).Running);
        Assert.NotEqual(first.Node("pve1").Mac, second.Node("pve1").Mac);
    }

    [Fact]
    public void A_fleet_keeps_its_size_as_time_passes()
    {
        var lab = new Lab(1);
        var fleet = new VirtualCluster(lab.Clock, 1, ScenarioCatalog.Load("fleet", 100, 5000));
        fleet.Read(c => c.Status.View);
        for (var i = 0; i < 5; i++)
        {
            lab.Clock.Advance(TimeSpan.FromSeconds(10));
            Assert.Equal(5000, fleet.Read(c => c.Status.View.Guests.Count));
        }

        Assert.Equal(100, fleet.Status.View.Nodes.Count);
    }

    [Theory]
    [InlineData(0, 10)]
    [InlineData(10, 60_000)]
    public void A_fleet_size_outside_the_limits_is_rejected(int nodes, int guests) =>
        Assert.Throws<ArgumentException>(() => ScenarioCatalog.Load("fleet", nodes, guests));

    private static void RunActions(Lab lab)
    {
        lab.Cluster.Read(c => c.Power.Start(c.Guests[105], Lab.Root));
        lab.Cluster.Read(c => c.Lifecycle.Clone(c.Guests[900], 300, Lab.Root, "copy", full: true));
        lab.Cluster.Read(c => c.Backups.Backup("pve2", [102, 103], new BackupOptions { Storage = "nfs" }, Lab.Root));
        lab.Cluster.Faults.Add("node-reboot", "pve1");
    }

    private static string RunAndGetStateHash(Lab lab)
    {
        RunActions(lab);
        lab.AdvanceSeconds(3600);
        return lab.Cluster.Serializer.GetCanonicalState().Hash;
    }
}
