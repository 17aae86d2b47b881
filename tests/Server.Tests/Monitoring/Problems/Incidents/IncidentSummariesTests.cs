using Jarvis.Monitoring.Problems;

namespace Jarvis.Server.Tests.Monitoring.Problems;

public sealed class IncidentSummariesTests
{
    [Theory]
    [InlineData("done", "db: ran “Start VM”; checking whether it fixed the problem.")]
    [InlineData("nothing to do", "db: “Start VM” had nothing to do; checking whether the problem persists.")]
    [InlineData(
        "No response.",
        "db: it is unknown whether “Start VM” took effect; checking whether the problem persists."
    )]
    public void Verification_says_that_a_tool_ran_only_if_its_call_completed(string outcome, string expected) =>
        Assert.Equal(expected, IncidentSummaries.Verifying("db", "start_vm", outcome));

    [Theory]
    [InlineData("done", "pve1: Recovered after “Wake”, except for db, web.")]
    [InlineData("No response.", "pve1: Recovered after attempting “Wake”, except for db, web.")]
    public void A_resolution_credits_a_fix_only_if_its_call_completed(string outcome, string expected)
    {
        var attempt = new RemediationAttempt(DateTimeOffset.UnixEpoch, "wake", null, outcome);
        Assert.Equal(expected, IncidentSummaries.Resolved("pve1", "Recovered", attempt, ["db", "web"]));
    }

    [Theory]
    [InlineData(true, "done")]
    [InlineData(true, "done", "nothing to do")]
    [InlineData(false, "nothing to do")]
    [InlineData(false, "done", "No response.")]
    public void A_fix_counts_only_if_it_has_changed_something_and_reached_its_end(
        bool isFixed,
        params string[] outcomes
    )
    {
        var incident = new Incident
        {
            Id = "incident",
            State = IncidentState.Resolved,
            Kind = AlertKinds.StorageFull,
            Cluster = "lab",
            Target = "storage/pve1/local-lvm",
            Name = "local-lvm",
            Severity = AlertSeverity.Warning,
            Summary = "Storage local-lvm is 90% full.",
            Alerts = ["alert"],
            OpenedAt = DateTimeOffset.UnixEpoch,
            Attempts =
            [
                .. outcomes.Select(outcome => new RemediationAttempt(DateTimeOffset.UnixEpoch, "trim", null, outcome)),
            ],
        };

        Assert.Equal(isFixed, incident.IsFixed);
    }
}
