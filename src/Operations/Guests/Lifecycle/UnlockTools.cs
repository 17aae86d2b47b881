using System.ComponentModel;
using Jarvis.Integrations.Clusters;
using Jarvis.Integrations.Hosts;
using Jarvis.Operations.Planning;
using Jarvis.Platform.Core;
using Jarvis.Proxmox;
using Jarvis.Proxmox.Wire;
using Jarvis.Safety;

namespace Jarvis.Operations.Guests;

/// <summary>The tool that removes a stale lock left by an interrupted task.</summary>
internal sealed class UnlockTools(TargetResolver resolver, ProxmoxTaskRunner taskRunner, NodeShellService shellService)
{
    private const int MaxTasks = 500;
    private const int MaxLogLines = 500;

    [Tool(Tier.Red, Scope = ScopeAccess.AnyScope)]
    [Description(
        "Removes a stale lock from a guest, only if no running task could hold it. "
            + "Needs SSH to the node; without it, returns the command to run there."
    )]
    [Examples(
        "unlock {guest}",
        "remove the lock from {guest}",
        "qm unlock {guest}",
        "clear the stale backup lock on {guest}",
        "{guest} is stuck in a locked state, release it",
        "pct unlock {guest}"
    )]
    [ReadBack("the guest's lock")]
    [Phrase("unlock {guest}")]
    [Traits(ToolTraits.PublicPlan)]
    [OfferedTo(Audiences.SmallChat | Audiences.InvestigationFix)]
    public async Task<Planned<UnlockReport>> UnlockGuestAsync(
        [Target(Kind.Guest, Effect = Effect.Changes)] GuestRef guest,
        ClusterKey? cluster = null,
        CancellationToken cancellationToken = default
    )
    {
        var handle = resolver.GetGuest(guest, cluster);
        var (lockName, lastTask) = await GetStaleLockAsync(handle, cancellationToken);
        var plan = new Plan
        {
            Summary = $"Remove the {lockName} lock from {handle.DisplayName}.",
            Changes = [new("Lock", lockName, null)],
            WarningDetails =
            [
                new(DescribeLock(lockName), lockName is "migrate" ? WarningSeverity.DataLoss : WarningSeverity.Warning),
                lastTask is null
                    ? "The age of the lock is unknown: the node lists no task for this guest."
                    : PlanWarning.Note($"The guest's last task: {DescribeTask(lastTask)}."),
                PlanWarning.Note(
                    $"Jarvis will run this over SSH on {handle.Guest.Node}: `{GetCliName(handle)} unlock {PlanText.FormatNumber(handle.Vmid)}`."
                ),
            ],
        };
        return new(plan, (run, cancellationToken) => UnlockAsync(handle, run, cancellationToken));
    }

    private async Task<UnlockReport> UnlockAsync(GuestHandle handle, ToolRun run, CancellationToken cancellationToken)
    {
        // The command removes any lock, also that of a task which has started since the plan.
        var (lockName, _) = await GetStaleLockAsync(handle, cancellationToken);
        await taskRunner.RunAsync(
            handle.Cluster,
            handle.Client,
            $"Unlocking {handle.DisplayName}",
            async token =>
            {
                await shellService.RunCheckedAsync(
                    shellService.FindShell(handle.Cluster, handle.Guest.Node) ?? throw CreateRefusal(handle),
                    new(GetCliName(handle), "unlock", PlanText.FormatNumber(handle.Vmid)) { AsRoot = true },
                    token
                );
                return null;
            },
            run,
            cancellationToken
        );
        await run.RequireAsync(async token =>
            (await handle.ReadStatusAsync(token)).Lock == lockName
                ? Verification.Contradicted($"{handle.Guest.DisplayName} is still locked")
                : Verification.Verified($"the lock of {handle.Guest.DisplayName} is gone")
        );
        return new(lockName);
    }

