using System.Globalization;
using Jarvis.Integrations.Clusters;
using Jarvis.Integrations.LanguageModels;
using Jarvis.Safety;
using Microsoft.Extensions.Options;

namespace Jarvis.Assistant.Chat;

/// <summary>
/// Answers the question of a standing request in its conversation. The turn is a question, so the gate refuses every
/// change. <see cref="ChatMessageInterpreter"/> is not used, because there a stored "yes" would approve a waiting call.
/// </summary>
internal sealed class StandingQuestionRunner(
    ConversationStore conversations,
    ChatRunRegistry runs,
    ChatTurnRunner runner,
    ProviderSelector providerSelector,
    CapabilityMatcher matcher,
    QuestionResolver questions,
    HomeDeviceDirectory homeDevices,
    DialogueContextStore contexts,
    SpendLedger spendLedger,
    LiveClusters clusters,
    IOptions<AgentOptions> options,
    TimeProvider time
)
{
    /// <summary>The entry in the spending ledger to which all answers are charged.</summary>
    internal const string SpendingSession = "standing-requests";
    private const decimal MicrosPerUsd = 1_000_000;
    private static readonly TimeSpan RetryDelay = TimeSpan.FromSeconds(1);

    /// <summary>Returns the answer for a notification, once it is stored.</summary>
    public async Task<string> AnswerAsync(
        StandingRequest request,
        string report,
        Caller.Model owner,
        string conversation,
        CancellationToken cancellationToken
    )
    {
        ChatRun? run = null;
        while (run is null)
        {
            try
            {
                using var scope = AmbientScope.Enter(owner.Access);
                run = runs.Start(conversation, owner.User, started => RunAsync(request, report, owner, started));
            }
            catch (ChatBusyException)
            {
                var busy = runs.FindActive(conversation)?.Completion ?? Task.Delay(RetryDelay, time, cancellationToken);
                await busy.WaitAsync(cancellationToken);
            }
        }

        var answer = new AnswerBuilder(null, time);
        await foreach (var runEvent in run.ReadAsync(0, cancellationToken))
        {
            answer.Apply(runEvent.Happened);
        }

        await run.Completion.WaitAsync(cancellationToken);
        if (answer.Details.Cut is ChatTruncationReason.ServerStopped)
        {
            // The report stays pending for the next start.
            await Task.Delay(Timeout.InfiniteTimeSpan, time, cancellationToken);
        }

        // Only the chat can mark an answer as unverified or incomplete.
        return answer.Details is { Unproven: null, Stopped: false, Cut: null }
            ? string.Join('\n', [answer.Text, .. answer.Details.ProviderErrors ?? []])
            : "Open the chat to read the answer.";
    }

    private async IAsyncEnumerable<TurnEvent> RunAsync(
        StandingRequest request,
        string report,
        Caller.Model owner,
        ChatRun run
    )
    {
        var question = request.Question!;
        // The next "yes" no longer replies to an offer from before this answer.
        contexts.DiscardProposal(run.Session);
        var parsed = await ParseAsync(question, owner, request.GetZone().Id, run.CancellationToken);
        using var builtIn = new RuleBasedChatClient(
            clusters,
            _ => Task.FromResult(matcher.Resolve(parsed, owner)),
            parsed.Context,
            time
        );
        var turn = new Turn("chat", run.Session) { IsQuestion = true };
        if (request.Tainted)
        {
            turn.Mark("the stored question");
        }

        // Without the earlier messages, the cost of a report does not grow with its conversation.
        var chat = new ChatTurn
        {
            Caller = owner,
            Turn = turn,
            Providers = await SelectProvidersAsync(owner, parsed, builtIn, run),
            TimeZone = request.GetZone().Id,
            Stored = ConversationHistory.Empty,
            History = [],
            Notice = ChatAnnouncer.CreateNotice(
                $"""
                A standing request of the user is due. {report}
                Answer this briefly, from fresh reads: "{question}"
                The user is not present, and every change is refused. If something should be done, say what you propose.
                """
            ),
            Message = question,
            SingleResponse = true,
            Progress = new(0),
            GetSuggestion = () => builtIn.Suggestion,
            GetResults = () => builtIn.Results,
        };
        await foreach (var turnEvent in runner.RunAsync(chat, new AnswerBuilder(run, time), run))
        {
            yield return turnEvent;
        }
    }

    private Task<ParsedMessage> ParseAsync(
        string question,
        Caller owner,
        string timeZone,
        CancellationToken cancellationToken
    )
    {
        var message = new Utterance(question, [.. clusters.All.Select(c => c.Current.View)]) { TimeZone = timeZone };
        var context = DialogueContext.Empty;
        var homeNames = homeDevices.GetNames();
        var intent = IntentParser.Parse(message, context, message.ToLocal(time.GetUtcNow()), homeNames);
        return questions.ResolveAsync(
            new(message, intent, context, homeNames),
            owner,
            isRetraction: false,
            cancellationToken
        );
    }

    private static ProviderSelection ForBackground(ProviderSelection selection)
    {
        var allowed = selection.Candidates.Where(candidate => candidate.AllowsBackground).ToList();
        if (allowed.Count == selection.Candidates.Count || allowed.Exists(candidate => candidate.Card is not null))
        {
            return selection with { Candidates = allowed };
        }

        var reason = ModelSelector.DescribeMissingConsent(selection.Candidates[0].Name);
        return new(allowed, [reason]) { Errors = [reason] };
    }

    private async Task<ProviderSelection> SelectProvidersAsync(
        Caller.Model owner,
        ParsedMessage parsed,
        RuleBasedChatClient builtIn,
        ChatRun run
    )
    {
        if (ProviderSelector.IsExactMatch(parsed.Intent))
        {
            return new([new(RuleBasedChatClient.Name, builtIn, null)], ["The question needs no model."]);
        }

        // The history keeps a conversation that has used only free models away from paid ones.
        var history = await conversations.GetHistoryAsync(owner.User, run.Session, run.CancellationToken);
        var (selection, _) = await providerSelector.SelectAsync(
            new(owner, "chat", parsed.Utterance.Tokenized.Text, run.Session, null, null),
            parsed,
            SpendingSession,
            history ?? ConversationHistory.Empty,
            builtIn,
            run.CancellationToken
        );
        selection = ForBackground(selection);
        var free = selection.Candidates.Where(candidate => candidate.Card is null or { Price.IsFree: true }).ToList();
        var today = DateOnly.FromDateTime(time.GetUtcNow().UtcDateTime);
        var lines = await spendLedger.GetLinesAsync(today, today, run.CancellationToken);
        var limit = options.Value.StandingRequestsDailyUsd;
        var spent = lines.Where(line => line.Session == SpendingSession).Sum(line => line.Micros);
        if (free.Count == selection.Candidates.Count || spent < limit * MicrosPerUsd)
        {
            return selection;
        }

        var reason = string.Create(
            CultureInfo.InvariantCulture,
            $"No paid model was used, because standing requests have reached their limit of {limit:0.00} USD a day."
        );
        return new(free, [reason]) { Errors = [reason] };
    }
}
