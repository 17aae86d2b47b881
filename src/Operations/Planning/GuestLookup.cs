using Jarvis.Integrations.Clusters;
using Jarvis.Safety;

namespace Jarvis.Operations.Planning;

internal static class GuestLookup
{
    /// <exception cref="WrongStateException">No guest or several guests match.</exception>
    public static GuestView Find(LiveCluster liveCluster, List<GuestView> all, GuestRef guest) =>
        all.Where(g => guest.Resolved ? g.Vmid == guest.Id.Value : g.Name == guest.Name).ToList() switch
        {
            [var match] => match,
            [] => throw new WrongStateException($"{liveCluster.Entry.Name} has no guest {guest}."),
            var matches => throw new WrongStateException(
                $"{guest} matches several guests: {string.Join(", ", matches.Select(g => g.Vmid))}. Specify the VMID."
            ),
        };
}
