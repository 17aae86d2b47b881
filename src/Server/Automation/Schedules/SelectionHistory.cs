using System.Globalization;
using System.Text.Json;
using Jarvis.Safety;
using Jarvis.Server.Clusters.State;
using Jarvis.Server.Platform.Formatting;

namespace Jarvis.Server.Automation.Schedules;

/// <summary>
/// Remembers the guests that a schedule's selector has matched, to report those that it no longer does.
/// </summary>
internal static class SelectionHistory
{
    private const int MaxGuests = 500;
    private const int MaxNames = 5;

    /// <summary>
    /// Adds the guests to the schedule's history. Returns a warning if earlier guests are not among them.
    /// </summary>
    public static string? Update(ScheduleEntity schedule, IReadOnlyList<GuestView> guests)
    {
        var current = guests.ToDictionary(guest => guest.Vmid, guest => guest.DisplayName);
        var left = Read(schedule).Where(guest => !current.ContainsKey(guest.Key)).Take(MaxGuests).ToList();
        var all = current.Concat(left).ToDictionary();
        schedule.Selection = JsonSerializer.Serialize(all, SchedulesJson.Default.DictionaryInt32String);
        schedule.Targets = FormatNames(current.Values);
        return left.Count == 0
            ? null
            : $"The selection has shrunk and no longer includes {FormatNames([.. left.Select(guest => guest.Value)])}.";
    }

    public static bool Contains(ScheduleEntity schedule, int vmid) => Read(schedule).ContainsKey(vmid);

    /// <summary>Removes a deleted guest, so that no run reports it as missing.</summary>
    public static void Remove(ScheduleEntity schedule, int vmid)
    {
        var remaining = Read(schedule);
        remaining.Remove(vmid);
        schedule.Selection = JsonSerializer.Serialize(remaining, SchedulesJson.Default.DictionaryInt32String);
        schedule.Targets = FormatNames(remaining.Values);
    }

    public static string FormatNames(IReadOnlyCollection<string> names) =>
        PlainText.Shown(NameList.Format(names, MaxNames), 400);

    private static Dictionary<int, string> Read(ScheduleEntity schedule)
    {
        if (schedule.Selection is { } json)
        {
            return JsonSerializer.Deserialize(json, SchedulesJson.Default.DictionaryInt32String)!;
        }

        // An earlier release stored the approved guests, and the names of the first few.
        var names = schedule.Targets.Split([", ", " and "], StringSplitOptions.None);
        return schedule
            .GetApproval()
            .Guests.Select(guest => guest.Target.Id)
            .ToDictionary(
                id => int.Parse(id, CultureInfo.InvariantCulture),
                id => Array.Find(names, name => name.EndsWith($"({id})", StringComparison.Ordinal)) ?? $"guest {id}"
            );
    }
}
