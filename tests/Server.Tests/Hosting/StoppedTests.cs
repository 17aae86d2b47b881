using System.Runtime.CompilerServices;

namespace Jarvis.Server.Tests.Hosting;

public sealed class StoppedTests
{
    [Fact]
    public async Task A_server_that_was_stopped_is_not_kept_in_memory()
    {
        List<WeakReference> stopped = [];
        for (var i = 0; i < 6; i++)
        {
            stopped.Add(await StartAndStopAsync());
        }

        for (var i = 0; i < 3; i++)
        {
            GC.Collect();
            GC.WaitForPendingFinalizers();
        }

        // The first one and the last may be remembered in passing; one more each time is a leak.
        Assert.InRange(stopped.Count(s => s.IsAlive), 0, 2);
    }

    [MethodImpl(MethodImplOptions.NoInlining)]
    private static async Task<WeakReference> StartAndStopAsync()
    {
        await using var server = await TestServer.StartAsync();
        using var answer = await server.SendAsync(HttpMethod.Get, "/api/clusters");
        return new(server.Services);
    }
}
