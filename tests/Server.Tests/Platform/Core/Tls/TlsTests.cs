using System.Net;
using System.Net.Security;
using System.Net.Sockets;
using System.Net.WebSockets;
using System.Security.Cryptography;
using System.Security.Cryptography.X509Certificates;
using System.Text;
using System.Text.Json;
using Jarvis.Platform.Core;
using Microsoft.Extensions.DependencyInjection;

namespace Jarvis.Server.Tests.Platform.Core;

[WithWorkers(WorkerGroups.All)]
public sealed class TlsTests
{
    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    [Fact]
    public async Task A_network_listener_uses_TLS_with_the_built_in_CA()
    {
        using var folder = new TestFolder();
        await using var server = await TestServer.StartAsync(
            [("Server:Address", "0.0.0.0"), ("Tls:Names:0", "jarvis.test")],
            folder.Path
        );
        Assert.Equal("https", server.Address.Scheme);
        using var client = CreateClient(folder.File("tls/ca.pem"));
        using var response = await client.GetAsync(
            new Uri($"https://localhost:{server.Address.Port}/api/health/live"),
            Cancellation
        );
        Assert.Equal(HttpStatusCode.OK, response.StatusCode);
        Assert.False(response.Headers.Contains("Strict-Transport-Security"));

        using var signed = await client.PostAsync(
            new Uri($"https://127.0.0.1:{server.Address.Port}/api/auth/login"),
            new StringContent(
                $$"""{"user":"admin","password":"{{TestServer.Password}}"}""",
                Encoding.UTF8,
                "application/json"
            ),
            Cancellation
        );
        Assert.Equal(HttpStatusCode.OK, signed.StatusCode);
        Assert.All(signed.Headers.GetValues("Set-Cookie"), c =>
            Assert.Contains("; secure;", c, StringComparison.Ordinal)
        );

        if (!OperatingSystem.IsWindows())
        {
            Assert.Equal(
                UnixFileMode.UserRead | UnixFileMode.UserWrite,
                File.GetUnixFileMode(folder.File("tls/ca.key"))
            );
            Assert.Equal(
                UnixFileMode.UserRead | UnixFileMode.UserWrite,
                File.GetUnixFileMode(folder.File("tls/server.key"))
            );
        }

        using var leaf = X509CertificateLoader.LoadCertificateFromFile(folder.File("tls/server.pem"));
        var names = leaf.Extensions.OfType<X509SubjectAlternativeNameExtension>().Single();
        Assert.Superset(
            new HashSet<string> { "localhost", "jarvis.test", LocalMachineNames.GetHostNames()[0] },
            names.EnumerateDnsNames().ToHashSet()
        );
        Assert.Superset(
            LocalMachineNames.GetAddresses().Append("127.0.0.1").ToHashSet(),
            names.EnumerateIPAddresses().Select(a => a.ToString()).ToHashSet()
        );
        Assert.Contains(server.Log.All, l =>
            l.Contains("tls/ca.pem", StringComparison.Ordinal) && l.Contains("SHA-256 ", StringComparison.Ordinal)
        );
    }

    [Fact]
    public async Task A_signed_in_user_can_get_the_CA_certificate()
    {
        using var folder = new TestFolder();
        await using var server = await TestServer.StartAsync([("Server:Address", "0.0.0.0")], folder.Path);
        using var client = CreateClient(folder.File("tls/ca.pem"));
        var origin = $"https://localhost:{server.Address.Port}";
        using var login = await client.PostAsync(
            new Uri($"{origin}/api/auth/login"),
            new StringContent(
                $$"""{"user":"admin","password":"{{TestServer.Password}}"}""",
                Encoding.UTF8,
                "application/json"
            ),
            Cancellation
        );
        client.DefaultRequestHeaders.Authorization = new("Bearer", (await SignedInUser.ReadAsync(login)).Access);

        var authority = JsonElement
            .Parse(await client.GetStringAsync(new Uri($"{origin}/api/voice"), Cancellation))
            .GetProperty("authority");

        using var expected = X509CertificateLoader.LoadCertificateFromFile(folder.File("tls/ca.pem"));
        using var returned = X509Certificate2.CreateFromPem(authority.GetProperty("pem").GetString());
        Assert.Equal(expected.Thumbprint, returned.Thumbprint);
        Assert.Equal(
            expected.GetCertHashString(HashAlgorithmName.SHA256),
            authority.GetProperty("fingerprint").GetString()!.Replace(":", "", StringComparison.Ordinal)
        );
    }

