using System.Net;
using System.Net.Http.Json;
using System.Text.Json;
using Jarvis.Integrations.Clusters;
using Jarvis.Platform.Auth;
using Jarvis.Platform.Core;
using Jarvis.Platform.Events;
using Microsoft.Extensions.DependencyInjection;

namespace Jarvis.Server.Tests.Integrations.Clusters;

[WithWorkers(WorkerGroups.Apps | WorkerGroups.Hosts | WorkerGroups.Home | WorkerGroups.Other)]
public sealed class ClusterRegistryTests
{
    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    [Fact]
    public async Task Two_added_clusters_with_the_same_names_and_IDs_stay_separate()
    {
        await using var rig = await ClusterRig.StartAsync();
        var (one, two) = (
            await rig.AddAsync("one", await rig.SimulateAsync(1)),
            await rig.AddAsync("two", await rig.SimulateAsync(2))
        );
        Assert.Equal(one.Current.View.Guests.Select(g => g.Vmid), two.Current.View.Guests.Select(g => g.Vmid));
        var victim = one.Current.View.Guests.First(g => g.Status is GuestStatus.Running && g.HaState is null);

        await rig.Simulators[0].AddFaultAsync("guest-poweroff", $"{victim.Vmid}", null, Cancellation);
        await rig.WaitForViewAsync(one, v => v.Guests.Single(g => g.Vmid == victim.Vmid).Status is GuestStatus.Stopped);
        await rig.WaitForViewAsync(two, v => v.Header.ObservedAt >= one.Current.View.Header.ObservedAt);

        Assert.Equal(
            "stopped",
            (await rig.RequestAsync($"/api/clusters/one/guests/{victim.Vmid}"))
                .GetProperty("guest")
                .GetProperty("status")
                .GetString()
        );
        Assert.Equal(
            "running",
            (await rig.RequestAsync($"/api/clusters/two/guests/{victim.Vmid}"))
                .GetProperty("guest")
                .GetProperty("status")
                .GetString()
        );
        Assert.Equal("one", Assert.Single(await ReadEventsAsync(rig, "guest.stopped")).Cluster);
        Assert.Equal(
            ["one", "two"],
            (await rig.RequestAsync("/api/clusters")).EnumerateArray().Select(c => c.GetProperty("key").GetString())
        );
    }

    [Fact]
    public async Task Hub_clients_see_added_and_removed_clusters_without_reconnecting()
    {
        await using var rig = await ClusterRig.StartAsync();
        var hubClient = await rig.ConnectAsync();
        Assert.Equal("", (await hubClient.NextAsync(_ => true)).Cluster);

        var cluster = await rig.AddAsync("lab", await rig.SimulateAsync(1));
        Assert.Equal("lab", (await hubClient.NextAsync(_ => true)).Cluster);
        var first = await hubClient.NextAsync(_ => true);
        Assert.Equal(("Snapshot", "lab"), (first.Kind, first.Cluster));
        await rig.WaitForViewAsync(cluster, _ => cluster.Current.Sequence > first.Sequence);
        Assert.Equal("lab", (await hubClient.NextAsync(m => m.Kind is "Delta" or "Snapshot")).Cluster);

        await PatchAsync(rig, "lab", new { paused = true });
        Assert.Equal("(lab)", (await hubClient.NextAsync(m => m.Kind == "Clusters")).Cluster);
        await PatchAsync(rig, "lab", new { name = "The laboratory" });
        Assert.Equal(
            "The laboratory",
            ((ClusterEntry[])(await hubClient.NextAsync(m => m.Kind == "Clusters")).Event!)[0].Name
        );

        using var removed = await rig.RequestAsync(HttpMethod.Delete, "/api/clusters/lab");
        Assert.Equal(HttpStatusCode.NoContent, removed.StatusCode);
        Assert.Equal("", (await hubClient.NextAsync(m => m.Kind == "Clusters")).Cluster);
    }

