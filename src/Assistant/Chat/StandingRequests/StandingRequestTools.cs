using System.ComponentModel;
using System.ComponentModel.DataAnnotations;
using Jarvis.Integrations.Clusters;
using Jarvis.Platform.Core;
using Jarvis.Safety;

namespace Jarvis.Assistant.Chat;

/// <summary>Tools for the standing requests of the calling user.</summary>
internal sealed class StandingRequestTools(
    StandingRequestFactory factory,
    StandingRequestService requests,
    DeliveryDescriber delivery,
    LiveClusters clusters
)
{
    internal const int MaxQuestionLength = 300;
    private const string ZoneDescription = "IANA name; default: the server's setting";

    [Tool(Tier.Yellow, Outside = false, Scope = ScopeAccess.AnyScope), ClusterWide]
    [Description(
        "Watches a guest, node or storage and notifies the user once when a condition is met: high usage, up, down, "
            + "or the end of a task, resilver or scrub. Otherwise reports the peak when it expires. Never acts."
    )]
    [Examples(
        "alert me if {guest} goes over {number} percent",
        "keep an eye on {guest} until tomorrow",
        "notify me when {node} is back online",
        "let me know when the resilver is done",
        "ping me once the backup has finished",
        "warn me if {storage} fills up",
        "watch the memory of {guest} for a day"
    )]
    [ReadBack("the stored requests")]
    [Phrase("set a standing request[ for {guest}]")]
    [Traits(ToolTraits.Foreground | ToolTraits.NotSchedulable | ToolTraits.Personal)]
    public async Task<Planned<StandingRequestResult>> SetStandingRequestAsync(
        StandingCondition condition,
        [Target(Kind.Guest, Effect = Effect.Reads)] GuestRef? guest = null,
        [Target(Kind.Node, Effect = Effect.Reads)] NodeName? node = null,
        [Target(Kind.Storage, Effect = Effect.Reads)] StorageId? storage = null,
        [Range(1, 99), Description("usage threshold; default: 90, or none if usage is already higher")]
            int? percent = null,
        [
            Length(1, ScheduleReader.MaxLength),
            Description("tomorrow, before monday, in 2 hours; default: in 7 days"),
            Format(ValueFormat.Strict)
        ]
            string? until = null,
        [
            Length(1, MaxQuestionLength),
            Description("only if more than the fact is wanted: a question to answer then"),
            Format(ValueFormat.Strict)
        ]
            string? question = null,
        [Length(1, 64), Description(ZoneDescription), Format(ValueFormat.Strict)] string? timeZone = null,
        ClusterKey? cluster = null,
        CancellationToken cancellationToken = default
    )
    {
        var target = FindTarget(guest, node, storage, cluster);
        var terms = new RequestTerms(question, until, timeZone);
        var request = await factory.CreateConditionAsync(
            condition,
            cluster?.Value,
            target,
            percent,
            terms,
            cancellationToken
        );
        return PlanAdd(request, request.Description);
    }

    [Tool(Tier.Yellow, Outside = false, Scope = ScopeAccess.AnyScope), ClusterWide]
    [Description(
        "Answers a question later or repeatedly, with fresh reads, and sends the answer to the user's chat and "
            + "notification channel. Never acts; to run an action later, use create_schedule."
    )]
    [Examples(
        "send me a report of the problems every Sunday",
        "give me a daily summary of failed backups",
        "check back on {guest} in two hours and report",
        "set up a recurring status report"
    )]
    [ReadBack("the stored requests")]
    [Phrase("{own}set a report of “{question}” for {schedule}", "set a scheduled report")]
    [Traits(ToolTraits.Foreground | ToolTraits.NotSchedulable | ToolTraits.Personal)]
    public async Task<Planned<StandingRequestResult>> SetScheduledReportAsync(
        [Length(1, MaxQuestionLength), Description("complete in itself: the conversation is not available then")]
            string question,
        [
            Length(1, ScheduleReader.MaxLength),
            Description("cron, or words: every sunday at 9am, in 2 hours; at most hourly"),
            Format(ValueFormat.Strict)
        ]
            string schedule,
        [Length(1, ScheduleReader.MaxLength), Description("default: in 365 days"), Format(ValueFormat.Strict)]
            string? until = null,
        [Length(1, 64), Description(ZoneDescription), Format(ValueFormat.Strict)] string? timeZone = null,
        CancellationToken cancellationToken = default
    )
    {
        var terms = new RequestTerms(question, until, timeZone);
        var (request, headline) = await factory.CreateScheduledAsync(schedule, terms, cancellationToken);
        return PlanAdd(request, headline);
    }

    [Tool(Tier.Green, Scope = ScopeAccess.AnyScope)]
    [Description("Lists the user's standing requests and scheduled reports, with what has been seen so far.")]
    [Examples(
        "show my standing requests",
        "what are you keeping an eye on",
        "what are you watching for me",
        "which scheduled reports do I have",
        "what standing requests do I have"
    )]
    [Title("Standing requests")]
    [Headline("You have {items#standing request}.", "You have no standing requests.")]
    [ShowTable("items", "Request: description | status:raw | nextRunAt | Ends: expiresAt | Number: id")]
    public async Task<Rows<StandingRequestView>> ListStandingRequestsAsync(
        ToolRun run,
        CancellationToken cancellationToken = default
    )
    {
        var own = await requests.ListAsync(run.Caller, cancellationToken);
        return new(own.FindAll(request => request.Kind is not StandingRequestKind.Reminder), 0, []);
    }

    [Tool(Tier.Yellow, Outside = false, Scope = ScopeAccess.AnyScope), ClusterWide]
    [Description("Cancels one of the user's standing requests or scheduled reports.")]
    [Examples(
        "cancel standing request {number}",
        "cancel the standing request about {name}",
        "cancel my scheduled report",
        "unsubscribe me from the Sunday report"
    )]
    [ReadBack("the stored requests")]
    [Phrase("cancel standing request {id}")]
    [Traits(ToolTraits.Foreground | ToolTraits.NotSchedulable | ToolTraits.Personal)]
    public Planned<string> CancelStandingRequest(
        [Range(1, long.MaxValue), Description("from list_standing_requests"), ValuesFrom("list_standing_requests")]
            long id
    )
    {
        // A plan has no caller, so it cannot show a request, which only its owner may see.
        var plan = new Plan { Summary = $"Cancel standing request {id}." };
        return new(plan, (run, cancellationToken) => CancelAsync(id, run, cancellationToken));
    }

    private static string Summarize(StandingRequest request) =>
        request.NextRunAt == request.ExpiresAt
            ? $"{request.Description}."
            : $"{request.Description}. The request ends on {Timestamps.Format(request.ExpiresAt)}.";

    private Planned<StandingRequestResult> PlanAdd(StandingRequest request, string headline)
    {
        var plan = new Plan
        {
            Summary = Summarize(request),
            Headline = headline,
            WarningDetails = request.Question is null
                ? []
                :
                [
                    PlanWarning.Note(
                        "A language model may answer the question, which counts toward the spending caps."
                    ),
                ],
            Undo = "cancel the request under Automation",
        };
        return new(plan, (run, cancellationToken) => AddAsync(request, run, cancellationToken));
    }

    /// <summary>Next to a guest or a storage, the node only says where that is.</summary>
    private ResourceRef? FindTarget(GuestRef? guest, NodeName? node, StorageId? storage, ClusterKey? cluster)
    {
        if (storage is not { Value: var name })
        {
            return guest is { } found ? ResourceRef.Guest(found.Id.Value) : ToRef(node);
        }

        if (guest is not null)
        {
            throw new WrongStateException("Name either a guest or a storage.", "storage");
        }

        var storages = clusters.Find(cluster?.Value ?? "")?.Current.View.Storages ?? [];
        return
            storages.Where(s => s.Name == name && (node is null || s.Shared || s.Node == node.Value.Value)).ToList()
                is [var only]
            ? only.Ref
            : throw new WrongStateException($"Several nodes have a storage {name}. Name the node.", "node");

        static ResourceRef? ToRef(NodeName? node) => node is { } known ? ResourceRef.Node(known.Value) : null;
    }

    private async Task<StandingRequestResult> AddAsync(
        StandingRequest request,
        ToolRun run,
        CancellationToken cancellationToken
    )
    {
        var stored = await requests.AddAsync(request, run.Caller, run.Turn, cancellationToken);
        await VerifyStoredAsync(run, stored.Id, expected: true);
        var place = await delivery.DescribeAsync(stored, run.Caller, cancellationToken);
        return new(stored.Id, $"{Summarize(request)} {place}", request.ExpiresAt);
    }

    private async Task<string> CancelAsync(long id, ToolRun run, CancellationToken cancellationToken)
    {
        if (!await requests.CancelAsync(id, run.Caller, cancellationToken))
        {
            throw new WrongStateException($"You have no standing request {id}. List them to find its number.", "id");
        }

        await VerifyStoredAsync(run, id, expected: false);
        return "It sends no further report.";
    }

    private Task<Verification> VerifyStoredAsync(ToolRun run, long id, bool expected) =>
        run.VerifyAsync(async token =>
        {
            var isStored = (await requests.ListAsync(run.Caller, token)).Exists(request => request.Id == id);
            return Verification.FromRead(
                isStored == expected,
                isStored ? "the request is stored" : "the request is gone"
            );
        });
}
