using Jarvis.Safety;
using Jarvis.Server.Automation.RollingUpdates;
using Jarvis.Server.Gate;

namespace Jarvis.Server.Automation.GuestUpdates;

/// <summary>
/// Applies the gate's current rules before each guest and before a rollback, because a run can last for hours. It can
/// only prevent a step: the gate itself authorizes every run.
/// </summary>
internal sealed class GuestUpdateGuard(RollingUpdateGuard rules, CallerFactory callers)
{
    public string Redact(string text) => rules.Redact(text);

    /// <exception cref="WrongStateException">The guest may no longer be changed by this caller.</exception>
    public async Task RequireAllowedAsync(Caller caller, string cluster, int vmid, CancellationToken cancellationToken)
    {
        if (rules.IsKillSwitchOn)
        {
            throw new WrongStateException("The kill switch is on.");
        }

        if (rules.FindGuestProtection(cluster, [vmid]) is { } protection)
        {
            throw new WrongStateException(protection);
        }

        if (
            caller.Person is { } user
            && (
                await callers.GetCurrentAccessAsync(caller, cancellationToken) is not (>= Role.Operator, var scope)
                || (scope is not null && !scope.Contains(caller.Access))
            )
        )
        {
            throw new WrongStateException($"The role or scope of {user}, who requested the update, has changed.");
        }
    }
}