    [Fact]
    public async Task A_cluster_that_reuses_a_removed_key_starts_without_history()
    {
        await using var rig = await ClusterRig.StartAsync();
        var hubClient = await rig.ConnectAsync();
        var before = await rig.AddAsync("lab", await rig.SimulateAsync(1));
        var observedAt = before.Current.View.Header.ObservedAt;
        await rig.WaitForViewAsync(before, v => v.Header.ObservedAt > observedAt!.Value.AddMinutes(2));
        Assert.NotNull(await GetFirstKnownTimeAsync(rig));
        using (var removed = await rig.RequestAsync(HttpMethod.Delete, "/api/clusters/lab"))
        {
            Assert.Equal(HttpStatusCode.NoContent, removed.StatusCode);
        }

        await hubClient.NextAsync(m => m is { Kind: "Clusters", Cluster: "" } && rig.Clusters.All.Count == 0);

        await rig.Server.Services.GetRequiredService<MetricHistory>().FlushAsync(Cancellation);
        Assert.Null(await GetFirstKnownTimeAsync(rig));
        var after = await rig.AddAsync("lab", await rig.SimulateAsync(2));

        Assert.NotSame(before, after);
        var snapshotMessage = await hubClient.NextAsync(m => m.Kind == "Snapshot");
        Assert.True(snapshotMessage.Sequence < before.Current.Sequence);
        await rig.WaitForViewAsync(after, _ => after.Current.Sequence > snapshotMessage.Sequence + 1);
        Assert.Equal(snapshotMessage.Sequence + 1, (await hubClient.NextAsync(m => m.Kind == "Delta")).Sequence);
    }

    [Fact]
    public async Task Added_clusters_and_paused_state_survive_a_restart_and_the_token_file_is_private()
    {
        using var data = new TestFolder();
        await using var rig = await ClusterRig.StartAsync();
        var host = await rig.SimulateAsync(1);
        var other = await rig.SimulateAsync(2);
        await using (var server = await TestServer.StartAsync(data: data.Path, time: rig.Server.Time))
        {
            var access = (await server.SignInAsync()).Access;
            foreach (var (key, one) in ((string, Jarvis.Simulator.SimulatorHost)[])[("lab", host), ("rest", other)])
            {
                using var added = await SendAsync(
                    server,
                    access,
                    HttpMethod.Post,
                    "/api/clusters",
                    new
                    {
                        key,
                        name = "Laboratory",
                        address = ClusterRig.GetAddress(one),
                        fingerprint = ClusterRig.GetFingerprint(one),
                        token = one.Token,
                    }
                );
                Assert.Equal(HttpStatusCode.Created, added.StatusCode);
            }

            using var paused = await SendAsync(
                server,
                access,
                HttpMethod.Patch,
                "/api/clusters/rest",
                new { paused = true }
            );
            Assert.Equal(HttpStatusCode.OK, paused.StatusCode);
        }

        var (stored, _) = ClusterStore.ReadFrom(new(data.Path), new(data.Path));
        Assert.Equal(host.Token, stored.Single(cluster => cluster.Key == "lab").Token!.Value);
        var secret = System.Text.Encoding.UTF8.GetBytes(host.Token!.Split('=')[1]);
        foreach (var file in Directory.EnumerateFiles(data.Path, "*.db*"))
        {
            Assert.Equal(-1, (await File.ReadAllBytesAsync(file, Cancellation)).AsSpan().IndexOf(secret));
        }

        await using (var server = await TestServer.StartAsync(data: data.Path, time: rig.Server.Time))
        {
            var restarted = new ClusterRig
            {
                Folder = rig.Folder,
                Server = server,
                Simulators = rig.Simulators,
                Signed = await server.SignInAsync(),
            };
            Assert.Equal(
                [("lab", "Laboratory", false), ("rest", "Laboratory", true)],
                restarted.Clusters.All.Select(c => (c.Key, c.Entry.Name, c.Entry.Paused))
            );
            await restarted.WaitForViewAsync(restarted.Clusters.Find("lab")!, v => v.Guests.Count > 0);
            Assert.Null(restarted.Clusters.Find("rest")!.Current.View.Header.ObservedAt);
        }
    }

