using Jarvis.Server.Events;
using Jarvis.Server.Persistence;

namespace Jarvis.Server.Notifications;

/// <summary>Something that people want to be told later.</summary>
public sealed record Reminder(long Id, DateTimeOffset At, string Text, string By);

/// <summary>Keeps reminders, and tells of each when its time has come.</summary>
internal sealed class Reminders(AppDb db, EventLog events, TimeProvider time)
{
    internal const string Tables =
        "CREATE TABLE reminders (id INTEGER PRIMARY KEY AUTOINCREMENT, at INTEGER NOT NULL, text TEXT NOT NULL, by TEXT NOT NULL)";
    internal const int Most = 200;

    /// <summary>Null when there are too many already.</summary>
    public async Task<Reminder?> AddAsync(
        string text,
        DateTimeOffset at,
        string by,
        CancellationToken cancellationToken
    )
    {
        Reminder? added = null;
        await db.WriteAsync(
            connection =>
            {
                using var count = connection.Command("SELECT COUNT(*) FROM reminders");
                if (count.ExecuteScalar() is >= (long)Most)
                {
                    return;
                }

                using var insert = connection.Command(
                    "INSERT INTO reminders (at, text, by) VALUES ($0, $1, $2) RETURNING id",
                    at.ToUnixTimeMilliseconds(),
                    text,
                    by
                );
                added = new((long)insert.ExecuteScalar()!, at, text, by);
            },
            cancellationToken
        );
        return added;
    }

    /// <summary>The next first.</summary>
    public Task<IReadOnlyList<Reminder>> ListAsync(CancellationToken cancellationToken) =>
        db.ReadAsync<IReadOnlyList<Reminder>>(
            connection =>
            {
                using var command = connection.Command("SELECT id, at, text, by FROM reminders ORDER BY at, id");
                using var row = command.ExecuteReader();
                List<Reminder> all = [];
                while (row.Read())
                {
                    all.Add(
                        new(
                            row.GetInt64(0),
                            DateTimeOffset.FromUnixTimeMilliseconds(row.GetInt64(1)),
                            row.GetString(2),
                            row.GetString(3)
                        )
                    );
                }

                return all;
            },
            cancellationToken
        );

    public Task RemoveAsync(long id, CancellationToken cancellationToken) =>
        db.WriteAsync(connection => connection.Run("DELETE FROM reminders WHERE id = $0", id), cancellationToken);

    /// <summary>Tells what is due. A server that ends in the middle tells it twice rather than never.</summary>
    public async Task TellAsync(CancellationToken cancellationToken)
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
