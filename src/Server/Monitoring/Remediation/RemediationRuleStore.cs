using System.Security.Cryptography;
using System.Text.Json;
using System.Text.Json.Serialization;
using Jarvis.Server.Events;
using Jarvis.Server.Platform.Persistence;
using Microsoft.Data.Sqlite;

namespace Jarvis.Server.Monitoring.Remediation;

/// <summary>Stores autonomy rules and maintenance windows. Each change is also posted as an event.</summary>
internal sealed class RemediationRuleStore(AppDb db, EventLog events, TimeProvider time)
{
    internal const string Owner = "autonomy";
    internal const int MaxWindows = 500;

    internal const string Tables = """
        CREATE TABLE autonomy (cluster TEXT PRIMARY KEY, rules TEXT NOT NULL) WITHOUT ROWID;
        CREATE TABLE maintenance_windows (id TEXT PRIMARY KEY, until INTEGER, body TEXT NOT NULL) WITHOUT ROWID;
        """;

    /// <summary>Ended windows are kept for a while, so that users can look up why an alert was suppressed.</summary>
    private static readonly TimeSpan EndedWindowRetention = TimeSpan.FromDays(30);
    private volatile IReadOnlyList<MaintenanceWindow> _cachedWindows = [];

    /// <exception cref="SqliteException">The database cannot be read.</exception>
    public Task<AutonomyRules> GetRulesAsync(string cluster, CancellationToken cancellationToken) =>
        db.ReadAsync(connection => ReadRules(connection, cluster), cancellationToken);

    /// <summary>Updates the rules of a cluster atomically.</summary>
    /// <exception cref="SqliteException">The database cannot be written.</exception>
    public async Task<AutonomyRules> UpdateRulesAsync(
        string cluster,
        Func<AutonomyRules, AutonomyRules> change,
        string user,
        string summary,
        CancellationToken cancellationToken
    )
    {
        var updated = new AutonomyRules();
        await db.WriteAsync(
            connection =>
            {
                updated = change(ReadRules(connection, cluster));
                Execute(
                    connection,
                    "INSERT INTO autonomy VALUES ($a, $b) ON CONFLICT (cluster) DO UPDATE SET rules = $b",
                    cluster,
                    JsonSerializer.Serialize(updated, RemediationRuleJson.Default.AutonomyRules)
                );
            },
            cancellationToken
        );
        PostEvent(
            "monitor.autonomy",
            cluster,
            null,
            user,
            summary,
            JsonSerializer.SerializeToElement(updated, RemediationRuleJson.Default.AutonomyRules)
        );
        return updated;
    }

    /// <summary>Returns the active, scheduled and recently ended windows, newest first.</summary>
    /// <exception cref="SqliteException">The database cannot be read.</exception>
    public Task<IReadOnlyList<MaintenanceWindow>> GetWindowsAsync(CancellationToken cancellationToken) =>
        db.ReadAsync<IReadOnlyList<MaintenanceWindow>>(
            connection =>
            {
                using var command = connection.CreateCommand();
                command.CommandText = "SELECT body FROM maintenance_windows";
                using var rows = command.ExecuteReader();
                List<MaintenanceWindow> windows = [];
                while (rows.Read())
                {
                    windows.Add(
                        JsonSerializer.Deserialize(rows.GetString(0), RemediationRuleJson.Default.MaintenanceWindow)!
                    );
                }

                return [.. windows.OrderByDescending(w => w.From).ThenBy(w => w.Id, StringComparer.Ordinal)];
            },
            cancellationToken
        );

    /// <summary>Returns the windows, or the last known ones if the database cannot be read.</summary>
    public async Task<IReadOnlyList<MaintenanceWindow>> GetWindowsOrCachedAsync(CancellationToken cancellationToken)
    {
        try
        {
            return _cachedWindows = await GetWindowsAsync(cancellationToken);
        }
        catch (SqliteException)
        {
            return _cachedWindows;
        }
    }

