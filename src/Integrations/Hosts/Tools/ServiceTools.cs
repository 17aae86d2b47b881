using System.ComponentModel;
using Jarvis.Integrations.Clusters;
using Jarvis.Platform.Core;
using Jarvis.Safety;

namespace Jarvis.Integrations.Hosts;

public enum ServiceAction
{
    Start,
    Stop,
    Restart,
    Enable,
    Disable,
}

/// <summary>The systemd states of a service after an action.</summary>
public sealed record ServiceReport(string Cluster, string Node, string Service, string ActiveState, string UnitState);

/// <summary>Tools that start, stop, restart, enable and disable services on nodes.</summary>
internal sealed class ServiceTools(NodeShellService shellService, ApiServiceRestarter api, TargetResolver resolver)
{
    /// <summary>Name prefixes of the services that the cluster, its guests or access to the node depend on.</summary>
    private static readonly string[] CriticalPrefixes =
    [
        "corosync",
        "pve",
        "proxmox",
        "ssh",
        "networking",
        "systemd-",
        "ceph",
        "zfs",
        "lxc",
        "qmeventd",
        "watchdog",
        "dbus",
        "ifup",
        "multipath",
        "iscsi",
        "open-iscsi",
        "nfs",
        "rpcbind",
        "frr",
        "wg-quick",
        "openvpn",
        "tailscale",
    ];

    [Tool(Tier.Yellow, TimeoutSeconds = 180, Raise = nameof(RaiseRestartService))]
    [Description(
        "Restarts a service on a node; Proxmox's own also without SSH. Succeeds only if it is running afterwards."
    )]
    [Examples(
        "restart pveproxy on {node}",
        "restart the service {name} on {node}",
        "bounce pvestatd",
        "systemctl restart corosync on {node}",
        "kick the pvedaemon service",
        "reload the Proxmox web interface daemon"
    )]
    [ReadBack("the service's state and invocation")]
    [Phrase("restart {service} on {node}")]
    [Traits(ToolTraits.PublicPlan)]
    [OfferedTo(Audiences.SmallChat | Audiences.InvestigationFix)]
    public async Task<Planned<ServiceReport>> RestartServiceAsync(
        [Target(Kind.Node, Effect = Effect.Reads)] NodeName node,
        [Target(Kind.Service, Effect = Effect.Interrupts)] ServiceUnit service,
        ClusterKey? cluster = null,
        CancellationToken cancellationToken = default
    )
    {
        var (live, view) = resolver.GetNode(node, cluster);
        // SSH comes first, because it also works while the API's own services are down.
        if (
            shellService.FindShell(live, view.Name) is null
            && await api.FindAsync(live, view.Name, service, cancellationToken) is { } listed
        )
        {
            return new(CreateRestartPlan(listed), (run, cancellationToken) =>
                api.RestartAsync(live, listed.Node, service, run, cancellationToken)
            );
        }

        var shell = shellService.GetShell(live, view.Name);
        var properties = await ReadPropertiesAsync(shell, service, cancellationToken);
        return new(CreateRestartPlan(ToReport(shell, service, properties)), (run, cancellationToken) =>
            RunSystemctlAsync(shell, ServiceAction.Restart, service, properties, run, cancellationToken)
        );
    }

