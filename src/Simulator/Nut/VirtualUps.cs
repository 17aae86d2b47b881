using System.Globalization;
using Jarvis.Simulator.Engine;
using Jarvis.Simulator.Faults;

namespace Jarvis.Simulator.Nut;

/// <summary>
/// The UPS that powers all nodes. Its battery drains with the load while a <c>power-cut</c> fault is active. The nodes
/// lose power when it is empty, and boot when mains power returns after that.
/// </summary>
internal sealed class VirtualUps(VirtualCluster cluster)
{
    public const string PowerCut = "power-cut";
    private const double LowCharge = 10;
    private const double DefaultRuntimeSeconds = 1_500;
    private const double DefaultRechargeSeconds = 1_800;
    private const double QuickRuntimeSeconds = 370;
    private const double NetworkWatts = 12;
    private const double IdleNodeWatts = 40;
    private const double GuestWatts = 3;
    private const double RatedWattsPerNode = 250;
    private static readonly TimeSpan Step = TimeSpan.FromSeconds(1);

    private double charge = 100;
    private double? capacityJoules;
    private double rechargeSeconds = DefaultRechargeSeconds;
    private bool isStepScheduled;

    /// <summary>Whether the battery is empty, so that no node can boot.</summary>
    public bool IsOutputOff { get; private set; }

    /// <summary>How the NUT server fails, or null if it works.</summary>
    public string? Failure =>
        cluster.Faults.OfKind("ups-no-contact").LastOrDefault()?.Parameters.GetValueOrDefault("reason", "stale");

    private bool IsOnBattery => cluster.Faults.IsActive(PowerCut);

    private double Watts => NetworkWatts + cluster.Nodes.Values.Sum(GetWatts);

    private double CapacityJoules =>
        capacityJoules ??= (cluster.IsQuick ? QuickRuntimeSeconds : DefaultRuntimeSeconds) * Watts;

    /// <summary>The power that a node draws, from the number of its running guests.</summary>
    public double GetWatts(VirtualNode node) =>
        node.Power is NodePower.Off
            ? 0
            : IdleNodeWatts + GuestWatts * cluster.GuestsOn(node.Name).Count(g => g.Running);

    public SortedDictionary<string, string> GetVariables()
    {
        var watts = Watts;
        var ratedWatts = RatedWattsPerNode * cluster.Nodes.Count;
        return new(StringComparer.Ordinal)
        {
            ["battery.charge"] = Format(charge),
            ["battery.charge.low"] = Format(LowCharge),
            ["battery.runtime"] = Format(charge / 100 * CapacityJoules / watts),
            ["device.mfr"] = "Jarvis",
            ["device.model"] = "Simulated UPS",
            ["device.type"] = "ups",
            ["input.voltage"] = IsOnBattery ? "0.0" : "230.0",
            ["ups.load"] = Format(IsOutputOff ? 0 : watts / ratedWatts * 100),
            ["ups.realpower"] = Format(IsOutputOff ? 0 : watts),
            ["ups.realpower.nominal"] = Format(ratedWatts),
            ["ups.status"] = GetStatus(),
        };
    }

    public void BeginPowerCut(Fault fault)
    {
        capacityJoules = FaultKind.GetNumber(fault, "runtime", CapacityJoules / Watts) * Watts;
        charge = FaultKind.GetNumber(fault, "charge", charge);
        rechargeSeconds = FaultKind.GetNumber(fault, "recharge", DefaultRechargeSeconds * cluster.PowerTimeFactor);
        if (fault.Parameters.ContainsKey("seconds"))
        {
            cluster.ScheduleAfter(TimeSpan.FromSeconds(FaultKind.GetNumber(fault, "seconds", 0)), () =>
            {
                cluster.Faults.Discard(fault);
                EndPowerCut();
            });
        }

        ScheduleStep();
    }

    public void EndPowerCut()
    {
        if (IsOnBattery)
        {
            return;
        }

        if (IsOutputOff)
        {
            IsOutputOff = false;
            foreach (var node in cluster.Nodes.Values)
            {
                cluster.NodeLifecycle.Boot(node);
            }
        }

        ScheduleStep();
    }

    private static string Format(double value) => value.ToString("0", CultureInfo.InvariantCulture);

    private string GetStatus()
    {
        if (cluster.Faults.OfKind("ups-status").LastOrDefault() is { } fault)
        {
            return fault.Parameters.GetValueOrDefault("text", "");
        }

        (bool IsSet, string Word)[] flags =
        [
            (!IsOnBattery, "OL"),
            (!IsOnBattery && charge < 100, "CHRG"),
            (IsOnBattery, "OB DISCHRG"),
            (charge <= LowCharge, "LB"),
            (cluster.Faults.IsActive("ups-replace-battery"), "RB"),
        ];
        return string.Join(' ', flags.Where(flag => flag.IsSet).Select(flag => flag.Word));
    }

    /// <summary>A full or empty battery needs no events.</summary>
    private void ScheduleStep()
    {
        var isChanging = IsOnBattery ? !IsOutputOff : charge < 100;
        if (isChanging && !isStepScheduled)
        {
            isStepScheduled = true;
            cluster.ScheduleAfterWithoutRefresh(Step, RunStep);
        }
    }

    private void RunStep()
    {
        isStepScheduled = false;
        var fractionPerSecond = IsOnBattery ? -Watts / CapacityJoules : 1 / rechargeSeconds;
        charge = Math.Clamp(charge + 100 * fractionPerSecond * Step.TotalSeconds, 0, 100);
        if (IsOnBattery && charge <= 0)
        {
            IsOutputOff = true;
            cluster.ScheduleAfter(TimeSpan.Zero, PowerOffNodes);
        }

        ScheduleStep();
    }

    private void PowerOffNodes()
    {
        foreach (var node in cluster.Nodes.Values)
        {
            cluster.NodeLifecycle.LosePower(node);

            // Also ends a boot that is in progress.
            node.Power = NodePower.Off;
        }

        cluster.HaController.ScheduleStep();
    }
}
