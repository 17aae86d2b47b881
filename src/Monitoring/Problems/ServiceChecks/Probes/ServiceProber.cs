using System.Net.Sockets;
using Jarvis.Integrations.Clusters;
using Jarvis.Platform.Core;

namespace Jarvis.Monitoring.Problems;

/// <summary>Runs the probe for a check within the check's timeout, and turns its errors into results.</summary>
internal sealed class ServiceProber(IGuestProbeShell shell, ISimulatedServices simulated, TimeProvider time)
{
    public async Task<ProbeResult> RunAsync(
        LiveCluster cluster,
        GuestView guest,
        ServiceCheckSettings settings,
        CancellationToken cancellationToken
    )
    {
        if (simulated.AreUp(cluster.Key, guest.Vmid) is { } areUp)
        {
            return areUp
                ? ProbeResult.Pass("The simulated service responds.")
                : ProbeResult.Fail("The simulated service does not respond.");
        }

        var limit = TimeSpan.FromSeconds(settings.TimeoutSeconds);
        using var timeout = new CancellationTokenSource(limit, time);
        using var linked = CancellationTokenSource.CreateLinkedTokenSource(cancellationToken, timeout.Token);
        using var work = settings.RunsInGuest() ? null : ExternalWork.Begin();
        var startedAt = time.GetTimestamp();
        try
        {
            var result = settings.Kind switch
            {
                ServiceCheckKind.Http => await new HttpProbe(settings, time).RunAsync(linked.Token),
                ServiceCheckKind.Tcp => await TcpProbe.RunAsync(settings, linked.Token),
                ServiceCheckKind.Dns => await DnsProbe.RunAsync(settings, linked.Token),
                ServiceCheckKind.Ping => await PingProbe.RunAsync(settings, linked.Token),
                _ => GuestProbe.Parse(
                    settings.Kind,
                    await shell.RunAsync(cluster, guest, GuestProbe.GetCommand(settings), limit, linked.Token)
                ),
            };
            return result with { DurationMs = Math.Round(time.GetElapsedTime(startedAt).TotalMilliseconds, 1) };
        }
        catch (OperationCanceledException) when (!cancellationToken.IsCancellationRequested)
        {
            // A slow agent or node says nothing about the service.
            return settings.RunsInGuest()
                ? ProbeResult.Unknown($"The guest did not run the command within {settings.TimeoutSeconds} s.")
                : ProbeResult.Fail($"No response within {settings.TimeoutSeconds} s.");
        }
        catch (ProbeUnavailableException e)
        {
            return ProbeResult.Unknown(e.Message);
        }
        catch (SocketException e)
        {
            return Describe(e.SocketErrorCode);
        }
    }

    private static ProbeResult Describe(SocketError error) =>
        error switch
        {
            SocketError.ConnectionRefused => ProbeResult.Fail("The connection was refused."),
            SocketError.HostNotFound or SocketError.NoData or SocketError.TryAgain => ProbeResult.Fail(
                "The host name could not be resolved."
            ),
            SocketError.HostUnreachable or SocketError.NetworkUnreachable or SocketError.HostDown => ProbeResult.Fail(
                "The host is unreachable."
            ),
            SocketError.TooManyOpenSockets or SocketError.NoBufferSpaceAvailable or SocketError.AccessDenied =>
                ProbeResult.Unknown($"Jarvis could not open a socket ({error})."),
            _ => ProbeResult.Fail($"The connection failed ({error})."),
        };
}
