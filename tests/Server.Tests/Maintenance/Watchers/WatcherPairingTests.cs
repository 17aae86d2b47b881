using System.Net;
using System.Net.Http.Json;
using System.Text;
using System.Text.Json;
using Jarvis.Integrations.Notifications;
using Jarvis.Maintenance.Watchers;
using Jarvis.Monitoring.Problems;
using Jarvis.Platform.Core;
using Jarvis.Server.Tests.Integrations.Clusters;
using Jarvis.Server.Tests.Server.Cli;
using Microsoft.Extensions.DependencyInjection;

namespace Jarvis.Server.Tests.Maintenance.Watchers;

[WithWorkers(WorkerGroups.All)]
public sealed class WatcherPairingTests
{
    private const string Address = "https://jarvis.test:5443";

    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    [Fact]
    public async Task Only_a_separate_monitor_token_is_handed_over_once_and_it_is_never_stored()
    {
        await using var rig = await ClusterRig.StartAsync(1);
        var simulator = rig.Simulators[0];
        var blind = simulator.RunPveum("pveum user add blind@pve\npveum user token add blind@pve t1 --privsep 1")!;
        var writer = simulator.RunPveum(
            "pveum user add w@pve\npveum user token add w@pve t1 --privsep 1\n"
                + "pveum acl modify / --roles PVEAuditor --users w@pve --tokens 'w@pve!t1'\n"
                + "pveum acl modify /vms/102 --roles PVEVMAdmin --users w@pve --tokens 'w@pve!t1'"
        )!;
        var token = WatcherRig.CreateToken(simulator);

        await AssertRefusedAsync(simulator.Token!, "WATCHER_TOKEN", "is the token that Jarvis uses");
        await AssertRefusedAsync(writer, "WATCHER_TOKEN", "can change lab1");
        await AssertRefusedAsync(blind, "WATCHER_TOKEN", "cannot see all of lab1");
        await AssertRefusedAsync($"w@pve!t1={Guid.Empty}", "TOKEN_REFUSED", "rejected the token");
        await AssertRefusedAsync("hello", "TOKEN_FORMAT", "Cannot read the token for lab1");

        using var created = await RequestCodeAsync(token);
        var code = await ReadCodeAsync(created);
        using var paired = await rig.Server.SendAsync(HttpMethod.Post, "/api/watchers/pair", new { code });
        var pairing = await paired.Content.ReadFromJsonAsync<JsonElement>(Cancellation);
        Assert.Equal(token, pairing.GetProperty("tokens").GetProperty("lab1").GetString());
        using var repeated = await rig.Server.SendAsync(HttpMethod.Post, "/api/watchers/pair", new { code });
        await ProblemResponse.AssertAsync(HttpStatusCode.Forbidden, "WATCHER_CODE", repeated);

        var credential = pairing.GetProperty("credential").GetString()!;
        using var checkedIn = await CheckInAsync(rig.Server, credential);
        var answer = await checkedIn.EnsureSuccessStatusCode().Content.ReadAsStringAsync(Cancellation);
        var stored = rig.Server.Services.GetRequiredService<WatcherStore>().Read("paired");
        var files = TestFolder.Read(rig.Folder.File("data")).Select(file => Encoding.Latin1.GetString(file.Bytes));
        Assert.DoesNotContain(simulator.Token!.Split('=')[1], answer, StringComparison.Ordinal);
        Assert.All(files.Append(stored), text =>
        {
            Assert.DoesNotContain(token.Split('=')[1], text, StringComparison.Ordinal);
            Assert.DoesNotContain(credential, text, StringComparison.Ordinal);
        });

        var listed = Assert.Single((await rig.RequestAsync("/api/watchers")).EnumerateArray());
        Assert.Equal("online", listed.GetProperty("state").GetString());
        using var asUser = await rig.RequestAsync(HttpMethod.Get, "/api/watchers", bearer: credential);
        Assert.Equal(HttpStatusCode.Unauthorized, asUser.StatusCode);
        using var removed = await rig.RequestAsync(HttpMethod.Delete, $"/api/watchers/{listed.GetProperty("id")}");
        using var revoked = await CheckInAsync(rig.Server, credential);
        await ProblemResponse.AssertAsync(HttpStatusCode.Forbidden, WatchProtocol.RevokedCode, revoked);

        Task<HttpResponseMessage> RequestCodeAsync(string text) =>
            rig.RequestAsync(
                HttpMethod.Post,
                "/api/watchers",
                new
                {
                    name = "pi",
                    address = Address,
                    tokens = new { lab1 = text },
                }
            );

        async Task AssertRefusedAsync(string text, string errorCode, string detail)
        {
            using var response = await RequestCodeAsync(text);
            var problem = await ProblemResponse.AssertAsync(HttpStatusCode.UnprocessableEntity, errorCode, response);
            Assert.Contains(detail, problem.GetProperty("detail").GetString(), StringComparison.Ordinal);
        }
    }

