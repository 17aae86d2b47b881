using Jarvis.Maintenance.Updates;
using Jarvis.Monitoring.Problems;
using Microsoft.Extensions.Time.Testing;

namespace Jarvis.Server.Tests.Maintenance.Updates;

public sealed class GuestUpdateVerifierTests
{
    private static readonly ServiceCheckRun Web = new("web", "Web", ServiceCheckStatus.Passing, "");

    // One letter per round: passing, failing, unknown, or replaced by another check that fails. The last one repeats.
    // The timeout ends with the fifth round, and the wait for a check that cannot run with the 19th.
    [Theory]
    [InlineData("P", ServiceCheckStatus.Passing)]
    [InlineData("FFFFP", ServiceCheckStatus.Passing)]
    [InlineData("UUP", ServiceCheckStatus.Passing)]
    [InlineData("F", ServiceCheckStatus.Failing)]
    [InlineData("PPF", ServiceCheckStatus.Failing)]
    [InlineData("UUF", ServiceCheckStatus.Failing)]
    [InlineData("U", ServiceCheckStatus.Unknown)]
    [InlineData("FFFFU", ServiceCheckStatus.Unknown)]
    [InlineData("UUUUF", ServiceCheckStatus.Failing)]
    [InlineData("FFFUF", ServiceCheckStatus.Failing)]
    [InlineData("UUUUUUUUUUF", ServiceCheckStatus.Failing)]
    [InlineData("UUUUUUUUUUFFP", ServiceCheckStatus.Passing)]
    [InlineData("UUUUUUUUUUUUUUUUUUF", ServiceCheckStatus.Failing)]
    [InlineData("UUUUUUUUUUUUUUUUUUUF", ServiceCheckStatus.Unknown)]
    [InlineData("FPFPFPFPFPFPFPFPFPFPFPFPFPFPF", ServiceCheckStatus.Unknown)]
    [InlineData("R", ServiceCheckStatus.Unknown)]
    public async Task Only_a_check_that_keeps_failing_counts_as_a_failure(string rounds, ServiceCheckStatus expected)
    {
        var time = new InstantDelayTimeProvider();
        var update = new GuestUpdate
        {
            Id = Guid.Empty,
            AuditId = "run",
            Cluster = "lab",
            Vmid = 100,
            Name = "web",
            StartedAt = time.GetUtcNow(),
            State = GuestUpdateState.Running,
        };

        var result = await new GuestUpdateVerifier(new(new ScriptedChecks(rounds)), time).VerifyAsync(
            update,
            [Web],
            TimeSpan.FromSeconds(40),
            TestContext.Current.CancellationToken
        );

        Assert.Equal(expected, result.Status);
    }

    private sealed class InstantDelayTimeProvider : FakeTimeProvider
    {
        public override ITimer CreateTimer(TimerCallback callback, object? state, TimeSpan dueTime, TimeSpan period)
        {
            Advance(dueTime);
            return base.CreateTimer(callback, state, TimeSpan.Zero, period);
        }
    }

    private sealed class ScriptedChecks(string rounds) : IGuestServiceChecks
    {
        private int _round;

        public Task<IReadOnlyList<ServiceCheckRun>> RunAsync(
            string cluster,
            int vmid,
            CancellationToken cancellationToken
        )
        {
            var result = rounds[Math.Min(_round++, rounds.Length - 1)] switch
            {
                'P' => Web,
                'F' => Web with { Status = ServiceCheckStatus.Failing },
                'U' => Web with { Status = ServiceCheckStatus.Unknown },
                _ => Web with { Id = "other", Status = ServiceCheckStatus.Failing },
            };
            return Task.FromResult<IReadOnlyList<ServiceCheckRun>>([result]);
        }

        public Task<IReadOnlyList<ServiceCheckSummary>> ListAsync(
            string cluster,
            int vmid,
            CancellationToken cancellationToken
        ) => throw new NotSupportedException();

        public IDisposable SuppressAlerts(string cluster, int vmid) => throw new NotSupportedException();
    }
}
