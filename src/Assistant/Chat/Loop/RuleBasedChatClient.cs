using System.Runtime.CompilerServices;
using Jarvis.Integrations.Clusters;
using Jarvis.Integrations.LanguageModels;
using Microsoft.Extensions.AI;

namespace Jarvis.Assistant.Chat;

/// <summary>
/// The built-in assistant: a rule-based chat client that carries out the parsed intent of a message, without a
/// language model. Use one instance per turn. It calls tools like any other provider.
/// </summary>
internal sealed class RuleBasedChatClient(
    LiveClusters clusters,
    Func<CancellationToken, Task<Intent>> resolveIntent,
    DialogueContext previousContext,
    TimeProvider time
) : IChatClient
{
    public const string Name = ProviderCandidate.BuiltInName;
    private Intent _intent = new Intent.Unrecognized();

    /// <summary>The dialog context after this turn.</summary>
    public DialogueContext NextContext { get; private set; } = previousContext.ForNextMessage();

    /// <summary>The action that runs if the user confirms it, or null if nothing was proposed.</summary>
    public Intent.ToolCalls? Proposal => NextContext.Proposal;

    /// <summary>The answer's buttons, if it has any.</summary>
    public Intent.Suggestion? Suggestion =>
        _intent is Intent.ToolCalls { Choices.Count: > 0 } read
            ? new("") { Choices = read.Choices }
            : _intent as Intent.Suggestion;

    /// <summary>The results of the answer's reads, for the web UI.</summary>
    public IReadOnlyList<ResultView> Results { get; private set; } = [];

    private IReadOnlyList<ClusterView> Views => [.. clusters.All.Select(c => c.Current.View)];

    public Task<ChatResponse> GetResponseAsync(
        IEnumerable<ChatMessage> messages,
        ChatOptions? options = null,
        CancellationToken cancellationToken = default
    ) => GetStreamingResponseAsync(messages, options, cancellationToken).ToChatResponseAsync(cancellationToken);

    public async IAsyncEnumerable<ChatResponseUpdate> GetStreamingResponseAsync(
        IEnumerable<ChatMessage> messages,
        ChatOptions? options = null,
        [EnumeratorCancellation] CancellationToken cancellationToken = default
    )
    {
        var last = messages.Last();
        // After a fallback, the last tool results belong to the provider that failed. Start from the user's message.
        if (last.Role == ChatRole.Tool && _intent is Intent.ToolCalls pendingCalls)
        {
            List<ToolAnswer> answers =
            [
                .. last.Contents.OfType<FunctionResultContent>().Select(c => (ToolAnswer)c.RawRepresentation!),
            ];
            if (pendingCalls.Then is not { } createChange)
            {
                var question = messages.Last(message => message.Role == ChatRole.User).Text;
                yield return CreateText(FormatResults(pendingCalls, answers, question));
                yield break;
            }

            _intent = Inherit(createChange(answers), pendingCalls);
        }
        else
        {
            _intent = await resolveIntent(cancellationToken);
        }

        NextContext = previousContext.AfterAnswer(_intent);
        if (_intent is Intent.ToolCalls calls && (calls.Action is null || calls.IsExact))
        {
            yield return new(ChatRole.Assistant, [.. calls.Requests.Select(CreateCall)])
            {
                FinishReason = ChatFinishReason.ToolCalls,
            };
            yield break;
        }

        yield return CreateText(BuildReply());
    }

    public object? GetService(Type serviceType, object? serviceKey = null) =>
        serviceType.IsInstanceOfType(this) ? this : null;

    public void Dispose()
    {
        // Nothing to dispose.
    }

    /// <summary>A change is no more certain than the lookup that completed it.</summary>
    private static Intent Inherit(Intent change, Intent.ToolCalls lookup) =>
        (change is Intent.ToolCalls calls ? calls with { IsExact = calls.IsExact && lookup.IsExact } : change) with
        {
            Notice = lookup.Notice,
            IgnoredWords = change.IgnoredWords ?? lookup.IgnoredWords,
        };

    private static FunctionCallContent CreateCall(ToolCallRequest call) =>
        RawArguments.CreateCall($"call_{Guid.NewGuid():N}"[..21], call.Tool, call.Arguments.ToJsonString());

    private ChatResponseUpdate CreateText(string text)
    {
        var ignored = _intent.IgnoredWords is { } words ? $"\n\nI ignored {words}." : "";
        return new(ChatRole.Assistant, $"{_intent.Notice} {text}{ignored}".TrimStart())
        {
            FinishReason = ChatFinishReason.Stop,
        };
    }

    private string FormatResults(Intent.ToolCalls calls, IReadOnlyList<ToolAnswer> answers, string question)
    {
        if (MemoryIntentParser.GetMemoryId(answers) is { } memory)
        {
            NextContext = NextContext with { LastMemoryId = memory };
        }

        if (calls.Action is not null)
        {
            return calls.Describe?.Invoke(answers) ?? new ActionFormatter(calls, Views).DescribeOutcomes(answers);
        }

        var (shown, note) = RowFilter.Apply(answers, calls.RowNames);
        var reply = new ReadPresenter(Views, time.GetUtcNow()).Present(calls.Requests, shown);
        Results = [.. reply.Views.Select(view => view with { SpokenText = ResultSpeech.Write(view, question) })];
        // A list stays the subject while the user asks about one of its rows: "how is the second one?", "and the third?".
        var rows = reply.Rows.Where(row => row.Name != calls.Target?.Called).ToList();
        if (rows.Count > 0)
        {
            NextContext = NextContext with { Rows = rows };
        }

        string?[] paragraphs = [calls.Preamble, reply.Text, $"{calls.Footer} {note}".Trim()];
        return string.Join("\n\n", paragraphs.Where(paragraph => !string.IsNullOrEmpty(paragraph)));
    }

    private string BuildReply() =>
        _intent switch
        {
            Intent.ToolCalls calls =>
                $"{calls.Preamble} {new ActionFormatter(calls, Views).DescribeProposal()} Say yes to confirm.".TrimStart(),
            Intent.DirectReply directReply => directReply.Text,
            Intent.Suggestion suggestion => suggestion.Text,
            Intent.Unrecognized noMatch => noMatch.Reply,
            Intent.Greeting =>
                "At your service. Ask me about any node, guest, storage, backup or task, or tell me what to do.",
            _ => HelpText.Create(Views),
        };
}
