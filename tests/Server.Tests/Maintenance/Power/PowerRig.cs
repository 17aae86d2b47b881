using System.Globalization;
using System.Net;
using System.Text.Json;
using Jarvis.Integrations.Clusters;
using Jarvis.Maintenance.Power;
using Jarvis.Operations.Nodes;
using Jarvis.Platform.Events;
using Jarvis.Server.Tests.Integrations.Clusters;
using Jarvis.Server.Tests.Operations;
using Jarvis.Simulator;
using Jarvis.Simulator.Nut;
using Microsoft.Extensions.DependencyInjection;

namespace Jarvis.Server.Tests.Maintenance.Power;

/// <summary>
/// The server on three simulated Ceph nodes with the HA guest web (100). Wake-on-LAN goes to the simulator on loopback.
/// The UPS is the simulator's, or a real NUT server.
/// </summary>
internal sealed class PowerRig(ToolRig tools, NutRig? nut) : IAsyncDisposable
{
    public const string Key = "lab1";
    private static readonly TimeSpan ClockStep = TimeSpan.FromSeconds(2);
    private static readonly TimeSpan MaxDuration = TimeSpan.FromHours(1);

    private string? _powerCut;

    public ToolRig Tools => tools;

    public SimulatorHost Simulator => tools.Cluster.Simulators[0];

    /// <summary>The simulator's state when the rig was started.</summary>
    public IReadOnlyList<string> Before { get; private set; } = [];

    /// <summary>The cluster whose sequences the rig reads.</summary>
    public string ClusterKey { get; init; } = Key;

    public string UpsKey { get; private set; } = "";

    public IServiceProvider Services => tools.Cluster.Server.Services;

    private TestClock Time => tools.Cluster.Server.Time;

    public static async Task<PowerRig> StartAsync(
        bool withRealNut = false,
        bool withMonitor = false,
        string? version = null
    )
    {
        var nut = withRealNut ? await NutRig.StartAsync() : null;
        var wakePort = TestPorts.Next();
        var cluster = await ClusterRig.StartAsync(
            [1],
            [
                ("Auth:AccessMinutes", "60"),
                ("Safety:PlanSeconds", "40"),
                ("Wake:Nodes:0:Address", "127.0.0.1"),
                ("Wake:Nodes:0:Port", wakePort.ToString(CultureInfo.InvariantCulture)),
            ],
            scenario: new()
            {
                Scenario = "three-nodes",
                Version = version,
                WakePort = wakePort,
                NutPort = 0,
            },
            workers: WorkerGroups.Automation
                | WorkerGroups.Notifications
                | (withMonitor ? WorkerGroups.Monitoring : WorkerGroups.Incidents)
        );
        var rig = new PowerRig(new() { Cluster = cluster }, nut);
        await rig.Tools.SetKeywordAsync();
        await SimulatedState.PrepareAsync(rig.Simulator);
        rig.Before = SimulatedState.Describe(rig.Simulator);

        var ups = new
        {
            name = "Rack UPS",
            host = "127.0.0.1",
            port = nut?.Port ?? rig.Simulator.Nut!.Port,
            upsName = nut is null ? NutHost.UpsName : NutRig.UpsName,
            cluster = Key,
        };
        rig.UpsKey = (await rig.SendAsync(HttpMethod.Post, "/api/ups", ups, HttpStatusCode.Created))
            .GetProperty("key")
            .GetString()!;
        return rig;
    }

    public async Task<JsonElement> SendAsync(HttpMethod method, string path, object? body, HttpStatusCode expected)
    {
        using var response = await tools.WithClockAsync(tools.Cluster.RequestAsync(method, path, body));
        var text = await response.Content.ReadAsStringAsync(ToolRig.Cancellation);
        Assert.True(response.StatusCode == expected, $"{method} {path}: {response.StatusCode} {text}");
        return text.Length == 0 ? default : JsonElement.Parse(text);
    }

    /// <summary>Approves a call, and returns its answer once the run has ended.</summary>
    public async Task<JsonElement> RunAsync(string tool, object? args = null) =>
        await tools.WaitForRunAsync(await tools.ApproveAsync(tool, args ?? new { }), ClockStep);

