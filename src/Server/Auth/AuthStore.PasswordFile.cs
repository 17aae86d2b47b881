using Jarvis.Server.Auth.Accounts;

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
            connection =>
            {
                using var command = Command(
                    connection,
                    "SELECT hash FROM password_file WHERE user = $user",
                    ("$user", user)
                );
                using var row = command.ExecuteReader();
                List<string> hashes = [];
                while (row.Read())
                {
                    hashes.Add(row.GetString(0));
                }

                return hashes;
            },
            cancellationToken
        );

    /// <summary>Stores one hash as the applied password and deletes the others.</summary>
    internal Task SetAppliedFileHashAsync(string user, string hash, CancellationToken cancellationToken) =>
        db.WriteAsync(Statement(SetAppliedFileHashSql, ("$name", user), ("$hash", hash)), cancellationToken);

    /// <summary>Creates or updates the account from the password file.</summary>
    internal Task SaveFromFileAsync(Account account, CancellationToken cancellationToken) =>
        db.WriteAsync(
            connection =>
            {
                Statement(UpsertAccountSql, ToParameters(account))(connection);
                Statement(SetAppliedFileHashSql, ("$name", account.Name), ("$hash", account.PasswordHash))(connection);
            },
            cancellationToken
        );

    private const string SetAppliedFileHashSql =
        "DELETE FROM password_file WHERE user = $name; INSERT INTO password_file VALUES ($name, $hash)";
}
