using System.Net;
using System.Net.Http.Json;
using System.Text.Json;
using Jarvis.Integrations.Clusters;
using Jarvis.Platform.Connections;
using Jarvis.Platform.Core;
using Jarvis.Simulator;
using Microsoft.Extensions.DependencyInjection;

namespace Jarvis.Server.Tests.Integrations.Clusters;

/// <summary>Changes to a cluster's address, certificate, token, name or paused state are atomic.</summary>
public sealed class ClusterChangeTests
{
    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    [Fact]
    public async Task A_different_cluster_at_the_new_address_is_rejected_unless_confirmed_as_the_same()
    {
        await using var rig = await ClusterRig.StartAsync();
        var (host, other) = (await rig.SimulateAsync(1), await rig.SimulateAsync(2));
        var cluster = await rig.AddAsync("lab", host);
        var (settings, token) = (await rig.RequestAsync("/api/clusters/lab/settings"), await ReadTokenAsync(rig));

        using var rejected = await ChangeAddressAsync(other, sameCluster: false);

        var problem = await ProblemResponse.AssertAsync(HttpStatusCode.Conflict, "CLUSTER_OTHER", rejected);
        Assert.Contains(
            $"https://{ClusterRig.GetAddress(other)}",
            problem.GetProperty("detail").GetString(),
            StringComparison.Ordinal
        );
        Assert.Equal(settings.GetRawText(), (await rig.RequestAsync("/api/clusters/lab/settings")).GetRawText());
        Assert.Equal(token, await ReadTokenAsync(rig));
        await AssertStillPolledAsync(rig, cluster);

        using var confirmed = await ChangeAddressAsync(other, sameCluster: true);
        Assert.Equal(HttpStatusCode.OK, confirmed.StatusCode);
        var newSettings = await confirmed.Content.ReadFromJsonAsync<JsonElement>(Cancellation);
        Assert.Contains(
            $"https://{ClusterRig.GetAddress(other)}",
            newSettings.GetProperty("endpoints").EnumerateArray().Select(e => e.GetString())
        );

        Task<HttpResponseMessage> ChangeAddressAsync(SimulatorHost target, bool sameCluster) =>
            rig.RequestAsync(
                HttpMethod.Patch,
                "/api/clusters/lab",
                new
                {
                    address = ClusterRig.GetAddress(target),
                    fingerprint = ClusterRig.GetFingerprint(target),
                    token = target.Token,
                    sameCluster,
                }
            );
    }

    [Fact]
    public async Task Switching_to_another_node_of_the_same_cluster_needs_no_confirmation_or_token()
    {
        await using var rig = await ClusterRig.StartAsync();
        var host = await rig.SimulateAsync(1);
        var cluster = await rig.AddAsync("lab", host);

        using var moved = await rig.RequestAsync(
            HttpMethod.Patch,
            "/api/clusters/lab",
            new { address = host.Endpoints[1].Authority }
        );
        Assert.Equal(HttpStatusCode.OK, moved.StatusCode);
        await AssertStillPolledAsync(rig, cluster);
        var (added, _) = await rig.Server.Services.GetRequiredService<ClusterStore>().ReadAsync(Cancellation);
        Assert.Equal(host.Endpoints[1].Authority, Assert.Single(added).Address!.Authority);
    }

    [Fact]
    public async Task A_failed_database_write_leaves_the_name_token_row_and_polling_unchanged()
    {
        await using var rig = await ClusterRig.StartAsync();
        var host = await rig.SimulateAsync(1);
        var cluster = await rig.AddAsync("lab", host);
        var store = rig.Server.Services.GetRequiredService<ClusterStore>();
        var (row, token) = (Assert.Single((await store.ReadAsync(Cancellation)).Added), await ReadTokenAsync(rig));
        await rig
            .Server.Services.GetRequiredService<AppDb>()
            .WriteAsync(
                connection =>
                {
                    using var command = connection.CreateCommand();
                    command.CommandText =
                        "CREATE TRIGGER full BEFORE INSERT ON documents WHEN NEW.kind = 'paused-cluster' "
                        + "BEGIN SELECT RAISE(ABORT, 'disk full'); END";
                    command.ExecuteNonQuery();
                },
                Cancellation
            );

        using var rejected = await rig.RequestAsync(
            HttpMethod.Patch,
            "/api/clusters/lab",
            new
            {
                name = "Other",
                token = await ClusterConnectionTesterTests.CreateUnprivilegedTokenAsync(host),
                address = host.Endpoints[1].Authority,
                paused = true,
            }
        );

        await ProblemResponse.AssertAsync(HttpStatusCode.ServiceUnavailable, "DATABASE_UNAVAILABLE", rejected);
        var (after, paused) = await store.ReadAsync(Cancellation);
        Assert.Equal((row.Name, row.Address, row.Fingerprint), (after[0].Name, after[0].Address, after[0].Fingerprint));
        Assert.Empty(paused);
        Assert.Equal(token, await ReadTokenAsync(rig));
        Assert.Equal(("lab", false), (cluster.Entry.Key, cluster.Entry.Paused));
        Assert.Equal(row.Name, cluster.Entry.Name);
        await AssertStillPolledAsync(rig, cluster);
    }

