using Jarvis.Simulator.Engine;
using Jarvis.Simulator.Scenarios;
using Microsoft.Extensions.Time.Testing;

namespace Jarvis.Simulator.Tests.Engine;

/// <summary>Migrations that Proxmox refuses, or that its HA manager reverts.</summary>
public sealed class MigrationRuleTests
{
    private static readonly MigrationOptions Live = new() { Online = true, WithLocalDisks = true };
    private readonly Lab lab = new();

    [Theory]
    [InlineData("pve1:2,pve2:1", false, true, "pve1")]
    [InlineData("pve1:2,pve2:1", false, false, "pve2")]
    [InlineData("pve1,pve2", true, true, "pve2")]
    [InlineData("pve1", false, false, "pve2")]
    [InlineData("pve1", true, false, "pve1")]
    public void HA_reverts_a_migration_by_a_group_or_a_rule(string nodes, bool strict, bool failback, string expected)
    {
        foreach (var version in new[] { "8", "9" })
        {
            var clock = new FakeTimeProvider(Lab.Noon);
            var cluster = new VirtualCluster(clock, 1, ScenarioCatalog.Load("three-nodes").WithVersion(version));
            if (version == "8")
            {
                cluster.HaPlacement.AddGroup(new("main", nodes, strict, !failback));
                cluster.Ha.Update("vm:100", group: "main");
            }
            else
            {
                cluster.HaPlacement.AddRule(new("main", ["vm:100"]) { Nodes = nodes, Strict = strict });
                cluster.Ha.Update("vm:100", failback: failback);
            }

            cluster.Migration.Migrate(cluster.Guests[100], "pve2", Lab.Root, Live);
            clock.Advance(TimeSpan.FromMinutes(5));

            Assert.Equal(expected, cluster.Read(c => c.Guests[100].Node));
            var migrations = cluster.Tasks.All.Count(t => t.Started >= Lab.Noon && t.Upid.Type == "qmigrate");
            Assert.Equal(expected == "pve1" ? 2 : 1, migrations);
        }
    }

    [Fact]
    public void Resource_affinity_blocks_a_node_and_moves_dependents_along()
    {
        lab.Cluster.Ha.Add("ct:101");
        lab.Cluster.Ha.Add("ct:103");
        lab.Cluster.HaPlacement.AddRule(new("together", ["vm:100", "ct:101"]) { Affinity = "positive" });
        lab.Cluster.HaPlacement.AddRule(new("apart", ["ct:101", "ct:103"]) { Affinity = "negative" });

        Assert.Contains(
            "'ha-manager migrate vm:100 pve2' failed",
            lab.RunTask(c => c.Migration.Migrate(lab.Guest(100), "pve2", Lab.Root, Live)),
            StringComparison.Ordinal
        );
        Assert.Equal("OK", lab.RunTask(c => c.Migration.Migrate(lab.Guest(100), "pve3", Lab.Root, Live)));
        Assert.True(lab.AdvanceUntil(() => lab.Guest(100).Node == "pve3" && lab.Guest(101).Node == "pve3"));
    }

    [Theory]
    [InlineData(true, "0000:01:00", "can't migrate VM which uses local devices: hostpci0")]
    [InlineData(false, "0000:01:00", "can't migrate VM which uses local devices: hostpci0")]
    [InlineData(true, "mapping=gpu", "can't live migrate running VM which uses following mapped devices: hostpci0:gpu")]
    [InlineData(false, "mapping=gpu", "OK")]
    public void A_host_device_allows_only_an_offline_migration_with_a_mapping(bool running, string device, string exit)
    {
        var guest = lab.Guest(running ? 104 : 105);
        guest.Config["hostpci0"] = device;

        Assert.Equal(exit, lab.RunTask(c => c.Migration.Migrate(guest, "pve1", Lab.Root, Live)));
    }

    [Fact]
    public void A_running_replicated_VM_moves_only_to_its_replica_which_reverses_the_job()
    {
        Assert.Contains(
            "not a replication target",
            Lab.AssertRefused(() => lab.Cluster.Migration.Migrate(lab.Guest(102), "pve1", Lab.Root, Live)).Reason,
            StringComparison.Ordinal
        );
        Assert.Equal("OK", lab.RunTask(c => c.Migration.Migrate(lab.Guest(102), "pve3", Lab.Root, Live)));
        Assert.Equal("pve2", lab.Cluster.Replication.All["102-0"].Target);
    }
}
