namespace Jarvis.Server.Cluster;

/// <summary>A cluster at a time in the past: <c>ObservedFrom</c> is the look that this is known from, <c>BlindSince</c> is set when
/// it could not be seen then, and <c>Gaps</c> tells what is not known.</summary>
public sealed record ClusterThen(
    string Cluster,
    DateTimeOffset At,
    DateTimeOffset ObservedFrom,
    DateTimeOffset? BlindSince,
    bool? Quorate,
    IReadOnlyDictionary<string, string> Nodes,
    IReadOnlyDictionary<string, string> Storages,
    IReadOnlyDictionary<string, int> GuestsByStatus,
    IReadOnlyList<GuestThen> Guests,
    int GuestsNotShown,
    IReadOnlyList<string> Gaps
)
{
    /// <summary>With no more guests than so many.</summary>
    public ClusterThen Shown(int most) =>
        Guests.Count <= most
            ? this
            : this with
            {
                Guests = [.. Guests.Take(most)],
                GuestsNotShown = Guests.Count - most,
            };
}

/// <summary>A guest then; <c>Since</c> is null when it was so at that look already.</summary>
public sealed record GuestThen(int Vmid, string? Name, string? Node, string Status, DateTimeOffset? Since);
