using Jarvis.Monitoring.Problems;

namespace Jarvis.Maintenance.Power;

/// <summary>The values are stored and are part of the API.</summary>
internal static class UpsAlertKinds
{
    public const string OnBattery = "ups-on-battery";
    public const string LowBattery = "ups-low-battery";
    public const string ReplaceBattery = "ups-replace-battery";
    public const string Overloaded = "ups-overloaded";
    public const string Bypass = "ups-bypass";
    public const string Alarm = "ups-alarm";
    public const string ForcedShutdown = "ups-forced-shutdown";
    public const string NoContact = "ups-no-contact";
}

/// <summary>Derives the alert conditions of a UPS from its status.</summary>
[AlertKind(UpsAlertKinds.OnBattery, "is on battery", Cleared = "{name} is no longer reported as on battery.")]
[AlertKind(UpsAlertKinds.LowBattery, "has a low battery", Cleared = "{name} no longer reports a low battery.")]
[AlertKind(UpsAlertKinds.ReplaceBattery, "needs a new battery", Cleared = "{name} no longer asks for a new battery.")]
[AlertKind(UpsAlertKinds.Overloaded, "is overloaded", Cleared = "{name} no longer reports an overload.")]
[AlertKind(UpsAlertKinds.Bypass, "bypasses its battery", Cleared = "{name} no longer reports a bypass.")]
[AlertKind(UpsAlertKinds.Alarm, "reports an alarm", Cleared = "{name} no longer reports an alarm.")]
[AlertKind(
    UpsAlertKinds.ForcedShutdown,
    "reports a forced shutdown",
    Cleared = "NUT no longer reports a forced shutdown for {name}."
)]
[AlertKind(UpsAlertKinds.NoContact, "is unreachable", Cleared = "{name} is no longer reported as unreachable.")]
internal static class UpsConditions
{
    /// <summary>About 15 seconds, after which NUT's own monitor also gives up.</summary>
    [Limit("Failed polls in a row that count as lost contact with a UPS")]
    public const int MinFailedPolls = 3;

    private const string PlanAdvice =
        "Check the mains supply and its circuit breaker. The power plan is armed, and the Power page shows its progress.";

    /// <summary>Some models raise flags for a few seconds, several times a day.</summary>
    [Limit("Time for which a UPS must report a warning flag to raise an alert")]
    private static readonly TimeSpan MinFlagDuration = TimeSpan.FromSeconds(15);

    public static IReadOnlySet<string> Kinds { get; } = AlertCatalog.GetDeclaredKinds(typeof(UpsConditions));

    public static IEnumerable<AlertCondition> Create(MonitoredUps ups, IReadOnlyList<Alert> activeAlerts)
    {
        var active = activeAlerts.Where(alert => alert.Target == ups.Status.Target).ToList();
        return ups.Status.HasContact ? CreateWithContact(ups.Status, active) : CreateWithoutContact(ups, active);
    }

    /// <summary>Replaces the advice to shut down manually, for a UPS that an armed power plan acts on.</summary>
    public static AlertCondition AddPlanAdvice(AlertCondition condition) =>
        condition.Kind is UpsAlertKinds.OnBattery or UpsAlertKinds.LowBattery
            ? condition with
            {
                Evidence = [.. condition.Evidence, Evidence.ForAdvice(PlanAdvice)],
            }
            : condition;

    private static IEnumerable<AlertCondition> CreateWithContact(UpsStatus ups, List<Alert> active) =>
        CreateForPower(ups, active).Concat(CreateForFaults(ups, active));

    private static IEnumerable<AlertCondition> CreateForPower(UpsStatus ups, List<Alert> active)
    {
        var isOnBattery = ups.State is UpsState.OnBattery;
        var isOrdered = ups.ForcedShutdown && !ups.ForcedShutdownStale;
        AlertCondition? cut = null;
        if (isOnBattery)
        {
            var severity = isOrdered ? AlertSeverity.Critical : AlertSeverity.Warning;
            var shutdown = isOrdered ? " NUT has ordered a shutdown." : "";
            var summary = $"Mains power has failed, and {ups.Name} is on battery.{shutdown}";
            cut = CreateCondition(ups, UpsAlertKinds.OnBattery, severity, summary);
            yield return cut;
        }

        if (isOrdered && (!isOnBattery || active.Exists(alert => alert.Kind is UpsAlertKinds.ForcedShutdown)))
        {
            var summary = $"NUT has ordered a shutdown (FSD) of everything on {ups.Name}.";
            var order = CreateCondition(ups, UpsAlertKinds.ForcedShutdown, AlertSeverity.Critical, summary);
            yield return order with
            {
                Parent = cut?.Key,
            };
        }

        if (ups.ForcedShutdownStale)
        {
            var summary =
                $"NUT still reports an earlier forced shutdown (FSD) for {ups.Name}, so a new one would go unnoticed.";
            yield return CreateCondition(ups, UpsAlertKinds.ForcedShutdown, AlertSeverity.Warning, summary);
        }

        // A calibration drains the battery on purpose.
        var isExpected = ups.State is UpsState.Calibrating && !active.Exists(a => a.Kind is UpsAlertKinds.LowBattery);
        if (ups.LowBattery && isOnBattery)
        {
            var summary = $"{ups.Name} is on battery, and the battery is almost empty.";
            yield return CreateCondition(ups, UpsAlertKinds.LowBattery, AlertSeverity.Critical, summary);
        }
        else if (!isExpected && IsLasting(ups, UpsFlags.LowBattery, UpsAlertKinds.LowBattery, active))
        {
            var summary = $"The battery of {ups.Name} is too low to bridge a power cut.";
            yield return CreateCondition(ups, UpsAlertKinds.LowBattery, AlertSeverity.Warning, summary);
        }
    }

    /// <summary>The faults after which the next power cut may not be bridged.</summary>
    private static List<AlertCondition> CreateForFaults(UpsStatus ups, List<Alert> active)
    {
        List<AlertCondition> faults = [];
        AddIfLasting(
            UpsFlags.ReplaceBattery,
            UpsAlertKinds.ReplaceBattery,
            "reports that its battery needs to be replaced"
        );
        AddIfLasting(UpsFlags.Overloaded, UpsAlertKinds.Overloaded, "is overloaded, and may switch off in a power cut");

        // In its energy-saving mode, a UPS stays on bypass and switches to the battery when it must.
        if (!ups.Trend.Flags.ContainsKey(UpsFlags.EcoMode))
        {
            AddIfLasting(UpsFlags.Bypass, UpsAlertKinds.Bypass, "bypasses its battery, and may not bridge a power cut");
        }

        // Drivers raise the alarm for the faults above too.
        AddIfLasting(UpsFlags.Alarm, UpsAlertKinds.Alarm, "reports an alarm", faults.FirstOrDefault());
        return faults;

        void AddIfLasting(string flag, string kind, string predicate, AlertCondition? cause = null)
        {
            if (IsLasting(ups, flag, kind, active))
            {
                var fault = CreateCondition(ups, kind, AlertSeverity.Warning, $"{ups.Name} {predicate}.");
                faults.Add(fault with { Parent = cause?.Key });
            }
        }
    }

    /// <summary>An open alert needs no delay, so that it outlasts a restart of Jarvis.</summary>
    private static bool IsLasting(UpsStatus ups, string flag, string kind, List<Alert> active) =>
        ups.Trend.Flags.TryGetValue(flag, out var since)
        && (ups.LastContactAt - since >= MinFlagDuration || active.Exists(alert => alert.Kind == kind));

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