    /// <summary>Approves a call that must complete with a verified result.</summary>
    public async Task<JsonElement> CompleteAsync(string tool, object? args = null) =>
        await tools.WaitForSuccessAsync(await RunAsync(tool, args));

    /// <summary>Sets up a plan that stops ci (104) after a minute, shuts down at 40%, and starts after a minute.</summary>
    public async Task SetUpPlanAsync(bool isArmed = true)
    {
        var settings = new
        {
            ups = UpsKey,
            early_guests = (int[])[104],
            early_after_minutes = 1,
            start_after_minutes = 1,
        };
        await CompleteAsync("set_power_plan", new { settings });
        if (isArmed)
        {
            await SendAsync(HttpMethod.Patch, "/api/power/plan", new { mode = "armed" }, HttpStatusCode.NoContent);
        }
    }

    /// <summary>Cuts the power. The battery is large enough that only the given charge decides.</summary>
    public async Task CutPowerAsync(int charge)
    {
        if (nut is not null)
        {
            await nut.SetAsync("OB DISCHRG", charge, runtime: 3000);
            return;
        }

        var earlier = _powerCut;
        _powerCut = await tools.FaultAsync(
            "power-cut",
            "cluster",
            ("charge", $"{charge}"),
            ("runtime", "36000"),
            ("recharge", "60")
        );
        await Simulator.RemoveFaultAsync(earlier ?? "", ToolRig.Cancellation);
    }

    public Task RestorePowerAsync() =>
        nut?.SetAsync("OL", charge: 100, runtime: 3000) ?? Simulator.RemoveFaultAsync(_powerCut!, ToolRig.Cancellation);

    public Task LoseContactAsync() => nut?.StopDriverAsync() ?? tools.FaultAsync("ups-no-contact", "cluster");

    /// <summary>The newest sequence, or null.</summary>
    public async Task<PowerSequence?> FindSequenceAsync() =>
        (
            await Services.GetRequiredService<PowerSequenceStore>().ListAsync(ClusterKey, ToolRig.Cancellation)
        ).FirstOrDefault();

    public Task WaitForStepAsync(PowerSequenceStep step) =>
        AdvanceUntilAsync(async () => (await FindSequenceAsync())?.Step == step);

    /// <summary>Waits until the newest sequence is in this state, and no run works on it.</summary>
    public async Task<PowerSequence> WaitForStateAsync(PowerSequenceState state)
    {
        await AdvanceUntilAsync(async () =>
            (await FindSequenceAsync())?.State == state
            && !Services.GetRequiredService<LongRunTracker>().IsRunning(ClusterRuns.PowerSequence, ClusterKey)
        );
        return (await FindSequenceAsync())!;
    }

    /// <summary>Waits for the end of the start, and for HA to act if it were going to.</summary>
    public async Task<PowerSequence> AssertAllComesBackAsync()
    {
        var sequence = await WaitForStateAsync(PowerSequenceState.Completed);
        await AdvanceAsync(TimeSpan.FromSeconds(30));
        Assert.Empty(sequence.StartProblems);
        Assert.Equal(Before, SimulatedState.Describe(Simulator));
        SimulatedState.AssertNothingWasLost(Simulator);
        return sequence;
    }

    public async Task<List<string>> ListEventsAsync(string type)
    {
        var page = await Services.GetRequiredService<EventLog>().ReadAsync(new() { Type = type }, ToolRig.Cancellation);
        return [.. page.Items.Select(row => row.Event.Summary)];
    }

    public Task AdvanceAsync(TimeSpan duration)
    {
        var end = Time.GetUtcNow() + duration;
        return AdvanceUntilAsync(() => Task.FromResult(Time.GetUtcNow() >= end));
    }

    public async Task AdvanceUntilAsync(Func<Task<bool>> condition)
    {
        var startedAt = Time.GetUtcNow();
        await Time.WaitUntilIdleAsync();
        while (true)
        {
            if (await condition())
            {
                return;
            }

            if (Time.GetUtcNow() - startedAt > MaxDuration)
            {
                Assert.Fail($"The condition was never met: {JsonSerializer.Serialize(await FindSequenceAsync())}");
            }

            await Time.StepAsync(ClockStep);
        }
    }

    public async ValueTask DisposeAsync()
    {
        await tools.DisposeAsync();
        if (nut is not null)
        {
            await nut.DisposeAsync();
        }
    }
}
