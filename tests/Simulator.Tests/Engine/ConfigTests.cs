using Jarvis.Simulator.Engine;

namespace Jarvis.Simulator.Tests.Engine;

public sealed class ConfigTests
{
    private readonly Lab lab = new();

    [Fact]
    public void Changes_that_a_running_vm_cannot_apply_are_pending_until_it_restarts()
    {
        var guest = lab.Guest(102);
        lab.Cluster.Configs.Update(guest, new Dictionary<string, string> { ["cores"] = "8", ["name"] = "pg" });
        Assert.Equal(("pg", 4, "8"), (guest.Name, guest.Cpus, guest.Config.Pending["cores"]));
        Assert.Contains(guest.Config.Effective(), e => e is { Key: "cores", Value: "8" });
        Assert.Equal("OK", lab.RunTask(c => c.Power.Reboot(guest, Lab.Root)));
        Assert.False(guest.Running);
        Assert.True(lab.AdvanceUntil(() => guest.Running, 10));
        Assert.Equal((8, 0), (guest.Cpus, guest.Config.Pending.Count));
    }

    [Fact]
    public void Container_memory_and_changes_to_a_stopped_vm_apply_immediately()
    {
        lab.Cluster.Configs.Update(lab.Guest(103), new Dictionary<string, string> { ["memory"] = "2048" });
        Assert.Equal(2048 * ByteSizes.MiB, lab.Guest(103).MaxMemory);
        lab.Cluster.Configs.Update(lab.Guest(105), new Dictionary<string, string> { ["cores"] = "6" });
        Assert.Equal(6, lab.Guest(105).Cpus);
    }

    [Fact]
    public void Pending_changes_can_be_reverted()
    {
        var guest = lab.Guest(102);
        lab.Cluster.Configs.Update(guest, new Dictionary<string, string> { ["cores"] = "8" });
        lab.Cluster.Configs.Update(guest, new Dictionary<string, string>(), revert: ["cores"]);
        Assert.Empty(guest.Config.Pending);
    }

    [Fact]
    public void A_stale_digest_is_refused()
    {
        var guest = lab.Guest(105);
        var digest = guest.Config.Digest;
        Assert.Matches("^[0-9a-f]{40}$", digest);
        lab.Cluster.Configs.Update(guest, new Dictionary<string, string> { ["cores"] = "3" }, digest: digest);
        Assert.Equal(
            "checksum mismatch (file change by other user?)",
            Lab.AssertRefused(() =>
                lab.Cluster.Configs.Update(guest, new Dictionary<string, string> { ["cores"] = "4" }, digest: digest)
            ).Reason
        );
    }

    [Fact]
    public void A_qcow2_disk_grows_with_and_without_snapshots()
    {
        var guest = lab.Guest(105);
        lab.Cluster.Configs.Update(guest, new Dictionary<string, string> { ["scsi0"] = "nfs:20,format=qcow2" });
        Assert.EndsWith(".qcow2", guest.Config.Disks().Single(d => d.Slot == "scsi0").Volume, StringComparison.Ordinal);
        Assert.Equal("OK", lab.RunTask(c => c.Configs.Resize(guest, "scsi0", "+1G", Lab.Root)!));
        Assert.Equal("OK", lab.RunTask(c => c.Snapshots.Create(guest, "one", Lab.Root)));
        Assert.Equal("OK", lab.RunTask(c => c.Configs.Resize(guest, "scsi0", "+1G", Lab.Root)!));
        Assert.Equal(22 * ByteSizes.GiB, guest.MaxDisk);
    }

    [Fact]
    public void Disks_grow_and_never_shrink()
    {
        var guest = lab.Guest(102);
        Assert.Equal("OK", lab.RunTask(c => c.Configs.Resize(guest, "scsi0", "+10G", Lab.Root)!));
        Assert.Equal(74 * ByteSizes.GiB, guest.MaxDisk);
        Assert.Equal(74 * ByteSizes.GiB, lab.Cluster.Storages["local-lvm"].Volumes.Single(v => v.VmId == 102).Size);
        Assert.Equal(
            "shrinking disks is not supported",
            lab.RunTask(c => c.Configs.Resize(guest, "scsi0", "20G", Lab.Root)!)
        );
        Assert.Equal(
            "disk 'scsi7' does not exist",
            lab.RunTask(c => c.Configs.Resize(guest, "scsi7", "+1G", Lab.Root)!)
        );
        Assert.Equal(400, Lab.AssertRefused(() => lab.Cluster.Configs.Resize(guest, "scsi0", "lots", Lab.Root)).Status);
    }

