using Jarvis.Integrations.Clusters;
using Jarvis.Integrations.Hosts;
using Jarvis.Proxmox;
using Jarvis.Safety;

namespace Jarvis.Monitoring.Problems;

/// <summary>Runs the read-only commands of service checks inside guests.</summary>
internal sealed class GuestProbeShell(TargetResolver resolver, GuestCommandRunner commands, WriteAccess access)
    : IGuestProbeShell
{
    public async Task<GuestProbeOutput> RunAsync(
        LiveCluster cluster,
        GuestView guest,
        IReadOnlyList<string> command,
        TimeSpan timeout,
        CancellationToken cancellationToken
    )
    {
        // A few checks would otherwise use up the calls that health checks and the change timeline wait for.
        access.ExemptFromPollingBudget(cluster);
        try
        {
            var result = await commands.RunAsync(
                resolver.CreateHandle(cluster, guest),
                command,
                timeout,
                cancellationToken
            );
            return new(result.ExitCode, result.Output, result.Errors);
        }
        catch (Exception e) when (DescribeError(e, guest) is { } reason)
        {
            throw new ProbeUnavailableException(reason);
        }
    }

    // The messages of agent and shell errors can quote the guest, so they are not passed on.
    private static string? DescribeError(Exception error, GuestView guest) =>
        error switch
        {
            ProxmoxException { Kind: ProxmoxFailure.Forbidden } =>
                "The API token lacks VM.GuestAgent.Unrestricted (VM.Monitor before Proxmox VE 9). See docs/guide/privileges.md.",
            ProxmoxException { IsAgentCommandDisabled: true } => ProxmoxException.AgentCommandDisabled,
            ProxmoxException { Kind: ProxmoxFailure.ServerError } =>
                "The guest agent could not run the command. Check that the agent is running and the program is installed.",
            ProxmoxException or InvalidOperationException => "The Proxmox API is unavailable.",
            WrongStateException => SshHostResolver.DescribeNotSetUp(guest.Node),
            ShellFailedException => $"The command could not run over SSH on node {guest.Node}.",
            OutcomeUnknownException => "The command did not finish inside the guest.",
            _ => null,
        };
}
