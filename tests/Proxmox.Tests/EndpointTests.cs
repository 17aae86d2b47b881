using Microsoft.Extensions.Time.Testing;

namespace Jarvis.Proxmox.Tests;

public sealed class EndpointTests
{
    private const string Version = """{"data":{"version":"9.1.6","release":"9.1","repoid":"abcdef"}}""";

    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    [Fact]
    public async Task The_client_fails_over_to_the_next_endpoint_and_stays_there()
    {
        var clock = new FakeTimeProvider();
        var isDown = false;
        await using var first = new ScriptedServer(
            (_, connection) =>
                isDown ? connection.SendJsonAsync("", 595, "No route to host") : connection.SendJsonAsync(Version)
        );
        await using var second = ScriptedServer.Responding(Version);
        using var client = new ProxmoxClient(Clients.Options(first, second), clock);

        await client.GetVersionAsync(Cancellation);
        Assert.Equal((1, 0), (first.Requests.Count, second.Requests.Count));

        isDown = true;
        clock.Advance(TimeSpan.FromSeconds(6));
        await client.GetVersionAsync(Cancellation);
        Assert.Equal((2, 1), (first.Requests.Count, second.Requests.Count));
        Assert.Equal(clock.GetUtcNow() + TimeSpan.FromSeconds(10), client.Statistics.Endpoints[0].CoolsUntil);
        Assert.True(client.Statistics.Endpoints[1].InUse);

        isDown = false;
        clock.Advance(TimeSpan.FromMinutes(5));
        await client.GetVersionAsync(Cancellation);
        Assert.Equal((2, 2), (first.Requests.Count, second.Requests.Count));
    }

    [Fact]
    public async Task The_only_endpoint_that_reaches_a_node_does_not_become_active()
    {
        await using var first = new ScriptedServer(
            (request, connection) =>
                request.Target.Contains("/nodes/cut", StringComparison.Ordinal)
                    ? connection.SendJsonAsync("", 595, "No route to host")
                    : connection.SendJsonAsync(Version)
        );
        await using var isolated = ScriptedServer.Responding("""{"data":{}}""");
        using var client = new ProxmoxClient(Clients.Options(first, isolated), new FakeTimeProvider());

        await client.GetNodeStatusAsync("cut", TimeSpan.Zero, Cancellation);
        await client.GetVersionAsync(Cancellation);

        Assert.Equal((2, 1), (first.Requests.Count, isolated.Requests.Count));
    }

    [Fact]
    public async Task The_client_switches_to_an_endpoint_with_quorum()
    {
        static ScriptedServer Node(bool quorate) =>
            ScriptedServer.Responding(
                $$"""{"data":[{"type":"cluster","id":"cluster","name":"lab","quorate":{{(quorate ? 1 : 0)}}}]}"""
            );
        await using var isolated = Node(false);
        await using var otherIsolated = Node(false);
        await using var quorateNode = Node(true);
        // The clock stands still, because a quorum probe has its own timeout of a few seconds.
        var clock = new FakeTimeProvider();
        using var client = Clients.WithTimeoutClock(clock, TestTimeout.Hang, isolated, otherIsolated, quorateNode);

        Assert.True(await client.SeekQuorumAsync(Cancellation));
        Assert.True((await client.GetClusterStatusAsync(TimeSpan.Zero, Cancellation))[0].Quorate);
        Assert.Equal((0, 2), (isolated.Requests.Count, quorateNode.Requests.Count));

        using var noQuorumClient = Clients.WithTimeoutClock(clock, TestTimeout.Hang, isolated, otherIsolated);
        Assert.False(await noQuorumClient.SeekQuorumAsync(Cancellation));
        Assert.True(noQuorumClient.Statistics.Endpoints[0].InUse);
    }

