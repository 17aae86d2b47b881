using System.Data.Common;
using Jarvis.Platform.Core;
using Microsoft.AspNetCore.Identity;
using Microsoft.EntityFrameworkCore;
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

        // A running server waits only 5 seconds for the write lock. EF Core's first query builds the model and loads
        // the query compiler, so run it before taking that lock.
        if (
            folderLock is null
            && !OfflineAppDb.Read(folder, context => context.Set<AccountEntity>().Any(e => e.Name == user))
        )
        {
            return null;
        }

        // No migration is run, because a server of another version may be using these tables.
        var hash = hasher.HashPassword(account, password);
        var kinds = keepAccess ? CredentialKinds.ChatLink : CredentialKinds.All;
        var revoked = OfflineAppDb.Write(folder, context =>
            SavePassword(context, user, hash, now) ? CredentialStore.RevokeAll(context, user, kinds) : null
        );
        if (revoked is not null && folderLock is null)
        {
            TryNotifyServer(folder, user);
        }

        return revoked;
    }

    private static bool SavePassword(AppDbContext context, string user, string hash, DateTimeOffset now)
    {
        var updated = context
            .Set<AccountEntity>()
            .Where(e => e.Name == user)
            .ExecuteUpdate(s => s.SetProperty(e => e.PasswordHash, hash).SetProperty(e => e.PasswordChangedAt, now));
        if (updated == 0)
        {
            return false;
        }

        context.Set<SessionEntity>().Where(e => e.UserName == user).ExecuteDelete();
        // An applied password file contains the old password or, if the caller can update it, the new one. The next
        // startup must recognize both.
        if (
            context.HasTable<AppliedPasswordEntity>()
            && context.Set<AppliedPasswordEntity>().Any(e => e.UserName == user)
        )
        {
            context.Insert(new AppliedPasswordEntity { UserName = user, Hash = hash });
        }

        return true;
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
