using Jarvis.Server.Clusters.State;
using Jarvis.Server.Operations.Migration;
using Jarvis.Server.Tests.Monitoring;

namespace Jarvis.Server.Tests.Operations.Migration;

public sealed class EvacuationWarningsTests
{
    private static readonly GuestView Web = TrackerHarness.CreateGuest(100) with { Name = "web" };
    private static readonly GuestView Db = TrackerHarness.CreateGuest(101) with { Name = "db" };
    private static readonly GuestView Nas = TrackerHarness.CreateGuest(102) with { Name = "nas" };

    [Fact]
    public void Downtime_is_one_warning_and_none_without_an_interruption()
    {
        Assert.Equal(["Expect downtime for web (100), db (101)."], EvacuationWarnings.DescribeDowntime([Web, Db]));
        Assert.Empty(EvacuationWarnings.DescribeDowntime([]));
    }

    [Fact]
    public void Guests_that_only_lack_memory_share_a_warning() =>
        Assert.Equal(
            [
                "web (100), nas (102) will stay on pve1. No node has enough free memory.",
                new("db (101) will stay on pve1. It is locked.") { Cause = Safety.CauseCode.GuestLocked },
            ],
            EvacuationWarnings.DescribeRemaining(
                "pve1",
                [
                    UnmovableGuest.ForLackOfMemory(Web),
                    new(Db, "It is locked.", Safety.CauseCode.GuestLocked),
                    UnmovableGuest.ForLackOfMemory(Nas),
                ]
            )
        );
}
