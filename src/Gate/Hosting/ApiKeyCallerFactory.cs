using System.Globalization;
using System.Text.Json;
using Jarvis.Integrations.Clusters;
using Jarvis.Platform.Auth;
using Jarvis.Safety;

namespace Jarvis.Gate.Hosting;

/// <summary>The permissions of an API key, stored with it as JSON.</summary>
public sealed record ApiKeyPermissions(AccountRole Role, Tier Ceiling, IReadOnlyList<Grant> Grants)
{
    /// <summary>The key's own scope, or null if only its owner's scope applies.</summary>
    public AccessScope? Scope { get; init; }
}

/// <summary>
/// Maps API keys to kernel callers. A key never exceeds its owner's current role and scope, and is never an admin.
/// </summary>
internal sealed class ApiKeyCallerFactory(ApiKeyService keys, CallerFactory callers, LiveClusters clusters)
{
    /// <summary>Returns the caller for a REST request, or null if the key's owner no longer exists.</summary>
    public async ValueTask<Caller.ApiKey?> CreateRestCallerAsync(ApiKey key, CancellationToken cancellationToken) =>
        await GetEffectivePermissionsAsync(key, cancellationToken) is var (role, permissions, accountId)
            ? new()
            {
                Key = key.Name,
                KeyId = key.Id,
                Owner = key.Owner,
                Role = role,
                Limit = permissions.Ceiling,
                Grants = permissions.Grants,
                Access = permissions.Scope,
                AccountId = accountId,
            }
            : null;

    /// <summary>
    /// Returns the caller for an MCP request, or null if the key is invalid or its owner no longer exists.
    /// </summary>
    public async ValueTask<Caller.McpClient?> CreateMcpCallerAsync(
        string secret,
        CancellationToken cancellationToken
    ) =>
        await keys.FindAsync(secret, cancellationToken) is { } key
            ? await CreateMcpCallerAsync(key, cancellationToken)
            : null;

    /// <summary>Returns the MCP caller of a verified key or OAuth grant, or null if its owner no longer exists.</summary>
    public async ValueTask<Caller.McpClient?> CreateMcpCallerAsync(ApiKey key, CancellationToken cancellationToken) =>
        await GetEffectivePermissionsAsync(key, cancellationToken) is var (role, permissions, accountId)
            ? new()
            {
                Key = key.Name,
                KeyId = key.Id,
                Owner = key.Owner,
                Role = role,
                Limit = permissions.Ceiling,
                Grants = permissions.Grants,
                Access = permissions.Scope,
                AccountId = accountId,
            }
            : null;

    /// <summary>Returns the actor names under which the kernel knows a key.</summary>
    public static IReadOnlyList<string> GetActorNames(ApiKey key) => [$"key:{key.Name}", $"mcp:{key.Name}"];

    public static FileRecipient GetFileRecipient(ApiKey key) => FileRecipient.ForKey(key.Name, key.Id);

    public static ApiKeyPermissions GetPermissions(ApiKey key) => Deserialize(key.Rights);

    public static ApiKeyPermissions Deserialize(string rights) =>
        JsonSerializer.Deserialize(rights, GateJson.Default.ApiKeyPermissions)!;

    public static string Serialize(ApiKeyPermissions permissions) =>
        JsonSerializer.Serialize(permissions, GateJson.Default.ApiKeyPermissions);

    private async ValueTask<(Role Role, ApiKeyPermissions Rights, Guid? AccountId)?> GetEffectivePermissionsAsync(
        ApiKey key,
        CancellationToken cancellationToken
    )
    {
        if (
            await callers.GetCurrentAccessAsync(key.Owner, cancellationToken)
            is not { AccountRole: >= AccountRole.Viewer } owner
        )
        {
            return null;
        }

        var permissions = GetPermissions(key);
        var role = permissions.Role == AccountRole.Operator ? Role.Operator : Role.Viewer;
        var scope = AccessScope.Intersect(permissions.Scope, owner.Scope);
        var grants = permissions
            .Grants.Select(grant =>
                grant with
                {
                    Targets = [.. grant.Targets.Where(target => !IsChangingHands(target))],
                }
            )
            .Where(grant => grant.Targets.Count > 0);
        return (
            owner.Role < role ? owner.Role : role,
            permissions with
            {
                Scope = scope,
                Grants = [.. grants],
            },
            owner.AccountId
        );
    }

    /// <summary>A grant does not apply while its VMID may have passed to another guest.</summary>
    private bool IsChangingHands(Target target)
    {
        // This runs during authentication, before the caller has a scope.
        using var unscoped = AmbientScope.Enter(null);
        return target.Kind is Kind.Guest
            && int.TryParse(target.Id, CultureInfo.InvariantCulture, out var vmid)
            && clusters.Find(target.Cluster)?.Ledger.IsChangingHands(vmid) is true;
    }
}
