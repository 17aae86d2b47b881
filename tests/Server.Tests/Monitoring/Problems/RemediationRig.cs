using System.Net;
using System.Text.Json;
using Jarvis.Assistant.Investigation;
using Jarvis.Integrations.Clusters;
using Jarvis.Integrations.Hosts;
using Jarvis.Monitoring.Problems;
using Jarvis.Server.Tests.Integrations.Clusters;
using Jarvis.Server.Tests.Integrations.Hosts;
using Jarvis.Server.Tests.Operations;
using Jarvis.Server.Tests.Server.Cli;
using Jarvis.Simulator;
using Microsoft.AspNetCore.Builder;
using Microsoft.Data.Sqlite;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;

namespace Jarvis.Server.Tests.Monitoring.Problems;

/// <summary>
/// Runs the server and its monitoring against simulated clusters. Faults are injected into the last cluster. On
/// disposal, it asserts that the other clusters are unchanged and that the stores match the event log.
/// </summary>
internal sealed class RemediationRig : IAsyncDisposable
{
    private readonly ToolRig _tools;
    private readonly int _labIndex;
    private readonly Dictionary<string, string> _otherClusters = new(StringComparer.Ordinal);

    private RemediationRig(ClusterRig cluster, int labIndex) =>
        (Cluster, _labIndex, _tools) = (cluster, labIndex, new() { Cluster = cluster, Simulator = labIndex });

    public ClusterRig Cluster { get; }

    public ToolRig Tools => _tools;

    public static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    public AlertStore Alerts => Cluster.Server.Services.GetRequiredService<AlertStore>();

    public IncidentStore Incidents => Cluster.Server.Services.GetRequiredService<IncidentStore>();

    /// <summary>The key of the cluster under test.</summary>
    public string Lab => $"lab{_labIndex + 1}";

    /// <summary>The server's current snapshot of the cluster under test.</summary>
    public ClusterSnapshot Snapshot => Cluster.Clusters.Find(Lab)!.Current;

    public SimulatorHost Simulator => Cluster.Simulators[_labIndex];

    public DateTimeOffset Now => Cluster.Server.Time.GetUtcNow();

    /// <param name="level">The autonomy level of all clusters.</param>
    /// <param name="clusterCount">The number of clusters. All have the same node and guest names.</param>
    /// <param name="settings">Additional server settings.</param>
    /// <param name="adjust">Overrides the server's services.</param>
    /// <param name="simulator">Overrides the options of the simulators.</param>
    /// <param name="workers">The workers to run in addition to those of monitoring and notifications.</param>
    public static async Task<RemediationRig> StartAsync(
        int level = 3,
        int clusterCount = 1,
        (string Key, string Value)[]? settings = null,
        Action<WebApplicationBuilder>? adjust = null,
        SimulatorOptions? simulator = null,
        WorkerGroups workers = WorkerGroups.None
    )
    {
        var rig = new RemediationRig(
            await ClusterRig.StartAsync(
                [.. Enumerable.Range(1, clusterCount)],
                [("Wake:Nodes:0:Address", "127.0.0.1"), .. settings ?? []],
                adjust,
                simulator,
                workers: WorkerGroups.Monitoring | WorkerGroups.Notifications | workers
            ),
            clusterCount - 1
        );
        foreach (var cluster in rig.Cluster.Clusters.All)
        {
            await rig.SetLevelAsync(cluster.Key, level);
        }

        // A guest or node that is off before the first evaluation is assumed to be off intentionally.
        await rig.WaitUntilAsync(rig.HasEvaluatedAll, "the monitor's first evaluation");
        foreach (var other in rig.Cluster.Clusters.All.Where(c => c.Key != rig.Lab))
        {
            rig._otherClusters[other.Key] = rig.RunningGuests(other.Key);
        }

        return rig;
    }

    public async Task AcceptHostKeyAsync(Sshd host, string node) =>
        Assert.True(
            await Cluster
                .Server.Services.GetRequiredService<SshHostService>()
                .AcceptAsync(Lab, node, await host.FingerprintAsync(), "admin", Cancellation)
        );

    /// <summary>Adds a home lab cluster with many guests per node.</summary>
    public async Task<SimulatorHost> AddHomeLabAsync(string key, int level = 3, int seed = 7)
    {
        var host = await SimulatorHost.StartAsync(
            new()
            {
                Scenario = "homelab",
                Seed = seed,
                Listen = new(IPAddress.Loopback, 0),
                UnauthorizedDelay = TimeSpan.Zero,
                KeepAliveTimeout = TestTimeout.Hang,
                TransportClock = Cluster.Server.Time.Timeouts,
            },
            Cluster.Server.Time,
            Cancellation
        );
        Cluster.Simulators.Add(host);
        await SendAsync(
            HttpMethod.Post,
            "/api/clusters",
            new
            {
                key,
                address = ClusterRig.GetAddress(host),
                fingerprint = host.Fingerprints["atlas"],
                token = host.Token,
            },
            HttpStatusCode.Created
        );
        await Cluster.WaitForViewAsync(Cluster.Clusters.Find(key)!, v => v.Header.ObservedAt is not null);
        await SendAsync(HttpMethod.Put, "/api/monitor/autonomy", new { level, cluster = key });
        return host;
    }