    [Fact]
    public async Task Polling_fails_over_to_learned_nodes_when_the_entered_node_goes_down()
    {
        await using var rig = await ClusterRig.StartAsync();
        var host = await rig.SimulateAsync(1);
        var cluster = await rig.AddAsync("lab", host);
        var settings = await rig.RequestAsync("/api/clusters/lab/settings");
        Assert.Equal(
            host.Endpoints.Select(e => e.GetLeftPart(UriPartial.Authority)),
            settings.GetProperty("endpoints").EnumerateArray().Select(e => e.GetString())
        );
        Assert.Superset(
            host.Fingerprints.Values.ToHashSet(),
            settings.GetProperty("fingerprints").EnumerateArray().Select(e => e.GetString()!).ToHashSet()
        );
        Assert.Equal("root@pam!sim", settings.GetProperty("tokenId").GetString());
        Assert.DoesNotContain(host.Token!.Split('=')[1], settings.GetRawText(), StringComparison.Ordinal);

        await host.AddFaultAsync("node-off", "pve1", null, Cancellation);

        var snapshot = await rig.WaitForViewAsync(cluster, v => v.Nodes[0].Status is NodeStatus.Offline);
        Assert.Null(snapshot.View.Header.UnreachableSince);
    }

    [Fact]
    public async Task A_paused_cluster_is_not_queried_and_keeps_its_last_state_without_being_unreachable()
    {
        await using var rig = await ClusterRig.StartAsync();
        var host = await rig.SimulateAsync(1, adminPort: 0);
        var cluster = await rig.AddAsync("lab", host);
        await PatchAsync(rig, "lab", new { paused = true });
        var before = await CountRequestsAsync(host);
        var observedAt = cluster.Current.View.Header.ObservedAt;

        rig.Server.Time.Advance(TimeSpan.FromMinutes(10));
        using var config = await rig.RequestAsync(
            HttpMethod.Get,
            $"/api/clusters/lab/guests/{cluster.Current.View.Guests[0].Vmid}/config"
        );
        using var metrics = await rig.RequestAsync(
            HttpMethod.Get,
            $"/api/clusters/lab/metrics/guest/{cluster.Current.View.Guests[0].Vmid}?range=year"
        );

        await ProblemResponse.AssertAsync(HttpStatusCode.Conflict, "CLUSTER_PAUSED", config);
        Assert.Equal(before, await CountRequestsAsync(host));
        var listed = (await rig.RequestAsync("/api/clusters"))[0];
        Assert.Equal(
            (true, false, observedAt),
            (
                listed.GetProperty("paused").GetBoolean(),
                listed.GetProperty("isUnreachable").GetBoolean(),
                listed.GetProperty("observedAt").GetDateTimeOffset()
            )
        );
        Assert.NotEmpty(cluster.Current.View.Guests);

        await PatchAsync(rig, "lab", new { paused = false });
        await rig.WaitForViewAsync(cluster, v => v.Header.ObservedAt > observedAt);
        Assert.Equal(
            ["admin", "admin", "admin"],
            (await ReadEventsAsync(rig, "cluster.added", "cluster.paused", "cluster.resumed")).Select(e => e.Actor)
        );
    }

