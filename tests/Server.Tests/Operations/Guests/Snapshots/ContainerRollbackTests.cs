namespace Jarvis.Server.Tests.Operations.Guests;

/// <summary>After a rollback, a container's start waits 45 s for its mount, and its status blocks meanwhile.</summary>
public sealed class ContainerRollbackTests
{
    [Fact]
    public async Task A_rollback_follows_the_start_task()
    {
        await using var rig = await ToolRig.StartAsync();
        await rig.RunAsync("create_snapshot", new { guest = 103, name = "good" });
        var time = rig.Cluster.Server.Time;
        var startedAt = time.GetUtcNow();

        var (_, started) = await rig.CallAsync(
            "rollback_snapshot",
            new { guest = 103, name = "good" },
            confirmed: true,
            respondAsync: true
        );
        var run = await rig.WaitForRunAsync(started, TimeSpan.FromSeconds(3));

        Assert.Equal("completed", run.GetProperty("outcome").GetString());
        Assert.True(time.GetUtcNow() - startedAt > TimeSpan.FromSeconds(45));
        Assert.StartsWith("pve2 running ", (await rig.GetGuestStatesAsync())[103], StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_failed_status_read_does_not_end_the_wait()
    {
        await using var rig = await ToolRig.StartAsync();
        await rig.RunAsync("create_snapshot", new { guest = 103, name = "good" });
        var (_, started) = await rig.CallAsync(
            "rollback_snapshot",
            new { guest = 103, name = "good" },
            confirmed: true,
            respondAsync: true
        );
        var fault = await rig.FaultAsync("errors", "*", ("path", "/nodes/pve2/lxc/103/status"));
        var until = rig.Cluster.Server.Time.GetUtcNow().AddSeconds(80);
        await rig.Cluster.WaitForViewAsync(rig.Cluster.Clusters.Only!, view => view.Header.ObservedAt >= until);

        await rig.Cluster.Simulators[0].RemoveFaultAsync(fault, ToolRig.Cancellation);

        await rig.WaitForSuccessAsync(started);
    }
}
