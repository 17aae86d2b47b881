using Jarvis.Monitoring.Problems;

namespace Jarvis.Server.Tests.Monitoring.Problems;

public sealed class HaDisarmedCheckTests
{
    [Theory]
    [InlineData("freeze")]
    [InlineData("ignore")]
    public async Task HA_is_a_problem_while_it_is_disarmed(string mode)
    {
        await using var lab = await CheckHarness.StartAsync();

        await lab.Tools.SendToProxmoxAsync(HttpMethod.Post, "/cluster/ha/status/disarm-ha", ("resource-mode", mode));
        await lab.AdvanceAsync(TimeSpan.FromMinutes(1));
        Assert.Equal((HaDisarmedCheck.Kind, "cluster"), Assert.Single(await lab.RunRoutineAsync()).Key);

        await lab.Tools.SendToProxmoxAsync(HttpMethod.Post, "/cluster/ha/status/arm-ha");
        await lab.AdvanceAsync(TimeSpan.FromMinutes(1));
        Assert.Empty(await lab.RunRoutineAsync());
    }
}
