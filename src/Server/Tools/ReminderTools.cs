using System.ComponentModel;
using System.ComponentModel.DataAnnotations;
using Jarvis.Safety;
using Jarvis.Server.Notifications;

namespace Jarvis.Server.Tools;

/// <summary>Reminds people of something later, by the channels that are set up and in the feed.</summary>
internal sealed class ReminderTools(Reminders reminders, TimeProvider time)
{
    [
        Tool(Tier.Yellow, Outside = false, Sends = true, Plan = nameof(PlanSetReminder)),
        ClusterWide,
        Description("Tells people a short text at a later time, by the notification channels and in the feed.")
    ]
    public async Task<Reminder> SetReminderAsync(
        [Length(1, 200)] string text,
        Moment at,
        ToolRun run,
        CancellationToken cancellationToken = default
    ) =>
        await reminders.AddAsync(text, at.At, run.Caller.Person ?? run.Caller.Actor, cancellationToken)
        ?? throw new WrongStateException($"There are {Reminders.Most} reminders; cancel some first.");

    [Tool(Tier.Green, Outside = false), Description("What people will be reminded of, the next first.")]
    public async Task<Rows<Reminder>> ListRemindersAsync(CancellationToken cancellationToken = default) =>
        new(await reminders.ListAsync(cancellationToken), 0, []);

    [
        Tool(Tier.Yellow, Outside = false, Plan = nameof(PlanCancelReminderAsync)),
        ClusterWide,
        Description("Cancels a reminder.")
    ]
    public async Task<Reminder> CancelReminderAsync(
        [Description("as list_reminders gives it")] long id,
        CancellationToken cancellationToken = default
    )
    {
        var known = await FindAsync(id, cancellationToken);
        await reminders.RemoveAsync(id, cancellationToken);
        return known;
    }

    private Plan PlanSetReminder(string text, Moment at) =>
        at.At > time.GetUtcNow()
            ? new() { Summary = $"At {at} people are told: {text}", Undo = "cancel the reminder" }
            : throw new WrongStateException($"{at} is over; it is {time.GetUtcNow():u} now.");

    private async Task<Plan> PlanCancelReminderAsync(long id, CancellationToken cancellationToken) =>
        new() { Summary = $"Nobody is reminded of “{(await FindAsync(id, cancellationToken)).Text}”." };

    private async Task<Reminder> FindAsync(long id, CancellationToken cancellationToken) =>
        (await reminders.ListAsync(cancellationToken)).FirstOrDefault(r => r.Id == id)
        ?? throw new WrongStateException($"There is no reminder {id}; list_reminders tells those that there are.");
}
