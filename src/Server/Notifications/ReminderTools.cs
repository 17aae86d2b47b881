using System.ComponentModel;
using System.ComponentModel.DataAnnotations;
using Jarvis.Safety;
using Jarvis.Server.Platform.Formatting;
using Jarvis.Server.Platform.Tools;

namespace Jarvis.Server.Notifications;

/// <summary>
/// Tools that schedule reminders, which are sent to the notification channels and shown in the activity feed.
/// </summary>
internal sealed class ReminderTools(ReminderStore reminderStore, TimeProvider time)
{
    [
        Tool(Tier.Yellow, Outside = false, Sends = true, Plan = nameof(PlanSetReminder)),
        ClusterWide,
        Description("Schedules a short reminder, sent to the notification channels and shown in the feed.")
    ]
    [Examples(
        "remind me to check the backups tomorrow",
        "set a reminder for 6 pm",
        "ping me in {number} minutes about the scrub",
        "nudge me on Friday to replace the disk",
        "reminder to renew the domain next week"
    )]
    [ReadBack("the stored reminders")]
    [Phrase("{own}set a reminder for {at:time}", "set a reminder")]
    [OfferedTo(Audiences.SmallChat)]
    public async Task<Reminder> SetReminderAsync(
        [Length(1, 200)] string text,
        Moment at,
        ToolRun run,
        CancellationToken cancellationToken = default
    )
    {
        var reminder = await reminderStore.AddAsync(
            text,
            at.At,
            run.Caller.Person ?? run.Caller.Actor,
            cancellationToken
        )
            ?? throw new WrongStateException(
                $"The limit of {ReminderStore.MaxRemindersPerUser} reminders per user, or {ReminderStore.MaxReminders} in total, "
                    + "has been reached. Cancel some first."
            );
        await VerifyPendingAsync(run, reminder.Id, expected: true);
        return reminder;
    }

    [Tool(Tier.Green, Outside = false), Description("Lists pending reminders, soonest first.")]
    [Examples(
        "show my reminders",
        "what reminders are pending",
        "did I set a reminder",
        "what are you going to remind me of",
        "upcoming reminders"
    )]
    public async Task<Rows<Reminder>> ListRemindersAsync(CancellationToken cancellationToken = default) =>
        new(await reminderStore.ListAsync(cancellationToken), 0, []);

    [
        Tool(Tier.Yellow, Outside = false, Plan = nameof(PlanCancelReminderAsync)),
        ClusterWide,
        Description("Cancels a reminder.")
    ]
    [Examples(
        "cancel the reminder",
        "delete my reminder about {name}",
        "don't remind me after all",
        "remove reminder {number}",
        "drop tomorrow's reminder"
    )]
    [ReadBack("the stored reminders")]
    [Phrase("cancel a reminder")]
    public async Task<Reminder> CancelReminderAsync(
        [Description("from list_reminders"), ValuesFrom("list_reminders")] long id,
        ToolRun run,
        CancellationToken cancellationToken = default
    )
    {
        var reminder = await FindAsync(id, cancellationToken);
        await reminderStore.RemoveAsync(id, cancellationToken);
        await VerifyPendingAsync(run, id, expected: false);
        return reminder;
    }

    private Task<Verification> VerifyPendingAsync(ToolRun run, long id, bool expected) =>
        run.VerifyAsync(async token =>
        {
            var isPending = (await reminderStore.ListAsync(token)).Any(reminder => reminder.Id == id);
            return Verification.FromRead(
                isPending == expected,
                isPending ? "the reminder is pending" : "the reminder is not pending"
            );
        });

    private Plan PlanSetReminder(string text, Moment at) =>
        at.At > time.GetUtcNow()
            ? new() { Summary = $"Set a reminder for {at}: {text}", Undo = "cancel the reminder" }
            : throw new WrongStateException(
                $"{at} is in the past. The current time is {Timestamps.FormatExact(time.GetUtcNow())}."
            );

    private async Task<Plan> PlanCancelReminderAsync(long id, CancellationToken cancellationToken) =>
        new() { Summary = $"Cancel the reminder “{(await FindAsync(id, cancellationToken)).Text}”." };

    private async Task<Reminder> FindAsync(long id, CancellationToken cancellationToken) =>
        (await reminderStore.ListAsync(cancellationToken)).FirstOrDefault(r => r.Id == id)
        ?? throw new WrongStateException($"There is no reminder {id}. List the pending reminders to find its ID.");
}