    [Tool(Tier.Orange, TimeoutSeconds = 180, Raise = nameof(RaiseManageService))]
    [Description("Starts, stops, restarts, enables or disables a service on a node.")]
    [Examples(
        "stop the service {name} on {node}",
        "enable chrony at boot on {node}",
        "disable rpcbind on {node}",
        "start the SSH daemon on {node}",
        "systemctl stop postfix on {node}"
    )]
    [ReadBack("the service's state and invocation")]
    [Phrase(
        "{action=start}start {service} on {node}",
        "{action=stop}stop {service} on {node}",
        "{action=restart}restart {service} on {node}",
        "{action=reload}reload {service} on {node}",
        "{action=enable}enable {service} on {node}",
        "{action=disable}disable {service} on {node}",
        "change {service} on {node}"
    )]
    [Traits(ToolTraits.PublicPlan)]
    public async Task<Planned<ServiceReport>> ManageServiceAsync(
        [Target(Kind.Node, Effect = Effect.Reads)] NodeName node,
        [Target(Kind.Service, Effect = Effect.Adds)] ServiceUnit service,
        ServiceAction action,
        ClusterKey? cluster = null,
        CancellationToken cancellationToken = default
    )
    {
        var shell = shellService.GetShell(node, cluster);
        var properties = await ReadPropertiesAsync(shell, service, cancellationToken);
        var current = ToReport(shell, service, properties);
        if (action is ServiceAction.Start or ServiceAction.Restart)
        {
            RequireStartable(current);
        }

        var (before, after, undo) = action switch
        {
            ServiceAction.Start => (current.ActiveState, "active", "stop the service"),
            ServiceAction.Stop => (current.ActiveState, "inactive", "start the service"),
            ServiceAction.Restart => (current.ActiveState, "restarted", UndoTexts.Restart),
            ServiceAction.Enable => (current.UnitState, "enabled", "disable it"),
            _ => (current.UnitState, "disabled", "enable it"),
        };
        var plan = new Plan
        {
            Summary = $"Run systemctl {GetVerb(action)} {service} on {current.Node}.",
            Changes = [new(service.Value, before, after)],
            Touches = action is ServiceAction.Start or ServiceAction.Enable
                ? []
                : [new(new(Kind.Service, service.Value, current.Cluster, current.Node), Effect.Interrupts)],
            Undo = undo,
        };
        return new(plan, (run, cancellationToken) =>
            RunSystemctlAsync(shell, action, service, properties, run, cancellationToken)
        );
    }

    private static Raised? RaiseRestartService(ServiceUnit service) =>
        RaiseManageService(service)
        ?? (
            CriticalPrefixes.Any(prefix => service.Value.StartsWith(prefix, StringComparison.Ordinal))
                ? new(Tier.Orange, $"the cluster, its guests or access to the node depend on {service}")
                : null
        );

    private static Raised? RaiseManageService(ServiceUnit service)
    {
        if (service.Value.StartsWith("pve-guests.", StringComparison.Ordinal))
        {
            return new(Tier.Black, "pve-guests stops every guest on the node");
        }

        if (
            service.Value.EndsWith(".service", StringComparison.Ordinal)
            || service.Value.EndsWith(".timer", StringComparison.Ordinal)
            || service.Value.EndsWith(".socket", StringComparison.Ordinal)
        )
        {
            return null;
        }

        return new(
            Tier.Black,
            $"{service} is not a service, timer or socket, and some other units stop the whole node"
        );
    }

    private static Plan CreateRestartPlan(ServiceReport current)
    {
        RequireStartable(current);
        return new()
        {
            Summary = $"Restart {current.Service} on {current.Node}.",
            Changes = [new(current.Service, current.ActiveState, "restarted")],
            WarningDetails = current.ActiveState is "failed" or "inactive"
                ? []
                : ["The service will be unavailable briefly."],
            Undo = UndoTexts.Restart,
        };
    }

    private async Task<ServiceReport> RunSystemctlAsync(
        NodeShell shell,
        ServiceAction action,
        ServiceUnit service,
        Dictionary<string, string> before,
        ToolRun run,
        CancellationToken cancellationToken
    )
    {
        var starts = action is ServiceAction.Start or ServiceAction.Restart;
        var advice =
            starts && before.GetValueOrDefault("ActiveState") is "failed"
                ? await ResetFailedAsync(shell, service, cancellationToken)
                : "";
        try
        {
            await shellService.RunCheckedAsync(
                shell,
                new("systemctl", GetVerb(action), service.Value) { AsRoot = true, Timeout = TimeSpan.FromMinutes(2) },
                cancellationToken
            );
        }
        catch (ShellFailedException e) when (advice.Length > 0)
        {
            throw new ShellFailedException($"Could not reset the start limit of {service}.{advice} {e.Message}");
        }

        await shellService.RefreshAsync(shell);
        Dictionary<string, string> after = [];
        await run.VerifyAsync(async token =>
        {
            after = await ReadPropertiesAsync(shell, service, token);
            return CheckState(action, $"{service} on {shell.Node}", before, after);
        });
        return ToReport(shell, service, after);
    }

