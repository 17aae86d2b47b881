using System.Net;
using System.Text.Json;
using Jarvis.Integrations.Clusters;
using Jarvis.Monitoring.Problems;
using Jarvis.Platform.Auth;
using Jarvis.Platform.Core;
using Jarvis.Server.Tests.Operations;
using Microsoft.Extensions.DependencyInjection;

namespace Jarvis.Server.Tests.Monitoring.Problems;

/// <summary>Service checks in the whole server, against the simulator and loopback servers.</summary>
[WithWorkers(WorkerGroups.AllButMonitor)]
public sealed class ServiceCheckScenarioTests
{
    private const string Route = "/api/service-checks";
    private static readonly DateTimeOffset Expiry = new(2040, 1, 1, 0, 0, 0, TimeSpan.Zero);

    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    [Fact]
    [CoversTools("get_service_checks")]
    public async Task Only_a_signed_in_administrator_defines_a_check_and_sees_its_address()
    {
        await using var services = await LoopbackServices.StartAsync(Expiry, Cancellation);
        await using var rig = await RemediationRig.StartAsync(level: 1);
        var settings = new
        {
            name = "Web",
            kind = "http",
            target = $"{services.Http}?token=private",
        };
        var id = await AddAsync(rig, 100, settings);
        await rig.SendAsync(HttpMethod.Post, Route, new { vmid = 100, settings }, HttpStatusCode.Conflict);
        await rig.SendAsync(HttpMethod.Post, Route, new { vmid = 999, settings }, HttpStatusCode.NotFound);
        await rig.SendAsync(HttpMethod.Put, $"{Route}/{id}", settings with { target = "x" }, HttpStatusCode.BadRequest);

        var run = await rig.SendAsync(HttpMethod.Post, $"{Route}/{id}/run");
        Assert.Equal("passing", run.GetProperty("status").GetString());
        Assert.Equal(60, run.GetProperty("settings").GetProperty("intervalSeconds").GetInt32());

        await rig.Cluster.Server.AddAccountAsync("olga", AccountRole.Operator, TestServer.Password);
        var keyRequest = new
        {
            name = "robot",
            role = "operator",
            ceiling = "green",
        };
        var key = await rig.SendAsync(HttpMethod.Post, "/api/keys", keyRequest, HttpStatusCode.Created);
        var operatorToken = (await rig.Cluster.Server.SignInAsync("olga")).Access;
        foreach (var bearer in (string[])[operatorToken, key.GetProperty("secret").GetString()!])
        {
            using var created = await rig.Cluster.RequestAsync(
                HttpMethod.Post,
                Route,
                new { vmid = 102, settings },
                bearer
            );
            using var changed = await rig.Cluster.RequestAsync(HttpMethod.Put, $"{Route}/{id}", settings, bearer);
            using var deleted = await rig.Cluster.RequestAsync(HttpMethod.Delete, $"{Route}/{id}", null, bearer);
            Assert.All([created, changed, deleted], r => Assert.Equal(HttpStatusCode.Forbidden, r.StatusCode));
        }

        using var listed = await rig.Cluster.RequestAsync(HttpMethod.Get, Route, null, operatorToken);
        var tool = await rig.Tools.ReadAsync("get_service_checks", new { guest = "web" }, operatorToken);
        foreach (var text in (string[])[await listed.Content.ReadAsStringAsync(Cancellation), tool.GetRawText()])
        {
            Assert.Contains("\"passing\"", text, StringComparison.Ordinal);
            Assert.DoesNotContain("private", text, StringComparison.Ordinal);
        }

        await rig.SendAsync(HttpMethod.Delete, $"{Route}/{id}", null, HttpStatusCode.NoContent);
        await rig.SendAsync(HttpMethod.Get, $"{Route}/{id}/history", null, HttpStatusCode.NotFound);
    }

    [Fact]
    [Trait(TestLevel.Name, TestLevel.Full)]
    public async Task A_failing_service_opens_an_incident_that_survives_a_restart_and_resolves()
    {
        await using var services = await LoopbackServices.StartAsync(Expiry, Cancellation);
        await using var rig = await RemediationRig.StartAsync(level: 1);
        var id = await AddAsync(
            rig,
            102,
            new
            {
                name = "Web",
                kind = "http",
                target = services.Http,
                intervalSeconds = 10,
            }
        );
        await rig.SendAsync(HttpMethod.Post, $"{Route}/{id}/run");

        services.Status = 503;
        var incident = await rig.WaitForIncidentAsync("guest/102", i => i.Kind is AlertKinds.ServiceDown);
        await rig.RestartAsync();
        await rig.AdvanceAsync(TimeSpan.FromSeconds(20));
        Assert.Contains(rig.Alerts.Active, a => a.Id == incident.Alerts[0]);

        services.Status = 200;
        await rig.WaitForIncidentAsync("guest/102", i => i.Id == incident.Id && i.State is IncidentState.Resolved);
        var history = (await rig.SendAsync(HttpMethod.Get, $"{Route}/{id}/history")).Deserialize(
            ServiceChecksJson.Default.ServiceCheckHistory
        )!;
        Assert.InRange(history.Hours.Sum(h => h.Failed), 3, int.MaxValue);
        Assert.Equal(ServiceCheckStatus.Passing, history.Changes[0].Status);
        Assert.Contains(history.Changes, c => c.Message is "HTTP status 503.");
    }

