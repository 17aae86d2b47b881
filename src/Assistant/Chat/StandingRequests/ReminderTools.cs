using System.ComponentModel;
using System.ComponentModel.DataAnnotations;
using System.Text.Json.Serialization;
using Jarvis.Platform.Core;
using Jarvis.Safety;

namespace Jarvis.Assistant.Chat;

/// <summary>A message that a user has scheduled for later.</summary>
public sealed record Reminder([Unit(UnitKind.Identifier)] long Id, DateTimeOffset At, string Text, string By)
{
    /// <summary>Where the reminder will appear. Only for a new reminder.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public string? Delivery { get; init; }
}

/// <summary>
/// Tools for the caller's reminders, which are standing requests with a time and no question. Administrators can also
/// list and cancel those of other users.
/// </summary>
internal sealed class ReminderTools(StandingRequestStore store, DeliveryDescriber delivery, TimeProvider time)
{
    [
        Tool(Tier.Yellow, Outside = false, Sends = true),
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
    [Traits(ToolTraits.Personal)]
    public Planned<Reminder> SetReminder([Length(1, 200)] string text, Moment at)
    {
        var now = time.GetUtcNow();
        if (at.At <= now)
        {
            throw new WrongStateException(
                $"{Timestamps.FormatExact(at.At)} is in the past. The current time is {Timestamps.FormatExact(now)}."
            );
        }

        var headline = $"Set a reminder for {Timestamps.Format(at.At)}";
        var plan = new Plan
        {
            Summary = $"{headline}: {text}",
            Headline = headline,
            Undo = "cancel the reminder",
        };
        return new(plan, (run, cancellationToken) => AddAsync(text, at, run, cancellationToken));
    }

    [Tool(Tier.Green, Outside = false), Description("Lists the user's pending reminders, soonest first.")]
    [Examples(
        "show my reminders",
        "what reminders are pending",
        "did I set a reminder",
        "what are you going to remind me of",
        "upcoming reminders",
        "what reminders do I have",
        "reminders"
    )]
    [Title("Reminders")]
    [Headline("You have {items#reminder}.", "You have no reminders.")]
    [ShowTable("items", "Reminder: text | Due: at | Time: at:time | Number: id | Notes: delivery")]
    public async Task<Rows<Reminder>> ListRemindersAsync(ToolRun run, CancellationToken cancellationToken = default) =>
        new(await ListVisibleAsync(run.Caller, cancellationToken), 0, []);

    [Tool(Tier.Yellow, Outside = false), ClusterWide, Description("Cancels a reminder.")]
    [Examples(
        "cancel the reminder",
        "delete my reminder about {name}",
        "don't remind me after all",
        "remove reminder {number}",
        "drop tomorrow's reminder"
    )]
    [ReadBack("the stored reminders")]
    [Phrase("cancel a reminder")]
    [Traits(ToolTraits.Personal)]
    public Planned<Reminder> CancelReminder([Description("from list_reminders"), ValuesFrom("list_reminders")] long id)
    {
        // A plan has no caller, so it cannot show a reminder, which only its owner may see.
        var plan = new Plan { Summary = $"Cancel reminder {id}." };
        return new(plan, (run, cancellationToken) => CancelAsync(id, run, cancellationToken));
    }

    private static string GetOwner(Caller caller) => caller.Person ?? caller.Actor;

    private static Reminder ToReminder(StandingRequest request) =>
        new(request.Id, request.ExpiresAt, request.Description, request.UserName);

    private async Task<Reminder> AddAsync(string text, Moment at, ToolRun run, CancellationToken cancellationToken)
    {
        var reminder = StandingRequest.CreateReminder(GetOwner(run.Caller), text, at.At, time.GetUtcNow());
        var request = await store.AddAsync(reminder, cancellationToken)
            ?? throw new WrongStateException(
                $"The limit of {StandingRequestStore.MaxRemindersPerUser} reminders per user, or "
                    + $"{StandingRequestStore.MaxRequests} in total, has been reached. Cancel some first."
            );
        await VerifyPendingAsync(run, request.Id, expected: true);
        return ToReminder(reminder with { Id = request.Id }) with
        {
            Delivery = await delivery.DescribeAsync(request, run.Caller, cancellationToken),
        };
    }

    private async Task<Reminder> CancelAsync(long id, ToolRun run, CancellationToken cancellationToken)
    {
        var reminder = (await ListVisibleAsync(run.Caller, cancellationToken)).Find(r => r.Id == id)
            ?? throw new WrongStateException($"You have no reminder {id}. List the pending reminders to find its ID.");
        await store.RemoveAsync(id, cancellationToken);
        await VerifyPendingAsync(run, id, expected: false);
        return reminder;
    }

    private async Task<List<Reminder>> ListVisibleAsync(Caller caller, CancellationToken cancellationToken) =>
        [
            .. (await store.ListAsync(cancellationToken))
                .Where(request => request.Kind is StandingRequestKind.Reminder)
                .Where(request => caller.Role is Role.Admin || request.UserName == GetOwner(caller))
                .OrderBy(request => request.ExpiresAt)
                .Select(ToReminder),
        ];

    private Task<Verification> VerifyPendingAsync(ToolRun run, long id, bool expected) =>
        run.VerifyAsync(async token =>
        {
            var isPending = await store.FindAsync(id, token) is not null;
            return Verification.FromRead(
                isPending == expected,
                isPending ? "the reminder is pending" : "the reminder is not pending"
            );
        });
}
