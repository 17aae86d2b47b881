using Jarvis.Proxmox.Wire;

namespace Jarvis.Proxmox;

public sealed partial class ProxmoxClient
{
    /// <summary>
    /// Returns the credential's privileges by path. Every listed privilege is granted; its value says whether it
    /// propagates to sub-paths.
    /// </summary>
    public Task<IReadOnlyDictionary<string, IReadOnlyDictionary<string, bool>>> GetPermissionsAsync(
        CancellationToken cancellationToken
    ) =>
        ReadUncachedAsync<IReadOnlyDictionary<string, IReadOnlyDictionary<string, bool>>>(
            ApiPath.Create("/access/permissions"),
            cancellationToken
        );

    public Task<IReadOnlyList<UserRow>> GetUsersAsync(CancellationToken cancellationToken) =>
        ReadAsync<IReadOnlyList<UserRow>>(ApiPath.Create("/access/users"), options.StorageAge, cancellationToken);

    public Task<IReadOnlyList<TokenRow>> GetTokensAsync(string user, CancellationToken cancellationToken) =>
        ReadAsync<IReadOnlyList<TokenRow>>(
            ApiPath.Create("/access/users/{userid}/token", user),
            options.StorageAge,
            cancellationToken
        );

    public Task<IReadOnlyList<RoleRow>> GetRolesAsync(CancellationToken cancellationToken) =>
        ReadAsync<IReadOnlyList<RoleRow>>(ApiPath.Create("/access/roles"), options.StorageAge, cancellationToken);

    public Task<IReadOnlyList<AclRow>> GetAclAsync(CancellationToken cancellationToken) =>
        ReadAsync<IReadOnlyList<AclRow>>(ApiPath.Create("/access/acl"), options.StorageAge, cancellationToken);

    public Task<IReadOnlyList<RealmRow>> GetRealmsAsync(CancellationToken cancellationToken) =>
        ReadAsync<IReadOnlyList<RealmRow>>(ApiPath.Create("/access/domains"), options.StorageAge, cancellationToken);
}
