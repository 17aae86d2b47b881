using Jarvis.Platform.Auth;
using Jarvis.Platform.Core;
using Jarvis.Safety;

namespace Jarvis.Gate.Hosting;

/// <summary>The scopes and grants of API keys, and the scopes of connected apps.</summary>
internal sealed class KeyReferences(ApiKeyStore keys, OAuthGrantStore apps, OAuthRevocationService revocation)
    : IReferenceSource<ApiKeyRequest>,
        IReferenceSource<OAuthConsentRequest>
{
    public async Task<IEnumerable<Reference>> ListAsync(CancellationToken cancellationToken)
    {
        var ofKeys =
            from key in await keys.ListKeysAsync(cancellationToken)
            let permissions = ApiKeyCallerFactory.GetPermissions(key)
            let effect = permissions.Scope is { Clusters.Count: > 0 }
                ? ScopeReferences.DescribeRemoval(permissions.Scope)
                : "Its grants in this cluster will be removed."
            from target in ReferenceTarget.From(permissions.Scope).Concat(ListGranted(permissions.Grants))
            select new Reference(target, $"API key {key.Name}", effect) { PublicSetting = "An API key" };
        var ofApps =
            from app in await apps.ListActiveAsync(cancellationToken)
            from target in ReferenceTarget.From(GetScope(app))
            select new Reference(target, $"Connected app {app.Name}", "It will be disconnected.")
            {
                PublicSetting = "A connected app",
            };
        return ofKeys.Concat(ofApps);
    }

    /// <summary>The route of the keys checks the clusters of grants itself.</summary>
    public IEnumerable<ReferenceTarget> Read(ApiKeyRequest request)
    {
        var storages = ListGranted(request.Grants).Where(target => target.Kind is ReferenceKind.Storage);
        return ReferenceTarget.From(request.Scope).Concat(storages);
    }

    public IEnumerable<ReferenceTarget> Read(OAuthConsentRequest request) => ReferenceTarget.From(request.Scope);

    public async Task ReleaseAsync(ReferenceTarget removed)
    {
        if (removed.Kind is not ReferenceKind.Cluster)
        {
            return;
        }

        await keys.UpdateRightsAsync(key => RemoveCluster(key, removed), CancellationToken.None);
        foreach (var app in await apps.ListActiveAsync(CancellationToken.None))
        {
            if (ScopeReferences.Remove(GetScope(app), removed) is not null)
            {
                await revocation.RevokeAutomaticallyAsync(app, $"the cluster {removed.Id} was removed");
            }
        }
    }

    /// <summary>Returns the remaining permissions, or null if the key does not name the cluster.</summary>
    private static string? RemoveCluster(ApiKey key, ReferenceTarget removed)
    {
        var permissions = ApiKeyCallerFactory.GetPermissions(key);
        var scope = ScopeReferences.Remove(permissions.Scope, removed);
        if (scope is null && !ListGranted(permissions.Grants).Any(removed.IsSame))
        {
            return null;
        }

        var grants = permissions
            .Grants.Select(g => g with { Targets = [.. g.Targets.Where(t => t.Cluster != removed.Id)] })
            .Where(grant => grant.Targets.Count > 0);
        return ApiKeyCallerFactory.Serialize(
            permissions with
            {
                Scope = scope ?? permissions.Scope,
                Grants = [.. grants],
            }
        );
    }

    private static AccessScope? GetScope(OAuthGrantRow app) => ApiKeyCallerFactory.GetPermissions(app.ToApiKey()).Scope;

    private static IEnumerable<ReferenceTarget> ListGranted(IReadOnlyList<Grant>? grants) =>
        (grants ?? [])
            .SelectMany(grant => grant?.Targets ?? [])
            .OfType<Target>()
            .SelectMany(target => PolicyReferences.ListTargets(target.Kind, target.Cluster, target.Id));
}
