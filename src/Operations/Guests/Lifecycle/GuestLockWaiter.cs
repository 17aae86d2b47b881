using System.Text.RegularExpressions;
using Jarvis.Integrations.Clusters;
using Jarvis.Proxmox;
using Jarvis.Safety;

namespace Jarvis.Operations.Guests;

/// <summary>
/// Makes a step of a scheduled run wait for a Proxmox lock that was taken after the run had started. Other callers
/// do not wait, because a user is there to read the refusal.
/// </summary>
internal sealed partial class GuestLockWaiter(TimeProvider time)
{
    private const int MaxAttempts = 3;
    private static readonly TimeSpan PollInterval = TimeSpan.FromSeconds(10);
    private static readonly TimeSpan MaxWait = TimeSpan.FromHours(4);

    /// <summary>A lock that has had no task for this long is stale.</summary>
    private static readonly TimeSpan MaxWaitWithoutTask = TimeSpan.FromMinutes(1);

    /// <summary>Whether Proxmox's own error says that a lock was in the way.</summary>
    public static bool IsLockError(string message) => LockError.IsMatch(message);

    /// <summary>The lock of a hibernated VM is its state, and does not end.</summary>
    public static bool IsBlocking(string? lockName) => lockName is not (null or PowerTransition.HibernationLock);

    /// <summary>Returns when the guest is unlocked, or when waiting longer is pointless.</summary>
    public async Task WaitAsync(GuestHandle handle, ToolRun run, CancellationToken cancellationToken)
    {
        if (run.Caller is not Caller.Schedule)
        {
            return;
        }

        var startedAt = time.GetTimestamp();
        var lastTaskAt = startedAt;
        while (time.GetElapsedTime(startedAt) < MaxWait && time.GetElapsedTime(lastTaskAt) < MaxWaitWithoutTask)
        {
            var status = await handle.Client.GetGuestStatusNowAsync(
                handle.Guest.Node,
                handle.Type,
                handle.Vmid,
                cancellationToken
            );
            if (!IsBlocking(status.Lock))
            {
                return;
            }

            run.Progress($"Waiting for another operation on {handle.Guest.DisplayName}");
            await Task.Delay(PollInterval, time, cancellationToken);
            var locked = handle.Guest with { Lock = status.Lock };
            if (RunningWork.ListTasks(handle.Cluster.Unfiltered.View, locked).Count > 0)
            {
                lastTaskAt = time.GetTimestamp();
            }
        }
    }

    /// <summary>Sends one request. If a lock makes it fail, waits for the lock and sends it again.</summary>
    public async Task<TaskReport> RunAsync(
        GuestHandle handle,
        ToolRun run,
        Func<Task<TaskReport>> request,
        CancellationToken cancellationToken
    )
    {
        for (var attempt = 1; ; attempt++)
        {
            try
            {
                return await request();
            }
            catch (Exception e)
                when (e is TaskFailedException or ProxmoxException
                    && run.Caller is Caller.Schedule
                    && attempt < MaxAttempts
                    && IsLockError(e.Message)
                )
            {
                await Task.Delay(PollInterval, time, cancellationToken);
                await WaitAsync(handle, run, cancellationToken);
                await handle.PinTo(run).RequireNotGoneAsync(cancellationToken);
            }
        }
    }

    [GeneratedRegex(@"is locked \((?!suspended\))|can't lock file")]
    private static partial Regex LockError { get; }
}
