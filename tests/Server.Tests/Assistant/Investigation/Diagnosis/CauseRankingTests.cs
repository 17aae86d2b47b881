using Jarvis.Assistant.Investigation;
using Jarvis.Integrations.Clusters;
using Jarvis.Maintenance.Apps;

namespace Jarvis.Server.Tests.Assistant.Investigation;

/// <summary>Faults of wiki (200) on pve1 whose evidence is spread over several sources, or competes.</summary>
public sealed class CauseRankingTests
{
    private const string Prestart = "lxc_init: 845 Failed to run lxc.hook.pre-start for container \"200\"";
    private static readonly DateTimeOffset Now = new(2026, 3, 14, 12, 0, 0, TimeSpan.Zero);
    private static readonly NodeFacts Node = new()
    {
        Name = "pve1",
        ThinPools = [new("pve/data", 20, 5), new("pve/bulk", 0, 93)],
    };
    private static readonly GuestFacts Guest = new()
    {
        Vmid = 200,
        Name = "wiki",
        Node = "pve1",
        Type = "ct",
        Storages = ["local-lvm"],
    };
    private static readonly StorageFacts Thin = new()
    {
        Name = "local-lvm",
        Node = "pve1",
        Type = "lvmthin",
        Pool = "pve/data",
        UsedPercent = 20,
    };

    [Fact]
    public void Swapping_explains_the_io_delay_that_it_causes()
    {
        var node = Node with { MemoryPercent = 97, SwapPercent = 96, IoWaitPercent = 14 };

        Assert.Equal(
            "pve1 is short of memory and is swapping, which also causes its I/O delay.",
            Diagnose(Symptom.Slow, node).Summary
        );
        Assert.Equal(
            Causes.IoDelay,
            Diagnose(Symptom.Slow, node with { Pressure = new(Memory: 0) }, Guest with { DiskMbps = 120 }).Cause
        );
    }

    [Fact]
    public void A_lasting_fault_outweighs_a_kill_that_the_guest_has_survived()
    {
        var node = WithJournal(
            Node,
            5,
            "kernel: oom-kill:constraint=CONSTRAINT_MEMCG,task_memcg=/lxc/200/ns,task=dd,pid=7,uid=0"
        );

        Assert.Equal(Causes.OutOfMemory, Diagnose(Symptom.Frozen, node).Cause);
        Assert.Equal(
            Causes.ThinPoolFull,
            Diagnose(Symptom.Frozen, node, storage: Thin with { UsedPercent = 100 }).Cause
        );
    }

    [Fact]
    public void The_lines_of_a_thin_pool_explain_only_that_pool()
    {
        var node = WithJournal(
            Node,
            5,
            "kernel: device-mapper: thin: 254:2: switching pool to out-of-data-space (queue IO) mode",
            "dmeventd[17]: WARNING: Thin pool pve-data-tpool data is now 100.00% full."
        );

        Assert.Equal(
            "The thin pool pve/data of storage local-lvm ran out of data space.",
            Diagnose(Symptom.Frozen, node).Summary
        );
        Assert.Null(Diagnose(Symptom.Frozen, node, storage: Thin with { Pool = "pve/bulk" }).Cause);
    }

    [Fact]
    public void A_failing_disk_explains_only_the_storages_on_it()
    {
        var layout = new StorageLayout(
            [
                new()
                {
                    DevPath = "/dev/sda",
                    Used = "LVM",
                    Serial = "S1",
                },
                new() { DevPath = "/dev/nvme0n1" },
            ],
            [new("pve", [new(null, PoolRole.Data, 0, [new("/dev/sda3") { Disk = "/dev/sda" }])])]
        );
        var node = Node with { Layout = layout, DeviceNames = DeviceNames.Empty with { Disks = layout.Disks } };

        Assert.Null(
            Diagnose(
                Symptom.Frozen,
                WithJournal(node, 1, "kernel: I/O error, dev nvme0n1, sector 2 op 0x0:(READ)")
            ).Cause
        );
        Assert.StartsWith(
            "Disk /dev/sda (serial S1) of pve1 is failing. The volume group pve has no other copy",
            Diagnose(
                Symptom.Frozen,
                WithJournal(node, 1, "kernel: I/O error, dev sda, sector 2 op 0x0:(READ)")
            ).Summary,
            StringComparison.Ordinal
        );
    }

