using System.Security.Cryptography;
using System.Text.Json;
using System.Text.Json.Serialization;
using Jarvis.Server.Events;
using Jarvis.Server.Persistence;
using Microsoft.Data.Sqlite;

namespace Jarvis.Server.Monitoring;

/// <summary>What people set for mending: autonomy and maintenance windows. Each change is an event, too.</summary>
internal sealed class RuleStore(AppDb db, EventLog events, TimeProvider time)
{
    internal const string Owner = "autonomy";
    internal const int MostWindows = 500;

    internal const string Tables = """
        CREATE TABLE autonomy (cluster TEXT PRIMARY KEY, rules TEXT NOT NULL) WITHOUT ROWID;
        CREATE TABLE maintenance_windows (id TEXT PRIMARY KEY, until INTEGER, body TEXT NOT NULL) WITHOUT ROWID;
        """;

    /// <summary>An ended window is kept for a while, so that what it explained can be looked up.</summary>
    private static readonly TimeSpan Kept = TimeSpan.FromDays(30);
    private volatile IReadOnlyList<MaintenanceWindow> _known = [];

    /// <exception cref="SqliteException">It cannot be read.</exception>
    public Task<AutonomyRules> RulesAsync(string cluster, CancellationToken cancellationToken) =>
        db.ReadAsync(connection => Rules(connection, cluster), cancellationToken);

    /// <summary>Changes the rules of a cluster in one step.</summary>
    /// <exception cref="SqliteException">It cannot be written.</exception>
    public async Task<AutonomyRules> ChangeAsync(
        string cluster,
        Func<AutonomyRules, AutonomyRules> change,
        string by,
        string inWords,
        CancellationToken cancellationToken
    )
    {
        var after = new AutonomyRules();
        await db.WriteAsync(
            connection =>
            {
                after = change(Rules(connection, cluster));
                Run(
                    connection,
                    "INSERT INTO autonomy VALUES ($a, $b) ON CONFLICT (cluster) DO UPDATE SET rules = $b",
                    cluster,
                    JsonSerializer.Serialize(after, RuleJson.Default.AutonomyRules)
                );
            },
            cancellationToken
        );
        Tell(
            "monitor.autonomy",
            cluster,
            null,
            by,
            inWords,
            JsonSerializer.SerializeToElement(after, RuleJson.Default.AutonomyRules)
        );
        return after;
    }

    /// <summary>The windows that are on, to come, or ended a short while ago; the newest first.</summary>
    /// <exception cref="SqliteException">They cannot be read.</exception>
    public Task<IReadOnlyList<MaintenanceWindow>> WindowsAsync(CancellationToken cancellationToken) =>
        db.ReadAsync<IReadOnlyList<MaintenanceWindow>>(
            connection =>
            {
                using var command = connection.CreateCommand();
                command.CommandText = "SELECT body FROM maintenance_windows";
                using var rows = command.ExecuteReader();
                List<MaintenanceWindow> windows = [];
                while (rows.Read())
                {
                    windows.Add(JsonSerializer.Deserialize(rows.GetString(0), RuleJson.Default.MaintenanceWindow)!);
                }

                return [.. windows.OrderByDescending(w => w.From).ThenBy(w => w.Id, StringComparer.Ordinal)];
            },
            cancellationToken
        );

    /// <summary>As above; where they cannot be read, those that were known last.</summary>
    public async Task<IReadOnlyList<MaintenanceWindow>> KnownWindowsAsync(CancellationToken cancellationToken)
    {
        try
        {
            return _known = await WindowsAsync(cancellationToken);
        }
        catch (SqliteException)
        {
            return _known;
        }
    }

    /// <summary>Adds a window; null when there are too many.</summary>
    /// <exception cref="SqliteException">It cannot be written.</exception>
    public async Task<MaintenanceWindow?> AddAsync(MaintenanceWindow window, CancellationToken cancellationToken)
    {
        var added = false;
        await db.WriteAsync(
            connection =>
            {
                Run(
                    connection,
                    "DELETE FROM maintenance_windows WHERE until < $a",
                    (time.GetUtcNow() - Kept).ToUnixTimeMilliseconds()
                );
                using var count = connection.CreateCommand();
                count.CommandText = "SELECT COUNT(*) FROM maintenance_windows";
                if (count.ExecuteScalar() is >= (long)MostWindows)
                {
                    return;
                }

                Write(connection, window);
                added = true;
            },
            cancellationToken
        );
        if (!added)
        {
            return null;
        }

        Tell(
            "monitor.window",
            window.Cluster,
            window.Target,
            window.By,
            $"{window.InWords}.",
            JsonSerializer.SerializeToElement(window, RuleJson.Default.MaintenanceWindow)
        );
        return window;
    }

    /// <summary>Ends a window now; null when there is none that goes on.</summary>
    /// <exception cref="SqliteException">It cannot be written.</exception>
    public async Task<MaintenanceWindow?> EndAsync(string id, string by, CancellationToken cancellationToken)
    {
        var now = time.GetUtcNow();
        if (
            (await WindowsAsync(cancellationToken)).FirstOrDefault(w => w.Id == id) is not { } window
            || window.Until <= now
        )
        {
            return null;
        }

        // One that has not begun never was.
        var ended = window with { Until = now, From = window.From < now ? window.From : now };
        await db.WriteAsync(connection => Write(connection, ended), cancellationToken);
        Tell(
            "monitor.window",
            ended.Cluster,
            ended.Target,
            by,
            $"The maintenance of {ended.Target} was ended.",
            JsonSerializer.SerializeToElement(ended, RuleJson.Default.MaintenanceWindow)
        );
        return ended;
    }

    public static string NewId() => RandomNumberGenerator.GetHexString(16, lowercase: true);

    private static AutonomyRules Rules(SqliteConnection connection, string cluster)
    {
        using var command = connection.CreateCommand();
        command.CommandText = "SELECT rules FROM autonomy WHERE cluster = $a";
        command.Parameters.AddWithValue("$a", cluster);
        return command.ExecuteScalar() is string rules
            ? JsonSerializer.Deserialize(rules, RuleJson.Default.AutonomyRules)!
            : new();
    }

    private static void Write(SqliteConnection connection, MaintenanceWindow window) =>
        Run(
            connection,
            "INSERT INTO maintenance_windows VALUES ($a, $b, $c) ON CONFLICT (id) DO UPDATE SET until = $b, body = $c",
            window.Id,
            (object?)window.Until?.ToUnixTimeMilliseconds() ?? DBNull.Value,
            JsonSerializer.Serialize(window, RuleJson.Default.MaintenanceWindow)
        );

    private static void Run(SqliteConnection connection, string sql, params ReadOnlySpan<object> values)
    {
        using var command = connection.CreateCommand();
        command.CommandText = sql;
        for (var i = 0; i < values.Length; i++)
        {
            command.Parameters.AddWithValue($"${(char)('a' + i)}", values[i]);
        }

        command.ExecuteNonQuery();
    }

    private void Tell(string type, string cluster, string? target, string by, string summary, JsonElement data) =>
        events.TryPost(
            new()
            {
                Type = type,
                Severity = Severity.Info,
                Source = Source.User,
                Actor = by,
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
internal sealed partial class RuleJson : JsonSerializerContext;
