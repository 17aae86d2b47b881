using Jarvis.Integrations.Notifications;
using Jarvis.Maintenance.Updates;
using Jarvis.Monitoring.Problems;
using Jarvis.Platform.Events;

namespace Jarvis.Server.Tests.Integrations.Notifications;

public sealed class NotificationFactoryTests
{
    private const string Proposal = "Proposed fix, awaiting approval: Start web (101) on pve1. Approve only if needed.";

    private static readonly Alert Crash = new()
    {
        Id = "a1",
        Kind = "a-kind-without-advice",
        Cluster = "lab",
        Target = "guest/101",
        Name = "web (101)",
        Severity = AlertSeverity.Critical,
        Summary = "A problem.",
        Evidence = [Evidence.ForState("stopped", "running")],
        RaisedAt = default,
    };

    [Theory]
    [InlineData("incident.proposed", Proposal)]
    [InlineData("alert.changed", "admin acknowledged the problem.")]
    public void A_pending_proposal_is_shown_once_after_any_event(string type, string summary)
    {
        var notification = Create(type, summary, "proposed");

        Assert.Single(notification.Text.Split('\n'), line => line == Proposal);
        Assert.EndsWith("(fix awaits approval)", notification.ListItem, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("acting")]
    [InlineData("escalated")]
    [InlineData("resolved")]
    public void A_decided_proposal_is_not_shown(string state)
    {
        var notification = Create("incident.changed", "web (101): updated.", state);

        Assert.DoesNotContain("approval", notification.Text + notification.ListItem, StringComparison.Ordinal);
    }

    [Fact]
    public void The_cause_is_added_without_losing_the_reason_why_no_fix_runs() =>
        Assert.StartsWith(
            "Approve only if needed.\nLikely cause: The kernel killed web.\n",
            Create("incident.investigated", "web (101): the diagnosis found a likely cause.", "escalated").Text,
            StringComparison.Ordinal
        );

    [Fact]
    public void A_summary_that_is_too_long_for_a_title_continues_in_the_text()
    {
        var details = string.Join(' ', Enumerable.Repeat("The port 80/tcp is closed.", 10));
        var rolledBack = new NewEvent
        {
            Type = "guest-update.rolled-back",
            Severity = Severity.Warning,
            Source = Source.System,
            Summary = $"Update of web (101): Rolled back. {details}",
        };

        var notification = new GuestUpdateNotifier().Create(new(1, DateTimeOffset.UnixEpoch, rolledBack))!;

        Assert.Equal(("Update of web (101): Rolled back.", details), (notification.Title, notification.Text));
    }

    [Fact]
    public void An_expected_state_is_not_called_a_threshold() =>
        Assert.EndsWith(
            "state: stopped (expected running)\nmemory: 97% (threshold 90%)",
            Create("incident.diagnosed", "web (101): updated.", "diagnosing", "web (101) crashed.").Text,
            StringComparison.Ordinal
        );

    [Fact]
    public void A_state_that_the_summary_names_is_not_repeated() =>
        Assert.EndsWith(
            "The kernel killed web.\n\nmemory: 97% (threshold 90%)",
            Create("incident.diagnosed", "web (101): updated.", "diagnosing").Text,
            StringComparison.Ordinal
        );

    [Theory]
    [InlineData("alert.raised", "/problems/a1")]
    [InlineData("home.sensor", "/home")]
    [InlineData("safety.kill", "/activity")]
    public void A_problem_links_to_the_page_that_shows_it(string type, string path)
    {
        var problem = new NewEvent
        {
            Type = type,
            Severity = Severity.Critical,
            Source = Source.Monitor,
            Summary = "A problem.",
            Data = AlertStore.Projection.Serialize(Crash),
        };

        Assert.Equal(path, NotificationFactory.FromEvent(new(1, DateTimeOffset.UnixEpoch, problem))!.Path);
    }

    [Fact]
    public void A_further_cause_is_named_in_the_title()
    {
        var alert = Crash with { Summary = "FAN1 and FAN2 have stopped.", CauseKeys = ["FAN1", "FAN2"] };

        var notification = Create("alert.changed", alert.Summary, "escalated", "FAN1 has stopped.", alert);

        Assert.Equal("FAN1 and FAN2 have stopped.", notification.Title);
    }

    private static Notification Create(
        string type,
        string summary,
        string state,
        string incidentSummary = "web (101) stopped unexpectedly.",
        Alert? alert = null
    )
    {
        var incident = new Incident
        {
            Id = "i1",
            State = Enum.Parse<IncidentState>(state, ignoreCase: true),
            Kind = Crash.Kind,
            Cluster = Crash.Cluster,
            Target = Crash.Target,
            Name = Crash.Name,
            Severity = Crash.Severity,
            Summary = incidentSummary,
            Alerts = [Crash.Id],
            OpenedAt = default,
            Proposal = new("start_vm", "{}", "Start web (101) on pve1"),
            Blocked = "Approve only if needed.",
            LikelyCause = "The kernel killed web.",
            Evidence = [new("memory", "97%", "90%")],
        };
        var incidentEvent = new NewEvent
        {
            Type = type,
            Severity = Severity.Info,
            Source = Source.Monitor,
            Summary = summary,
        };
        return IncidentNotifier.Create(new(1, DateTimeOffset.UnixEpoch, incidentEvent), incident, alert ?? Crash);
    }
}
