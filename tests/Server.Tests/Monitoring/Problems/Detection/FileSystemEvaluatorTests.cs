using Jarvis.Integrations.Clusters;
using Jarvis.Monitoring.Problems;
using Jarvis.Proxmox;
using Jarvis.Server.Tests.Integrations.Clusters;

namespace Jarvis.Server.Tests.Monitoring.Problems;

public sealed class FileSystemEvaluatorTests
{
    private const long Gib = 1L << 30;
    private readonly FileSystemEvaluator _evaluator = new("lab", []);
    private TimeSpan _at;

    [Theory]
    [InlineData("local-lvm:vm-101-disk-1,mp=/data,size=100G", null)]
    [InlineData("tank:subvol-101-disk-1,mp=/data,size=100G", null)]
    [InlineData("tank:subvol-101-disk-1,mp=/data,size=500G", "Free up space on the storage tank,")]
    [InlineData("/mnt/nas,mp=/data", "Free up space on the node's path /mnt/nas,")]
    public void A_mount_point_that_cannot_grow_names_where_to_free_space(string setting, string? advice)
    {
        var mount = new MountUsage("/data", 97 * Gib, 100 * Gib).OnVolume(
            new("mp0", PropertyString.Parse(setting, "volume"))
        );

        var condition = Assert.Single(Evaluate(50, new([mount])).Conditions);

        Assert.Equal(advice, Evidence.Find(condition.Evidence, EvidenceKind.Advice)?[..advice!.Length]);
        Assert.Equal(advice is null, mount.GrowableBytes is not null);
    }

    [Theory]
    [InlineData(50)]
    [InlineData(91)]
    public void Each_file_system_has_its_own_alert_which_stays_while_it_is_not_measured(int rootPercent)
    {
        string[] root = rootPercent > 90 ? ["/"] : [];
        var full = Evaluate(rootPercent, new([new("/data", 97, 100)])).Conditions;
        Assert.Equal(root.Prepend("/data"), full.Select(condition => condition.Item!));
        Assert.Equal(AlertSeverity.Critical, full[0].Severity);

        var unknown = Evaluate(rootPercent, new([]) { Unmeasured = ["/data"] });
        Assert.Equal(["/data"], unknown.Unmeasured);
        Assert.Equal(root, unknown.Conditions.Select(condition => condition.Item!));

        var recovered = Evaluate(rootPercent, new([new("/data", 10, 100)]));
        Assert.Empty(recovered.Unmeasured);
        Assert.Equal(root, recovered.Conditions.Select(condition => condition.Item!));
    }

    // The first two rows are a real container in which nothing could be written, before and after a resize.
    [Theory]
    [InlineData("local-lvm:vm-101-disk-0,size=1G", 906, AlertSeverity.Critical, "100%")]
    [InlineData("local-lvm:vm-101-disk-0,size=2G", 1873, AlertSeverity.Critical, "100%", 1981)]
    [InlineData("local:101/vm-101-disk-0.raw,size=1G", 906, AlertSeverity.Critical, "100%")]
    [InlineData("local-lvm:vm-101-disk-0,size=1G", 885, AlertSeverity.Warning, "91%")]
    [InlineData("local-lvm:vm-101-disk-0,size=1G", 944, AlertSeverity.Critical, "97%")]
    [InlineData("tank:subvol-101-disk-0,size=1G", 906, AlertSeverity.Warning, "93%")]
    public void A_root_disk_is_full_when_only_the_reserve_of_ext4_is_left(
        string setting,
        long usedMib,
        AlertSeverity severity,
        string percent,
        long totalMib = 973
    )
    {
        var usage = new FileSystemUsage([]) { RootVolume = new("rootfs", PropertyString.Parse(setting, "volume")) };

        var condition = Assert.Single(Evaluate(usedMib << 20, usage, totalMib << 20).Conditions);

        Assert.Equal(severity, condition.Severity);
        Assert.EndsWith($" is {percent} full.", condition.Summary, StringComparison.Ordinal);
    }

    /// <summary>Returns the result after the values have been constant for several minutes.</summary>
    private FileSystemResult Evaluate(long rootUsed, FileSystemUsage usage, long rootTotal = 100)
    {
        var guest = TrackerHarness.CreateGuest(101, type: GuestType.Container) with
        {
            Disk = rootUsed,
            MaxDisk = rootTotal,
        };
        FileSystemResult? result = null;
        for (var i = 0; i < 12; i++)
        {
            _at += TimeSpan.FromSeconds(32);
            result = _evaluator.Evaluate(guest, guest.Ref, usage, new(), new(_at, Readings.Start + _at));
        }

        return result!;
    }
}
