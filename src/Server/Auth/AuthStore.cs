using Jarvis.Server.Auth.Accounts;
using Jarvis.Server.Platform.Persistence;
using Microsoft.Data.Sqlite;

namespace Jarvis.Server.Auth;

/// <summary>
/// Stores accounts and sessions. Every method throws <see cref="SqliteException"/> while the database is unavailable.
/// </summary>
public sealed partial class AuthStore(AppDb db, IEnumerable<PersonalTable> userTables)
{
    internal const string Tables = """
        CREATE TABLE accounts (
            name TEXT PRIMARY KEY, role TEXT NOT NULL, password_hash TEXT NOT NULL,
            created_at INTEGER NOT NULL, password_at INTEGER NOT NULL) WITHOUT ROWID;
        CREATE TABLE sessions (
            id BLOB PRIMARY KEY, user TEXT NOT NULL REFERENCES accounts (name) ON DELETE CASCADE, seed BLOB NOT NULL,
            created_at INTEGER NOT NULL, address TEXT NOT NULL, agent TEXT NOT NULL, generation INTEGER NOT NULL,
            rotated_at INTEGER NOT NULL, expires_at INTEGER NOT NULL) WITHOUT ROWID;
        CREATE INDEX sessions_by_user ON sessions (user);
        """;

    // SQLite cannot drop a NOT NULL constraint, so sessions are copied to a new table that also accepts wall display
    // sessions.
    internal const string WallTables = """
        ALTER TABLE accounts ADD COLUMN seen_at INTEGER;
        ALTER TABLE accounts ADD COLUMN file_hash TEXT;
        CREATE TABLE wall_tokens (
            id BLOB PRIMARY KEY, name TEXT NOT NULL, hash BLOB NOT NULL UNIQUE, created_at INTEGER NOT NULL,
            used_at INTEGER, expires_at INTEGER) WITHOUT ROWID;
        ALTER TABLE sessions RENAME TO sessions_of_accounts;
        CREATE TABLE sessions (
            id BLOB PRIMARY KEY, user TEXT REFERENCES accounts (name) ON DELETE CASCADE,
            wall BLOB REFERENCES wall_tokens (id) ON DELETE CASCADE, seed BLOB NOT NULL,
            created_at INTEGER NOT NULL, address TEXT NOT NULL, agent TEXT NOT NULL, generation INTEGER NOT NULL,
            rotated_at INTEGER NOT NULL, expires_at INTEGER NOT NULL, CHECK ((user IS NULL) <> (wall IS NULL))) WITHOUT ROWID;
        INSERT INTO sessions SELECT id, user, NULL, seed, created_at, address, agent, generation, rotated_at, expires_at FROM sessions_of_accounts;
        DROP TABLE sessions_of_accounts;
        CREATE INDEX sessions_by_user ON sessions (user);
        CREATE INDEX sessions_by_wall ON sessions (wall);
        """;

    // Separate from the account, which can be deleted while the password file still exists.
    internal const string FileTables = """
        CREATE TABLE password_file (user TEXT NOT NULL, hash TEXT NOT NULL, PRIMARY KEY (user, hash)) WITHOUT ROWID;
        INSERT INTO password_file SELECT name, file_hash FROM accounts WHERE file_hash IS NOT NULL;
        ALTER TABLE accounts DROP COLUMN file_hash;
        """;

    /// <summary>The reason why the database is unavailable, or null.</summary>
    public string? DatabaseError => db.UnavailableReason;

    public Task<Account?> FindAccountAsync(string name, CancellationToken cancellationToken) =>
        db.ReadAsync(
            connection =>
            {
                using var command = Command(
                    connection,
                    $"SELECT {Columns} FROM accounts WHERE name = $name",
                    ("$name", name)
                );
                using var row = command.ExecuteReader();
                return row.Read() ? MapAccount(row) : null;
            },
            cancellationToken
        );

    public Task<IReadOnlyList<Account>> ListAccountsAsync(CancellationToken cancellationToken) =>
        db.ReadAsync<IReadOnlyList<Account>>(
            connection =>
            {
                using var command = Command(connection, $"SELECT {Columns} FROM accounts ORDER BY name");
                using var row = command.ExecuteReader();
                List<Account> accounts = [];
                while (row.Read())
                {
                    accounts.Add(MapAccount(row));
                }

                return accounts;
            },
            cancellationToken
        );

    public Task<bool> HasAccountsAsync(CancellationToken cancellationToken) =>
        db.ReadAsync(
            connection =>
            {
                using var command = Command(connection, "SELECT EXISTS (SELECT 1 FROM accounts)");
                return command.ExecuteScalar() is 1L;
            },
            cancellationToken
        );

    /// <summary>Inserts the account, or updates the one with the same name.</summary>
    public Task SaveAsync(Account account, CancellationToken cancellationToken) =>
        db.WriteAsync(Statement(UpsertAccountSql, ToParameters(account)), cancellationToken);

    /// <summary>
    /// Adds the account. Returns false if its name is taken, or if <paramref name="onlyIfFirst"/> is set and any account
    /// exists.
    /// </summary>
    public Task<bool> AddAsync(Account account, bool onlyIfFirst, CancellationToken cancellationToken) =>
        ExecuteAsync(
            $"""
            INSERT INTO accounts (name, role, password_hash, created_at, password_at)
            SELECT $name, $role, $hash, $created, $password
            WHERE NOT EXISTS (SELECT 1 FROM accounts {(onlyIfFirst ? "" : "WHERE name = $name")})
            """,
            ToParameters(account),
            cancellationToken
        );

