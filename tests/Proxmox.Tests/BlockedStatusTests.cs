using Microsoft.Extensions.Time.Testing;

namespace Jarvis.Proxmox.Tests;

/// <summary>A status request that blocks holds one of the node's three API workers.</summary>
public sealed class BlockedStatusTests
{
    private static readonly TimeSpan Timeout = TimeSpan.FromSeconds(15);

    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    [Fact]
    public async Task A_request_that_timed_out_is_repeated_only_after_the_guests_task_has_ended()
    {
        var clock = new FakeTimeProvider();
        var runningTask = "vzstart";
        var statusRequests = 0;
        Task HandleAsync(ReceivedRequest request, ServerConnection connection)
        {
            if (request.Target.Contains("/tasks", StringComparison.Ordinal))
            {
                var upid = $"UPID:pve1:00000001:00000001:00000001:{runningTask}:200:root@pam:";
                return connection.SendJsonAsync(
                    $$"""{"data":[{"upid":"{{upid}}","node":"pve1","type":"{{runningTask}}","starttime":1}]}"""
                );
            }

            if (Interlocked.Increment(ref statusRequests) > 1)
            {
                return connection.SendJsonAsync("""{"data":{"vmid":200,"status":"running"}}""");
            }

            clock.Advance(Timeout);
            return connection.HangAsync();
        }

        await using var first = new ScriptedServer(HandleAsync);
        await using var second = new ScriptedServer(HandleAsync);
        using var client = Clients.WithTimeoutClock(clock, Timeout, first, second);

        var failures = await Task.WhenAll(
            Enumerable
                .Range(0, 3)
                .Select(_ =>
                    Assert.ThrowsAsync<ProxmoxException>(() =>
                        client.GetGuestStatusNowAsync("pve1", ApiGuestType.Lxc, 200, Cancellation)
                    )
                )
        );
        var cached = await Assert.ThrowsAsync<ProxmoxException>(() =>
            client.GetGuestStatusAsync("pve1", ApiGuestType.Lxc, 200, Cancellation)
        );

        Assert.All(failures, failure => Assert.Equal(ProxmoxFailure.Timeout, failure.Kind));
        Assert.Contains("while its vzstart task is running", cached.Message, StringComparison.Ordinal);
        Assert.Equal(1, statusRequests);

        // An open console does not block the status.
        runningTask = "vncproxy";
        Assert.Equal(
            "running",
            (await client.GetGuestStatusNowAsync("pve1", ApiGuestType.Lxc, 200, Cancellation)).Status
        );
    }
}
