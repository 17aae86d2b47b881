using System.Runtime.CompilerServices;
using Jarvis.Integrations.LanguageModels;
using Microsoft.Extensions.AI;

namespace Jarvis.Assistant.Chat;

/// <summary>
/// A tool call in a reply. <c>HasDuplicateId</c> is true if an earlier call in the same reply has the same id.
/// </summary>
internal sealed record ModelReplyCall(FunctionCallContent Call, bool HasDuplicateId);

/// <summary>
/// One response from a provider: streamed text, followed by tool calls. A complete response is added to the history. Of
/// an interrupted one, only the text is added.
/// </summary>
internal sealed class ModelReply(AgentTurn turn, ProviderCandidate provider, bool isLastRound)
{
    private readonly ModelReplyBuffer _buffer = new();

    public bool HasText => _buffer.HasText;

    public IReadOnlyList<ModelReplyCall> Calls { get; private set; } = [];

    public string FinishReason { get; private set; } = "stop";

    /// <summary>The error that prevented a complete response.</summary>
    public ProviderException? Error { get; private set; }

    /// <summary>Why the calls must not be run, or null if the response ended normally.</summary>
    public string? TruncationReason { get; private set; }

    public TurnEvent.Usage? Usage { get; private set; }

    /// <summary>Streams the text of the response.</summary>
    public async IAsyncEnumerable<string> ReadAsync([EnumeratorCancellation] CancellationToken cancellationToken)
    {
        // Tools stay declared in the last round too, because they are part of the prompt prefix that providers cache.
        var tools = turn.GetTools(provider);
        ChatToolMode toolMode =
            isLastRound || provider.Card is { CallsTools: false } ? ChatToolMode.None : ChatToolMode.Auto;
        var options = new ChatOptions
        {
            Tools = [.. tools],
            ToolMode = tools.Count == 0 ? null : toolMode,
            Reasoning = turn.Turn.Channel is "voice" ? new() { Effort = ReasoningEffort.None } : null,
        };
        var isComplete = false;
        try
        {
            await using var stream = provider
                .Client.GetStreamingResponseAsync(
                    turn.BuildMessages(provider, turn.WithholdFiles(provider, [.. turn.History])),
                    options,
                    cancellationToken
                )
                .GetAsyncEnumerator(cancellationToken);
            while (await TryMoveNextAsync(stream))
            {
                _buffer.Add(stream.Current);
                if (stream.Current.Text is not { Length: > 0 } text)
                {
                    continue;
                }

                yield return text;
            }

            isComplete = Error is null;
        }
        finally
        {
            if (!isComplete && HasText)
            {
                turn.History.Add(new(ChatRole.Assistant, _buffer.ToResponse().Text));
            }
        }

        if (isComplete)
        {
            Complete(_buffer.ToResponse());
        }
    }

    private async ValueTask<bool> TryMoveNextAsync(IAsyncEnumerator<ChatResponseUpdate> stream)
    {
        try
        {
            return await stream.MoveNextAsync();
        }
        catch (ProviderException e)
        {
            Error = e;
            return false;
        }
    }

    private void Complete(ChatResponse response)
    {
        Usage = ToUsage(response.Usage);
        FinishReason = response.FinishReason?.Value ?? "stop";
        var calls = response.Messages.SelectMany(m => m.Contents).OfType<FunctionCallContent>().ToList();
        if (
            calls.Count > 0
            && (
                isLastRound
                || response.FinishReason is { } reason
                    && reason != ChatFinishReason.ToolCalls
                    && reason != ChatFinishReason.Stop
            )
        )
        {
            TruncationReason = isLastRound
                ? "The model called tools for too many rounds without answering."
                : $"The model stopped in the middle of a tool call ({FinishReason}). None of its calls were run.";
            if (HasText)
            {
                turn.History.Add(new(ChatRole.Assistant, response.Text));
            }

            return;
        }

        // Replace an id that is already in the history, or two calls would be indistinguishable.
        var usedIds = turn
            .History.SelectMany(m => m.Contents)
            .OfType<FunctionCallContent>()
            .Select(c => c.CallId)
            .ToHashSet(StringComparer.Ordinal);
        var idsInReply = new HashSet<string>(StringComparer.Ordinal);
        var replyCalls = new List<ModelReplyCall>();
        foreach (var message in response.Messages)
        {
            for (var i = 0; i < message.Contents.Count; i++)
            {
                if (message.Contents[i] is not FunctionCallContent call)
                {
                    continue;
                }

                var isDuplicate = !idsInReply.Add(call.CallId);
                if (!usedIds.Add(call.CallId))
                {
                    message.Contents[i] = call = ToolCalling.WithNewId(call);
                }

                replyCalls.Add(new(call, isDuplicate));
            }

            turn.History.Add(message);
        }

        Calls = replyCalls;
    }

    private static TurnEvent.Usage? ToUsage(UsageDetails? usage) =>
        usage is null
            ? null
            : new(
                usage.InputTokenCount ?? 0,
                usage.OutputTokenCount ?? 0,
                usage.AdditionalCounts?.GetValueOrDefault(SpendingClient.CostMicros) ?? 0,
                null
            );
}
