using Jarvis.Server.Events;
using Jarvis.Server.Platform.Persistence;

namespace Jarvis.Server.Notifications;

/// <summary>A message that a user has scheduled for later.</summary>
public sealed record Reminder(long Id, DateTimeOffset At, string Text, string By);

/// <summary>Stores reminders and publishes each as an event when it is due.</summary>
internal sealed class ReminderStore(AppDb db, EventLog events, TimeProvider time)
{
    internal const string Tables =
        "CREATE TABLE reminders (id INTEGER PRIMARY KEY AUTOINCREMENT, at INTEGER NOT NULL, text TEXT "
        + "NOT NULL, by TEXT NOT NULL)";
    internal const int MaxReminders = 200;

    /// <summary>Returns null if the limit of reminders has been reached.</summary>
    public async Task<Reminder?> AddAsync(
        string text,
        DateTimeOffset at,
        string user,
        CancellationToken cancellationToken
    )
    {
        Reminder? added = null;
        await db.WriteAsync(
            connection =>
            {
                using var count = connection.Command("SELECT COUNT(*) FROM reminders");
                if (count.ExecuteScalar() is >= (long)MaxReminders)
                {
                    return;
                }

                using var insert = connection.Command(
                    "INSERT INTO reminders (at, text, by) VALUES ($0, $1, $2) RETURNING id",
                    at.ToUnixTimeMilliseconds(),
                    text,
                    user
                );
                added = new((long)insert.ExecuteScalar()!, at, text, user);
            },
            cancellationToken
        );
        return added;
    }

    /// <summary>Returns the reminders, earliest first.</summary>
    public Task<IReadOnlyList<Reminder>> ListAsync(CancellationToken cancellationToken) =>
        db.ReadAsync<IReadOnlyList<Reminder>>(
            connection =>
            {
                using var command = connection.Command("SELECT id, at, text, by FROM reminders ORDER BY at, id");
                using var row = command.ExecuteReader();
                List<Reminder> reminders = [];
                while (row.Read())
                {
                    reminders.Add(
                        new(
                            row.GetInt64(0),
                            DateTimeOffset.FromUnixTimeMilliseconds(row.GetInt64(1)),
                            row.GetString(2),
                            row.GetString(3)
                        )
                    );
                }

                return reminders;
            },
            cancellationToken
        );

    public Task RemoveAsync(long id, CancellationToken cancellationToken) =>
        db.WriteAsync(connection => connection.Run("DELETE FROM reminders WHERE id = $0", id), cancellationToken);

    /// <summary>
    /// Publishes the due reminders at least once: a server stop in between causes a duplicate, not a loss.
    /// </summary>
    public async Task PublishDueAsync(CancellationToken cancellationToken)
    {
        foreach (var due in (await ListAsync(cancellationToken)).TakeWhile(r => r.At <= time.GetUtcNow()))
        {
            await events.AppendAsync(
                new()
                {
                    Type = "reminder.due",
                    Severity = Severity.Info,
                    Source = Source.User,
                    Actor = due.By,
                    Summary = $"Reminder: {due.Text}",
                },
                cancellationToken
            );
            await RemoveAsync(due.Id, CancellationToken.None);
        }
    }
}
