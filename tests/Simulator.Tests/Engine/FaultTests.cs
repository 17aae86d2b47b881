using Jarvis.Simulator.Engine;
using Jarvis.Simulator.Faults;
using Jarvis.Simulator.Tests.Api;

namespace Jarvis.Simulator.Tests.Engine;

public sealed class FaultTests
{
    private readonly Lab lab = new();

    [Fact]
    public void A_crash_leaves_no_task_and_ending_the_fault_does_not_start_the_guest()
    {
        var tasks = lab.Cluster.Tasks.All.Count;
        var id = lab.Cluster.Faults.Add("guest-crash", "102");
        Assert.Equal("stopped", lab.Guest(102).Status);
        Assert.True(lab.Cluster.Faults.Remove(id));
        lab.AdvanceSeconds(120);
        Assert.False(lab.Guest(102).Running);
        Assert.Equal(tasks, lab.Cluster.Tasks.All.Count);
        Assert.False(lab.Cluster.Faults.Remove(id));
    }

    [Fact]
    public void A_stalled_pvestatd_serves_the_old_statistics_for_five_minutes_and_then_none()
    {
        var id = lab.Cluster.Faults.Add("pvestatd-stalled", "pve2");
        var before = ReadRows();
        lab.AdvanceSeconds(290);
        Assert.Equal(before, ReadRows());
        lab.AdvanceSeconds(20);
        Assert.Equal(("unknown", null, "unknown"), ReadRows());
        lab.Cluster.Faults.Remove(id);
        lab.AdvanceSeconds(10);
        Assert.Equal(("online", before.Uptime + 320, "running"), ReadRows());

        (string Node, long? Uptime, string Guest) ReadRows()
        {
            var view = lab.Cluster.Status.View;
            var node = view.Nodes.Single(n => n.Node.Name == "pve2");
            return (node.Status, node.Sample?.Uptime, view.Guests.Single(g => g.Guest.VmId == 102).Status);
        }
    }

    [Fact]
    public void A_running_container_is_listed_with_the_size_of_its_file_system()
    {
        Assert.Equal(8 * 1_020_702_720L, lab.Cluster.Status.View.Guests.Single(g => g.Guest.VmId == 103).MaxDisk);
        lab.Cluster.Faults.Add("guest-poweroff", "103");
        lab.AdvanceSeconds(10);
        Assert.Equal(8L << 30, lab.Cluster.Status.View.Guests.Single(g => g.Guest.VmId == 103).MaxDisk);
    }

    [Fact]
    public void A_guest_powers_itself_off()
    {
        lab.Cluster.Faults.Add("guest-poweroff", "103");
        Assert.False(lab.Guest(103).Running);
    }

    [Fact]
    public void A_hung_guest_saturates_one_core_and_its_agent_does_not_respond()
    {
        var id = lab.Cluster.Faults.Add("guest-hang", "102");
        lab.AdvanceSeconds(1);
        Assert.Equal(.25, lab.Cluster.Metrics.Sample(lab.Guest(102)).Cpu);
        Assert.Equal("running", lab.Guest(102).QmpStatus);
        Assert.Equal(
            "QEMU guest agent is not running",
            Lab.AssertRefused(() => lab.Cluster.Agent.Ping(lab.Guest(102))).Reason
        );
        lab.Cluster.Faults.Remove(id);
        lab.Cluster.Agent.Ping(lab.Guest(102));
    }

    [Fact]
    public void A_leaking_guest_is_killed_repeatedly_until_the_fault_ends()
    {
        var id = lab.Cluster.Faults.Add("guest-oom-loop", "102", new Dictionary<string, string> { ["seconds"] = "60" });
        var before = lab.Cluster.Metrics.Sample(lab.Guest(102)).Memory;
        lab.AdvanceSeconds(50);
        Assert.True(lab.Cluster.Metrics.Sample(lab.Guest(102)).Memory > before);
        lab.AdvanceSeconds(11);
        Assert.False(lab.Guest(102).Running);
        Assert.Equal("OK", lab.RunTask(c => c.Power.Start(lab.Guest(102), Lab.Root)));
        lab.AdvanceSeconds(61);
        Assert.False(lab.Guest(102).Running);
        lab.Cluster.Faults.Remove(id);
        Assert.Equal("OK", lab.RunTask(c => c.Power.Start(lab.Guest(102), Lab.Root)));
        lab.AdvanceSeconds(200);
        Assert.True(lab.Guest(102).Running);
    }

