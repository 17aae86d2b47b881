namespace Jarvis.Platform.Auth;

/// <summary>The result of presenting a refresh token.</summary>
public abstract record RefreshResult
{
    private RefreshResult() { }

    public static RefreshResult Unknown { get; } = new Invalid(null);

    public sealed record Renewed(ActiveSession Session) : RefreshResult;

    /// <summary>The token had already been rotated, so its session was ended.</summary>
    public sealed record Reused(string User) : RefreshResult;

    /// <summary>
    /// The token was not issued by this server, or its session has ended. Includes the reason if it is still known.
    /// </summary>
    public sealed record Invalid(string? Reason) : RefreshResult;
}
