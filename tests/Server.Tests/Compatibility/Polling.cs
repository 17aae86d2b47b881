namespace Jarvis.Server.Tests.Compatibility;

internal static class Polling
{
    private const int MaxAttempts = 3_000;

    /// <summary>Waits for background work of the server that has no signal of its own.</summary>
    public static async Task UntilAsync(string description, Func<Task<bool>> condition)
    {
        for (var attempt = 0; !await condition(); attempt++)
        {
            Assert.True(attempt < MaxAttempts, $"Timed out waiting for {description}.");
            await Task.Delay(TimeSpan.FromMilliseconds(20), TimeProvider.System, TestContext.Current.CancellationToken);
        }
    }
}
