using System.Text.Json.Nodes;
using System.Text.RegularExpressions;
using Jarvis.Integrations.Clusters;
using Jarvis.Monitoring.Problems;
using Jarvis.Operations.Planning;
using Jarvis.Server.Tests.Integrations.Clusters;

namespace Jarvis.Server.Tests.Monitoring.Problems;

public sealed partial class RemedyTests(ITestOutputHelper output)
{
    /// <summary>The errors that users meet most. The selection is model-labelled.</summary>
    private const string FrequentErrors = """
        apt-enterprise-unauthorized guest-locked guest-lock-timeout no-quorum storage-not-online nfs-not-responding no-space
        root-file-system-full backup-target-full thin-pool-data-full zfs-out-of-space boot-partition-full apt-no-space
        dpkg-interrupted bridge-missing kvm-unavailable iso-missing migration-local-cdrom vm-memory-unavailable oom-node-vm
        oom-container-limit nic-hardware-unit-hang shutdown-agent-not-running shutdown-ignored guest-agent-freeze-timeout
        backup-temporary-directory-denied ssh-host-key-changed container-prestart-failed container-disk-full zfs-pool-missing
        """;

    private static IEnumerable<Remedy> Rows => Remedy.All.SelectMany(rows => rows);

    [Fact]
    public void Every_kind_has_a_button_a_command_or_a_reason()
    {
        var kinds = AlertCatalog.Kinds.Keys.Union(ProblemKind.All.Keys).Union(RecommendationKind.All.Keys);

        Assert.Equal(
            kinds.Order(StringComparer.Ordinal),
            Remedy.All.Select(rows => rows.Key).Order(StringComparer.Ordinal)
        );
        Assert.All(Rows.Where(row => row.Type is RemedyType.None), row => Assert.Matches(@"^[A-Z].{20,}\.$", row.Text));
        foreach (var (type, count) in Remedy.All.CountBy(rows => rows.Min(row => row.Type)))
        {
            output.WriteLine($"{type}: {count}");
        }
    }

    [Fact]
    public void Every_button_names_a_tool_and_its_arguments() =>
        Assert.All(Rows.Where(row => row is { Type: RemedyType.Button, Action: not null }), row =>
        {
            var parts = row.Action!.Split(' ', 2);
            var arguments = JsonNode.Parse(Placeholder().Replace(parts[1], "1"))!.AsObject();
            Assert.Null(FixValidator.FindError(new(parts[0], arguments), ProductCatalogue.Instance.Find(parts[0])));
        });

    [Fact]
    public void Every_frequent_known_error_has_a_button_or_a_command()
    {
        var ids = FrequentErrors.Split([' ', '\n']);
        var withRemedy = ErrorCatalog
            .BuiltIn.Entries.Where(entry => entry.Fix is not null || entry.Command is not "")
            .ToList();

        Assert.Equal(30, ids.Distinct().Count());
        Assert.Empty(ids.Except(withRemedy.Select(entry => entry.Id)));
        output.WriteLine(
            $"Known errors with a button: {withRemedy.Count(entry => entry.Fix is not null)}, with either: {withRemedy.Count}"
        );
    }

    [Theory]
    [InlineData("tank", "zpool scrub tank")]
    [InlineData("tank; reboot", null)]
    [InlineData("$(reboot)", null)]
    public void A_command_takes_only_identifiers(string pool, string? expected)
    {
        var remedies = Remedy.Resolve("zfs-scrub-overdue", RemedyValues.Create(null, "node/pve1", [new(pool)]));

        Assert.Equal(expected, remedies.Commands.SingleOrDefault()?.Command);
    }

    [Fact]
    public void A_mount_point_stays_text_in_the_arguments_of_a_button()
    {
        const string MountPoint = """/a","guest":100,"b":"{vmid}""";

        var offer = Assert.Single(
            Remedy.Resolve("disk", RemedyValues.Create(null, "guest/104", [new(MountPoint, 40L << 30)])).Offers
        );

        var expected = new JsonObject
        {
            ["guest"] = 104,
            ["mount_point"] = MountPoint,
            ["add_gib"] = 10,
        };
        Assert.True(JsonNode.DeepEquals(expected, JsonNode.Parse(offer.Arguments)), offer.Arguments);
    }

    [Theory]
    [InlineData("C:\\", 63, "scsi0=64G", "scsi0")]
    [InlineData("D:\\", 499, "scsi0=64G scsi1=500G", "scsi1")]
    [InlineData("D:\\", 63, "scsi0=64G scsi1=64G", null)]
    public void A_Windows_drive_gets_a_button_that_resizes_its_disk(string drive, long gib, string disks, string? slot)
    {
        var settings = disks
            .Split(' ')
            .Select(disk => disk.Split('='))
            .ToDictionary(disk => disk[0], disk => $"tank:vm-104-disk-0,size={disk[1]}");
        var mount = new MountUsage(drive, gib << 30, gib << 30).OnDisks(new GuestNeeds(true, settings).Volumes);
        var item = new AlertItem(drive, mount.GrowableBytes) { Disk = mount.Disk };

        var offer = Remedy.Resolve("disk", RemedyValues.Create(null, "guest/104", [item])).Offers.SingleOrDefault();

        Assert.Equal(slot is null ? null : $"Resize disk {slot}", offer?.Description);
    }

    [Theory]
    [InlineData(null, "Start VM")]
    [InlineData("backup", "Unlock and start VM")]
    public void A_crash_that_leaves_a_lock_gets_a_button_that_removes_it_first(string? lockName, string label)
    {
        var view = Readings.Build(Readings.Reading(0, Readings.Node("pve1"), Readings.Guest(100)));
        view = view with { Guests = [view.Guests[0] with { Status = GuestStatus.Stopped, Lock = lockName }] };

        var offers = Remedy.Resolve("guest-crashed", RemedyValues.Create(view, "guest/100", [])).Offers;

        Assert.Equal(label, Assert.Single(offers).Description);
    }

    [GeneratedRegex(@"\{[a-z_]+\}")]
    private static partial Regex Placeholder();
}
