using System.Reflection;
using Jarvis.Integrations.Clusters;
using Jarvis.Maintenance.Backups;
using Jarvis.Proxmox;

namespace Jarvis.Server.Tests.Maintenance.Backups;

public sealed class DrillRulesTests
{
    private const int Vmid = 91234567;
    private const string Marked = "name: jarvis-drill-abc123\ndescription: drill abc123\n";
    private const string OwnDisk = "scsi0: local:vm-91234567-disk-0,size=8G\n";

    [Theory]
    [InlineData(Marked + OwnDisk, true)]
    [InlineData("name: jarvis-drill-abc123\n" + OwnDisk, false)]
    [InlineData("name: kept\ndescription: drill abc123\n" + OwnDisk, false)]
    [InlineData("name: jarvis-drill-def456\ndescription: drill def456\n" + OwnDisk, false)]
    [InlineData(Marked + OwnDisk + "unused0: local:vm-91234567-disk-1", false)]
    [InlineData(Marked + OwnDisk + "template: 1", false)]
    [InlineData("memory: 128", false)]
    public void Restored_guest_is_owned_only_with_both_marks_and_its_own_disks(string config, bool isOwned)
    {
        var drill = CreateDrill();
        drill.Disks = "local:vm-91234567-disk-0";

        Assert.Equal(isOwned, DrillOwnership.FindMismatch(drill, Parse(config), isOwnRestoreLatest: true) is null);
    }

    [Theory]
    [InlineData("memory: 128\ndigest: 0", true, true)]
    [InlineData("memory: 128\ndigest: 0", false, false)]
    [InlineData("memory: 128\n" + OwnDisk, true, false)]
    public void Unmarked_guest_is_owned_only_as_the_placeholder_of_the_drills_restore(
        string config,
        bool isOwnRestoreLatest,
        bool isOwned
    ) => Assert.Equal(isOwned, DrillOwnership.FindMismatch(CreateDrill(), Parse(config), isOwnRestoreLatest) is null);

    [Theory]
    [InlineData(ApiGuestType.Qemu, OwnDisk + "boot: order=scsi0;net0\nusb0: host=1:2\nide2: none,media=cdrom", null)]
    [InlineData(ApiGuestType.Qemu, OwnDisk + "boot: order=net0", "the network")]
    [InlineData(ApiGuestType.Qemu, OwnDisk + "scsi1: /dev/sdb,backup=0\nhostpci0: mapping=hba", "hostpci0 or scsi1")]
    [InlineData(ApiGuestType.Lxc, "entrypoint: /app serve", "the network")]
    [InlineData(ApiGuestType.Lxc, "lxc.idmap: u 0 100000 1000", "lxc.idmap")]
    [InlineData(ApiGuestType.Lxc, "mp0: /tank/media,mp=/media", null)]
    public void Copy_that_lacks_a_part_of_the_original_may_not_boot(
        ApiGuestType type,
        string config,
        string? missing
    ) => Assert.Equal(missing, DrillIsolation.FindMissingDependency(Parse(config), type, ranCommand: false));

    [Theory]
    [InlineData("vma: restore failed - short vma extent (1 < 2)", RestoreDrillResult.Failed)]
    [InlineData("restore failed: store 'a', unable to load chunk '0f' - No such file", RestoreDrillResult.Failed)]
    [InlineData("zstd: Decoding error (36)", RestoreDrillResult.Failed)]
    [InlineData(
        "write failed: No space left on device\ntar: Unexpected EOF in archive",
        RestoreDrillResult.Inconclusive
    )]
    [InlineData("kvm: Host doesn't support requested features", RestoreDrillResult.Inconclusive)]
    [InlineData("unsupported Debian version '14.0'", RestoreDrillResult.Inconclusive)]
    [InlineData("start failed: got timeout", RestoreDrillResult.Inconclusive)]
    public void Failed_task_counts_against_the_backup_only_with_proof_of_damage(string log, RestoreDrillResult result)
    {
        Assert.True(Upid.TryParse("UPID:pve1:00001234:00005678:65000000:qmrestore:101:root@pam:", out var upid));
        var task = new TaskResult
        {
            Upid = upid,
            Outcome = TaskOutcome.Error,
            ExitStatus = "exit code 1",
            Duration = TimeSpan.Zero,
            LastLogLines = log.Split('\n'),
        };

        Assert.Equal(result, DrillTaskErrors.FindFailure(task, "Not restored")?.Result);
    }

