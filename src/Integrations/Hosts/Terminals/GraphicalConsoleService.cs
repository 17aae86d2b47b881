using Jarvis.Platform.Auth;
using Jarvis.Platform.Events;
using Microsoft.Extensions.Options;

namespace Jarvis.Integrations.Hosts;

internal sealed record GraphicalConsoleRequest(CurrentUser User, string ClientAddress, string Cluster, int Vmid);

/// <summary>Applies the password check, limits and audit events of terminals to graphical consoles.</summary>
internal sealed class GraphicalConsoleService(
    TerminalSessionRegistry terminals,
    TerminalPasswordCheck passwordCheck,
    TerminalConnector connector,
    GuestConsoleConnector consoles,
    EventLog events,
    IOptions<TerminalOptions> options,
    IHostApplicationLifetime lifetime,
    TimeProvider time
)
{
    /// <summary>Runs a console until it ends. Returns why it ended or was refused.</summary>
    public async Task<TerminalEvent.Disconnected> RunAsync(GraphicalConsoleRequest request, VncRelay relay)
    {
        var (session, authRefusal) = await passwordCheck.CheckAsync(request.User);
        if (session is null)
        {
            return ToEnd(authRefusal!);
        }

        var (target, refusal) = connector.ResolveScreen(request.Cluster, request.Vmid);
        if (target is null)
        {
            return ToEnd(refusal!);
        }

        if (terminals.ReserveSlot(request.User.Name) is { } limitRefusal)
        {
            return ToEnd(limitRefusal);
        }

        try
        {
            return await RunAuditedAsync(request, session, target, relay);
        }
        catch (EventLogUnavailableException e)
        {
            return ToEnd(TerminalService.ToRefusal(e)!);
        }
        finally
        {
            terminals.ReleaseSlot(request.User.Name);
        }
    }

    private static TerminalEvent.Disconnected ToEnd(TerminalRefusal refusal) => new(refusal.Code, refusal.Message);

    private async Task<TerminalEvent.Disconnected> RunAuditedAsync(
        GraphicalConsoleRequest request,
        ActiveSession session,
        TerminalTarget target,
        VncRelay relay
    )
    {
        var userName = request.User.Name;
        var id = Guid.NewGuid().ToString("N");
        var data = new TerminalEventData
        {
            From = request.ClientAddress,
            Graphical = true,
            RecordingError = options.Value.Record ? "Graphical consoles are not recorded." : null,
        };
        await events.AppendAsync(
            TerminalEvents.Create(
                "terminal.opened",
                $"{userName} opened a graphical console on {target.Title} from {request.ClientAddress}",
                userName,
                id,
                target,
                data
            ),
            CancellationToken.None
        );
        var startedAt = time.GetTimestamp();
        var outcome = "ended with an internal error";
        try
        {
            var end = await RelayAsync(session, target, relay);
            outcome = $"ended: {end.Reason}";
            return end;
        }
        catch (ConsoleRefusedException e)
        {
            outcome = $"failed to open: {e.Message}";
            return ToEnd(e.Refusal);
        }
        finally
        {
            events.TryPost(
                TerminalEvents.Create(
                    "terminal.closed",
                    $"The graphical console of {userName} on {target.Title} {outcome}",
                    userName,
                    id,
                    target,
                    data with
                    {
                        Seconds = (long)time.GetElapsedTime(startedAt).TotalSeconds,
                        BytesTyped = relay.InputBytes,
                        OutputBytes = relay.OutputBytes,
                    }
                )
            );
        }
    }

    private async Task<TerminalEvent.Disconnected> RelayAsync(
        ActiveSession session,
        TerminalTarget target,
        VncRelay relay
    )
    {
        await using var onSignOut = session.Ended.Register(() =>
            relay.End("SESSION_ENDED", "The sign-in session ended.")
        );
        await using var onShutdown = lifetime.ApplicationStopping.Register(() =>
            relay.End("STOPPING", "The server is shutting down.")
        );
        var screen = await consoles.OpenScreenAsync(target);
        using var connection = screen.Connection;
        return await relay.RunAsync(screen, target.Title, options.Value.IdleMinutes);
    }
}
