using System.Globalization;
using System.Text.Json;
using Jarvis.Integrations.Clusters;
using Jarvis.Platform.Core;
using Jarvis.Safety;

namespace Jarvis.Automation.Schedules;

/// <summary>
/// Remembers the guests that a schedule's selector has matched, to report those that it no longer does.
/// </summary>
internal static class SelectionHistory
{
    private const int MaxGuests = 500;
    private const int MaxNames = 5;

    /// <summary>Returns the history of a new schedule: the guests among its targets.</summary>
    public static string Create(IReadOnlyList<Touched> targets)
    {
        Dictionary<int, string> guests = [];
        foreach (var state in targets.Select(touched => touched.State))
        {
            if (
                state.Target.Kind is Kind.Guest
                && int.TryParse(state.Target.Id, CultureInfo.InvariantCulture, out var vmid)
            )
            {
                guests[vmid] = ResourceRef.FormatGuest(state.Name, state.Target.Id);
            }
        }

        return JsonSerializer.Serialize(guests, SchedulesJson.Default.DictionaryInt32String);
    }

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

    private static Dictionary<int, string> Read(ScheduleEntity schedule) =>
        JsonSerializer.Deserialize(schedule.Selection ?? "{}", SchedulesJson.Default.DictionaryInt32String)!;
}
