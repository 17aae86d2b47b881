using Microsoft.Extensions.Time.Testing;

namespace Jarvis.Proxmox.Tests;

public sealed class CacheTests
{
    private const string Rows = """{"data":[{"id":"node/a","type":"node","status":"online"}]}""";
    private const string Started = """{"data":"UPID:pve1:00000D07:0000DAB9:5FBE5E87:qmstart:100:root@pam:"}""";

    private readonly FakeTimeProvider clock = new();

    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    [Fact]
    public async Task A_response_is_cached_for_the_max_age_of_its_category()
    {
        await using var server = ScriptedServer.Responding("""{"data":[]}""");
        using var client = new ProxmoxClient(Clients.Options(server), clock);

        Assert.Equal((1, 1, 1), await ReadAllAsync());
        clock.Advance(TimeSpan.FromSeconds(4));
        Assert.Equal((1, 1, 1), await ReadAllAsync());
        clock.Advance(TimeSpan.FromSeconds(2));
        Assert.Equal((2, 1, 1), await ReadAllAsync());
        clock.Advance(TimeSpan.FromSeconds(5));
        Assert.Equal((2, 2, 1), await ReadAllAsync());
        clock.Advance(TimeSpan.FromSeconds(5));
        Assert.Equal((3, 2, 2), await ReadAllAsync());

        async Task<(int Status, int Tasks, int Storage)> ReadAllAsync()
        {
            await client.GetClusterStatusAsync(Cancellation);
            await client.GetClusterTasksAsync(Cancellation);
            await client.GetStoragesAsync("pve1", Cancellation);
            return (Count("/status"), Count("/tasks"), Count("/storage"));
        }

        int Count(string suffix) =>
            server.Requests.Count(request => request.Target.EndsWith(suffix, StringComparison.Ordinal));
    }

    [Fact]
    public async Task A_shorter_max_age_refreshes_the_cache_for_all_callers()
    {
        await using var server = ScriptedServer.Responding(Rows);
        using var client = new ProxmoxClient(Clients.Options(server), clock);
        var first = await client.GetResourcesAsync(Cancellation);
        clock.Advance(TimeSpan.FromSeconds(3));
        Assert.Same(first, await client.GetResourcesAsync(TimeSpan.FromSeconds(3), Cancellation));
        var second = await client.GetResourcesAsync(TimeSpan.FromSeconds(2), Cancellation);

        Assert.NotSame(first, second);
        Assert.Same(second, await client.GetResourcesAsync(Cancellation));
        Assert.Equal(2, server.Requests.Count);
    }

    [Fact]
    public async Task Concurrent_callers_share_one_request_that_survives_a_cancelled_caller()
    {
        var received = new TaskCompletionSource();
        var release = new TaskCompletionSource();
        await using var server = new ScriptedServer(
            async (_, serverConnection) =>
            {
                received.TrySetResult();
                await release.Task;
                await serverConnection.SendJsonAsync(Rows);
            }
        );
        using var client = new ProxmoxClient(Clients.Options(server), clock);
        using var cancellation = CancellationTokenSource.CreateLinkedTokenSource(Cancellation);
        var cancelledCall = client.GetResourcesAsync(cancellation.Token);
        var others = Enumerable
            .Range(0, 20)
            .Select(_ => client.GetResourcesAsync(TimeSpan.Zero, Cancellation))
            .ToArray();
        await received.Task.WaitAsync(TestTimeout.Hang, TimeProvider.System, Cancellation);
        await cancellation.CancelAsync();
        await Assert.ThrowsAnyAsync<OperationCanceledException>(() => cancelledCall);
        release.SetResult();

        Assert.All(await Task.WhenAll(others), rows => Assert.Single(rows));
        Assert.Single(server.Requests);
    }

    [Fact]
    public async Task A_write_clears_the_cache()
    {
        await using var server = new ScriptedServer(
            (request, serverConnection) => serverConnection.SendJsonAsync(request.Method == "GET" ? Rows : Started)
        );
        using var client = new ProxmoxClient(Clients.Options(server), clock);
        await client.GetResourcesAsync(Cancellation);
        await client.StartGuestAsync("pve1", ApiGuestType.Qemu, 100, Cancellation);
        await client.GetResourcesAsync(Cancellation);
        Assert.Equal(["GET", "POST", "GET"], server.Requests.Select(request => request.Method));
    }

    [Fact]
    public async Task A_read_started_before_a_write_is_not_shared_with_later_callers()
    {
        var slow = new TaskCompletionSource();
        var firstReceived = new TaskCompletionSource();
        var reads = 0;
        await using var server = new ScriptedServer(
            async (request, serverConnection) =>
            {
                if (request.Method == "GET" && Interlocked.Increment(ref reads) == 1)
                {
                    firstReceived.SetResult();
                    await slow.Task;
                }

                await serverConnection.SendJsonAsync(request.Method == "GET" ? Rows : Started);
            }
        );
        using var client = new ProxmoxClient(Clients.Options(server), clock);
        var before = client.GetResourcesAsync(Cancellation);
        await firstReceived.Task.WaitAsync(TestTimeout.Hang, TimeProvider.System, Cancellation);
        await client.StartGuestAsync("pve1", ApiGuestType.Qemu, 100, Cancellation);
        var after = await client.GetResourcesAsync(Cancellation);
        slow.SetResult();

        Assert.NotSame(after, await before);
        Assert.Same(after, await client.GetResourcesAsync(Cancellation));
    }

    [Fact]
    public async Task A_failure_is_not_cached()
    {
        var isBroken = true;
        await using var server = new ScriptedServer(
            (_, serverConnection) =>
                isBroken
                    ? serverConnection.SendJsonAsync("", 500, "got no worker upid - start worker failed")
                    : serverConnection.SendJsonAsync(Rows)
        );
        using var client = new ProxmoxClient(Clients.Options(server), clock);
        await Assert.ThrowsAsync<ProxmoxException>(() => client.GetResourcesAsync(Cancellation));
        isBroken = false;
        Assert.Single(await client.GetResourcesAsync(Cancellation));
    }

    [Fact]
    public async Task Each_failure_in_a_burst_is_reported_and_the_client_recovers()
    {
        var failuresLeft = 5;
        await using var server = new ScriptedServer(
            (_, serverConnection) =>
                failuresLeft-- > 0
                    ? serverConnection.SendJsonAsync("", 500, "internal error")
                    : serverConnection.SendJsonAsync(Rows)
        );
        using var client = new ProxmoxClient(Clients.Options(server), clock);
        for (var attempt = 0; attempt < 5; attempt++)
        {
            await Assert.ThrowsAsync<ProxmoxException>(() => client.GetResourcesAsync(Cancellation));
        }

        Assert.Single(await client.GetResourcesAsync(Cancellation));
        Assert.Equal((6, 5), (client.Statistics.Calls, client.Statistics.Failures));
    }
}
