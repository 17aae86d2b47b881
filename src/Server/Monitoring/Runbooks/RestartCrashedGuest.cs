using Jarvis.Safety;
using Jarvis.Server.Clusters.State;
using Jarvis.Server.Monitoring.Alerts;
using Jarvis.Server.Monitoring.Remediation;

namespace Jarvis.Server.Monitoring.Runbooks;

/// <summary>The shared logic for restarting crashed VMs and containers.</summary>
internal abstract class RestartCrashedGuest(GuestType type) : Runbook
{
    public override string AlertKind => AlertKinds.GuestCrashed;

    public override bool HandlesWarnings => true;

    public override Kind TargetKind => Kind.Guest;

    public override AutonomyLevel RequiredAutonomy => AutonomyLevel.Act;

    public override TimeSpan CoolDown => TimeSpan.FromSeconds(60);

    public override bool AppliesTo(RunbookContext context) =>
        context.Guest is { Template: false } guest && guest.Type == type;

    public override async ValueTask<RemediationPlan> PlanAsync(
        RunbookContext context,
        CancellationToken cancellationToken
    )
    {
        if (context.Guest is not { Missing: false } guest)
        {
            return new RemediationPlan.Blocked($"{TargetText.FormatCapitalized(context.Target)} is no longer listed.");
        }

        if (context.Snapshot.Node(guest.Node) is not { Status: NodeStatus.Online, Missing: false })
        {
            return new RemediationPlan.Blocked($"The guest's node {guest.Node} is not online.");
        }

        if (guest.Lock is { } lockName)
        {
            return new RemediationPlan.Blocked($"{guest.Name} is locked ({lockName}).");
        }

        if (guest.HaState is { Length: > 0 } state and not "ignored")
        {
            return new RemediationPlan.Blocked($"{guest.Name} is managed by HA ({state}).");
        }

        var call = new RemediationPlan.Call(
            new() { ["guest"] = guest.Vmid },
            $"Start {guest.Name} ({guest.Vmid}) on {guest.Node}"
        );
        return await IsExpectedToRunAsync(guest, context, cancellationToken)
            ? call
            : call with
            {
                ApprovalReason =
                    $"{guest.Name} is not set to start at boot and may have been shut down from inside. "
                    + $"Approve only if it should be running.",
            };
    }

    public override ValueTask<bool> IsFixedAsync(RunbookContext context, CancellationToken cancellationToken) =>
        new(context.Guest is { Missing: false, Status: GuestStatus.Running });

    /// <summary>
    /// Only the node's journal can distinguish a crash from a shutdown inside the guest. Without that proof, the tag or
    /// "Start at boot" decides.
    /// </summary>
    private static async Task<bool> IsExpectedToRunAsync(
        GuestView guest,
        RunbookContext context,
        CancellationToken cancellationToken
    )
    {
        if (guest.Tags.Contains(Guardrails.KeepRunningTag))
        {
            return true;
        }

        if (context.AlertEvidence.Any(w => w.What == Evidence.ProofOfCrash))
        {
            return true;
        }

        var config = await context.ReadAsync("get_guest_config", new() { ["guest"] = guest.Vmid }, cancellationToken);
        return config.GetProperty("settings") is { } settings
            && settings.TryGetProperty("onboot", out var onboot)
            && onboot.GetString() == "1";
    }
}
