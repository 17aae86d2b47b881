using Jarvis.Safety;
using Jarvis.Server.Assistant.Actions;
using Jarvis.Server.Assistant.Conversations;
using Jarvis.Server.Assistant.Loop;
using Jarvis.Server.Platform.Callers;
using Microsoft.Extensions.AI;

namespace Jarvis.Server.Assistant.Chat;

/// <summary>Runs the model turns that follow an action's outcome instead of a user's message.</summary>
internal sealed class ChatContinuationService(
    ConversationStore conversationStore,
    ChatRunRegistry runs,
    ProviderSelector providerSelector,
    ChatTurnRunner runner,
    ChatRecorder recorder,
    ActionSequenceFactory actionSequences,
    ICallerResolver callerResolver,
    TimeProvider time
)
{
    /// <summary>Lets the model that answered last comment on the outcome of a call.</summary>
    public void Comment(Caller.Model caller, string channel, string id, string provider)
    {
        try
        {
            using var scope = AmbientScope.Enter(caller.Access);
            runs.Start(id, caller.User, run => CommentAsync(caller, channel, id, provider, run));
        }
        catch (ChatBusyException)
        {
            // The outcome is in the history, so the next answer will see it.
        }
    }

    /// <summary>
    /// Lets the model continue a request after its background actions. Not called once the user has sent another
    /// message, so a later question cannot use this request's permission to act.
    /// </summary>
    public async IAsyncEnumerable<TurnEvent> ResumeAsync(BackgroundRequest request, ChatMessage results, ChatRun run)
    {
        var id = request.Session;
        var provider = request.Provider!;
        var previous = request.Origin;
        var actions = previous.Actions.Next();
        if (await conversationStore.GetOwnerAsync(id, run.CancellationToken) is null)
        {
            yield break;
        }

        // The request was made with the access that the user had then.
        var current = await callerResolver.ResolveByNameAsync(previous.Caller.User, run.CancellationToken);
        if (current is null || (current.Access is { } scope && !scope.Contains(previous.Caller.Access)))
        {
            yield break;
        }

        var answerBuilder = new AnswerBuilder(run, time);
        if (await providerSelector.FindAvailableAsync(provider, id, run.CancellationToken) is not { } candidate)
        {
            var unavailable = new TurnEvent.Failed(
                "PROVIDER_UNAVAILABLE",
                $"{provider} is unavailable, so any remaining steps of your request were not run."
            );
            answerBuilder.Apply(unavailable);
            await recorder.SaveAnswerAsync(previous.Turn, [], answerBuilder, ended: true);
            yield return unavailable;
            yield break;
        }

        var chat = new ChatTurn
        {
            Caller = previous.Caller,
            Turn = previous.Turn,
            Providers = new([candidate], ["The model continues the request after its background actions."]),
            Memory = previous.Memory,
            Stored = previous.Stored,
            History = [.. previous.History, results],
            Actions = actions,
        };
        await foreach (var turnEvent in runner.RunAsync(chat, answerBuilder, run))
        {
            yield return turnEvent;
        }
    }

    private async IAsyncEnumerable<TurnEvent> CommentAsync(
        Caller.Model caller,
        string channel,
        string id,
        string provider,
        ChatRun run
    )
    {
        if (
            await conversationStore.GetHistoryAsync(caller.User, id, run.CancellationToken)
            is not { Lines: [.., { Role: "outcome" }] } stored
        )
        {
            yield break;
        }

        var answerBuilder = new AnswerBuilder(run, time);
        var turn = new Turn(channel, id) { IsQuestion = true, Progress = answerBuilder.ReportProgress };
        if (stored.Tainted)
        {
            turn.Mark(GateTurnFactory.EarlierTurnsSource);
        }

        if (await providerSelector.FindAvailableAsync(provider, id, run.CancellationToken) is not { } candidate)
        {
            yield break;
        }

        var chat = new ChatTurn
        {
            Caller = caller,
            Turn = turn,
            Providers = new([candidate], ["The model comments on the outcome of the call."]),
            Stored = stored,
            History = stored.History,
            Actions = actionSequences.Create("", singleResponse: false),
        };
        await foreach (var turnEvent in runner.RunAsync(chat, answerBuilder, run))
        {
            yield return turnEvent;
        }
    }
}
