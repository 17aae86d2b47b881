using System.Data.Common;
using System.Security.Cryptography;
using Jarvis.Platform.Core;
using Microsoft.EntityFrameworkCore;

namespace Jarvis.Platform.Auth;

/// <summary>
/// Stores second factors and their policy. Every method throws <see cref="DbException"/> while the database is
/// unavailable.
/// </summary>
public sealed class SecondFactorStore(AppDb db)
{
    [Limit("Passkeys per account")]
    internal const int MaxPasskeys = 20;

    /// <summary>Returns the account's factors, or null if it has none.</summary>
    internal Task<AccountFactors?> FindAsync(string user, CancellationToken cancellationToken) =>
        db.ReadAsync(context => Load(context, user) is { Count: > 0 } factors ? factors : null, cancellationToken);

    /// <summary>Returns the account's factors, after creating its user handle if needed.</summary>
    internal Task<AccountFactors> GetOrCreateAsync(string user, CancellationToken cancellationToken) =>
        db.WriteAsync(context => LoadOrCreate(context, user), cancellationToken);

    internal Task<List<string>> ListEnrolledUsersAsync(CancellationToken cancellationToken) =>
        db.ReadAsync(
            context =>
                context
                    .Set<SecondFactorEntity>()
                    .Where(e => e.TotpSecret != null)
                    .Select(e => e.UserName)
                    .Union(context.Set<PasskeyEntity>().Select(e => e.UserName))
                    .ToList(),
            cancellationToken
        );

