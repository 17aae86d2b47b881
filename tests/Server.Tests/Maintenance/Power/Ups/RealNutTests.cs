using Jarvis.Maintenance.Power;

namespace Jarvis.Server.Tests.Maintenance.Power;

[Trait(TestLevel.Name, TestLevel.Full)]
public sealed class RealNutTests
{
    [Fact]
    public async Task All_four_problems_are_raised_and_cleared_with_the_real_server()
    {
        await using var nut = await NutRig.StartAsync();
        await using var rig = await UpsRig.StartAsync();
        await rig.AddAsync(nut.Request);
        Assert.Equal(
            (UpsState.Online, 100, 1800),
            (rig.Status.State, rig.Status.ChargePercent, rig.Status.RuntimeSeconds)
        );

        await nut.SetAsync("OB DISCHRG", charge: 70, runtime: 900);
        Assert.Equal("ups-on-battery", await rig.PollAsync());
        await nut.SetAsync("OB DISCHRG LB", charge: 8, runtime: 90);
        Assert.Equal("ups-low-battery", await rig.PollAsync());

        await nut.StopDriverAsync();
        Assert.Equal("ups-no-contact", await rig.PollAsync(3));
        Assert.Contains("driver", rig.Status.Error, StringComparison.Ordinal);
        await nut.SetAsync("OL CHRG RB", charge: 40);
        await nut.StartDriverAsync();
        Assert.Equal("ups-replace-battery", await rig.PollAsync(4));
        await nut.SetAsync("OL");
        Assert.Equal("", await rig.PollAsync());

        await nut.StopServerAsync();
        Assert.Equal("ups-no-contact", await rig.PollAsync(3));
        Assert.Contains("refused the connection", rig.Status.Error, StringComparison.Ordinal);
        await nut.StartServerAsync();
        Assert.Equal("", await rig.PollAsync());
    }
}
