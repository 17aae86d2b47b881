using Jarvis.Safety;
using Jarvis.Server.Clusters.State;
using Jarvis.Server.Platform.Http;
using ProxmoxConfig = Jarvis.Proxmox.GuestConfig;

namespace Jarvis.Server.Clusters.Queries.Guests;

/// <summary>Configurations for background work: from the <see cref="GuestConfigCache"/>, or else within the call budget.</summary>
internal static class GuestConfigLookup
{
    public static async Task<Result<ProxmoxConfig, ApiError>> GetConfigInBackgroundAsync(
        this LookupService lookups,
        LiveCluster cluster,
        GuestView guest,
        TimeSpan maxAge,
        CancellationToken cancellationToken
    )
    {
        if (cluster.Configs.Find(guest.Vmid, maxAge) is { } cached)
        {
            return cached;
        }

        return await lookups.RunInBackgroundAsync(
            cluster,
            () =>
                lookups.QueryAsync(
                    cluster,
                    $"configuration of {guest.Vmid}",
                    TimeSpan.Zero,
                    1,
                    client => cluster.Configs.GetAsync(client, guest, TimeSpan.Zero, CancellationToken.None),
                    cancellationToken
                ),
            cancellationToken
        );
    }

    public static async Task<Result<GuestOptions, ApiError>> GetOptionsAsync(
        this LookupService lookups,
        LiveCluster cluster,
        GuestView guest,
        CancellationToken cancellationToken
    )
    {
        if (cluster.Configs.FindOptions(guest.Vmid) is { } known)
        {
            return known;
        }

        var result = await lookups.GetConfigInBackgroundAsync(cluster, guest, GuestOptions.MaxAge, cancellationToken);
        if (result.Value is not { } config)
        {
            return result.Error!;
        }

        cluster.Ledger.Recognize(guest.Vmid, config.Settings);
        return GuestOptions.From(config);
    }
}
