namespace Jarvis.Platform.Auth;

/// <summary>The result of checking an account's second factor.</summary>
public abstract record SecondFactorResult
{
    private SecondFactorResult() { }

    /// <summary>The account has no second factor, so the password is sufficient.</summary>
    public sealed record NotEnrolled : SecondFactorResult;

    /// <param name="Method">Describes the factor for the event log, such as "a passkey".</param>
    /// <param name="UsedRecoveryCode">Whether the factor was a recovery code.</param>
    public sealed record Verified(string Method, bool UsedRecoveryCode = false) : SecondFactorResult;

    /// <summary>The request contains no second factor.</summary>
    public sealed record Missing(SecondFactorPrompt Prompt) : SecondFactorResult;

    public sealed record Refused(string Reason) : SecondFactorResult;

    public sealed record Throttled(TimeSpan RetryAfter) : SecondFactorResult;

    /// <summary>The factor could not be checked.</summary>
    public sealed record Unavailable(string Reason) : SecondFactorResult;
}
