using Jarvis.Integrations.Clusters;
using static Jarvis.Server.Tests.Integrations.Clusters.Readings;

namespace Jarvis.Server.Tests.Integrations.Clusters;

public sealed class ClusterSnapshotTests
{
    [Theory]
    [InlineData("100", 100)]
    [InlineData("2000", 2000)]
    [InlineData("999999999", 999_999_999)]
    [InlineData("101", null)]
    [InlineData("0100", null)]
    [InlineData("+100", null)]
    [InlineData(" 100", null)]
    [InlineData("100\0", null)]
    [InlineData("4294967396", null)]
    [InlineData("", null)]
    public void A_guest_is_found_only_by_its_exact_VMID(string text, int? expected)
    {
        var view = Build(Reading(0, Node("pve1"), Guest(2000), Guest(999_999_999), Guest(100)));

        Assert.Equal(expected, new ClusterSnapshot(1, view).FindGuestByVmidText(text)?.Vmid);
    }
}
