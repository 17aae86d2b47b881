using Jarvis.Platform.Core;

namespace Jarvis.Integrations.Clusters;

/// <summary>What a <see cref="DependencyMap"/> does not know.</summary>
internal sealed record MapGaps
{
    private const int MaxNames = 5;

    public bool AreStoragesUnread { get; init; }

    /// <summary>The guests whose configuration was needed, but not read.</summary>
    public IReadOnlyList<GuestView> UnreadGuests { get; init; } = [];

    /// <summary>The guests whose configuration or addresses were not read before the time ran out.</summary>
    public IReadOnlyList<GuestView> TimedOutGuests { get; init; } = [];

    /// <summary>The running guests that may provide one of <see cref="StoragesWithoutServer"/>.</summary>
    public IReadOnlyList<GuestView> GuestsWithoutAddress { get; init; } = [];

    /// <summary>The network storages whose server is not known to be a guest.</summary>
    public IReadOnlyList<StorageView> StoragesWithoutServer { get; init; } = [];

    public IReadOnlyList<MapResource> StoragesWithoutDisks { get; init; } = [];

    /// <summary>Names the guests that the current caller may see, and counts the others.</summary>
    public static string FormatGuests(LiveCluster cluster, IReadOnlyCollection<GuestView> guests)
    {
        var names = guests.Where(guest => cluster.CanSeeGuest(guest.Vmid)).Select(guest => guest.DisplayName).ToList();
        var hidden = Plural.Format(guests.Count - names.Count, "guest");
        return names.Count switch
        {
            _ when names.Count == guests.Count => NameList.Format(names, MaxNames),
            0 => $"{hidden} outside your scope",
            _ => $"{NameList.Format(names, MaxNames)}, and {hidden} outside your scope",
        };
    }

    /// <summary>Returns a sentence for each gap, within the current caller's scope.</summary>
    public IEnumerable<string> Describe(LiveCluster cluster)
    {
        if (AreStoragesUnread)
        {
            yield return "Could not read the storages, so guests that provide one are not recognized.";
        }

        if (UnreadGuests.Count > 0)
        {
            yield return $"The disks of {FormatGuests(cluster, UnreadGuests)} are unknown, because the configuration was not read.";
        }

        var storages = ListVisible(cluster, StoragesWithoutServer.Select(MapResource.Storage));
        if (GuestsWithoutAddress.Count > 0 && storages is not null)
        {
            yield return $"Cannot determine whether {FormatGuests(cluster, GuestsWithoutAddress)} provides the storage {storages}, "
                + "because no IP address is known. A VM reports it through the guest agent.";
        }

        if (ListVisible(cluster, StoragesWithoutDisks) is { } unknown && cluster.CanSeeAll())
        {
            yield return $"The physical disks of {unknown} are unknown.";
        }
    }

    private static string? ListVisible(LiveCluster cluster, IEnumerable<MapResource> resources)
    {
        var names = resources.Where(resource => resource.IsVisible(cluster)).Select(resource => resource.Name).ToList();
        return names.Count == 0 ? null : NameList.Format(names, MaxNames);
    }
}
