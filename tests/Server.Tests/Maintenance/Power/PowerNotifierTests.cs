using Jarvis.Maintenance.Power;
using Jarvis.Platform.Events;
using Jarvis.Server.Tests.Platform.Events;

namespace Jarvis.Server.Tests.Maintenance.Power;

public sealed class PowerNotifierTests
{
    private static readonly NewEvent Refusal = EventLogFixture.CreateEvent("The summary.", "power.refused") with
    {
        Severity = Severity.Critical,
    };

    [Fact]
    public void A_period_in_the_name_of_a_cluster_does_not_end_the_title()
    {
        var message = new PowerEventData("The power plan cannot shut down St. Paul.", "The kill switch is on.");

        var notification = new PowerNotifier().Create(
            new(1, DateTimeOffset.UnixEpoch, Refusal with { Data = message.ToData() })
        )!;

        Assert.Equal((message.Title, message.Text), (notification.Title, notification.Text));
    }

    [Fact]
    public void An_event_without_data_has_its_summary_as_the_title() =>
        Assert.Equal("The summary.", new PowerNotifier().Create(new(1, DateTimeOffset.UnixEpoch, Refusal))?.Title);
}
