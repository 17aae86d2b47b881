using Jarvis.Integrations.Clusters;
using Jarvis.Monitoring.Problems;
using Jarvis.Server.Tests.Assistant.Chat;

namespace Jarvis.Server.Tests.Monitoring.Problems;

public sealed class CloseReasonsTests
{
    [Theory]
    [InlineData(AlertKinds.GuestCrashed, GuestStatus.Running, null)]
    [InlineData(AlertKinds.GuestCrashed, GuestStatus.Unknown, CloseReasons.Unmonitored)]
    [InlineData(AlertKinds.GuestPaused, GuestStatus.Unknown, CloseReasons.Unmonitored)]
    [InlineData(AlertKinds.GuestPaused, GuestStatus.Stopped, CloseReasons.Stopped)]
    public void Only_a_running_guest_has_recovered(string kind, GuestStatus status, string? expected)
    {
        var lab = Lab.Clusters[0];
        var guest = lab.Guests[0] with { Status = status };
        var view = lab with { Guests = [guest], Header = lab.Header with { ObservedAt = Lab.Now } };
        var alert = new Alert
        {
            Id = "1",
            Kind = kind,
            Cluster = lab.Key,
            Target = ResourceRef.Guest(guest.Vmid),
            Name = guest.DisplayName,
            Severity = AlertSeverity.Critical,
            Summary = "It is down.",
            RaisedAt = Lab.Now,
        };

        Assert.Equal(expected, CloseReasons.Find(alert, new(1, view), hasOtherCondition: false));
    }
}
