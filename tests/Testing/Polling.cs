namespace Jarvis.Testing;

/// <summary>Waits in real time for another program, or for a thread that the test clock does not see.</summary>
internal static class Polling
{
    private static readonly TimeSpan Interval = TimeSpan.FromMilliseconds(20);

    public static async Task UntilAsync(string description, Func<Task<bool>> condition)
    {
        var started = TimeProvider.System.GetTimestamp();
        while (!await condition())
        {
            Assert.True(
                TimeProvider.System.GetElapsedTime(started) < TestTimeout.Hang,
                $"Timed out waiting for {description}."
            );
            await Task.Delay(Interval, TimeProvider.System, TestContext.Current.CancellationToken);
        }
    }

    public static Task UntilAsync(string description, Func<bool> condition) =>
        UntilAsync(description, () => Task.FromResult(condition()));
}
