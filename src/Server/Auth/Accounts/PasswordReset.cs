using System.Data.Common;
using Jarvis.Server.Platform.Persistence;
using Microsoft.AspNetCore.Identity;
using Microsoft.Extensions.Options;

namespace Jarvis.Server.Auth.Accounts;

/// <summary>Resets a password from the command line, whether or not the server is running.</summary>
internal static class PasswordReset
{
    /// <summary>A file that lists, one per line, the accounts whose sessions a running server must end.</summary>
    public const string SignalFileName = "end-sessions";

    /// <returns>False if the account does not exist, in which case nothing is changed.</returns>
    /// <exception cref="DbException">The database is unavailable.</exception>
    public static bool Apply(DataFolder folder, string user, string password, TimeProvider time)
    {
        var hasher = new PasswordHasher<Account>(
            Options.Create(new PasswordHasherOptions { IterationCount = AuthSetup.PasswordIterations })
        );
        var now = time.GetUtcNow();
        var account = new Account
        {
            Name = user,
            Role = Role.Viewer,
            PasswordHash = "",
            CreatedAt = now,
            PasswordChangedAt = now,
        };
        using var folderLock = TryLockFolder(folder);
        if (!System.IO.File.Exists(folder.File("jarvis.db")))
        {
            return false;
        }

        // No schema migration is run, because a server of another version may be using these tables.
        using var connection = new SqliteFile(folder.File("jarvis.db"), time).OpenWriter(cacheKiB: 512);
        using var transaction = connection.BeginTransaction(deferred: false);
        using var command = connection.CreateCommand();
        command.CommandText = "UPDATE accounts SET password_hash = $hash, password_at = $at WHERE name = $name";
        command.Parameters.AddWithValue("$hash", hasher.HashPassword(account, password));
        command.Parameters.AddWithValue("$at", now.ToUnixTimeMilliseconds());
        command.Parameters.AddWithValue("$name", user);
        if (command.ExecuteNonQuery() == 0)
        {
            return false;
        }

        command.CommandText = "DELETE FROM sessions WHERE user = $name";
        command.ExecuteNonQuery();
        // An applied password file contains the old password or, if the caller can update it, the new one. The next
        // startup must recognize both.
        command.CommandText = "SELECT EXISTS (SELECT 1 FROM sqlite_master WHERE name = 'password_file')";
        if (command.ExecuteScalar() is 1L)
        {
            command.CommandText =
                "INSERT INTO password_file SELECT $name, $hash WHERE EXISTS (SELECT 1 FROM password_file "
                + "WHERE user = $name)";
            command.ExecuteNonQuery();
        }

        transaction.Commit();
        if (folderLock is null)
        {
            TryNotifyServer(folder, user);
        }

        return true;
    }

    private static IDisposable? TryLockFolder(DataFolder folder)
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
    private static void TryNotifyServer(DataFolder folder, string user)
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
