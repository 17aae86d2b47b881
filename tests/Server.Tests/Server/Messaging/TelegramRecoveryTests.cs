using static Jarvis.Server.Tests.Server.Messaging.TelegramRig;

namespace Jarvis.Server.Tests.Server.Messaging;

[Trait(TestLevel.Name, TestLevel.Full)]
public sealed class TelegramRecoveryTests
{
    private const string ReviewFix = "Review fix: Start db (102) on pve2";
    private const string Silence = "Silence for 8 hours";

    [Fact]
    public async Task The_buttons_of_a_problem_work_during_and_after_a_restart()
    {
        await using var rig = await StartAsync();
        await rig.Lab.FaultAsync("guest-crash", "102");
        var alert = await rig.ReceiveAsync(Admin, "db (102) stopped unexpectedly");
        alert = await rig.WaitForButtonsAsync(alert, ReviewFix, "Acknowledge", Silence);
        await rig.WaitUntilHandledAsync();

        await rig.Lab.Cluster.RestartAsync(() =>
            Task.FromResult(rig.Api.Press(Admin, alert.Id, alert.GetData("Acknowledge")))
        );
        await rig.ReceiveAsync(Admin, "Acknowledged: ");
        await rig.PressAsync(alert, Silence, "Silenced for 8 hours: ");
        await rig.WaitForButtonsAsync(alert, ReviewFix);
        await rig.WaitUntilHandledAsync();

        // The fix is the only button now, and is unknown until monitoring has planned it again.
        await rig.Lab.RestartAsync();
        await rig.Lab.AdvanceAsync(TimeSpan.FromSeconds(90), step: 3);

        await rig.WaitForButtonsAsync(alert, ReviewFix);
        await rig.PressAsync(alert, ReviewFix, PlanHeading);
    }

    [Fact]
    public async Task A_chart_that_cannot_be_sent_neither_repeats_its_answer_nor_delays_the_next()
    {
        await using var rig = await StartAsync();
        rig.Api.Limit("sendPhoto", TimeSpan.FromMinutes(5));

        rig.Api.Send(Admin, "how has the cpu of web been in the last hour");
        await rig.Lab.WaitUntilAsync(() => rig.Api.GetCallTimes("sendPhoto").Count > 0, "the chart");
        var answer = rig.Api.Messages[^1].Text;
        await rig.AskAsync(Admin, "is ci running?", "ci (104) is running");

        Assert.Single(rig.Api.GetCallTimes("sendPhoto"));
        Assert.Single(rig.Api.Messages, message => message.Text == answer);
    }
}
