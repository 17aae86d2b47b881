using System.Text.Json;
using Jarvis.Server.Persistence;
using Microsoft.Data.Sqlite;

namespace Jarvis.Server.Notifications;

/// <summary>A channel that people added, as it is kept; its secrets lie in a file of their own.</summary>
/// <param name="Id">Never given to another.</param>
/// <param name="Kind">Of the class that sends by it.</param>
/// <param name="Name">For people; one of its own.</param>
/// <param name="Values">What was filled in and is no secret.</param>
/// <param name="Secrets">The ids of the fields that are.</param>
/// <param name="Last">What came of the last message; null before the first.</param>
internal sealed record StoredChannel(
    long Id,
    string Kind,
    string Name,
    IReadOnlyDictionary<string, string> Values,
    IReadOnlyList<string> Secrets,
    LastTry? Last
);

/// <summary>Whether a channel took its last message, and what it said.</summary>
public sealed record LastTry(DateTimeOffset At, bool Taken, string Said);

/// <summary>Channels and settings; each method throws <see cref="SqliteException"/> while the database cannot be used.</summary>
internal sealed class ChannelStore(AppDb db, TimeProvider time)
{
    internal const string Tables = """
        CREATE TABLE notification_channels (
            id INTEGER PRIMARY KEY AUTOINCREMENT, kind TEXT NOT NULL, name TEXT NOT NULL UNIQUE COLLATE NOCASE, settings TEXT NOT NULL, secrets TEXT NOT NULL,
            last_at INTEGER, last_taken INTEGER NOT NULL DEFAULT 0, last_said TEXT NOT NULL DEFAULT '');
        CREATE TABLE notification_settings (id INTEGER PRIMARY KEY CHECK (id = 1), settings TEXT NOT NULL);
        """;

    public Task<IReadOnlyList<StoredChannel>> ReadAsync(CancellationToken cancellationToken) =>
        db.ReadAsync(Channels, cancellationToken);

    public Task<NotificationSettings> SettingsAsync(CancellationToken cancellationToken) =>
        db.ReadAsync(Settings, cancellationToken);

    /// <summary>The oldest first.</summary>
    public static IReadOnlyList<StoredChannel> Channels(SqliteConnection connection)
    {
        using var command = connection.Command(
            "SELECT id, kind, name, settings, secrets, last_at, last_taken, last_said FROM notification_channels ORDER BY id"
        );
        using var row = command.ExecuteReader();
        List<StoredChannel> all = [];
        while (row.Read())
        {
            all.Add(
                new(
                    row.GetInt64(0),
                    row.GetString(1),
                    row.GetString(2),
                    JsonSerializer.Deserialize(row.GetString(3), NotificationsJson.Default.DictionaryStringString)!,
                    row.GetString(4).Split(' ', StringSplitOptions.RemoveEmptyEntries),
                    row.IsDBNull(5)
                        ? null
                        : new(
                            DateTimeOffset.FromUnixTimeMilliseconds(row.GetInt64(5)),
                            row.GetBoolean(6),
                            row.GetString(7)
                        )
                )
            );
        }

        return all;
    }

    public static NotificationSettings Settings(SqliteConnection connection)
    {
        using var command = connection.Command("SELECT settings FROM notification_settings");
        return command.ExecuteScalar() is string text
            ? JsonSerializer.Deserialize(text, NotificationsJson.Default.NotificationSettings)!
            : new();
    }

    public Task SaveAsync(NotificationSettings settings, CancellationToken cancellationToken) =>
        db.WriteAsync(
            connection =>
                connection.Run(
                    "INSERT INTO notification_settings VALUES (1, $0) ON CONFLICT (id) DO UPDATE SET settings = $0",
                    JsonSerializer.Serialize(settings, NotificationsJson.Default.NotificationSettings)
                ),
            cancellationToken
        );

    /// <summary>Adds the channel when its id is 0, and gives its id; else changes the one of that id.</summary>
    public async Task<long> SaveAsync(StoredChannel channel, CancellationToken cancellationToken)
    {
        var id = channel.Id;
        await db.WriteAsync(
            connection =>
            {
                object[] values =
                [
                    channel.Kind,
                    channel.Name,
                    JsonSerializer.Serialize(
                        new Dictionary<string, string>(channel.Values),
                        NotificationsJson.Default.DictionaryStringString
                    ),
                    string.Join(' ', channel.Secrets),
                    channel.Id,
                ];
                connection.Run(
                    id == 0
                        ? "INSERT INTO notification_channels (kind, name, settings, secrets) VALUES ($0, $1, $2, $3)"
                        : "UPDATE notification_channels SET name = $1, settings = $2, secrets = $3 WHERE id = $4",
                    values
                );
                if (id != 0)
                {
                    return;
                }

                using var last = connection.Command("SELECT last_insert_rowid()");
                id = (long)last.ExecuteScalar()!;
            },
            cancellationToken
        );
        return id;
    }

    public Task RemoveAsync(long id, CancellationToken cancellationToken) =>
        db.WriteAsync(
            connection => connection.Run("DELETE FROM notification_channels WHERE id = $0", id),
            cancellationToken
        );

    public Task NoteAsync(long id, bool taken, string said, CancellationToken cancellationToken) =>
        db.WriteAsync(
            connection =>
                connection.Run(
                    "UPDATE notification_channels SET last_at = $1, last_taken = $2, last_said = $3 WHERE id = $0",
                    id,
                    time.GetUtcNow().ToUnixTimeMilliseconds(),
                    taken ? 1 : 0,
                    said
                ),
            cancellationToken
        );
}
