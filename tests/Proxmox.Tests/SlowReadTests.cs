using Microsoft.Extensions.Time.Testing;

namespace Jarvis.Proxmox.Tests;

/// <summary>Listings that wait for storages or disks have their own timeout.</summary>
public sealed class SlowReadTests
{
    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    [Fact]
    public async Task A_storage_listing_is_not_bound_by_the_normal_timeout()
    {
        await using var server = ScriptedServer.Responding("""{"data":[{"volid":"pbs:backup/vm/100/1"}]}""");
        var options = Clients.Options(server) with { Timeout = TimeSpan.Zero, SlowReadTimeout = TestTimeout.Hang };
        using var client = new ProxmoxClient(options, TimeProvider.System);

        Assert.Single(await client.GetStorageContentAsync("pve1", "pbs", "backup", null, Cancellation));
    }

    [Fact]
    public async Task A_storage_listing_times_out_after_three_times_the_normal_timeout_by_default()
    {
        var clock = new FakeTimeProvider();
        var timeout = TimeSpan.FromSeconds(10);
        await using var server = new ScriptedServer(
            (_, connection) =>
            {
                clock.Advance(3 * timeout);
                return connection.HangAsync();
            }
        );
        using var client = Clients.WithTimeoutClock(clock, timeout, server);

        var failure = await Assert.ThrowsAsync<ProxmoxException>(() =>
            client
                .GetStorageContentAsync("pve1", "pbs", "backup", null, Cancellation)
                .WaitAsync(TestTimeout.Hang, Cancellation)
        );

        Assert.Equal(ProxmoxFailure.Timeout, failure.Kind);
        Assert.Contains("within 30 s", failure.Message, StringComparison.Ordinal);
    }
}