    /// <summary>Adds a window. Returns null if there are too many.</summary>
    /// <exception cref="SqliteException">The database cannot be written.</exception>
    public async Task<MaintenanceWindow?> AddWindowAsync(MaintenanceWindow window, CancellationToken cancellationToken)
    {
        var added = false;
        await db.WriteAsync(
            connection =>
            {
                Execute(
                    connection,
                    "DELETE FROM maintenance_windows WHERE until < $a",
                    (time.GetUtcNow() - EndedWindowRetention).ToUnixTimeMilliseconds()
                );
                using var count = connection.CreateCommand();
                count.CommandText = "SELECT COUNT(*) FROM maintenance_windows";
                if (count.ExecuteScalar() is >= (long)MaxWindows)
                {
                    return;
                }

                SaveWindow(connection, window);
                added = true;
            },
            cancellationToken
        );
        if (!added)
        {
            return null;
        }

        PostEvent(
            "monitor.window",
            window.Cluster,
            window.Target,
            window.By,
            $"{window.InWords}.",
            JsonSerializer.SerializeToElement(window, RemediationRuleJson.Default.MaintenanceWindow)
        );
        return window;
    }

    /// <summary>Ends a window now. Returns null if it does not exist or has already ended.</summary>
    /// <exception cref="SqliteException">The database cannot be written.</exception>
    public async Task<MaintenanceWindow?> EndWindowAsync(string id, string user, CancellationToken cancellationToken)
    {
        var now = time.GetUtcNow();
        if (
            (await GetWindowsAsync(cancellationToken)).FirstOrDefault(w => w.Id == id) is not { } window
            || window.Until <= now
        )
        {
            return null;
        }

        // A window that has not started yet ends up with zero length.
        var ended = window with { Until = now, From = window.From < now ? window.From : now };
        await db.WriteAsync(connection => SaveWindow(connection, ended), cancellationToken);
        PostEvent(
            "monitor.window",
            ended.Cluster,
            ended.Target,
            user,
            $"Ended the maintenance window for {ended.Target}.",
            JsonSerializer.SerializeToElement(ended, RemediationRuleJson.Default.MaintenanceWindow)
        );
        return ended;
    }

    public static string NewId() => RandomNumberGenerator.GetHexString(16, lowercase: true);

    private static AutonomyRules ReadRules(SqliteConnection connection, string cluster)
    {
        using var command = connection.CreateCommand();
        command.CommandText = "SELECT rules FROM autonomy WHERE cluster = $a";
        command.Parameters.AddWithValue("$a", cluster);
        return command.ExecuteScalar() is string rules
            ? JsonSerializer.Deserialize(rules, RemediationRuleJson.Default.AutonomyRules)!
            : new();
    }

    private static void SaveWindow(SqliteConnection connection, MaintenanceWindow window) =>
        Execute(
            connection,
            "INSERT INTO maintenance_windows VALUES ($a, $b, $c) ON CONFLICT (id) DO UPDATE SET until = $b, body = $c",
            window.Id,
            (object?)window.Until?.ToUnixTimeMilliseconds() ?? DBNull.Value,
            JsonSerializer.Serialize(window, RemediationRuleJson.Default.MaintenanceWindow)
        );

    private static void Execute(SqliteConnection connection, string sql, params ReadOnlySpan<object> values)
    {
        using var command = connection.CreateCommand();
        command.CommandText = sql;
        for (var i = 0; i < values.Length; i++)
        {
            command.Parameters.AddWithValue($"${(char)('a' + i)}", values[i]);
        }

        command.ExecuteNonQuery();
    }

    private void PostEvent(
        string type,
        string cluster,
        string? target,
        string user,
        string summary,
        JsonElement data
    ) =>
        events.TryPost(
            new()
            {
                Type = type,
                Severity = Severity.Info,
                Source = Source.User,
                Actor = user,
                Cluster = cluster,
                Target = target == MaintenanceWindow.WholeCluster ? null : target,
                Summary = summary,
                Data = data,
            }
        );
}

[JsonSourceGenerationOptions(JsonSerializerDefaults.Web, DefaultIgnoreCondition = JsonIgnoreCondition.WhenWritingNull)]
[JsonSerializable(typeof(AutonomyRules))]
[JsonSerializable(typeof(MaintenanceWindow))]
internal sealed partial class RemediationRuleJson : JsonSerializerContext;
