using Jarvis.Integrations.Clusters;

namespace Jarvis.Monitoring.Problems;

internal sealed class RestartCrashedVm(GuestAgentTracker agents) : RestartCrashedGuest(GuestType.Vm)
{
    public override string Name => "restart-crashed-vm";

    public override string Summary => "Starts a VM that stopped unexpectedly.";

    public override string Tool => "start_vm";

    // A VM is reported as running at once, but its operating system takes time to boot.
    public override TimeSpan ReadinessTimeout => TimeSpan.FromMinutes(3);

    public override TimeSpan GetVerificationTimeout(int attempt) => TimeSpan.FromSeconds(15);

    public override async ValueTask<string?> CheckReadinessAsync(
        RunbookContext context,
        CancellationToken cancellationToken
    ) =>
        context is { Guest: { Missing: false, Status: GuestStatus.Running } guest }
        && context.HadGuestAgent
        && await agents.GetStateAsync(context.Snapshot.View.Key, guest, cancellationToken)
            is GuestAgentState.NotResponding
                or GuestAgentState.Unknown
            ? $"{guest.DisplayName} is running, but its guest agent no longer responds. "
                + $"The operating system may not have booted."
            : null;
}