    [Fact]
    public void Isolation_disconnects_every_interface_and_removes_host_devices()
    {
        var changes = DrillIsolation.GetChanges(
            Parse(
                "net0: virtio=AA,bridge=vmbr0\nnet1: virtio=BB,link_down=0\nnet2: virtio=CC,link_down=1\nonboot: 1\n"
                    + "hostpci0: mapping=gpu\nusb1: spice\nvirtiofs0: share\nide2: cdrom,media=cdrom\nscsi1: /dev/sdb\n"
                    + OwnDisk
            )
        );

        Assert.Equal(
            [
                "delete hostpci0,ide2,scsi1,usb1,virtiofs0",
                "net0 virtio=AA,bridge=vmbr0,link_down=1",
                "net1 virtio=BB,link_down=1",
                "onboot 0",
            ],
            changes.Select(c => $"{c.Key} {c.Value}").Order(StringComparer.Ordinal)
        );
    }

    [Theory]
    [InlineData(
        "scsi0: a:vm-9-disk-0,backup=1,size=4G\nscsi1: a:vm-9-disk-1,backup=0\nefidisk0: a:vm-9-disk-2\nide2: a:vm-9-cloudinit,media=cdrom",
        "scsi0 a:vm-9-disk-0,size=4G,backup=0"
    )]
    [InlineData("rootfs: a:vm-9-disk-0\nmp0: a:vm-9-disk-1,mp=/data,backup=1", "mp0 a:vm-9-disk-1,mp=/data,backup=0")]
    public void Only_disks_that_have_the_option_are_excluded_from_backups(string config, string expected) =>
        Assert.Equal([expected], DrillIsolation.GetBackupExclusions(Parse(config)).Select(c => $"{c.Key} {c.Value}"));

    [Theory]
    [InlineData("net0: virtio=AA,link_down=1\nserial0: socket\nide2: local:iso/a.iso,media=cdrom", null)]
    [InlineData("net0: virtio=AA", "net0")]
    [InlineData("usb0: host=1-2", "usb0")]
    [InlineData("hostpci0: 0000:01:00", "hostpci0")]
    [InlineData("hookscript: local:snippets/a.sh", "hookscript")]
    [InlineData("args: -device x", "args")]
    [InlineData("ivshmem: size=32", "ivshmem")]
    [InlineData("dev0: /dev/dri/card0", "dev0")]
    [InlineData("serial0: /dev/ttyS0", "serial0")]
    [InlineData("mp0: /tank,mp=/data", "mp0")]
    [InlineData("scsi1: local:vm-100-disk-1", "scsi1")]
    [InlineData("ide0: local:vm-100-cloudinit,media=cdrom", "ide0")]
    public void Setting_that_reaches_outside_the_guest_prevents_the_start(string setting, string? leak) =>
        Assert.Equal(leak, DrillIsolation.FindLeak(Parse(OwnDisk + setting), Vmid));

    [Fact]
    public void Container_is_restored_with_only_its_backed_up_volumes()
    {
        var overrides = DrillIsolation.CreateOverrides(
            Parse(
                "rootfs: a:vm-1-disk-0,size=512M\nmp0: /tank,mp=/media,backup=1\n"
                    + "mp1: a:vm-1-disk-1,mp=/db,backup=1,size=8G\nmp2: a:vm-1-disk-2,mp=/cache,size=1T"
            ),
            ApiGuestType.Lxc,
            "scratch"
        );

        Assert.Equal(
            [
                "mp1 scratch:8,mp=/db,backup=1",
                "onboot 0",
                "protection 0",
                "rootfs scratch:1",
                "storage scratch",
                "unique 1",
            ],
            overrides.Select(c => $"{c.Key} {c.Value}").Order(StringComparer.Ordinal)
        );
    }

    // Only the client creates configurations, so the constructor is not public.
    private static GuestConfig Parse(string file) =>
        (GuestConfig)
            typeof(GuestConfig)
                .GetConstructor(BindingFlags.Instance | BindingFlags.NonPublic, [typeof(string)])!
                .Invoke([file]);

    private static StoredDrill CreateDrill() =>
        new()
        {
            Id = "abc123",
            AuditId = "audit",
            Cluster = "lab",
            Vmid = 100,
            Name = "web",
            Type = GuestType.Vm,
            Volume = "nfs:backup/a",
            Node = "pve1",
            Storage = "local",
            TemporaryVmid = Vmid,
            StartedAt = DateTimeOffset.UnixEpoch,
        };
}
