using System.Net;
using Jarvis.Integrations.Clusters;
using Jarvis.Simulator;
using Microsoft.Extensions.DependencyInjection;

namespace Jarvis.Server.Tests.Integrations.Clusters;

public sealed class CertificateRenewalTests
{
    private const string Token = "root@pam!jarvis=00000000-0000-4000-8000-000000000001";

    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    [Fact]
    public async Task The_names_of_a_public_certificate_are_stored()
    {
        await using var server = await TestServer.StartAsync();
        var store = server.Services.GetRequiredService<ClusterStore>();
        var cluster = new StoredCluster
        {
            Key = "lab",
            Name = "Lab",
            Address = new("https://127.0.0.1:8006"),
            LearnedPublicNames = "pve.example.com",
        };

        await store.SaveAsync(cluster, Cancellation);

        Assert.Equal("pve.example.com", Assert.Single((await store.ReadAsync(Cancellation)).Added).LearnedPublicNames);
    }

    [Fact]
    public async Task A_certificate_of_the_stored_ca_is_followed_and_any_other_needs_an_administrator()
    {
        using var folder = new TestFolder();
        await using var rig = await ClusterRig.StartAsync();
        var clock = rig.Server.Time;
        var port = TestPorts.Next();
        await rig.AddAsync("lab", await ServeAsync(), Token);

        // Jarvis is down during the renewal, so only what it has stored can help.
        await rig.RestartAsync(() => ReplaceAsync("pve?.pem"));
        await rig.WaitForViewAsync(rig.Clusters.Only!, view => view.Header.ObservedAt is not null);

        await rig.RestartAsync(() => ReplaceAsync("*.pem"));
        var untrusted = await rig.WaitForViewAsync(rig.Clusters.Only!, view => view.Header.Error is not null);
        var fingerprint = ClusterRig.GetFingerprint(rig.Simulators[0]);
        using var unconfirmed = await rig.RequestAsync(HttpMethod.Patch, "/api/clusters/lab", new { fingerprint });
        using var confirmed = await rig.RequestAsync(
            HttpMethod.Patch,
            "/api/clusters/lab",
            new { fingerprint, sameCluster = true }
        );

        Assert.Null(untrusted.View.Header.ObservedAt);
        Assert.Contains("compare and trust it", untrusted.View.Header.ErrorDescription, StringComparison.Ordinal);
        Assert.Equal(
            (HttpStatusCode.UnprocessableEntity, HttpStatusCode.OK),
            (unconfirmed.StatusCode, confirmed.StatusCode)
        );
        await rig.WaitForViewAsync(rig.Clusters.Only!, view => view.Header.ObservedAt is not null);

        async Task<SimulatorHost> ServeAsync()
        {
            var options = new SimulatorOptions
            {
                Scenario = "three-nodes",
                SingleEndpoint = true,
                Token = Token,
                Listen = new(IPAddress.Loopback, port),
                DataFolder = folder.Path,
                KeepAliveTimeout = TestTimeout.Hang,
                UnauthorizedDelay = TimeSpan.Zero,
                TransportClock = clock.Timeouts,
            };
            rig.Simulators.Add(await SimulatorHost.StartAsync(options, clock, Cancellation));
            return rig.Simulators[0];
        }

        async Task ReplaceAsync(string pattern)
        {
            var before = ClusterRig.GetFingerprint(rig.Simulators[0]);
            await rig.Simulators[0].DisposeAsync();
            rig.Simulators.Clear();
            foreach (var file in Directory.GetFiles(folder.Path, pattern, SearchOption.AllDirectories))
            {
                File.Delete(file);
            }

            Assert.NotEqual(before, ClusterRig.GetFingerprint(await ServeAsync()));
        }
    }
}
