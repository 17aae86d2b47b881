using System.Net;
using System.Net.Http.Json;

namespace Jarvis.Server.Tests.Platform.Core;

[WithWorkers(WorkerGroups.All)]
public sealed class ReverseProxyTests(SharedServers shared) : IClassFixture<SharedServers>
{
    private static readonly (string, string)[] BehindProxy =
    [
        ("Server:BehindProxy", "true"),
        ("Server:KnownNetworks:0", "127.0.0.1/32"),
        ("Server:AllowedHosts:0", "jarvis.test"),
    ];

    [Fact]
    public async Task Forwarded_headers_from_a_known_proxy_are_trusted()
    {
        await using var server = await TestServer.StartAsync(BehindProxy);
        using var request = new HttpRequestMessage(HttpMethod.Post, "/api/auth/login")
        {
            Content = JsonContent.Create(new { user = "admin", password = TestServer.Password }),
        };
        AddHeaders(
            request,
            ("X-Forwarded-For", "198.51.100.9"),
            ("X-Forwarded-Proto", "https"),
            ("X-Forwarded-Host", "jarvis.test"),
            ("Origin", "https://jarvis.test")
        );
        using var response = await server.Http.SendAsync(request, TestContext.Current.CancellationToken);
        Assert.Equal(HttpStatusCode.OK, response.StatusCode);
        Assert.All(response.Headers.GetValues("Set-Cookie"), c =>
            Assert.Contains("; secure;", c, StringComparison.Ordinal)
        );
        Assert.True(response.Headers.Contains("Strict-Transport-Security"));
        Assert.Contains(server.Log.All, l => l.Contains("198.51.100.9", StringComparison.Ordinal));
    }

    [Theory]
    [InlineData("X-Forwarded-Host", "evil.example", 400)]
    [InlineData("Origin", "https://evil.example", 403)]
    [InlineData("Sec-Fetch-Site", "cross-site", 403)]
    public async Task Proxied_requests_still_get_host_and_origin_checks(string header, string value, int status)
    {
        var server = await shared.GetAsync(StartBehindProxyAsync);
        using var response = await server.SendAsync(
            HttpMethod.Get,
            "/api/health/live",
            null,
            null,
            ("X-Forwarded-For", "198.51.100.9"),
            ("X-Forwarded-Proto", "https"),
            (header, value)
        );
        Assert.Equal(status, (int)response.StatusCode);
    }

    [Theory]
    [InlineData("wss", "https://jarvis.test", 200)]
    [InlineData("ws", "http://jarvis.test", 200)]
    [InlineData("wss", "http://jarvis.test", 403)]
    public async Task A_forwarded_WebSocket_scheme_counts_as_its_HTTP_scheme(string scheme, string origin, int status)
    {
        var server = await shared.GetAsync(StartBehindProxyAsync);
        using var response = await server.SendAsync(
            HttpMethod.Get,
            "/api/health/live",
            null,
            null,
            ("X-Forwarded-For", "198.51.100.9"),
            ("X-Forwarded-Proto", scheme),
            ("X-Forwarded-Host", "jarvis.test"),
            ("Origin", origin)
        );
        Assert.Equal(status, (int)response.StatusCode);
    }

    [Fact]
    public async Task Each_kind_of_refusal_is_logged_once_a_minute_with_its_cause()
    {
        await using var server = await TestServer.StartAsync(BehindProxy);

        await SendAsync("jarvis.test", "https://jarvis.test:8443");
        await SendAsync("jarvis.test", "https://second.test");
        await SendAsync("unknown.test", "https://unknown.test");
        server.Time.Advance(TimeSpan.FromMinutes(1));
        await SendAsync("jarvis.test", $"https://{new string('x', 2_000)}");

        Assert.Collection(
            server.Log.All.Where(line =>
                line.Contains("Refused a request from 198.51.100.9", StringComparison.Ordinal)
            ),
            line =>
                Assert.Contains(
                    "https://jarvis.test:8443 is not allowed, because the request arrived for https://jarvis.test.",
                    line,
                    StringComparison.Ordinal
                ),
            line => Assert.Contains("HOST_REFUSED: The host name 'unknown.test'", line, StringComparison.Ordinal),
            line => Assert.InRange(line.Length, 200, 700)
        );

        async Task SendAsync(string host, string origin)
        {
            using var response = await server.SendAsync(
                HttpMethod.Get,
                "/api/health/live",
                null,
                null,
                ("X-Forwarded-For", "198.51.100.9"),
                ("X-Forwarded-Proto", "https"),
                ("X-Forwarded-Host", host),
                ("Origin", origin)
            );
            Assert.False(response.IsSuccessStatusCode);
        }
    }

    [Fact]
    public async Task A_listener_on_all_IPv6_addresses_sees_IPv4_clients_with_their_plain_address()
    {
        await using var server = await TestServer.StartAsync([.. BehindProxy, ("Server:Address", "::")]);
        using var request = new HttpRequestMessage(
            HttpMethod.Get,
            $"http://127.0.0.1:{server.Address.Port}/api/health/live"
        );
        AddHeaders(request, ("Origin", "https://other.test"));

        using var response = await server.Http.SendAsync(request, TestContext.Current.CancellationToken);

        await ProblemResponse.AssertAsync(HttpStatusCode.Forbidden, "ORIGIN_REFUSED", response);
        Assert.Contains(server.Log.All, line => line.Contains("a request from 127.0.0.1 ", StringComparison.Ordinal));
    }

    [Fact]
    public async Task An_unknown_proxy_is_rejected_but_local_health_checks_are_allowed()
    {
        await using var server = await TestServer.StartAsync([
            ("Server:BehindProxy", "true"),
            ("Server:KnownNetworks:0", "10.9.9.9/32"),
        ]);
        using var spoofed = await server.SendAsync(
            HttpMethod.Get,
            "/api/health/live",
            null,
            null,
            ("X-Forwarded-For", "10.9.9.9")
        );
        await ProblemResponse.AssertAsync(HttpStatusCode.Forbidden, "PROXY_UNKNOWN", spoofed);
        using var direct = await server.SendAsync(HttpMethod.Get, "/api/health/live");
        Assert.Equal(HttpStatusCode.OK, direct.StatusCode);
    }

    [Fact]
    public async Task Metrics_require_sign_in_through_a_proxy()
    {
        await using var server = await TestServer.StartAsync(BehindProxy);
        using var response = await server.SendAsync(
            HttpMethod.Get,
            "/metrics",
            null,
            null,
            ("X-Forwarded-For", "127.0.0.1")
        );
        await ProblemResponse.AssertAsync(HttpStatusCode.Unauthorized, "NOT_SIGNED_IN", response);
    }

    [Fact]
    public async Task Forwarded_headers_are_ignored_without_a_proxy()
    {
        await using var server = await TestServer.StartAsync();
        using var response = await server.SendAsync(
            HttpMethod.Get,
            "/api/health/live",
            null,
            null,
            ("X-Forwarded-Proto", "https"),
            ("X-Forwarded-Host", "evil.example")
        );
        Assert.Equal(HttpStatusCode.OK, response.StatusCode);
        Assert.False(response.Headers.Contains("Strict-Transport-Security"));
    }

    private static void AddHeaders(HttpRequestMessage request, params (string Name, string Value)[] headers)
    {
        foreach (var (name, value) in headers)
        {
            request.Headers.TryAddWithoutValidation(name, value);
        }
    }

    private static Task<TestServer> StartBehindProxyAsync() => TestServer.StartAsync(BehindProxy);
}
