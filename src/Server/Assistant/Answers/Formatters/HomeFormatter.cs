using System.Globalization;
using System.Text.Json;
using Jarvis.Server.Assistant.Loop;
using Jarvis.Server.Home;
using Jarvis.Server.Platform.Formatting;
using Jarvis.Server.Platform.Tools;

namespace Jarvis.Server.Assistant.Answers.Formatters;

/// <summary>Describes presence and smart home devices.</summary>
internal sealed class HomeFormatter(DateTimeOffset now)
{
    private const int MaxPresenceChanges = 6;

    public string DescribePresence(JsonElement result)
    {
        var people = ReadRows<PersonView>(result);
        var unknown = people.Where(p => p.State is null).ToList();
        var home = people.Where(p => p.State is PresenceState.Home or PresenceState.JustArrived).ToList();
        var away = people.Except(unknown).Except(home).ToList();
        List<string> sentences = [];
        if (home.Count > 0)
        {
            sentences.Add(
                $"{DisplayFormat.List(home.Select(FormatAtHome))} {(home.Count == 1 ? "is" : "are")} at home."
            );
        }
        else if (away.Count > 0)
        {
            sentences.Add("Nobody is at home.");
        }

        if (away.Count > 0)
        {
            sentences.Add($"Away: {DisplayFormat.List(away.Select(FormatAway))}.");
        }

        if (unknown.Count > 0)
        {
            var reasons = unknown.Select(p => $"{p.Name} ({p.Reason?.TrimEnd('.')})");
            sentences.Add($"Presence unknown: {string.Join(' ', reasons)}.");
        }

        return string.Join(' ', sentences);
    }

    public string DescribePresenceHistory(JsonElement result)
    {
        var changes = ReadRows<PresenceRow>(result).Take(MaxPresenceChanges).ToList();
        return changes.Count == 0
            ? "No arrivals or departures were recorded in that period."
            : string.Join(' ', changes.Select(FormatChange));
    }

    public static string DescribeThermostats(JsonElement result)
    {
        var (unit, thermostats) = result.Deserialize<Thermostats>(JsonSerializerOptions.Web)!;
        return thermostats.Count == 0
            ? "No thermostats are exposed to Jarvis."
            : string.Join(' ', thermostats.Select(thermostat => FormatThermostat(thermostat, unit)));
    }

    public string DescribeLocks(JsonElement result)
    {
        var locks = ReadRows<LockView>(result);
        return locks.Count == 0 ? "No locks are exposed to Jarvis." : string.Join(' ', locks.Select(FormatLock));
    }

    public static string DescribeEntities(List<ToolAnswer> answers) =>
        string.Join(' ', answers.SelectMany(a => ReadRows<EntityDetail>(a.Result!.Value)).Select(FormatEntity));

    private static IReadOnlyList<T> ReadRows<T>(JsonElement result) =>
        result.Deserialize<Rows<T>>(JsonSerializerOptions.Web)!.Items;

    private static string FormatAtHome(PersonView person) =>
        person.State is PresenceState.JustArrived ? $"{person.Name} (just arrived)" : person.Name;

    private string FormatAway(PersonView person) =>
        person.State is PresenceState.JustLeft
            ? $"{person.Name}, just left"
            : $"{person.Name}, for {Durations.Format(now - (person.Since ?? now))}";

    private string FormatChange(PresenceRow change) =>
        $"{change.Person} {(change.Home ? "came home" : "left")} {Timestamps.FormatAgo(change.At, now)}.";

    private static string FormatThermostat(ThermostatView thermostat, string unit)
    {
        var setting = thermostat.Mode is "off"
            ? "switched off"
            : $"set to {FormatTemperature(thermostat.Target, unit)}";
        var heating = thermostat.Action is "heating" ? ", heating" : "";
        return $"{thermostat.Name}: {FormatTemperature(thermostat.Current, unit)}, {setting}{heating}.";
    }

    private static string FormatTemperature(double? value, string unit) =>
        value is null ? "unknown" : string.Create(CultureInfo.InvariantCulture, $"{value:0.#} {unit}");

    private string FormatLock(LockView door)
    {
        var state = door.State is LockState.Unknown ? "in an unknown state" : door.State.ToString().ToLowerInvariant();
        var changed =
            door.Since > DateTimeOffset.UnixEpoch ? $" (last changed {Timestamps.FormatAgo(door.Since, now)})" : "";
        return $"{door.Name} is {state}{changed}.";
    }

    private static string FormatEntity(EntityDetail entity)
    {
        if (entity.Attributes.GetValueOrDefault("unit_of_measurement") is { } unit)
        {
            return $"{entity.Name}: {entity.State} {unit}.";
        }

        return entity.State is "unavailable" or "unknown"
            ? $"{entity.Name} is in an unknown state."
            : $"{entity.Name} is {entity.State}.";
    }
}
