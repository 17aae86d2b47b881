using Jarvis.Integrations.Notifications;
using Jarvis.Platform.Events;

namespace Jarvis.Server.Tests.Integrations.Notifications;

public sealed class ThreadPartsTests
{
    private static readonly DateTimeOffset Now = new(2026, 3, 1, 12, 0, 0, TimeSpan.Zero);
    private static readonly Notification Failed = Create("a", "The backup failed.", rank: 1);
    private static readonly Notification Old = Create("b", "The backup is old.", rank: 2) with
    {
        Severity = Severity.Critical,
    };

    [Fact]
    public void The_cause_names_the_message_and_the_worst_part_sets_its_severity()
    {
        var message = Play(Old, Failed)!;

        Assert.Equal(("Critical: The backup failed.", "Also: The backup is old."), (message.Headline, message.Text));
    }

    [Fact]
    public void The_message_is_resolved_only_with_its_last_part()
    {
        Assert.Equal("Critical: The backup is old.", Play(Failed, Old, Failed with { IsResolved = true })!.Headline);
        Assert.True(Play(Failed, Old, Failed with { IsResolved = true }, Old with { IsResolved = true })!.IsResolved);
    }

    [Fact]
    public void An_incident_replaces_its_own_alert_but_not_the_next_one()
    {
        var resolved = Failed with { Incident = true, IsResolved = true };

        Assert.Null(Play(resolved, Failed));
        Assert.False(Play(resolved, Old)!.IsResolved);
    }

    [Fact]
    public void An_alert_that_outlasts_its_incident_reports_its_own_end() =>
        Assert.True(
            Play(Failed with { Incident = true, IsHandedBack = true }, Failed with { IsResolved = true })!.IsResolved
        );

    [Fact]
    public void A_message_says_no_longer_critical_only_when_no_part_is_critical()
    {
        var improved = Failed with { Incident = true, IsHandedBack = true, Text = "No longer critical." };

        var critical = Play(Old, improved)!;
        var warning = Play(Old, improved, Old with { Severity = Severity.Warning })!;

        Assert.Equal("Critical: The backup failed.", critical.Headline);
        Assert.Equal("Also: The backup is old.", critical.Text);
        Assert.Equal("Warning: The backup failed.", warning.Headline);
        Assert.Equal("Also: The backup is old.\nNo longer critical.", warning.Text);
    }

    [Fact]
    public void A_silenced_part_does_not_silence_another() =>
        Assert.Null(Play(Failed with { SilencedUntil = Now.AddHours(1) }, Old)!.SilencedUntil);

    [Fact]
    public void A_dependent_alert_has_a_message_only_if_it_had_one_before()
    {
        var dependent = Failed with { IsDependent = true, IsResolved = true };

        Assert.Null(Play(dependent));
        Assert.True(Play(Failed, dependent)!.IsResolved);
    }

    private static Notification? Play(params Notification[] updates) =>
        updates.Aggregate((Notification?)null, (thread, update) => ThreadParts.Combine(thread, update, Now));

    private static Notification Create(string part, string title, int rank) =>
        new()
        {
            Thread = "a",
            Part = part,
            Rank = rank,
            Kind = NotificationKind.Problem,
            Severity = Severity.Warning,
            Title = title,
            At = Now,
        };
}
