using System.Net;
using System.Net.Sockets;
using Microsoft.Extensions.Hosting.Systemd;

namespace Jarvis.Platform.Core;

/// <summary>
/// Sends systemd a keep-alive each time the server answers a request on its own port. A hung listener or a starved
/// thread pool therefore leads to a restart. A cluster or database outage does not, because a restart cannot fix it.
/// </summary>
/// <param name="notifier">The connection to systemd.</param>
/// <param name="timeout">The unit's <c>WatchdogSec</c>.</param>
/// <param name="probe">Requests the liveness endpoint.</param>
/// <param name="time">Real time, also when the demo's clock is accelerated.</param>
/// <param name="logger">The log.</param>
/// <param name="supervisor">Applies the error policy.</param>
internal sealed partial class SystemdWatchdog(
    ISystemdNotifier notifier,
    TimeSpan timeout,
    Func<CancellationToken, Task<HttpStatusCode>> probe,
    TimeProvider time,
    ILogger<SystemdWatchdog> logger,
    WorkerSupervisor supervisor
) : PeriodicWorker(supervisor, "systemd watchdog")
{
    /// <summary>Several probes fit into the timeout, so that one slow response causes no restart.</summary>
    private const int ProbesPerTimeout = 4;

    internal async Task CheckAsync(CancellationToken cancellationToken)
    {
        try
        {
            // A 4xx status, such as a rate limit, also shows that requests are being processed.
            var status = await probe(cancellationToken);
            if (status >= HttpStatusCode.InternalServerError)
            {
                LogSkipped($"The liveness endpoint returned HTTP {(int)status}.");
                return;
            }

            notifier.Notify(new ServiceState("WATCHDOG=1"));
        }
        catch (Exception e) when (e is HttpRequestException or SocketException)
        {
            LogSkipped(e.Message);
        }
    }

    protected override TimeSpan Period => timeout / ProbesPerTimeout;

    protected override TimeProvider Clock => time;

    protected override Task TickAsync(CancellationToken cancellationToken) => CheckAsync(cancellationToken);

    [LoggerMessage(
        Level = LogLevel.Warning,
        Message = "Sent no watchdog keep-alive; systemd restarts Jarvis if this continues. {Reason}"
    )]
    private partial void LogSkipped(string reason);
}
