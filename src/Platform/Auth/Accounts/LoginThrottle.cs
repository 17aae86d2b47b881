using Microsoft.Extensions.Options;

namespace Jarvis.Platform.Auth;

/// <summary>
/// Slows down password guessing. Failures are counted per account and address, and per address, with a delay that
/// doubles up to a lockout. The delay per account across all addresses stays short, so that an attacker cannot lock out
/// the owner. A browser in which the account has signed in before is counted separately.
/// </summary>
public sealed class LoginThrottle(IOptions<AuthOptions> options, TimeProvider time)
{
    internal const int MaxKeys = 10_000;
    private readonly Dictionary<string, Failures> _failures = new(StringComparer.Ordinal);
    private readonly Lock _lock = new();

    // Delays run on elapsed time, which a change of the system clock does not affect.
    private readonly long _startedAt = time.GetTimestamp();

    private TimeSpan MaxDelay => TimeSpan.FromSeconds(options.Value.LongestWaitSeconds);

    /// <summary>
    /// Counts an attempt as failed until <see cref="Succeeded"/> or <see cref="CancelAttempt"/> is called, so that
    /// concurrent guesses count too. Returns null to allow the attempt, or the time to wait. A throttled attempt is not
    /// counted.
    /// </summary>
    public TimeSpan? Attempt(string account, SignInClient client)
    {
        lock (_lock)
        {
            var now = time.GetElapsedTime(_startedAt);
            var counters = GetCounters(account, client);
            var delay = counters.Max(c =>
                _failures.TryGetValue(c.Key, out var failures) ? failures.BlockedUntil - now : TimeSpan.Zero
            );
            if (delay > TimeSpan.Zero)
            {
                return delay;
            }

            foreach (var counter in counters)
            {
                Increment(counter, now);
            }

            return null;
        }
    }

    /// <summary>
    /// Clears the account's failures, but removes only this attempt from the address's count, so that one valid account
    /// does not give an address more guesses at other accounts.
    /// </summary>
    public void Succeeded(string account, SignInClient client)
    {
        lock (_lock)
        {
            foreach (var counter in GetCounters(account, client))
            {
                if (counter.IsPerAddress)
                {
                    Decrement(counter);
                }
                else
                {
                    _failures.Remove(counter.Key);
                }
            }
        }
    }

    /// <summary>Removes an attempt whose password was never checked.</summary>
    public void CancelAttempt(string account, SignInClient client)
    {
        lock (_lock)
        {
            foreach (var counter in GetCounters(account, client))
            {
                Decrement(counter);
            }
        }
    }

    private Counter[] GetCounters(string account, SignInClient client) =>
        client.DeviceId is { } device
            ? [new($"device {device}", options.Value.FailuresPerAccount, MaxDelay)]
            :
            [
                new($"pair {account} {client.Address}", options.Value.FailuresPerAccount, MaxDelay),
                new($"from {client.Address}", options.Value.FailuresPerAddress, MaxDelay, IsPerAddress: true),
                new(
                    $"user {account}",
                    options.Value.FailuresAnywhere,
                    TimeSpan.FromSeconds(options.Value.LongestWaitAnywhereSeconds)
                ),
            ];

    // Recalculate the delay from the remaining attempts, so that a concurrent attempt keeps its own delay.
    private void Decrement(Counter counter)
    {
        if (_failures.TryGetValue(counter.Key, out var failures))
        {
            _failures[counter.Key] = new(
                failures.Count - 1,
                failures.LastAt,
                failures.LastAt + counter.GetDelay(failures.Count - 1)
            );
        }
    }

    private void Increment(Counter counter, TimeSpan now)
    {
        var previous =
            _failures.TryGetValue(counter.Key, out var existing) && now - existing.LastAt <= MaxDelay * 2
                ? existing
                : new(0, now, now);
        var count = previous.Count + 1;
        if (_failures.Count >= MaxKeys && !_failures.ContainsKey(counter.Key))
        {
            EvictOldest();
        }

        _failures[counter.Key] = new(count, now, now + counter.GetDelay(count));
    }

    private void EvictOldest()
    {
        foreach (var key in _failures.OrderBy(f => f.Value.LastAt).Take(MaxKeys / 10).Select(f => f.Key).ToList())
        {
            _failures.Remove(key);
        }
    }

    private sealed record Counter(string Key, int FreeAttempts, TimeSpan MaxDelay, bool IsPerAddress = false)
    {
        public TimeSpan GetDelay(int count)
        {
            if (count < FreeAttempts)
            {
                return TimeSpan.Zero;
            }

            var delay = TimeSpan.FromSeconds(Math.Pow(2, Math.Min(count - FreeAttempts, 30)));
            return delay < MaxDelay ? delay : MaxDelay;
        }
    }

    private sealed record Failures(int Count, TimeSpan LastAt, TimeSpan BlockedUntil);
}