    [Fact]
    public void A_reboot_fault_happens_once()
    {
        lab.Cluster.Faults.Add("node-reboot", "pve3", new Dictionary<string, string> { ["seconds"] = "20" });
        Assert.Empty(lab.Cluster.Faults.List());
        Assert.True(lab.AdvanceUntil(() => lab.Node("pve3").Power == NodePower.Booting, 60));
        Assert.True(lab.AdvanceUntil(() => lab.Node("pve3").Power == NodePower.On, 22));
    }

    [Fact]
    public void A_disk_fills_at_its_rate_and_stays_full()
    {
        var storage = lab.Cluster.Storages["nfs"];
        var before = storage.UsedOn("pve1", lab.Cluster.Now);
        var id = lab.Cluster.Faults.Add(
            "disk-fill",
            "nfs",
            new Dictionary<string, string> { ["gib-per-hour"] = "100" }
        );
        lab.AdvanceSeconds(7200);
        Assert.InRange((storage.UsedOn("pve1", lab.Cluster.Now) - before) / (double)ByteSizes.GiB, 185, 220);
        lab.Cluster.Faults.Remove(id);
        var afterFault = storage.UsedOn("pve1", lab.Cluster.Now);
        lab.AdvanceSeconds(7200);
        Assert.InRange((storage.UsedOn("pve1", lab.Cluster.Now) - afterFault) / (double)ByteSizes.GiB, -15, 15);
    }

    [Fact]
    public void A_full_storage_refuses_backups()
    {
        lab.Cluster.Faults.Add("disk-fill", "nfs", new Dictionary<string, string> { ["to-percent"] = "100" });
        var task = lab.Cluster.Read(c =>
            c.Backups.Backup("pve2", [102], new BackupOptions { Storage = "nfs" }, Lab.Root)
        );
        Assert.Equal("job errors", lab.WaitForTask(task));
        Assert.Contains(lab.Cluster.Tasks.Find(task)?.Log ?? [], l =>
            l.Contains("No space left on device", StringComparison.Ordinal)
        );
    }

    [Fact]
    public void A_vm_on_a_full_storage_is_paused_until_it_is_resumed()
    {
        lab.Cluster.Ha.Remove("vm:100");
        lab.Cluster.Faults.Add(
            "disk-fill",
            "nfs",
            new Dictionary<string, string> { ["to-percent"] = "100", ["gib-per-hour"] = "100" }
        );
        lab.AdvanceSeconds(600);
        Assert.Equal(("running", "io-error"), (lab.Guest(100).Status, lab.Guest(100).QmpStatus));
        Assert.Equal(0, lab.Cluster.Metrics.Sample(lab.Guest(100)).Cpu);
        Assert.Equal("running", lab.Guest(102).QmpStatus);
        lab.Cluster.Faults.Remove(lab.Cluster.Faults.List()[0].Id);
        Assert.Equal("OK", lab.RunTask(c => c.Power.Resume(lab.Guest(100), Lab.Root)));
        lab.AdvanceSeconds(60);
        Assert.Equal("running", lab.Guest(100).QmpStatus);
    }

    [Fact]
    public void An_offline_storage_reports_no_usage_and_prevents_guest_starts()
    {
        var id = lab.Cluster.Faults.Add("storage-offline", "nfs");
        lab.AdvanceSeconds(11);
        Assert.All(lab.Cluster.Read(c => c.Status.View.Storages).Where(s => s.Storage.Id == "nfs"), s =>
            Assert.Equal((false, 0L), (s.Available, s.Used))
        );
        Assert.Equal("storage 'nfs' is not online", lab.RunTask(c => c.Power.Start(lab.Guest(106), Lab.Root)));
        lab.Cluster.Faults.Remove(id);
        Assert.Equal("OK", lab.RunTask(c => c.Power.Start(lab.Guest(106), Lab.Root)));
    }