    [Fact]
    public async Task The_token_is_replaced_only_if_the_new_one_works()
    {
        await using var rig = await ClusterRig.StartAsync();
        var host = await rig.SimulateAsync(1);
        var other = await rig.SimulateAsync(2);
        var cluster = await rig.AddAsync("lab", host);
        var unprivilegedToken = await ClusterConnectionTesterTests.CreateUnprivilegedTokenAsync(host);

        using var rejected = await rig.RequestAsync(
            HttpMethod.Patch,
            "/api/clusters/lab",
            new { token = "root@pam!sim=00000000-0000-0000-0000-000000000000" }
        );
        using var otherAddress = await rig.RequestAsync(
            HttpMethod.Patch,
            "/api/clusters/lab",
            new { address = ClusterRig.GetAddress(other), fingerprint = ClusterRig.GetFingerprint(other) }
        );
        await ProblemResponse.AssertAsync(HttpStatusCode.UnprocessableEntity, "TOKEN_REFUSED", rejected);
        await ProblemResponse.AssertAsync(HttpStatusCode.UnprocessableEntity, "TOKEN_NEEDED", otherAddress);
        using var impostor = await rig.RequestAsync(
            HttpMethod.Patch,
            "/api/clusters/lab",
            new { fingerprint = ClusterRig.GetFingerprint(other) }
        );
        await ProblemResponse.AssertAsync(HttpStatusCode.UnprocessableEntity, "TOKEN_NEEDED", impostor);
        Assert.Equal(
            "root@pam!sim",
            (await rig.RequestAsync("/api/clusters/lab/settings")).GetProperty("tokenId").GetString()
        );

        await PatchAsync(rig, "lab", new { token = unprivilegedToken });
        Assert.Equal(
            "root@pam!bare",
            (await rig.RequestAsync("/api/clusters/lab/settings")).GetProperty("tokenId").GetString()
        );
        await rig.WaitForViewAsync(cluster, v => v.Header.Access is { CanSeeGuests: false });
        Assert.Equal("admin", Assert.Single(await ReadEventsAsync(rig, "cluster.changed")).Actor);
    }

    [Fact]
    public async Task A_failed_database_write_keeps_the_previous_token()
    {
        await using var rig = await ClusterRig.StartAsync();
        var host = await rig.SimulateAsync(1);
        await rig.AddAsync("lab", host);
        await rig
            .Server.Services.GetRequiredService<AppDb>()
            .WriteAsync(
                connection =>
                {
                    using var command = connection.CreateCommand();
                    command.CommandText =
                        "CREATE TRIGGER full BEFORE UPDATE ON documents WHEN NEW.kind = 'cluster' "
                        + "BEGIN SELECT RAISE(ABORT, 'disk full'); END";
                    command.ExecuteNonQuery();
                },
                Cancellation
            );

        using var rejected = await rig.RequestAsync(
            HttpMethod.Patch,
            "/api/clusters/lab",
            new { token = await ClusterConnectionTesterTests.CreateUnprivilegedTokenAsync(host) }
        );

        await ProblemResponse.AssertAsync(HttpStatusCode.ServiceUnavailable, "DATABASE_UNAVAILABLE", rejected);
        Assert.Equal(host.Token, await ClusterChangeTests.ReadTokenAsync(rig));
    }

    [Fact]
    public async Task A_configured_cluster_can_be_paused_but_not_changed_or_removed()
    {
        await using var rig = await ClusterRig.StartAsync(1);

        using var removed = await rig.RequestAsync(HttpMethod.Delete, "/api/clusters/lab1");
        using var renamed = await rig.RequestAsync(HttpMethod.Patch, "/api/clusters/lab1", new { name = "Other" });
        using var duplicate = await rig.RequestAsync(
            HttpMethod.Post,
            "/api/clusters",
            new
            {
                key = "lab1",
                address = "pve",
                token = "a@pve!b=c",
            }
        );
        using var unknown = await rig.RequestAsync(HttpMethod.Delete, "/api/clusters/lab9");

        await ProblemResponse.AssertAsync(HttpStatusCode.Conflict, "CLUSTER_CONFIGURED", removed);
        await ProblemResponse.AssertAsync(HttpStatusCode.Conflict, "CLUSTER_CONFIGURED", renamed);
        await ProblemResponse.AssertAsync(HttpStatusCode.Conflict, "CLUSTER_EXISTS", duplicate);
        await ProblemResponse.AssertAsync(HttpStatusCode.NotFound, "CLUSTER_UNKNOWN", unknown);
        await PatchAsync(rig, "lab1", new { paused = true });
        Assert.True(rig.Clusters.Only!.Entry.Paused);
    }

