using Jarvis.Integrations.Clusters;
using Jarvis.Monitoring.Problems;

namespace Jarvis.Server.Tests.Monitoring.Problems;

public sealed class NodeAlertCheckTests
{
    [Fact]
    public async Task An_exception_on_one_node_is_reported_and_hides_no_problem_of_the_others()
    {
        await using var lab = await CheckHarness.StartAsync();
        var check = new FailingCheck(lab.Rig.Server.Time);
        List<Exception> errors = [];
        var context = new AlertCheckContext(lab.Cluster, new(), [], errors.Add);

        var first = await check.EvaluateAsync(context, CheckHarness.Cancellation);
        var second = await check.EvaluateAsync(context with { Previous = first! }, CheckHarness.Cancellation);

        Assert.Equal(["pve1", "pve3"], first!.Select(condition => condition.Node));
        Assert.Equal(first, second);
        Assert.Equal(["pve1", "pve2", "pve3", "pve2"], check.Visited);
        Assert.Equal(["A defect.", "A defect."], errors.Select(error => error.Message));
    }

    private sealed class FailingCheck(TimeProvider time) : NodeAlertCheck(time)
    {
        public List<string> Visited { get; } = [];

        public override TimeSpan Interval => TimeSpan.FromHours(6);

        protected override Task<IReadOnlyList<AlertCondition>?> EvaluateNodeAsync(
            AlertCheckContext context,
            string node,
            CancellationToken cancellationToken
        )
        {
            Visited.Add(node);
            return node == "pve2"
                ? throw new InvalidOperationException("A defect.")
                : Task.FromResult<IReadOnlyList<AlertCondition>?>([
                    new("test", ResourceRef.Node(node), node, node, AlertSeverity.Critical, "A disk failed.", []),
                ]);
        }
    }
}
