using Jarvis.Platform.Auth;
using Jarvis.Safety;
using Microsoft.Extensions.Options;

namespace Jarvis.Integrations.Hosts;

/// <summary>Requires a recently entered password for terminals and graphical consoles.</summary>
internal sealed class TerminalPasswordCheck(
    SessionService sessions,
    IOptions<TerminalOptions> options,
    TimeProvider time
)
{
    /// <summary>Returns the user's sign-in session if its password was entered recently enough.</summary>
    public async Task<Result<ActiveSession, TerminalRefusal>> CheckAsync(CurrentUser user)
    {
        if (await sessions.FindAsync(user.Session, CancellationToken.None) is not { } session)
        {
            return new TerminalRefusal("SESSION_ENDED", "Your session has ended. Sign in again.");
        }

        var hours = options.Value.PasswordHours;
        if (!session.IsAuthenticatedWithin(TimeSpan.FromHours(hours), time.GetUtcNow()))
        {
            return new TerminalRefusal(
                "PASSWORD_NEEDED",
                $"Enter your password again to open a terminal. It was last entered more than {hours} hours ago."
            );
        }

        return session;
    }
}