    [Fact]
    public void Disks_and_pools_fail_and_stay_failed()
    {
        var smart = lab.Cluster.Faults.Add(
            "smart-fail",
            "pve1",
            new Dictionary<string, string> { ["disk"] = "/dev/sda" }
        );
        var zfs = lab.Cluster.Faults.Add("zfs-degraded", "pve1", new Dictionary<string, string> { ["pool"] = "tank" });
        lab.Cluster.Faults.Remove(smart);
        lab.Cluster.Faults.Remove(zfs);
        Assert.Equal("FAILED!", lab.Node("pve1").Disks.Single(d => d.Device == "/dev/sda").Health);
        Assert.Equal(
            ("DEGRADED", "sdb"),
            (lab.Node("pve1").Zpools[0].Health, lab.Node("pve1").Zpools[0].FaultedDevice)
        );
        Assert.Contains(lab.Cluster.Read(c => c.Journal.Read(c.Nodes["pve1"])), l =>
            l.Unit == "smartd" && l.Priority == 2
        );
    }

    [Fact]
    public void Repairing_a_node_fixes_the_damage_left_by_faults()
    {
        var node = lab.Node("pve1");
        foreach (var kind in (string[])["smart-fail", "zfs-degraded", "cert-expiring", "service-fail"])
        {
            lab.Cluster.Faults.Add(kind, "pve1");
        }

        lab.Cluster.Faults.RepairNode("pve1");
        Assert.All(node.Disks, d => Assert.Equal(("PASSED", 0), (d.Health, d.PendingSectors)));
        Assert.All(node.Zpools, p => Assert.Equal("ONLINE", p.Health));
        Assert.All(node.Certificates, c => Assert.True(c.NotAfter >= lab.Cluster.Now.AddDays(365)));
        Assert.DoesNotContain(node.Services, s => s.ActiveState == "failed");
        Assert.Empty(lab.Cluster.Faults.List());
    }

    [Fact]
    public void A_fault_sets_the_ceph_health_and_check()
    {
        Assert.Equal("HEALTH_OK", lab.Cluster.Faults.CephHealth.Health);
        lab.Cluster.Faults.Add("ceph-warn", "", new Dictionary<string, string> { ["check"] = "OSD_DOWN" });
        Assert.Equal(("HEALTH_WARN", "OSD_DOWN"), lab.Cluster.Faults.CephHealth);
    }

    [Fact]
    public void A_failing_backup_ends_with_job_errors_and_the_other_guests_are_backed_up()
    {
        lab.Cluster.Faults.Add("backup-fail", "100", new Dictionary<string, string> { ["error"] = "broken pipe" });
        var upid = lab.Cluster.Read(c =>
            c.Backups.Backup("pve1", [100, 101], new BackupOptions { Storage = "nfs" }, Lab.Root)
        );
        Assert.Equal("job errors", lab.WaitForTask(upid));
        Assert.Contains("ERROR: Backup of VM 100 failed - broken pipe", lab.Cluster.Tasks.Find(upid)?.Log ?? []);
        Assert.Equal(
            [101],
            lab.Cluster.Storages["nfs"]
                .Volumes.Where(v => v.Content == "backup" && v.Created >= Lab.Noon)
                .Select(v => v.VmId ?? 0)
        );
        Assert.Null(lab.Guest(100).Lock);
    }

    [Fact]
    public void A_certificate_is_about_to_expire()
    {
        lab.Cluster.Faults.Add("cert-expiring", "pve1", new Dictionary<string, string> { ["days"] = "3" });
        Assert.Equal(
            Lab.Noon.AddDays(3),
            lab.Node("pve1").Certificates.Single(c => c.FileName == "pve-ssl.pem").NotAfter
        );
    }