    [Fact]
    public async Task An_endpoint_in_cooldown_is_tried_last_until_the_cooldown_ends()
    {
        var clock = new FakeTimeProvider();
        var down = new bool[3];
        Func<ReceivedRequest, ServerConnection, Task> HandlerFor(int number) =>
            (_, connection) =>
                down[number] ? connection.SendJsonAsync("", 596, "Broken pipe") : connection.SendJsonAsync(Version);
        await using var a = new ScriptedServer(HandlerFor(0));
        await using var b = new ScriptedServer(HandlerFor(1));
        await using var c = new ScriptedServer(HandlerFor(2));
        using var client = new ProxmoxClient(Clients.Options(a, b, c), clock);

        down[0] = true;
        await client.GetVersionAsync(Cancellation);
        down[1] = true;
        clock.Advance(TimeSpan.FromSeconds(6));
        await client.GetVersionAsync(Cancellation);
        Assert.Equal((1, 2, 1), (a.Requests.Count, b.Requests.Count, c.Requests.Count));

        down[0] = false;
        down[2] = true;
        clock.Advance(TimeSpan.FromSeconds(6));
        await client.GetVersionAsync(Cancellation);
        Assert.Equal((2, 2, 2), (a.Requests.Count, b.Requests.Count, c.Requests.Count));
    }

    [Fact]
    public async Task The_cooldown_doubles_with_each_failure_up_to_eight_times()
    {
        var clock = new FakeTimeProvider();
        await using var server = ScriptedServer.Responding("", 595, "Connection refused");
        using var client = new ProxmoxClient(Clients.Options(server), clock);
        var cooldowns = new List<double>();
        for (var attempt = 0; attempt < 6; attempt++)
        {
            await Assert.ThrowsAsync<ProxmoxException>(() => client.GetVersionAsync(Cancellation));
            cooldowns.Add((client.Statistics.Endpoints[0].CoolsUntil!.Value - clock.GetUtcNow()).TotalSeconds);
        }

        Assert.Equal([10, 20, 40, 80, 80, 80], cooldowns);
    }

    [Fact]
    public async Task An_unreachable_node_does_not_put_the_endpoint_in_cooldown()
    {
        await using var first = ScriptedServer.Responding("", 595, "No route to host");
        await using var second = ScriptedServer.Responding("", 595, "No route to host");
        using var client = Clients.Create(first, second);
        var failure = await Assert.ThrowsAsync<ProxmoxException>(() => client.GetNodeStatusAsync("dead", Cancellation));

        Assert.Equal(ProxmoxFailure.Unreachable, failure.Kind);
        Assert.Equal(595, failure.Status);
        Assert.Equal((1, 1), (first.Requests.Count, second.Requests.Count));
        Assert.All(client.Statistics.Endpoints, endpoint => Assert.Null(endpoint.CoolsUntil));
    }

