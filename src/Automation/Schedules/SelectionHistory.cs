using System.Globalization;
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
    public static Dictionary<int, string> Create(IReadOnlyList<Touched> targets)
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

        return guests;
    }

    /// <summary>Returns the schedule with the guests as its targets and in its history.</summary>
    public static StoredSchedule Add(StoredSchedule schedule, IReadOnlyList<GuestView> guests)
    {
        var current = guests.ToDictionary(guest => guest.Vmid, guest => guest.DisplayName);
        return schedule with
        {
            Selection = current.Concat(ListMissing(schedule, guests)).ToDictionary(),
            Targets = FormatNames(current.Values),
        };
    }

    /// <summary>Returns a warning if earlier guests are not among these.</summary>
    public static string? DescribeMissing(StoredSchedule schedule, IReadOnlyList<GuestView> guests, LiveCluster cluster)
    {
        var names = ListMissing(schedule, guests)
            .Select(guest => cluster.Current.Guest(guest.Key)?.DisplayName ?? guest.Value)
            .ToList();
        return names.Count == 0 ? null : $"The selection has shrunk and no longer includes {FormatNames(names)}.";
    }

    /// <summary>Returns the schedule without a deleted guest, so that no run reports it as missing.</summary>
    public static StoredSchedule Remove(StoredSchedule schedule, int vmid)
    {
        var remaining = schedule.Selection.Where(guest => guest.Key != vmid).ToDictionary();
        return schedule with { Selection = remaining, Targets = FormatNames(remaining.Values) };
    }

    public static string FormatNames(IReadOnlyCollection<string> names) =>
        PlainText.Shown(NameList.Format(names, MaxNames), 400);

    private static IEnumerable<KeyValuePair<int, string>> ListMissing(
        StoredSchedule schedule,
        IReadOnlyList<GuestView> guests
    )
    {
        var vmids = guests.Select(guest => guest.Vmid).ToHashSet();
        return schedule.Selection.Where(guest => !vmids.Contains(guest.Key)).Take(MaxGuests);
    }
}