    [Fact]
    public void Moving_a_disk_keeps_the_source_as_unused_unless_it_is_deleted()
    {
        var guest = lab.Guest(105);
        Assert.Equal("OK", lab.RunTask(c => c.Configs.MoveDisk(guest, "scsi0", "nfs", Lab.Root)));
        Assert.StartsWith("nfs:105/", guest.Config["scsi0"], StringComparison.Ordinal);
        Assert.Equal("local-lvm:vm-105-disk-0", guest.Config["unused0"]);
        Assert.Equal("OK", lab.RunTask(c => c.Configs.MoveDisk(guest, "scsi0", "local-lvm", Lab.Root, delete: true)));
        Assert.DoesNotContain(lab.Cluster.Storages["nfs"].Volumes, v => v.VmId == 105);
    }

    [Fact]
    public void A_detached_disk_becomes_unused()
    {
        var guest = lab.Guest(105);
        lab.Cluster.Configs.Update(guest, new Dictionary<string, string>(), ["scsi0"]);
        Assert.Equal((null, "local-lvm:vm-105-disk-0"), (guest.Config["scsi0"], guest.Config["unused0"]));
    }

    [Fact]
    public void Only_a_stopped_guest_without_snapshots_becomes_a_template()
    {
        Assert.Equal(
            "you can't convert a VM to template if VM is running",
            Lab.AssertRefused(() => lab.Cluster.Configs.ConvertToTemplate(lab.Guest(104), Lab.Root)).Reason
        );
        Assert.Equal(
            "unable to create template, because VM contains snapshots",
            Lab.AssertRefused(() => lab.Cluster.Configs.ConvertToTemplate(lab.Guest(102), Lab.Root)).Reason
        );
        Assert.Equal("OK", lab.RunTask(c => c.Configs.ConvertToTemplate(lab.Guest(105), Lab.Root)));
        Assert.True(lab.Guest(105).Template);
        Assert.StartsWith("local-lvm:base-105-disk-0,", lab.Guest(105).Config["scsi0"], StringComparison.Ordinal);
        Assert.Single(lab.Cluster.Storages["local-lvm"].Volumes, v => v.VmId == 105);
    }

    [Fact]
    public void Protection_replication_and_ha_prevent_destroying_a_guest()
    {
        lab.Cluster.Configs.Update(lab.Guest(105), new Dictionary<string, string> { ["protection"] = "1" });
        Assert.Equal(
            "can't remove VM 105 - protection mode enabled",
            Lab.AssertRefused(() => lab.Cluster.Lifecycle.Destroy(lab.Guest(105), Lab.Root)).Reason
        );
        lab.RunTask(c => c.Power.Stop(lab.Guest(102), Lab.Root));
        Assert.Contains(
            "replication job '102-0'",
            Lab.AssertRefused(() => lab.Cluster.Lifecycle.Destroy(lab.Guest(102), Lab.Root)).Reason,
            StringComparison.Ordinal
        );
        Assert.Contains(
            "used in HA resources",
            Lab.AssertRefused(() => lab.Cluster.Lifecycle.Destroy(lab.Guest(100), Lab.Root)).Reason,
            StringComparison.Ordinal
        );
        Assert.Equal("OK", lab.RunTask(c => c.Lifecycle.Destroy(lab.Guest(102), Lab.Root, purge: true)));
        Assert.DoesNotContain(102, lab.Cluster.BackupJobs.All.Values.SelectMany(b => b.Guests));
        Assert.Equal(
            "unable to destroy CT 101 - container is running",
            Lab.AssertRefused(() => lab.Cluster.Lifecycle.Destroy(lab.Guest(101), Lab.Root)).Reason
        );
        Assert.Equal("OK", lab.RunTask(c => c.Lifecycle.Destroy(lab.Guest(101), Lab.Root, force: true)));
    }
}
