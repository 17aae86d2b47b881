using Jarvis.Maintenance.Apps;

namespace Jarvis.Server.Tests.Maintenance.Apps;

public sealed class DiscoveryPacerTests
{
    [Fact]
    public void The_wait_for_spare_calls_is_measured_without_idle_time()
    {
        var pacer = new DiscoveryPacer();
        var now = DateTimeOffset.UnixEpoch;
        for (var read = 0; read < 10; read++)
        {
            now += TimeSpan.FromHours(1);
            Assert.False(pacer.TryStart(DiscoveryPacer.CallsPerVm, spareCalls: 0, nodeCount: 3, now));
            now += TimeSpan.FromSeconds(40);
            Assert.True(pacer.TryStart(DiscoveryPacer.CallsPerVm, spareCalls: 2, nodeCount: 3, now));
            Assert.False(pacer.TryStart(DiscoveryPacer.CallsPerVm, spareCalls: 0, nodeCount: 3, now));
        }

        Assert.Equal(TimeSpan.FromSeconds(40), pacer.WaitPerVm);
    }
}
