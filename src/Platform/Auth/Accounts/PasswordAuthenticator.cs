using System.Data.Common;
using System.Threading.RateLimiting;
using Jarvis.Platform.Events;
using Microsoft.AspNetCore.Identity;

namespace Jarvis.Platform.Auth;

/// <summary>Verifies passwords, and creates the administrator account from the password file.</summary>
public sealed partial class PasswordAuthenticator(
    AccountStore store,
    AdminPasswordFile admin,
    EmergencyCode emergencyCode,
    EmergencySignInGuard emergencyGuard,
    SessionService sessionService,
    CredentialService credentials,
    IPasswordHasher<Account> hasher,
    EventLog events,
    TimeProvider time,
    ILogger<PasswordAuthenticator> log
) : IDisposable
{
    // Hashing is deliberately expensive, so only two hashes run at a time and excess requests are rejected.
    private readonly ConcurrencyLimiter _hashingLimiter = new(new() { PermitLimit = 2, QueueLimit = 16 });
    private readonly SemaphoreSlim _adminLock = new(1, 1);
    private volatile bool _adminInitialized;

    // Set only if the password file has quotes or indentation, which may or may not be intended.
    private volatile PasswordText? _ambiguousPassword;

    /// <summary>Verifies a username and password. Takes the same time whether or not the account exists.</summary>
    public async Task<PasswordCheckResult> CheckAsync(string name, string password, CancellationToken cancellationToken)
    {
        using var lease = await _hashingLimiter.AcquireAsync(1, cancellationToken);
        if (!lease.IsAcquired)
        {
            return PasswordCheckResult.Busy;
        }

        if (store.DatabaseError is not null)
        {
            return CheckEmergencySignIn(name, password);
        }

        try
        {
            await TryEnsureAdminAsync(cancellationToken);
            var result = await CheckStoredAsync(name, password, cancellationToken);
            if (
                result is not PasswordCheckResult.Success
                && name == admin.User
                && _ambiguousPassword is { } fromFile
                && fromFile.MatchesUnwrapped(password)
            )
            {
                // The stored hash still decides, so this stops working once the password is changed.
                return await CheckStoredAsync(name, fromFile.Value, cancellationToken);
            }

            return result;
        }
        catch (DbException e)
        {
            LogStoreFailed(e.Message);
            return PasswordCheckResult.Unavailable;
        }
    }

    /// <summary>
    /// Returns whether the account's role and password are unchanged since the password was verified.
    /// </summary>
    public async Task<bool> IsAccountUnchangedAsync(
        PasswordCheckResult.Success verified,
        CancellationToken cancellationToken
    )
    {
        try
        {
            return verified.Emergency
                ? store.DatabaseError is not null
                : await store.FindAccountAsync(verified.User, cancellationToken) is { } account
                    && account.Role == verified.Role
                    && account.PasswordChangedAt == verified.PasswordChangedAt;
        }
        catch (DbException e)
        {
            LogStoreFailed(e.Message);
            return true;
        }
    }

    /// <summary>Prints an emergency sign-in code if there is no other way to sign in.</summary>
    public void PrepareForEmergency()
    {
        if (store.DatabaseError is not null && (admin.Read().Value is null || emergencyGuard.RequiresConsoleCode))
        {
            emergencyCode.PrintIfNeeded();
        }
    }

    /// <summary>
    /// Applies the password file to the administrator account once. A password that was changed later is not
    /// overwritten.
    /// </summary>
    public async Task EnsureAdminAsync(CancellationToken cancellationToken)
    {
        if (_adminInitialized || store.DatabaseError is not null)
        {
            return;
        }

        await _adminLock.WaitAsync(cancellationToken);
        try
        {
            if (_adminInitialized)
            {
                return;
            }

            var (password, error) = admin.Read();
            if (error is not null)
            {
                LogNoPassword(error);
            }

            if (password is not null)
            {
                if (password.Warning is { } warning)
                {
                    LogPasswordFileWarning(warning);
                }

                _ambiguousPassword = password.UnwrappedValue is null ? null : password;
                await SetAdminAsync(password.Value, cancellationToken);
            }

            _adminInitialized = true;
        }
        finally
        {
            _adminLock.Release();
        }
    }

    public void Dispose()
    {
        _hashingLimiter.Dispose();
        _adminLock.Dispose();
    }

    // A failure to store the administrator's password must not lock out existing users.
    private async Task TryEnsureAdminAsync(CancellationToken cancellationToken)
    {
        try
        {
            await EnsureAdminAsync(cancellationToken);
        }
        catch (DbException e)
        {
            LogStoreFailed(e.Message);
        }
    }

    private async Task SetAdminAsync(string password, CancellationToken cancellationToken)
    {
        var existing = await store.FindAccountAsync(admin.User, cancellationToken);
        var now = time.GetUtcNow();
        var account = existing
            ?? new Account
            {
                Name = admin.User,
                Role = AccountRole.Admin,
                PasswordHash = "",
                CreatedAt = now,
                PasswordChangedAt = now,
            };
        // Once the file has been applied, later changes to the account take precedence: a new password, a new role or
        // its deletion.
        var appliedHashes = await store.GetAppliedFileHashesAsync(admin.User, cancellationToken);
        if (appliedHashes.FirstOrDefault(hash => Matches(account, hash, password)) is { } matchingHash)
        {
            if (appliedHashes.Count > 1)
            {
                await store.SetAppliedFileHashAsync(admin.User, matchingHash, cancellationToken);
            }

            return;
        }

        if (
            appliedHashes.Count == 0
            && existing is { Role: AccountRole.Admin }
            && Matches(existing, existing.PasswordHash, password)
        )
        {
            await store.SetAppliedFileHashAsync(admin.User, existing.PasswordHash, cancellationToken);
            return;
        }

        var isReset = existing is not null && !Matches(existing, existing.PasswordHash, password);
        account.Role = AccountRole.Admin;
        account.Scope = null;
        account.PasswordHash = hasher.HashPassword(account, password);
        account.PasswordChangedAt = now;
        await store.SaveFromFileAsync(account, cancellationToken);
        if (existing is not null)
        {
            await sessionService.EndAllForUserAsync(account.Name, "the password was replaced from the password file");
        }

        if (isReset)
        {
            await credentials.RevokeAsync(account.Name, CredentialKinds.All);
        }

        var action = existing is null ? "created" : "updated";
        LogAdminAccountApplied(action, account.Name);
        events.TryPost(
            new()
            {
                Type = existing is null ? "user.added" : "user.changed",
                Severity = Severity.Warning,
                Source = Source.System,
                Summary = $"The administrator account {account.Name} was {action} from the password file",
            }
        );
    }

    private bool Matches(Account account, string hash, string password) =>
        hasher.VerifyHashedPassword(account, hash, password) != PasswordVerificationResult.Failed;

    private async Task<PasswordCheckResult> CheckStoredAsync(
        string name,
        string password,
        CancellationToken cancellationToken
    )
    {
        var account = await store.FindAccountAsync(name, cancellationToken);
        if (account is not { HasPassword: true })
        {
            hasher.HashPassword(DummyAccount, password);
            return await store.HasAccountsAsync(cancellationToken)
                ? PasswordCheckResult.Invalid(accountExists: account is not null)
                : PasswordCheckResult.NoAccount(GetNoAccountInstructions());
        }

        var hash = account.PasswordHash;
        switch (hasher.VerifyHashedPassword(account, hash, password))
        {
            case PasswordVerificationResult.Failed:
                return PasswordCheckResult.Invalid(accountExists: true);
            case PasswordVerificationResult.SuccessRehashNeeded:
                hash = await TryRehashAsync(account, password, cancellationToken);
                break;
        }

        return new PasswordCheckResult.Success(account.Name, account.Role, Emergency: false, account.PasswordChangedAt)
        {
            Hash = hash,
        };
    }

    /// <returns>The new hash, or the old one if the password was changed concurrently.</returns>
    private async Task<string> TryRehashAsync(Account account, string password, CancellationToken cancellationToken)
    {
        try
        {
            var hash = hasher.HashPassword(account, password);
            return await store.RehashAsync(account.Name, account.PasswordHash, hash, cancellationToken)
                ? hash
                : account.PasswordHash;
        }
        catch (DbException e)
        {
            LogStoreFailed(e.Message);
            return account.PasswordHash;
        }
    }

    private PasswordCheckResult CheckEmergencySignIn(string name, string password)
    {
        if (emergencyGuard.RequiresConsoleCode || admin.Read().Value is not { } expected)
        {
            if (name == admin.User && emergencyCode.TryConsume(password))
            {
                return new PasswordCheckResult.Success(name, AccountRole.Admin, Emergency: true);
            }

            emergencyCode.PrintIfNeeded();
            return PasswordCheckResult.EmergencyCodeRequired;
        }

        // Always hash both passwords, so that timing reveals neither the username nor the password.
        var reference = hasher.HashPassword(DummyAccount, expected.Value);
        var matches = Matches(DummyAccount, reference, password);
        return (matches || expected.MatchesUnwrapped(password)) && name == admin.User
            ? new PasswordCheckResult.Success(name, AccountRole.Admin, Emergency: true)
            : PasswordCheckResult.Invalid(accountExists: name == admin.User);
    }

    private static string GetNoAccountInstructions() =>
        "To create an account, open the link that the server printed at startup. "
        + "Alternatively, put a password of at least 8 characters in a file that only the server can "
        + "read, set JARVIS_ADMIN_PASSWORD_FILE or Auth:AdminPasswordFile to its path, and restart the server.";

    private static Account DummyAccount { get; } =
        new()
        {
            Name = "",
            Role = AccountRole.Viewer,
            PasswordHash = "",
            CreatedAt = default,
            PasswordChangedAt = default,
        };

    [LoggerMessage(
        Level = LogLevel.Information,
        Message = "The administrator account {User} was {Done} from the password file"
    )]
    private partial void LogAdminAccountApplied(string done, string user);

    [LoggerMessage(Level = LogLevel.Error, Message = "The administrator account was not created: {Reason}")]
    private partial void LogNoPassword(string reason);

    [LoggerMessage(Level = LogLevel.Warning, Message = "Check the administrator password file: {Warning}")]
    private partial void LogPasswordFileWarning(string warning);

    [LoggerMessage(Level = LogLevel.Error, Message = "The accounts could not be read or written: {Reason}")]
    private partial void LogStoreFailed(string reason);
}
