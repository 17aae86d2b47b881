using System.Net;
using System.Net.Sockets;
using Jarvis.Integrations.Clusters;
using Jarvis.Monitoring.Problems;
using Microsoft.Extensions.Time.Testing;

namespace Jarvis.Server.Tests.Monitoring.Problems;

/// <summary>Runs the probes against real servers on loopback. Timeouts use a fake clock.</summary>
public sealed class ServiceProbeTests
{
    private static readonly DateTimeOffset Expiry = new(2040, 1, 1, 0, 0, 0, TimeSpan.Zero);
    private readonly FakeTimeProvider _time = new(Expiry.AddDays(-10));

    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    [Theory]
    [InlineData("", null, null, true, "HTTP status 200.")]
    [InlineData("", null, "app is ready", true, "HTTP status 200.")]
    [InlineData("", null, "Ready", false, "HTTP status 200, but the expected text was not found.")]
    [InlineData("status/302", null, null, true, "HTTP status 302.")]
    [InlineData("status/302", 200, null, false, "HTTP status 302, expected 200.")]
    [InlineData("status/401", 401, null, true, "HTTP status 401.")]
    [InlineData("status/503", null, null, false, "HTTP status 503.")]
    [InlineData("padded/8190", null, "ready", true, "HTTP status 200.")]
    [InlineData("padded/1048571", null, "ready", true, "HTTP status 200.")]
    [InlineData("padded/1048572", null, "ready", false, "HTTP status 200, but the expected text was not found.")]
    [InlineData("#/login", null, "ready", true, "HTTP status 200.")]
    [InlineData("encoded/gzip/10", null, "ready", true, "HTTP status 200.")]
    [InlineData("encoded/deflate/10", null, "ready", true, "HTTP status 200.")]
    [InlineData("encoded/br/10", null, "ready", true, "HTTP status 200.")]
    [InlineData("encoded/gzip/1048572", null, "ready", false, "HTTP status 200, but the expected text was not found.")]
    [InlineData("mislabeled/gzip", null, "ready", false, "HTTP status 200, but the compressed response is damaged.")]
    [InlineData("mislabeled/br", null, "ready", false, "HTTP status 200, but the compressed response is damaged.")]
    [InlineData(
        "mislabeled/zstd",
        null,
        "ready",
        false,
        "HTTP status 200, but the response has another compression than gzip, deflate or Brotli."
    )]
    [InlineData("abort", null, null, false, "The service closed the connection or sent an invalid HTTP response.")]
    public async Task Http_checks_the_status_and_text_with_one_request(
        string path,
        int? status,
        string? text,
        bool passes,
        string message
    )
    {
        await using var services = await LoopbackServices.StartAsync(Expiry, Cancellation);

        var result = await RunAsync(
            Http($"{services.Http}{path}") with
            {
                ExpectedStatus = status,
                ExpectedText = text,
            }
        );

        Assert.Equal((ToStatus(passes), message), (result.Status, result.Message));
        Assert.Equal(1, services.HttpRequests);
    }

    [Theory]
    [InlineData("hops/5", true, "HTTP status 200. Followed 5 redirects.", 6)]
    [InlineData("hops/6", false, "The service redirects more than 5 times.", 6)]
    [InlineData("redirect?to=/status/502", false, "HTTP status 502. Followed 1 redirect.", 2)]
    [InlineData("redirect?to=/%23/login", true, "HTTP status 200. Followed 1 redirect.", 2)]
    [InlineData("redirect?to=ftp://127.0.0.1:PORT/", false, "has no HTTP address", 1)]
    [InlineData("redirect?to=http://user:password@127.0.0.1:PORT/", false, "has no HTTP address", 1)]
    // Without the guard, this address would reach the test's own server.
    [InlineData("redirect?to=http://0.0.0.0:PORT/", false, AddressGuard.Refusal, 1)]
    public async Task Http_follows_redirects_within_the_limit_and_the_address_rules(
        string path,
        bool passes,
        string message,
        int requests
    )
    {
        await using var services = await LoopbackServices.StartAsync(Expiry, Cancellation);
        var url = $"{services.Http}{path}".Replace("PORT", $"{services.Http.Port}", StringComparison.Ordinal);

        var result = await RunAsync(Http(url) with { FollowRedirects = true });

        Assert.Contains(message, result.Message, StringComparison.Ordinal);
        Assert.Equal((ToStatus(passes), requests), (result.Status, services.HttpRequests));
    }

    [Fact]
    public async Task The_certificate_behind_a_redirect_is_verified()
    {
        await using var services = await LoopbackServices.StartAsync(Expiry, Cancellation);

        var result = await RunAsync(
            Http($"{services.Http}redirect?to={services.Https}") with
            {
                FollowRedirects = true,
            }
        );

        Assert.Equal(
            ("The certificate is not trusted. Followed 1 redirect.", Expiry),
            (result.Message, result.CertificateExpiresAt)
        );
    }

