using Jarvis.Platform.Core;
using Jarvis.Proxmox;
using Jarvis.Safety;

namespace Jarvis.Integrations.Clusters;

/// <summary>A read that improves a plan but must not prevent it. A slow storage can take longer than the whole plan may.</summary>
internal static class OptionalPlanRead
{
    public static readonly TimeSpan Timeout = TimeSpan.FromSeconds(5);

    /// <summary>Returns the value, or the reason why it could not be read.</summary>
    public static async Task<Result<T, string>> TryAsync<T>(
        Func<CancellationToken, Task<T>> read,
        TimeSpan timeout,
        TimeProvider clock,
        CancellationToken cancellationToken
    )
    {
        using var limit = new TimeoutSource(timeout, clock, cancellationToken);
        try
        {
            return await read(limit.Token);
        }
        catch (ProxmoxException e)
        {
            return e.Reason ?? e.Kind.ToString();
        }
        catch (OperationCanceledException) when (!cancellationToken.IsCancellationRequested)
        {
            return $"no response within {Durations.FormatSeconds(timeout)}";
        }
    }
}
