using Jarvis.Integrations.Clusters;
using Microsoft.Extensions.Time.Testing;

namespace Jarvis.Server.Tests.Integrations.Clusters;

public sealed class ReadQueueTests
{
    private readonly FakeTimeProvider _clock = new();
    private readonly TaskCompletionSource<string> _first = new();

    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    [Fact]
    public async Task A_read_starts_when_the_previous_one_has_ended_even_with_an_error()
    {
        var queue = new ReadQueue(_clock);
        var first = queue.RunAsync(_ => _first.Task, Cancellation);
        var second = queue.RunAsync(_ => Task.FromResult("second"), Cancellation);
        Assert.False(second.IsCompleted);

        _first.SetException(new IOException());

        await Assert.ThrowsAsync<IOException>(() => first);
        Assert.Equal("second", await second.WaitAsync(TestTimeout.Hang, Cancellation));
    }

    [Fact]
    public async Task Reads_that_hang_delay_the_others_only_once()
    {
        var queue = new ReadQueue(_clock);
        _ = queue.RunAsync(_ => _first.Task, Cancellation);
        _ = queue.RunAsync(_ => _first.Task, Cancellation);
        var third = queue.RunAsync(_ => Task.FromResult("third"), Cancellation);

        _clock.Advance(ReadQueue.MaxWait);

        Assert.Equal("third", await third.WaitAsync(TestTimeout.Hang, Cancellation));
    }
}
