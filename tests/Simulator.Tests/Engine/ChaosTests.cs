using Jarvis.Simulator.Engine;
using Jarvis.Simulator.Engine.Nodes;
using Jarvis.Simulator.Engine.Storage;

namespace Jarvis.Simulator.Tests.Engine;

public sealed class ChaosTests
{
    /// <summary>
    /// A few seeds, including those that once found a bug. <c>./test.sh --long</c> adds a hundred more.
    /// </summary>
    public static TheoryData<int> Seeds =>
        [
            1,
            2,
            3,
            4,
            65,
            67,
            590,
            .. Environment.GetEnvironmentVariable("JARVIS_LONG") == "1" ? Enumerable.Range(1000, 100) : [],
        ];

    [Theory]
    [MemberData(nameof(Seeds))]
    public void Random_actions_keep_the_cluster_consistent_and_it_recovers_afterwards(int seed)
    {
        var lab = new Lab(seed);
        var random = new SeededRandom((ulong)seed * 77);
        for (var step = 0; step < 250; step++)
        {
            try
            {
                RunRandomAction(lab, random, step);
            }
            catch (PveException e)
            {
                Assert.InRange(e.Status, 400, 599);
                Assert.NotEmpty(e.Reason);
            }

            lab.AdvanceSeconds(random.Between(0, 40));
            AssertInvariants(lab.Cluster);
        }

        foreach (var fault in lab.Cluster.Faults.List())
        {
            lab.Cluster.Faults.Remove(fault.Id);
        }

        lab.AdvanceSeconds(120);
        foreach (var node in lab.Cluster.Nodes.Values)
        {
            lab.Cluster.Read(c => c.Wake(node.Mac));
        }

        lab.AdvanceSeconds(4 * 3600);
        AssertInvariants(lab.Cluster);
        Assert.All(lab.Cluster.Nodes.Values, n => Assert.True(n is { Power: NodePower.On, IsMember: true }, n.Name));
        Assert.True(lab.Cluster.Quorate);
        Assert.DoesNotContain(lab.Cluster.Tasks, t => t.Running);
        Assert.All(lab.Cluster.Tasks, t =>
            Assert.True(t.ExitStatus == "unexpected status" || t.Log[^1].StartsWith("TASK ", StringComparison.Ordinal))
        );
    }

