using Jarvis.Monitoring.Problems;
using Jarvis.Server.Tests.Integrations.Notifications;
using Microsoft.Extensions.DependencyInjection;

namespace Jarvis.Server.Tests.Monitoring.Problems;

/// <summary>An incident's message follows the acknowledgement and silence of its alert.</summary>
public sealed class IncidentNotifierTests
{
    private const string AlertId = "a1";
    private const string IncidentId = "i1";
    private static readonly TimeSpan Minute = TimeSpan.FromMinutes(1);

    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task A_silence_holds_back_an_escalation_until_a_user_ends_it(bool hasAlertCleared)
    {
        await using var lab = await Lab.StartAsync();
        await lab.OpenAsync(silencedUntil: null);
        await lab.Rig.WaitUntilAsync(() => lab.Hook.Requests.Count > 0);
        if (hasAlertCleared)
        {
            await lab.Alerts.ClearAsync(AlertId, "It runs again.", Cancellation);
        }

        Assert.True(await lab.Actions.SilenceAsync(IncidentId, lab.Now.AddDays(1), "anna", null, Cancellation));
        await lab.EscalateAsync();
        await lab.Rig.AdvanceAsync(10 * Minute);
        Assert.DoesNotContain(lab.ListTexts(), text => text.Contains("No fix.", StringComparison.Ordinal));

        await lab.Actions.SilenceAsync(IncidentId, null, "anna", null, Cancellation);
        await lab.WaitForTextAsync("anna ended the silence.");
    }

    [Fact]
    [Trait(TestLevel.Name, TestLevel.Full)]
    public async Task An_escalation_ends_the_silence_of_the_autonomy_level_and_shows_the_evidence_of_the_alert()
    {
        await using var lab = await Lab.StartAsync();
        await lab.OpenAsync(silencedUntil: DateTimeOffset.MaxValue);
        await lab.Rig.AdvanceAsync(10 * Minute);
        Assert.Empty(lab.Hook.Requests);

        await lab.EscalateAsync();

        await lab.WaitForTextAsync("No fix.");
        Assert.Contains("exit code: 137", lab.ListTexts()[^1], StringComparison.Ordinal);
    }

    [Fact]
    public async Task An_acknowledgement_stops_the_reminders_until_the_alert_loses_it_to_a_further_cause()
    {
        await using var lab = await Lab.StartAsync();
        await lab.OpenAsync(silencedUntil: null);
        await lab.EscalateAsync();
        await lab.Actions.AcknowledgeAsync(IncidentId, "anna", null, Cancellation);
        await lab.Rig.AdvanceAsync(TimeSpan.FromDays(2));
        Assert.DoesNotContain(lab.Hook.Requests, request => IsReminder($"{request.Body!["title"]}"));

        await lab.Alerts.ChangeAsync(
            AlertId,
            a => a with { AcknowledgedBy = null, CauseKeys = ["web", "db"] },
            null,
            Cancellation
        );

        await lab.Rig.WaitUntilAsync(
            () => lab.Hook.Requests.Any(request => IsReminder($"{request.Body!["title"]}")),
            Minute
        );
    }

    [Fact]
    [Trait(TestLevel.Name, TestLevel.Full)]
    public async Task A_silence_also_stops_the_reminders_of_an_alert_that_has_joined_another_problem()
    {
        await using var lab = await Lab.StartAsync();
        await lab.OpenAsync(silencedUntil: null);
        await lab.Alerts.ChangeAsync(AlertId, a => a with { ProblemId = "p2", CauseKeys = null }, null, Cancellation);
        await lab.Rig.WaitUntilAsync(() => lab.Hook.Requests.Any(request => $"{request.Body!["thread"]}" is "p2"));

        Assert.True(await lab.Actions.SilenceAsync(IncidentId, lab.Now.AddDays(3), "anna", null, Cancellation));
        await lab.Rig.AdvanceAsync(TimeSpan.FromDays(2));

        Assert.DoesNotContain(lab.Hook.Requests, request => IsReminder($"{request.Body!["title"]}"));
    }

    private static bool IsReminder(string title) => title.StartsWith("Still open", StringComparison.Ordinal);

    private sealed record Lab(NotificationRig Rig, FakeWebhookServer Hook) : IAsyncDisposable
    {
        public AlertStore Alerts => Rig.Server.Services.GetRequiredService<AlertStore>();

        public ProblemActions Actions => Rig.Server.Services.GetRequiredService<ProblemActions>();

        public DateTimeOffset Now => Rig.Server.Time.GetUtcNow();

        private IncidentStore Incidents => Rig.Server.Services.GetRequiredService<IncidentStore>();

        public static async Task<Lab> StartAsync()
        {
            var lab = new Lab(await NotificationRig.StartAsync(), await FakeWebhookServer.StartAsync());
            await lab.Rig.AddWebhookChannelAsync(lab.Hook.Address);
            return lab;
        }

        public async ValueTask DisposeAsync()
        {
            await Rig.DisposeAsync();
            await Hook.DisposeAsync();
        }

        public List<string> ListTexts() => [.. Hook.Requests.Select(request => $"{request.Body!["text"]}")];

        public Task WaitForTextAsync(string text) =>
            Rig.WaitUntilAsync(() => ListTexts().Exists(sent => sent.Contains(text, StringComparison.Ordinal)));

        public async Task OpenAsync(DateTimeOffset? silencedUntil)
        {
            var alert = await Alerts.RaiseAsync(
                new()
                {
                    Id = AlertId,
                    Kind = AlertKinds.AppFailed,
                    Cluster = "lab",
                    Target = "guest/101",
                    Name = "web (101)",
                    Severity = AlertSeverity.Critical,
                    Summary = "An app has failed.",
                    Evidence = [new("exit code", "137")],
                    CauseKeys = ["web"],
                    RaisedAt = Now,
                    SilencedUntil = silencedUntil,
                },
                Cancellation
            );
            await Incidents.OpenAsync(
                new()
                {
                    Id = IncidentId,
                    State = IncidentState.Open,
                    Kind = alert.Kind,
                    Cluster = alert.Cluster,
                    Target = alert.Target,
                    Name = alert.Name,
                    Severity = alert.Severity,
                    Summary = alert.Summary,
                    Alerts = [alert.Id],
                    OpenedAt = Now,
                },
                Cancellation
            );
        }

        public Task<Incident?> EscalateAsync() =>
            Incidents.ChangeAsync(
                IncidentId,
                "incident.escalated",
                "No fix.",
                i => i with { State = IncidentState.Escalated, HasNeededOperator = true },
                null,
                Cancellation
            );
    }
}
