using Jarvis.Server.Auth.Sessions;
using Jarvis.Server.Platform.Persistence;

namespace Jarvis.Server.Auth.Accounts;

/// <summary>Ends the sessions of accounts whose password was reset from the command line.</summary>
internal sealed partial class PasswordResetWatcher(
    DataFolder folder,
    SessionService sessionService,
    ILogger<PasswordResetWatcher> log
) : BackgroundService
{
    private static readonly TimeSpan PollInterval = TimeSpan.FromSeconds(1);

    protected override async Task ExecuteAsync(CancellationToken stoppingToken)
    {
        // Use the system clock rather than the demo clock, because the user who ran the command waits in real time.
        using var timer = new PeriodicTimer(PollInterval, TimeProvider.System);
        while (await timer.WaitForNextTickAsync(stoppingToken))
        {
            await ProcessSignalFileAsync(stoppingToken);
        }
    }

    internal async Task ProcessSignalFileAsync(CancellationToken cancellationToken)
    {
        var file = folder.File(PasswordReset.SignalFileName);
        if (!File.Exists(file))
        {
            return;
        }

        try
        {
            var claimedFile = file + ".taken";
            File.Move(file, claimedFile, overwrite: true);
            foreach (var user in await File.ReadAllLinesAsync(claimedFile, cancellationToken))
            {
                await sessionService.EndAllForUserAsync(user, "the password was reset");
            }

            File.Delete(claimedFile);
        }
        catch (Exception e) when (e is IOException or UnauthorizedAccessException)
        {
            LogNotRead(e.Message);
        }
    }

    [LoggerMessage(
        Level = LogLevel.Warning,
        Message = "A password was reset, but the list of affected accounts cannot be read: {Reason}"
    )]
    private partial void LogNotRead(string reason);
}
