using System.Net;
using System.Text;
using Jarvis.Integrations.Clusters;
using Jarvis.Platform.Core;
using Jarvis.Platform.Events;
using Microsoft.Extensions.DependencyInjection;

namespace Jarvis.Server.Tests.Integrations.Clusters;

/// <summary>A token's secret is sent only to its cluster, whether or not the request succeeds.</summary>
[WithWorkers(WorkerGroups.All)]
public sealed class TokenSecretsTests
{
    private const string WrongSecret = "deadbeef-1111-2222-3333-444455556666";

    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    [Fact]
    public async Task A_token_secret_never_appears_in_a_response_log_line_URL_or_event()
    {
        await using var rig = await ClusterRig.StartAsync();
        var (host, other) = (await rig.SimulateAsync(1), await rig.SimulateAsync(2));
        var unprivilegedToken = await ClusterConnectionTesterTests.CreateUnprivilegedTokenAsync(host);
        var (address, fingerprint, wrongToken) = (
            ClusterRig.GetAddress(host),
            ClusterRig.GetFingerprint(host),
            $"root@pam!sim={WrongSecret}"
        );
        List<string> outputs = [];

        foreach (var path in (string[])["/api/clusters/test", "/api/clusters"])
        {
            await SendAndRecordAsync(
                HttpMethod.Post,
                path,
                422,
                new
                {
                    key = "lab",
                    address,
                    fingerprint,
                    token = wrongToken,
                }
            );
            await SendAndRecordAsync(
                HttpMethod.Post,
                path,
                422,
                new
                {
                    key = "lab",
                    address,
                    fingerprint,
                    token = WrongSecret,
                }
            );
            await SendAndRecordAsync(
                HttpMethod.Post,
                path,
                422,
                new
                {
                    key = "lab",
                    address,
                    fingerprint,
                    token = $"root@pam sim={WrongSecret}",
                }
            );
            await SendAndRecordAsync(
                HttpMethod.Post,
                path,
                422,
                new
                {
                    key = "lab",
                    address,
                    token = wrongToken,
                }
            );
            await SendAndRecordAsync(
                HttpMethod.Post,
                path,
                422,
                new
                {
                    key = "lab",
                    address = "127.0.0.1:1",
                    token = wrongToken,
                }
            );
            await SendAndRecordAsync(
                HttpMethod.Post,
                path,
                422,
                new
                {
                    key = "lab",
                    address = rig.Server.Address.Authority,
                    token = wrongToken,
                }
            );
            await SendAndRecordAsync(
                HttpMethod.Post,
                path,
                400,
                new
                {
                    key = "lab",
                    address = wrongToken,
                    token = wrongToken,
                }
            );
            await SendAndRecordAsync(
                HttpMethod.Post,
                path,
                400,
                new
                {
                    key = "lab",
                    address,
                    fingerprint = wrongToken,
                    token = wrongToken,
                }
            );
            await SendAndRecordAsync(
                HttpMethod.Post,
                path,
                400,
                new
                {
                    key = "lab",
                    address,
                    fingerprint,
                    token = wrongToken + new string('x', 5_000),
                }
            );
            await SendAndRecordAsync(
                HttpMethod.Post,
                path,
                400,
                new
                {
                    key = "lab",
                    address,
                    fingerprint,
                    token = (string[])[wrongToken],
                }
            );
            await SendTruncatedAsync(path, $$"""{"key":"lab","address":"{{address}}","token":"{{wrongToken}}""");
        }

        await SendAndRecordAsync(
            HttpMethod.Post,
            "/api/clusters/test",
            200,
            new
            {
                address,
                fingerprint,
                token = unprivilegedToken,
            }
        );
        await FailWritesAsync("INSERT");
        await SendAndRecordAsync(
            HttpMethod.Post,
            "/api/clusters",
            503,
            new
            {
                key = "lab",
                address,
                fingerprint,
                token = host.Token,
            }
        );
        await AllowWritesAsync();
        await SendAndRecordAsync(
            HttpMethod.Post,
            "/api/clusters",
            201,
            new
            {
                key = "lab",
                address,
                fingerprint,
                token = $"PVEAPIToken={host.Token} ",
            }
        );
        await SendAndRecordAsync(
            HttpMethod.Post,
            "/api/clusters",
            409,
            new
            {
                key = "lab",
                address,
                fingerprint,
                token = host.Token,
            }
        );
        await rig.WaitForViewAsync(rig.Clusters.Find("lab")!, v => v.Guests.Count > 0);

        await SendAndRecordAsync(HttpMethod.Patch, "/api/clusters/lab", 422, new { token = wrongToken });
        await SendAndRecordAsync(HttpMethod.Patch, "/api/clusters/lab", 422, new { token = WrongSecret });
        await SendAndRecordAsync(
            HttpMethod.Patch,
            "/api/clusters/lab",
            422,
            new { address = "127.0.0.1:1", token = wrongToken }
        );
        await SendAndRecordAsync(
            HttpMethod.Patch,
            "/api/clusters/lab",
            409,
            new
            {
                address = ClusterRig.GetAddress(other),
                fingerprint = ClusterRig.GetFingerprint(other),
                token = other.Token,
            }
        );
        await FailWritesAsync("UPDATE");
        await SendAndRecordAsync(HttpMethod.Patch, "/api/clusters/lab", 503, new { token = unprivilegedToken });
        await AllowWritesAsync();
        await SendAndRecordAsync(HttpMethod.Patch, "/api/clusters/lab", 200, new { token = unprivilegedToken });
        await rig.WaitForViewAsync(rig.Clusters.Find("lab")!, v => v.Header.Access is { CanSeeGuests: false });

        // The stored token is malformed and the cluster goes offline, so the poller reports errors.
        var cluster = rig.Clusters.Find("lab")!;
        var (added, _) = await rig.Server.Services.GetRequiredService<ClusterStore>().ReadAsync(Cancellation);
        await rig
            .Server.Services.GetRequiredService<ClusterActivator>()
            .ReconfigureAsync(cluster, cluster.Entry, added[0] with { Token = new($"root@pam sim={WrongSecret}", 0) });
        await host.DisposeAsync();
        rig.Simulators.Remove(host);
        await rig.WaitForViewAsync(rig.Clusters.Find("lab")!, v => v.Header.UnreachableSince is not null);
        foreach (
            var path in (string[])
                [
                    "/api/clusters",
                    "/api/clusters/lab",
                    "/api/clusters/lab/settings",
                    "/api/clusters/lab/observer",
                    "/api/events",
                    "/api/health",
                    "/api/health/ready",
                    "/metrics",
                ]
        )
        {
            await SendAndRecordAsync(HttpMethod.Get, path, null, null);
        }

        await SendAndRecordAsync(HttpMethod.Delete, "/api/clusters/lab", 204, null);

        var events = rig.Server.Services.GetRequiredService<EventLog>();
        await events.AppendAsync(
            new()
            {
                Type = "test.marker",
                Severity = Severity.Info,
                Source = Source.System,
                Summary = "marker",
            },
            Cancellation
        );
        outputs.AddRange(
            (await events.ReadAsync(new() { Limit = 500 }, Cancellation)).Items.Select(e =>
                $"{e.Event.Type} {e.Event.Actor} {e.Event.Target} {e.Event.Summary} {e.Event.Data}"
            )
        );
        outputs.AddRange(rig.Server.Log.All);

        foreach (var eventType in (string[])["cluster.added", "cluster.changed", "cluster.removed", "poll.failed"])
        {
            Assert.Contains(outputs, t => t.StartsWith(eventType, StringComparison.Ordinal));
        }

        foreach (
            var secret in (string[])
                [
                    WrongSecret,
                    .. ((string[])[host.Token!, other.Token!, unprivilegedToken]).Select(t => t.Split('=')[1]),
                ]
        )
        {
            Assert.DoesNotContain(outputs, t => t.Contains(secret, StringComparison.OrdinalIgnoreCase));
        }

        async Task SendAndRecordAsync(HttpMethod method, string path, int? status, object? body)
        {
            using var response = await rig.RequestAsync(method, path, body);
            await RecordAsync(response);
            if (status is { } expected)
            {
                Assert.True((int)response.StatusCode == expected, $"{method} {path}: {outputs[^1]}");
            }
        }

        async Task SendTruncatedAsync(string path, string body)
        {
            using var request = new HttpRequestMessage(HttpMethod.Post, path)
            {
                Content = new StringContent(body, Encoding.UTF8, "application/json"),
            };
            request.Headers.Authorization = new("Bearer", rig.Signed.Access);
            using var response = await rig.Server.Http.SendAsync(request, Cancellation);
            Assert.Equal(HttpStatusCode.BadRequest, response.StatusCode);
            await RecordAsync(response);
        }

        async Task RecordAsync(HttpResponseMessage response) =>
            outputs.Add(
                $"{(int)response.StatusCode} {response.Headers} {await response.Content.ReadAsStringAsync(Cancellation)}"
            );

        Task FailWritesAsync(string statement) =>
            ExecuteSqlAsync(
                $"CREATE TRIGGER full BEFORE {statement} ON documents WHEN NEW.kind = 'cluster' "
                    + "BEGIN SELECT RAISE(ABORT, 'disk full'); END"
            );

        Task AllowWritesAsync() => ExecuteSqlAsync("DROP TRIGGER full");

        Task ExecuteSqlAsync(string sql) =>
            rig
                .Server.Services.GetRequiredService<AppDb>()
                .WriteAsync(
                    connection =>
                    {
                        using var command = connection.CreateCommand();
                        command.CommandText = sql;
                        command.ExecuteNonQuery();
                    },
                    Cancellation
                );
    }
}
