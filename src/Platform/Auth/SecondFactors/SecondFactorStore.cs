using System.Data.Common;
using System.Security.Cryptography;
using Dapper;
using Jarvis.Platform.Core;
using Microsoft.Data.Sqlite;

namespace Jarvis.Platform.Auth;

/// <summary>
/// Stores second factors. Every method throws <see cref="DbException"/> while the database is unavailable.
/// </summary>
internal sealed class SecondFactorStore(AppDb db, Documents<SecondFactorPolicy> policies)
{
    [Limit("Passkeys per account")]
    internal const int MaxPasskeys = 20;

    /// <summary>Returns the account's factors, or null if it has none.</summary>
    internal Task<AccountFactors?> FindAsync(string user, CancellationToken cancellationToken) =>
        db.ReadAsync(
            connection => Load(connection, user) is { Count: > 0 } factors ? factors : null,
            cancellationToken
        );

    /// <summary>Returns the account's factors, after creating its user handle if needed.</summary>
    internal Task<AccountFactors> GetOrCreateAsync(string user, CancellationToken cancellationToken) =>
        db.WriteAsync(connection => LoadOrCreate(connection, user), cancellationToken);

    internal Task<List<string>> ListEnrolledUsersAsync(CancellationToken cancellationToken) =>
        db.ReadAsync(
            connection =>
                connection
                    .Query<string>(
                        "SELECT user FROM second_factors WHERE totp_secret IS NOT NULL UNION SELECT user FROM passkeys"
                    )
                    .ToList(),
            cancellationToken
        );

    /// <summary>Returns the rows that have an authenticator app.</summary>
    internal static List<SecondFactorRow> ListTotpSecrets(SqliteConnection connection) =>
        connection
            .Query<SecondFactorRow>("SELECT user AS user_name, * FROM second_factors WHERE totp_secret IS NOT NULL")
            .ToList();

    /// <summary>Reads, changes and saves the account's row in one transaction, so that a code works only once.</summary>
    /// <returns>The result of <paramref name="update"/>, or null if the account has no factor.</returns>
    internal Task<T?> UpdateAsync<T>(string user, Func<SecondFactorRow, T> update, CancellationToken cancellationToken)
        where T : class =>
        db.WriteAsync(
            connection =>
            {
                if (Load(connection, user) is not { Count: > 0 } factors)
                {
                    return null;
                }

                var result = update(factors.Row);
                Save(connection, factors.Row);
                return result;
            },
            cancellationToken
        );

    /// <summary>Sets or replaces the TOTP secret. The recovery codes are stored only with the first factor.</summary>
    internal Task<AddFactorResult> SetTotpAsync(
        string user,
        string protectedSecret,
        long usedStep,
        string recoveryCodeHashes,
        CancellationToken cancellationToken
    ) =>
        db.WriteAsync(
            connection =>
            {
                var factors = LoadOrCreate(connection, user);
                var result = SetRecoveryCodesIfFirst(factors, recoveryCodeHashes);
                factors.Row.TotpSecret = protectedSecret;
                factors.Row.TotpLastStep = usedStep;
                factors.Row.TotpFailures = 0;
                factors.Row.TotpBlockedUntil = null;
                Save(connection, factors.Row);
                return result;
            },
            cancellationToken
        );

    /// <summary>Adds a passkey. The recovery codes are stored only with the first factor.</summary>
    internal Task<AddFactorResult> AddPasskeyAsync(
        PasskeyRow passkey,
        string recoveryCodeHashes,
        CancellationToken cancellationToken
    ) =>
        db.WriteAsync(
            connection =>
            {
                var factors = LoadOrCreate(connection, passkey.UserName);
                var isDuplicate = connection.ExecuteScalar<bool>(
                    "SELECT EXISTS (SELECT 1 FROM passkeys WHERE credential_id = @credentialId)",
                    new { credentialId = (object)passkey.CredentialId }
                );
                if (isDuplicate)
                {
                    return AddFactorResult.Duplicate;
                }

                if (factors.Passkeys.Count >= MaxPasskeys)
                {
                    return AddFactorResult.LimitReached;
                }

                var result = SetRecoveryCodesIfFirst(factors, recoveryCodeHashes);
                Save(connection, factors.Row);
                Insert(connection, passkey);
                return result;
            },
            cancellationToken
        );

    /// <summary>Returns false if the passkey was removed in the meantime.</summary>
    internal Task<bool> MarkPasskeyUsedAsync(
        Guid id,
        long signCount,
        DateTimeOffset now,
        CancellationToken cancellationToken
    ) =>
        db.WriteAsync(
            connection =>
                connection.Execute(
                    "UPDATE passkeys SET sign_count = max(sign_count, @signCount), last_used_at = @now WHERE id = @id",
                    new
                    {
                        id,
                        signCount,
                        now,
                    }
                ) > 0,
            cancellationToken
        );

