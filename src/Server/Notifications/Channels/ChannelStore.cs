using System.Text.Json;
using Jarvis.Server.Platform.Persistence;
using Microsoft.Data.Sqlite;

namespace Jarvis.Server.Notifications.Channels;

/// <summary>A configured channel. Its secrets are stored in a separate file.</summary>
/// <param name="Id">The ID, which is never reused.</param>
/// <param name="Kind">Selects the class that sends the messages.</param>
/// <param name="Name">The unique display name.</param>
/// <param name="Values">The values of the non-secret fields.</param>
/// <param name="Secrets">The IDs of the secret fields that are set.</param>
/// <param name="LastAttempt">The result of the last delivery, or null before the first.</param>
internal sealed record StoredChannel(
    long Id,
    string Kind,
    string Name,
    IReadOnlyDictionary<string, string> Values,
    IReadOnlyList<string> Secrets,
    LastDeliveryAttempt? LastAttempt
);

/// <summary>Whether a channel accepted its last message (<c>Taken</c>), and its response (<c>Said</c>).</summary>
public sealed record LastDeliveryAttempt(DateTimeOffset At, bool Taken, string Said);

/// <summary>
/// Stores channels and notification settings. Every method throws <see cref="SqliteException"/> if the database is
/// unavailable.
/// </summary>
internal sealed class ChannelStore(AppDb db, TimeProvider time)
{
    internal const string Tables = """
        CREATE TABLE notification_channels (
            id INTEGER PRIMARY KEY AUTOINCREMENT, kind TEXT NOT NULL, name TEXT NOT NULL UNIQUE COLLATE NOCASE, settings TEXT NOT NULL, secrets TEXT NOT NULL,
            last_at INTEGER, last_taken INTEGER NOT NULL DEFAULT 0, last_said TEXT NOT NULL DEFAULT '');
        CREATE TABLE notification_settings (id INTEGER PRIMARY KEY CHECK (id = 1), settings TEXT NOT NULL);
        """;

    public Task<IReadOnlyList<StoredChannel>> ReadAsync(CancellationToken cancellationToken) =>
        db.ReadAsync(ReadChannels, cancellationToken);

    public Task<NotificationSettings> ReadSettingsAsync(CancellationToken cancellationToken) =>
        db.ReadAsync(ReadSettings, cancellationToken);

    /// <summary>Returns the channels, oldest first.</summary>
    public static IReadOnlyList<StoredChannel> ReadChannels(SqliteConnection connection)
    {
        using var command = connection.Command(
            "SELECT id, kind, name, settings, secrets, last_at, last_taken, last_said FROM notification_channels ORDER BY id"
        );
        using var row = command.ExecuteReader();
        List<StoredChannel> channels = [];
        while (row.Read())
        {
            channels.Add(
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

        return channels;
    }

    public static NotificationSettings ReadSettings(SqliteConnection connection)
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

    /// <summary>Inserts the channel if its ID is 0, and otherwise updates it. Returns the ID.</summary>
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

                using var idQuery = connection.Command("SELECT last_insert_rowid()");
                id = (long)idQuery.ExecuteScalar()!;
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

    public Task RecordAttemptAsync(long id, bool accepted, string response, CancellationToken cancellationToken) =>
        db.WriteAsync(
            connection =>
                connection.Run(
                    "UPDATE notification_channels SET last_at = $1, last_taken = $2, last_said = $3 WHERE id = $0",
                    id,
                    time.GetUtcNow().ToUnixTimeMilliseconds(),
                    accepted ? 1 : 0,
                    response
                ),
            cancellationToken
        );
}
