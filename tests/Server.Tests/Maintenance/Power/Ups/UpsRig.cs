using System.Net;
using System.Text.Json;
using Jarvis.Maintenance.Power;
using Jarvis.Monitoring.Problems;
using Jarvis.Server.Tests.Integrations.Clusters;
using Jarvis.Server.Tests.Operations;
using Jarvis.Simulator;
using Jarvis.Simulator.Nut;
using Microsoft.Extensions.DependencyInjection;

namespace Jarvis.Server.Tests.Maintenance.Power;

/// <summary>The server on a simulated cluster with a NUT server. A UPS is polled only when the test says so.</summary>
internal sealed class UpsRig(ClusterRig cluster, NutHost nut) : IAsyncDisposable
{
    public ToolRig Tools { get; } = new() { Cluster = cluster };

    public ClusterRig Cluster => cluster;

    public SimulatorHost Simulator => cluster.Simulators[0];

    public int Port => nut.Port;

    public UpsStatus Status => Assert.Single(cluster.Server.Services.GetRequiredService<IUpsStatusSource>().All);

    public static async Task<UpsRig> StartAsync()
    {
        var cluster = await ClusterRig.StartAsync(
            [1],
            [],
            builder =>
            {
                TestWorkers.Remove<UpsMonitor>(builder);

                // An incident keeps its problem open until a tick that the test does not control.
                TestWorkers.Remove<IncidentReconciler>(builder);
            },
            workers: WorkerGroups.Incidents | WorkerGroups.Notifications
        );
        return new(cluster, new(cluster.Simulators[0].Cluster, 0));
    }

    /// <summary>Adds the simulated UPS, unless a request for another one is given.</summary>
    public Task<JsonElement> AddAsync(object? request = null) =>
        SendAsync(
            HttpMethod.Post,
            "/api/ups",
            request
                ?? new
                {
                    name = "Rack",
                    host = "127.0.0.1",
                    port = Port,
                    cluster = "lab1",
                },
            HttpStatusCode.Created
        );

    public async Task<JsonElement> SendAsync(HttpMethod method, string path, object? body, HttpStatusCode expected)
    {
        using var response = await cluster.RequestAsync(method, path, body);
        var text = await response.Content.ReadAsStringAsync(ToolRig.Cancellation);
        Assert.True(response.StatusCode == expected, $"{method} {path}: {response.StatusCode} {text}");
        return text.Length == 0 ? default : JsonElement.Parse(text);
    }

    public Task<string> FaultAsync(string kind, params (string Name, string Value)[] parameters) =>
        Simulator.AddFaultAsync(kind, "cluster", parameters.ToDictionary(), ToolRig.Cancellation);

    /// <summary>Advances the clock by five seconds before each poll. Returns the kinds of the UPS's open problems.</summary>
    public async Task<string> PollAsync(int times = 1)
    {
        for (var poll = 0; poll < times; poll++)
        {
            cluster.Server.Time.Advance(TimeSpan.FromSeconds(5));
            await cluster.Server.Services.GetRequiredService<UpsMonitor>().PollAsync(ToolRig.Cancellation);
        }

        var problems = (await cluster.RequestAsync("/api/problems?cluster=lab1")).GetProperty("items");
        var kinds = problems.EnumerateArray().Select(problem => problem.GetProperty("kind").ToString());
        return string.Join(", ", kinds.Where(UpsConditions.Kinds.Contains));
    }

    public async Task<string> ScrapeAsync()
    {
        using var response = await cluster.RequestAsync(HttpMethod.Get, "/metrics");
        return await response.Content.ReadAsStringAsync(ToolRig.Cancellation);
    }

    public async ValueTask DisposeAsync()
    {
        await nut.DisposeAsync();
        await cluster.DisposeAsync();
    }
}
