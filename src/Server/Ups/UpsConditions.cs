using Jarvis.Server.Monitoring.Alerts;
using Jarvis.Server.Monitoring.Detection;

namespace Jarvis.Server.Ups;

/// <summary>The values are stored and are part of the API.</summary>
internal static class UpsAlertKinds
{
    public const string OnBattery = "ups-on-battery";
    public const string LowBattery = "ups-low-battery";
    public const string ReplaceBattery = "ups-replace-battery";
    public const string NoContact = "ups-no-contact";
}

/// <summary>Derives the alert conditions of a UPS from its status.</summary>
[AlertKind(UpsAlertKinds.OnBattery, "is on battery", Cleared = "{name} is no longer reported as on battery.")]
[AlertKind(UpsAlertKinds.LowBattery, "has a low battery", Cleared = "{name} no longer reports a low battery.")]
[AlertKind(UpsAlertKinds.ReplaceBattery, "needs a new battery", Cleared = "{name} no longer asks for a new battery.")]
[AlertKind(UpsAlertKinds.NoContact, "is unreachable", Cleared = "{name} is no longer reported as unreachable.")]
internal static class UpsConditions
{
    /// <summary>About 15 seconds, after which NUT's own monitor also gives up.</summary>
    public const int MinFailedPolls = 3;

    public static IReadOnlySet<string> Kinds { get; } = AlertCatalog.GetDeclaredKinds(typeof(UpsConditions));

    public static IEnumerable<AlertCondition> Create(MonitoredUps ups, IReadOnlyList<Alert> activeAlerts)
    {
        var active = activeAlerts.Where(alert => alert.Target == ups.Status.Target).ToList();
        return ups.Status.HasContact ? CreateWithContact(ups.Status, active) : CreateWithoutContact(ups, active);
    }

    private static IEnumerable<AlertCondition> CreateWithContact(UpsStatus ups, List<Alert> active)
    {
        var isOnBattery = ups.State is UpsState.OnBattery;
        if (isOnBattery)
        {
            var severity = ups.ForcedShutdown ? AlertSeverity.Critical : AlertSeverity.Warning;
            var shutdown = ups.ForcedShutdown ? " NUT has ordered a shutdown." : "";
            var summary = $"Mains power has failed, and {ups.Name} is on battery.{shutdown}";
            yield return CreateCondition(ups, UpsAlertKinds.OnBattery, severity, summary);
        }

        // A calibration drains the battery on purpose.
        var wasLow = active.Exists(alert => alert.Kind is UpsAlertKinds.LowBattery);
        if (ups.LowBattery && isOnBattery)
        {
            var summary = $"{ups.Name} is on battery, and the battery is almost empty.";
            yield return CreateCondition(ups, UpsAlertKinds.LowBattery, AlertSeverity.Critical, summary);
        }
        else if (ups.LowBattery && (wasLow || ups.State is not UpsState.Calibrating))
        {
            var summary = $"The battery of {ups.Name} is too low to bridge a power cut.";
            yield return CreateCondition(ups, UpsAlertKinds.LowBattery, AlertSeverity.Warning, summary);
        }

        if (ups.ReplaceBattery)
        {
            var summary = $"{ups.Name} reports that its battery needs to be replaced.";
            yield return CreateCondition(ups, UpsAlertKinds.ReplaceBattery, AlertSeverity.Warning, summary);
        }
    }

    /// <summary>Silence is not a recovery, so the other alerts stay open, as dependents of the lost contact.</summary>
    private static IEnumerable<AlertCondition> CreateWithoutContact(MonitoredUps ups, List<Alert> active)
    {
        var status = ups.Status;
        var raised = active.Find(alert => alert.Kind is UpsAlertKinds.NoContact);
        var lostContact = raised is null ? null : AlertCondition.From(raised);
        if (ups.FailedPolls >= MinFailedPolls)
        {
            var wasOnBattery = active.Exists(alert => alert.Kind is UpsAlertKinds.OnBattery);
            lostContact = new(
                UpsAlertKinds.NoContact,
                status.Target,
                null,
                status.Name,
                wasOnBattery ? AlertSeverity.Critical : AlertSeverity.Warning,
                wasOnBattery
                    ? $"Lost contact with {status.Name} during a power cut. Its state is unknown."
                    : $"Lost contact with {status.Name}. A power cut would go unnoticed.",
                [new("error", status.Error ?? "")]
            );
        }

        var others = active
            .Where(alert => alert.Kind is not UpsAlertKinds.NoContact)
            .DistinctBy(alert => alert.Kind)
            .Select(alert => AlertCondition.From(alert) with { Parent = lostContact?.Key });
        return lostContact is null ? others : others.Prepend(lostContact);
    }

    private static AlertCondition CreateCondition(UpsStatus ups, string kind, AlertSeverity severity, string summary)
    {
        List<Evidence> evidence = [new("battery", UpsText.DescribeBattery(ups), At: ups.CheckedAt)];
        if (ups.LoadPercent is { } load)
        {
            evidence.Add(new("load", UpsText.FormatPercent(load), At: ups.CheckedAt));
        }

        return new(kind, ups.Target, null, ups.Name, severity, summary, evidence);
    }
}