    [Fact]
    public async Task Only_administrators_can_manage_clusters()
    {
        await using var rig = await ClusterRig.StartAsync(1);
        await rig.Server.AddAccountAsync("op", AccountRole.Operator, "a password for tests");
        var operatorToken = (await rig.Server.SignInAsync("op", "a password for tests")).Access;

        foreach (
            var (method, path) in ((HttpMethod, string)[])
                [
                    (HttpMethod.Post, "/api/clusters"),
                    (HttpMethod.Post, "/api/clusters/probe"),
                    (HttpMethod.Post, "/api/clusters/test"),
                    (HttpMethod.Post, "/api/demo"),
                    (HttpMethod.Get, "/api/clusters/lab1/settings"),
                    (HttpMethod.Patch, "/api/clusters/lab1"),
                    (HttpMethod.Delete, "/api/clusters/lab1"),
                ]
        )
        {
            using var response = await rig.RequestAsync(
                method,
                path,
                method == HttpMethod.Get ? null : new { },
                operatorToken
            );
            await ProblemResponse.AssertAsync(HttpStatusCode.Forbidden, "FORBIDDEN", response);
        }

        using var listed = await rig.RequestAsync(HttpMethod.Get, "/api/clusters", null, operatorToken);
        Assert.Equal(HttpStatusCode.OK, listed.StatusCode);
    }

    [Fact]
    public async Task Without_a_database_configured_clusters_are_polled_and_none_can_be_added()
    {
        await using var rig = await ClusterRig.StartAsync(1);
        using var data = new TestFolder();
        await File.WriteAllTextAsync(data.File("jarvis.db"), new string('x', 8192), Cancellation);
        var token = rig.Folder.File("token0");
        var host = rig.Simulators[0];
        await using var server = await TestServer.StartAsync(
            [
                ("Clusters:0:Key", "lab"),
                ("Clusters:0:TokenFile", token),
                ("Clusters:0:Endpoints:0", $"{host.Endpoints[0]}"),
                ("Clusters:0:Fingerprints:0", ClusterRig.GetFingerprint(host)),
            ],
            data: data.Path,
            time: rig.Server.Time
        );
        var broken = new ClusterRig
        {
            Folder = rig.Folder,
            Server = server,
            Simulators = rig.Simulators,
            Signed = await server.SignInAsync(),
        };

        await broken.WaitForViewAsync(broken.Clusters.Only!, v => v.Guests.Count > 0);
        using var added = await broken.RequestAsync(
            HttpMethod.Post,
            "/api/clusters",
            new
            {
                key = "more",
                address = ClusterRig.GetAddress(host),
                fingerprint = ClusterRig.GetFingerprint(host),
                token = host.Token,
            }
        );

        var problem = await ProblemResponse.AssertAsync(
            HttpStatusCode.ServiceUnavailable,
            "DATABASE_UNAVAILABLE",
            added
        );
        Assert.Contains(
            server.Services.GetRequiredService<AppDb>().UnavailableReason!,
            problem.GetProperty("detail").GetString(),
            StringComparison.Ordinal
        );
        Assert.Null(server.Services.GetRequiredService<LiveClusters>().Find("more"));
    }

    [Fact]
    public async Task Stored_clusters_are_loaded_when_the_database_recovers()
    {
        await using var rig = await ClusterRig.StartAsync(1);
        using var data = new TestFolder();
        var host = rig.Simulators[0];
        (string, string)[] settings =
        [
            ("Clusters:0:Key", "lab"),
            ("Clusters:0:TokenFile", rig.Folder.File("token0")),
            ("Clusters:0:Endpoints:0", $"{host.Endpoints[0]}"),
            ("Clusters:0:Fingerprints:0", ClusterRig.GetFingerprint(host)),
        ];
        await using (var server = await TestServer.StartAsync(settings, data: data.Path, time: rig.Server.Time))
        {
            var before = new ClusterRig
            {
                Folder = rig.Folder,
                Server = server,
                Simulators = rig.Simulators,
                Signed = await server.SignInAsync(),
            };
            await before.AddAsync("more", await rig.SimulateAsync(2));
            await PatchAsync(before, "lab", new { paused = true });
        }

        var savedPath = Directory.CreateDirectory(data.File("kept")).FullName;
        foreach (var file in Directory.GetFiles(data.Path, "jarvis.db*"))
        {
            File.Move(file, Path.Combine(savedPath, Path.GetFileName(file)));
        }

        await File.WriteAllTextAsync(data.File("jarvis.db"), new string('x', 8192), Cancellation);
        await using (var server = await TestServer.StartAsync(settings, data: data.Path, time: rig.Server.Time))
        {
            var after = new ClusterRig
            {
                Folder = rig.Folder,
                Server = server,
                Simulators = rig.Simulators,
                Signed = await server.SignInAsync(),
            };
            Assert.Equal(["lab"], after.Clusters.All.Select(c => c.Key));
            bool IsLoaded() => after.Clusters.Find("more") is not null && after.Clusters.Find("lab")!.Entry.Paused;

            foreach (var file in Directory.GetFiles(savedPath))
            {
                File.Move(file, data.File(Path.GetFileName(file)), overwrite: true);
            }

            await server.Time.RunUntilAsync(IsLoaded, TimeSpan.FromSeconds(5));

            await after.WaitForViewAsync(after.Clusters.Find("more")!, v => v.Guests.Count > 0);
        }
    }

