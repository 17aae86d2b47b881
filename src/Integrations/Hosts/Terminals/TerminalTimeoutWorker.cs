using Jarvis.Platform.Core;
using Microsoft.Extensions.Options;

namespace Jarvis.Integrations.Hosts;

/// <summary>Closes terminals that are idle, have lost their client or their access, or are open at shutdown.</summary>
internal sealed class TerminalTimeoutWorker(
    TerminalSessionRegistry registry,
    TerminalConnector connector,
    IOptions<TerminalOptions> options,
    WorkerSupervisor supervisor
) : PeriodicWorker(supervisor, "terminal timeouts")
{
    /// <summary>How long a terminal waits for its client to reconnect.</summary>
    [Limit("Time in which a closed page can reconnect to its terminal")]
    internal static readonly TimeSpan ReattachTimeout = TimeSpan.FromSeconds(60);

    public void OnTerminalOpened() => Wake();

    public override async Task StopAsync(CancellationToken cancellationToken)
    {
        foreach (var session in registry.All)
        {
            session.Close("The server is shutting down.");
        }

        Task ended = Task.WhenAll(registry.All.Select(s => s.Ended));
        await ended.WaitAsync(cancellationToken).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        await base.StopAsync(cancellationToken);
    }

    protected override TimeSpan Period => TimeSpan.FromSeconds(5);

    protected override bool IsIdle => registry.All.Count == 0;

    protected override Task TickAsync(CancellationToken cancellationToken)
    {
        foreach (var session in registry.All)
        {
            session.CloseIfDisconnected();
            if (session.DetachedTime >= ReattachTimeout)
            {
                if (!registry.TryRemove(session))
                {
                    session.Close("The client did not reconnect.");
                }
            }
            else if (connector.HasLostAccess(session.Target))
            {
                session.Close("An administrator turned off SSH.");
            }
            else if (session.IdleTime >= TimeSpan.FromMinutes(options.Value.IdleMinutes))
            {
                session.Close($"No input or output for {options.Value.IdleMinutes} minutes.");
            }
        }

        return Task.CompletedTask;
    }
}
