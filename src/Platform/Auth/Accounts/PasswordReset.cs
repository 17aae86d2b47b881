using System.Data.Common;
using Jarvis.Platform.Core;
using Microsoft.AspNetCore.Identity;
using Microsoft.Extensions.Options;

namespace Jarvis.Platform.Auth;

/// <summary>Resets a password from the command line, whether or not the server is running.</summary>
internal static class PasswordReset
{
    /// <summary>A file that lists, one per line, the accounts whose sessions a running server must end.</summary>
    public const string SignalFileName = "end-sessions";

    /// <summary>Follows a name in the signal file if the second factors were reset, rather than the password.</summary>
    public const string SecondFactorsSuffix = " second-factors";

    /// <returns>The revoked credentials, or null if the account does not exist, in which case nothing is changed.</returns>
    /// <exception cref="DbException">The database is unavailable.</exception>
    public static IReadOnlyList<Credential>? Apply(
        DataFolder folder,
        string user,
        string password,
        bool keepAccess,
        TimeProvider time
    )
    {
        var hasher = new PasswordHasher<Account>(
            Options.Create(new PasswordHasherOptions { IterationCount = AuthSetup.PasswordIterations })
        );
        var now = time.GetUtcNow();
        var account = new Account
        {
            Name = user,
            Role = AccountRole.Viewer,
            PasswordHash = "",
            CreatedAt = now,
            PasswordChangedAt = now,
        };
        using var folderLock = TryLockFolder(folder);
        if (!System.IO.File.Exists(folder.File(AppDb.Name)))
        {
            return null;
        }

        // No migration is run, because a server of another version may be using these tables.
        var hash = hasher.HashPassword(account, password);
        var kinds = keepAccess ? CredentialKinds.ChatLink : CredentialKinds.All;
        var revoked = OfflineAppDb.Write(folder, connection =>
            AccountStore.ResetPassword(connection, user, hash, now)
                ? CredentialStore.RevokeAll(connection, user, kinds)
                : null
        );
        if (revoked is not null && folderLock is null)
        {
            TryNotifyServer(folder, user);
        }

        return revoked;
    }

    internal static IDisposable? TryLockFolder(DataFolder folder)
    {
        try
        {
            return folder.AcquireLock();
        }
        catch (OptionsValidationException)
        {
            return null;
        }
    }

    // The signal only speeds things up: within 30 seconds, a running server also ends sessions whose rows were deleted.
    internal static void TryNotifyServer(DataFolder folder, string user)
    {
        var file = folder.File(SignalFileName);
        var temporaryFile = file + ".new";
        try
        {
            System.IO.File.WriteAllText(
                temporaryFile,
                (System.IO.File.Exists(file) ? System.IO.File.ReadAllText(file) : "") + user + "\n"
            );
            System.IO.File.Move(temporaryFile, file, overwrite: true);
        }
        catch (Exception e) when (e is IOException or UnauthorizedAccessException) { }
    }
}
