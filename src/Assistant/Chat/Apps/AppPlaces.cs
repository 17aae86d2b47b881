using Jarvis.Maintenance.Apps;

namespace Jarvis.Assistant.Chat;

/// <summary>Where a message says that an app is.</summary>
/// <param name="Guests">The guests that the message can mean. Empty if it names none.</param>
/// <param name="Cluster">The key of the cluster that the message names.</param>
internal sealed record AppPlaces(IReadOnlyList<Mention> Guests, string? Cluster)
{
    /// <summary>Returns the places, and the words of the message with null for those that name them.</summary>
    public static (List<string?> Words, AppPlaces Places) Find(Utterance message)
    {
        List<string?> words = [.. message.Tokenized.Words];
        var guest = message.NamedResources.LastOrDefault(name =>
            name.Guest is not null && RemovePlace(words, name.At, name.Length)
        );
        // Of clusters with the same name, the one that has the guest is meant.
        var candidates = message.Clusters.OrderBy(view => guest is not null && guest.Cluster != view.Key);
        var cluster = candidates.FirstOrDefault(view =>
            ClusterMention.Find(message.Tokenized, view, message.Clusters) is { } name
            && RemovePlace(words, name.At, name.Length)
        );
        return (words, new(guest is null ? [] : [guest, .. guest.Or], cluster?.Key));
    }

    public bool Includes(CurrentGuestApps guest) =>
        (Cluster is null || Cluster == guest.Cluster.Key)
        && (Guests.Count == 0 || Guests.Any(g => g.Cluster == guest.Cluster.Key && g.Guest?.Vmid == guest.Guest.Vmid));

    /// <summary>Blanks out a phrase such as "in web" or "on VM 100". Returns false if the name is not in one.</summary>
    private static bool RemovePlace(List<string?> words, int at, int length)
    {
        var start = words.ElementAtOrDefault(at - 1) is "vm" or "guest" or "ct" or "cluster" ? at - 2 : at - 1;
        if (words.ElementAtOrDefault(start) is not ("in" or "on" or "inside"))
        {
            return false;
        }

        for (var index = start; index < at + length; index++)
        {
            words[index] = null;
        }

        return true;
    }
}
