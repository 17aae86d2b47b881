using Jarvis.Integrations.Clusters;
using Jarvis.Maintenance.Capacity;
using Jarvis.Server.Tests.Integrations.Clusters;
using static Jarvis.Server.Tests.Integrations.Clusters.Readings;

namespace Jarvis.Server.Tests.Maintenance.Capacity;

public sealed class StorageOutlookTests
{
    [Theory]
    [InlineData(10, 1, StorageTrend.Growing, 90)]
    [InlineData(10, 0, StorageTrend.Stable, null)]
    [InlineData(2, 1, StorageTrend.Unknown, null)]
    public void The_trend_needs_three_days_of_history(int days, int gibPerDay, StorageTrend trend, int? daysLeft)
    {
        var storage = Build(Reading(0, Node("pve1"), Readings.Storage("local", "pve1"))).Storages[0];
        var hours = Enumerable.Range(0, days * 24).ToList();

        var outlook = StorageOutlookService.Create(
            storage,
            [.. hours.Select(hour => Start.AddHours(hour))],
            [.. hours.Select(hour => (double?)(hour / 24.0 * gibPerDay * (1L << 30)))]
        );

        Assert.Equal(trend, outlook.Trend);
        Assert.Equal(daysLeft, outlook.DaysUntilFull is { } left ? (int)Math.Round(left) : null);
        Assert.Equal([new StorageNodeStatus("pve1", StorageStatus.Available)], outlook.Nodes);
    }

    [Fact]
    public void A_shared_storage_has_a_status_on_each_node()
    {
        var view = Build(
            Reading(
                0,
                Node("pve1"),
                Node("pve2"),
                Readings.Storage("nfs", "pve1", shared: true),
                Readings.Storage("nfs", "pve2", shared: true, status: "unknown")
            )
        );

        Assert.Equal(
            [("pve1", true), ("pve2", false)],
            StorageOutlookService
                .Create(view.Storages[0], [], [])
                .Nodes.Select(n => (n.Node, n.Status is StorageStatus.Available))
        );
    }
}
