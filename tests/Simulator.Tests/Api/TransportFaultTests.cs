using System.Text.Json;

namespace Jarvis.Simulator.Tests.Api;

public sealed class TransportFaultTests
{
    [Fact]
    public async Task Errors_affect_only_the_targeted_paths()
    {
        await using var rig = await Rig.StartAsync();
        var id = await rig.AddFaultAsync("errors", "*", ("path", "/cluster"), ("status", "503"));
        Assert.Equal(503, (await rig.GetAsync("/cluster/status")).Status);
        Assert.Equal(200, (await rig.GetAsync("/nodes")).Status);
        await rig.AdminAsync("DELETE", "/faults/" + id);
        Assert.Equal(200, (await rig.GetAsync("/cluster/status")).Status);
    }

    [Fact]
    public async Task Errors_affect_only_the_targeted_node()
    {
        await using var rig = await Rig.StartAsync();
        await rig.AddFaultAsync("errors", "pve2");
        Assert.Equal(200, (await rig.GetAsync("/version")).Status);
        Assert.Equal(500, (await rig.GetAsync("/version", 1)).Status);
    }

    [Fact]
    public async Task Errors_can_affect_every_nth_request()
    {
        await using var rig = await Rig.StartAsync();
        await rig.AddFaultAsync("errors", "*", ("path", "/version"), ("nth", "3"));
        var statuses = new List<int>();
        for (var i = 0; i < 6; i++)
        {
            statuses.Add((await rig.GetAsync("/version")).Status);
        }

        Assert.Equal([200, 200, 500, 200, 200, 500], statuses);
    }

    [Fact]
    public async Task Errors_with_a_probability_affect_some_requests()
    {
        await using var rig = await Rig.StartAsync();
        await rig.AddFaultAsync("errors", "*", ("probability", "0.5"));
        var failed = 0;
        for (var i = 0; i < 40; i++)
        {
            failed += (await rig.GetAsync("/version")).Status == 500 ? 1 : 0;
        }

        Assert.InRange(failed, 8, 32);
    }

    [Fact]
    public async Task A_truncated_response_fails_the_request()
    {
        await using var rig = await Rig.StartAsync();
        await rig.AddFaultAsync("truncate", "*");
        await Assert.ThrowsAsync<HttpRequestException>(() => rig.GetAsync("/cluster/status"));
    }

    [Fact]
    public async Task A_garbled_response_is_not_valid_json()
    {
        await using var rig = await Rig.StartAsync();
        await rig.AddFaultAsync("garble", "*");
        var reply = await rig.GetAsync("/cluster/status");
        Assert.Equal(200, reply.Status);
        Assert.ThrowsAny<JsonException>(() => reply.Root);
    }

    [Fact]
    public async Task A_connection_reset_fails_the_request()
    {
        await using var rig = await Rig.StartAsync();
        await rig.AddFaultAsync("reset", "*");
        await Assert.ThrowsAsync<HttpRequestException>(() => rig.GetAsync("/cluster/status"));
    }

    [Fact]
    public async Task A_slow_response_is_delayed_by_the_configured_time()
    {
        var delays = new RecordedDelays();
        await using var rig = await Rig.StartAsync(new SimulatorOptions { TransportClock = delays });
        await rig.AddFaultAsync("slow", "*", ("seconds", "0.4"));

        Assert.Equal(200, (await rig.GetAsync("/version")).Status);
        Assert.Equal([TimeSpan.FromSeconds(0.4)], delays.All);
    }

    [Fact]
    public async Task A_hung_node_accepts_connections_but_does_not_respond_until_the_fault_is_cleared()
    {
        await using var rig = await Rig.StartAsync();
        var id = await rig.AddFaultAsync("node-hang", "pve2");
        using var cancellation = CancellationTokenSource.CreateLinkedTokenSource(Rig.TestCancellation);
        var hung = rig.Http.SendAsync(rig.Request("GET", "/version", 1), cancellation.Token);

        // These later requests take as long as a response would, however slow the machine is.
        for (var i = 0; i < 20; i++)
        {
            Assert.Equal(200, (await rig.GetAsync("/version", 2)).Status);
        }

        Assert.False(hung.IsCompleted);
        await cancellation.CancelAsync();
        await Assert.ThrowsAnyAsync<OperationCanceledException>(() => hung);
        await rig.AdminAsync("DELETE", "/faults/" + id);
        rig.AdvanceSeconds(10);
        Assert.Equal(200, (await rig.GetAsync("/version", 1)).Status);
    }

    [Fact]
    public async Task Endpoints_on_the_two_sides_of_a_partition_disagree()
    {
        await using var rig = await Rig.StartAsync();
        await rig.AddFaultAsync("partition", "pve3");
        rig.AdvanceSeconds(15);
        var majority = await rig.GetAsync("/cluster/status");
        var minority = await rig.GetAsync("/cluster/status", 2);
        Assert.Equal((1, 0), (Quorate(majority), Quorate(minority)));
        Assert.Equal(0, majority.FindRow("name", "pve3").GetProperty("online").GetInt32());
        Assert.Equal(0, minority.FindRow("name", "pve1").GetProperty("online").GetInt32());
        foreach (var path in new[] { "/cluster/resources?type=node", "/nodes" })
        {
            var ownSide = await rig.GetAsync(path, 2);
            Assert.Equal("online", ownSide.FindRow("node", "pve3").GetProperty("status").GetString());
            Assert.Equal("offline", ownSide.FindRow("node", "pve1").GetProperty("status").GetString());
        }

        Assert.Equal(595, (await rig.GetAsync("/nodes/pve3/status")).Status);
        var start = rig.Request("POST", "/nodes/pve3/qemu/105/status/start", 2);
        Assert.Equal("cluster not ready - no quorum?", (await rig.SendAsync(start)).Reason);
    }

    [Fact]
    public async Task A_node_without_power_comes_back_at_its_address_after_a_wake_packet()
    {
        await using var rig = await Rig.StartAsync();
        await rig.AddFaultAsync("node-off", "pve2");
        await Assert.ThrowsAsync<HttpRequestException>(() => rig.GetAsync("/version", 1));
        var mac = (await rig.PostAsync("/nodes/pve2/wakeonlan")).Data.GetString();
        Assert.Matches("^([0-9a-f]{2}:){5}[0-9a-f]{2}$", mac);
        rig.AdvanceSeconds(120);
        Assert.Equal(200, (await rig.AdminAsync("POST", "/time", "{\"advance\":1}")).Status);
        Assert.Equal(200, (await rig.GetAsync("/version", 1)).Status);
    }

    private static int Quorate(Reply status) => status.FindRow("type", "cluster").GetProperty("quorate").GetInt32();
}
