using System.Net;
using System.Net.Http.Json;
using System.Security.Cryptography;
using System.Text.Json;
using Jarvis.Integrations.Clusters;
using Jarvis.Server.Tests.Integrations.LanguageModels;
using Jarvis.Simulator;

namespace Jarvis.Server.Tests.Integrations.Clusters;

[WithWorkers(WorkerGroups.All)]
public sealed class ClusterConnectionTesterTests(SharedServers shared) : IClassFixture<SharedServers>
{
    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    [Fact]
    public async Task A_probe_returns_the_certificate()
    {
        await using var rig = await ClusterRig.StartAsync();
        var host = await rig.SimulateAsync(1);

        var (status, result) = await PostAsync(rig, "probe", new { address = ClusterRig.GetAddress(host) });

        Assert.Equal(HttpStatusCode.OK, status);
        Assert.Equal(ClusterRig.GetFingerprint(host), result.GetProperty("fingerprint").GetString());
        Assert.Equal($"https://{ClusterRig.GetAddress(host)}", result.GetProperty("address").GetString());
        Assert.Contains("127.0.0.1", result.GetProperty("names").EnumerateArray().Select(n => n.GetString()));
        Assert.False(result.GetProperty("publiclyTrusted").GetBoolean());
    }

    [Theory]
    [InlineData("http://pve:8006")]
    [InlineData("https://root@pve:8006")]
    [InlineData("pve:8006/some/page")]
    [InlineData("pve:8006?x=1")]
    [InlineData("pve:0")]
    [InlineData("pve:65536")]
    [InlineData("pve pve")]
    [InlineData("[::1")]
    public async Task An_address_may_contain_only_a_host_and_a_port(string address)
    {
        var rig = await shared.GetAsync(() => ClusterRig.StartAsync());

        using var response = await rig.RequestAsync(HttpMethod.Post, "/api/clusters/probe", new { address });

        var problem = await ProblemResponse.AssertAsync(HttpStatusCode.BadRequest, "ADDRESS", response);
        Assert.Contains("HOST:PORT", problem.GetProperty("detail").GetString(), StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_server_that_does_not_answer_in_time_is_not_said_to_be_something_other_than_Proxmox()
    {
        await using var server = await SelfSignedServer.StartAsync(responds: false);
        using var tester = new ClusterConnectionTester(TimeProvider.System) { TestTimeout = TimeSpan.FromSeconds(2) };

        var result = await tester.ProbeAsync(server.Address.Authority, Cancellation);

        Assert.Equal("UNREACHABLE", result.Error?.Code);
    }

    [Fact]
    public async Task A_probe_reports_an_unreachable_or_non_TLS_address()
    {
        await using var rig = await ClusterRig.StartAsync();
        var host = await rig.SimulateAsync(1);
        var closed = ClusterRig.GetAddress(host);
        rig.Simulators.Remove(host);
        await host.DisposeAsync();

        using var unreachable = await rig.RequestAsync(
            HttpMethod.Post,
            "/api/clusters/probe",
            new { address = closed }
        );
        using var withoutTls = await rig.RequestAsync(
            HttpMethod.Post,
            "/api/clusters/probe",
            new { address = rig.Server.Address.Authority }
        );

        await ProblemResponse.AssertAsync(HttpStatusCode.UnprocessableEntity, "UNREACHABLE", unreachable);
        await ProblemResponse.AssertAsync(HttpStatusCode.UnprocessableEntity, "NO_TLS", withoutTls);
    }

    [Fact]
    public async Task A_valid_token_reports_its_access_and_the_addresses_of_all_nodes()
    {
        await using var rig = await ClusterRig.StartAsync();
        var host = await rig.SimulateAsync(1);

        var (status, result) = await PostAsync(
            rig,
            "test",
            new
            {
                address = ClusterRig.GetAddress(host),
                fingerprint = ClusterRig.GetFingerprint(host),
                token = host.Token,
            }
        );

        Assert.Equal(HttpStatusCode.OK, status);
        Assert.Equal(
            ("root@pam!sim", true, true),
            (
                result.GetProperty("tokenId").GetString(),
                result.GetProperty("quorate").GetBoolean(),
                result.GetProperty("canSeeGuests").GetBoolean()
            )
        );
        Assert.Empty(result.GetProperty("missing").EnumerateArray());
        Assert.Equal((8, 1), (result.GetProperty("guests").GetInt32(), result.GetProperty("templates").GetInt32()));
        Assert.True(result.GetProperty("storages").GetInt32() > 0);
        var nodes = result.GetProperty("nodes").EnumerateArray().ToList();
        Assert.Equal(
            host.Fingerprints.OrderBy(f => f.Key, StringComparer.Ordinal).Select(f => f.Value),
            nodes.Select(n => n.GetProperty("fingerprint").GetString())
        );
        Assert.Equal(host.Endpoints.Select(e => e.Host), nodes.Select(n => n.GetProperty("address").GetString()));
        Assert.DoesNotContain(host.Token!.Split('=')[1], result.GetRawText(), StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_fingerprint_mismatch_is_rejected_and_names_both_fingerprints()
    {
        await using var rig = await ClusterRig.StartAsync();
        var host = await rig.SimulateAsync(1);
        var other = string.Join(':', Enumerable.Repeat("AB", 32));

        using var wrongFingerprint = await rig.RequestAsync(
            HttpMethod.Post,
            "/api/clusters/test",
            new
            {
                address = ClusterRig.GetAddress(host),
                fingerprint = other,
                token = host.Token,
            }
        );
        using var noFingerprint = await rig.RequestAsync(
            HttpMethod.Post,
            "/api/clusters",
            new
            {
                key = "lab",
                address = ClusterRig.GetAddress(host),
                token = host.Token,
            }
        );

        var detail = (
            await ProblemResponse.AssertAsync(
                HttpStatusCode.UnprocessableEntity,
                "FINGERPRINT_DIFFERS",
                wrongFingerprint
            )
        )
            .GetProperty("detail")
            .GetString();
        Assert.Contains(other, detail, StringComparison.Ordinal);
        Assert.Contains(ClusterRig.GetFingerprint(host), detail, StringComparison.Ordinal);
        await ProblemResponse.AssertAsync(HttpStatusCode.UnprocessableEntity, "FINGERPRINT_DIFFERS", noFingerprint);
        Assert.Empty(rig.Clusters.All);
    }

    [Theory]
    [InlineData("root@pam!sim=00000000-0000-0000-0000-000000000000", "TOKEN_REFUSED")]
    [InlineData("root@pam!nobody=00000000-0000-0000-0000-000000000000", "TOKEN_REFUSED")]
    [InlineData("root@pam", "TOKEN_FORMAT")]
    [InlineData("00000000-0000-0000-0000-000000000000", "TOKEN_FORMAT")]
    public async Task An_invalid_token_is_rejected_without_being_echoed(string token, string code)
    {
        var rig = await shared.GetAsync(() => ClusterRig.StartAsync());
        var host = await rig.SimulateAsync(1);

        using var response = await rig.RequestAsync(
            HttpMethod.Post,
            "/api/clusters",
            new
            {
                key = "lab",
                address = ClusterRig.GetAddress(host),
                fingerprint = ClusterRig.GetFingerprint(host),
                token,
            }
        );

        var problem = await ProblemResponse.AssertAsync(HttpStatusCode.UnprocessableEntity, code, response);
        Assert.DoesNotContain("0000-0000", problem.GetRawText(), StringComparison.Ordinal);
        Assert.Empty(rig.Clusters.All);
        Assert.DoesNotContain(rig.Server.Log.All, line => line.Contains("0000-0000", StringComparison.Ordinal));
    }

    [Fact]
    public async Task A_token_without_privileges_is_accepted_with_the_commands_that_grant_them()
    {
        await using var rig = await ClusterRig.StartAsync();
        var host = await rig.SimulateAsync(1);
        var token = await CreateUnprivilegedTokenAsync(host);

        var (status, result) = await PostAsync(
            rig,
            "test",
            new
            {
                address = ClusterRig.GetAddress(host),
                fingerprint = ClusterRig.GetFingerprint(host),
                token,
            }
        );
        Assert.Equal(HttpStatusCode.OK, status);
        Assert.False(result.GetProperty("canSeeGuests").GetBoolean());
        Assert.Equal(JsonValueKind.Null, result.GetProperty("guests").ValueKind);
        Assert.Equal(
            ["Sys.Audit", "VM.Audit", "Datastore.Audit"],
            result.GetProperty("missing").EnumerateArray().Select(m => m.GetString())
        );
        Assert.Contains(
            "pveum acl modify / --roles PVEAuditor --users root@pam --tokens 'root@pam!bare'",
            result.GetProperty("fixCommands").EnumerateArray().Select(m => m.GetString())
        );

        var cluster = await rig.AddAsync("lab", host, token);
        var view = await rig.WaitForViewAsync(cluster, v => v.Header.Access is not null);
        Assert.False(view.View.Header.Access!.CanSeeGuests);
        Assert.NotEmpty(view.View.Header.Access.FixCommands);
    }

    [Theory]
    [InlineData(null, "lab")]
    [InlineData("  ", "lab")]
    [InlineData(" The attic ", "The attic")]
    public async Task The_name_defaults_to_the_Proxmox_cluster_name(string? name, string expectedName)
    {
        await using var rig = await ClusterRig.StartAsync();
        var host = await rig.SimulateAsync(1);
        object body = new
        {
            key = "one",
            name,
            address = ClusterRig.GetAddress(host),
            fingerprint = ClusterRig.GetFingerprint(host),
            token = host.Token,
        };

        var (tested, result) = await PostAsync(rig, "test", body);
        using var added = await rig.RequestAsync(HttpMethod.Post, "/api/clusters", body);

        Assert.Equal((HttpStatusCode.OK, "lab"), (tested, result.GetProperty("name").GetString()));
        Assert.Equal(HttpStatusCode.Created, added.StatusCode);
        Assert.Equal(expectedName, Assert.Single(rig.Clusters.All).Entry.Name);
        Assert.Equal(
            expectedName,
            (await rig.RequestAsync("/api/clusters/one/settings")).GetProperty("name").GetString()
        );
    }

    [Theory]
    [InlineData("Lab")]
    [InlineData("-lab")]
    [InlineData("lab-")]
    [InlineData("la/b")]
    [InlineData("../lab")]
    [InlineData("")]
    [InlineData("abcdefghijklmnopqrstuvwxyz0123456")]
    public async Task A_key_must_be_short_and_safe_for_URLs_and_file_names(string key)
    {
        var rig = await shared.GetAsync(() => ClusterRig.StartAsync());
        using var added = await rig.RequestAsync(
            HttpMethod.Post,
            "/api/clusters",
            new
            {
                key,
                address = "pve",
                token = "a@pve!b=c",
            }
        );
        var problem = await ProblemResponse.AssertAsync(HttpStatusCode.BadRequest, "VALIDATION_FAILED", added);
        Assert.Contains("key", problem.GetProperty("errors").GetRawText(), StringComparison.OrdinalIgnoreCase);
    }

    [Fact]
    public async Task Probes_are_rate_limited()
    {
        await using var rig = await ClusterRig.StartAsync();
        HttpStatusCode last = default;
        for (var i = 0; i < 25 && last is not HttpStatusCode.TooManyRequests; i++)
        {
            using var response = await rig.RequestAsync(
                HttpMethod.Post,
                "/api/clusters/probe",
                new { address = rig.Server.Address.Authority }
            );
            last = response.StatusCode;
        }

        Assert.Equal(HttpStatusCode.TooManyRequests, last);
    }

    internal static async Task<string> CreateUnprivilegedTokenAsync(SimulatorHost host)
    {
        using var http = CreateAdminClient(host);
        using var response = await http.PostAsync(
            new Uri("/api2/json/access/users/root@pam/token/bare", UriKind.Relative),
            new FormUrlEncodedContent([new("privsep", "1")]),
            Cancellation
        );
        response.EnsureSuccessStatusCode();
        var created = await response.Content.ReadFromJsonAsync<JsonElement>(Cancellation);
        return $"root@pam!bare={created.GetProperty("data").GetProperty("value").GetString()}";
    }

    /// <summary>Creates a client with administrator access to a simulated cluster.</summary>
    internal static HttpClient CreateAdminClient(SimulatorHost host)
    {
        var fingerprint = ClusterRig.GetFingerprint(host).Replace(":", "", StringComparison.Ordinal);
        var handler = new SocketsHttpHandler
        {
            // Like pveproxy, the simulator closes a connection after five idle seconds, and a POST is not retried.
            // An idle timeout is not enough, because only a timer enforces it, which runs late under load.
            PooledConnectionLifetime = TimeSpan.Zero,
            SslOptions =
            {
                RemoteCertificateValidationCallback = (_, certificate, _, _) =>
                    certificate?.GetCertHashString(HashAlgorithmName.SHA256) == fingerprint,
            },
        };
        var http = new HttpClient(MemoryNetwork.CreateHandler(handler)) { BaseAddress = host.Endpoints[0] };
        http.DefaultRequestHeaders.TryAddWithoutValidation("Authorization", $"PVEAPIToken={host.Token}");
        return http;
    }

    private static async Task<(HttpStatusCode Status, JsonElement Body)> PostAsync(
        ClusterRig rig,
        string action,
        object body
    )
    {
        using var response = await rig.RequestAsync(HttpMethod.Post, $"/api/clusters/{action}", body);
        return (response.StatusCode, await response.Content.ReadFromJsonAsync<JsonElement>(Cancellation));
    }
}
