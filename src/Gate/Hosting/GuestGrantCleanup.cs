using System.Globalization;
using Jarvis.Platform.Auth;
using Jarvis.Platform.Core;
using Jarvis.Safety;

namespace Jarvis.Gate.Hosting;

/// <summary>Takes a deleted guest out of the grants of API keys, which name it only by its VMID.</summary>
internal sealed class GuestGrantCleanup(ApiKeyStore keys) : IGuestData
{
    /// <summary>Only administrators see keys, so the plan does not name them.</summary>
    public async Task<IReadOnlyList<GuestDataItem>> DescribeAsync(
        GuestKey guest,
        CancellationToken cancellationToken
    ) =>
        (await keys.ListKeysAsync(cancellationToken)).Any(key => HasGrant(key, GetTarget(guest)))
            ? [new("API key grants for this guest")]
            : [];

    public async Task<IEnumerable<GuestMention>> ListSettingsAsync(
        string cluster,
        CancellationToken cancellationToken
    ) =>
        from key in await keys.ListKeysAsync(cancellationToken)
        from target in ApiKeyCallerFactory.GetPermissions(key).Grants.SelectMany(grant => grant.Targets)
        where target.Kind is Kind.Guest && target.Cluster == cluster
        let vmid = int.TryParse(target.Id, CultureInfo.InvariantCulture, out var id) ? id : 0
        select new GuestMention(vmid, key.CreatedAt);

    public Task RevokeAsync(GuestKey guest, CancellationToken cancellationToken) =>
        DeleteAsync(guest, cancellationToken);

    public Task DeleteAsync(GuestKey guest, CancellationToken cancellationToken) =>
        keys.UpdateRightsAsync(key => RemoveTarget(key, GetTarget(guest)), cancellationToken);

    private static Target GetTarget(GuestKey guest) =>
        new(guest.Cluster, Kind.Guest, guest.Vmid.ToString(CultureInfo.InvariantCulture));

    private static bool HasGrant(ApiKey key, Target target) =>
        ApiKeyCallerFactory.GetPermissions(key).Grants.Any(grant => grant.Targets.Contains(target));

    /// <summary>Returns the remaining permissions, or null if no grant has the target.</summary>
    private static string? RemoveTarget(ApiKey key, Target target)
    {
        if (!HasGrant(key, target))
        {
            return null;
        }

        var permissions = ApiKeyCallerFactory.GetPermissions(key);
        var grants = permissions
            .Grants.Select(grant => grant with { Targets = [.. grant.Targets.Where(other => other != target)] })
            .Where(grant => grant.Targets.Count > 0);
        return ApiKeyCallerFactory.Serialize(permissions with { Grants = [.. grants] });
    }
}