    [Fact]
    public async Task When_all_endpoints_fail_the_exception_names_each()
    {
        await using var first = ScriptedServer.Responding("", 595, "Connection refused");
        var second = ScriptedServer.Responding(Version);
        using var client = Clients.Create(first, second);
        await second.DisposeAsync();
        var failure = await Assert.ThrowsAsync<ProxmoxException>(() => client.GetVersionAsync(Cancellation));

        Assert.Equal(ProxmoxFailure.Unreachable, failure.Kind);
        Assert.Contains(first.Address.Authority, failure.Diagnostic, StringComparison.Ordinal);
        Assert.Contains(second.Address.Authority, failure.Diagnostic, StringComparison.Ordinal);
        Assert.Contains(failure.Diagnostic, failure.ToString(), StringComparison.Ordinal);
        Assert.DoesNotContain("GET /", failure.Message, StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_timeout_fails_over_within_the_same_call()
    {
        var clock = new FakeTimeProvider();
        var timeout = TimeSpan.FromSeconds(5);
        await using var silent = ScriptedServer.Unresponsive(clock, timeout);
        await using var second = ScriptedServer.Responding(Version);
        using var client = Clients.WithTimeoutClock(clock, timeout, silent, second);

        Assert.Equal(
            "9.1.6",
            (await client.GetVersionAsync(Cancellation).WaitAsync(TestTimeout.Hang, Cancellation)).Version
        );
        await client.GetNodeVersionAsync("pve1", Cancellation);
        Assert.Single(silent.Requests);
    }

    [Fact]
    public async Task A_Proxmox_error_causes_no_failover()
    {
        await using var first = ScriptedServer.Responding("", 500, "storage 'x' does not exist");
        await using var second = ScriptedServer.Responding(Version);
        using var client = Clients.Create(first, second);
        await Assert.ThrowsAsync<ProxmoxException>(() => client.GetVersionAsync(Cancellation));
        Assert.Empty(second.Requests);
    }

    [Fact]
    public async Task A_closed_pooled_connection_is_replaced_transparently()
    {
        await using var server = new ScriptedServer(
            async (_, connection) =>
            {
                await connection.SendJsonAsync(Version);
                connection.Close();
            }
        );
        using var client = Clients.Create(server);
        for (var attempt = 0; attempt < 5; attempt++)
        {
            await client.GetNodeVersionAsync($"pve{attempt}", Cancellation);
        }

        Assert.Equal(5, server.Connections);
    }

    [Fact]
    public async Task A_read_is_retried_once_when_the_connection_is_reset_before_the_response()
    {
        var requestCount = 0;
        await using var server = new ScriptedServer(
            (_, connection) =>
            {
                if (Interlocked.Increment(ref requestCount) == 2)
                {
                    connection.Reset();
                    return Task.CompletedTask;
                }

                return connection.SendJsonAsync(Version);
            }
        );
        using var client = Clients.Create(server);
        await client.GetNodeVersionAsync("a", Cancellation);
        await client.GetNodeVersionAsync("b", Cancellation);
        Assert.Equal(3, requestCount);
    }

    [Fact]
    public async Task Failover_addresses_are_learned_from_Proxmox()
    {
        await using var server = new ScriptedServer(
            (request, connection) =>
                connection.SendJsonAsync(
                    request.Target.EndsWith("/nodes", StringComparison.Ordinal)
                        ? """{"data":[{"node":"pve1"},{"node":"pve2"}]}"""
                        : """
                        {"data":[{"id":"cluster","type":"cluster","name":"lab","quorate":1},
                         {"id":"node/pve1","type":"node","name":"pve1","ip":"127.0.0.1","local":1},
                         {"id":"node/pve2","type":"node","name":"pve2","ip":"127.0.0.2"},{"id":"node/pve3","type":"node","name":"pve3"},
                         {"id":"node/pve4","type":"node","name":"pve4","ip":"fd00::2"}]}
                        """
                )
        );
        using var client = Clients.Create(server);
        var known = await client.LearnEndpointsAsync(Cancellation);
        Assert.Equal([server.Address, new Uri($"https://127.0.0.2:{server.Address.Port}")], known);
    }

    [Theory]
    [InlineData("http://pve:8006")]
    [InlineData("https://root:secret@pve:8006")]
    [InlineData("https://pve:8006/api2/json")]
    [InlineData("ftp://pve")]
    public void An_endpoint_must_be_plain_https(string address) =>
        Assert.Throws<ArgumentException>(() =>
            new ProxmoxClient(
                new ProxmoxOptions
                {
                    Endpoints = [new Uri(address)],
                    Credential = ProxmoxCredential.FromToken("a@pve!b=c"),
                },
                TimeProvider.System
            )
        );

    [Fact]
    public async Task Calls_are_counted_by_template_and_expire_after_a_minute()
    {
        var clock = new FakeTimeProvider();
        var finishedCalls = new List<FinishedCall>();
        await using var server = new ScriptedServer(
            (request, connection) =>
                request.Target.Contains("dead", StringComparison.Ordinal)
                    ? connection.SendJsonAsync("", 500, "hostname lookup 'dead' failed")
                    : connection.SendJsonAsync(Version)
        );
        using var client = new ProxmoxClient(Clients.Options(server) with { CallFinished = finishedCalls.Add }, clock);
        await client.GetNodeVersionAsync("a", Cancellation);
        await client.GetNodeVersionAsync("b", Cancellation);
        await Assert.ThrowsAsync<ProxmoxException>(() => client.GetNodeVersionAsync("dead", Cancellation));

        var path = Assert.Single(client.Statistics.Paths);
        Assert.Equal(("GET", "/nodes/{node}/version", 3, 1), (path.Method, path.Path, path.Calls, path.Failures));
        Assert.Equal(2 * Version.Length, client.Statistics.Bytes);
        Assert.Equal([200, 200, 500], finishedCalls.Select(call => call.Status));
        Assert.Equal(ProxmoxFailure.ServerError, finishedCalls[2].Failure);
        Assert.All(finishedCalls, call =>
            Assert.InRange(call.Duration, TimeSpan.FromTicks(1), TimeSpan.FromSeconds(5))
        );

        clock.Advance(TimeSpan.FromSeconds(61));
        Assert.Equal(0, client.Statistics.Calls);
    }
}
