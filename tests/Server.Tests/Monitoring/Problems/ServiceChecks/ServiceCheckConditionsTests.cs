using Jarvis.Integrations.Clusters;
using Jarvis.Monitoring.Problems;

namespace Jarvis.Server.Tests.Monitoring.Problems;

public sealed class ServiceCheckConditionsTests
{
    private static readonly ProbeResult Failure = ProbeResult.Fail("HTTP status 503.");
    private static readonly ProbeResult Success = ProbeResult.Pass("HTTP status 200.");
    private static readonly ProbeResult NoResult = ProbeResult.Unknown("No SSH.");
    private readonly TrackedCheck _check = new(
        new("id", "lab", 100, new("Web", ServiceCheckKind.Http, "https://localhost/"))
    );
    private readonly List<Alert> _alerts = [];
    private GuestView _guest = TrackerHarness.CreateGuest(100, "pve1") with { Status = GuestStatus.Running };
    private DateTimeOffset _now = new(2030, 1, 1, 0, 0, 0, TimeSpan.Zero);

    [Fact]
    public void Only_consecutive_failures_raise_an_alert()
    {
        Record(Failure, Failure, Success, Failure, Failure);
        Assert.Empty(Evaluate());

        Record(Failure);
        var condition = Assert.Single(Evaluate());
        Assert.Equal((AlertKinds.ServiceDown, AlertSeverity.Critical), (condition.Kind, condition.Severity));
        Assert.Equal(("Web", Failure.Message), (condition.Evidence[0].Label, condition.Evidence[0].Value));
        Assert.Null(condition.Parent);
    }

    [Fact]
    public void Failures_during_boot_are_not_counted()
    {
        for (var i = 0; i < 5; i++)
        {
            _check.State = _check.State.Apply(Failure, _now, isExpected: true);
        }

        Record(Failure);
        Assert.Empty(Evaluate());
    }

    [Fact]
    public void An_alert_outlasts_a_restart_and_unknown_results_until_the_check_passes()
    {
        AddAlert(AlertKinds.ServiceDown, "guest/100");
        Assert.Single(Evaluate());

        Record(NoResult, NoResult, NoResult);
        Assert.Equal([AlertKinds.ServiceDown, AlertKinds.ServiceUnknown], Evaluate().Select(c => c.Kind));

        Record(Success);
        Assert.Empty(Evaluate());
    }

    [Theory]
    [InlineData(AlertKinds.GuestCrashed, "guest/100", GuestStatus.Stopped)]
    [InlineData(AlertKinds.GuestDiskError, "guest/100", GuestStatus.Paused)]
    [InlineData(AlertKinds.NodeOffline, "node/pve1", GuestStatus.Unknown)]
    [InlineData(AlertKinds.ClusterUnreachable, "cluster", GuestStatus.Running)]
    public void A_failure_is_grouped_under_an_outage_and_ends_with_it(string kind, string target, GuestStatus status)
    {
        _guest = _guest with { Status = status };
        AddAlert(kind, target);
        Record(Failure, Failure, Failure);
        Assert.Equal((kind, target), Assert.Single(Evaluate()).Parent);

        _alerts.Clear();
        AddAlert(AlertKinds.ServiceDown, "guest/100", cause: "outage");
        _guest = _guest with { Status = GuestStatus.Running };
        Assert.Empty(Evaluate());

        _alerts.Clear();
        Record(Failure, Failure);
        Assert.Empty(Evaluate());
        Record(Failure);
        Assert.Null(Assert.Single(Evaluate()).Parent);
    }

    [Fact]
    public void A_guest_that_was_stopped_on_purpose_has_no_alert()
    {
        Record(Failure, Failure, Failure);
        _guest = _guest with { Status = GuestStatus.Stopped };

        Assert.Empty(Evaluate());
    }

    [Fact]
    public void Suppression_withholds_only_new_alerts()
    {
        Record(Failure, Failure, Failure);
        Assert.Empty(Evaluate(isSuppressed: true));

        AddAlert(AlertKinds.ServiceDown, "guest/100");
        Assert.Single(Evaluate(isSuppressed: true));
    }

    [Fact]
    public void An_expiring_certificate_is_a_warning_until_it_is_renewed()
    {
        Record(Success with { CertificateExpiresAt = _now.AddDays(13) }, Failure);
        var condition = Assert.Single(Evaluate());
        Assert.Equal((AlertKinds.ServiceCertificate, AlertSeverity.Warning), (condition.Kind, condition.Severity));

        AddAlert(AlertKinds.ServiceCertificate, "guest/100");
        Record(Success with { CertificateExpiresAt = _now.AddDays(90) });
        Assert.Empty(Evaluate());
    }

    private void Record(params ProbeResult[] results)
    {
        foreach (var result in results)
        {
            _now = _now.AddMinutes(1);
            var inOutage = ServiceCheckConditions.FindOutage(_guest, _alerts) is not null;
            _check.State = _check.State.Apply(result, _now, inOutage: inOutage);
        }
    }

    private List<AlertCondition> Evaluate(bool isSuppressed = false) =>
        [.. ServiceCheckConditions.Create(_guest, [_check], _alerts, isSuppressed, _now)];

    private void AddAlert(string kind, string target, string? cause = null) =>
        _alerts.Add(
            new()
            {
                Id = kind,
                Kind = kind,
                Cluster = "lab",
                Target = target,
                Item = ServiceCheckConditions.Kinds.Contains(kind) ? _check.Definition.Id : null,
                Name = target,
                Severity = AlertSeverity.Critical,
                Summary = kind,
                RaisedAt = _now,
                Evidence = [new("Web", Failure.Message)],
                Facts = AlertFacts.Write(new ServiceCheckFacts([new("Web", Failure.Message, null)])),
                Cause = cause,
            }
        );
}
