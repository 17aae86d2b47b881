using System.Security.Cryptography;
using OtpNet;

namespace Jarvis.Platform.Auth;

/// <summary>Time-based one-time passwords (RFC 6238): HMAC-SHA-1, six digits, 30 seconds. Secrets are Base32.</summary>
internal static class TotpCodes
{
    [Limit("Wrong codes that block an account's authenticator app")]
    internal const int FreeAttempts = 5;
    private const int Digits = 6;
    private const int StepSeconds = 30;
    private const int SecretBytes = 20;
    private const int MaxDoublings = 10;
    private const int MaxStepsAhead = 2;

    [Limit("First block of an authenticator app, which doubles with each further wrong code")]
    private static readonly TimeSpan FirstDelay = TimeSpan.FromSeconds(30);

    [Limit("Longest block of an authenticator app")]
    private static readonly TimeSpan MaxDelay = TimeSpan.FromHours(1);

    public static string CreateSecret() => Base32Encoding.ToString(RandomNumberGenerator.GetBytes(SecretBytes));

    /// <summary>Returns the purpose under which the account's secret is encrypted.</summary>
    public static string GetSecretPurpose(string user) => $"totp/{user}";

    public static string CreateUri(string secret, string user, string host) =>
        $"otpauth://totp/Jarvis:{Uri.EscapeDataString($"{user}@{host.Replace(':', '-')}")}?secret={secret}&issuer=Jarvis";

    public static bool IsWellFormed(string code) =>
        RemoveSpaces(code) is { Length: Digits } digits && digits.All(char.IsAsciiDigit);

    /// <summary>Returns the time step of a valid code, or null. Allows one step of clock drift either way.</summary>
    public static long? FindStep(string secret, string code, DateTimeOffset now) =>
        new Totp(Base32Encoding.ToBytes(secret)).VerifyTotp(
            now.UtcDateTime,
            RemoveSpaces(code),
            out var step,
            new VerificationWindow(previous: 1, future: 1)
        )
            ? step
            : null;

    /// <summary>Returns the latest time step that <see cref="FindStep"/> accepts at this time.</summary>
    public static long GetLastValidStep(DateTimeOffset now) => (now.ToUnixTimeSeconds() / StepSeconds) + 1;

    /// <summary>
    /// Returns the step of a used code, or 0 if it was used while the clock was ahead. Such a step would refuse every
    /// code until the clock reaches it again.
    /// </summary>
    public static long IgnoreIfAhead(long usedStep, DateTimeOffset now) =>
        usedStep > GetLastValidStep(now) + MaxStepsAhead ? 0 : usedStep;

    /// <summary>
    /// Verifies a code and records the attempt in <paramref name="row"/>. Failures count per account, whatever the
    /// address: six digits could otherwise be guessed from many addresses.
    /// </summary>
    public static SecondFactorResult Verify(SecondFactorRow row, string secret, string code, DateTimeOffset now)
    {
        // The clock may have been set back since the block began.
        if (row.TotpBlockedUntil > now + GetDelay(row.TotpFailures))
        {
            row.TotpBlockedUntil = now + GetDelay(row.TotpFailures);
        }

        if (row.TotpBlockedUntil is { } blockedUntil && blockedUntil > now)
        {
            return new SecondFactorResult.Throttled(blockedUntil - now);
        }

        var step = FindStep(secret, code, now);
        if (step > IgnoreIfAhead(row.TotpLastStep, now))
        {
            row.TotpLastStep = step.Value;
            row.TotpFailures = 0;
            row.TotpBlockedUntil = null;
            return new SecondFactorResult.Verified("an authenticator app");
        }

        row.TotpFailures++;
        if (row.TotpFailures >= FreeAttempts)
        {
            row.TotpBlockedUntil = now + GetDelay(row.TotpFailures);
        }

        return new SecondFactorResult.Refused(
            step is null
                ? "The code is incorrect. Check that the clocks of your device and the server are correct."
                : "The code was already used. Wait for the next code."
        );
    }

    private static TimeSpan GetDelay(int failures)
    {
        var delay = FirstDelay * (1 << Math.Clamp(failures - FreeAttempts, 0, MaxDoublings));
        return delay < MaxDelay ? delay : MaxDelay;
    }

    private static string RemoveSpaces(string code) => string.Concat(code.Where(c => !char.IsWhiteSpace(c)));
}
