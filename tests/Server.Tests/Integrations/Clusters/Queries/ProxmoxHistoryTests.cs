using Jarvis.Integrations.Clusters;
using Jarvis.Proxmox.Wire;
using Jarvis.Server.Tests.Operations;

namespace Jarvis.Server.Tests.Integrations.Clusters;

public sealed class ProxmoxHistoryTests
{
    [Fact]
    public void The_35_hours_that_version_8_returns_for_a_day_are_trimmed()
    {
        var points = Enumerable.Range(0, 71).Select(i => new RrdPoint { Time = i * 1800L }).ToList();

        var trimmed = MetricsReader.TrimToRange(points, TimeSpan.FromDays(1));

        Assert.Equal((11 * 3600L, 35 * 3600L), (trimmed[0].Time, trimmed[^1].Time));
    }

    [Fact]
    public async Task A_container_has_a_disk_series_and_a_VM_has_none()
    {
        await using var rig = await ToolRig.StartAsync();

        var vm = await rig.Cluster.RequestAsync("/api/clusters/lab1/metrics/guest/100?range=day");
        var container = await rig.Cluster.RequestAsync("/api/clusters/lab1/metrics/guest/101?range=day");

        Assert.False(vm.GetProperty("series").TryGetProperty("disk", out _));
        Assert.True(container.GetProperty("series").TryGetProperty("disk", out _));
    }
}