    [Fact]
    public async Task The_first_start_demo_persists_until_removed_and_a_configured_demo_is_not_stored()
    {
        using var data = new TestFolder();
        await using (var server = await TestServer.StartAsync([("Demo:First", "three-nodes")], data: data.Path))
        {
            var rig = new ClusterRig
            {
                Folder = data,
                Server = server,
                Simulators = [],
                Signed = await server.SignInAsync(),
            };
            await rig.WaitForViewAsync(rig.Clusters.Only!, v => v.Guests.Count > 0);
            Assert.True((await rig.RequestAsync("/api/setup")).GetProperty("offered").GetBoolean());
        }

        await using (var server = await TestServer.StartAsync(data: data.Path))
        {
            var rig = new ClusterRig
            {
                Folder = data,
                Server = server,
                Simulators = [],
                Signed = await server.SignInAsync(),
            };
            Assert.Equal(("demo", ClusterOrigin.Demo), (rig.Clusters.Only!.Key, rig.Clusters.Only.Entry.Origin));
            using var removed = await rig.RequestAsync(HttpMethod.Delete, "/api/clusters/demo");
            Assert.Equal(HttpStatusCode.NoContent, removed.StatusCode);
        }

        await using (var server = await TestServer.StartAsync([("Demo:Scenario", "three-nodes")], data: data.Path))
        {
            Assert.Equal(
                ClusterOrigin.Configuration,
                server.Services.GetRequiredService<LiveClusters>().Only!.Entry.Origin
            );
        }

        await using (var server = await TestServer.StartAsync(data: data.Path))
        {
            Assert.Empty(server.Services.GetRequiredService<LiveClusters>().All);
        }
    }

    [Fact]
    public async Task A_stored_demo_that_cannot_start_is_listed_with_its_error_and_can_be_removed()
    {
        using var data = new TestFolder();
        await using (var server = await TestServer.StartAsync([("Demo:First", "three-nodes")], data: data.Path))
        {
            Assert.NotNull(server.Services.GetRequiredService<LiveClusters>().Only);
        }

        Directory.Delete(data.File("demo"), recursive: true);
        await File.WriteAllTextAsync(data.File("demo"), "in the way", Cancellation);

        await using var restarted = await TestServer.StartAsync(data: data.Path);
        var rig = new ClusterRig
        {
            Folder = data,
            Server = restarted,
            Simulators = [],
            Signed = await restarted.SignInAsync(),
        };
        Assert.NotEqual("", rig.Clusters.Only!.Current.View.Header.Error ?? "");
        using var removed = await rig.RequestAsync(HttpMethod.Delete, "/api/clusters/demo");
        Assert.Equal(HttpStatusCode.NoContent, removed.StatusCode);
        Assert.Empty(rig.Clusters.All);
    }

