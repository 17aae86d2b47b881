using System.Runtime.CompilerServices;
using Microsoft.Extensions.AI;

namespace Jarvis.Server.LanguageModels.Providers.Middleware;

/// <summary>
/// Retries transient failures with exponential backoff and honors Retry-After. Never retries once output has been
/// streamed.
/// </summary>
internal sealed class RetryingClient(IChatClient inner, AgentOptions limits, TimeProvider time) : StreamingClient(inner)
{
    private static readonly TimeSpan InitialDelay = TimeSpan.FromMilliseconds(500);

    public override async IAsyncEnumerable<ChatResponseUpdate> GetStreamingResponseAsync(
        IEnumerable<ChatMessage> messages,
        ChatOptions? options = null,
        [EnumeratorCancellation] CancellationToken cancellationToken = default
    )
    {
        var sent = messages as IReadOnlyList<ChatMessage> ?? [.. messages];
        for (var attempt = 1; ; attempt++)
        {
            TimeSpan delay;
            await using (
                var updates = base.GetStreamingResponseAsync(sent, options, cancellationToken)
                    .GetAsyncEnumerator(cancellationToken)
            )
            {
                for (var streamed = false; ; streamed = true)
                {
                    try
                    {
                        if (!await updates.MoveNextAsync())
                        {
                            yield break;
                        }
                    }
                    catch (ProviderException e) when (!streamed && attempt < limits.Attempts && ShouldRetry(e))
                    {
                        delay = GetDelay(attempt, e.RetryAfter);
                        break;
                    }

                    yield return updates.Current;
                }
            }

            await Task.Delay(delay, time, cancellationToken);
        }
    }

    // After a timeout the user has waited long enough, so fall back to the next provider.
    private bool ShouldRetry(ProviderException e) =>
        e.IsTransient
        && e.Kind != ProviderErrorKind.TimedOut
        && (e.RetryAfter ?? TimeSpan.Zero) <= TimeSpan.FromSeconds(limits.LongestRetryWaitSeconds);

    private TimeSpan GetDelay(int attempt, TimeSpan? retryAfter)
    {
        var backoff = InitialDelay * (1 << (attempt - 1)) * (0.5 + Random.Shared.NextDouble() / 2);
        var maxDelay = TimeSpan.FromSeconds(limits.LongestRetryWaitSeconds);
        if (backoff > maxDelay)
        {
            backoff = maxDelay;
        }

        return retryAfter > backoff ? retryAfter.Value : backoff;
    }
}
