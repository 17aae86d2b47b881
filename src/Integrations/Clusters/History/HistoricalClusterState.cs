using Jarvis.Platform.Core;

namespace Jarvis.Integrations.Clusters;

/// <summary>
/// The state of a cluster at a past time. <c>ObservedFrom</c> is the time of the baseline that it was reconstructed
/// from, <c>unreachableSince</c> is set if the cluster was unreachable, and <c>Gaps</c> describes missing data.
/// </summary>
public sealed record HistoricalClusterState(
    string Cluster,
    DateTimeOffset At,
    DateTimeOffset ObservedFrom,
    DateTimeOffset? UnreachableSince,
    bool? Quorate,
    IReadOnlyDictionary<string, string> Nodes,
    IReadOnlyDictionary<string, string> Storages,
    [Unit(UnitKind.Count)] IReadOnlyDictionary<string, int> GuestsByStatus,
    IReadOnlyList<HistoricalGuestState> Guests,
    [Unit(UnitKind.Count)] int GuestsNotShown,
    IReadOnlyList<string> Gaps
)
{
    /// <summary>Returns a copy with at most the given number of guests.</summary>
    public HistoricalClusterState LimitGuests(int maxGuests) =>
        Guests.Count <= maxGuests
            ? this
            : this with
            {
                Guests = [.. Guests.Take(maxGuests)],
                GuestsNotShown = Guests.Count - maxGuests,
            };
}

/// <summary>
/// The state of a guest at a past time. <c>Since</c> is null if the state has not changed since the baseline.
/// </summary>
public sealed record HistoricalGuestState(
    [Unit(UnitKind.GuestId)] int Vmid,
    string? Name,
    string? Node,
    string Status,
    DateTimeOffset? Since
);
