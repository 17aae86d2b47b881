using Jarvis.Proxmox.Wire;

namespace Jarvis.Proxmox;

/// <summary>
/// Sends one status request per guest at a time, and remembers those that timed out. A container's status blocks while
/// its start task waits for a mount. Each such request holds one of the node's three API workers, even after the client
/// has given up.
/// </summary>
internal sealed class GuestStatusQueue(TimeProvider time)
{
    /// <summary>Limited, so that one timeout during a long backup or shutdown does not prevent a hard stop.</summary>
    private static readonly TimeSpan TimeoutRetention = TimeSpan.FromMinutes(2);

    private readonly Lock gate = new();
    private readonly Dictionary<string, Task<LiveGuestStatus>> inFlight = [];
    private readonly Dictionary<string, long> timedOutAt = [];

    /// <summary>Returns the response to a request that was sent after this call. Cancelling ends only the wait.</summary>
    public async Task<LiveGuestStatus> GetAsync(
        string path,
        Func<Task<LiveGuestStatus>> send,
        CancellationToken cancellationToken
    )
    {
        Task? earlier;
        lock (gate)
        {
            earlier = inFlight.GetValueOrDefault(path);
        }

        if (earlier is not null)
        {
            await earlier.WaitAsync(cancellationToken).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        }

        cancellationToken.ThrowIfCancellationRequested();
        Task<LiveGuestStatus>? request;
        lock (gate)
        {
            if (!inFlight.TryGetValue(path, out request))
            {
                request = inFlight[path] = SendAsync(path, send);
            }
        }

        return await request.WaitAsync(cancellationToken);
    }

    public bool HasTimedOut(string path)
    {
        lock (gate)
        {
            return timedOutAt.TryGetValue(path, out var timestamp) && time.GetElapsedTime(timestamp) < TimeoutRetention;
        }
    }

    public void RecordTimeout(string path)
    {
        lock (gate)
        {
            timedOutAt[path] = time.GetTimestamp();
        }
    }

    public void ClearTimeout(string path)
    {
        lock (gate)
        {
            timedOutAt.Remove(path);
        }
    }

    private async Task<LiveGuestStatus> SendAsync(string path, Func<Task<LiveGuestStatus>> send)
    {
        await Task.Yield();
        try
        {
            return await send();
        }
        finally
        {
            lock (gate)
            {
                inFlight.Remove(path);
            }
        }
    }
}