    [Theory]
    [InlineData("1.1")]
    [InlineData("2.0")]
    public async Task Hubs_connect_over_TLS_with_HTTP_1_and_HTTP_2(string version)
    {
        using var folder = new TestFolder();
        await using var server = await TestServer.StartAsync([("Server:Address", "0.0.0.0")], folder.Path);
        var origin = $"https://localhost:{server.Address.Port}";
        using var client = CreateClient(folder.File("tls/ca.pem"));
        using var login = await client.PostAsync(
            new Uri($"{origin}/api/auth/login"),
            new StringContent(
                $$"""{"user":"admin","password":"{{TestServer.Password}}"}""",
                Encoding.UTF8,
                "application/json"
            ),
            Cancellation
        );
        var inUser = await SignedInUser.ReadAsync(login);
        using var socket = new ClientWebSocket();
        socket.Options.HttpVersion = new(version);
        socket.Options.HttpVersionPolicy = HttpVersionPolicy.RequestVersionExact;
        socket.Options.SetRequestHeader("Cookie", inUser.HubCookie);
        socket.Options.SetRequestHeader("Origin", origin);
        await socket.ConnectAsync(
            new($"{origin.Replace("https", "wss", StringComparison.Ordinal)}/hubs/cluster"),
            client,
            Cancellation
        );
        Assert.Equal(WebSocketState.Open, socket.State);
    }

    [Fact]
    public async Task Plain_HTTP_on_the_TLS_port_gets_a_hint()
    {
        using var folder = new TestFolder();
        await using var server = await TestServer.StartAsync([("Server:Address", "0.0.0.0")], folder.Path);
        using var client = new HttpClient();
        using var response = await client.GetAsync(
            new Uri($"http://127.0.0.1:{server.Address.Port}/api/health/live"),
            Cancellation
        );
        Assert.Equal(HttpStatusCode.BadRequest, response.StatusCode);
        Assert.Equal(
            "This port requires HTTPS. Put https:// before the address.",
            await response.Content.ReadAsStringAsync(Cancellation)
        );
    }

    [Fact]
    public async Task The_machine_names_and_the_connected_address_are_allowed_hosts()
    {
        using var folder = new TestFolder();
        await using var server = await TestServer.StartAsync(
            [("Server:Address", "0.0.0.0"), ("Server:AllowedHosts:0", "jarvis.test")],
            folder.Path
        );
        Assert.Equal(200, await StatusAsync(server.Address.Port, "jarvis.test"));
        Assert.Equal(200, await StatusAsync(server.Address.Port, LocalMachineNames.GetHostNames()[0]));
        Assert.Equal(200, await StatusAsync(server.Address.Port, "127.0.0.1"));
        Assert.Equal(400, await StatusAsync(server.Address.Port, "evil.example"));
        Assert.Equal(400, await StatusAsync(server.Address.Port, "192.0.2.7"));
    }

