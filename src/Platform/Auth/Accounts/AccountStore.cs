using System.Data.Common;
using Jarvis.Platform.Core;
using Microsoft.EntityFrameworkCore;
using AccessScope = Jarvis.Safety.AccessScope;

namespace Jarvis.Platform.Auth;

/// <summary>
/// Stores accounts. Every method throws <see cref="DbException"/> while the database is unavailable.
/// </summary>
public sealed class AccountStore(AppDb db, AccountDataCleaner cleaner)
{
    /// <summary>The reason why the database is unavailable, or null.</summary>
    public string? DatabaseError => db.UnavailableReason;

    public Task<Account?> FindAccountAsync(string name, CancellationToken cancellationToken) =>
        db.ReadAsync(context => Find(context, name), cancellationToken);

    internal static Account? Find(AppDbContext context, string name) =>
        context.Find<AccountEntity>(name) is { } row ? ToAccount(row) : null;

    /// <summary>Whether the account's credentials are suspended. See <see cref="Account.GetSignInDueAt"/>.</summary>
    public async Task<bool> IsSignInOverdueAsync(
        string name,
        DateTimeOffset now,
        CancellationToken cancellationToken
    ) => (await FindAccountAsync(name, cancellationToken))?.IsSignInOverdue(now) is true;

    internal Task RecordWarningAsync(string name, DateTimeOffset at, CancellationToken cancellationToken) =>
        db.WriteAsync(
            context =>
                context
                    .Set<AccountEntity>()
                    .Where(e => e.Name == name)
                    .ExecuteUpdate(s => s.SetProperty(e => e.WarnedAt, at)),
            cancellationToken
        );

    internal Task<List<Credential>> ListCredentialsAsync(string name, CancellationToken cancellationToken) =>
        db.ReadAsync(context => CredentialStore.ListAll(context, name), cancellationToken);

    /// <summary>Returns the credentials that were revoked.</summary>
    internal Task<List<Credential>> RevokeCredentialsAsync(
        string name,
        CredentialKinds kinds,
        CancellationToken cancellationToken
    ) => db.WriteAsync(context => CredentialStore.RevokeAll(context, name, kinds), cancellationToken);

    /// <summary>Unlike the other methods, returns null while the database is unavailable.</summary>
    public async Task<Account?> TryFindAccountAsync(string name, CancellationToken cancellationToken)
    {
        try
        {
            return await FindAccountAsync(name, cancellationToken);
        }
        catch (DbException)
        {
            return null;
        }
    }

    public Task<IReadOnlyList<Account>> ListAccountsAsync(CancellationToken cancellationToken) =>
        db.ReadAsync<IReadOnlyList<Account>>(
            context => context.Set<AccountEntity>().OrderBy(e => e.Name).ToList().ConvertAll(ToAccount),
            cancellationToken
        );

    public Task<bool> HasAccountsAsync(CancellationToken cancellationToken) =>
        db.ReadAsync(context => context.Set<AccountEntity>().Any(), cancellationToken);

    /// <summary>Inserts the account, or updates the one with the same name.</summary>
    public Task SaveAsync(Account account, CancellationToken cancellationToken) =>
        db.WriteAsync(context => Upsert(context, account), cancellationToken);

    /// <summary>
    /// Adds the account. Returns false if its name is taken, or if <paramref name="onlyIfFirst"/> is set and any account
    /// exists.
    /// </summary>
    public Task<bool> AddAsync(Account account, bool onlyIfFirst, CancellationToken cancellationToken) =>
        db.WriteAsync(
            context =>
            {
                var isRefused = onlyIfFirst
                    ? context.Set<AccountEntity>().Any()
                    : context.Find<AccountEntity>(account.Name) is not null;
                if (isRefused)
                {
                    return false;
                }

                cleaner.DeleteRows(context, account.Name);
                context.Insert(ToEntity(account, existing: null));
                return true;
            },
            cancellationToken
        );

    /// <summary>Upgrades a hash that used fewer iterations, unless the password was changed concurrently.</summary>
    public Task<bool> RehashAsync(string name, string oldHash, string newHash, CancellationToken cancellationToken) =>
        db.WriteAsync(
            context =>
                context
                    .Set<AccountEntity>()
                    .Where(e => e.Name == name && e.PasswordHash == oldHash)
                    .ExecuteUpdate(s => s.SetProperty(e => e.PasswordHash, newHash)) > 0,
            cancellationToken
        );

    /// <summary>Changes the role, the password or the scope, and restricts what the account has created.</summary>
    /// <returns>What was restricted or revoked. Null if the account does not exist or no administrator would remain.</returns>
    public Task<IReadOnlyList<string>?> UpdateAsync(
        string name,
        AccountRole? role,
        (string Hash, DateTimeOffset At)? password,
        ScopeChange? scope,
        CancellationToken cancellationToken
    ) =>
        db.WriteAsync<IReadOnlyList<string>?>(
            context =>
            {
                var row = context.Find<AccountEntity>(name);
                if (row is null || (role is not (null or AccountRole.Admin) && IsLastAdmin(context, row)))
                {
                    return null;
                }

                var before = ToAccount(row);
                row.Role = role ?? row.Role;
                row.Scope = scope is null ? row.Scope : scope.Value?.ToJson();
                row.PasswordHash = password?.Hash ?? row.PasswordHash;
                row.PasswordChangedAt = password?.At ?? row.PasswordChangedAt;
                context.Save(row);
                return cleaner.RestrictRows(context, new(before, ToAccount(row)));
            },
            cancellationToken
        );