    private static void RunRandomAction(Lab lab, SeededRandom random, int step)
    {
        var guests = lab.Cluster.Guests.Values.ToArray();
        var guest = guests[random.Between(0, guests.Length)];
        var node = "pve" + random.Between(1, 4);
        using var scope = lab.Cluster.Enter();
        var cluster = lab.Cluster;
        var snapshot =
            guest.Snapshots.Count > 0 ? guest.Snapshots[random.Between(0, guest.Snapshots.Count)].Name : "none";
        var faults = cluster.Faults.Active;
        Action[] choices =
        [
            () => cluster.Start(guest, Lab.Root),
            () => cluster.Stop(guest, Lab.Root),
            () => cluster.Shutdown(guest, Lab.Root, 20, forceStop: true),
            () => cluster.Reboot(guest, Lab.Root),
            () => cluster.Reset(guest, Lab.Root),
            () => cluster.Suspend(guest, Lab.Root, toDisk: step % 2 == 0),
            () => cluster.Resume(guest, Lab.Root),
            () => cluster.CreateSnapshot(guest, "s" + step, Lab.Root, memory: step % 3 == 0),
            () => cluster.DeleteSnapshot(guest, snapshot, Lab.Root),
            () => cluster.Rollback(guest, snapshot, Lab.Root, step % 2 == 0),
            () => cluster.Clone(guest, 1000 + step, Lab.Root, "clone" + step),
            () => cluster.Destroy(guest, Lab.Root, purge: true, force: true),
            () =>
                cluster.Migrate(
                    guest,
                    node,
                    Lab.Root,
                    new()
                    {
                        Online = true,
                        Restart = true,
                        WithLocalDisks = true,
                    }
                ),
            () =>
                cluster.Backup(
                    guest.Node,
                    [guest.VmId],
                    new BackupOptions { Storage = "nfs", Prune = "keep-last=2" },
                    Lab.Root
                ),
            () => cluster.Resize(guest, "scsi0", "+1G", Lab.Root),
            () => cluster.UpdateConfig(guest, new Dictionary<string, string> { ["cores"] = "3", ["memory"] = "1500" }),
            () => cluster.RunNodePowerCommand(node, step % 2 == 0 ? "reboot" : "shutdown", Lab.Root),
            () => cluster.WakeOnLan(node, "pve1"),
            () => cluster.WakeOnLan(node, "pve2"),
            () => cluster.StopAll(node, Lab.Root),
            () => cluster.StartAll(node, Lab.Root, force: true),
            () => cluster.MigrateAll(node, "pve1", Lab.Root),
            () => cluster.AddHa(guest.Sid),
            () => cluster.RemoveHa(guest.Sid),
            () => cluster.StopTask(cluster.Tasks.Last(t => t.Running || t.Started < Lab.Noon).Id),
            () => cluster.Faults.Add("guest-crash", VirtualGuest.FormatVmId(guest.VmId)),
            () => cluster.Faults.Add("guest-hang", VirtualGuest.FormatVmId(guest.VmId)),
            () => cluster.Faults.Add("guest-oom-loop", VirtualGuest.FormatVmId(guest.VmId)),
            () => cluster.Faults.Add("node-off", node),
            () => cluster.Faults.Add("node-hang", node),
            () => cluster.Faults.Add("node-reboot", node),
            () => cluster.Faults.Add("partition", node),
            () => cluster.Faults.Add("quorum-lost", "cluster"),
            () => cluster.Faults.Add("storage-offline", "nfs"),
            () => cluster.Faults.Add("stale-lock", VirtualGuest.FormatVmId(guest.VmId)),
        ];
        choices[random.Between(0, choices.Length)]();
        if (faults.Count > 0 && random.Next() < .3)
        {
            cluster.Faults.Remove(faults[0].Id);
        }
    }

    private static void AssertInvariants(VirtualCluster cluster)
    {
        using var scope = cluster.Enter();
        foreach (var guest in cluster.Guests.Values)
        {
            Assert.True(
                !guest.Running
                    || cluster.Nodes[guest.Node].Power is NodePower.On or NodePower.ShuttingDown or NodePower.Hung,
                $"{guest.VmId} runs on {guest.Node}"
            );
            Assert.Equal(guest.Running, guest.Runs.Count > 0 && guest.Runs[^1].End is null);
            Assert.All(guest.Runs.Zip(guest.Runs.Skip(1)), r => Assert.True(r.First.End <= r.Second.Start));
            Assert.False(guest.Template && guest.Running);
            var sample = cluster.Sample(guest);
            Assert.True(
                sample is { Cpu: >= 0 and <= 1, Memory: >= 0, NetIn: >= 0, DiskWrite: >= 0, Uptime: >= 0 }
                    && sample.Memory <= guest.MaxMemory,
                sample.ToString()
            );
            foreach (
                var disk in guest
                    .Config.Disks()
                    .Where(d => d.Volume.Contains(':', StringComparison.Ordinal) && !d.IsCdrom)
            )
            {
                Assert.NotNull(cluster.Storages[disk.Storage].Find(disk.Volume, guest.Node));
            }
        }

        Assert.All(cluster.HaResources.Values, h =>
            Assert.True(!cluster.Guests.TryGetValue(h.VmId, out var g) || g.Sid == h.Sid)
        );
        Assert.Equal(cluster.Tasks.Count, cluster.Tasks.Select(t => t.Id).Distinct().Count());
        Assert.Equal(cluster.Guests.Count, cluster.View.Guests.Count);
        Assert.All(cluster.Storages.Values, s =>
            Assert.All(cluster.Nodes.Keys.Where(s.IsConfiguredOn), n =>
                Assert.InRange(s.UsedOn(n, cluster.Now), 0, s.TotalOn(n))
            )
        );
        Assert.NotEmpty(cluster.GetCanonicalState().Hash);
    }
}
