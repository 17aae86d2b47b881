using System.ComponentModel;
using System.ComponentModel.DataAnnotations;
using Jarvis.Integrations.Clusters;
using Jarvis.Monitoring.Problems;
using Jarvis.Operations.Guests;
using Jarvis.Platform.Core;
using Jarvis.Proxmox;
using Jarvis.Safety;

namespace Jarvis.Automation.Jobs;

/// <summary>Tools with which a job waits before its next step.</summary>
internal sealed class WaitTools(
    TargetResolver resolver,
    IGuestServiceChecks checks,
    GuestSystemReader system,
    TimeProvider time
)
{
    [Limit("Duration of one wait in a job")]
    private const int MaxWaitSeconds = 3600;
    private const int ToolTimeoutSeconds = MaxWaitSeconds + 120;
    private static readonly TimeSpan PollInterval = TimeSpan.FromSeconds(5);

    /// <summary>An IPv6 address often arrives before the answer of the DHCP server.</summary>
    private static readonly TimeSpan Ipv4Timeout = TimeSpan.FromSeconds(30);

    [Tool(Tier.Green, Scope = ScopeAccess.AnyScope, TimeoutSeconds = ToolTimeoutSeconds, Waits = WaitKind.Task)]
    [Description(
        "A step for run_job: waits until a guest's running Proxmox tasks, such as a backup, have ended. Fails if one "
            + "of them fails. Steps already wait for their own tasks."
    )]
    [Examples(
        "add a step that waits for the running task of {guest}",
        "hold the next step until {guest} has no running task",
        "pause the job while a task runs on {guest}",
        "make the job wait for the task on {guest}"
    )]
    [Phrase("wait for the tasks of {guest}")]
    public async Task<Planned<string>> WaitForTasksAsync(
        [Target(Kind.Guest)] GuestRef guest,
        [Range(10, MaxWaitSeconds)] int timeoutS = MaxWaitSeconds,
        ClusterKey? cluster = null,
        CancellationToken cancellationToken = default
    )
    {
        var handle = resolver.GetGuest(guest, cluster);
        HashSet<Upid> awaited = [];
        // A job accepts the guest's state after this step, so the step must not run unless there is a task.
        if (await FindRunningWorkAsync(handle, awaited, cancellationToken) is null)
        {
            throw StateErrors.AlreadyDone($"{handle.Guest.DisplayName} has no running task.");
        }

        var plan = CreatePlan($"the running tasks of {handle.Guest.DisplayName} have ended", timeoutS);
        return new(plan, (run, cancellationToken) =>
            WaitUntilIdleAsync(handle, awaited, timeoutS, run, cancellationToken)
        );
    }

    [Tool(
        Tier.Green,
        Outside = false,
        Scope = ScopeAccess.AnyScope,
        TimeoutSeconds = ToolTimeoutSeconds,
        Waits = WaitKind.Check
    )]
    [Description("A step for run_job: waits until all service checks of a guest pass. Fails after the timeout.")]
    [Examples(
        "add a step that waits for the service checks of {guest}",
        "hold the next step until the checks of {guest} pass",
        "pause the job until the checks of {guest} pass",
        "make the job wait for the checks of {guest}"
    )]
    [Phrase("wait for the service checks of {guest}")]
    public async Task<Planned<string>> WaitForServiceChecksAsync(
        [Target(Kind.Guest)] GuestRef guest,
        [Range(10, MaxWaitSeconds)] int timeoutS = 300,
        ClusterKey? cluster = null,
        CancellationToken cancellationToken = default
    )
    {
        var handle = resolver.GetGuest(guest, cluster);
        if (await checks.ListAsync(handle.Cluster.Key, handle.Vmid, cancellationToken) is [])
        {
            throw NoChecks(handle);
        }

        var plan = CreatePlan($"the service checks of {handle.Guest.DisplayName} pass", timeoutS);
        return new(plan, async (run, cancellationToken) =>
        {
            await WaitAsync(
                handle,
                () => FindFailingCheckAsync(handle, cancellationToken),
                timeoutS,
                run,
                cancellationToken
            );
            return $"All service checks of {handle.Guest.DisplayName} pass.";
        });
    }

    [Tool(Tier.Green, Scope = ScopeAccess.AnyScope, TimeoutSeconds = ToolTimeoutSeconds, Waits = WaitKind.Check)]
    [Description(
        "A step for run_job: waits until a guest that was just created or started has an IP address. A VM needs the guest "
            + "agent. Fails after the timeout."
    )]
    [Examples(
        "add a step that waits for the network of {guest}",
        "hold the next step until {guest} is on the network",
        "pause the job until {guest} has its DHCP lease",
        "make the job wait for the network of {guest}"
    )]
    [Phrase("wait for the network of {guest}")]
    [OfferedTo(Audiences.LargeChat)]
    public Planned<string> WaitForNetwork(
        [Target(Kind.Guest, NoSelector = true)] GuestRef guest,
        [Range(10, MaxWaitSeconds)] int timeoutS = 300,
        ClusterKey? cluster = null
    )
    {
        var handle = resolver.GetGuest(guest, cluster);
        var plan = CreatePlan($"{handle.Guest.DisplayName} has an IP address", timeoutS);
        return new(plan, (run, cancellationToken) =>
            WaitForAddressAsync(handle, guest, cluster, timeoutS, run, cancellationToken)
        );
    }

    [Tool(
        Tier.Green,
        Outside = false,
        Scope = ScopeAccess.AnyScope,
        TimeoutSeconds = ToolTimeoutSeconds,
        Waits = WaitKind.Check
    )]
    [Description("A step for run_job: waits for a fixed time before the next step.")]
    [Examples(
        "add a step that waits {number} seconds",
        "put a delay between two steps of the job",
        "hold the next step for {number} seconds",
        "make the job wait between its steps"
    )]
    [Phrase("wait {seconds} seconds")]
    public Planned<string> WaitSeconds([Range(1, MaxWaitSeconds)] int seconds)
    {
        var duration = TimeSpan.FromSeconds(seconds);
        var plan = new Plan { Summary = $"Wait {Durations.FormatSeconds(duration)}." };
        return new(plan, async (_, cancellationToken) =>
        {
            await Task.Delay(duration, time, cancellationToken);
            return $"Waited {Durations.FormatSeconds(duration)}.";
        });
    }

    private async Task<string> WaitUntilIdleAsync(
        GuestHandle handle,
        HashSet<Upid> awaited,
        int timeoutS,
        ToolRun run,
        CancellationToken cancellationToken
    )
    {
        await WaitAsync(
            handle,
            () => FindRunningWorkAsync(handle, awaited, cancellationToken),
            timeoutS,
            run,
            cancellationToken
        );
        foreach (var task in awaited)
        {
            var status = (await handle.Client.GetTaskStateAsync(task, cancellationToken)).ExitStatus;
            switch (TaskResult.OutcomeOf(status))
            {
                case TaskOutcome.Error:
                    throw new WrongStateException($"The task “{TaskNames.Describe(task.Type, "")}” failed: {status}");
                case TaskOutcome.Unknown:
                    throw new WrongStateException($"The result of a task of {handle.Guest.DisplayName} is unknown.");
            }
        }

        return $"{handle.Guest.DisplayName} has no running task.";
    }

    private async Task<string> WaitForAddressAsync(
        GuestHandle handle,
        GuestRef guest,
        ClusterKey? cluster,
        int timeoutS,
        ToolRun run,
        CancellationToken cancellationToken
    )
    {
        var startedAt = time.GetTimestamp();
        var address = "";
        await WaitAsync(handle, FindObstacleAsync, timeoutS, run, cancellationToken);
        return $"{resolver.GetGuest(guest, cluster).Guest.DisplayName} has the address {address}.";

        async Task<string?> FindObstacleAsync()
        {
            try
            {
                address = await system.RequireAddressAsync(resolver.GetGuest(guest, cluster));
                var awaitsIpv4 =
                    address.Contains(':', StringComparison.Ordinal) && time.GetElapsedTime(startedAt) < Ipv4Timeout;
                return awaitsIpv4 ? "The guest has no IPv4 address yet." : null;
            }
            catch (WrongStateException e)
            {
                return e.Message;
            }
        }
    }

    /// <summary>
    /// Returns what the guest is busy with, or null, and adds its running tasks to the set. It asks the node, because the
    /// polled state lacks a task that has just started.
    /// </summary>
    private async Task<string?> FindRunningWorkAsync(
        GuestHandle original,
        HashSet<Upid> awaited,
        CancellationToken cancellationToken
    )
    {
        var name = original.Guest.DisplayName;
        var unknown = $"The state of {name} is unknown.";
        if (original.Cluster.Current.Guest(original.Vmid) is not { Missing: false } guest)
        {
            return unknown;
        }

        // The awaited task can be a migration.
        var handle = resolver.CreateHandle(original.Cluster, guest);
        try
        {
            var guestLock = (await handle.ReadStatusAsync(cancellationToken)).Lock;
            var tasks = await handle.Client.GetNodeTasksNowAsync(guest.Node, new(), cancellationToken);
            var running = tasks
                .Where(task => task.IsRunning)
                .Where(task => RunningWork.IsOfGuest(task.Type ?? "", task.Id, guest.Vmid, guestLock))
                .Select(task => Upid.TryParse(task.Upid, out var upid) ? upid : null)
                .OfType<Upid>();
            awaited.UnionWith(running);
            foreach (var task in awaited)
            {
                if ((await handle.Client.GetTaskStateAsync(task, cancellationToken)).Status != "stopped")
                {
                    return $"The task “{TaskNames.Describe(task.Type, "")}” is still running.";
                }
            }

            return guestLock is null or PowerTransition.HibernationLock
                ? null
                : $"{name} is still locked ({guestLock}).";
        }
        catch (ProxmoxException)
        {
            return unknown;
        }
    }

    private static WrongStateException NoChecks(GuestHandle handle) =>
        new($"{handle.Guest.DisplayName} has no service check. Add one on its page.");

    private async Task<string?> FindFailingCheckAsync(GuestHandle handle, CancellationToken cancellationToken)
    {
        var results = await checks.RunAsync(handle.Cluster.Key, handle.Vmid, cancellationToken);
        if (results.Count == 0)
        {
            throw NoChecks(handle);
        }

        return results.FirstOrDefault(result => result.Status is not ServiceCheckStatus.Passing) is { } failing
            ? $"The check “{failing.Name}” is failing: {failing.Message}"
            : null;
    }

    private async Task WaitAsync(
        GuestHandle handle,
        Func<Task<string?>> findObstacle,
        int seconds,
        ToolRun run,
        CancellationToken cancellationToken
    )
    {
        var timeout = TimeSpan.FromSeconds(seconds);
        var startedAt = time.GetTimestamp();
        while (true)
        {
            await handle.RequireNotGoneAsync(cancellationToken);
            if (await findObstacle() is not { } obstacle)
            {
                return;
            }

            if (time.GetElapsedTime(startedAt) >= timeout)
            {
                throw new WrongStateException($"The wait timed out after {Durations.Format(timeout)}. {obstacle}");
            }

            run.Progress(obstacle);
            await Task.Delay(PollInterval, time, cancellationToken);
        }
    }

    private static Plan CreatePlan(string condition, int seconds) =>
        new() { Summary = $"Wait up to {Durations.Format(TimeSpan.FromSeconds(seconds))} until {condition}." };
}
