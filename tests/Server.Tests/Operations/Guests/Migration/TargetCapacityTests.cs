using Jarvis.Integrations.Clusters;
using Jarvis.Operations.Guests;
using Jarvis.Operations.Planning;
using Jarvis.Server.Tests.Monitoring.Problems;

namespace Jarvis.Server.Tests.Operations.Guests;

public sealed class TargetCapacityTests
{
    private const long Gib = 1L << 30;
    private static readonly string[] Nodes = ["big", "small"];
    private readonly TargetCapacity _capacity = new(
        new Dictionary<string, MemoryHeadroom> { ["big"] = new(10 * Gib, false), ["small"] = new(2 * Gib, false) }
    );

    [Fact]
    public void Guests_fit_together_by_the_memory_that_they_use()
    {
        var guest = CreateGuest(usedGib: 4, maxGib: 16);

        _capacity.ReserveMemory(guest, "big");
        Assert.Equal("big", _capacity.SelectNode(guest, Nodes, null));
        _capacity.ReserveMemory(guest, "big");

        Assert.Null(_capacity.SelectNode(guest, Nodes, null));
        Assert.Equal(
            "There is not enough free memory on big, small after the other migrations.",
            _capacity.DescribeShortage(guest, Nodes)
        );
        Assert.Equal("There is not enough free memory on small.", _capacity.DescribeShortage(guest, ["small"]));
    }

    [Theory]
    [InlineData(1, "small")]
    [InlineData(4, "big")]
    public void The_last_choice_takes_only_a_guest_that_fits_nowhere_else(int usedGib, string expected) =>
        Assert.Equal(expected, _capacity.SelectNode(CreateGuest(usedGib, usedGib), Nodes, lastChoice: "big"));

    [Theory]
    [InlineData(0, "up to 1 minute at 100 MB/s")]
    [InlineData(75, "up to 14 minutes at 100 MB/s")]
    [InlineData(1000, "up to 3 hours at 100 MB/s")]
    public void A_duration_follows_from_the_size(int gib, string expected) =>
        Assert.Equal(expected, TransferTime.Describe(TransferTime.Estimate(gib * Gib)));

    [Fact]
    public void A_guest_that_shuts_down_with_its_node_is_downtime()
    {
        var guest = CreateGuest(1, 1) with { Name = "web", Node = "pve1" };

        var warning = new UnmovableGuest(guest, "It is locked.", Safety.CauseCode.GuestLocked).DescribeShutdown(
            TimeSpan.FromMinutes(5)
        );

        Assert.Equal("web (100) will shut down with pve1 for about 5 minutes. It is locked.", warning.Text);
        Assert.Equal("{0} will shut down with pve1 for about 5 minutes. It is locked.", warning.Plural);
        Assert.Equal((true, Safety.CauseCode.GuestLocked), (warning.IsDowntime, warning.Cause));
    }

    [Fact]
    public void Guests_that_stay_for_the_same_reason_share_a_warning()
    {
        var guest = CreateGuest(1, 1) with { Name = "web", Node = "pve1" };
        var refusal = new MigrationRefusal(guest.DisplayName, "to pve2", "scsi1 needs storage tank.").ToException();
        var unmovable = new UnmovableGuest(guest, refusal.Message) { PluralReason = refusal.Plural! };

        Assert.Equal("Cannot migrate web (100) to pve2: scsi1 needs storage tank.", unmovable.Reason);
        Assert.Equal(
            "{0} will stay on pve1. Cannot migrate them to pve2: scsi1 needs storage tank.",
            unmovable.Describe("will stay on pve1").Plural
        );
    }

    private static GuestView CreateGuest(int usedGib, int maxGib) =>
        TrackerHarness.CreateGuest(100) with
        {
            Status = GuestStatus.Running,
            Memory = usedGib * Gib,
            MaxMemory = maxGib * Gib,
        };
}
