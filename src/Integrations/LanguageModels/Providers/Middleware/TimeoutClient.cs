using System.Runtime.CompilerServices;
using Jarvis.Platform.Core;
using Microsoft.Extensions.AI;

namespace Jarvis.Integrations.LanguageModels;

/// <summary>
/// Enforces the first-token and between-token timeouts. The connect timeout is in <see cref="ProviderHttpHandler"/>. Time
/// spent by the consumer does not count.
/// </summary>
internal sealed class TimeoutClient(IChatClient inner, string provider, AgentOptions limits, TimeProvider time)
    : StreamingClient(inner)
{
    /// <summary>An option that adds <see cref="AgentOptions.ModelLoadSeconds"/> to the first-token timeout.</summary>
    public const string ModelIsLoading = "model_is_loading";

    public override async IAsyncEnumerable<ChatResponseUpdate> GetStreamingResponseAsync(
        IEnumerable<ChatMessage> messages,
        ChatOptions? options = null,
        [EnumeratorCancellation] CancellationToken cancellationToken = default
    )
    {
        var isLoading = options?.AdditionalProperties?.ContainsKey(ModelIsLoading) is true;
        var firstSetting = isLoading ? "Agent:FirstTokenSeconds and Agent:ModelLoadSeconds" : "Agent:FirstTokenSeconds";
        var firstTokenTimeout = TimeSpan.FromSeconds(
            limits.FirstTokenSeconds + (isLoading ? limits.ModelLoadSeconds : 0)
        );
        var betweenTokensTimeout = TimeSpan.FromSeconds(limits.BetweenTokensSeconds);
        using var timeout = new TimeoutSource(Timeout.InfiniteTimeSpan, time, cancellationToken);
        await using var updates = base.GetStreamingResponseAsync(messages, options, timeout.Token)
            .GetAsyncEnumerator(timeout.Token);
        for (var (updateCount, isStreaming) = (0, false); ; updateCount++)
        {
            // The first update can arrive before the model has processed the prompt, so it does not count as a token.
            timeout.Restart(isStreaming ? betweenTokensTimeout : firstTokenTimeout);
            try
            {
                if (!await updates.MoveNextAsync())
                {
                    yield break;
                }
            }
            catch (Exception) when (timeout.IsCancellationRequested && !cancellationToken.IsCancellationRequested)
            {
                throw new ProviderException(
                    provider,
                    ProviderErrorKind.TimedOut,
                    isStreaming
                        ? $"{provider} stopped responding: no output for {Durations.FormatSeconds(betweenTokensTimeout)} (Agent:BetweenTokensSeconds)."
                        : $"{provider} did not start answering within {Durations.FormatSeconds(firstTokenTimeout)} ({firstSetting})."
                );
            }

            timeout.Restart(Timeout.InfiniteTimeSpan);
            isStreaming |= updateCount > 0 || updates.Current.Contents.Count > 0;
            // Claude streams nothing between the start of a hidden thinking block and its signature.
            isStreaming &=
                updates.Current.Contents is not [TextReasoningContent { Text: "", ProtectedData: null or "" }];
            yield return updates.Current;
        }
    }
}
