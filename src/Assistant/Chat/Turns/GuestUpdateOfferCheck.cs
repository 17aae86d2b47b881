using Jarvis.Integrations.Clusters;
using Jarvis.Integrations.LanguageModels;
using Jarvis.Maintenance.Updates;

namespace Jarvis.Assistant.Chat;

/// <summary>Replaces the offer of a guest update with the cause, if the guest's configuration rules the update out.</summary>
internal sealed class GuestUpdateOfferCheck(LiveClusters clusters, GuestUpdateObstacles obstacles)
{
    /// <summary>Returns any other intent unchanged.</summary>
    public async Task<Intent> ApplyAsync(Intent intent, CancellationToken cancellationToken)
    {
        if (intent is not Intent.Suggestion { Offer.Tool: GuestUpdateOffer.Tool } suggestion)
        {
            return intent;
        }

        if (FindGuest(suggestion.Offer) is not var (cluster, guest))
        {
            return intent;
        }

        if (guest.Template)
        {
            return GuestUpdateOffer.RefuseTemplate(guest);
        }

        return await obstacles.FindAsync(cluster, guest, cancellationToken) is { } obstacle
            ? new Intent.Suggestion($"Cannot update {guest.DisplayName}. {obstacle}") { Subject = suggestion.Subject }
            : intent;
    }

    private (LiveCluster Cluster, GuestView Guest)? FindGuest(ChatProposal offer)
    {
        var key = offer.Args.ReadString("cluster");
        var nameOrId = offer.Args.ReadString("guest");
        var matches =
            from cluster in clusters.All
            where key is null || cluster.Key == key
            from guest in cluster.Current.View.Guests
            where !guest.Missing && (guest.Name == nameOrId || $"{guest.Vmid}" == nameOrId)
            select (cluster, guest);
        return matches.ToList() is [var match] ? match : null;
    }
}
