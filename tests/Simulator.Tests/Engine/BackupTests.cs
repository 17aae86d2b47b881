using Jarvis.Simulator.Engine;

namespace Jarvis.Simulator.Tests.Engine;

public sealed class BackupTests
{
    private static readonly BackupOptions ToNfs = new() { Storage = "nfs", Notes = "{{guestname}} on {{node}}" };
    private readonly Lab lab = new();

    [Fact]
    public void A_backup_locks_its_guest_reports_progress_and_leaves_a_file()
    {
        var upid = lab.Cluster.Read(c => c.Backups.Backup("pve2", [102], ToNfs, Lab.Root));
        lab.AdvanceSeconds(5);
        Assert.Equal("backup", lab.Guest(102).Lock);
        Assert.Equal("OK", lab.WaitForTask(upid));
        Assert.Null(lab.Guest(102).Lock);
        var file = NewBackups().Single();
        Assert.Equal("nfs:backup/vzdump-qemu-102-2026_03_04-12_00_00.vma.zst", file.VolId);
        Assert.Equal(("qemu", 102, "db on pve2", "vma.zst"), (file.Subtype, file.VmId, file.Notes, file.Format));
        Assert.Contains(lab.Cluster.Tasks.Find(upid)?.Log ?? [], l =>
            l.StartsWith("INFO:  ", StringComparison.Ordinal) && l.Contains("read:", StringComparison.Ordinal)
        );
    }

    [Theory]
    [InlineData(102, true)]
    [InlineData(103, false)]
    public void A_backup_in_stop_mode_has_a_shutdown_task_only_for_a_VM(int vmid, bool expected)
    {
        var upid = lab.Cluster.Read(c => c.Backups.Backup("pve2", [vmid], ToNfs with { Mode = "stop" }, Lab.Root));

        Assert.Equal("OK", lab.WaitForTask(upid));
        Assert.True(lab.Guest(vmid).Running);
        Assert.Equal(
            expected,
            lab.Cluster.Tasks.All.Any(task => task.Upid.Type.EndsWith("shutdown", StringComparison.Ordinal))
        );
    }

    [Fact]
    public void A_node_runs_one_backup_at_a_time()
    {
        var first = lab.Cluster.Read(c => c.Backups.Backup("pve2", [102], ToNfs, Lab.Root));
        var second = lab.Cluster.Read(c => c.Backups.Backup("pve2", [103], ToNfs, Lab.Root));
        var onOtherNode = lab.Cluster.Read(c => c.Backups.Backup("pve1", [101], ToNfs, Lab.Root));
        lab.AdvanceSeconds(4);
        Assert.Null(lab.Guest(103).Lock);
        Assert.Contains("INFO: trying to get global lock - waiting...", lab.Cluster.Tasks.Find(second)?.Log ?? []);
        Assert.Equal("OK", lab.WaitForTask(onOtherNode));
        Assert.Equal("OK", lab.WaitForTask(first));
        Assert.Equal("OK", lab.WaitForTask(second));
        Assert.Equal(3, NewBackups().Count());
    }

    [Fact]
    public void A_backup_with_no_guests_on_the_node_returns_OK() =>
        Assert.Equal("OK", lab.Cluster.Read(c => c.Backups.Backup("pve1", [102], ToNfs, Lab.Root)));

    [Fact]
    public void A_storage_without_backup_content_is_refused() =>
        Assert.Equal(
            "can't use storage 'local-lvm' for backups - wrong content type",
            Lab.AssertRefused(() =>
                lab.Cluster.Backups.Backup("pve2", [102], new BackupOptions { Storage = "local-lvm" }, Lab.Root)
            ).Reason
        );

    [Fact]
    public void A_locked_guest_fails_the_job()
    {
        lab.Guest(102).Lock = "migrate";
        var upid = lab.Cluster.Read(c => c.Backups.Backup("pve2", [102], ToNfs, Lab.Root));
        Assert.Equal("job errors", lab.WaitForTask(upid));
        Assert.Contains(
            "ERROR: Backup of VM 102 failed - VM is locked (migrate)",
            lab.Cluster.Tasks.Find(upid)?.Log ?? []
        );
        Assert.Equal("migrate", lab.Guest(102).Lock);
    }