    /// <summary>Removes a passkey, or the authenticator app if <paramref name="passkeyId"/> is null.</summary>
    internal Task<RemoveFactorResult> RemoveAsync(
        string user,
        AccountRole role,
        Guid? passkeyId,
        CancellationToken cancellationToken
    ) =>
        db.WriteAsync(
            connection =>
            {
                if (
                    Load(connection, user) is not { } factors
                    || !(passkeyId is null ? factors.HasTotp : factors.Passkeys.Any(e => e.Id == passkeyId))
                )
                {
                    return RemoveFactorResult.NotFound;
                }

                if (factors.Count == 1)
                {
                    if (policies.Get(connection).IsRequiredFor(role))
                    {
                        return RemoveFactorResult.Required;
                    }

                    DeleteFactors(connection, user);
                }
                else if (passkeyId is { } id)
                {
                    connection.Execute("DELETE FROM passkeys WHERE id = @id", new { id });
                }
                else
                {
                    factors.Row.TotpSecret = null;
                    Save(connection, factors.Row);
                }

                return RemoveFactorResult.Removed;
            },
            cancellationToken
        );

    internal Task<ResetFactorsResult> ResetAsync(string user, CancellationToken cancellationToken) =>
        db.WriteAsync(connection => Reset(connection, user), cancellationToken);

    /// <summary>Resets the factors from the command line, whether or not the server is running.</summary>
    internal static ResetFactorsResult ResetOffline(DataFolder folder, string user)
    {
        using var folderLock = PasswordReset.TryLockFolder(folder);
        if (!OfflineAppDb.Read(folder, connection => AccountStore.Exists(connection, user)))
        {
            return ResetFactorsResult.UnknownAccount;
        }

        var result = OfflineAppDb.Write(folder, connection =>
            connection.HasTable("second_factors") ? Reset(connection, user) : ResetFactorsResult.NoFactors
        );
        if (result is ResetFactorsResult.Reset)
        {
            // A stopped server reads this at its next start, and then ends what a lost phone can still use.
            PasswordReset.TryNotifyServer(folder, user + PasswordReset.SecondFactorsSuffix);
        }

        return result;
    }

    private static ResetFactorsResult Reset(SqliteConnection connection, string user)
    {
        if (Load(connection, user) is not { Count: > 0 })
        {
            return AccountStore.Exists(connection, user)
                ? ResetFactorsResult.NoFactors
                : ResetFactorsResult.UnknownAccount;
        }

        DeleteFactors(connection, user);
        SessionStore.DeleteAll(connection, user);
        return ResetFactorsResult.Reset;
    }

    private static void DeleteFactors(SqliteConnection connection, string user)
    {
        connection.Execute("DELETE FROM passkeys WHERE user = @user", new { user });
        connection.Execute("DELETE FROM second_factors WHERE user = @user", new { user });
    }

    private static AddFactorResult SetRecoveryCodesIfFirst(AccountFactors factors, string recoveryCodeHashes)
    {
        if (factors.Count > 0)
        {
            return AddFactorResult.Added;
        }

        factors.Row.RecoveryCodeHashes = recoveryCodeHashes;
        return AddFactorResult.AddedFirst;
    }

    private static AccountFactors? Load(SqliteConnection connection, string user)
    {
        var row = connection.QueryFirstOrDefault<SecondFactorRow>(
            "SELECT user AS user_name, * FROM second_factors WHERE user = @user",
            new { user }
        );
        if (row is null)
        {
            return null;
        }

        var passkeys = connection.Query<PasskeyRow>(
            "SELECT user AS user_name, * FROM passkeys WHERE user = @user ORDER BY created_at",
            new { user }
        );
        return new(row, [.. passkeys]);
    }

    private static AccountFactors LoadOrCreate(SqliteConnection connection, string user)
    {
        if (Load(connection, user) is { } existing)
        {
            return existing;
        }

        var row = new SecondFactorRow { UserName = user, UserHandle = RandomNumberGenerator.GetHexString(32) };
        connection.Execute(
            """
            INSERT INTO second_factors (user, user_handle, totp_last_step, totp_failures, recovery_code_hashes)
            VALUES (@UserName, @UserHandle, 0, 0, '')
            """,
            row
        );
        return new(row, []);
    }

    private static void Save(SqliteConnection connection, SecondFactorRow row) =>
        connection.Execute(
            """
            UPDATE second_factors
            SET totp_secret = @TotpSecret, totp_last_step = @TotpLastStep, totp_failures = @TotpFailures,
                totp_blocked_until = @TotpBlockedUntil, recovery_code_hashes = @RecoveryCodeHashes
            WHERE user = @UserName
            """,
            row
        );

    private static void Insert(SqliteConnection connection, PasskeyRow passkey) =>
        connection.Execute(
            """
            INSERT INTO passkeys
                (id, user, name, host, credential_id, public_key, sign_count, transports, is_backup_eligible, created_at)
            VALUES (@Id, @UserName, @Name, @Host, @credentialId, @publicKey, @SignCount, @Transports, @IsBackupEligible,
                @CreatedAt)
            """,
            new
            {
                passkey.Id,
                passkey.UserName,
                passkey.Name,
                passkey.Host,
                credentialId = (object)passkey.CredentialId,
                publicKey = (object)passkey.PublicKey,
                passkey.SignCount,
                passkey.Transports,
                passkey.IsBackupEligible,
                passkey.CreatedAt,
            }
        );
}

internal enum AddFactorResult
{
    Added,
    AddedFirst,
    Duplicate,
    LimitReached,
}

internal enum RemoveFactorResult
{
    Removed,
    NotFound,
    Required,
}

internal enum ResetFactorsResult
{
    Reset,
    NoFactors,
    UnknownAccount,
}