    [Fact]
    public async Task A_code_expires_and_pairing_under_the_same_name_revokes_the_earlier_credential()
    {
        await using var server = await TestServer.StartAsync();

        var expired = await CreateCodeAsync(server);
        server.Time.Advance(TimeSpan.FromMinutes(16));
        using var late = await server.SendAsync(HttpMethod.Post, "/api/watchers/pair", new { code = expired });
        await ProblemResponse.AssertAsync(HttpStatusCode.Forbidden, "WATCHER_CODE", late);

        var pairing = server.Services.GetRequiredService<WatcherPairingService>();
        var first = pairing.Pair(await CreateCodeAsync(server), null)!;
        var second = pairing.Pair(await CreateCodeAsync(server), null)!;
        Assert.Null(pairing.Authenticate(first.Credential));
        Assert.Equal("pi", pairing.Authenticate(second.Credential)?.Name);

        using var anonymous = await CheckInAsync(server, null);
        await ProblemResponse.AssertAsync(HttpStatusCode.Forbidden, "WATCHER_CREDENTIAL", anonymous);
    }

    [Fact]
    public async Task The_command_pins_the_certificate_authority_before_it_sends_the_code()
    {
        using var folder = new TestFolder();
        await using var server = await TestServer.StartAsync([("Server:Address", "0.0.0.0")]);
        await using var other = await TestServer.StartAsync([("Server:Address", "0.0.0.0")]);
        var address = $"https://127.0.0.1:{server.Address.Port}";
        var request = new WatcherPairingRequest
        {
            Name = "pi",
            Address = address,
            Tokens = new Dictionary<string, string>(),
        };
        var created = await server
            .Services.GetRequiredService<WatcherPairingService>()
            .CreateCodeAsync(request, "admin", Cancellation);
        var arguments = created.Value!.Arguments.Split(' ');
        var (code, fingerprint) = (arguments[1], arguments[3]);

        var wrongPin = await PairAsync(address, code, "--fingerprint", new string('0', 64));
        var noPin = await PairAsync(address, code);
        var paired = await PairAsync(address, code, "--fingerprint", fingerprint);

        Assert.Contains("has another fingerprint", wrongPin.Error, StringComparison.Ordinal);
        Assert.Contains("does not trust its certificate", noPin.Error, StringComparison.Ordinal);
        Assert.Equal((1, 1, 0), (wrongPin.Code, noPin.Code, paired.Code));
        var pinned = new WatcherFiles(new SecretProtector(folder.Path)).ReadPairing()!.AuthorityPem;
        using var client = new MainInstanceClient(
            new($"https://127.0.0.1:{other.Address.Port}"),
            pinned,
            TestTimeout.Hang,
            OutboundTransport.Default
        );
        var refusal = await Assert.ThrowsAsync<MainInstanceException>(() => client.PairAsync(code, Cancellation));
        Assert.Equal("the watcher does not trust its certificate", refusal.Message);

        Task<CliRun> PairAsync(params string[] words) =>
            CliRun.ExecuteAsync(["watch", "pair", .. words, "--data", folder.Path]);
    }