    [Fact]
    public async Task Https_verifies_the_certificate_and_reports_its_expiry()
    {
        await using var services = await LoopbackServices.StartAsync(Expiry, Cancellation);
        var check = Http($"{services.Https}");

        var untrusted = await RunAsync(check);
        Assert.Equal(
            (ServiceCheckStatus.Failing, "The certificate is not trusted.", Expiry),
            (untrusted.Status, untrusted.Message, untrusted.CertificateExpiresAt)
        );
        Assert.Equal(0, services.HttpRequests);

        var unverified = await RunAsync(check with { VerifyCertificate = false });
        Assert.Equal((ServiceCheckStatus.Passing, Expiry), (unverified.Status, unverified.CertificateExpiresAt));

        _time.Advance(TimeSpan.FromDays(11));
        Assert.Equal("The certificate has expired.", (await RunAsync(check)).Message);
        Assert.Equal("The TLS handshake failed.", (await RunAsync(Http($"https://{services.Http.Authority}"))).Message);
    }

    [Fact]
    public async Task Tcp_passes_only_while_the_port_is_listening()
    {
        // The port stays bound, so that no other process can take it.
        using var socket = new Socket(AddressFamily.InterNetwork, SocketType.Stream, ProtocolType.Tcp);
        socket.Bind(new IPEndPoint(IPAddress.Loopback, 0));
        ServiceCheckSettings check = new(
            "Port",
            ServiceCheckKind.Tcp,
            "127.0.0.1",
            ((IPEndPoint)socket.LocalEndPoint!).Port
        );

        Assert.Equal(ProbeResult.Fail("The connection was refused."), await RunAsync(check));
        socket.Listen();
        Assert.Equal(ServiceCheckStatus.Passing, (await RunAsync(check)).Status);
    }

    [Fact]
    public async Task Tcp_tries_the_next_address_of_a_host()
    {
        using var open = new Socket(AddressFamily.InterNetwork, SocketType.Stream, ProtocolType.Tcp);
        open.Bind(new IPEndPoint(IPAddress.Loopback, 0));
        open.Listen();
        var port = ((IPEndPoint)open.LocalEndPoint!).Port;
        var closedAddress = IPAddress.Parse("127.0.0.2");
        using var closed = new Socket(AddressFamily.InterNetwork, SocketType.Stream, ProtocolType.Tcp);
        closed.Bind(new IPEndPoint(closedAddress, port));

        using var socket = await TcpProbe.ConnectAsync([closedAddress, IPAddress.Loopback], port, Cancellation);

        Assert.True(socket.Connected);
    }

    [Theory]
    [InlineData(LoopbackServices.KnownName, null, null, true, "The answer has 1 A record.")]
    [InlineData(LoopbackServices.KnownName, "A", "127.0.0.7", true, "The answer has 1 A record.")]
    [InlineData(LoopbackServices.KnownName, "A", "127.0.0.70", false, "No A record has the expected value.")]
    [InlineData(LoopbackServices.KnownName, "MX", null, false, "The answer has no MX record.")]
    [InlineData("other.test", null, null, false, "The name does not exist (NXDOMAIN).")]
    public async Task Dns_checks_the_answer(string name, string? type, string? expected, bool passes, string message)
    {
        await using var services = await LoopbackServices.StartAsync(Expiry, Cancellation);

        var result = await RunAsync(Dns(services, name) with { DnsRecordType = type, ExpectedText = expected });

        Assert.Equal((ToStatus(passes), message), (result.Status, result.Message));
    }

    [Theory]
    [InlineData(ServiceCheckKind.Http)]
    [InlineData(ServiceCheckKind.Dns)]
    public async Task A_silent_server_fails_at_the_timeout(ServiceCheckKind kind)
    {
        await using var services = await LoopbackServices.StartAsync(Expiry, Cancellation);
        var check =
            kind is ServiceCheckKind.Http ? Http($"{services.Http}hang") : Dns(services, LoopbackServices.IgnoredName);

        var run = RunAsync(check with { TimeoutSeconds = 30 });
        await services.Ignored.Task.WaitAsync(Cancellation);
        _time.Advance(TimeSpan.FromSeconds(30));

        Assert.Equal(ProbeResult.Fail("No response within 30 s."), await run);
    }

    [Fact]
    public async Task Loopback_replies_to_a_ping()
    {
        var result = await RunAsync(new("Ping", ServiceCheckKind.Ping, "127.0.0.1"));

        Assert.SkipWhen(result.Message.Contains("ping_group_range", StringComparison.Ordinal), result.Message);
        Assert.Equal(ServiceCheckStatus.Passing, result.Status);
    }