    public Task<string> FaultAsync(string kind, string target, params (string Name, string Value)[] parameters) =>
        Simulator.AddFaultAsync(kind, target, parameters.ToDictionary(m => m.Name, m => m.Value), Cancellation);

    /// <summary>Removes a fault without repairing what it broke.</summary>
    public Task RemoveFaultAsync(string fault) => Simulator.RemoveFaultAsync(fault, Cancellation);

    public async Task<JsonElement> SendAsync(
        HttpMethod method,
        string path,
        object? body = null,
        HttpStatusCode expected = HttpStatusCode.OK
    )
    {
        // The fake clock runs fast, so earlier sessions have expired.
        using var response = await Cluster.RequestAsync(
            method,
            path,
            body,
            (await Cluster.Server.SignInDirectlyAsync()).Access
        );
        var text = await response.Content.ReadAsStringAsync(Cancellation);
        Assert.True(expected == response.StatusCode, $"{method} {path}: {response.StatusCode} {text}");
        return text.Length == 0 ? default : JsonElement.Parse(text);
    }

    /// <summary>Advances the clock in steps of seconds until the condition holds.</summary>
    public Task WaitUntilAsync(Func<bool> condition, string description, double step = 1) =>
        Cluster.Server.Time.RunUntilAsync(condition, TimeSpan.FromSeconds(step), () =>
            $"Timed out waiting for {description}. Now {Now:HH:mm:ss}; {DescribeState()}"
        );

    /// <summary>Opens an incident's proposal as a user would, and approves the current plan.</summary>
    public async Task ApproveAsync(string incident, string? keyword = null) =>
        await DecideAsync(await PlanAsync(incident), keyword);

    /// <returns>The ID of the pending approval.</returns>
    public async Task<string> PlanAsync(string incident) =>
        (await Tools.WithClockAsync(SendAsync(HttpMethod.Post, $"/api/incidents/{incident}/plan")))
            .GetProperty("approvalId")
            .GetString()!;

    public async Task DecideAsync(string approval, string? keyword = null)
    {
        var (status, response) = await Tools.SendAsync(
            JsonSerializer.Serialize(new { decision = "approve", keyword }),
            (await Cluster.Server.SignInDirectlyAsync()).Access,
            $"/api/approvals/{approval}/decide",
            respondAsync: true
        );
        Assert.True(status is HttpStatusCode.OK, $"{status} {response}");
    }

    /// <summary>Restarts the server, and waits until it has loaded its stores and evaluated the clusters.</summary>
    public async Task RestartAsync()
    {
        await Cluster.RestartAsync();
        await WaitUntilAsync(() => Incidents.Error is null && HasEvaluatedAll(), "an evaluation of the clusters");
    }

    /// <summary>Advances the clock by the given time, in steps.</summary>
    public Task AdvanceAsync(TimeSpan time, double step = 1) =>
        Cluster.Server.Time.RunForAsync(time, TimeSpan.FromSeconds(step));

    /// <summary>Advances the clock by hours, in large steps.</summary>
    public Task FastForwardAsync(TimeSpan time) => AdvanceAsync(time, step: 10);

    /// <summary>Waits until the target's newest incident matches the predicate, and returns it.</summary>
    public async Task<Incident> WaitForIncidentAsync(
        string target,
        Func<Incident, bool> predicate,
        string? cluster = null,
        double step = 1
    )
    {
        Incident? found = null;
        await WaitUntilAsync(
            () => (found = LatestIncident(target, cluster)) is { } incident && predicate(incident),
            $"a matching incident for {target}",
            step
        );
        return found!;
    }

    public Incident? LatestIncident(string target, string? cluster = null) =>
        ListIncidents(cluster).FirstOrDefault(i => i.Target == target);

    /// <summary>Returns the incidents, newest first.</summary>
    public IReadOnlyList<Incident> ListIncidents(string? cluster = null) =>
        Incidents.Entries.ListAsync(cluster ?? Lab, null, null, 500, Cancellation).GetAwaiter().GetResult();

    /// <summary>Returns the types of an incident's events, without the prefix.</summary>
    public async Task<IReadOnlyList<string>> GetEventTypesAsync(string id) =>
        [
            .. (await SendAsync(HttpMethod.Get, $"/api/incidents/{id}"))
                .GetProperty("events")
                .EnumerateArray()
                .Select(e => e.GetProperty("type").GetString()!["incident.".Length..]),
        ];

