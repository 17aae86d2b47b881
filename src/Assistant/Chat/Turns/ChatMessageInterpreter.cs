using Jarvis.Automation.Schedules;
using Jarvis.Integrations.Clusters;
using Jarvis.Safety;

namespace Jarvis.Assistant.Chat;

/// <summary>A user's message, its intent and the context in which it was parsed.</summary>
internal sealed record ParsedMessage(
    Utterance Utterance,
    Intent Intent,
    DialogueContext Context,
    HomeEntityNames HomeNames
)
{
    /// <summary>The app that a question names.</summary>
    public AppMention? App { get; init; }
}

/// <summary>Parses a chat message. A message that confirms or retracts an earlier request takes effect here.</summary>
internal sealed class ChatMessageInterpreter(
    ConversationStore conversationStore,
    DialogueContextStore contexts,
    LiveClusters clusters,
    LastActionFinder lastActionFinder,
    ChatApprovalService approvals,
    ActiveRequests activeRequests,
    HomeDeviceDirectory homeDevices,
    QuestionResolver questions,
    CapabilityMatcher matcher,
    ScheduleService schedules,
    ToolCatalogue catalog,
    TimeProvider time
)
{
    public async Task<ParsedMessage> InterpretAsync(
        ChatTurnRequest request,
        string id,
        ConversationHistory stored,
        Task questionSaved,
        CancellationToken cancellationToken
    )
    {
        var caller = request.Caller;
        var context = PageContext.Apply(request.Page, contexts.Take(id, isEdit: request.From is not null));
        List<ClusterView> views = [.. clusters.All.Select(c => c.Current.View)];
        var typed = new Utterance(ReferenceResolver.NamePageSubject(request.Message, context, views), views)
        {
            TimeZone = request.TimeZone,
        };
        var message = MessageRewriter.Apply(typed, context);
        context = context with { Message = message.Tokenized.Text };
        var homeNames = homeDevices.GetNames();
        if (request.From is null && context.Proposal is null && ConfirmationParser.IsYes(message.Tokenized))
        {
            var lines = await GetLinesAsync();
            if (await approvals.ConfirmAsync(caller, request.Channel, id, lines, cancellationToken) is { } reply)
            {
                var confirmation = new Intent.DirectReply(reply) { BypassesModel = true };
                return new(message, confirmation, context, homeNames);
            }
        }

        activeRequests.Supersede(id);
        if (await EditPlanAsync() is { } edited)
        {
            return new(message, edited, context, homeNames);
        }

        var retraction = Retraction.Find(message);
        if (retraction is not null)
        {
            var steps = activeRequests.Cancel(id, retraction.Names);
            var lines = await GetLinesAsync();
            var jobs = approvals.CancelJobs(caller, retraction, context, lines);
            context = context with
            {
                Cancellation = jobs is null ? steps : $"{jobs} {steps}".TrimEnd(),
                Withdrawn = approvals.Withdraw(caller, id, retraction, context, lines),
            };
        }

        // A retraction that names something else, such as "not pve3", leaves the request waiting.
        var isAboutPlan = retraction is null ? PlanQuestion.IsIn(message) : retraction.Rest.Count == 0;
        if (isAboutPlan && context.Cancellation is null && approvals.FindWaitingPlan(id, context) is { } plan)
        {
            return new(message, PlanQuestion.Answer(plan), context, homeNames);
        }

        if (retraction is not null || UndoIntentParser.IsUndoRequest(message.Tokenized))
        {
            context = context with
            {
                LastActions = await lastActionFinder.FindAsync(caller.User, id, stored, cancellationToken),
            };
        }

        if (context.Withdrawn.Count == 0 && ScheduleCommand.Parse(message, context.Target) is { } command)
        {
            var resolved = command.Resolve(await schedules.ListSummariesAsync(caller, cancellationToken));
            return new(
                message,
                request.IsGuessed ? ReadBack(resolved, message, context) : resolved,
                context,
                homeNames
            );
        }

        var unparsed = new ParsedMessage(message, new Intent.Unrecognized(), context, homeNames);
        var parsed = await ParseRequestAsync(unparsed, caller, cancellationToken);
        return request.IsGuessed ? parsed with { Intent = ReadBack(parsed.Intent, message, context) } : parsed;

        // The edited plan replaces the approval request. A request that is already decided cannot be edited.
        async Task<Intent?> EditPlanAsync()
        {
            var edit = request.From is null ? matcher.EditPlan(message, context) : null;
            if (edit is null || context.Proposal is not null || context.AwaitingApproval is null)
            {
                return edit;
            }

            var withdrawn = approvals.Withdraw(caller, id, new() { Rest = [] }, context, await GetLinesAsync());
            return withdrawn.Count == 0
                ? null
                : edit with
                {
                    Notice = Retraction.DescribeEffect(context with { Withdrawn = withdrawn }),
                };
        }

        async Task<IReadOnlyList<ChatLine>> GetLinesAsync()
        {
            await questionSaved;
            return await conversationStore.GetLinesAsync(caller.User, id, all: false, cancellationToken) ?? [];
        }
    }

    /// <summary>Returns the message with a new intent. Unlike <see cref="InterpretAsync"/>, this has no side effects.</summary>
    public async Task<ParsedMessage> ParseRequestAsync(
        ParsedMessage parsed,
        Caller caller,
        CancellationToken cancellationToken
    )
    {
        var (message, _, context, homeNames) = parsed;
        var now = message.ToLocal(time.GetUtcNow());
        var intent = Parse(message);
        var isRetraction = Retraction.Find(message) is not null;
        if (!isRetraction)
        {
            var canCreateJobs = caller.Access?.HasWholeClusters() is not false;
            // A schedule's time is expected at the start or the end, where a cluster's name can also be.
            var timed = new ClusterScope(message).RemovePlace();
            intent = ScheduleIntentParser.Parse(timed, intent, Parse, now, canCreateJobs) is { } scheduled
                ? ClusterScope.RequireChosenCluster(timed, scheduled)
                : ClusterScope.RequireChosenCluster(message, intent);
        }

        return await questions.ResolveAsync(parsed with { Intent = intent }, caller, isRetraction, cancellationToken);

        Intent Parse(Utterance text) => IntentParser.Parse(text, context, now, homeNames);
    }

    /// <summary>Turns an action into a proposal, unless the message confirms one or the action needs approval anyway.</summary>
    private Intent ReadBack(Intent intent, Utterance message, DialogueContext context)
    {
        if (intent is not Intent.ToolCalls { Action: not null, IsExact: true } action)
        {
            return intent;
        }

        var isConfirmed =
            context.Proposal is { } proposal && ConfirmationParser.IsConfirmation(message.Tokenized, proposal);
        var needsApproval = action.Requests.All(call => catalog.Find(call.Tool)?.Tier > Tier.Yellow);
        return isConfirmed || needsApproval ? action : action with { IsExact = false, BypassesModel = true };
    }
}
