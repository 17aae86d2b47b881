using System.Data.Common;
using Jarvis.Server.Auth.Accounts;

namespace Jarvis.Server.Auth.Sessions;

/// <summary>Creates the administrator account after startup, then periodically ends expired sessions.</summary>
internal sealed partial class SessionCleanupWorker(
    PasswordAuthenticator authenticator,
    SessionService sessionService,
    IHostApplicationLifetime lifetime,
    TimeProvider time,
    ILogger<SessionCleanupWorker> log
) : BackgroundService
{
    private static readonly TimeSpan Interval = TimeSpan.FromSeconds(30);

    protected override async Task ExecuteAsync(CancellationToken stoppingToken)
    {
        var started = new TaskCompletionSource(TaskCreationOptions.RunContinuationsAsynchronously);
        await using var registration = lifetime.ApplicationStarted.Register(() => started.TrySetResult());
        await started.Task.WaitAsync(stoppingToken);
        authenticator.PrepareForEmergency();
        using var timer = new PeriodicTimer(Interval, time);
        do
        {
            try
            {
                await authenticator.EnsureAdminAsync(stoppingToken);
                await sessionService.EndExpiredAsync(stoppingToken);
            }
            catch (DbException e)
            {
                LogFailed(e.Message);
            }
        } while (await timer.WaitForNextTickAsync(stoppingToken));
    }

    [LoggerMessage(Level = LogLevel.Warning, Message = "Account and session maintenance failed: {Reason}")]
    private partial void LogFailed(string reason);
}
