using Jarvis.Monitoring.Problems;

namespace Jarvis.Server.Tests.Integrations.Clusters;

public sealed class RunningTaskTests
{
    [Theory]
    [InlineData("RUNNING", true)]
    [InlineData("OK", true)]
    [InlineData("VM quit/powerdown failed", false)]
    public void Only_a_failed_task_is_ignored(string status, bool expected) =>
        Assert.Equal(expected, GuestStopAnalyzer.TookEffect(new() { Upid = "UPID", Status = status }));
}
