using Jarvis.Integrations.Clusters;

namespace Jarvis.Server.Tests.Integrations.Clusters;

public sealed class OptionalPlanReadTests
{
    [Fact]
    public async Task A_read_that_never_ends_gives_a_reason_instead_of_failing_the_plan()
    {
        var result = await OptionalPlanRead.TryAsync(
            NeverAsync,
            TimeSpan.Zero,
            TimeProvider.System,
            TestContext.Current.CancellationToken
        );

        Assert.Equal((null, "no response within 0 s"), (result.Value, result.Error));
    }

    [Fact]
    public Task Cancelling_the_plan_cancels_the_read() =>
        Assert.ThrowsAnyAsync<OperationCanceledException>(() =>
            OptionalPlanRead.TryAsync(NeverAsync, TestTimeout.Hang, TimeProvider.System, new(canceled: true))
        );

    private static Task<string> NeverAsync(CancellationToken cancellationToken) =>
        new TaskCompletionSource<string>().Task.WaitAsync(cancellationToken);
}
