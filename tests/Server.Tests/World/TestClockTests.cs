using System.Net;
using System.Net.Sockets;
using Jarvis.Monitoring.Problems;
using Jarvis.Platform.Core;
using Jarvis.Server.Tests.Monitoring.Problems;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Hosting;
using Microsoft.AspNetCore.Http;
using Microsoft.Extensions.Logging;

namespace Jarvis.Server.Tests.World;

public sealed class TestClockTests
{
    private static readonly DateTimeOffset Start = new(2026, 6, 1, 12, 0, 0, TimeSpan.Zero);
    private static readonly TimeSpan Second = TimeSpan.FromSeconds(1);

    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    [Fact]
    public async Task A_step_ends_after_all_work_that_it_made_due()
    {
        var clock = new TestClock(Start);
        var hops = 0;
        var work = HopAsync();

        await clock.StepAsync(Second);

        Assert.Equal(20_000, hops);
        await work;

        async Task HopAsync()
        {
            await Task.Delay(Second, clock, Cancellation);
            for (var i = 0; i < 20_000; i++)
            {
                await Task.Run(() => hops++, Cancellation);
            }
        }
    }

    [Fact]
    public async Task Requests_in_memory_take_no_time()
    {
        var clock = new TestClock(Start);
        await using var server = await StartServerAsync(http => http.Response.WriteAsync("ok", http.RequestAborted));
        using var client = new HttpClient(MemoryNetwork.CreateHandler());

        for (var i = 0; i < 200; i++)
        {
            Assert.Equal(
                "ok",
                await clock.RunUntilAsync(client.GetStringAsync(server.Urls.Single(), Cancellation), Second)
            );
        }

        Assert.Equal(Start, clock.GetUtcNow());
    }

    [Fact]
    public async Task A_stuck_request_times_out_in_steps_but_not_in_a_jump()
    {
        var clock = new TestClock(Start);
        await using var server = await StartServerAsync(http =>
            Task.Delay(Timeout.InfiniteTimeSpan, clock, http.RequestAborted)
        );
        using var client = new HttpClient(MemoryNetwork.CreateHandler());
        using var timeout = clock.Transport.StartTimeout(10 * Second, Cancellation);
        var request = client.GetStringAsync(server.Urls.Single(), timeout.Token);

        clock.Advance(TimeSpan.FromHours(1));
        await Assert.ThrowsAnyAsync<OperationCanceledException>(() => clock.RunUntilAsync(request, Second));

        Assert.Equal(Start.AddHours(1).AddSeconds(10), clock.GetUtcNow());
    }

    [Fact]
    public async Task The_clock_stands_still_during_external_work()
    {
        var clock = new TestClock(Start);

        await clock.RunUntilAsync(WaitInRealTimeAsync(), Second);

        Assert.Equal(Start, clock.GetUtcNow());

        static async Task WaitInRealTimeAsync()
        {
            using var work = ExternalWork.Begin();
            await Task.Delay(TimeSpan.FromMilliseconds(100), TimeProvider.System, Cancellation);
        }
    }

    [Fact]
    public async Task A_step_after_an_unmarked_socket_fails_the_test()
    {
        var clock = new TestClock(Start);
        using var listener = new TcpListener(IPAddress.Loopback, 0);
        listener.Start();
        using var client = new TcpClient();
        await client.ConnectAsync((IPEndPoint)listener.LocalEndpoint, Cancellation);

        var error = await Assert.ThrowsAsync<InvalidOperationException>(() => clock.StepAsync(Second));

        Assert.Contains($"{((IPEndPoint)listener.LocalEndpoint).Port}", error.Message, StringComparison.Ordinal);
    }

    /// <summary>The example of docs/development/testing.md.</summary>
    [Fact]
    public async Task A_crashed_guest_gets_a_proposal()
    {
        await using var rig = await RemediationRig.StartAsync(level: 2);

        await rig.FaultAsync("guest-crash", "102");
        await rig.AdvanceAsync(TimeSpan.FromMinutes(2));

        Assert.Equal(IncidentState.Proposed, rig.LatestIncident("guest/102")?.State);
    }

    [Fact]
    public async Task The_port_of_a_stopped_server_stays_reserved()
    {
        var server = await StartServerAsync(_ => Task.CompletedTask);
        var address = new IPEndPoint(IPAddress.Loopback, new Uri(server.Urls.Single()).Port);
        await server.DisposeAsync();
        // Without a protocol, .NET does not set SO_REUSEADDR. The kernel then applies the rules for assigning a free port.
        using var other = new Socket(AddressFamily.InterNetwork, SocketType.Stream, ProtocolType.Unspecified);

        var error = Assert.Throws<SocketException>(() => other.Bind(address));

        Assert.Equal(SocketError.AddressAlreadyInUse, error.SocketErrorCode);
    }

    private static async Task<WebApplication> StartServerAsync(RequestDelegate respond)
    {
        var builder = WebApplication.CreateSlimBuilder();
        builder.Logging.ClearProviders();
        builder.WebHost.UseUrls("http://127.0.0.1:0");
        var app = builder.Build();
        app.Run(respond);
        await app.StartAsync(Cancellation);
        return app;
    }
}
