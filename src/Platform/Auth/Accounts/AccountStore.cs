using System.Data.Common;
using Dapper;
using Jarvis.Platform.Auth;
using Jarvis.Platform.Core;
using Microsoft.Data.Sqlite;
using AccessScope = Jarvis.Safety.AccessScope;

[module: TypeHandler(typeof(AccountRole), typeof(EnumNameHandler<AccountRole>))]

namespace Jarvis.Platform.Auth;

/// <summary>
/// Stores accounts. Every method throws <see cref="DbException"/> while the database is unavailable.
/// </summary>
public sealed class AccountStore(AppDb db, AccountDataCleaner cleaner)
{
    /// <summary>The reason why the database is unavailable, or null.</summary>
    public string? DatabaseError => db.UnavailableReason;

    public Task<Account?> FindAccountAsync(string name, CancellationToken cancellationToken) =>
        db.ReadAsync(connection => Find(connection, name), cancellationToken);

    internal static Account? Find(SqliteConnection connection, string name) => FindRow(connection, name)?.ToAccount();

    /// <summary>Works on a database of any release.</summary>
    internal static bool Exists(SqliteConnection connection, string name) =>
        connection.ExecuteScalar<bool>("SELECT EXISTS (SELECT 1 FROM accounts WHERE name = @name)", new { name });

    internal static void Insert(SqliteConnection connection, Account account) =>
        connection.Execute(
            """
            INSERT INTO accounts (id, name, role, scope, password_hash, created_at, password_at)
            VALUES (@Id, @Name, @Role, @Scope, @PasswordHash, @CreatedAt, @PasswordAt)
            """,
            AccountRow.From(account)
        );

    /// <summary>Whether the account's credentials are suspended. See <see cref="Account.GetSignInDueAt"/>.</summary>
    public async Task<bool> IsSignInOverdueAsync(
        string name,
        DateTimeOffset now,
        CancellationToken cancellationToken
    ) => (await FindAccountAsync(name, cancellationToken))?.IsSignInOverdue(now) is true;

    internal Task RecordWarningAsync(string name, DateTimeOffset at, CancellationToken cancellationToken) =>
        db.WriteAsync(
            connection =>
                connection.Execute("UPDATE accounts SET warned_at = @at WHERE name = @name", new { name, at }),
            cancellationToken
        );

    internal Task<List<Credential>> ListCredentialsAsync(string name, CancellationToken cancellationToken) =>
        db.ReadAsync(connection => CredentialStore.ListAll(connection, name), cancellationToken);

