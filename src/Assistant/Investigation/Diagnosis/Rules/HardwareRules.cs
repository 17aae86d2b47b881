using Jarvis.Maintenance.Power;
using Jarvis.Monitoring.Problems;

namespace Jarvis.Assistant.Investigation;

/// <summary>Explains a fault with what the node's sensors or its UPS reported at the time.</summary>
internal static class HardwareRules
{
    /// <summary>The time that a node takes to boot after power returns, or to be reported as offline.</summary>
    private static readonly TimeSpan Delay = TimeSpan.FromMinutes(10);

    /// <summary>How long the last state of an unreachable UPS counts as evidence. Few batteries last longer.</summary>
    [Limit("Time for which a diagnosis uses the last state of an unreachable UPS")]
    private static readonly TimeSpan MaxUpsSilence = TimeSpan.FromHours(2);

    /// <summary>Finds the reason for a journal that ends without a shutdown.</summary>
    public static RuleMatch? MatchAbruptEnd(FaultCase fault, NodeReboot reboot)
    {
        if (reboot.Kind is not RebootKind.AbruptEnd)
        {
            return null;
        }

        // A quiet journal can end long before the node does. A dip that the UPS bridged in that time explains nothing.
        var alerts = FindAlerts(fault, reboot.EndedAt ?? reboot.BootedAt - Delay, reboot.BootedAt);
        var powerCut = alerts.Find(alert => alert.Kind is UpsAlertKinds.OnBattery);
        var hasLostPower =
            powerCut is not null
            && (powerCut.Overlaps(reboot.BootedAt - Delay, reboot.BootedAt) || alerts.Exists(IsLowBattery));
        var match = hasLostPower ? DescribePowerCut(fault, alerts) : MatchHotCpu(fault, alerts, "when it went down");
        return match is null
            ? null
            : match with
            {
                Summary = $"{reboot.Summary} {match.Summary}",
                Evidence = [.. match.Evidence, .. RuleMatch.Quote(reboot.Evidence)],
                At = reboot.BootedAt,
            };
    }

    /// <summary>Explains a node that is still offline, so that its journal cannot be read.</summary>
    public static RuleMatch? MatchOfflineNode(FaultCase fault)
    {
        if (fault.Node is not { Online: false })
        {
            return null;
        }

        var alerts = FindAlerts(fault, fault.At - TimeSpan.FromMinutes(2), fault.At);
        return alerts.Exists(alert => alert.Kind is UpsAlertKinds.OnBattery)
            ? DescribePowerCut(fault, alerts)
            : MatchHotCpu(fault, alerts, "when it went down");
    }

    /// <summary>CPUs and SSDs slow down at their limits, and a disk beyond its critical limit can drop out.</summary>
    public static RuleMatch? MatchHeat(FaultCase fault)
    {
        var isAboutNode = fault is { Symptom: Symptom.Unspecified, Guest: null, StorageName: null, Failure: null };
        var isSlow = fault.Symptom is Symptom.Slow || isAboutNode;
        var alerts = FindAlerts(fault, fault.At, fault.At);
        if (isSlow && MatchHotCpu(fault, alerts, "at the time, which slows it down") is { } cpu)
        {
            return cpu;
        }

        var isLocal = fault is { Guest: null, StorageName: null } || fault.RelatedStorages.Any(s => s.Node is not null);
        var disk = alerts.Where(alert => alert.Kind is AlertKinds.DiskTemperature).MaxBy(alert => alert.IsCritical);
        var canFail = disk?.IsCritical is true && fault.Symptom is Symptom.Frozen or Symptom.StorageError;
        return disk is not null && isLocal && (isSlow || canFail)
            ? DescribeHeat(fault, alerts, disk, disk.Summary)
            : null;
    }

    private static List<HardwareAlertFacts> FindAlerts(FaultCase fault, DateTimeOffset from, DateTimeOffset until)
    {
        if (fault.Node is null)
        {
            return [];
        }

        // The alerts of a UPS stay open without contact, which can be long after power has returned.
        var alerts = fault.Facts.HardwareAlerts.Where(alert => alert.Overlaps(from, until)).ToList();
        var silence = alerts.Find(alert => alert.Kind is UpsAlertKinds.NoContact && from - alert.From > MaxUpsSilence);
        return alerts.FindAll(alert => silence is null || !IsAboutPowerCut(alert) || alert.From > silence.From);
    }

    private static bool IsAboutPowerCut(HardwareAlertFacts alert) =>
        alert.Kind is UpsAlertKinds.OnBattery or UpsAlertKinds.LowBattery;

    private static bool IsLowBattery(HardwareAlertFacts alert) => alert.Kind is UpsAlertKinds.LowBattery;

    private static RuleMatch DescribePowerCut(FaultCase fault, List<HardwareAlertFacts> alerts)
    {
        var node = fault.Node!.Name;
        var battery = alerts.Exists(IsLowBattery) ? ", and its battery ran low" : "";
        return new(
            Causes.PowerCut,
            $"Mains power had failed when {node} went down: its UPS was on battery{battery}.",
            $"Make sure that {node} is shut down before the battery is empty, and check the battery if the cut was short.",
            [.. alerts.Where(IsAboutPowerCut).Select(Quote)]
        )
        {
            Node = node,
        };
    }

    /// <summary>A CPU above the warning threshold is still far from throttling.</summary>
    private static RuleMatch? MatchHotCpu(FaultCase fault, List<HardwareAlertFacts> alerts, string consequence)
    {
        var hot = alerts.Find(alert =>
            alert.Kind is AlertKinds.CpuTemperatureLimit || (alert.Kind is AlertKinds.Temperature && alert.IsCritical)
        );
        return hot is null
            ? null
            : DescribeHeat(fault, alerts, hot, $"The CPU of {fault.Node!.Name} was overheating {consequence}.");
    }

    private static RuleMatch DescribeHeat(
        FaultCase fault,
        List<HardwareAlertFacts> alerts,
        HardwareAlertFacts heat,
        string summary
    )
    {
        var node = fault.Node!.Name;
        var fan = alerts.Find(alert => alert.Kind is AlertKinds.FanStopped);
        return new(
            Causes.Overheating,
            $"{summary} {fan?.Summary}".TrimEnd(),
            fan is null
                ? $"Check the fans, dust filters and airflow of {node}, and reduce its load."
                : $"Check or replace the stopped fan of {node}, and reduce the node's load until then.",
            fan is null ? [Quote(heat)] : [Quote(heat), Quote(fan)]
        )
        {
            Node = node,
        };
    }

    private static DiagnosisEvidence Quote(HardwareAlertFacts alert) =>
        new("alert", $"{alert.Summary} {string.Join(", ", alert.Readings)}".TrimEnd(), alert.From);
}