    [Theory]
    [Trait(TestLevel.Name, TestLevel.Full)]
    [InlineData("guest-crash", "102", "guest/102")]
    [InlineData("node-off", "pve2", "node/pve2")]
    public async Task A_failing_service_joins_the_incident_of_its_outage(
        string fault,
        string faultTarget,
        string target
    )
    {
        await using var services = await LoopbackServices.StartAsync(Expiry, Cancellation);
        await using var rig = await RemediationRig.StartAsync(level: 1);
        await AddAsync(
            rig,
            102,
            new
            {
                name = "Web",
                kind = "http",
                target = services.Http,
            }
        );

        services.Status = 503;
        await rig.FaultAsync(fault, faultTarget);
        var incident = await rig.WaitForIncidentAsync(target, i =>
            rig.Alerts.Active.Any(a => a.Kind is AlertKinds.ServiceDown && i.Alerts.Contains(a.Id))
        );

        Assert.Equal(incident.Alerts[0], rig.Alerts.Active.Single(a => a.Kind is AlertKinds.ServiceDown).Cause);
        Assert.DoesNotContain(rig.ListIncidents(), i => i.Kind is AlertKinds.ServiceDown);
    }

    [Fact]
    public async Task Units_and_containers_are_checked_through_the_guest_agent()
    {
        await using var rig = await RemediationRig.StartAsync(level: 1);
        await AddAsync(
            rig,
            100,
            new
            {
                name = "Unit",
                kind = "systemd",
                target = "nginx",
            }
        );
        await AddAsync(
            rig,
            100,
            new
            {
                name = "App",
                kind = "docker",
                target = "app",
            }
        );
        await AddAsync(
            rig,
            100,
            new
            {
                name = "Paused",
                kind = "docker",
                target = "old",
                enabled = false,
            }
        );
        await AddAsync(
            rig,
            101,
            new
            {
                name = "Unit",
                kind = "systemd",
                target = "unbound",
            }
        );
        var checks = rig.Cluster.Server.Services.GetRequiredService<IGuestServiceChecks>();

        Assert.Equal(["App", "Unit"], (await checks.ListAsync(rig.Lab, 100, Cancellation)).Select(c => c.Name));
        Assert.Empty(await checks.ListAsync(rig.Lab, 102, Cancellation));
        Assert.Equal([ServiceCheckStatus.Passing, ServiceCheckStatus.Passing], await RunAsync(100));
        await rig.FaultAsync("guest-service-down", "100");
        Assert.Equal([ServiceCheckStatus.Failing, ServiceCheckStatus.Failing], await RunAsync(100));
        // The container's node has no SSH.
        Assert.Equal([ServiceCheckStatus.Unknown], await RunAsync(101));

        async Task<IEnumerable<ServiceCheckStatus>> RunAsync(int vmid) =>
            (await rig.Tools.WithClockAsync(checks.RunAsync(rig.Lab, vmid, Cancellation))).Select(r => r.Status);
    }

    [Fact]
    [Trait(TestLevel.Name, TestLevel.Full)]
    public async Task Checks_in_a_VM_leave_the_polling_budget_to_health_checks()
    {
        const int maxCallsPerMinute = 30;
        await using var rig = await ToolRig.StartAsync();
        var services = rig.Cluster.Server.Services;
        var registry = services.GetRequiredService<ServiceCheckRegistry>();
        for (var i = 0; i < ServiceCheckRegistry.MaxPerGuest; i++)
        {
            await registry.AddAsync("lab1", 100, new($"Unit {i}", ServiceCheckKind.Systemd, "nginx"), Cancellation);
        }

        var checks = services.GetRequiredService<IGuestServiceChecks>();
        var runs = await rig.WithClockAsync(checks.RunAsync("lab1", 100, Cancellation));

        Assert.Equal(ServiceCheckRegistry.MaxPerGuest, runs.Count);
        var budget = services.GetRequiredService<ClusterClients>().Find(rig.Cluster.Clusters.Only!)!.Budget;
        Assert.InRange(budget.CallsInLastMinute, 0, maxCallsPerMinute);
    }

