using Jarvis.Server.Auth.Accounts;
using Jarvis.Server.Platform.Persistence;
using Microsoft.EntityFrameworkCore;

namespace Jarvis.Server.Auth;

/// <summary>
/// <content>Tracks which passwords from the password file have already been applied. There is more than one only
/// between a command-line reset, which may or may not have changed the file, and the next startup.</content>
/// </summary>
public sealed partial class AuthStore
{
    /// <summary>Returns the hashes of the password file's contents that were last applied to an account.</summary>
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
}
