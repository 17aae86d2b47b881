using Jarvis.Safety;
using Jarvis.Server.Events;
using Jarvis.Server.Notifications.Outbox;
using Jarvis.Server.Platform.Http;
using Jarvis.Server.Platform.Persistence;
using Jarvis.Server.Platform.Tools;
using Microsoft.EntityFrameworkCore;

namespace Jarvis.Server.Notifications;

/// <summary>A message that a user has scheduled for later.</summary>
public sealed record Reminder([Unit(UnitKind.Identifier)] long Id, DateTimeOffset At, string Text, string By);

/// <summary>Stores reminders, and sends each to its owner when it is due.</summary>
internal sealed class ReminderStore(AppDb db, EventLog events, PersonalMessagePublisher publisher, TimeProvider time)
    : IAccountData,
        IReminderSource
{
    internal const int MaxReminders = 200;
    internal const int MaxRemindersPerUser = 100;

    /// <summary>Returns null if a limit of reminders has been reached.</summary>
    public Task<Reminder?> AddAsync(string text, DateTimeOffset at, string user, CancellationToken cancellationToken) =>
        db.WriteAsync(
            context =>
            {
                var reminders = context.Set<ReminderEntity>();
                if (
                    reminders.Count() >= MaxReminders
                    || reminders.Count(e => e.CreatedBy == user) >= MaxRemindersPerUser
                )
                {
                    return null;
                }

                var row = new ReminderEntity
                {
                    At = at,
                    Text = text,
                    CreatedBy = user,
                };
                context.Insert(row);
                return new Reminder(row.Id, at, text, user);
            },
            cancellationToken
        );

    /// <summary>Returns the reminders, earliest first.</summary>
    public Task<IReadOnlyList<Reminder>> ListAsync(CancellationToken cancellationToken) =>
        db.ReadAsync<IReadOnlyList<Reminder>>(
            context =>
                context
                    .Set<ReminderEntity>()
                    .OrderBy(e => e.At)
                    .ThenBy(e => e.Id)
                    .Select(e => new Reminder(e.Id, e.At, e.Text, e.CreatedBy))
                    .ToList(),
            cancellationToken
        );

    /// <summary>Returns the caller's reminders, or all reminders for an administrator.</summary>
    public async Task<List<Reminder>> ListVisibleAsync(Caller caller, CancellationToken cancellationToken) =>
        [.. (await ListAsync(cancellationToken)).Where(r => caller.Role is Role.Admin || r.By == GetOwner(caller))];

    public static string GetOwner(Caller caller) => caller.Person ?? caller.Actor;

    public Task RemoveAsync(long id, CancellationToken cancellationToken) =>
        db.WriteAsync(
            context => context.Set<ReminderEntity>().Where(e => e.Id == id).ExecuteDelete(),
            cancellationToken
        );

    public void DeleteRows(AppDbContext context, string userName) =>
        context.Set<ReminderEntity>().Where(e => e.CreatedBy == userName).ExecuteDelete();

    /// <summary>
    /// Publishes the due reminders at least once: a server stop in between causes a duplicate, not a loss.
    /// </summary>
    public async Task PublishDueAsync(CancellationToken cancellationToken)
    {
        foreach (var due in (await ListAsync(cancellationToken)).TakeWhile(r => r.At <= time.GetUtcNow()))
        {
            var summary = $"Reminder: {due.Text}";
            var eventId = await events.AppendAsync(
                new()
                {
                    Type = "reminder.due",
                    Severity = Severity.Info,
                    Source = Source.User,
                    Actor = due.By,
                    Summary = summary,
                },
                cancellationToken
            );
            await publisher.PublishAsync(
                new()
                {
                    Thread = $"event {eventId}",
                    Kind = NotificationKind.Message,
                    Severity = Severity.Info,
                    Title = summary,
                    Path = DashboardLinks.Overview,
                    At = time.GetUtcNow(),
                    NeedsNoReminder = true,
                    Owner = due.By,
                },
                conversation: null,
                mayUseSharedChannels: true,
                cancellationToken
            );
            await RemoveAsync(due.Id, CancellationToken.None);
        }
    }
}