    /// <summary>Upgrades a hash that used fewer iterations, unless the password was changed concurrently.</summary>
    public Task<bool> RehashAsync(string name, string oldHash, string newHash, CancellationToken cancellationToken) =>
        ExecuteAsync(
            "UPDATE accounts SET password_hash = $after WHERE name = $name AND password_hash = $before",
            [("$name", name), ("$before", oldHash), ("$after", newHash)],
            cancellationToken
        );

    /// <summary>
    /// Changes the role, the password or both. Returns false if the account does not exist or no administrator would
    /// remain.
    /// </summary>
    public Task<bool> UpdateAsync(
        string name,
        Role? role,
        (string Hash, DateTimeOffset At)? password,
        CancellationToken cancellationToken
    ) =>
        ExecuteAsync(
            $"""
            UPDATE accounts SET role = coalesce($role, role), password_hash = coalesce($hash, password_hash), password_at = coalesce($at, password_at)
            WHERE name = $name AND ($role IS NULL OR $role = 'Admin' OR {KeepsAnAdminSql})
            """,
            [
                ("$name", name),
                ("$role", (object?)role?.ToString() ?? DBNull.Value),
                ("$hash", (object?)password?.Hash ?? DBNull.Value),
                ("$at", password is { } newPassword ? ToUnixMilliseconds(newPassword.At) : DBNull.Value),
            ],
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
        ExecuteAsync(
            "UPDATE accounts SET password_hash = $hash, password_at = $at WHERE name = $name AND "
                + "password_hash = $checked",
            [("$name", name), ("$checked", checkedHash), ("$hash", hash), ("$at", ToUnixMilliseconds(at))],
            cancellationToken
        );

    /// <summary>
    /// Removes the account with its sessions and personal data. Returns false if it does not exist or no administrator
    /// would remain.
    /// </summary>
    public async Task<bool> RemoveAsync(string name, CancellationToken cancellationToken)
    {
        var removed = false;
        await db.WriteAsync(
            connection =>
            {
                using var command = Command(
                    connection,
                    $"DELETE FROM accounts WHERE name = $name AND {KeepsAnAdminSql}",
                    ("$name", name)
                );
                removed = command.ExecuteNonQuery() > 0;
                if (!removed)
                {
                    return;
                }

                foreach (var table in userTables)
                {
                    Statement($"DELETE FROM {table.Name} WHERE person = $name", ("$name", name))(connection);
                }
            },
            cancellationToken
        );
        return removed;
    }

    private const string Columns = "name, role, password_hash, created_at, password_at, seen_at";
    private const string UpsertAccountSql = """
        INSERT INTO accounts (name, role, password_hash, created_at, password_at) VALUES ($name, $role, $hash, $created, $password)
        ON CONFLICT (name) DO UPDATE SET role = $role, password_hash = $hash, created_at = $created, password_at = $password
        """;
    private const string KeepsAnAdminSql =
        "(role <> 'Admin' OR EXISTS (SELECT 1 FROM accounts WHERE role = 'Admin' AND name <> $name))";

    private static Account MapAccount(SqliteDataReader row) =>
        new()
        {
            Name = row.GetString(0),
            Role = Enum.Parse<Role>(row.GetString(1)),
            PasswordHash = row.GetString(2),
            CreatedAt = ReadTimestamp(row, 3),
            PasswordChangedAt = ReadTimestamp(row, 4),
            LastSeenAt = ReadNullableTimestamp(row, 5),
        };

    private static (string Name, object Value)[] ToParameters(Account account) =>
        [
            ("$name", account.Name),
            ("$role", account.Role.ToString()),
            ("$hash", account.PasswordHash),
            ("$created", ToUnixMilliseconds(account.CreatedAt)),
            ("$password", ToUnixMilliseconds(account.PasswordChangedAt)),
        ];

    private async Task<bool> ExecuteAsync(
        string sql,
        (string Name, object Value)[] values,
        CancellationToken cancellationToken
    )
    {
        var changed = 0;
        await db.WriteAsync(
            connection =>
            {
                using var command = Command(connection, sql, values);
                changed = command.ExecuteNonQuery();
            },
            cancellationToken
        );
        return changed > 0;
    }

    private static Action<SqliteConnection> Statement(string sql, params (string Name, object Value)[] values) =>
        connection =>
        {
            using var command = Command(connection, sql, values);
            command.ExecuteNonQuery();
        };

    private static SqliteCommand Command(
        SqliteConnection connection,
        string sql,
        params ReadOnlySpan<(string Name, object Value)> values
    )
    {
        var command = connection.CreateCommand();
        command.CommandText = sql;
        foreach (var (name, value) in values)
        {
            command.Parameters.AddWithValue(name, value);
        }

        return command;
    }

    private static byte[] ToBlob(Guid id) => id.ToByteArray();

    private static long ToUnixMilliseconds(DateTimeOffset at) => at.ToUnixTimeMilliseconds();

    private static DateTimeOffset ReadTimestamp(SqliteDataReader row, int column) =>
        DateTimeOffset.FromUnixTimeMilliseconds(row.GetInt64(column));

    private static DateTimeOffset? ReadNullableTimestamp(SqliteDataReader row, int column) =>
        row.IsDBNull(column) ? null : ReadTimestamp(row, column);
}