    [Fact]
    public void A_backup_is_restored_as_a_new_guest()
    {
        lab.RunTask(c => c.Backups.Backup("pve2", [102], ToNfs, Lab.Root));
        var archive = NewBackups().Single().VolId;
        Assert.Equal(
            "OK",
            lab.RunTask(c => c.Backups.Restore("pve3", GuestKind.Qemu, 400, archive, Lab.Root, start: true))
        );
        Assert.True(lab.AdvanceUntil(() => lab.Guest(400).Running, 30));
        Assert.Equal(
            ("db", "pve3", 64 * ByteSizes.GiB, 4),
            (lab.Guest(400).Name, lab.Guest(400).Node, lab.Guest(400).MaxDisk, lab.Guest(400).Cpus)
        );
        Assert.Contains(
            "already exists",
            Lab.AssertRefused(() => lab.Cluster.Backups.Restore("pve2", GuestKind.Qemu, 102, archive, Lab.Root)).Reason,
            StringComparison.Ordinal
        );
        Assert.Equal(
            "unable to restore VM 102 - VM is running",
            Lab.AssertRefused(() =>
                lab.Cluster.Backups.Restore("pve2", GuestKind.Qemu, 102, archive, Lab.Root, force: true)
            ).Reason
        );
        Assert.Contains(
            "not a CT backup",
            Lab.AssertRefused(() => lab.Cluster.Backups.Restore("pve3", GuestKind.Lxc, 401, archive, Lab.Root)).Reason,
            StringComparison.Ordinal
        );
        Assert.Equal(
            "volume 'nfs:backup/none' does not exist",
            Lab.AssertRefused(() =>
                lab.Cluster.Backups.Restore("pve3", GuestKind.Qemu, 401, "nfs:backup/none", Lab.Root)
            ).Reason
        );
    }

    [Fact]
    public void Backups_are_deleted_unless_protected()
    {
        lab.RunTask(c => c.Backups.Backup("pve2", [102], ToNfs with { Protected = true }, Lab.Root));
        var volid = NewBackups().Single().VolId;
        Assert.Equal(
            $"cannot remove protected volume '{volid}' on 'nfs'",
            Lab.AssertRefused(() => lab.Cluster.Volumes.Delete("pve1", "nfs", volid, Lab.Root)).Reason
        );
        lab.Cluster.Volumes.Update("pve1", "nfs", volid, "kept", false);
        var upid = lab.Cluster.Read(c => c.Volumes.Delete("pve1", "nfs", volid, Lab.Root));
        Assert.Equal(("imgdel", "102@nfs"), (VirtualUpid.Parse(upid)?.Type, VirtualUpid.Parse(upid)?.Id));
        Assert.Equal("OK", lab.WaitForTask(upid));
        Assert.Empty(NewBackups());
        Assert.Equal(
            $"volume '{volid}' does not exist",
            lab.RunTask(c => c.Volumes.Delete("pve1", "nfs", volid, Lab.Root))
        );
        Assert.Contains(
            "a guest with VMID '102' exists",
            Lab.AssertRefused(() =>
                lab.Cluster.Volumes.Delete("pve2", "local-lvm", "local-lvm:vm-102-disk-0", Lab.Root)
            ).Reason,
            StringComparison.Ordinal
        );
    }

    [Fact]
    public void The_nightly_job_runs_on_schedule_and_prunes()
    {
        Assert.Equal(2, lab.Cluster.Storages["nfs"].Volumes.Count(v => v is { Content: "backup", VmId: 102 }));
        var job = lab.Cluster.BackupJobs.All["backup-3f6c1a70-41d2"];
        Assert.Equal(new DateTimeOffset(2026, 3, 5, 2, 30, 0, TimeSpan.Zero), job.NextRun);
        lab.AdvanceSeconds(16 * 3600);
        Assert.Equal(new DateTimeOffset(2026, 3, 6, 2, 30, 0, TimeSpan.Zero), job.NextRun);
        Assert.Equal(3, NewBackups().Count());
        Assert.Equal(2, lab.Cluster.Storages["nfs"].Volumes.Count(v => v is { Content: "backup", VmId: 102 }));
        Assert.Equal([103, 104, 105, 106], lab.Cluster.BackupJobs.GetGuestsWithoutBackupJob().Select(g => g.VmId));
    }

    [Fact]
    public void A_skipped_job_creates_no_backup_and_keeps_its_schedule()
    {
        lab.Cluster.BackupJobs.SkipsRuns = true;

        lab.AdvanceSeconds(16 * 3600);

        Assert.Empty(NewBackups());
        Assert.Equal(
            new DateTimeOffset(2026, 3, 6, 2, 30, 0, TimeSpan.Zero),
            lab.Cluster.BackupJobs.All["backup-3f6c1a70-41d2"].NextRun
        );
    }

    [Fact]
    public void Retention_keeps_the_newest_of_each_period()
    {
        var storage = lab.Cluster.Storages["nfs"];
        var backups = Enumerable
            .Range(0, 40)
            .Select(i =>
                BackupService.CreateBackupVolume(storage, lab.Guest(102), Lab.Noon.AddDays(-i), $"b{i}", 1, null)
            )
            .ToArray();
        backups[39].Protected = true;
        var marks = PruneRules.Mark(backups, "keep-last=2,keep-daily=3,keep-weekly=2,keep-monthly=1");
        Assert.Equal(
            ["b0", "b1", "b2", "b3", "b4", "b10", "b17", "b32"],
            marks.Where(m => m.Value == "keep").Select(m => m.Key.VolId).OrderBy(v => int.Parse(v[1..], null))
        );
        Assert.Equal("protected", marks[backups[39]]);
        Assert.All(PruneRules.Mark(backups[..39], "").Values, m => Assert.Equal("keep", m));
    }

    private IEnumerable<VirtualStorageVolume> NewBackups() =>
        lab.Cluster.Storages["nfs"].Volumes.Where(v => v.Content == "backup" && v.Created >= Lab.Noon);
}
