using System.Globalization;
using System.Text.Json;
using CsCheck;

namespace Jarvis.Safety.Tests.Binding;

public sealed class IdentifierTests
{
    private static readonly long Iterations =
        Environment.GetEnvironmentVariable("JARVIS_LONG") == "1" ? 200_000 : 2_000;

    /// <summary>Near misses: valid characters mixed with hostile ones.</summary>
    private static readonly Gen<string> Hostile = Gen.Char[
            "abzAZ019.-_:@+=/ \n\r\t\0;&|$`'\"\\<>(){}[]*?~#%!\u00e9\uff11\u0430\u200b\u202e"
        ]
        .Array[0, 40]
        .Select(characters => new string(characters));

    [Fact]
    public void Parsed_identifiers_round_trip()
    {
        AssertRoundTrips<ClusterKey>("abcdefghijklmnopqrstuvwxyz0123456789-");
        AssertRoundTrips<NodeName>("abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789-");
        AssertRoundTrips<StorageId>("abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789-_.");
        AssertRoundTrips<ServiceUnit>("abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789-_.:@");
        AssertRoundTrips<PackageName>("abcdefghijklmnopqrstuvwxyz0123456789-.+");
        AssertRoundTrips<VolumeId>("abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789-_.:@+=/");
        AssertRoundTrips<SnapshotName>("abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789-_");
    }

    private static void AssertRoundTrips<T>(string characters)
        where T : struct, ITextValue<T> =>
        Hostile.Sample(
            text =>
            {
                if (!T.TryParse(text, out var value))
                {
                    return;
                }

                Assert.All(text, character => Assert.Contains(character, characters));
                Assert.False(text.StartsWith('-'));
                Assert.True(T.TryParse(value.Value, out var reparsed) && reparsed.Equals(value));
                Assert.Equal(value, JsonSerializer.Deserialize<T>(JsonSerializer.Serialize(value)));
            },
            iter: Iterations
        );

    [Fact]
    public void Guest_name_is_never_only_digits_and_round_trips() =>
        Hostile.Sample(
            text =>
            {
                if (!GuestRef.TryParse(text, out var guest))
                {
                    return;
                }

                Assert.False(text.All(char.IsDigit));
                Assert.Equal(text, guest.Name);
                Assert.Equal(guest, JsonSerializer.Deserialize<GuestRef>(JsonSerializer.Serialize(guest)));
            },
            iter: Iterations
        );

    [Theory]
    [InlineData("corosync", "corosync.service")]
    [InlineData("corosync.service", "corosync.service")]
    [InlineData("fstrim.timer", "fstrim.timer")]
    [InlineData("getty@tty1", "getty@tty1.service")]
    public void Unit_name_is_normalized_to_its_full_name(string text, string fullName) =>
        Assert.Equal(fullName, ServiceUnit.TryParse(text, out var unit) ? unit.Value : null);

    [Theory]
    [InlineData("local:backup/vzdump-qemu-101-2026_11_22-03_00_00.vma.zst", true)]
    [InlineData("local-zfs:vm-101-disk-0", true)]
    [InlineData("local:/etc/passwd", false)]
    [InlineData("local:backup/../../etc/passwd", false)]
    [InlineData("local:a//b", false)]
    [InlineData("local", false)]
    [InlineData("local:", false)]
    public void Volume_id_cannot_escape_its_storage(string text, bool isValid) =>
        Assert.Equal(isValid, VolumeId.TryParse(text, out _));

    [Theory]
    [InlineData("current", false)]
    [InlineData("before-upgrade", true)]
    [InlineData("1st", false)]
    [InlineData("a", false)]
    public void Snapshot_name_must_be_valid_and_not_current(string text, bool isValid) =>
        Assert.Equal(isValid, SnapshotName.TryParse(text, out _));

    [Theory]
    [InlineData("2026-06-01T12:00:00Z", "2026-06-01T12:00:00Z")]
    [InlineData("2026-06-01T14:00:00+02:00", "2026-06-01T12:00:00Z")]
    [InlineData("2026-06-01T12:00:00", null)]
    [InlineData("2026-06-01", null)]
    [InlineData("2026-13-01T12:00:00Z", null)]
    [InlineData("2026-06-01T12:00:00Z ", null)]
    [InlineData("yesterday", null)]
    public void Timestamp_requires_a_time_zone(string text, string? canonical) =>
        Assert.Equal(canonical, Moment.TryParse(text, out var moment) ? moment.Value : null);

    [Theory]
    [InlineData("UPID:pve1:00000D07:0000DAB9:5FBE5E87:vzclone:100:root@pam:", true)]
    [InlineData("UPID:pve1:0020C066:042DF204:69C26EB0:vzdump::mon@pve!tok:", true)]
    [InlineData("UPID:pve1:00000D07:0000DAB9:5FBE5E87:vzclone:100:root@pam", false)]
    [InlineData("UPID:pve1/..:00000D07:0000DAB9:5FBE5E87:vzclone:100:root@pam:", false)]
    [InlineData("UPID:pve1:00000D07:0000DAB9:5FBE5E87:vzclone:../100:root@pam:", false)]
    [InlineData("UPID:pve1:00000D07:0000DAB9:5FBE5E87:vzclone:100:root@pam:\n", false)]
    [InlineData("100", false)]
    public void Task_id_must_be_a_complete_upid(string text, bool isValid) =>
        Assert.Equal(isValid, TaskId.TryParse(text, out var task) && task.Value == text);

    [Fact]
    public void Vmid_must_be_in_range() =>
        Gen.Long[-10, 2_000_000_000]
            .Sample(number =>
                VmId.TryCreate(number, out var id) == number is >= 100 and <= 999_999_999
                && (number is < 100 or > 999_999_999 || id.ToString() == number.ToString(CultureInfo.InvariantCulture))
            );
}
