using Jarvis.Simulator.Engine;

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
            lab.Cluster.Read(c => c.NodeLifecycle.Wake(node.Mac));
        }

        lab.AdvanceSeconds(4 * 3600);
        AssertInvariants(lab.Cluster);
        Assert.All(lab.Cluster.Nodes.Values, n => Assert.True(n is { Power: NodePower.On, IsMember: true }, n.Name));
        Assert.True(lab.Cluster.Quorum.IsQuorate);
        Assert.DoesNotContain(lab.Cluster.Tasks.All, t => t.Running);
        Assert.All(lab.Cluster.Tasks.All, t =>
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
            () => cluster.Power.Start(guest, Lab.Root),
            () => cluster.Power.Stop(guest, Lab.Root),
            () => cluster.Power.Shutdown(guest, Lab.Root, 20, forceStop: true),
            () => cluster.Power.Reboot(guest, Lab.Root),
            () => cluster.Power.Reset(guest, Lab.Root),
            () => cluster.Power.Suspend(guest, Lab.Root, toDisk: step % 2 == 0),
            () => cluster.Power.Resume(guest, Lab.Root),
            () => cluster.Snapshots.Create(guest, "s" + step, Lab.Root, memory: step % 3 == 0),
            () => cluster.Snapshots.Delete(guest, snapshot, Lab.Root),
            () => cluster.Snapshots.Rollback(guest, snapshot, Lab.Root, step % 2 == 0),
            () => cluster.Lifecycle.Clone(guest, 1000 + step, Lab.Root, "clone" + step),
            () => cluster.Lifecycle.Destroy(guest, Lab.Root, purge: true, force: true),
            () =>
                cluster.Migration.Migrate(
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
                cluster.Backups.Backup(
                    guest.Node,
                    [guest.VmId],
                    new BackupOptions { Storage = "nfs", Prune = "keep-last=2" },
                    Lab.Root
                ),
            () => cluster.Configs.Resize(guest, "scsi0", "+1G", Lab.Root),
            () =>
                cluster.Configs.Update(guest, new Dictionary<string, string> { ["cores"] = "3", ["memory"] = "1500" }),
            () => cluster.NodeLifecycle.RunPowerCommand(node, step % 2 == 0 ? "reboot" : "shutdown", Lab.Root),
            () => cluster.NodeLifecycle.WakeOnLan(node, "pve1"),
            () => cluster.NodeLifecycle.WakeOnLan(node, "pve2"),
            () => cluster.BulkActions.StopAll(node, Lab.Root),
            () => cluster.BulkActions.StartAll(node, Lab.Root, force: true),
            () => cluster.BulkActions.MigrateAll(node, "pve1", Lab.Root),
            () => cluster.Ha.Add(guest.Sid),
            () => cluster.Ha.Remove(guest.Sid),
            () => cluster.Tasks.Stop(cluster.Tasks.All.Last(t => t.Running || t.Started < Lab.Noon).Id),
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

    /// <summary>Only HA recovery separates a guest from a local volume, and the guest cannot run without it.</summary>
    private static void AssertLeftBehindByHa(VirtualCluster cluster, VirtualGuest guest, VirtualStorageVolume volume)
    {
        Assert.False(guest.Running, $"{guest.VmId} runs without {volume.VolId}");
        var recovery = $"recover service '{guest.Sid}' from fenced node '{volume.Node}'";
        Assert.Contains(cluster.Nodes.Values.SelectMany(n => n.Journal.Lines), line =>
            line.Text.StartsWith(recovery, StringComparison.Ordinal)
        );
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
            var sample = cluster.Metrics.Sample(guest);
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
                var storage = cluster.Storages[disk.Storage];
                if (storage.Find(disk.Volume, guest.Node) is null)
                {
                    AssertLeftBehindByHa(cluster, guest, Assert.Single(storage.Volumes, v => v.VolId == disk.Volume));
                }
            }
        }

        Assert.All(cluster.Ha.Resources.Values, h =>
            Assert.True(!cluster.Guests.TryGetValue(h.VmId, out var g) || g.Sid == h.Sid)
        );
        Assert.Equal(cluster.Tasks.All.Count, cluster.Tasks.All.Select(t => t.Id).Distinct().Count());
        Assert.Equal(cluster.Guests.Count, cluster.Status.View.Guests.Count);
        Assert.All(cluster.Storages.Values, s =>
            Assert.All(cluster.Nodes.Keys.Where(s.IsConfiguredOn), n =>
                Assert.InRange(s.UsedOn(n, cluster.Now), 0, s.TotalOn(n))
            )
        );
        Assert.NotEmpty(cluster.Serializer.GetCanonicalState().Hash);
    }
}
