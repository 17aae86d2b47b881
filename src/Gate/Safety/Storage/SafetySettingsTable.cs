using System.Security.Cryptography;
using Dapper;
using Microsoft.Data.Sqlite;

namespace Jarvis.Safety;

/// <summary>Stores the kill switch, the approval passphrase and the policy.</summary>
internal sealed class SafetySettingsTable(SqliteConnection connection)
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
            const string sql = "SELECT NOT (typeof(active) = 'integer' AND active = 0) AS active, by, at FROM kill";
            return connection.QueryFirstOrDefault<KillState>(sql) ?? KillState.Unreadable;
        }
        catch (Exception e)
            when (e is SqliteException or InvalidCastException or InvalidOperationException or ArgumentException)
        {
            return KillState.Unreadable;
        }
    }

    public void SetKillState(bool active, string by, DateTimeOffset at) =>
        connection.Execute("INSERT OR REPLACE INTO kill VALUES (1, @Active, @By, @At)", new KillState(active, by, at));

    public bool IsKeywordSet => FindKeyword() is not null;

    /// <summary>Returns the end of the keyword lockout, or null if the keyword is not locked.</summary>
    public DateTimeOffset? KeywordLockedUntil(DateTimeOffset now) =>
        FindKeyword()?.LockedUntil is { } until && until > now ? until : null;

    public void SetKeyword(string keyword, int iterations)
    {
        var salt = RandomNumberGenerator.GetBytes(16);
        connection.Execute(
            "INSERT OR REPLACE INTO keyword VALUES (1, @salt, @iterations, @hash, 0, 0)",
            new
            {
                salt = (object)salt,
                iterations,
                hash = (object)Hash(keyword, salt, iterations),
            }
        );
    }

    public void ClearKeyword() => connection.Execute("DELETE FROM keyword");

    public StoredPolicy? GetPolicy() => connection.QueryFirstOrDefault<StoredPolicy>("SELECT text, by, at FROM policy");

    public void SetPolicy(StoredPolicy policy) =>
        connection.Execute("INSERT OR REPLACE INTO policy VALUES (1, @Text, @By, @At)", policy);

    public KeywordCheckResult CheckKeyword(string? keyword, DateTimeOffset now)
    {
        var row = FindKeyword();
        if (row is null)
        {
            return KeywordCheckResult.NotSet;
        }

        if (row.LockedUntil > now)
        {
            return KeywordCheckResult.Locked;
        }

        if (
            keyword is { Length: > 0 and <= ApprovalKeyword.Longest }
            && CryptographicOperations.FixedTimeEquals(Hash(keyword, row.Salt, row.Iterations), row.Hash)
        )
        {
            connection.Execute("UPDATE keyword SET wrong = 0, locked_until = 0");
            return KeywordCheckResult.Correct;
        }

        var failedAttempts = row.FailedAttempts + 1;
        var limitReached = failedAttempts >= MaxFailedAttempts;
        connection.Execute(
            "UPDATE keyword SET wrong = @wrong, locked_until = @lockedUntil",
            new
            {
                wrong = limitReached ? 0 : failedAttempts,
                lockedUntil = limitReached ? now + LockoutDuration : DateTimeOffset.UnixEpoch,
            }
        );
        return limitReached ? KeywordCheckResult.Locked : KeywordCheckResult.Incorrect;
    }

    private StoredKeyword? FindKeyword() =>
        connection.QueryFirstOrDefault<StoredKeyword>(
            "SELECT salt, rounds AS iterations, hash, wrong AS failed_attempts, locked_until FROM keyword"
        );

    private static byte[] Hash(string keyword, byte[] salt, int iterations) =>
        Rfc2898DeriveBytes.Pbkdf2(keyword, salt, iterations, HashAlgorithmName.SHA512, HashBytes);

    internal sealed record StoredKeyword(
        byte[] Salt,
        int Iterations,
        byte[] Hash,
        int FailedAttempts,
        DateTimeOffset LockedUntil
    );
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
