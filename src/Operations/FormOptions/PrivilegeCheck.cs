using Jarvis.Integrations.Clusters;
using Jarvis.Operations.Planning;
using Jarvis.Safety;

namespace Jarvis.Operations.FormOptions;

/// <summary>Refuses a plan that Proxmox would refuse for lack of a privilege, so that nobody approves it in vain.</summary>
internal sealed class PrivilegeCheck(TargetResolver resolver)
{
    private static readonly TimeSpan Timeout = TimeSpan.FromSeconds(3);

    /// <summary>Requires a privilege on at least one of the guests. The run reports each guest that lacks it.</summary>
    /// <exception cref="WrongStateException">The API token has it on none of them.</exception>
    public Task RequireOnGuestsAsync(
        LiveCluster cluster,
        string tool,
        IEnumerable<GuestView> guests,
        string privilege,
        CancellationToken cancellationToken
    )
    {
        PrivilegeRequirement? onAny = null;
        foreach (var guest in guests.Reverse())
        {
            onAny = new($"/vms/{PlanText.FormatNumber(guest.Vmid)}", [privilege]) { Alternative = onAny };
        }

        return RequireAsync(cluster, new(tool, onAny is null ? [] : [onAny]), cancellationToken);
    }

    /// <summary>Reads the permissions each time, because a user may just have granted them. If that fails, Proxmox decides.</summary>
    /// <exception cref="WrongStateException">The API token lacks a privilege. The message has the commands that grant it.</exception>
    public async Task RequireAsync(LiveCluster cluster, ActionRequirements action, CancellationToken cancellationToken)
    {
        if (action.All.Count == 0)
        {
            return;
        }

        var client = resolver.GetClient(cluster);
        var (permissions, _) = await OptionalPlanRead.TryAsync(
            client.GetPermissionsAsync,
            Timeout,
            client.TimeoutClock,
            cancellationToken
        );
        if (
            permissions is not null
            && DeniedActionFinder.Check(action, permissions, resolver.GetTokenId(cluster)) is { } denied
        )
        {
            throw new WrongStateException(
                $"{denied.Reason} To grant access, run this as root on a node: `{PveumCommands.JoinLine(denied.Commands)}`"
            )
            {
                Cause = CauseCode.MissingPrivilege,
                Obstacle = denied.Reason,
            }.WithFixCommands(denied.Commands);
        }
    }
}