    [Fact]
    public async Task The_demo_answers_a_check_without_a_request()
    {
        await using var services = await LoopbackServices.StartAsync(Expiry, Cancellation);

        Assert.Equal(ServiceCheckStatus.Failing, (await RunAsync(Http($"{services.Http}"), simulated: false)).Status);
        Assert.Equal(ServiceCheckStatus.Passing, (await RunAsync(Http($"{services.Http}"), simulated: true)).Status);
        Assert.Equal(0, services.HttpRequests);
    }

    [Fact]
    public async Task A_command_that_cannot_run_gives_an_unknown_result() =>
        Assert.Equal(ProbeResult.Unknown("No SSH."), await RunAsync(new("Unit", ServiceCheckKind.Systemd, "nginx")));

    [Theory]
    [InlineData(ServiceCheckKind.Systemd, 0, "active\n", "", ServiceCheckStatus.Passing)]
    [InlineData(ServiceCheckKind.Systemd, 3, "failed\n", "", ServiceCheckStatus.Failing)]
    [InlineData(ServiceCheckKind.Systemd, 4, "inactive\n", "", ServiceCheckStatus.Failing)]
    [InlineData(ServiceCheckKind.Systemd, 3, "activating\n", "", ServiceCheckStatus.Failing)]
    [InlineData(ServiceCheckKind.Systemd, 0, "guest text", "guest text", ServiceCheckStatus.Unknown)]
    [InlineData(ServiceCheckKind.Docker, 0, "running \n", "", ServiceCheckStatus.Passing)]
    [InlineData(ServiceCheckKind.Docker, 0, "running healthy\n", "", ServiceCheckStatus.Passing)]
    [InlineData(ServiceCheckKind.Docker, 0, "running none\n", "", ServiceCheckStatus.Passing)]
    [InlineData(ServiceCheckKind.Docker, 1, "\n", "failed to connect to the docker API at", ServiceCheckStatus.Failing)]
    [InlineData(ServiceCheckKind.Docker, 124, "", "", ServiceCheckStatus.Unknown)]
    [InlineData(ServiceCheckKind.Docker, 0, "running unhealthy\n", "", ServiceCheckStatus.Failing)]
    [InlineData(ServiceCheckKind.Docker, 0, "exited guest text\n", "", ServiceCheckStatus.Failing)]
    [InlineData(ServiceCheckKind.Docker, 1, "\n", "Error: No such container: guest text", ServiceCheckStatus.Failing)]
    [InlineData(ServiceCheckKind.Docker, 1, "", "Cannot connect to the Docker daemon", ServiceCheckStatus.Failing)]
    [InlineData(ServiceCheckKind.Docker, 127, "", "docker: not found", ServiceCheckStatus.Unknown)]
    public void Guest_output_becomes_a_status_and_is_not_quoted(
        ServiceCheckKind kind,
        int exitCode,
        string output,
        string errors,
        ServiceCheckStatus expected
    )
    {
        var result = GuestProbe.Parse(kind, new(exitCode, output, errors));

        Assert.Equal(expected, result.Status);
        Assert.DoesNotContain("guest text", result.Message, StringComparison.Ordinal);
    }

    private static ServiceCheckStatus ToStatus(bool passes) =>
        passes ? ServiceCheckStatus.Passing : ServiceCheckStatus.Failing;

    private static ServiceCheckSettings Http(string url) => new("Web", ServiceCheckKind.Http, url);

    private static ServiceCheckSettings Dns(LoopbackServices services, string name) =>
        new("DNS", ServiceCheckKind.Dns, "127.0.0.1", services.DnsPort, DnsName: name);

    private Task<ProbeResult> RunAsync(ServiceCheckSettings settings, bool? simulated = null)
    {
        var guests = new FakeGuests(simulated);
        var cluster = new LiveCluster(new("lab", "Lab", false, ClusterOrigin.Added), 10);
        return new ServiceProber(guests, guests, _time).RunAsync(
            cluster,
            TrackerHarness.CreateGuest(100),
            settings,
            Cancellation
        );
    }

    private sealed class FakeGuests(bool? simulated) : IGuestProbeShell, ISimulatedServices
    {
        public bool? AreUp(string cluster, int vmid) => simulated;

        public Task<GuestProbeOutput> RunAsync(
            LiveCluster cluster,
            GuestView guest,
            IReadOnlyList<string> command,
            TimeSpan timeout,
            CancellationToken cancellationToken
        ) => throw new ProbeUnavailableException("No SSH.");
    }
}
