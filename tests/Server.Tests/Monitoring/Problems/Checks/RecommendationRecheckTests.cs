using Jarvis.Integrations.Clusters;
using Jarvis.Monitoring.Problems;

namespace Jarvis.Server.Tests.Monitoring.Problems;

public sealed class RecommendationRecheckTests
{
    [Theory]
    [InlineData("create_backup_job", true)]
    [InlineData("update_backup_job", true)]
    [InlineData("add_to_backup_job", true)]
    [InlineData("start_vm", false)]
    public void A_changed_backup_job_can_fix_a_recommendation_that_does_not_propose_it(string tool, bool expected)
    {
        var recommendation = new Recommendation
        {
            Id = "1",
            Kind = "backup-guest-no-job",
            Cluster = "lab",
            Target = "cluster",
            Summary = "Not in any backup job: 10 guests.",
            Rank = 4,
            State = RecommendationState.New,
            FoundAt = AuditFixture.Now,
        };
        var action = new ActionRecord
        {
            AuditId = "1",
            Tool = tool,
            Phrase = tool,
            Actor = "admin",
            Status = default,
            StartedAt = AuditFixture.Now,
        };

        Assert.Equal(expected, RecommendationRecheckWorker.MayFix(action, recommendation));
    }
}
