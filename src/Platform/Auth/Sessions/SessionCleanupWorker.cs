using Jarvis.Platform.Core;

namespace Jarvis.Platform.Auth;

/// <summary>Creates the administrator account after startup, then periodically ends expired sessions.</summary>
internal sealed class SessionCleanupWorker(
    PasswordAuthenticator authenticator,
    SessionService sessionService,
    AccountStore accounts,
    WallTokenService wallTokens,
    IHostApplicationLifetime lifetime,
    WorkerSupervisor supervisor
) : PeriodicWorker(supervisor, "session cleanup")
{
    protected override TimeSpan Period => TimeSpan.FromSeconds(30);

    protected override TimeSpan FirstDelay => TimeSpan.Zero;

    protected override async Task WorkAsync(CancellationToken stoppingToken)
    {
        await lifetime.WaitUntilStartedAsync(stoppingToken);
        authenticator.PrepareForEmergency();
        await base.WorkAsync(stoppingToken);
    }

    protected override async Task TickAsync(CancellationToken cancellationToken)
    {
        await authenticator.EnsureAdminAsync(cancellationToken);
        await sessionService.EndExpiredAsync(cancellationToken);
        if (accounts.DatabaseError is not null)
        {
            return;
        }

        await wallTokens.EndInvalidSessionsAsync(cancellationToken);
    }
}
