using System.Runtime.CompilerServices;
using Microsoft.Extensions.AI;
using Polly;

namespace Jarvis.Integrations.LanguageModels;

/// <summary>
/// Retries transient failures with exponential backoff and honors Retry-After. Never retries once output has been
/// streamed.
/// </summary>
internal sealed class RetryingClient(IChatClient inner, AgentOptions limits, TimeProvider time) : StreamingClient(inner)
{
    private static readonly TimeSpan InitialDelay = TimeSpan.FromMilliseconds(500);

    private TimeSpan MaxDelay => TimeSpan.FromSeconds(limits.LongestRetryWaitSeconds);

    public override async IAsyncEnumerable<ChatResponseUpdate> GetStreamingResponseAsync(
        IEnumerable<ChatMessage> messages,
        ChatOptions? options = null,
        [EnumeratorCancellation] CancellationToken cancellationToken = default
    )
    {
        var sent = messages as IReadOnlyList<ChatMessage> ?? [.. messages];
        await using var updates = await CreatePipeline()
            .ExecuteAsync(token => StartAsync(sent, options, token), cancellationToken);
        if (updates is null)
        {
            yield break;
        }

        do
        {
            yield return updates.Current;
        } while (await updates.MoveNextAsync());
    }

    /// <summary>Returns the response at its first update, or null if it is empty.</summary>
    private async ValueTask<IAsyncEnumerator<ChatResponseUpdate>?> StartAsync(
        IReadOnlyList<ChatMessage> messages,
        ChatOptions? options,
        CancellationToken cancellationToken
    )
    {
        // An iterator that ends or throws has released its resources.
        var updates = base.GetStreamingResponseAsync(messages, options, cancellationToken)
            .GetAsyncEnumerator(cancellationToken);
        return await updates.MoveNextAsync() ? updates : null;
    }

    private ResiliencePipeline CreatePipeline() =>
        limits.Attempts == 1
            ? ResiliencePipeline.Empty
            : new ResiliencePipelineBuilder { TimeProvider = time }
                .AddRetry(
                    new()
                    {
                        ShouldHandle = new PredicateBuilder().Handle<ProviderException>(ShouldRetry),
                        MaxRetryAttempts = limits.Attempts - 1,
                        BackoffType = DelayBackoffType.Exponential,
                        Delay = InitialDelay,
                        MaxDelay = MaxDelay,
                        DelayGenerator = retry => new(GetRetryAfter(retry.Outcome.Exception)),
                    }
                )
                .Build();

    // After a timeout the user has waited long enough, so fall back to the next provider.
    private bool ShouldRetry(ProviderException e) =>
        e.IsTransient && e.Kind != ProviderErrorKind.TimedOut && (e.RetryAfter ?? TimeSpan.Zero) <= MaxDelay;

    private static TimeSpan? GetRetryAfter(Exception? failure) =>
        failure is ProviderException e && e.RetryAfter > InitialDelay ? e.RetryAfter : null;
}