    [Fact]
    [Trait(TestLevel.Name, TestLevel.Full)]
    public async Task A_container_is_checked_over_SSH_to_its_node()
    {
        await using var rig = await HostRig.StartAsync();
        var services = rig.Tools.Cluster.Server.Services;
        var log = Path.Combine(rig.Host.StubFolder, "arguments");
        var registry = services.GetRequiredService<ServiceCheckRegistry>();
        await registry.AddAsync("lab1", 101, new("App", ServiceCheckKind.Docker, "app"), Cancellation);

        Assert.Equal(ServiceCheckStatus.Passing, await RunAsync("echo 'running healthy'"));
        Assert.Equal(
            "exec|101|--|timeout|10|docker|container|inspect|--format|"
                + "{{.State.Status}} {{if .State.Health}}{{.State.Health.Status}}{{end}}|app|",
            await File.ReadAllTextAsync(log, Cancellation)
        );
        Assert.Equal(ServiceCheckStatus.Failing, await RunAsync("echo 'Error: No such container: app' >&2; exit 1"));
        Assert.Equal(ServiceCheckStatus.Unknown, await RunAsync("echo \"container '101' not running!\" >&2; exit 255"));

        async Task<ServiceCheckStatus> RunAsync(string script)
        {
            rig.Host.AddStub("pct", $"printf '%s|' \"$@\" > {log}; {script}");
            var checks = services.GetRequiredService<IGuestServiceChecks>();
            return Assert.Single(await checks.RunAsync("lab1", 101, Cancellation)).Status;
        }
    }

    [Fact]
    [Trait(TestLevel.Name, TestLevel.Full)]
    public async Task History_is_limited_and_is_deleted_with_its_cluster()
    {
        await using var rig = await RemediationRig.StartAsync(level: 1);
        await rig.Cluster.AddAsync("extra", await rig.Cluster.SimulateAsync(9));
        var settings = new
        {
            name = "Unit",
            kind = "systemd",
            target = "nginx",
            enabled = false,
        };
        var id = await AddAsync(rig, 100, settings, "extra");
        var history = rig.Cluster.Server.Services.GetRequiredService<ServiceCheckHistoryStore>();

        history.Record(id, ProbeResult.Fail("Expired."), rig.Now.AddDays(-31), isChange: false);
        for (var i = 0; i < 150; i++)
        {
            history.Record(id, ProbeResult.Pass($"Run {i}.") with { DurationMs = 4 }, rig.Now, isChange: true);
            await history.ReadAsync(id, Cancellation);
        }

        var stored = await history.ReadAsync(id, Cancellation);
        var hour = Assert.Single(stored.Hours);
        Assert.Equal((150, 0, 4d), (hour.Passed, hour.Failed, hour.AverageMs));
        Assert.Equal((100, "Run 149."), (stored.Changes.Count, stored.Changes[0].Message));

        await rig.SendAsync(HttpMethod.Delete, "/api/clusters/extra", null, HttpStatusCode.NoContent);
        var store = rig.Cluster.Server.Services.GetRequiredService<Documents<ServiceCheck>>();
        while ((await store.ListAsync(Cancellation)).Count > 0)
        {
            await rig.AdvanceAsync(TimeSpan.FromSeconds(5));
        }

        Assert.Empty((await history.ReadAsync(id, Cancellation)).Hours);
    }

    [Fact]
    [Trait(TestLevel.Name, TestLevel.Full)]
    public async Task A_check_that_throws_stays_a_failing_job_beside_another_cluster()
    {
        const string job = "service checks";
        await using var rig = await RemediationRig.StartAsync(level: 1, clusterCount: 2, adjust: builder =>
            builder.Services.AddSingleton<ISimulatedServices>(new ThrowingServices())
        );
        var supervisor = rig.Cluster.Server.Services.GetRequiredService<WorkerSupervisor>();
        var settings = new
        {
            name = "Unit",
            kind = "systemd",
            target = "nginx",
        };
        var id = await AddAsync(rig, 100, settings, "lab1");
        await rig.WaitUntilAsync(() => supervisor.FailingJobs.Contains(job), "the failure of the check");

        // The worker ticks several times, but does not run the check again.
        await rig.AdvanceAsync(TimeSpan.FromSeconds(20));
        Assert.Contains(job, supervisor.FailingJobs);

        await rig.SendAsync(HttpMethod.Delete, $"{Route}/{id}", null, HttpStatusCode.NoContent);
        await rig.WaitUntilAsync(() => !supervisor.FailingJobs.Contains(job), "the end of the failure");
    }

    private static async Task<string> AddAsync(RemediationRig rig, int vmid, object settings, string? cluster = null) =>
        (
            await rig.SendAsync(
                HttpMethod.Post,
                Route,
                new
                {
                    cluster,
                    vmid,
                    settings,
                },
                HttpStatusCode.Created
            )
        ).GetProperty("id").GetString()!;

    private sealed class ThrowingServices : ISimulatedServices
    {
        public bool? AreUp(string cluster, int vmid) => throw new InvalidOperationException("The probe is broken.");
    }
}
