using System.Collections.Concurrent;
using System.Runtime.CompilerServices;
using Microsoft.Extensions.AI;

namespace Jarvis.Server.Assistant.Providers.Middleware;

/// <summary>
/// A circuit breaker: skips a provider for a while after a failure, so that not every message has to wait for it.
/// </summary>
internal sealed class ProviderHealth(TimeProvider time)
{
    private static readonly TimeSpan Cooldown = TimeSpan.FromSeconds(30);
    private static readonly TimeSpan MaxCooldown = TimeSpan.FromMinutes(5);
    private readonly ConcurrentDictionary<string, (DateTimeOffset Until, string Why)> _cooldowns = new();

    /// <summary>Returns the provider's recent error, or null if the provider may be called.</summary>
    public string? GetUnavailableReason(string provider) =>
        _cooldowns.TryGetValue(provider, out var cooldown) && time.GetUtcNow() < cooldown.Until ? cooldown.Why : null;

    public void RecordSuccess(string provider) => _cooldowns.TryRemove(provider, out _);

    public void RecordFailure(ProviderException e)
    {
        if (!e.IsTransient && e.Kind is not (ProviderErrorKind.Key or ProviderErrorKind.Model))
        {
            return;
        }

        var cooldown = e.RetryAfter > Cooldown ? e.RetryAfter.Value : Cooldown;
        _cooldowns[e.Provider] = (time.GetUtcNow() + (cooldown < MaxCooldown ? cooldown : MaxCooldown), e.Message);
    }
}

/// <summary>Records the success or failure of each request in the provider's health.</summary>
internal sealed class HealthClient(IChatClient inner, string provider, ProviderHealth health) : StreamingClient(inner)
{
    public override async IAsyncEnumerable<ChatResponseUpdate> GetStreamingResponseAsync(
        IEnumerable<ChatMessage> messages,
        ChatOptions? options = null,
        [EnumeratorCancellation] CancellationToken cancellationToken = default
    )
    {
        await using var updates = base.GetStreamingResponseAsync(messages, options, cancellationToken)
            .GetAsyncEnumerator(cancellationToken);
        while (true)
        {
            try
            {
                if (!await updates.MoveNextAsync())
                {
                    break;
                }
            }
            catch (ProviderException e)
            {
                health.RecordFailure(e);
                throw;
            }

            yield return updates.Current;
        }

        health.RecordSuccess(provider);
    }
}
