using System.Collections.Concurrent;

namespace Jarvis.Integrations.LanguageModels;

/// <summary>
/// A circuit breaker: skips a provider for a while after a failure, so that not every message has to wait for it.
/// </summary>
internal sealed class ProviderHealth(TimeProvider time)
{
    private static readonly TimeSpan Cooldown = TimeSpan.FromSeconds(30);
    private static readonly TimeSpan MaxCooldown = TimeSpan.FromMinutes(5);
    private readonly ConcurrentDictionary<string, (TimeSpan Until, string Error)> _cooldowns = new();
    private readonly long _startedAt = time.GetTimestamp();

    private TimeSpan Uptime => time.GetElapsedTime(_startedAt);

    /// <summary>Returns the provider's recent error, or null if the provider may be called.</summary>
    public string? GetUnavailableReason(string provider) =>
        _cooldowns.TryGetValue(provider, out var cooldown) && Uptime < cooldown.Until ? cooldown.Error : null;

    public void RecordSuccess(string provider) => _cooldowns.TryRemove(provider, out _);

    public void RecordFailure(ProviderException e)
    {
        if (!e.IsTransient && e.Kind is not (ProviderErrorKind.Key or ProviderErrorKind.Model))
        {
            return;
        }

        var cooldown = e.RetryAfter > Cooldown ? e.RetryAfter.Value : Cooldown;
        _cooldowns[e.Provider] = (Uptime + (cooldown < MaxCooldown ? cooldown : MaxCooldown), e.Message);
    }
}
