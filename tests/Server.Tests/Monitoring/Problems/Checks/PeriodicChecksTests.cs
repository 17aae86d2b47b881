using Jarvis.Integrations.Clusters;
using Jarvis.Monitoring.Problems;
using Jarvis.Platform.Core;
using Microsoft.Extensions.Time.Testing;

namespace Jarvis.Server.Tests.Monitoring.Problems;

public sealed class PeriodicChecksTests
{
    private const string Kind = "test-problem";

    private static readonly AlertCondition Problem = new(
        Kind,
        ResourceRef.Cluster,
        null,
        "lab",
        AlertSeverity.Warning,
        "A problem.",
        []
    );

    private readonly FakeTimeProvider _time = new();
    private readonly LiveCluster _cluster = new(new("lab", "lab", false, ClusterOrigin.Configuration), 10);

    [Fact]
    public async Task A_check_that_throws_does_not_stop_the_others()
    {
        var checks = Create(
            new TestCheck(5, _ => throw new InvalidOperationException("A defect.")),
            new TestCheck(5, _ => [Problem])
        );

        Assert.Equal("A defect.", Assert.Single(await RunAsync(checks)).Message);
        Assert.Equal([Problem], checks.Conditions);
    }

    [Fact]
    public async Task A_condition_of_an_undeclared_kind_is_an_error_that_names_the_check()
    {
        var checks = Create(new TestCheck(5, _ => [Problem with { Kind = "other" }]));

        Assert.Equal(
            "TestCheck needs an [AlertKind] attribute for 'other'.",
            Assert.Single(await RunAsync(checks)).Message
        );
        Assert.Empty(checks.Conditions);
    }

    [Fact]
    public async Task An_unreadable_cluster_keeps_the_result_and_an_empty_result_clears_it()
    {
        var results = new Queue<IReadOnlyList<AlertCondition>?>([
            [Problem],
            null,
            [],
        ]);
        var checks = Create(new TestCheck(5, _ => results.Dequeue()));
        List<int> counts = [];

        while (results.Count > 0)
        {
            Assert.Empty(await RunAsync(checks));
            counts.Add(checks.Conditions.Count);
        }

        Assert.Equal([1, 1, 0], counts);
    }

    [Theory]
    [InlineData(1, 24)]
    [InlineData(15, 8)]
    [InlineData(30, 4)]
    [InlineData(60, 2)]
    public async Task A_check_runs_at_its_interval(int minutes, int runsInTwoHours)
    {
        var check = new TestCheck(minutes, _ => []);
        var checks = Create(check);

        for (var minute = 0; minute < 120; minute += 5)
        {
            await RunAsync(checks);
            if (minute % 30 == 0)
            {
                await RunAsync(checks, CheckTier.Background);
            }

            _time.Advance(TimeSpan.FromMinutes(5));
        }

        Assert.Equal(runsInTwoHours, check.Runs);
    }

    [Fact]
    public void Every_check_declares_a_kind() =>
        Assert.All(ServerTypes.GetSubclasses<IAlertCheck>(), check =>
            Assert.NotEmpty(AlertCatalog.GetDeclaredKinds(check))
        );

    private static Task<IReadOnlyList<Exception>> RunAsync(PeriodicChecks checks, CheckTier tier = CheckTier.Routine) =>
        checks.RunAsync(tier, new(), TestContext.Current.CancellationToken);

    private PeriodicChecks Create(params IAlertCheck[] checks) => new(_cluster, checks, [], _time);

    [AlertKind(Kind, "has a problem")]
    private sealed class TestCheck(int minutes, Func<AlertCheckContext, IReadOnlyList<AlertCondition>?> evaluate)
        : IAlertCheck
    {
        public int Runs { get; private set; }

        public TimeSpan Interval => TimeSpan.FromMinutes(minutes);

        public Task<IReadOnlyList<AlertCondition>?> EvaluateAsync(
            AlertCheckContext context,
            CancellationToken cancellationToken
        )
        {
            Runs++;
            return Task.FromResult(evaluate(context));
        }
    }
}
