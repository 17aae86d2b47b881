using Jarvis.Operations.Guests;
using Jarvis.Safety;

namespace Jarvis.Server.Tests.Operations.Guests;

/// <summary>A layout is the output of <c>read-layout.sh</c>, with a semicolon for each line break. The disk has 10 GiB.</summary>
public sealed class GrowthStepsTests
{
    private const string Ext4 = "filesystem ext4 rw 10200000;";
    private const string Gpt = "disk sda 20971520 gpt;";
    private const string Mbr = "disk sda 20971520 dos;";
    private const string WholePartition = "partition sda1 1 2048 20969439 ext4;";
    private const string Plain = $"device sda1 plain;{Gpt}{WholePartition}";
    private const string OnLvm = $"{Ext4}device dm-0 lvm;{Gpt}{WholePartition}physical sda1 plain 20969439;";
    private const string SwapLast =
        $"device sda1 plain;{Mbr}partition sda1 1 2048 18000000 ext4;partition sda2 2 18004094 2 unknown;partition sda5 5 18004096 2967424 swap;";

    [Theory]
    [InlineData(Ext4 + Plain, 5, "5 GiB: ext4|sda1|sda|1|-|-|-")]
    [InlineData($"filesystem xfs rw 10400000;{Plain}", 1, "1 GiB: xfs|sda1|sda|1|-|-|-")]
    [InlineData($"{Ext4}device sda plain;disk sda 20971520 none;", 2, "2 GiB: ext4|sda|sda|-|-|-|-")]
    // A cloud image numbers its boot partitions last, but puts them first.
    [InlineData(
        $"{Ext4}device sda1 plain;{Gpt}partition sda1 1 262144 20709343 ext4;partition sda15 15 8192 253952 vfat;",
        2,
        "2 GiB: ext4|sda1|sda|1|-|-|-"
    )]
    [InlineData($"{OnLvm}volume vg root linear 8192 0;", 2, "2 GiB: ext4|dm-0|sda|1|sda1|vg/root|512")]
    [InlineData($"{OnLvm}volume vg root linear 8192 1280;", 2, "0 GiB: ext4|dm-0|sda|-|-|vg/root|512")]
    [InlineData($"{OnLvm}volume vg root linear 8192 256;", 3, "2 GiB: ext4|dm-0|sda|1|sda1|vg/root|768")]
    [InlineData(
        $"{Ext4}device dm-0 lvm;{Mbr}volume vg root linear 8192 0;physical sda5 plain 19969024;partition sda1 1 2048 997376 ext2;partition sda2 2 1001470 2 unknown;partition sda5 5 1001472 19969024 LVM2_member;",
        1,
        "1 GiB: ext4|dm-0|sda|2 5|sda5|vg/root|256"
    )]
    // The disk was resized before.
    [InlineData($"{Ext4}device sda1 plain;disk sda 31457280 gpt;{WholePartition}", 5, "0 GiB: ext4|sda1|sda|1|-|-|-")]
    [InlineData($"{Ext4}device sda1 plain;disk sda 31457280 gpt;{WholePartition}", 0, "0 GiB: ext4|sda1|sda|1|-|-|-")]
    public void Unused_space_is_taken_before_the_disk_grows(string layout, int addGib, string expected)
    {
        var steps = GrowthSteps.Create(Parse(layout), addGib, "/ of db");

        Assert.Equal(expected, $"{steps.DiskGib} GiB: {string.Join('|', steps.ToArguments())}");
    }

    [Theory]
    [InlineData(Ext4 + SwapLast, 1, "the partition sda5 (swap) follows sda1")]
    [InlineData($"filesystem zfs rw 10200000;{Plain}", 1, "its type is zfs")]
    [InlineData($"filesystem ext4 ro 10200000;{Plain}", 1, "mounted read-only")]
    [InlineData($"{Ext4}device dm-0 luks;{Gpt}", 1, "encrypted with LUKS")]
    [InlineData($"{Ext4}device md0 raid;{Gpt}", 1, "software RAID")]
    [InlineData($"{OnLvm}volume vg root thin 8192 0;", 1, "only linear ones")]
    [InlineData($"{OnLvm}physical sdb plain 2097152;volume vg root linear 8192 0;", 1, "spans several disks")]
    [InlineData($"{Ext4}device sda1 plain;{Mbr}{WholePartition}", 2048, "ends at 2 TiB")]
    [InlineData($"filesystem btrfs rw 10400000;{Plain}", 1, "lacks the program btrfs")]
    [InlineData(Ext4 + Plain, 0, "already uses all of its disk")]
    [InlineData("", 1, "no file system is mounted there")]
    public void Another_layout_is_refused_with_its_cause(string layout, int addGib, string cause)
    {
        var refusal = Assert.Throws<WrongStateException>(() => GrowthSteps.Create(Parse(layout), addGib, "/ of db"));

        Assert.Contains(cause, refusal.Message, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("filesystem ext4 rw 1024\n")]
    [InlineData("device ../../etc/passwd plain\nend\n")]
    [InlineData("device -rf plain\nend\n")]
    [InlineData("disk sda 99999999999999999999 gpt\nend\n")]
    [InlineData("partition sda2 2 4096\nend\n")]
    public void An_incomplete_or_invalid_report_is_no_layout(string output) => Assert.Null(GuestLayout.Parse(output));

    [Theory]
    [InlineData(
        "1000\t.\n900\t./var\n850\t./var/lib\n800\t./var/lib/docker\n80\t./usr\n",
        true,
        "/var/lib/docker 800, /usr 80"
    )]
    [InlineData("1000\t.\n100\t./lost+found\n", true, "/* 900, /lost+found 100")]
    [InlineData("500\t./srv/media\n", false, "/srv/media 500")]
    public void The_largest_folders_are_the_deepest_that_explain_the_usage(
        string output,
        bool isComplete,
        string expected
    )
    {
        var result = GuestSpaceReader.ParseFolders(output, "/");

        Assert.Equal(
            (expected, isComplete),
            (string.Join(", ", result.Folders.Select(f => $"{f.Path} {f.SizeBytes / 1024}")), result.IsComplete)
        );
    }

    private static GuestLayout Parse(string layout) =>
        GuestLayout.Parse(
            $"{layout}programs sfdisk partx pvresize lvextend resize2fs xfs_growfs;end".Replace(';', '\n')
        )!;
}
