using Jarvis.Monitoring.Problems;

namespace Jarvis.Server.Tests.Monitoring.Problems;

public sealed class ProblemTitlesTests
{
    [Theory]
    [InlineData(AlertKinds.NodeOffline, "node/pve2", "Offline")]
    [InlineData(AlertKinds.GuestFlapping, "guest/102", "Keeps crashing")]
    [InlineData(AlertKinds.BackupFailed, "guest/102", "Failed backup")]
    [InlineData(AlertKinds.BackupFailed, "node/pve2", null)]
    [InlineData(AlertKinds.AppFailed, "guest/102", null)]
    [InlineData("kind-of-a-later-release", "guest/102", null)]
    public void A_short_title_leaves_out_the_target(string kind, string target, string? expected) =>
        Assert.Equal(expected, ProblemTitles.CreateShort(kind, target));
}
