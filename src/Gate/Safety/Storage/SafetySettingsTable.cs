using System.Security.Cryptography;

namespace Jarvis.Safety;

/// <summary>Stores the kill switch, the approval passphrase and the policy.</summary>
internal sealed class SafetySettingsTable(StatementCache sql)
{
    [Limit("Wrong attempts that lock the approval passphrase")]
    private const int MaxFailedAttempts = 5;
    private const int HashBytes = 64;

    [Limit("Time for which wrong attempts lock the approval passphrase")]
    private static readonly TimeSpan LockoutDuration = TimeSpan.FromMinutes(15);

    /// <summary>The kill switch counts as on if it cannot be read.</summary>
    public KillState GetKillState()
    {
        try
        {
            return sql.QueryFirst(
                "SELECT NOT (typeof(active) = 'integer' AND active = 0), by, at FROM kill",
                r => new KillState(
                    r.GetInt64(0) != 0,
                    r.GetString(1),
                    DateTimeOffset.FromUnixTimeMilliseconds(r.GetInt64(2))
                )
            ) ?? KillState.Unreadable;
        }
        catch (Exception e)
            when (e
                    is Microsoft.Data.Sqlite.SqliteException
                        or InvalidCastException
                        or InvalidOperationException
                        or ArgumentException
            )
        {
            return KillState.Unreadable;
        }
    }

    public void SetKillState(bool active, string by, DateTimeOffset at) =>
        sql.Execute(
            "INSERT OR REPLACE INTO kill VALUES (1, $0, $1, $2)",
            active,
            by,
            ApprovalTable.ToUnixMilliseconds(at)
        );

    public bool IsKeywordSet => sql.QueryInt64("SELECT COUNT(*) FROM keyword") > 0;

    /// <summary>Returns the end of the keyword lockout, or null if the keyword is not locked.</summary>
    public DateTimeOffset? KeywordLockedUntil(DateTimeOffset now) =>
        sql.QueryInt64("SELECT locked_until FROM keyword") is var until && until > ApprovalTable.ToUnixMilliseconds(now)
            ? DateTimeOffset.FromUnixTimeMilliseconds(until)
            : null;

    public void SetKeyword(string keyword, int iterations)
    {
        var salt = RandomNumberGenerator.GetBytes(16);
        sql.Execute(
            "INSERT OR REPLACE INTO keyword VALUES (1, $0, $1, $2, 0, 0)",
            salt,
            iterations,
            Hash(keyword, salt, iterations)
        );
    }

    public void ClearKeyword() => sql.Execute("DELETE FROM keyword");

    public StoredPolicy? GetPolicy() =>
        sql.QueryFirst("SELECT text, by, at FROM policy", r => new StoredPolicy(
            r.GetString(0),
            r.GetString(1),
            DateTimeOffset.FromUnixTimeMilliseconds(r.GetInt64(2))
        ));

    public void SetPolicy(StoredPolicy policy) =>
        sql.Execute(
            "INSERT OR REPLACE INTO policy VALUES (1, $0, $1, $2)",
            policy.Text,
            policy.By,
            ApprovalTable.ToUnixMilliseconds(policy.At)
        );

    public KeywordCheckResult CheckKeyword(string? keyword, DateTimeOffset now)
    {
        var row = sql.QueryFirst("SELECT salt, rounds, hash, wrong, locked_until FROM keyword", r => new StoredKeyword(
            (byte[])r[0],
            r.GetInt32(1),
            (byte[])r[2],
            r.GetInt32(3),
            r.GetInt64(4)
        ));
        if (row is null)
        {
            return KeywordCheckResult.NotSet;
        }

        var lockedUntil = DateTimeOffset.FromUnixTimeMilliseconds(row.LockedUntil);
        if (lockedUntil > now)
        {
            return KeywordCheckResult.Locked;
        }

        if (
            keyword is { Length: > 0 and <= ApprovalKeyword.Longest }
            && CryptographicOperations.FixedTimeEquals(Hash(keyword, row.Salt, row.Iterations), row.Hash)
        )
        {
            sql.Execute("UPDATE keyword SET wrong = 0, locked_until = 0");
            return KeywordCheckResult.Correct;
        }

        var failedAttempts = row.FailedAttempts + 1;
        var limitReached = failedAttempts >= MaxFailedAttempts;
        sql.Execute(
            "UPDATE keyword SET wrong = $0, locked_until = $1",
            limitReached ? 0 : failedAttempts,
            limitReached ? ApprovalTable.ToUnixMilliseconds(now + LockoutDuration) : 0L
        );
        return limitReached ? KeywordCheckResult.Locked : KeywordCheckResult.Incorrect;
    }

    private static byte[] Hash(string keyword, byte[] salt, int iterations) =>
        Rfc2898DeriveBytes.Pbkdf2(keyword, salt, iterations, HashAlgorithmName.SHA512, HashBytes);

    private sealed record StoredKeyword(byte[] Salt, int Iterations, byte[] Hash, int FailedAttempts, long LockedUntil);
}

/// <summary>The stored policy as JSON, with the user who set it and when.</summary>
internal sealed record StoredPolicy(string Text, string By, DateTimeOffset At);

internal enum KeywordCheckResult
{
    Correct,
    Incorrect,
    Locked,
    NotSet,
}
