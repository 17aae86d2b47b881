using System.Net;
using System.Text.Json;
using Jarvis.Integrations.Clusters;
using Jarvis.Monitoring.Problems;
using Jarvis.Platform.Core;
using Jarvis.Server.Tests.Integrations.Clusters;
using Jarvis.Server.Tests.Operations;
using Jarvis.Simulator;
using Microsoft.Extensions.DependencyInjection;

namespace Jarvis.Server.Tests.Monitoring.Problems;

/// <summary>Runs the periodic checks against a simulated cluster on demand, without waiting for their timers.</summary>
internal sealed class CheckHarness(ClusterRig rig, LiveCluster cluster, SimulatorHost simulator) : IAsyncDisposable
{
    /// <summary>Long enough for the next ten-second update of /cluster/resources.</summary>
    public static readonly TimeSpan ListCycle = TimeSpan.FromSeconds(11);

    private PeriodicChecks? _checks;

    public ClusterRig Rig => rig;

    public LiveCluster Cluster => cluster;

    public SimulatorHost Simulator => simulator;

    public ToolRig Tools { get; } = new() { Cluster = rig, Simulator = rig.Simulators.IndexOf(simulator) };

    public IReadOnlyList<UncheckedItem> Unchecked => Get<UncheckedItems>().List(cluster);

    public static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    public static async Task<CheckHarness> StartAsync()
    {
        var rig = await ClusterRig.StartAsync([1], [], workers: WorkerGroups.Incidents);
        return new(rig, rig.Clusters.Only!, rig.Simulators[0]);
    }

    public static async Task<CheckHarness> StartAsync(string scenario, int? nodes = null, int? guests = null)
    {
        var rig = await ClusterRig.StartAsync([], [], workers: WorkerGroups.Incidents);
        var options = new SimulatorOptions
        {
            Scenario = scenario,
            Nodes = nodes,
            Guests = guests,
            Listen = new(IPAddress.Loopback, 0),
            UnauthorizedDelay = TimeSpan.Zero,
            KeepAliveTimeout = TestTimeout.Hang,
        };
        var simulator = await SimulatorHost.StartAsync(options, rig.Server.Time, Cancellation);
        rig.Simulators.Add(simulator);
        return new(rig, await rig.AddAsync("lab1", simulator), simulator);
    }

    public T Get<T>()
        where T : notnull => rig.Server.Services.GetRequiredService<T>();

    public Task<string> FaultAsync(string kind, string target, params (string Name, string Value)[] parameters) =>
        simulator.AddFaultAsync(kind, target, parameters.ToDictionary(p => p.Name, p => p.Value), Cancellation);

    /// <summary>Advances the clock and polls the cluster.</summary>
    public async Task<ClusterView> AdvanceAsync(TimeSpan time)
    {
        rig.Server.Time.Advance(time);
        await cluster.RefreshAsync();
        return cluster.Current.View;
    }

    /// <summary>Runs the backup checks and the five-minute checks.</summary>
    public Task<IReadOnlyList<AlertCondition>> RunRoutineAsync() => RunAsync(CheckTier.Routine);

    /// <summary>Runs the backup checks and the half-hourly checks.</summary>
    public Task<IReadOnlyList<AlertCondition>> RunBackgroundAsync() => RunAsync(CheckTier.Background);

    public async Task ReadFileSystemsAsync()
    {
        Get<WriteAccess>().ExemptFromPollingBudget(cluster);
        await Get<GuestFileSystems>().RefreshAsync(cluster, Cancellation);
    }

    /// <summary>Evaluates the thresholds often enough for every lasting problem to be reported.</summary>
    public IReadOnlyList<AlertCondition> EvaluateThresholds(params IReadOnlyList<Alert> active)
    {
        var thresholdEvaluator = new ThresholdEvaluator(cluster.Key, active, vmid =>
            Get<GuestFileSystems>().GetUsage(cluster, vmid)
        );
        IReadOnlyList<AlertCondition> found = [];
        for (var evaluation = 0; evaluation < 5; evaluation++)
        {
            found = thresholdEvaluator.Evaluate(
                cluster.Current.View,
                new(),
                new EvaluationContext(TimeSpan.FromSeconds(32 * evaluation), rig.Server.Time.GetUtcNow())
            )!;
        }

        return found;
    }

    public async Task<string> ChatAsync(string message)
    {
        using var response = await rig.RequestAsync(HttpMethod.Post, "/api/chat", new { message });
        return JsonElement
            .Parse(await response.Content.ReadAsStringAsync(Cancellation))
            .GetProperty("text")
            .GetString()!;
    }

    public ValueTask DisposeAsync() => rig.DisposeAsync();

    private async Task<IReadOnlyList<AlertCondition>> RunAsync(CheckTier tier)
    {
        // Exempt from the call budget, which would wait for the fake clock.
        Get<CheckPacing>().BeginBurst(cluster);
        _checks ??= new(cluster, ServerTypes.CreateAll<IAlertCheck>(rig.Server.Services), [], rig.Server.Time);
        Assert.Empty(await _checks.RunAsync(CheckTier.Frequent, new(), Cancellation));
        Assert.Empty(await _checks.RunAsync(tier, new(), Cancellation));
        return _checks.Conditions;
    }
}