    [Fact]
    public void A_line_about_a_device_explains_the_guest_whose_volume_it_is()
    {
        var node = WithJournal(
            Node,
            1,
            "kernel: EXT4-fs error (device dm-7): ext4_journal_check_start:83: comm dd: Detected aborted journal"
        );
        var own = new DeviceNames([], new Dictionary<string, string> { ["dm-7"] = "pve/vm-200-disk-0" });

        Assert.Null(Diagnose(Symptom.Frozen, node).Cause);
        Assert.Contains(
            "dm-7 (pve/vm-200-disk-0 of wiki (200))",
            Diagnose(Symptom.Frozen, node with { DeviceNames = own }).Summary,
            StringComparison.Ordinal
        );
    }

    [Fact]
    public void An_error_in_a_backup_that_ended_well_is_found()
    {
        var backup = Task(
            "vzdump",
            20,
            "OK",
            "ERROR: VM 200 qmp command 'guest-fsfreeze-freeze' failed - got timeout",
            "INFO: Finished Backup of VM 200 (01:07:20)"
        );

        Assert.Contains(
            "while freezing",
            Diagnose(Symptom.Frozen, Node, tasks: backup).Summary,
            StringComparison.Ordinal
        );
        Assert.Null(Diagnose(Symptom.Frozen, Node, Guest with { StartedAt = Now.AddMinutes(-5) }, tasks: backup).Cause);
    }