    /// <summary>Returns the actor of every call of the tool in the audit log.</summary>
    public async Task<IReadOnlyList<string>> GetToolCallersAsync(string tool = "start_vm") =>
        [
            .. (await SendAsync(HttpMethod.Get, "/api/audit?limit=500"))
                .GetProperty("items")
                .EnumerateArray()
                .Where(r => r.GetProperty("tool").GetString() == tool && r.GetProperty("part").GetString() == "intent")
                .Select(r => r.GetProperty("actor").GetString()!),
        ];

    public string DescribeState() =>
        string.Join(
            "; ",
            Cluster
                .Clusters.All.SelectMany(c => ListIncidents(c.Key))
                .Select(i =>
                    $"{i.Cluster} {i.Target} {i.State} {i.Blocked} {string.Join(", ", i.Attempts.Select(a => a.Outcome))}"
                )
        ) + $" alerts: {string.Join(", ", Alerts.Active.Select(a => $"{a.Cluster} {a.Kind} {a.Target}"))}";

    /// <summary>Returns the IDs of the guests that the server sees as running.</summary>
    public string RunningGuests(string cluster) =>
        string.Join(
            ' ',
            Cluster
                .Clusters.Find(cluster)!
                .Current.View.Guests.Where(g => g.Status is GuestStatus.Running)
                .Select(g => g.Vmid)
        );

    public async ValueTask DisposeAsync()
    {
        try
        {
            foreach (var (cluster, running) in _otherClusters)
            {
                Assert.Equal(
                    (cluster, running, ""),
                    (
                        cluster,
                        RunningGuests(cluster),
                        string.Join("; ", ListIncidents(cluster).Select(i => $"{i.Kind} {i.Target}: {i.Summary}"))
                    )
                );
            }

            await AssertStoresAreConsistentAsync();
        }
        finally
        {
            await _tools.DisposeAsync();
        }
    }

    /// <summary>
    /// Asserts that the in-memory records, the database rows and a rebuild from the event log are identical.
    /// </summary>
    private async Task AssertStoresAreConsistentAsync()
    {
        var services = Cluster.Server.Services;
        foreach (
            var writer in (IHostedService[])
                [
                    services.GetRequiredService<ClusterMonitor>(),
                    services.GetRequiredService<IncidentReconciler>(),
                    services.GetRequiredService<InvestigationWorker>(),
                ]
        )
        {
            await writer.StopAsync(Cancellation);
        }

        // A step that was running when its worker stopped can continue until the server is disposed.
        var (alertStore, incidentStore) = (Alerts.Entries, Incidents.Entries);
        await Cluster.Server.DisposeAsync();
        using (
            var connection = new SqliteConnection($"Data Source={Cluster.Folder.File("data/jarvis.db")};Pooling=False")
        )
        {
            connection.Open();
            Assert.Equal(
                SerializeOpenEntries(alertStore, AlertStore.Projection),
                ReadOpenRows(AlertStore.Projection.Family)
            );
            Assert.Equal(
                SerializeOpenEntries(incidentStore, IncidentStore.Projection),
                ReadOpenRows(IncidentStore.Projection.Family)
            );
            Assert.Equal(
                alertStore.Unfiltered.ListStored().Select(a => a.ProblemId).Distinct().Order(StringComparer.Ordinal),
                ProjectionTable
                    .ListOpen(connection, ProblemStore.Family)
                    .Select(r => r.Id)
                    .Order(StringComparer.Ordinal)
            );

            IEnumerable<string> ReadOpenRows(string family) =>
                ProjectionTable.ListOpen(connection, family).Select(row => row.Data).Order(StringComparer.Ordinal);
        }

        var rebuilt = await CliRun.ExecuteAsync("rebuild", "--data", Cluster.Folder.File("data"));
        Assert.Equal((0, ""), (rebuilt.Code, rebuilt.Error));
        Assert.Equal(3, rebuilt.Output.Split("all matched the event log").Length - 1);

        static IEnumerable<string> SerializeOpenEntries<T>(EventSourcedStore<T> store, Projection<T> projection)
            where T : class, IProjectedEntry<T> =>
            [
                .. store
                    .Unfiltered.ListStored()
                    .Select(e => JsonSerializer.Serialize(e, projection.TypeInfo))
                    .Order(StringComparer.Ordinal),
            ];
    }

    /// <summary>Sends no request, so that a test of the monitor alone builds no routes.</summary>
    private async Task SetLevelAsync(string cluster, int level)
    {
        var services = Cluster.Server.Services;
        await services
            .GetRequiredService<RemediationRuleStore>()
            .UpdateRulesAsync(
                cluster,
                version: null,
                rules => rules with { Level = level },
                "admin",
                $"admin set automatic fixes for {cluster} to level {level}.",
                Cancellation
            );
        services.GetRequiredService<RemediationEngine>().RecheckAll();
    }

    private bool HasEvaluatedAll() =>
        Cluster.Clusters.All.All(c =>
            Cluster.Server.Services.GetRequiredService<MonitorStateRegistry>().GetLastEvaluatedAt(c) is not null
        );
}
