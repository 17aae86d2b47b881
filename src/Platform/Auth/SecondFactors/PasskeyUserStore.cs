using Microsoft.AspNetCore.Identity;

namespace Jarvis.Platform.Auth;

/// <summary>
/// Presents one account's passkeys to ASP.NET Core Identity's WebAuthn verifier, which only reads them.
/// </summary>
internal sealed class PasskeyUserStore(AccountFactors account, RelyingParty party) : IUserPasskeyStore<AccountFactors>
{
    public Task<string> GetUserIdAsync(AccountFactors user, CancellationToken cancellationToken) =>
        Task.FromResult(user.Row.UserHandle);

    public Task<AccountFactors?> FindByIdAsync(string userId, CancellationToken cancellationToken) =>
        Task.FromResult(userId == account.Row.UserHandle ? account : null);

    public Task<IList<UserPasskeyInfo>> GetPasskeysAsync(AccountFactors user, CancellationToken cancellationToken) =>
        Task.FromResult<IList<UserPasskeyInfo>>([.. user.GetPasskeys(party).Select(ToInfo)]);

    public Task<UserPasskeyInfo?> FindPasskeyAsync(
        AccountFactors user,
        byte[] credentialId,
        CancellationToken cancellationToken
    ) => Task.FromResult(Find(credentialId) is { } passkey ? ToInfo(passkey) : null);

    public Task<AccountFactors?> FindByPasskeyIdAsync(byte[] credentialId, CancellationToken cancellationToken) =>
        Task.FromResult(Find(credentialId) is null ? null : account);

    public Task<string?> GetUserNameAsync(AccountFactors user, CancellationToken cancellationToken) =>
        Task.FromResult<string?>(user.Row.UserName);

    public Task<string?> GetNormalizedUserNameAsync(AccountFactors user, CancellationToken cancellationToken) =>
        GetUserNameAsync(user, cancellationToken);

    public Task<AccountFactors?> FindByNameAsync(string normalizedUserName, CancellationToken cancellationToken) =>
        Task.FromResult(normalizedUserName == account.Row.UserName ? account : null);

    public Task AddOrUpdatePasskeyAsync(
        AccountFactors user,
        UserPasskeyInfo passkey,
        CancellationToken cancellationToken
    ) => throw ReadOnly();

    public Task RemovePasskeyAsync(AccountFactors user, byte[] credentialId, CancellationToken cancellationToken) =>
        throw ReadOnly();

    public Task SetUserNameAsync(AccountFactors user, string? userName, CancellationToken cancellationToken) =>
        throw ReadOnly();

    public Task SetNormalizedUserNameAsync(
        AccountFactors user,
        string? normalizedName,
        CancellationToken cancellationToken
    ) => throw ReadOnly();

    public Task<IdentityResult> CreateAsync(AccountFactors user, CancellationToken cancellationToken) =>
        throw ReadOnly();

    public Task<IdentityResult> UpdateAsync(AccountFactors user, CancellationToken cancellationToken) =>
        throw ReadOnly();

    public Task<IdentityResult> DeleteAsync(AccountFactors user, CancellationToken cancellationToken) =>
        throw ReadOnly();

    public void Dispose() { }

    public PasskeyRow? Find(byte[] credentialId) =>
        account.GetPasskeys(party).FirstOrDefault(passkey => passkey.CredentialId.AsSpan().SequenceEqual(credentialId));

    private static NotSupportedException ReadOnly() => new("The passkey verifier cannot change accounts.");

    private static UserPasskeyInfo ToInfo(PasskeyRow passkey) =>
        new(
            passkey.CredentialId,
            passkey.PublicKey,
            passkey.CreatedAt,
            (uint)passkey.SignCount,
            passkey.Transports.Split(' ', StringSplitOptions.RemoveEmptyEntries),
            isUserVerified: true,
            passkey.IsBackupEligible,
            isBackedUp: false,
            attestationObject: [],
            clientDataJson: []
        );
}