    [Fact]
    public async Task A_configured_certificate_is_reloaded_on_change_and_kept_when_the_files_are_invalid()
    {
        using var folder = new TestFolder();
        var (certificate, key) = (folder.File("given.pem"), folder.File("given.key"));
        Write("first");
        await using var server = await TestServer.StartAsync([
            ("Tls:CertificateFile", certificate),
            ("Tls:KeyFile", key),
        ]);
        Assert.Equal("CN=first", await GetCertificateSubjectAsync(server.Address.Port));
        using (
            var client = new HttpClient(
                new SocketsHttpHandler
                {
                    SslOptions =
                    {
                        RemoteCertificateValidationCallback = (_, presented, _, _) => presented?.Subject == "CN=first",
                    },
                }
            )
        )
        using (
            var response = await client.GetAsync(
                new Uri($"https://127.0.0.1:{server.Address.Port}/api/health/live"),
                Cancellation
            )
        )
        {
            Assert.Equal("max-age=31536000", response.Headers.GetValues("Strict-Transport-Security").Single());
        }

        var serverCertificate = server.Services.GetRequiredService<ServerCertificate>();

        Write("second");
        serverCertificate.Refresh();
        Assert.Equal("CN=second", await GetCertificateSubjectAsync(server.Address.Port));

        await File.WriteAllTextAsync(certificate, "half a certifi", Cancellation);
        serverCertificate.Refresh();
        serverCertificate.Refresh();
        Assert.Equal("CN=second", await GetCertificateSubjectAsync(server.Address.Port));
        Assert.Single(server.Log.All, l =>
            l.Contains("the previous certificate stays in use", StringComparison.Ordinal)
        );

        Write("third");
        serverCertificate.Refresh();
        Assert.Equal("CN=third", await GetCertificateSubjectAsync(server.Address.Port));

        void Write(string name)
        {
            using var privateKey = ECDsa.Create(ECCurve.NamedCurves.nistP256);
            using var selfSigned = new CertificateRequest(
                $"CN={name}",
                privateKey,
                HashAlgorithmName.SHA256
            ).CreateSelfSigned(DateTimeOffset.UnixEpoch, DateTimeOffset.UnixEpoch.AddYears(100));
            File.WriteAllText(certificate, selfSigned.ExportCertificatePem());
            File.WriteAllText(key, privateKey.ExportPkcs8PrivateKeyPem());
        }
    }

    [Fact]
    public async Task The_server_does_not_start_if_it_cannot_store_a_certificate()
    {
        using var folder = new TestFolder();
        await File.WriteAllTextAsync(folder.File("data"), "a file where the folder belongs", Cancellation);
        var exception = await Assert.ThrowsAsync<Microsoft.Extensions.Options.OptionsValidationException>(() =>
            TestServer.StartAsync([("Server:Address", "0.0.0.0")], folder.File("data"))
        );
        Assert.Contains(
            "cannot load the certificate that network access requires",
            exception.Message,
            StringComparison.Ordinal
        );
    }

    private static HttpClient CreateClient(string authority) =>
        new(
            new SocketsHttpHandler
            {
                SslOptions = new()
                {
                    CertificateChainPolicy = new()
                    {
                        TrustMode = X509ChainTrustMode.CustomRootTrust,
                        CustomTrustStore = { X509CertificateLoader.LoadCertificateFromFile(authority) },
                        RevocationMode = X509RevocationMode.NoCheck,
                    },
                },
            }
        );

    private static async Task<string> GetCertificateSubjectAsync(int port)
    {
        await using var tls = await HandshakeAsync(port);
        return tls.RemoteCertificate!.Subject;
    }

    private static async Task<int> StatusAsync(int port, string host)
    {
        await using var tls = await HandshakeAsync(port);
        await tls.WriteAsync(
            Encoding.ASCII.GetBytes($"GET /api/health/live HTTP/1.1\r\nHost: {host}\r\nConnection: close\r\n\r\n"),
            Cancellation
        );
        using var reader = new StreamReader(tls);
        return int.Parse(
            (await reader.ReadLineAsync(Cancellation))!.Split(' ')[1],
            System.Globalization.CultureInfo.InvariantCulture
        );
    }

    private static async Task<SslStream> HandshakeAsync(int port)
    {
        var socket = new TcpClient();
        await socket.ConnectAsync(IPAddress.Loopback, port, Cancellation);
        var tls = new SslStream(socket.GetStream(), leaveInnerStreamOpen: false, (_, certificate, _, _) =>
            certificate is not null
        );
        await tls.AuthenticateAsClientAsync("localhost");
        return tls;
    }
}