    /// <summary>Returns the lock and the newest task that may have left it.</summary>
    /// <exception cref="WrongStateException">
    /// There is no lock, it is still in use, or Jarvis cannot remove it.
    /// </exception>
    private async Task<(string Lock, ClusterTask? LastTask)> GetStaleLockAsync(
        GuestHandle handle,
        CancellationToken cancellationToken
    )
    {
        // A cached response may miss a task that has just started.
        handle.Client.Forget();
        var status = await handle.Client.GetGuestStatusNowAsync(
            handle.Guest.Node,
            handle.Type,
            handle.Vmid,
            cancellationToken
        );
        if (status.Lock is not { } lockName)
        {
            throw new WrongStateException($"{handle.DisplayName} is not locked.");
        }

        if (lockName == PowerTransition.HibernationLock)
        {
            throw new WrongStateException(
                $"Cannot unlock {handle.DisplayName}: it is hibernated and would lose its saved memory. Start it to resume it."
            );
        }

        var guestLock = new GuestLock(handle.Vmid, handle.Guest.Node, lockName);
        var candidates = (
            await handle.Client.GetNodeTasksAsync(handle.Guest.Node, new() { Limit = MaxTasks }, cancellationToken)
        )
            .Where(t => guestLock.MayBeHeldBy(t.Type, t.Id, handle.Guest.Node))
            .ToList();
        foreach (var runningTask in candidates.Where(t => t.IsRunning))
        {
            if (runningTask.Type is "vzdump" && guestLock.IsJobElsewhere(await ReadLogAsync(runningTask)))
            {
                continue;
            }

            throw new WrongStateException(
                $"{handle.DisplayName} is locked ({lockName}) by a running task: {DescribeTask(runningTask)}. Wait for the task to finish, or stop it."
            )
            {
                Cause = CauseCode.GuestLocked,
            };
        }

        if (shellService.FindShell(handle.Cluster, handle.Guest.Node) is null)
        {
            throw CreateRefusal(handle, DescribeLock(lockName));
        }

        return (lockName, candidates.Where(t => !t.IsRunning).MaxBy(t => t.StartTime));

        async Task<IEnumerable<string>> ReadLogAsync(ClusterTask task)
        {
            var lines = await handle.Client.GetTaskLogTailAsync(Upid.Parse(task.Upid), MaxLogLines, cancellationToken);
            return lines.Select(line => line.T ?? "");
        }
    }

    private static string DescribeLock(string lockName) =>
        lockName switch
        {
            "backup" => "A backup was in progress and is incomplete.",
            "clone" or "create" => "The guest was being created, cloned or restored, so its disks may be incomplete.",
            "migrate" => "The guest was being migrated. Make sure that it is not running on another node, or its disks "
                + "will be corrupted.",
            "rollback" => "A rollback was in progress, so the disks may be only partly rolled back.",
            "snapshot" => "A snapshot was being created and may be incomplete.",
            "snapshot-delete" => "A snapshot was being deleted and may be only partly removed.",
            "suspending" => "The guest was being hibernated.",
            _ => $"An operation ({lockName}) was in progress.",
        };

    private static string DescribeTask(ClusterTask task)
    {
        var taskName = TaskNames.Describe(task.Type ?? "task", task.Id ?? "");
        return task.IsRunning
            ? $"{taskName} since {FormatTime(task.StartTime)}"
            : $"{taskName}, from {FormatTime(task.StartTime)} to {FormatTime(task.EndTime)}: {task.Status}";
    }

    private static string FormatTime(long? seconds) => Timestamps.FormatExact(UnixTime.FromSeconds(seconds));

    private static WrongStateException CreateRefusal(GuestHandle handle, string? warning = null) =>
        RootOnly.Refuse(
            $"Cannot unlock {handle.Guest.DisplayName} without SSH to its node:",
            "remove a lock",
            handle.Guest.Node,
            [GetCliName(handle), "unlock", PlanText.FormatNumber(handle.Vmid)],
            warning: warning
        );

    private static string GetCliName(GuestHandle handle) => handle.Type is ApiGuestType.Lxc ? "pct" : "qm";
}

/// <summary>The lock that was removed.</summary>
public sealed record UnlockReport(string Lock);