    /// <summary>Returns the credentials that were revoked.</summary>
    internal Task<List<Credential>> RevokeCredentialsAsync(
        string name,
        CredentialKinds kinds,
        CancellationToken cancellationToken
    ) => db.WriteAsync(connection => CredentialStore.RevokeAll(connection, name, kinds), cancellationToken);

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
            connection =>
                connection
                    .Query<AccountRow>("SELECT * FROM accounts ORDER BY name")
                    .Select(row => row.ToAccount())
                    .ToList(),
            cancellationToken
        );

    public Task<bool> HasAccountsAsync(CancellationToken cancellationToken) =>
        db.ReadAsync(HasAccounts, cancellationToken);

    /// <summary>Inserts the account, or updates the one with the same name.</summary>
    public Task SaveAsync(Account account, CancellationToken cancellationToken) =>
        db.WriteAsync(connection => Upsert(connection, account), cancellationToken);

    /// <summary>
    /// Adds the account. Returns false if its name is taken, or if <paramref name="onlyIfFirst"/> is set and any account
    /// exists.
    /// </summary>
    public Task<bool> AddAsync(Account account, bool onlyIfFirst, CancellationToken cancellationToken) =>
        db.WriteAsync(
            connection =>
            {
                var isRefused = onlyIfFirst ? HasAccounts(connection) : Exists(connection, account.Name);
                if (isRefused)
                {
                    return false;
                }

                cleaner.DeleteRows(connection, account.Name);
                Insert(connection, account);
                return true;
            },
            cancellationToken
        );

    /// <summary>Upgrades a hash that used fewer iterations, unless the password was changed concurrently.</summary>
    public Task<bool> RehashAsync(string name, string oldHash, string newHash, CancellationToken cancellationToken) =>
        db.WriteAsync(
            connection =>
                connection.Execute(
                    "UPDATE accounts SET password_hash = @newHash WHERE name = @name AND password_hash = @oldHash",
                    new
                    {
                        name,
                        oldHash,
                        newHash,
                    }
                ) > 0,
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
            connection =>
            {
                var before = FindRow(connection, name);
                if (before is null || (role is not (null or AccountRole.Admin) && IsLastAdmin(connection, name)))
                {
                    return null;
                }

                var after = before with
                {
                    Role = role ?? before.Role,
                    Scope = scope is null ? before.Scope : scope.Value?.ToJson(),
                    PasswordHash = password?.Hash ?? before.PasswordHash,
                    PasswordAt = password?.At ?? before.PasswordAt,
                };
                Update(connection, after);
                return cleaner.RestrictRows(connection, new(before.ToAccount(), after.ToAccount()));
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
            connection =>
                connection.Execute(
                    """
                    UPDATE accounts SET password_hash = @hash, password_at = @at
                    WHERE name = @name AND password_hash = @checkedHash
                    """,
                    new
                    {
                        name,
                        checkedHash,
                        hash,
                        at,
                    }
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
            connection =>
            {
                if (!Exists(connection, name) || IsLastAdmin(connection, name))
                {
                    return false;
                }

                if (newWallLinkOwner is not null)
                {
                    WallTokenStore.Transfer(connection, name, newWallLinkOwner);
                }

                cleaner.DeleteRows(connection, name);
                connection.Execute("DELETE FROM accounts WHERE name = @name", new { name });
                return true;
            },
            cancellationToken
        );

    /// <summary>
    /// Sets a password from the command line and deletes the account's sessions, in a database of any release. Returns
    /// false if the account does not exist.
    /// </summary>
    internal static bool ResetPassword(SqliteConnection connection, string user, string hash, DateTimeOffset at)
    {
        var updated = connection.Execute(
            "UPDATE accounts SET password_hash = @hash, password_at = @at WHERE name = @user",
            new
            {
                user,
                hash,
                at,
            }
        );
        if (updated == 0)
        {
            return false;
        }

        SessionStore.DeleteAll(connection, user);
        // An applied password file contains the old password or, if the caller can update it, the new one. The next
        // startup must recognize both.
        if (connection.HasTable("password_file"))
        {
            connection.Execute(
                "INSERT INTO password_file (user, hash) SELECT user, @hash FROM password_file WHERE user = @user LIMIT 1",
                new { user, hash }
            );
        }

        return true;
    }

    /// <summary>
    /// Returns the hashes of the password file's contents that were last applied to an account. There is more than one
    /// only between a command-line reset, which may or may not have changed the file, and the next startup.
    /// </summary>
    internal Task<IReadOnlyList<string>> GetAppliedFileHashesAsync(string user, CancellationToken cancellationToken) =>
        db.ReadAsync<IReadOnlyList<string>>(
            connection =>
                connection.Query<string>("SELECT hash FROM password_file WHERE user = @user", new { user }).ToList(),
            cancellationToken
        );

    /// <summary>Stores one hash as the applied password and deletes the others.</summary>
    internal Task SetAppliedFileHashAsync(string user, string hash, CancellationToken cancellationToken) =>
        db.WriteAsync(connection => SetAppliedFileHash(connection, user, hash), cancellationToken);

    /// <summary>Creates or updates the account from the password file.</summary>
    internal Task SaveFromFileAsync(Account account, CancellationToken cancellationToken) =>
        db.WriteAsync(
            connection =>
            {
                if (Find(connection, account.Name) is { } before)
                {
                    cleaner.RestrictRows(connection, new(before, account));
                }
                else
                {
                    cleaner.DeleteRows(connection, account.Name);
                }

                Upsert(connection, account);
                SetAppliedFileHash(connection, account.Name, account.PasswordHash);
            },
            cancellationToken
        );

    private static void SetAppliedFileHash(SqliteConnection connection, string user, string hash)
    {
        connection.Execute("DELETE FROM password_file WHERE user = @user", new { user });
        connection.Execute("INSERT INTO password_file (user, hash) VALUES (@user, @hash)", new { user, hash });
    }

    private static bool HasAccounts(SqliteConnection connection) =>
        connection.ExecuteScalar<bool>("SELECT EXISTS (SELECT 1 FROM accounts)");

    // Only administrators with a password count, because they can sign in while the identity provider is down.
    private static bool IsLastAdmin(SqliteConnection connection, string name) =>
        connection
            .Query<string>("SELECT name FROM accounts WHERE role = 'Admin' AND password_hash <> ''")
            .SequenceEqual([name], StringComparer.Ordinal);

    private static AccountRow? FindRow(SqliteConnection connection, string name) =>
        connection.QueryFirstOrDefault<AccountRow>("SELECT * FROM accounts WHERE name = @name", new { name });

    private static void Upsert(SqliteConnection connection, Account account)
    {
        if (!Update(connection, AccountRow.From(account)))
        {
            Insert(connection, account);
        }
    }

    /// <summary>The account keeps its ID, and the times of its last session and warning.</summary>
    private static bool Update(SqliteConnection connection, AccountRow row) =>
        connection.Execute(
            """
            UPDATE accounts
            SET role = @Role, scope = @Scope, password_hash = @PasswordHash, created_at = @CreatedAt, password_at = @PasswordAt
            WHERE name = @Name
            """,
            row
        ) > 0;
}

internal sealed record AccountRow(
    Guid Id,
    string Name,
    AccountRole Role,
    string? Scope,
    string PasswordHash,
    DateTimeOffset CreatedAt,
    DateTimeOffset PasswordAt,
    DateTimeOffset? SeenAt,
    DateTimeOffset? WarnedAt
)
{
    public static AccountRow From(Account account) =>
        new(
            account.Id,
            account.Name,
            account.Role,
            account.Scope?.ToJson(),
            account.PasswordHash,
            account.CreatedAt,
            account.PasswordChangedAt,
            account.LastSeenAt,
            account.WarnedAt
        );

    public Account ToAccount() =>
        new()
        {
            Id = Id,
            Name = Name,
            Role = Role,
            Scope = AccessScope.FromJson(Scope),
            PasswordHash = PasswordHash,
            CreatedAt = CreatedAt,
            PasswordChangedAt = PasswordAt,
            LastSeenAt = SeenAt,
            WarnedAt = WarnedAt,
        };
}