    [Fact]
    public async Task The_demo_can_be_added_survives_a_restart_and_can_be_replaced()
    {
        using var data = new TestFolder();
        await using (var server = await TestServer.StartAsync(data: data.Path))
        {
            var rig = new ClusterRig
            {
                Folder = data,
                Server = server,
                Simulators = [],
                Signed = await server.SignInAsync(),
            };
            using var started = await rig.RequestAsync(HttpMethod.Post, "/api/demo", new { scenario = "three-nodes" });
            Assert.Equal(HttpStatusCode.Created, started.StatusCode);
            var listing = await started.Content.ReadFromJsonAsync<JsonElement>(Cancellation);
            Assert.Equal(
                ("demo", "demo"),
                (listing.GetProperty("key").GetString(), listing.GetProperty("origin").GetString())
            );
            await rig.WaitForViewAsync(rig.Clusters.Find("demo")!, v => v.Guests.Count > 0);
            using var duplicate = await rig.RequestAsync(HttpMethod.Post, "/api/demo", new { scenario = "homelab" });
            await ProblemResponse.AssertAsync(HttpStatusCode.Conflict, "CLUSTER_EXISTS", duplicate);
        }

        await using (var server = await TestServer.StartAsync(data: data.Path))
        {
            var rig = new ClusterRig
            {
                Folder = data,
                Server = server,
                Simulators = [],
                Signed = await server.SignInAsync(),
            };
            await rig.WaitForViewAsync(rig.Clusters.Only!, v => v.Guests.Count > 0);
            using var removed = await rig.RequestAsync(HttpMethod.Delete, "/api/clusters/demo");
            Assert.Equal(HttpStatusCode.NoContent, removed.StatusCode);
            using var other = await rig.RequestAsync(HttpMethod.Post, "/api/demo", new { scenario = "homelab" });
            Assert.Equal(HttpStatusCode.Created, other.StatusCode);
            using var invalid = await rig.RequestAsync(HttpMethod.Post, "/api/demo", new { scenario = "mars" });
            await ProblemResponse.AssertAsync(HttpStatusCode.BadRequest, "VALIDATION_FAILED", invalid);
        }
    }

    private static async Task<DateTimeOffset?> GetFirstKnownTimeAsync(ClusterRig rig)
    {
        var now = rig.Server.Time.GetUtcNow();
        return (
            await rig
                .Server.Services.GetRequiredService<MetricHistory>()
                .ReadAsync("lab", "node/pve1", [Metric.Cpu], now.AddHours(-1), now, 100, Cancellation)
        ).FirstKnownTime;
    }

    private static async Task PatchAsync(ClusterRig rig, string key, object change)
    {
        using var response = await rig.RequestAsync(HttpMethod.Patch, $"/api/clusters/{key}", change);
        Assert.Equal(HttpStatusCode.OK, response.StatusCode);
    }

    private static Task<HttpResponseMessage> SendAsync(
        TestServer server,
        string access,
        HttpMethod method,
        string path,
        object body
    )
    {
        var request = new HttpRequestMessage(method, path) { Content = JsonContent.Create(body) };
        request.Headers.Authorization = new("Bearer", access);
        return server.Http.SendAsync(request, Cancellation);
    }

    private static async Task<long> CountRequestsAsync(Jarvis.Simulator.SimulatorHost host)
    {
        using var http = new HttpClient(MemoryNetwork.CreateHandler()) { BaseAddress = host.Admin };
        return (await http.GetFromJsonAsync<JsonElement>("/requests", Cancellation)).GetProperty("total").GetInt64();
    }

    private static async Task<IReadOnlyList<NewEvent>> ReadEventsAsync(ClusterRig rig, params string[] types)
    {
        var log = rig.Server.Services.GetRequiredService<EventLog>();
        // The log is ordered, so once this event is stored, all earlier events are too.
        await log.AppendAsync(
            new()
            {
                Type = "test.mark",
                Severity = Severity.Info,
                Source = Source.System,
                Summary = "mark",
            },
            Cancellation
        );
        List<NewEvent> events = [];
        foreach (var type in types)
        {
            events.AddRange((await log.ReadAsync(new() { Type = type }, Cancellation)).Items.Select(e => e.Event));
        }

        return events;
    }
}
