using Jarvis.Platform.Core;
using Jarvis.Platform.Events;

namespace Jarvis.Platform.Auth;

/// <summary>Ends the sessions of accounts whose password or second factors were reset from the command line.</summary>
internal sealed partial class PasswordResetWatcher(
    DataFolder folder,
    SessionService sessionService,
    CredentialService credentials,
    IEnumerable<IFactorResetHandler> resetHandlers,
    EventLog events,
    ILogger<PasswordResetWatcher> log,
    WorkerSupervisor supervisor
) : PeriodicWorker(supervisor, "password resets")
{
    protected override TimeSpan Period => TimeSpan.FromSeconds(5);

    // Not the demo clock, because the user who ran the command waits in real time.
    protected override TimeProvider Clock => AlignedClock.Instance;

    protected override Task TickAsync(CancellationToken cancellationToken) => ProcessSignalFileAsync(cancellationToken);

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
            foreach (var line in await File.ReadAllLinesAsync(claimedFile, cancellationToken))
            {
                await EndSessionsAsync(line);
            }

            File.Delete(claimedFile);
        }
        catch (Exception e) when (e is IOException or UnauthorizedAccessException)
        {
            LogNotRead(e.Message);
        }
    }

    private async Task EndSessionsAsync(string line)
    {
        if (!line.EndsWith(PasswordReset.SecondFactorsSuffix, StringComparison.Ordinal))
        {
            await sessionService.EndAllForUserAsync(line, "the password was reset");
            await credentials.CompleteAsync(line);
            return;
        }

        var user = line[..^PasswordReset.SecondFactorsSuffix.Length];
        events.PostUserEvent(
            "mfa.reset",
            Severity.Warning,
            actor: null,
            $"The second factors of {user} were reset from the command line"
        );
        await sessionService.EndAllForUserAsync(user, "the account's second factors were reset");
        foreach (var handler in resetHandlers)
        {
            await handler.OnFactorsResetAsync(user);
        }
    }

    [LoggerMessage(
        Level = LogLevel.Warning,
        Message = "A password was reset, but the list of affected accounts cannot be read: {Reason}"
    )]
    private partial void LogNotRead(string reason);
}
