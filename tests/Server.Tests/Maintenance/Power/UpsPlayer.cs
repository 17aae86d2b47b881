using System.Globalization;
using Jarvis.Maintenance.Power;

namespace Jarvis.Server.Tests.Maintenance.Power;

/// <summary>What a NUT server answers in one poll. A null status is a failed poll.</summary>
internal sealed record UpsReading(string? Status, double? Charge = null, double? Runtime = null)
{
    public static UpsReading Silence { get; } = new(Status: null);
}

/// <summary>Plays NUT readings through the status rules and the plan's policy, without a server.</summary>
internal sealed class UpsPlayer(PowerPlanSettings settings)
{
    public const int PollSeconds = 5;

    private readonly List<UpsStatus> _upses =
    [
        .. (settings.OtherUpses ?? [])
            .Prepend(settings.Ups)
            .Select(key => UpsStatusFactory.CreateUnknown(new(key, key, "", 0, "", "lab", []), Start)),
    ];

    public static DateTimeOffset Start { get; } = new(2026, 6, 1, 12, 0, 0, TimeSpan.Zero);

    public DateTimeOffset Now { get; private set; } = Start;

    public PowerFacts Facts { get; set; } = new(null) { HasRunningNode = true, BootedAt = Start.AddDays(-1) };

    public PowerOutage? Outage { get; private set; }

    public PowerSupply Supply => new(_upses, settings.MinSupplies ?? 1);

    /// <summary>Polls once, with a reading for each UPS, and returns the step that is due.</summary>
    public PowerPlanStep? Poll(params UpsReading[] readings)
    {
        Now = Now.AddSeconds(PollSeconds);
        foreach (var (index, reading) in readings.Index())
        {
            _upses[index] = reading.Status is null
                ? UpsStatusFactory.FromError(_upses[index], "No answer.", Now)
                : UpsStatusFactory.FromVariables(_upses[index], ToVariables(reading), Now);
        }

        Outage = PowerPlanPolicy.Update(Outage, settings, Supply, Facts, Now);
        return PowerPlanPolicy.Decide(settings, Supply, Outage, Facts, Now);
    }

    /// <summary>Repeats readings. Returns the seconds from the first poll until a shutdown is due, or null.</summary>
    public int? Hold(int seconds, params UpsReading[] readings)
    {
        int? dueAfter = null;
        for (var elapsed = 0; elapsed < seconds; elapsed += PollSeconds)
        {
            var step = Poll(readings);
            dueAfter ??= step is PowerPlanStep.ShutDown ? elapsed : null;
        }

        return dueAfter;
    }

    /// <summary>Forgets the readings, as a restart of Jarvis does. The outage and the memory are stored.</summary>
    public void Restart(TimeSpan downtime)
    {
        Now += downtime;
        for (var index = 0; index < _upses.Count; index++)
        {
            var key = _upses[index].Key;
            _upses[index] = UpsStatusFactory.CreateUnknown(new(key, key, "", 0, "", "lab", []), Now) with
            {
                Trend = UpsMemory.From(_upses[index].Trend).ToTrend(),
            };
        }
    }

    private static Dictionary<string, string> ToVariables(UpsReading reading) =>
        new(StringComparer.Ordinal)
        {
            ["ups.status"] = reading.Status!,
            ["battery.charge"] = reading.Charge?.ToString("0", CultureInfo.InvariantCulture) ?? "",
            ["battery.runtime"] = reading.Runtime?.ToString("0", CultureInfo.InvariantCulture) ?? "",
        };
}