    [Fact]
    public async Task A_token_that_cannot_be_written_changes_nothing()
    {
        await using var rig = await ClusterRig.StartAsync();
        var host = await rig.SimulateAsync(1);
        var cluster = await rig.AddAsync("lab", host);
        var token = await ClusterConnectionTesterTests.CreateUnprivilegedTokenAsync(host);
        await rig
            .Server.Services.GetRequiredService<AppDb>()
            .WriteAsync(
                connection =>
                    connection.Run(
                        "CREATE TRIGGER full BEFORE INSERT ON secrets BEGIN SELECT RAISE(ABORT, 'disk full'); END"
                    ),
                Cancellation
            );

        using var rejected = await rig.RequestAsync(
            HttpMethod.Patch,
            "/api/clusters/lab",
            new { name = "Other", token }
        );

        await ProblemResponse.AssertAsync(HttpStatusCode.ServiceUnavailable, "DATABASE_UNAVAILABLE", rejected);
        Assert.Equal(host.Token, await ReadTokenAsync(rig));
        Assert.NotEqual("Other", cluster.Entry.Name);
        await AssertStillPolledAsync(rig, cluster);
    }

    [Fact]
    public async Task A_lost_token_outlasts_a_rename_and_must_be_entered_to_change_the_address()
    {
        await using var rig = await ClusterRig.StartAsync();
        var host = await rig.SimulateAsync(1);
        await rig.AddAsync("lab", host);
        await rig
            .Server.Services.GetRequiredService<AppDb>()
            .WriteAsync(connection => connection.Run("UPDATE secrets SET value = ''"), Cancellation);
        await rig.RestartAsync(() => Task.CompletedTask);
        var connections = rig.Server.Services.GetRequiredService<ConnectionStore<ClusterDocument>>();
        var address = host.Endpoints[1].Authority;

        using var renamed = await rig.RequestAsync(HttpMethod.Patch, "/api/clusters/lab", new { name = "Other" });
        Assert.Equal(["the API token of the cluster Other"], connections.ListLostSecrets());
        using var refused = await rig.RequestAsync(HttpMethod.Patch, "/api/clusters/lab", new { address });
        await ProblemResponse.AssertAsync(HttpStatusCode.UnprocessableEntity, "TOKEN_NEEDED", refused);
        using var moved = await rig.RequestAsync(
            HttpMethod.Patch,
            "/api/clusters/lab",
            new { address, token = host.Token }
        );

        Assert.Equal(HttpStatusCode.OK, moved.StatusCode);
        Assert.Empty(connections.ListLostSecrets());
        Assert.Equal(host.Token, await ReadTokenAsync(rig));
    }

    [Fact]
    public async Task A_new_cluster_does_not_inherit_metrics_left_under_its_key()
    {
        await using var rig = await ClusterRig.StartAsync();
        var history = rig.Server.Services.GetRequiredService<MetricHistory>();
        var before = rig.Server.Time.GetUtcNow();
        await history.FlushAsync(Cancellation);
        // Simulates a server that was killed after removing a cluster but before deleting its metrics.
        for (var n = 30; n > 0; n--)
        {
            history.Record(new("lab", before.AddMinutes(-n), [new HistoryPoint("node/pve1", Cpu: 0.5)]));
        }

        await history.FlushAsync(Cancellation);
        Assert.NotNull(await GetFirstKnownTimeAsync());

        await rig.AddAsync("lab", await rig.SimulateAsync(1));

        await history.FlushAsync(Cancellation);
        Assert.True(await GetFirstKnownTimeAsync() is not { } from || from >= before);

        async Task<DateTimeOffset?> GetFirstKnownTimeAsync() =>
            (
                await history.ReadAsync(
                    "lab",
                    "node/pve1",
                    [Metric.Cpu],
                    before.AddHours(-1),
                    before.AddHours(1),
                    1000,
                    Cancellation
                )
            ).FirstKnownTime;
    }

    internal static async Task<string?> ReadTokenAsync(ClusterRig rig)
    {
        var (added, _) = await rig.Server.Services.GetRequiredService<ClusterStore>().ReadAsync(Cancellation);
        return Assert.Single(added).Token?.Value;
    }

    private static async Task AssertStillPolledAsync(ClusterRig rig, LiveCluster cluster)
    {
        var observedAt = cluster.Current.View.Header.ObservedAt;
        var snapshot = await rig.WaitForViewAsync(cluster, v => v.Header.ObservedAt > observedAt);
        Assert.Null(snapshot.View.Header.UnreachableSince);
        Assert.True(snapshot.View.Header.Access!.CanSeeGuests);
    }
}