    [Fact]
    public void A_stale_lock_remains_after_the_fault_ends()
    {
        var id = lab.Cluster.Faults.Add("stale-lock", "102");
        lab.Cluster.Faults.Remove(id);
        Assert.Equal("backup", lab.Guest(102).Lock);
    }

    [Fact]
    public void A_clock_jump_is_reverted_when_the_fault_ends()
    {
        var id = lab.Cluster.Faults.Add("clock-jump", "pve2", new Dictionary<string, string> { ["seconds"] = "-900" });
        Assert.Equal(lab.Cluster.Now.AddSeconds(-900), lab.Cluster.Hosts.GetNodeTime(lab.Node("pve2")));
        lab.Cluster.Faults.Remove(id);
        Assert.Equal(lab.Cluster.Now, lab.Cluster.Hosts.GetNodeTime(lab.Node("pve2")));
    }

    [Fact]
    public async Task Transport_faults_apply_by_node_and_path()
    {
        lab.Cluster.Faults.Add("slow", "pve1", new Dictionary<string, string> { ["seconds"] = "2.5" });
        lab.Cluster.Faults.Add(
            "errors",
            "*",
            new Dictionary<string, string>
            {
                ["status"] = "502",
                ["path"] = "/nodes",
                ["nth"] = "2",
            }
        );
        lab.Cluster.Faults.Add("truncate", "pve2");
        lab.Cluster.Faults.Add("garble", "pve3");
        lab.Cluster.Faults.Add("reset", "pve3");
        lab.Cluster.Faults.Add("token-revoked", "mon@pve!tok");
        var delays = new RecordedDelays();
        var transport = new TransportFaults(lab.Cluster, delays);
        Task<TransportFaults.Effects> RequestAsync(string node, string path) =>
            transport.ApplyAsync(node, path, TestContext.Current.CancellationToken);

        Assert.Null((await RequestAsync("pve1", "/nodes/pve1/status")).Error);
        Assert.Equal(TimeSpan.FromSeconds(2.5), Assert.Single(delays.All));
        Assert.Null((await RequestAsync("pve1", "/version")).Error);
        Assert.Equal(502, (await RequestAsync("pve1", "/nodes/pve1/status")).Error?.Status);
        Assert.True(await RequestAsync("pve2", "/version") is { Truncate: true, Garbled: false, Reset: false });
        Assert.True(await RequestAsync("pve3", "/version") is { Truncate: false, Garbled: true, Reset: true });
        Assert.True(lab.Cluster.Faults.IsTokenRevoked("mon@pve!tok"));
        Assert.False(lab.Cluster.Faults.IsTokenRevoked("mon@pve!other"));
    }

    [Theory]
    [InlineData("explode", "pve1", "", "", "valid faults: guest-crash")]
    [InlineData("guest-crash", "pve1", "", "", "the vmid of a guest")]
    [InlineData("node-off", "pve9", "", "", "pve1, pve2, pve3")]
    [InlineData("storage-offline", "tape", "", "", "local, local-lvm, nfs, tank")]
    [InlineData("guest-crash", "102", "loudly", "1", "takes no parameters")]
    [InlineData("slow", "pve1", "speed", "1", "slow takes seconds, path, probability")]
    [InlineData("slow", "pve1", "seconds", "soon", "seconds must be a number")]
    [InlineData("errors", "pve1", "status", "200", "a status from 400 to 599")]
    [InlineData("smart-fail", "pve2", "disk", "/dev/sda", "/dev/nvme0n1")]
    public void An_invalid_fault_is_rejected_with_the_valid_values(
        string kind,
        string target,
        string name,
        string value,
        string expected
    )
    {
        var parameters = name.Length == 0 ? [] : new Dictionary<string, string> { [name] = value };
        Assert.Contains(
            expected,
            Assert.Throws<ArgumentException>(() => lab.Cluster.Faults.Add(kind, target, parameters)).Message,
            StringComparison.Ordinal
        );
        Assert.Empty(lab.Cluster.Faults.List());
    }
}