    /// <summary>
    /// systemd refuses to start a unit that has reached its start limit, and its result does not always say so. Returns
    /// the advice if sudo refuses the reset, without which the start can still succeed.
    /// </summary>
    private async Task<string> ResetFailedAsync(
        NodeShell shell,
        ServiceUnit service,
        CancellationToken cancellationToken
    )
    {
        var command = new RemoteCommand("systemctl", "reset-failed", service.Value) { AsRoot = true };
        return NodeSetupCommand.GetAdvice(shell.Node, await shellService.RunAsync(shell, command, cancellationToken));
    }

    /// <exception cref="WrongStateException">The service is masked.</exception>
    private static void RequireStartable(ServiceReport service)
    {
        if (service.UnitState.StartsWith("masked", StringComparison.Ordinal))
        {
            throw new WrongStateException(
                $"Cannot start {service.Service} on {service.Node}: it is masked. Run this on the node: "
                    + $"systemctl unmask {service.Service}"
            );
        }
    }

    private static Verification CheckState(
        ServiceAction action,
        string service,
        Dictionary<string, string> before,
        Dictionary<string, string> after
    )
    {
        var active = after.GetValueOrDefault("ActiveState") ?? "unknown";
        var unit = after.GetValueOrDefault("UnitFileState") ?? "unknown";
        var isSameInvocation =
            after.GetValueOrDefault("InvocationID") is { Length: > 0 } id
            && id == before.GetValueOrDefault("InvocationID");
        var hasRunOnce =
            active == "inactive"
            && after.GetValueOrDefault("Type") == "oneshot"
            && after.GetValueOrDefault("Result") == "success";
        return action switch
        {
            ServiceAction.Enable => Verification.FromRead(
                unit is "enabled" or "alias" or "indirect",
                $"{service} is {unit}"
            ),
            ServiceAction.Disable => Verification.FromRead(
                unit is "disabled" or "masked" or "indirect",
                $"{service} is {unit}"
            ),
            ServiceAction.Stop => Verification.FromRead(active is "inactive" or "failed", $"{service} is {active}"),
            _ when hasRunOnce => Verification.Verified($"{service} ran once and exited without an error"),
            _ when active != "active" => Verification.Contradicted(
                $"{service} is {active}. Check its journal for the cause"
            ),
            ServiceAction.Restart when isSameInvocation => Verification.Contradicted(
                $"{service} has been running since before the request"
            ),
            _ => Verification.Verified($"{service} is active"),
        };
    }

    private static ServiceReport ToReport(
        NodeShell shell,
        ServiceUnit service,
        Dictionary<string, string> properties
    ) =>
        new(
            shell.Cluster.Key,
            shell.Node,
            service.Value,
            properties.GetValueOrDefault("ActiveState") ?? "unknown",
            properties.GetValueOrDefault("UnitFileState") ?? "unknown"
        );

    /// <exception cref="WrongStateException">The node has no such service.</exception>
    private async Task<Dictionary<string, string>> ReadPropertiesAsync(
        NodeShell shell,
        ServiceUnit service,
        CancellationToken cancellationToken
    )
    {
        var result = await shellService.RunCheckedAsync(
            shell,
            new(
                "systemctl",
                "show",
                "--property=LoadState,ActiveState,UnitFileState,InvocationID,Type,Result",
                service.Value
            ),
            cancellationToken
        );
        var states = result
            .Output.Split('\n')
            .Select(line => line.Split('=', 2))
            .Where(pair => pair.Length == 2)
            .ToDictionary(pair => pair[0], pair => pair[1], StringComparer.Ordinal);
        return states.GetValueOrDefault("LoadState") == "not-found"
            ? throw new WrongStateException(
                $"{shell.Node} has no service {service}. The command systemctl list-units lists its services."
            )
            : states;
    }

    private static string GetVerb(ServiceAction action) => action.ToString().ToLowerInvariant();
}