    [Fact]
    public void An_error_of_ha_leads_to_the_missing_disk_behind_it()
    {
        var guest = Guest with
        {
            Status = "stopped",
            HaState = "error",
            Config = new Dictionary<string, string> { ["rootfs"] = "local-lvm:vm-200-disk-0,size=8G" },
            VolumesElsewhere = new Dictionary<string, string> { ["local-lvm:vm-200-disk-0"] = "pve2" },
        };

        var result = Diagnose(
            Symptom.Stopped,
            Node,
            guest,
            tasks:
            [
                Task(
                    "hastart",
                    3,
                    "command 'ha-manager set ct:200 --state started' failed: exit code 255",
                    "service 'ct:200' in error state, must be disabled and fixed first"
                ),
                Task("vzstart", 10, "no such logical volume pve/vm-200-disk-0"),
            ]
        );

        Assert.Contains("is on the local storage of pve2. HA gave up", result.Summary, StringComparison.Ordinal);
        Assert.EndsWith("to disabled, and back to started.", result.NextStep, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData(false, "The folder /mnt/nas/media, which the container mounts as mp0, does not exist")]
    [InlineData(null, "which Jarvis could not test: /mnt/nas/media (mp0)")]
    [InlineData(true, "The usual reasons are")]
    public void A_known_error_checks_the_host_paths_instead_of_guessing(bool? exists, string expected)
    {
        var guest = Guest with
        {
            Status = "stopped",
            Config = new Dictionary<string, string> { ["mp0"] = "/mnt/nas/media,mp=/media" },
            HostPaths = exists is null ? [] : new Dictionary<string, bool> { ["/mnt/nas/media"] = exists.Value },
        };

        var result = Diagnose(
            Symptom.StartFailed,
            Node,
            guest,
            tasks: Task("vzstart", 3, "startup for container '200' failed", Prestart)
        );

        Assert.Contains(expected, result.Summary, StringComparison.Ordinal);
    }

    [Fact]
    public void A_backup_that_does_not_fit_is_not_blamed_on_old_backups()
    {
        var tiny = new StorageFacts
        {
            Name = "tiny",
            Node = "pve1",
            Type = "dir",
            UsedPercent = 0,
            FreeBytes = 1L << 30,
        };
        var backup = Task(
            "vzdump",
            3,
            "job errors",
            "INFO: starting new backup job: vzdump 200 --storage tiny",
            "INFO: Starting Backup of VM 200 (lxc)",
            "INFO: zstd: error 70 : Write error : cannot write block : No space left on device",
            "ERROR: Backup of VM 200 failed - command 'tar' failed: exit code 70"
        );

        var result = Diagnose(Symptom.BackupFailed, Node, Guest with { DiskBytes = 3L << 30 }, tiny, backup);

        Assert.Matches(
            @"does not fit into the free space of storage tiny, which has 1(\.0)? GiB free, and wiki \(200\) holds up to 3",
            result.Summary
        );
        Assert.DoesNotContain("old backups", result.NextStep, StringComparison.Ordinal);
    }

    [Fact]
    public void A_failed_service_is_explained_by_its_own_last_error()
    {
        string[] log =
        [
            "2026-03-14T11:59:00+0000 wiki nginx[9]: nginx: [emerg] unknown directive \"bogus\" in /etc/nginx/conf.d/bad.conf:1",
            "2026-03-14T11:59:00+0000 wiki nginx[9]: nginx: configuration file /etc/nginx/nginx.conf test failed",
            "2026-03-14T11:59:00+0000 wiki systemd[1]: Failed to start nginx.service.",
        ];

        Assert.Equal(log[0], AppLogLines.FindLastError(log));
    }

    [Fact]
    public void A_wrong_clock_and_a_recommendation_are_causes()
    {
        var recommendation = new RecommendationFacts(
            "wiki (200) uses the missing bridge vmbr7.",
            "Create it.",
            [Symptom.Unreachable],
            Now
        );
        var facts = new FaultFacts
        {
            Nodes = [Node with { ClockOffset = TimeSpan.FromMinutes(-11) }],
            Guests = [Guest],
        };

        Assert.Equal(Causes.WrongClock, Diagnose(Symptom.Unspecified, facts, "node/pve1").Cause);
        Assert.Equal(
            Causes.HealthFinding,
            Diagnose(
                Symptom.Unreachable,
                facts with
                {
                    Nodes = [Node],
                    Recommendations = [recommendation],
                },
                "guest/200"
            ).Cause
        );
    }

    [Fact]
    public void A_restart_of_the_networking_explains_a_guest_until_it_is_attached_again()
    {
        const string Stop = "systemd[1]: Stopping networking.service - Network initialization...";

        Assert.Equal(Causes.RecentChange, Diagnose(Symptom.Unreachable, WithJournal(Node, 20, Stop)).Cause);
        Assert.Null(
            Diagnose(
                Symptom.Unreachable,
                WithJournal(Node, 20, Stop, "kernel: vmbr0: port 2(veth200i0) entered forwarding state")
            ).Cause
        );
    }

    [Fact]
    public void A_backup_in_stop_mode_explains_a_restart()
    {
        var backup = Task("vzdump", 40, "OK", "INFO: backup mode: stop");

        Assert.Contains(
            "stop mode",
            Diagnose(Symptom.Rebooted, Node, Guest with { StartedAt = Now.AddMinutes(-40) }, tasks: backup).Summary,
            StringComparison.Ordinal
        );
        Assert.Null(
            Diagnose(Symptom.Rebooted, Node, Guest with { StartedAt = Now.AddMinutes(-5) }, tasks: backup).Cause
        );
    }

    [Fact]
    public void Without_a_cause_the_unusual_lines_about_the_target_are_quoted()
    {
        var node = WithJournal(
            Node,
            1,
            "gizmo[1]: CT 200: cannot wind 1",
            "gizmo[1]: CT 200: cannot wind 2",
            "gizmo[1]: CT 201: cannot spin",
            "gizmo[1]: CT 200: fine"
        );

        var result = Diagnose(Symptom.Frozen, node);

        Assert.Null(result.Cause);
        Assert.Equal("journal of pve1, 2 times", Assert.Single(result.Evidence).Source);
    }

    private static NodeFacts WithJournal(NodeFacts node, int minutesAgo, params string[] lines) =>
        node with
        {
            Journal = JournalEntry.Parse(
                "pve1",
                lines.Select(line => $"Mar 14 11:{60 - minutesAgo}:00 pve1 {line}"),
                Now
            ),
        };

    private static TaskFacts Task(string type, int minutesAgo, string status, params string[] log) =>
        new(type, "pve1", 200, "root@pam", Now.AddMinutes(-minutesAgo))
        {
            EndedAt = Now.AddMinutes(-minutesAgo),
            Status = status,
            Log = log,
        };

    private static DiagnosisResult Diagnose(
        Symptom symptom,
        NodeFacts node,
        GuestFacts? guest = null,
        StorageFacts? storage = null,
        params TaskFacts[] tasks
    ) =>
        Diagnose(
            symptom,
            new FaultFacts
            {
                Nodes = [node],
                Guests = [guest ?? Guest],
                Storages = [storage ?? Thin],
                Tasks = tasks,
            },
            "guest/200"
        );

    private static DiagnosisResult Diagnose(Symptom symptom, FaultFacts facts, string target) =>
        DiagnosisEngine.Diagnose(
            "lab",
            target,
            FaultLocator.Locate(facts, new ErrorCatalog(), target, symptom, Now),
            []
        );
}
