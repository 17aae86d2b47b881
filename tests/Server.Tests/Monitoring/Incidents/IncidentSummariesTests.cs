using Jarvis.Server.Monitoring.Incidents;

namespace Jarvis.Server.Tests.Monitoring.Incidents;

public sealed class IncidentSummariesTests
{
    [Theory]
    [InlineData("done", "db: ran “Start VM”; checking whether it fixed the problem.")]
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
}