    /// <summary>
    /// Replaces the password. Returns false if the stored hash is no longer the one that was verified.
    /// </summary>
    public Task<bool> ReplacePasswordAsync(
        string name,
        string checkedHash,
        string hash,
        DateTimeOffset at,
        CancellationToken cancellationToken
    ) =>
        db.WriteAsync(
            context =>
                context
                    .Set<AccountEntity>()
                    .Where(e => e.Name == name && e.PasswordHash == checkedHash)
                    .ExecuteUpdate(s =>
                        s.SetProperty(e => e.PasswordHash, hash).SetProperty(e => e.PasswordChangedAt, at)
                    ) > 0,
            cancellationToken
        );

    /// <summary>
    /// Removes the account with its sessions and personal data. Returns false if it does not exist or no administrator
    /// would remain.
    /// </summary>
    public Task<bool> RemoveAsync(string name, CancellationToken cancellationToken) =>
        RemoveAsync(name, newWallLinkOwner: null, cancellationToken);

    /// <summary>Like the other overload, and gives the account's wall links to another account instead of revoking them.</summary>
    public Task<bool> RemoveAsync(string name, string? newWallLinkOwner, CancellationToken cancellationToken) =>
        db.WriteAsync(
            context =>
            {
                if (context.Find<AccountEntity>(name) is not { } row || IsLastAdmin(context, row))
                {
                    return false;
                }

                if (newWallLinkOwner is not null)
                {
                    WallTokenStore.Transfer(context, name, newWallLinkOwner);
                }

                cleaner.DeleteRows(context, name);
                context.Set<AccountEntity>().Where(e => e.Name == name).ExecuteDelete();
                return true;
            },
            cancellationToken
        );

    /// <summary>
    /// Returns the hashes of the password file's contents that were last applied to an account. There is more than one
    /// only between a command-line reset, which may or may not have changed the file, and the next startup.
    /// </summary>
    internal Task<IReadOnlyList<string>> GetAppliedFileHashesAsync(string user, CancellationToken cancellationToken) =>
        db.ReadAsync<IReadOnlyList<string>>(
            context => context.Set<AppliedPasswordEntity>().Where(e => e.UserName == user).Select(e => e.Hash).ToList(),
            cancellationToken
        );

    /// <summary>Stores one hash as the applied password and deletes the others.</summary>
    internal Task SetAppliedFileHashAsync(string user, string hash, CancellationToken cancellationToken) =>
        db.WriteAsync(context => SetAppliedFileHash(context, user, hash), cancellationToken);

    /// <summary>Creates or updates the account from the password file.</summary>
    internal Task SaveFromFileAsync(Account account, CancellationToken cancellationToken) =>
        db.WriteAsync(
            context =>
            {
                if (Find(context, account.Name) is { } before)
                {
                    cleaner.RestrictRows(context, new(before, account));
                }
                else
                {
                    cleaner.DeleteRows(context, account.Name);
                }

                Upsert(context, account);
                SetAppliedFileHash(context, account.Name, account.PasswordHash);
            },
            cancellationToken
        );

    private static void SetAppliedFileHash(AppDbContext context, string user, string hash)
    {
        context.Set<AppliedPasswordEntity>().Where(e => e.UserName == user).ExecuteDelete();
        context.Insert(new AppliedPasswordEntity { UserName = user, Hash = hash });
    }

    // Only administrators with a password count, because they can sign in while the identity provider is down.
    private static bool IsLastAdmin(AppDbContext context, AccountEntity account) =>
        account is { Role: AccountRole.Admin, PasswordHash.Length: > 0 }
        && !context
            .Set<AccountEntity>()
            .Any(e => e.Role == AccountRole.Admin && e.PasswordHash != "" && e.Name != account.Name);

    private static void Upsert(AppDbContext context, Account account) =>
        context.Upsert(ToEntity(account, context.Find<AccountEntity>(account.Name)));

    private static Account ToAccount(AccountEntity row) =>
        new()
        {
            Id = row.Id,
            Name = row.Name,
            Role = row.Role,
            Scope = AccessScope.FromJson(row.Scope),
            PasswordHash = row.PasswordHash,
            CreatedAt = row.CreatedAt,
            PasswordChangedAt = row.PasswordChangedAt,
            LastSeenAt = row.LastSeenAt,
            WarnedAt = row.WarnedAt,
        };

    private static AccountEntity ToEntity(Account account, AccountEntity? existing) =>
        new()
        {
            Id = existing?.Id ?? account.Id,
            Name = account.Name,
            Role = account.Role,
            Scope = account.Scope?.ToJson(),
            PasswordHash = account.PasswordHash,
            CreatedAt = account.CreatedAt,
            PasswordChangedAt = account.PasswordChangedAt,
            LastSeenAt = existing?.LastSeenAt,
            WarnedAt = existing?.WarnedAt,
        };
}