    /// <summary>Reads, changes and saves the account's row in one transaction, so that a code works only once.</summary>
    /// <returns>The result of <paramref name="update"/>, or null if the account has no factor.</returns>
    internal Task<T?> UpdateAsync<T>(
        string user,
        Func<SecondFactorEntity, T> update,
        CancellationToken cancellationToken
    )
        where T : class =>
        db.WriteAsync(
            context =>
            {
                if (Load(context, user) is not { Count: > 0 } factors)
                {
                    return null;
                }

                var result = update(factors.Row);
                context.Save(factors.Row);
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
            context =>
            {
                var factors = LoadOrCreate(context, user);
                var result = SetRecoveryCodesIfFirst(factors, recoveryCodeHashes);
                factors.Row.TotpSecret = protectedSecret;
                factors.Row.TotpLastStep = usedStep;
                factors.Row.TotpFailures = 0;
                factors.Row.TotpBlockedUntil = null;
                context.Save(factors.Row);
                return result;
            },
            cancellationToken
        );

    /// <summary>Adds a passkey. The recovery codes are stored only with the first factor.</summary>
    internal Task<AddFactorResult> AddPasskeyAsync(
        PasskeyEntity passkey,
        string recoveryCodeHashes,
        CancellationToken cancellationToken
    ) =>
        db.WriteAsync(
            context =>
            {
                var factors = LoadOrCreate(context, passkey.UserName);
                var credentialId = passkey.CredentialId;
                if (context.Set<PasskeyEntity>().Any(e => e.CredentialId == credentialId))
                {
                    return AddFactorResult.Duplicate;
                }

                if (factors.Passkeys.Count >= MaxPasskeys)
                {
                    return AddFactorResult.LimitReached;
                }

                var result = SetRecoveryCodesIfFirst(factors, recoveryCodeHashes);
                context.Save(factors.Row);
                context.Insert(passkey);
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
            context =>
            {
                if (context.Find<PasskeyEntity>(id) is not { } passkey)
                {
                    return false;
                }

                passkey.SignCount = Math.Max(passkey.SignCount, signCount);
                passkey.LastUsedAt = now;
                context.Save(passkey);
                return true;
            },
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
            context =>
            {
                if (
                    Load(context, user) is not { } factors
                    || !(passkeyId is null ? factors.HasTotp : factors.Passkeys.Any(e => e.Id == passkeyId))
                )
                {
                    return RemoveFactorResult.NotFound;
                }

                if (factors.Count == 1)
                {
                    if (LoadPolicy(context).IsRequiredFor(role))
                    {
                        return RemoveFactorResult.Required;
                    }

                    DeleteFactors(context, user);
                }
                else if (passkeyId is { } id)
                {
                    context.Set<PasskeyEntity>().Where(e => e.Id == id).ExecuteDelete();
                }
                else
                {
                    factors.Row.TotpSecret = null;
                    context.Save(factors.Row);
                }

                return RemoveFactorResult.Removed;
            },
            cancellationToken
        );

    internal Task<ResetFactorsResult> ResetAsync(string user, CancellationToken cancellationToken) =>
        db.WriteAsync(context => Reset(context, user), cancellationToken);

    /// <summary>Resets the factors from the command line, whether or not the server is running.</summary>
    internal static ResetFactorsResult ResetOffline(DataFolder folder, string user)
    {
        using var folderLock = PasswordReset.TryLockFolder(folder);
        // This query also loads EF Core before the write lock is taken, for which a running server waits only briefly.
        if (!OfflineAppDb.Read(folder, context => AccountExists(context, user)))
        {
            return ResetFactorsResult.UnknownAccount;
        }

        var result = OfflineAppDb.Write(folder, context =>
            context.HasTable<SecondFactorEntity>() ? Reset(context, user) : ResetFactorsResult.NoFactors
        );
        if (result is ResetFactorsResult.Reset)
        {
            // A stopped server reads this at its next start, and then ends what a lost phone can still use.
            PasswordReset.TryNotifyServer(folder, user + PasswordReset.SecondFactorsSuffix);
        }

        return result;
    }

    internal Task<SecondFactorPolicyEntity> GetPolicyAsync(CancellationToken cancellationToken) =>
        db.ReadAsync(LoadPolicy, cancellationToken);

    internal Task SavePolicyAsync(SecondFactorPolicyEntity policy, CancellationToken cancellationToken) =>
        db.WriteAsync(context => context.Upsert(policy), cancellationToken);

    private static ResetFactorsResult Reset(AppDbContext context, string user)
    {
        if (Load(context, user) is not { Count: > 0 })
        {
            return AccountExists(context, user) ? ResetFactorsResult.NoFactors : ResetFactorsResult.UnknownAccount;
        }

        DeleteFactors(context, user);
        context.Set<SessionEntity>().Where(e => e.UserName == user).ExecuteDelete();
        return ResetFactorsResult.Reset;
    }

    private static void DeleteFactors(AppDbContext context, string user)
    {
        context.Set<PasskeyEntity>().Where(e => e.UserName == user).ExecuteDelete();
        context.Set<SecondFactorEntity>().Where(e => e.UserName == user).ExecuteDelete();
    }

    private static bool AccountExists(AppDbContext context, string user) =>
        context.Set<AccountEntity>().Any(e => e.Name == user);

    private static AddFactorResult SetRecoveryCodesIfFirst(AccountFactors factors, string recoveryCodeHashes)
    {
        if (factors.Count > 0)
        {
            return AddFactorResult.Added;
        }

        factors.Row.RecoveryCodeHashes = recoveryCodeHashes;
        return AddFactorResult.AddedFirst;
    }

    private static SecondFactorPolicyEntity LoadPolicy(AppDbContext context) =>
        context.Find<SecondFactorPolicyEntity>(SecondFactorPolicyEntity.SingleRowId) ?? new();

    private static AccountFactors? Load(AppDbContext context, string user) =>
        context.Find<SecondFactorEntity>(user) is { } row
            ? new(row, context.Set<PasskeyEntity>().Where(e => e.UserName == user).OrderBy(e => e.CreatedAt).ToList())
            : null;

    private static AccountFactors LoadOrCreate(AppDbContext context, string user)
    {
        if (Load(context, user) is { } existing)
        {
            return existing;
        }

        var row = new SecondFactorEntity { UserName = user, UserHandle = RandomNumberGenerator.GetHexString(32) };
        context.Insert(row);
        return new(row, []);
    }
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
