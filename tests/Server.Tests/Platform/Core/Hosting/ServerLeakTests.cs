using System.Runtime.CompilerServices;

namespace Jarvis.Server.Tests.Platform.Core;

[WithWorkers(WorkerGroups.All)]
public sealed class ServerLeakTests
{
    [Fact]
    public async Task A_stopped_server_is_garbage_collected()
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

        // The first and last servers may still be referenced temporarily. A leak would retain every server.
        Assert.InRange(stopped.Count(s => s.IsAlive), 0, 2);
    }

    [MethodImpl(MethodImplOptions.NoInlining)]
    private static async Task<WeakReference> StartAndStopAsync()
    {
        await using var server = await TestServer.StartAsync();
        using var response = await server.SendAsync(HttpMethod.Get, "/api/clusters");
        return new(server.Services);
    }
}
