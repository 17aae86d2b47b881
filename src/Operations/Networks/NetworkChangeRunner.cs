using Jarvis.Integrations.Clusters;
using Jarvis.Integrations.Hosts;
using Jarvis.Operations.Planning;
using Jarvis.Platform.Core;
using Jarvis.Proxmox;
using Jarvis.Safety;

namespace Jarvis.Operations.Networks;

/// <summary>Stages and applies one change while the node's timer runs, and confirms it only if the node still works.</summary>
internal sealed class NetworkChangeRunner(
    INetworkProgram program,
    LiveCluster cluster,
    ProxmoxClient client,
    NetworkChange change,
    ToolRun run,
    TimeProvider time
)
{
    [Limit("Time after which a node reverts a network change that Jarvis has not confirmed")]
    public static readonly TimeSpan Timer = TimeSpan.FromMinutes(3);

    /// <summary>The timer, and the time that the node gets to reload its network.</summary>
    public static readonly TimeSpan RevertTimeout = Timer + TimeSpan.FromSeconds(90);

    [Limit("Time for a node to work again after a network change")]
    private static readonly TimeSpan CheckTimeout = TimeSpan.FromSeconds(90);

    private static readonly TimeSpan MinTimeLeft = CheckTimeout + TimeSpan.FromSeconds(30);

    /// <summary>Corosync needs several seconds to notice that a link is gone.</summary>
    private static readonly TimeSpan SettleDelay = TimeSpan.FromSeconds(15);
    private static readonly TimeSpan PollInterval = TimeSpan.FromSeconds(3);
    private const int LogLines = 4;

    private readonly string _id = TimerRequest.GetId(run.AuditId);

    private string Node => change.Node;

    /// <summary>Says what a node has after its timer has ended. Null while the change is open.</summary>
    public static string? DescribeEnd(string node, TimerStatus status)
    {
        var end = DescribeState(node, status.State);
        return end is null || status.DetachedGuests.Count == 0
            ? end
            : $"{end} Restart these guests, which are no longer on their bridge: "
                + $"{PlanText.FormatList(status.DetachedGuests.Select(PlanText.FormatNumber))}.";
    }

    private static string? DescribeState(string node, TimerState state) =>
        state switch
        {
            TimerState.None => $"The network of {node} was not changed.",
            TimerState.Confirmed => $"{node} has the new network configuration, and Jarvis has confirmed it.",
            TimerState.Reverted => $"The change was reverted, and {node} has its earlier network configuration.",
            TimerState.ReloadFailed =>
                $"{node} has restored its earlier /etc/network/interfaces, but loading it reported errors. "
                    + $"Run ifreload -a on {node} to see them.",
            _ => null,
        };

    public static bool IsExpected(Exception e) =>
        e
            is ProxmoxException
                or ShellFailedException
                or OutcomeUnknownException
                or WrongStateException
                or TaskFailedException;

    /// <exception cref="TaskFailedException">The change was not applied, or was reverted.</exception>
    /// <exception cref="OutcomeUnknownException">The node has not answered again.</exception>
    public async Task RunAsync(string digest, CancellationToken cancellationToken)
    {
        var endpoint = await client.FindNodeEndpointAsync(Node, cancellationToken);
        var baseline = await client.ContactNodeAsync(Node, endpoint, cancellationToken);
        await ArmAsync(digest, cancellationToken);
        var armedAt = time.GetTimestamp();
        try
        {
            var staged = await StageAsync(cancellationToken);
            run.Progress($"Applying the network configuration of {Node}.");
            var task = await client.ApplyNetworkAsync(Node, cancellationToken);
            run.Started(task.ToString());
            await WaitUntilWorkingAsync(task, baseline, cancellationToken);
            await SendAsync(new("confirm", _id, staged), cancellationToken);
        }
        catch (OperationCanceledException) when (run.Cancelled || run.IsKillSwitchOn)
        {
            // This only saves the wait for the timer. The reconciler reports the result.
            await TryRevertAsync(CancellationToken.None);
            throw;
        }
        catch (Exception e) when (!cancellationToken.IsCancellationRequested)
        {
            await RevertAsync(e.Message, armedAt, cancellationToken);
        }
    }

    private async Task ArmAsync(string digest, CancellationToken cancellationToken)
    {
        run.Progress($"Starting the timer on {Node}.");
        try
        {
            await SendAsync(new("arm", _id, digest, (int)Timer.TotalSeconds), cancellationToken);
        }
        catch (Exception e) when (IsExpected(e))
        {
            throw new TaskFailedException(
                $"Could not start the timer, so the network of {Node} was not changed. {e.Message}"
            );
        }
    }

    /// <summary>Returns the digest of the staged file, which the confirmation is bound to.</summary>
    private async Task<string> StageAsync(CancellationToken cancellationToken)
    {
        run.Progress($"Staging the changes on {Node}.");
        foreach (var write in NetworkWrite.Order(change))
        {
            await write.SendAsync(client, Node, cancellationToken);
        }

        // The digest is read first, so that it cannot cover an edit that the comparison has missed.
        var readAt = time.GetTimestamp();
        var status = await SendAsync(new("status", _id), cancellationToken);
        var staged = await NetworkConfig.ReadAsync(client, Node, cancellationToken);
        if (staged.ListDifferences(change.After) is [_, ..] names)
        {
            throw new TaskFailedException(
                $"Did not apply the change: the pending configuration of {PlanText.FormatList(names)} differs from the plan."
            );
        }

        await run.RequireAllowedAsync(run.Targets.Select(target => target.State.Target), cancellationToken);
        var timeLeft = TimeSpan.FromSeconds(status.SecondsLeft) - time.GetElapsedTime(readAt);
        return status is { State: TimerState.Armed, Staged: { } digest } && timeLeft >= MinTimeLeft
            ? digest
            : throw new TaskFailedException("Did not apply the change: too little time was left on the timer.");
    }

    private async Task WaitUntilWorkingAsync(Upid task, NodeContact baseline, CancellationToken cancellationToken)
    {
        using var timeout = new CancellationTokenSource(CheckTimeout, time);
        using var linked = CancellationTokenSource.CreateLinkedTokenSource(cancellationToken, timeout.Token);
        var problem = $"{Node} did not answer, or did not finish reloading its network";
        try
        {
            var result = await client.WaitAsync(task, null, linked.Token);
            if (result.Outcome is TaskOutcome.Error)
            {
                var log = string.Join(' ', result.LastLogLines.TakeLast(LogLines).DefaultIfEmpty(result.ExitStatus));
                throw new TaskFailedException($"{Node} could not apply the change: {log}");
            }

            if (result.Outcome is not TaskOutcome.Unknown)
            {
                run.Progress($"Checking new connections to {Node}, its quorum and its storages.");
                await Task.Delay(SettleDelay, time, linked.Token);
                while (await FindProblemAsync(baseline, linked.Token) is { } found)
                {
                    problem = found;
                    await Task.Delay(PollInterval, time, linked.Token);
                }

                return;
            }
        }
        catch (OperationCanceledException) when (!cancellationToken.IsCancellationRequested)
        {
            // The last problem is reported below.
        }

        throw new TaskFailedException($"After the change, {problem}.");
    }

    /// <summary>Returns a problem that can still end, such as that of a switch port that is not forwarding yet.</summary>
    private async Task<string?> FindProblemAsync(NodeContact baseline, CancellationToken cancellationToken)
    {
        try
        {
            var contact = await client.ContactNodeAsync(Node, baseline.Endpoint, cancellationToken);
            if (ListWorking(baseline).Except(ListWorking(contact)).ToList() is [_, ..] lost)
            {
                return $"{Node} had lost {NameList.Format(lost, LogLines)}";
            }

            var status = await SendAsync(new("status", _id), cancellationToken);
            if (status.DetachedGuests.Count > 0)
            {
                throw new TaskFailedException("Reloading the network disconnected running guests.");
            }

            return change.FindMissing(status.Links) is { } missing
                ? throw new TaskFailedException($"The change did not take effect: {missing}.")
                : null;
        }
        catch (Exception e) when (IsExpected(e) && e is not TaskFailedException)
        {
            var protocol = e is ProxmoxException ? "API" : "SSH";
            return $"a new {protocol} connection to {Node} failed ({e.Message.TrimEnd('.')})";
        }
    }

    private static IEnumerable<string> ListWorking(NodeContact contact) =>
        [
            .. contact.Status.Where(row => row.Quorate is true).Select(_ => "quorum"),
            .. contact.Status.Where(row => row.Online is true).Select(row => $"the node {row.Name}"),
            .. contact.Storages.Where(row => row.Active is true).Select(row => $"the storage {row.Storage}"),
        ];

    /// <summary>Returns only if the node has received the confirmation, whose answer was lost.</summary>
    private async Task RevertAsync(string reason, long armedAt, CancellationToken cancellationToken)
    {
        run.Progress($"Waiting for {Node} to revert the change.");
        reason = $"{reason.TrimEnd('.')}.";
        do
        {
            var status = await TryRevertAsync(cancellationToken);
            if (status?.State is TimerState.Confirmed)
            {
                return;
            }

            if (status is not null && DescribeEnd(Node, status) is { } end)
            {
                var pending = status.Staged is null ? "" : " Proxmox lists pending network changes for it.";
                throw new TaskFailedException($"{end}{pending} {reason}");
            }

            await Task.Delay(PollInterval, time, cancellationToken);
        } while (time.GetElapsedTime(armedAt) < RevertTimeout);

        throw new OutcomeUnknownException(
            $"{Node} should have reverted the change by now, but has not reported that. Check it at its console. {reason}"
        );
    }

    private async Task<TimerStatus?> TryRevertAsync(CancellationToken cancellationToken)
    {
        try
        {
            return await SendAsync(new("revert", _id), cancellationToken);
        }
        catch (Exception e) when (IsExpected(e))
        {
            return null;
        }
    }

    private Task<TimerStatus> SendAsync(TimerRequest request, CancellationToken cancellationToken) =>
        program.SendAsync(cluster, Node, request, cancellationToken);
}