    [Theory]
    [InlineData("https://jarvis.test:5443", true)]
    [InlineData(" https://[fd00::1]/ ", true)]
    [InlineData("http://127.0.0.1:5080", true)]
    [InlineData("http://192.168.1.20:5080", false)]
    [InlineData("https://jarvis.test/settings", false)]
    [InlineData("https://admin:secret@jarvis.test", false)]
    [InlineData("jarvis.test", false)]
    public void An_address_needs_TLS_unless_it_is_local(string text, bool isValid) =>
        Assert.Equal(isValid, WatchProtocol.ParseAddress(text) is not null);

    [Fact]
    public async Task The_watcher_refuses_to_start_without_a_pairing_or_in_the_folder_of_a_server()
    {
        using var folder = new TestFolder();
        var unpaired = await CliRun.ExecuteAsync("watch", "--data", folder.Path);
        await File.WriteAllTextAsync(folder.File("safety.db"), "", Cancellation);
        var shared = await CliRun.ExecuteAsync("watch", "--data", folder.Path);

        Assert.Equal((78, 78), (unpaired.Code, shared.Code));
        Assert.Contains("no watcher is paired", unpaired.Error, StringComparison.Ordinal);
        Assert.Contains("is the data folder of a server", shared.Error, StringComparison.Ordinal);
    }

    [Fact]
    public async Task The_health_check_recommends_a_watcher_once_and_only_while_nothing_watches_Jarvis()
    {
        await using var rig = await ClusterRig.StartAsync(1, 2);
        var services = rig.Server.Services;
        Assert.Equal(["lab1"], await ScanAsync());

        var heartbeat = services.GetRequiredService<Heartbeat>();
        heartbeat.Set("http://127.0.0.1:9/ping");
        Assert.Empty(await ScanAsync());

        heartbeat.Set(null);
        services.GetRequiredService<WatcherPairingService>().Pair(await CreateCodeAsync(rig.Server), null);
        Assert.Empty(await ScanAsync());

        async Task<List<string>> ScanAsync()
        {
            List<string> clusters = [];
            foreach (var cluster in rig.Clusters.All)
            {
                var scan = ActivatorUtilities.CreateInstance<HealthScan>(services, cluster);
                await services
                    .GetServices<IHealthScanStep>()
                    .OfType<MissingWatcherScan>()
                    .Single()
                    .RunAsync(scan, Cancellation);
                Assert.Contains(("no-watcher", "cluster"), scan.Checked);
                clusters.AddRange(scan.Recommendations.Select(recommendation => recommendation.Cluster));
            }

            return clusters;
        }
    }

    [Fact]
    public async Task Pairing_closes_the_recommendation_at_once()
    {
        await using var rig = await ClusterRig.StartAsync(1);
        var scans = rig.Server.Services.GetRequiredService<HealthScanWorker>();
        await scans.ScanAsync(requested: true, Cancellation);
        Assert.Contains(scans.Recommendations.Open, recommendation => recommendation.Kind == "no-watcher");

        var code = await CreateCodeAsync(rig.Server);
        using var paired = await rig.Server.SendAsync(HttpMethod.Post, "/api/watchers/pair", new { code });

        Assert.DoesNotContain(scans.Recommendations.Open, recommendation => recommendation.Kind == "no-watcher");
    }

    private static async Task<string> CreateCodeAsync(TestServer server)
    {
        using var response = await server.SendAsync(
            HttpMethod.Post,
            "/api/watchers",
            new
            {
                name = "pi",
                address = Address,
                tokens = new { },
            },
            (await server.SignInAsync()).Access
        );
        return await ReadCodeAsync(response);
    }

    private static async Task<string> ReadCodeAsync(HttpResponseMessage response) =>
        (await response.EnsureSuccessStatusCode().Content.ReadFromJsonAsync<JsonElement>(Cancellation))
            .GetProperty("arguments")
            .GetString()!
            .Split(' ')[1];

    private static async Task<HttpResponseMessage> CheckInAsync(TestServer server, string? credential)
    {
        using var request = new HttpRequestMessage(HttpMethod.Post, "/api/watchers/check-in");
        request.Content = JsonContent.Create(new { version = "0.1.0", clusters = new { } });
        request.Headers.Authorization = credential is null ? null : new(WatchProtocol.Scheme, credential);
        return await server.Http.SendAsync(request, Cancellation);
    }
}
